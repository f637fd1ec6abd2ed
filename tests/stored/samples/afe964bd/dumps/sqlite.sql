PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "show" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "capacity" integer,
    "price" integer,
    "sold" integer
, selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('OnSale', 'Closed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_capacity" CHECK (("capacity" IS NOT NULL AND "capacity" >= 1 AND "capacity" <= 100000) IS TRUE)
    CONSTRAINT "type_of_price" CHECK (("price" IS NOT NULL AND "price" >= 1 AND "price" <= 1000000) IS TRUE)
    CONSTRAINT "type_of_sold" CHECK (("sold" IS NOT NULL AND "sold" >= 0 AND "sold" <= 100000) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO show VALUES('{"name":"gala","tenant":"acme"}','OnSale',3,500,3);
INSERT INTO show VALUES('{"name":"opera","tenant":"acme"}','OnSale',9,900,0);
CREATE TABLE IF NOT EXISTS "booking" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "show" text,
    "customer" text,
    "seats" integer,
    "amount" integer,
    "refunded" integer,
    "expires_at" text,
    "charge" text
, selvedge_checks integer AS (NULL)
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
    CONSTRAINT "rule_paid_has_charge" CHECK ((NOT "state" IN ('Paid') OR "charge" IS NOT NULL) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO booking VALUES('{"name":"Zoë''s","tenant":"acme"}','Paid','{"name":"gala","tenant":"acme"}','ann',2,1000,0,'2027-01-06T05:49:55.719000000Z','{"name":"c","tenant":"acme"}');
INSERT INTO booking VALUES('{"name":"second","tenant":"acme"}','Held','{"name":"gala","tenant":"acme"}','ben',1,500,0,'2027-01-06T05:49:55.722000000Z',NULL);
CREATE TABLE IF NOT EXISTS "wait" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "show" text,
    "customer" text,
    "seats" integer,
    "behind" text,
    "look_at" text
, selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Last', 'Followed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_show" CHECK (("show" IS NOT NULL AND json_remove("show", '$."tenant"', '$."name"') = '{}' AND ("show" -> '$."tenant"') IS NOT NULL AND json_type(("show" -> '$."tenant"')) IN ('text') AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("show" -> '$."name"') IS NOT NULL AND json_type(("show" -> '$."name"')) IN ('text') AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("show" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_customer" CHECK (("customer" IS NOT NULL AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr("customer" || x'ff', CAST(x'ff' AS text)) - 1) <= 254) IS TRUE)
    CONSTRAINT "type_of_seats" CHECK (("seats" IS NOT NULL AND "seats" >= 1 AND "seats" <= 10) IS TRUE)
    CONSTRAINT "type_of_behind" CHECK (("behind" IS NULL OR (json_remove("behind", '$."tenant"', '$."name"') = '{}' AND ("behind" -> '$."tenant"') IS NOT NULL AND json_type(("behind" -> '$."tenant"')) IN ('text') AND (instr(("behind" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("behind" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("behind" -> '$."name"') IS NOT NULL AND json_type(("behind" -> '$."name"')) IN ('text') AND (instr(("behind" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("behind" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100)) IS TRUE)
    CONSTRAINT "type_of_look_at" CHECK (("look_at" IS NULL OR "look_at" GLOB strftime('%Y-%m-%dT%H:%M:%S', julianday(substr("look_at", 1, 19))) || '.[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]Z' AND "look_at" < '9999-12-30T22:00:01') IS TRUE)
    CONSTRAINT "facts_of_Last" CHECK ((NOT "state" IN ('Last') OR "behind" IS NULL) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO wait VALUES('{"name":"fourth","tenant":"acme"}','Last','{"name":"gala","tenant":"acme"}','dan',1,NULL,NULL);
INSERT INTO wait VALUES('{"name":"third","tenant":"acme"}','Followed','{"name":"gala","tenant":"acme"}','cem',1,'{"name":"fourth","tenant":"acme"}','2027-01-06T05:35:05.961000000Z');
CREATE TABLE IF NOT EXISTS "charge" (
    "charge" text PRIMARY KEY,
    "state" text NOT NULL,
    "booking" text,
    "stray" integer
, selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Noted')) IS TRUE)
    CONSTRAINT "type_of_charge" CHECK (("charge" IS NOT NULL AND json_remove("charge", '$."tenant"', '$."name"') = '{}' AND ("charge" -> '$."tenant"') IS NOT NULL AND json_type(("charge" -> '$."tenant"')) IN ('text') AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("charge" -> '$."name"') IS NOT NULL AND json_type(("charge" -> '$."name"')) IN ('text') AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("charge" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_booking" CHECK (("booking" IS NOT NULL AND json_remove("booking", '$."tenant"', '$."name"') = '{}' AND ("booking" -> '$."tenant"') IS NOT NULL AND json_type(("booking" -> '$."tenant"')) IN ('text') AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("booking" -> '$."name"') IS NOT NULL AND json_type(("booking" -> '$."name"')) IN ('text') AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_stray" CHECK (("stray" IS NOT NULL AND "stray" IN (0, 1)) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO charge VALUES('{"name":"c","tenant":"acme"}','Noted','{"name":"Zoë''s","tenant":"acme"}',0);
CREATE TABLE IF NOT EXISTS "refund" (
    "id" text PRIMARY KEY,
    "state" text NOT NULL,
    "booking" text,
    "amount" integer
, selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Requested', 'Done', 'Failed')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL AND json_remove("id", '$."tenant"', '$."name"') = '{}' AND ("id" -> '$."tenant"') IS NOT NULL AND json_type(("id" -> '$."tenant"')) IN ('text') AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("id" -> '$."name"') IS NOT NULL AND json_type(("id" -> '$."name"')) IN ('text') AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("id" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_booking" CHECK (("booking" IS NOT NULL AND json_remove("booking", '$."tenant"', '$."name"') = '{}' AND ("booking" -> '$."tenant"') IS NOT NULL AND json_type(("booking" -> '$."tenant"')) IN ('text') AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."tenant"') || x'ff', CAST(x'ff' AS text)) - 1) <= 64 AND ("booking" -> '$."name"') IS NOT NULL AND json_type(("booking" -> '$."name"')) IN ('text') AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) >= 1 AND (instr(("booking" ->> '$."name"') || x'ff', CAST(x'ff' AS text)) - 1) <= 100) IS TRUE)
    CONSTRAINT "type_of_amount" CHECK (("amount" IS NOT NULL AND "amount" >= 0 AND "amount" <= 10000000) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO refund VALUES('{"name":"r","tenant":"acme"}','Requested','{"name":"Zoë''s","tenant":"acme"}',200);
CREATE TABLE selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
INSERT INTO selvedge_schema VALUES('acme.tickets','1');
CREATE TABLE selvedge_outbox (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, entity text NOT NULL, key text NOT NULL, event text NOT NULL, backlog bigint NOT NULL DEFAULT 0,
    UNIQUE (system, seq), UNIQUE (system, backlog, seq)
);
INSERT INTO selvedge_outbox VALUES(1,'acme.tickets','Booking','{"name":"Zoë''s","tenant":"acme"}','{"SeatsHeld":{"id":{"name":"Zoë''s","tenant":"acme"}}}',3219171027593694104);
INSERT INTO selvedge_outbox VALUES(2,'acme.tickets','Booking','{"name":"second","tenant":"acme"}','{"SeatsHeld":{"id":{"name":"second","tenant":"acme"}}}',3219649315151871277);
INSERT INTO selvedge_outbox VALUES(3,'acme.tickets','Booking','{"name":"Zoë''s","tenant":"acme"}','{"ChargeRequested":{"amount":1000,"id":{"name":"Zoë''s","tenant":"acme"}}}',3275899598941697981);
INSERT INTO selvedge_outbox VALUES(4,'acme.tickets','Booking','{"name":"Zoë''s","tenant":"acme"}','{"BookingPaid":{"id":{"name":"Zoë''s","tenant":"acme"}}}',3220605890268225622);
INSERT INTO selvedge_outbox VALUES(5,'acme.tickets','Refund','{"name":"r","tenant":"acme"}','{"RefundRequested":{"amount":200,"id":{"name":"r","tenant":"acme"}}}',3893411262049145619);
CREATE TABLE selvedge_backlogs (
    id bigint PRIMARY KEY, system text NOT NULL, seq bigint NOT NULL, due bigint, attempts bigint NOT NULL DEFAULT 0, cause text,
    UNIQUE (system, due, seq)
);
INSERT INTO selvedge_backlogs VALUES(3219171027593694104,'acme.tickets',1,1799213698980,2,'Broken pipe (os error 32)');
INSERT INTO selvedge_backlogs VALUES(3219649315151871277,'acme.tickets',2,1799213698980,2,'Broken pipe (os error 32)');
INSERT INTO selvedge_backlogs VALUES(3275899598941697981,'acme.tickets',3,1799213698980,2,'Broken pipe (os error 32)');
INSERT INTO selvedge_backlogs VALUES(3220605890268225622,'acme.tickets',4,1799213698980,2,'Broken pipe (os error 32)');
INSERT INTO selvedge_backlogs VALUES(3893411262049145619,'acme.tickets',5,1799213698980,2,'Broken pipe (os error 32)');
CREATE TABLE selvedge_leases (
    system text NOT NULL, id bigint NOT NULL, until bigint NOT NULL, messages text NOT NULL,
    PRIMARY KEY (system, id)
);
CREATE TABLE selvedge_requests (
    system text NOT NULL, key text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP,
    PRIMARY KEY (system, key)
);
INSERT INTO selvedge_requests VALUES('acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]','gala','{"OpenShow":{"capacity":3,"id":{"name":"gala","tenant":"acme"},"price":500}}','{"command":"OpenShow","outcome":"opened"}','2027-01-06T05:34:55.713000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]','opera','{"OpenShow":{"capacity":9,"id":{"name":"opera","tenant":"acme"},"price":900}}','{"command":"OpenShow","outcome":"opened"}','2027-01-06T05:34:55.716000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["ann","customer",{"tenant":"acme","user":"ann"}]','book','{"Book":{"id":{"name":"Zoë''s","tenant":"acme"},"seats":2,"show":{"name":"gala","tenant":"acme"},"user":"ann"}}','{"command":"Book","event":{"SeatsHeld":{"id":{"name":"Zoë''s","tenant":"acme"}}},"outcome":"held"}','2027-01-06T05:34:55.719000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["ben","customer",{"tenant":"acme","user":"ben"}]','book','{"Book":{"id":{"name":"second","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"ben"}}','{"command":"Book","event":{"SeatsHeld":{"id":{"name":"second","tenant":"acme"}}},"outcome":"held"}','2027-01-06T05:34:55.722000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["cem","customer",{"tenant":"acme","user":"cem"}]','late','{"Book":{"id":{"name":"late","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"cem"}}','{"command":"Book","error":{"SoldOut":{}},"outcome":"sold_out"}','2027-01-06T05:34:55.725000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["cem","customer",{"tenant":"acme","user":"cem"}]','wait','{"JoinWaitingList":{"id":{"name":"third","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"cem"}}','{"command":"JoinWaitingList","outcome":"first"}','2027-01-06T05:34:55.727000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["dan","customer",{"tenant":"acme","user":"dan"}]','wait','{"JoinWaitingList":{"id":{"name":"fourth","tenant":"acme"},"seats":1,"show":{"name":"gala","tenant":"acme"},"user":"dan"}}','{"command":"JoinWaitingList","outcome":"joined"}','2027-01-06T05:34:55.729000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["ann","customer",{"tenant":"acme","user":"ann"}]','"pay"','{"Pay":{"id":{"name":"Zoë''s","tenant":"acme"},"user":"ann"}}','{"command":"Pay","event":{"ChargeRequested":{"amount":1000,"id":{"name":"Zoë''s","tenant":"acme"}}},"outcome":"started"}','2027-01-06T05:34:55.732000000Z');
INSERT INTO selvedge_requests VALUES('acme.tickets ["boss","staff",{"tenant":"acme","user":"boss"}]','refund','{"RequestRefund":{"amount":200,"booking":{"name":"Zoë''s","tenant":"acme"},"id":{"name":"r","tenant":"acme"}}}','{"command":"RequestRefund","event":{"RefundRequested":{"amount":200,"id":{"name":"r","tenant":"acme"}}},"outcome":"requested"}','2027-01-06T05:34:55.737000000Z');
CREATE TABLE selvedge_history (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP
);
CREATE TABLE selvedge_fingerprints (
    system text NOT NULL, version text NOT NULL, "table" text NOT NULL, fingerprint text NOT NULL,
    PRIMARY KEY (system, version, "table")
);
INSERT INTO selvedge_fingerprints VALUES('acme.tickets','1','show','1-8d68d771d863c287');
INSERT INTO selvedge_fingerprints VALUES('acme.tickets','1','booking','1-ad925a5c356f17e0');
INSERT INTO selvedge_fingerprints VALUES('acme.tickets','1','wait','1-dcadb5fd00615953');
INSERT INTO selvedge_fingerprints VALUES('acme.tickets','1','charge','1-9658610414e918bf');
INSERT INTO selvedge_fingerprints VALUES('acme.tickets','1','refund','1-9e106eb70585efe9');
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('selvedge_outbox',5);
CREATE TRIGGER "selvedge_show_moves" AFTER UPDATE OF "id", "state" ON "show" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'OnSale' AND NEW.state = 'Closed'))
    BEGIN SELECT RAISE(ABORT, 'a row of show keeps its key, and changes its state only by a declared move'); END;
CREATE TRIGGER "selvedge_booking_moves" AFTER UPDATE OF "id", "state" ON "booking" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Held' AND NEW.state = 'Expired'
        OR OLD.state = 'Held' AND NEW.state = 'Paying'
        OR OLD.state = 'Paid' AND NEW.state = 'Refunded'
        OR OLD.state = 'Paying' AND NEW.state = 'Expired'
        OR OLD.state = 'Paying' AND NEW.state = 'Held'
        OR OLD.state = 'Paying' AND NEW.state = 'Paid'))
    BEGIN SELECT RAISE(ABORT, 'a row of booking keeps its key, and changes its state only by a declared move'); END;
CREATE INDEX "selvedge_wait_by_show" ON "wait" ("show", "state");
CREATE TRIGGER "selvedge_wait_moves" AFTER UPDATE OF "id", "state" ON "wait" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Last' AND NEW.state = 'Followed'))
    BEGIN SELECT RAISE(ABORT, 'a row of wait keeps its key, and changes its state only by a declared move'); END;
CREATE TRIGGER "selvedge_charge_moves" AFTER UPDATE OF "charge", "state" ON "charge" FOR EACH ROW
    WHEN (OLD."charge" != NEW."charge" OR NOT (OLD.state = NEW.state))
    BEGIN SELECT RAISE(ABORT, 'a row of charge keeps its key, and changes its state only by a declared move'); END;
CREATE INDEX "selvedge_refund_by_booking" ON "refund" ("booking", "state");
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
COMMIT;
