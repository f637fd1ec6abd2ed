-- A model with two enums and a `@db.Uuid` key, as Prisma creates it on PostgreSQL.
CREATE TYPE "Board" AS ENUM ('ROOM_ONLY', 'BREAKFAST');
CREATE TYPE "Status" AS ENUM ('PENDING', 'CONFIRMED', 'CANCELLED', 'ARCHIVED');
CREATE TABLE "Reservation" (
    "id" UUID NOT NULL,
    "guestEmail" TEXT NOT NULL,
    "roomNo" INTEGER NOT NULL,
    "board" "Board" NOT NULL DEFAULT 'ROOM_ONLY',
    "status" "Status" NOT NULL DEFAULT 'PENDING',
    "createdAt" TIMESTAMP(3) NOT NULL DEFAULT CURRENT_TIMESTAMP,
    "confirmedAt" TIMESTAMP(3),

    CONSTRAINT "Reservation_pkey" PRIMARY KEY ("id")
);
INSERT INTO "Reservation"
SELECT ('abcdef00-0000-4000-8000-' || lpad(n::text, 12, '0'))::uuid, 'g' || n || '@example.org', n,
    (enum_range(NULL::"Board"))[n % 2 + 1], (enum_range(NULL::"Status"))[n % 3 + 1],
    '2026-01-31 12:00:00', CASE n % 3 WHEN 1 THEN timestamp '2026-02-01 08:00:00.25' END
FROM generate_series(1, ROWS) AS n;
