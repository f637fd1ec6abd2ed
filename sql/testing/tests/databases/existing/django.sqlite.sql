-- A model with `TextChoices`, as Django creates it on SQLite.
CREATE TABLE "hotel_reservation" (
    "id" integer NOT NULL PRIMARY KEY AUTOINCREMENT,
    "guest_email" varchar(254) NOT NULL,
    "room_no" integer unsigned NOT NULL CHECK ("room_no" >= 0),
    "board" varchar(2) NOT NULL,
    "status" varchar(20) NOT NULL,
    "booked_at" datetime NOT NULL,
    "confirmed_at" datetime NULL,
    "note" text NULL
);
WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ROWS)
INSERT INTO hotel_reservation (guest_email, room_no, board, status, booked_at, confirmed_at, note)
SELECT 'g' || n || '@example.org', n, iif(n % 2, 'BB', 'RO'), '["pending", "confirmed", "cancelled"]' ->> (n % 3),
    '2026-01-31 12:00:00', CASE n % 3 WHEN 1 THEN '2026-02-01 08:00:00.250000' END, 'note'
FROM numbers;
