-- A model with two `enum`s, as Rails creates it on SQLite.
CREATE TABLE "reservations" (
    "id" integer PRIMARY KEY AUTOINCREMENT NOT NULL,
    "guest_email" varchar,
    "room_no" integer,
    "board" integer DEFAULT 0 NOT NULL,
    "status" integer DEFAULT 0 NOT NULL,
    "confirmed_at" datetime(6),
    "created_at" datetime(6) NOT NULL,
    "updated_at" datetime(6) NOT NULL
);
WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ROWS)
INSERT INTO reservations (guest_email, room_no, board, status, confirmed_at, created_at, updated_at)
SELECT 'g' || n || '@example.org', n, n % 2, n % 3, CASE n % 3 WHEN 1 THEN '2026-02-01 08:00:00.250000' END,
    '2026-01-31 12:00:00', '2026-01-31 12:00:00'
FROM numbers;
