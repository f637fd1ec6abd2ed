-- A model with two `enum`s, as Rails creates it on PostgreSQL.
CREATE TABLE "reservations" (
    "id" bigserial PRIMARY KEY,
    "guest_email" character varying,
    "room_no" integer,
    "board" integer DEFAULT 0 NOT NULL,
    "status" integer DEFAULT 0 NOT NULL,
    "confirmed_at" timestamp(6),
    "created_at" timestamp(6) NOT NULL,
    "updated_at" timestamp(6) NOT NULL
);
INSERT INTO reservations (guest_email, room_no, board, status, confirmed_at, created_at, updated_at)
SELECT 'g' || n || '@example.org', n, n % 2, n % 3, CASE n % 3 WHEN 1 THEN timestamp '2026-02-01 08:00:00.25' END,
    '2026-01-31 12:00:00', '2026-01-31 12:00:00'
FROM generate_series(1, ROWS) AS n;
