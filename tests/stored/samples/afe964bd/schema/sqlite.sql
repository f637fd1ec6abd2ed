-- The schema of acme.tickets, written by `selvedge export sql`. Run it in one transaction.
-- No constraint enforces the rule `sold_is_the_sum`.
-- No constraint enforces the rule `never_oversold`.
-- No constraint enforces the rule `no_over_refund`.
-- No constraint enforces the rule `charged_once`.
-- No constraint enforces the rule `kept_charge_is_paid`.

CREATE TABLE "show" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "capacity" integer,
    "price" integer,
    "sold" integer
) STRICT, WITHOUT ROWID;
ALTER TABLE "show" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('OnSale', 'Closed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_capacity" CHECK (("capacity" IS NOT NULL AND "capacity" >= 1 AND "capacity" <= 100000) IS TRUE)
    CONSTRAINT "type_of_price" CHECK (("price" IS NOT NULL AND "price" >= 1 AND "price" <= 1000000) IS TRUE)
    CONSTRAINT "type_of_sold" CHECK (("sold" IS NOT NULL AND "sold" >= 0 AND "sold" <= 100000) IS TRUE);
CREATE TRIGGER "selvedge_show_moves" AFTER UPDATE OF "id", "state" ON "show" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'OnSale' AND NEW.state = 'Closed'))
    BEGIN SELECT RAISE(ABORT, 'a row of show keeps its key, and changes its state only by a declared move'); END;

CREATE TABLE "booking" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "show" text,
    "customer" text,
    "seats" integer,
    "amount" integer,
    "refunded" integer,
    "expires_at" text,
    "charge" text
) STRICT, WITHOUT ROWID;
ALTER TABLE "booking" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Held', 'Paying', 'Paid', 'Expired', 'Refunded')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_show" CHECK (("show" IS NOT NULL AND json_remove("show", '$."tenant"', '$."name"') = '{}' AND ("show" -> '$."tenant"') IS NOT NULL AND json_type(("show" -> '$."tenant"')) IN ('text') AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("show" -> '$."name"') IS NOT NULL AND json_type(("show" -> '$."name"')) IN ('text') AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_customer" CHECK (("customer" IS NOT NULL AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) <= 254) IS TRUE)
    CONSTRAINT "type_of_seats" CHECK (("seats" IS NOT NULL AND "seats" >= 1 AND "seats" <= 10) IS TRUE)
    CONSTRAINT "type_of_amount" CHECK (("amount" IS NOT NULL AND "amount" >= 0 AND "amount" <= 10000000) IS TRUE)
    CONSTRAINT "type_of_refunded" CHECK (("refunded" IS NOT NULL AND "refunded" >= 0 AND "refunded" <= 10000000) IS TRUE)
    CONSTRAINT "type_of_expires_at" CHECK (("expires_at" IS NOT NULL AND "expires_at" GLOB strftime('%Y-%m-%dT%H:%M:%S', julianday(substr("expires_at", 1, 19))) || '.[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]Z' AND "expires_at" < '9999-12-30T22:00:01') IS TRUE)
    CONSTRAINT "type_of_charge" CHECK (("charge" IS NULL OR (json_remove("charge", '$."tenant"', '$."name"') = '{}' AND ("charge" -> '$."tenant"') IS NOT NULL AND json_type(("charge" -> '$."tenant"')) IN ('text') AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("charge" -> '$."name"') IS NOT NULL AND json_type(("charge" -> '$."name"')) IN ('text') AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100)) IS TRUE)
    CONSTRAINT "facts_of_Held" CHECK ((NOT "state" IN ('Held') OR "charge" IS NULL) IS TRUE)
    CONSTRAINT "facts_of_Paying" CHECK ((NOT "state" IN ('Paying') OR "charge" IS NULL) IS TRUE)
    CONSTRAINT "facts_of_Expired" CHECK ((NOT "state" IN ('Expired') OR "charge" IS NULL) IS TRUE)
    CONSTRAINT "rule_refunded_within_amount" CHECK (("refunded" <= "amount") IS TRUE)
    CONSTRAINT "rule_paid_has_charge" CHECK ((NOT "state" IN ('Paid') OR "charge" IS NOT NULL) IS TRUE);
CREATE TRIGGER "selvedge_booking_moves" AFTER UPDATE OF "id", "state" ON "booking" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Held' AND NEW.state = 'Expired'
        OR OLD.state = 'Held' AND NEW.state = 'Paying'
        OR OLD.state = 'Paid' AND NEW.state = 'Refunded'
        OR OLD.state = 'Paying' AND NEW.state = 'Expired'
        OR OLD.state = 'Paying' AND NEW.state = 'Held'
        OR OLD.state = 'Paying' AND NEW.state = 'Paid'))
    BEGIN SELECT RAISE(ABORT, 'a row of booking keeps its key, and changes its state only by a declared move'); END;

CREATE TABLE "wait" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "show" text,
    "customer" text,
    "seats" integer,
    "behind" text,
    "look_at" text
) STRICT, WITHOUT ROWID;
CREATE INDEX "selvedge_wait_by_show" ON "wait" ("show", "state");
ALTER TABLE "wait" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Last', 'Followed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_show" CHECK (("show" IS NOT NULL AND json_remove("show", '$."tenant"', '$."name"') = '{}' AND ("show" -> '$."tenant"') IS NOT NULL AND json_type(("show" -> '$."tenant"')) IN ('text') AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("show" -> '$."name"') IS NOT NULL AND json_type(("show" -> '$."name"')) IN ('text') AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_customer" CHECK (("customer" IS NOT NULL AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) <= 254) IS TRUE)
    CONSTRAINT "type_of_seats" CHECK (("seats" IS NOT NULL AND "seats" >= 1 AND "seats" <= 10) IS TRUE)
    CONSTRAINT "type_of_behind" CHECK (("behind" IS NULL OR (json_remove("behind", '$."tenant"', '$."name"') = '{}' AND ("behind" -> '$."tenant"') IS NOT NULL AND json_type(("behind" -> '$."tenant"')) IN ('text') AND (instr(("behind" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("behind" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("behind" -> '$."name"') IS NOT NULL AND json_type(("behind" -> '$."name"')) IN ('text') AND (instr(("behind" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("behind" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100)) IS TRUE)
    CONSTRAINT "type_of_look_at" CHECK (("look_at" IS NULL OR "look_at" GLOB strftime('%Y-%m-%dT%H:%M:%S', julianday(substr("look_at", 1, 19))) || '.[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]Z' AND "look_at" < '9999-12-30T22:00:01') IS TRUE)
    CONSTRAINT "facts_of_Last" CHECK ((NOT "state" IN ('Last') OR "behind" IS NULL) IS TRUE);
CREATE TRIGGER "selvedge_wait_moves" AFTER UPDATE OF "id", "state" ON "wait" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Last' AND NEW.state = 'Followed'))
    BEGIN SELECT RAISE(ABORT, 'a row of wait keeps its key, and changes its state only by a declared move'); END;

CREATE TABLE "charge" (
    "charge" text PRIMARY KEY,
    "state" text NOT NULL,
    "booking" text,
    "stray" integer
) STRICT, WITHOUT ROWID;
ALTER TABLE "charge" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Noted')) IS TRUE)
    CONSTRAINT "type_of_charge" CHECK (("charge" IS NOT NULL AND json_remove("charge", '$."tenant"', '$."name"') = '{}' AND ("charge" -> '$."tenant"') IS NOT NULL AND json_type(("charge" -> '$."tenant"')) IN ('text') AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("charge" -> '$."name"') IS NOT NULL AND json_type(("charge" -> '$."name"')) IN ('text') AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_booking" CHECK (("booking" IS NOT NULL AND json_remove("booking", '$."tenant"', '$."name"') = '{}' AND ("booking" -> '$."tenant"') IS NOT NULL AND json_type(("booking" -> '$."tenant"')) IN ('text') AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("booking" -> '$."name"') IS NOT NULL AND json_type(("booking" -> '$."name"')) IN ('text') AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_stray" CHECK (("stray" IS NOT NULL AND "stray" IN (0, 1)) IS TRUE);
CREATE TRIGGER "selvedge_charge_moves" AFTER UPDATE OF "charge", "state" ON "charge" FOR EACH ROW
    WHEN (OLD."charge" != NEW."charge" OR NOT (OLD.state = NEW.state))
    BEGIN SELECT RAISE(ABORT, 'a row of charge keeps its key, and changes its state only by a declared move'); END;

CREATE TABLE "refund" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "booking" text,
    "amount" integer
) STRICT, WITHOUT ROWID;
CREATE INDEX "selvedge_refund_by_booking" ON "refund" ("booking", "state");
ALTER TABLE "refund" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Requested', 'Done', 'Failed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_booking" CHECK (("booking" IS NOT NULL AND json_remove("booking", '$."tenant"', '$."name"') = '{}' AND ("booking" -> '$."tenant"') IS NOT NULL AND json_type(("booking" -> '$."tenant"')) IN ('text') AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("booking" -> '$."name"') IS NOT NULL AND json_type(("booking" -> '$."name"')) IN ('text') AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_amount" CHECK (("amount" IS NOT NULL AND "amount" >= 0 AND "amount" <= 10000000) IS TRUE);
CREATE TRIGGER "selvedge_refund_moves" AFTER UPDATE OF "id", "state" ON "refund" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Requested' AND NEW.state = 'Done'
        OR OLD.state = 'Requested' AND NEW.state = 'Failed'))
    BEGIN SELECT RAISE(ABORT, 'a row of refund keeps its key, and changes its state only by a declared move'); END;
CREATE INDEX "selvedge_pages_1e75a82a8bae1480" ON "show" (((((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY), ((((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY))
    WHERE "state" IN ('OnSale');
CREATE INDEX "selvedge_pages_4f6834eb3ea23755" ON "booking" (((((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY), ("expires_at"), ((((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY));
CREATE INDEX "selvedge_pages_91b82624c2d87324" ON "booking" (((((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY), ((((CASE WHEN json_valid("show") THEN "show" END -> '$."tenant"') ->> '$')) COLLATE BINARY), ((((CASE WHEN json_valid("show") THEN "show" END -> '$."name"') ->> '$')) COLLATE BINARY), ("expires_at"), ((((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY));
CREATE INDEX "selvedge_pages_eb7b4c3fb6452f08" ON "booking" (((((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY), (("customer") COLLATE BINARY), ("expires_at") DESC, ((((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY) DESC);
CREATE INDEX "selvedge_timers_1fe359385c930447" ON "booking" ((CAST(min((strftime('%s', substr("expires_at", 1, 19)) * 1000 + (substr("expires_at", 21, 9) + 999999) / 1000000), 253402207200999) AS bigint)), "id")
    WHERE "state" IN ('Held', 'Paying');
CREATE INDEX "selvedge_timers_df96f3800ee87a64" ON "wait" ((CAST(min((strftime('%s', substr("look_at", 1, 19)) * 1000 + (substr("look_at", 21, 9) + 999999) / 1000000), 253402207200999) AS bigint)), "id")
    WHERE "look_at" IS NOT NULL;
CREATE VIEW "selvedge_due_expire_f1023ddd" AS
    SELECT "id", CAST(min((strftime('%s', substr("expires_at", 1, 19)) * 1000 + (substr("expires_at", 21, 9) + 999999) / 1000000), 253402207200999) AS bigint) AS selvedge_due FROM "booking"
    WHERE "state" IN ('Held', 'Paying');
CREATE VIEW "selvedge_due_promote_87fecfc1" AS
    SELECT "id", CAST(min((strftime('%s', substr("look_at", 1, 19)) * 1000 + (substr("look_at", 21, 9) + 999999) / 1000000), 253402207200999) AS bigint) AS selvedge_due FROM "wait"
    WHERE "look_at" IS NOT NULL;
CREATE VIEW "selvedge_view_bookings_0d53ab25" AS
    SELECT "id", "state", "show", "customer", "seats", "amount", "refunded", "expires_at", "charge",
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY AS selvedge_0,
        (((CASE WHEN json_valid("show") THEN "show" END -> '$."tenant"') ->> '$')) COLLATE BINARY AS selvedge_1,
        (((CASE WHEN json_valid("show") THEN "show" END -> '$."name"') ->> '$')) COLLATE BINARY AS selvedge_2,
        "expires_at" AS selvedge_3,
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY AS selvedge_4
    FROM "booking";
CREATE VIEW "selvedge_view_my_bookings_3004831c" AS
    SELECT "id", "state", "show", "customer", "seats", "amount", "refunded", "expires_at", "charge",
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY AS selvedge_0,
        ("customer") COLLATE BINARY AS selvedge_1,
        "expires_at" AS selvedge_2,
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY AS selvedge_3
    FROM "booking";
CREATE VIEW "selvedge_view_shows_0e35ae6c" AS
    SELECT "id", "state", "capacity", "price", "sold",
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."tenant"') ->> '$')) COLLATE BINARY AS selvedge_0,
        (((CASE WHEN json_valid("id") THEN "id" END -> '$."name"') ->> '$')) COLLATE BINARY AS selvedge_1
    FROM "show"
    WHERE "state" IN ('OnSale');

CREATE TABLE IF NOT EXISTS selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
CREATE TABLE IF NOT EXISTS selvedge_outbox (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, entity text NOT NULL, key text NOT NULL, event text NOT NULL, backlog bigint NOT NULL DEFAULT 0,
    UNIQUE (system, seq), UNIQUE (system, backlog, seq)
);
CREATE TABLE IF NOT EXISTS selvedge_backlogs (
    id bigint PRIMARY KEY, system text NOT NULL, seq bigint NOT NULL, due bigint, attempts bigint NOT NULL DEFAULT 0, cause text,
    UNIQUE (system, due, seq)
);
CREATE TABLE IF NOT EXISTS selvedge_leases (
    system text NOT NULL, id bigint NOT NULL, until bigint NOT NULL, messages text NOT NULL,
    PRIMARY KEY (system, id)
);
CREATE TABLE IF NOT EXISTS selvedge_requests (
    system text NOT NULL, key text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP,
    PRIMARY KEY (system, key)
);
CREATE TABLE IF NOT EXISTS selvedge_history (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE TABLE IF NOT EXISTS selvedge_fingerprints (
    system text NOT NULL, version text NOT NULL, "table" text NOT NULL, fingerprint text NOT NULL,
    PRIMARY KEY (system, version, "table")
);
DELETE FROM selvedge_fingerprints WHERE (system, version) = ('acme.tickets', '1');
INSERT INTO selvedge_fingerprints VALUES ('acme.tickets', '1', 'show', '1-8d68d771d863c287');
INSERT INTO selvedge_fingerprints VALUES ('acme.tickets', '1', 'booking', '1-ad925a5c356f17e0');
INSERT INTO selvedge_fingerprints VALUES ('acme.tickets', '1', 'wait', '1-dcadb5fd00615953');
INSERT INTO selvedge_fingerprints VALUES ('acme.tickets', '1', 'charge', '1-9658610414e918bf');
INSERT INTO selvedge_fingerprints VALUES ('acme.tickets', '1', 'refund', '1-9e106eb70585efe9');
INSERT INTO selvedge_schema VALUES ('acme.tickets', '1');
