-- The schema of acme.tickets, written by `selvedge export sql`. Run it in one transaction.
-- `OpenShow` locks only its row, at any isolation level.
-- `CloseShow` locks only its row, at any isolation level.
-- `Book` locks a set of rows, and needs `READ COMMITTED`.
-- `Pay` locks only its row, at any isolation level.
-- `Expire` locks several rows by key, and needs `READ COMMITTED`.
-- `JoinWaitingList` locks a set of rows, and needs `READ COMMITTED`.
-- `Promote` locks several rows by key, and needs `READ COMMITTED`.
-- `ChargeSucceeded` locks several rows by key, and needs `READ COMMITTED`.
-- `ChargeFailed` locks only its row, at any isolation level.
-- `RequestRefund` locks a set of rows, and needs `READ COMMITTED`.
-- `RefundAnswered` locks several rows by key, and needs `READ COMMITTED`.
-- No constraint enforces the rule `sold_is_the_sum`.
-- No constraint enforces the rule `never_oversold`.
-- No constraint enforces the rule `no_over_refund`.
-- No constraint enforces the rule `charged_once`.
-- No constraint enforces the rule `kept_charge_is_paid`.

CREATE TABLE "show" (
    "id" jsonb PRIMARY KEY,
    "state" text NOT NULL,
    "capacity" bigint NOT NULL,
    "price" bigint NOT NULL,
    "sold" bigint NOT NULL
);
ALTER TABLE "show"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('OnSale', 'Closed')) IS TRUE),
    ADD CONSTRAINT "type_of_id" CHECK (("id" - ARRAY['tenant', 'name']::text[] = '{}' AND ("id" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['tenant'])) IN ('string') AND length(("id" #>> ARRAY['tenant'])) >= 1 AND length(("id" #>> ARRAY['tenant'])) <= 64 AND ("id" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['name'])) IN ('string') AND length(("id" #>> ARRAY['name'])) >= 1 AND length(("id" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_capacity" CHECK (("capacity" >= 1 AND "capacity" <= 100000) IS TRUE),
    ADD CONSTRAINT "type_of_price" CHECK (("price" >= 1 AND "price" <= 1000000) IS TRUE),
    ADD CONSTRAINT "type_of_sold" CHECK (("sold" >= 0 AND "sold" <= 100000) IS TRUE);
CREATE FUNCTION "selvedge_show_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of show keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_show_moves" AFTER UPDATE OF "id", "state" ON "show" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'OnSale' AND NEW.state = 'Closed'))
    EXECUTE FUNCTION "selvedge_show_moves"();

CREATE TABLE "booking" (
    "id" jsonb PRIMARY KEY,
    "state" text NOT NULL,
    "show" jsonb NOT NULL,
    "customer" text COLLATE "C" NOT NULL,
    "seats" bigint NOT NULL,
    "amount" bigint NOT NULL,
    "refunded" bigint NOT NULL,
    "expires_at" timestamptz NOT NULL,
    "charge" jsonb
);
ALTER TABLE "booking"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Held', 'Paying', 'Paid', 'Expired', 'Refunded')) IS TRUE),
    ADD CONSTRAINT "type_of_id" CHECK (("id" - ARRAY['tenant', 'name']::text[] = '{}' AND ("id" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['tenant'])) IN ('string') AND length(("id" #>> ARRAY['tenant'])) >= 1 AND length(("id" #>> ARRAY['tenant'])) <= 64 AND ("id" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['name'])) IN ('string') AND length(("id" #>> ARRAY['name'])) >= 1 AND length(("id" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_show" CHECK (("show" - ARRAY['tenant', 'name']::text[] = '{}' AND ("show" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("show" #> ARRAY['tenant'])) IN ('string') AND length(("show" #>> ARRAY['tenant'])) >= 1 AND length(("show" #>> ARRAY['tenant'])) <= 64 AND ("show" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("show" #> ARRAY['name'])) IN ('string') AND length(("show" #>> ARRAY['name'])) >= 1 AND length(("show" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_customer" CHECK ((length("customer") >= 1 AND length("customer") <= 254) IS TRUE),
    ADD CONSTRAINT "type_of_seats" CHECK (("seats" >= 1 AND "seats" <= 10) IS TRUE),
    ADD CONSTRAINT "type_of_amount" CHECK (("amount" >= 0 AND "amount" <= 10000000) IS TRUE),
    ADD CONSTRAINT "type_of_refunded" CHECK (("refunded" >= 0 AND "refunded" <= 10000000) IS TRUE),
    ADD CONSTRAINT "type_of_expires_at" CHECK (("expires_at" BETWEEN '0001-01-01Z' AND '9999-12-30 22:00:00.999999Z') IS TRUE),
    ADD CONSTRAINT "type_of_charge" CHECK (("charge" IS NULL OR ("charge" - ARRAY['tenant', 'name']::text[] = '{}' AND ("charge" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("charge" #> ARRAY['tenant'])) IN ('string') AND length(("charge" #>> ARRAY['tenant'])) >= 1 AND length(("charge" #>> ARRAY['tenant'])) <= 64 AND ("charge" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("charge" #> ARRAY['name'])) IN ('string') AND length(("charge" #>> ARRAY['name'])) >= 1 AND length(("charge" #>> ARRAY['name'])) <= 100)) IS TRUE),
    ADD CONSTRAINT "facts_of_Held" CHECK ((NOT "state" IN ('Held') OR "charge" IS NULL) IS TRUE),
    ADD CONSTRAINT "facts_of_Paying" CHECK ((NOT "state" IN ('Paying') OR "charge" IS NULL) IS TRUE),
    ADD CONSTRAINT "facts_of_Expired" CHECK ((NOT "state" IN ('Expired') OR "charge" IS NULL) IS TRUE),
    ADD CONSTRAINT "rule_refunded_within_amount" CHECK (("refunded" <= "amount") IS TRUE),
    ADD CONSTRAINT "rule_paid_has_charge" CHECK ((NOT "state" IN ('Paid') OR "charge" IS NOT NULL) IS TRUE);
CREATE FUNCTION "selvedge_booking_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of booking keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_booking_moves" AFTER UPDATE OF "id", "state" ON "booking" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Held' AND NEW.state = 'Expired'
        OR OLD.state = 'Held' AND NEW.state = 'Paying'
        OR OLD.state = 'Paid' AND NEW.state = 'Refunded'
        OR OLD.state = 'Paying' AND NEW.state = 'Expired'
        OR OLD.state = 'Paying' AND NEW.state = 'Held'
        OR OLD.state = 'Paying' AND NEW.state = 'Paid'))
    EXECUTE FUNCTION "selvedge_booking_moves"();

CREATE TABLE "wait" (
    "id" jsonb PRIMARY KEY,
    "state" text NOT NULL,
    "show" jsonb NOT NULL,
    "customer" text COLLATE "C" NOT NULL,
    "seats" bigint NOT NULL,
    "behind" jsonb,
    "look_at" timestamptz
);
CREATE INDEX "selvedge_wait_by_show" ON "wait" ("show", "state");
ALTER TABLE "wait"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Last', 'Followed')) IS TRUE),
    ADD CONSTRAINT "type_of_id" CHECK (("id" - ARRAY['tenant', 'name']::text[] = '{}' AND ("id" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['tenant'])) IN ('string') AND length(("id" #>> ARRAY['tenant'])) >= 1 AND length(("id" #>> ARRAY['tenant'])) <= 64 AND ("id" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['name'])) IN ('string') AND length(("id" #>> ARRAY['name'])) >= 1 AND length(("id" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_show" CHECK (("show" - ARRAY['tenant', 'name']::text[] = '{}' AND ("show" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("show" #> ARRAY['tenant'])) IN ('string') AND length(("show" #>> ARRAY['tenant'])) >= 1 AND length(("show" #>> ARRAY['tenant'])) <= 64 AND ("show" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("show" #> ARRAY['name'])) IN ('string') AND length(("show" #>> ARRAY['name'])) >= 1 AND length(("show" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_customer" CHECK ((length("customer") >= 1 AND length("customer") <= 254) IS TRUE),
    ADD CONSTRAINT "type_of_seats" CHECK (("seats" >= 1 AND "seats" <= 10) IS TRUE),
    ADD CONSTRAINT "type_of_behind" CHECK (("behind" IS NULL OR ("behind" - ARRAY['tenant', 'name']::text[] = '{}' AND ("behind" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("behind" #> ARRAY['tenant'])) IN ('string') AND length(("behind" #>> ARRAY['tenant'])) >= 1 AND length(("behind" #>> ARRAY['tenant'])) <= 64 AND ("behind" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("behind" #> ARRAY['name'])) IN ('string') AND length(("behind" #>> ARRAY['name'])) >= 1 AND length(("behind" #>> ARRAY['name'])) <= 100)) IS TRUE),
    ADD CONSTRAINT "type_of_look_at" CHECK (("look_at" IS NULL OR "look_at" BETWEEN '0001-01-01Z' AND '9999-12-30 22:00:00.999999Z') IS TRUE),
    ADD CONSTRAINT "facts_of_Last" CHECK ((NOT "state" IN ('Last') OR "behind" IS NULL) IS TRUE);
CREATE FUNCTION "selvedge_wait_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of wait keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_wait_moves" AFTER UPDATE OF "id", "state" ON "wait" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Last' AND NEW.state = 'Followed'))
    EXECUTE FUNCTION "selvedge_wait_moves"();

CREATE TABLE "charge" (
    "charge" jsonb PRIMARY KEY,
    "state" text NOT NULL,
    "booking" jsonb NOT NULL,
    "stray" boolean NOT NULL
);
ALTER TABLE "charge"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Noted')) IS TRUE),
    ADD CONSTRAINT "type_of_charge" CHECK (("charge" - ARRAY['tenant', 'name']::text[] = '{}' AND ("charge" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("charge" #> ARRAY['tenant'])) IN ('string') AND length(("charge" #>> ARRAY['tenant'])) >= 1 AND length(("charge" #>> ARRAY['tenant'])) <= 64 AND ("charge" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("charge" #> ARRAY['name'])) IN ('string') AND length(("charge" #>> ARRAY['name'])) >= 1 AND length(("charge" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_booking" CHECK (("booking" - ARRAY['tenant', 'name']::text[] = '{}' AND ("booking" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("booking" #> ARRAY['tenant'])) IN ('string') AND length(("booking" #>> ARRAY['tenant'])) >= 1 AND length(("booking" #>> ARRAY['tenant'])) <= 64 AND ("booking" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("booking" #> ARRAY['name'])) IN ('string') AND length(("booking" #>> ARRAY['name'])) >= 1 AND length(("booking" #>> ARRAY['name'])) <= 100) IS TRUE);
CREATE FUNCTION "selvedge_charge_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of charge keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."charge", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_charge_moves" AFTER UPDATE OF "charge", "state" ON "charge" FOR EACH ROW
    WHEN (OLD."charge" != NEW."charge" OR NOT (OLD.state = NEW.state))
    EXECUTE FUNCTION "selvedge_charge_moves"();

CREATE TABLE "refund" (
    "id" jsonb PRIMARY KEY,
    "state" text NOT NULL,
    "booking" jsonb NOT NULL,
    "amount" bigint NOT NULL
);
CREATE INDEX "selvedge_refund_by_booking" ON "refund" ("booking", "state");
ALTER TABLE "refund"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Requested', 'Done', 'Failed')) IS TRUE),
    ADD CONSTRAINT "type_of_id" CHECK (("id" - ARRAY['tenant', 'name']::text[] = '{}' AND ("id" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['tenant'])) IN ('string') AND length(("id" #>> ARRAY['tenant'])) >= 1 AND length(("id" #>> ARRAY['tenant'])) <= 64 AND ("id" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("id" #> ARRAY['name'])) IN ('string') AND length(("id" #>> ARRAY['name'])) >= 1 AND length(("id" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_booking" CHECK (("booking" - ARRAY['tenant', 'name']::text[] = '{}' AND ("booking" #> ARRAY['tenant']) IS NOT NULL AND jsonb_typeof(("booking" #> ARRAY['tenant'])) IN ('string') AND length(("booking" #>> ARRAY['tenant'])) >= 1 AND length(("booking" #>> ARRAY['tenant'])) <= 64 AND ("booking" #> ARRAY['name']) IS NOT NULL AND jsonb_typeof(("booking" #> ARRAY['name'])) IN ('string') AND length(("booking" #>> ARRAY['name'])) >= 1 AND length(("booking" #>> ARRAY['name'])) <= 100) IS TRUE),
    ADD CONSTRAINT "type_of_amount" CHECK (("amount" >= 0 AND "amount" <= 10000000) IS TRUE);
CREATE FUNCTION "selvedge_refund_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of refund keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_refund_moves" AFTER UPDATE OF "id", "state" ON "refund" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Requested' AND NEW.state = 'Done'
        OR OLD.state = 'Requested' AND NEW.state = 'Failed'))
    EXECUTE FUNCTION "selvedge_refund_moves"();
CREATE INDEX "selvedge_pages_13d45a2bbf666f34" ON "booking" ((((("id" -> 'tenant') #>> '{}')) COLLATE "C"), (((("show" -> 'tenant') #>> '{}')) COLLATE "C"), (((("show" -> 'name') #>> '{}')) COLLATE "C"), ("expires_at"), (((("id" -> 'name') #>> '{}')) COLLATE "C"));
CREATE INDEX "selvedge_pages_1ba3739a9e54cb78" ON "show" ((((("id" -> 'tenant') #>> '{}')) COLLATE "C"), (((("id" -> 'name') #>> '{}')) COLLATE "C"))
    WHERE "state" IN ('OnSale');
CREATE INDEX "selvedge_pages_bf850fb966324da0" ON "booking" ((((("id" -> 'tenant') #>> '{}')) COLLATE "C"), (("customer") COLLATE "C"), ("expires_at") DESC, (((("id" -> 'name') #>> '{}')) COLLATE "C") DESC);
CREATE INDEX "selvedge_pages_e31a26388592ea79" ON "booking" ((((("id" -> 'tenant') #>> '{}')) COLLATE "C"), ("expires_at"), (((("id" -> 'name') #>> '{}')) COLLATE "C"));
CREATE INDEX "selvedge_timers_0f7ad5fe5cd04d9d" ON "booking" ((CAST(least(ceil(extract(epoch FROM "expires_at" AT TIME ZONE 'UTC') * 1000), 253402207200999) AS bigint)), "id")
    WHERE "state" IN ('Held', 'Paying');
CREATE INDEX "selvedge_timers_233e207d174cdeab" ON "wait" ((CAST(least(ceil(extract(epoch FROM "look_at" AT TIME ZONE 'UTC') * 1000), 253402207200999) AS bigint)), "id")
    WHERE "look_at" IS NOT NULL;
CREATE VIEW "selvedge_due_expire_f1023ddd" AS
    SELECT "id", CAST(least(ceil(extract(epoch FROM "expires_at" AT TIME ZONE 'UTC') * 1000), 253402207200999) AS bigint) AS selvedge_due FROM "booking"
    WHERE "state" IN ('Held', 'Paying');
CREATE VIEW "selvedge_due_promote_87fecfc1" AS
    SELECT "id", CAST(least(ceil(extract(epoch FROM "look_at" AT TIME ZONE 'UTC') * 1000), 253402207200999) AS bigint) AS selvedge_due FROM "wait"
    WHERE "look_at" IS NOT NULL;
CREATE VIEW "selvedge_view_bookings_0d53ab25" WITH (security_invoker) AS
    SELECT "id", "state", "show", "customer", "seats", "amount", "refunded", "expires_at", "charge",
        ((("id" -> 'tenant') #>> '{}')) COLLATE "C" AS selvedge_0,
        ((("show" -> 'tenant') #>> '{}')) COLLATE "C" AS selvedge_1,
        ((("show" -> 'name') #>> '{}')) COLLATE "C" AS selvedge_2,
        "expires_at" AS selvedge_3,
        ((("id" -> 'name') #>> '{}')) COLLATE "C" AS selvedge_4
    FROM "booking";
CREATE VIEW "selvedge_view_my_bookings_3004831c" WITH (security_invoker) AS
    SELECT "id", "state", "show", "customer", "seats", "amount", "refunded", "expires_at", "charge",
        ((("id" -> 'tenant') #>> '{}')) COLLATE "C" AS selvedge_0,
        ("customer") COLLATE "C" AS selvedge_1,
        "expires_at" AS selvedge_2,
        ((("id" -> 'name') #>> '{}')) COLLATE "C" AS selvedge_3
    FROM "booking";
CREATE VIEW "selvedge_view_shows_0e35ae6c" WITH (security_invoker) AS
    SELECT "id", "state", "capacity", "price", "sold",
        ((("id" -> 'tenant') #>> '{}')) COLLATE "C" AS selvedge_0,
        ((("id" -> 'name') #>> '{}')) COLLATE "C" AS selvedge_1
    FROM "show"
    WHERE "state" IN ('OnSale');

CREATE TABLE IF NOT EXISTS selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
CREATE TABLE IF NOT EXISTS selvedge_outbox (
    seq bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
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
    created_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP,
    PRIMARY KEY (system, key)
);
CREATE TABLE IF NOT EXISTS selvedge_history (
    seq bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    system text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at timestamptz NOT NULL DEFAULT CURRENT_TIMESTAMP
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
