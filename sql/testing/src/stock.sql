-- The schema of shop.stock, written by `selvedge export sql`. Run it in one transaction.
-- `List` locks all rows of an entity, and needs `READ COMMITTED`.
-- `Restock` locks a set of rows, and needs `READ COMMITTED`.
-- `Delist` locks a set of rows, and needs `READ COMMITTED`.
-- `Remove` locks a set of rows, and needs `READ COMMITTED`.
-- `Reserve` locks a set of rows, and needs `READ COMMITTED`.
-- `Exchange` locks a set of rows, and needs `READ COMMITTED`.
-- `Buy` locks several rows by key, and needs `READ COMMITTED`.
-- `Release` locks only its row, at any isolation level.
-- No constraint enforces the rule `never_oversold`.
-- No constraint enforces the rule `no_orphans`.

CREATE TABLE "item" (
    "item" bigint PRIMARY KEY,
    "state" text NOT NULL,
    "stock" bigint NOT NULL
);
CREATE INDEX "selvedge_item_by_state" ON "item" ("state");
ALTER TABLE "item"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('OnSale', 'Delisted')) IS TRUE),
    ADD CONSTRAINT "rule_not_negative" CHECK (("stock" >= 0) IS TRUE);
CREATE FUNCTION "selvedge_item_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of item keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."item", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_item_moves" AFTER UPDATE OF "item", "state" ON "item" FOR EACH ROW
    WHEN (OLD."item" != NEW."item" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'OnSale' AND NEW.state = 'Delisted'))
    EXECUTE FUNCTION "selvedge_item_moves"();

CREATE TABLE "reservation" (
    "reservation" bigint PRIMARY KEY,
    "state" text NOT NULL,
    "item" bigint NOT NULL
);
CREATE INDEX "selvedge_reservation_by_item" ON "reservation" ("item", "state");
ALTER TABLE "reservation"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Held', 'Bought', 'Released')) IS TRUE);
CREATE FUNCTION "selvedge_reservation_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of reservation keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."reservation", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_reservation_moves" AFTER UPDATE OF "reservation", "state" ON "reservation" FOR EACH ROW
    WHEN (OLD."reservation" != NEW."reservation" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Held' AND NEW.state = 'Bought'
        OR OLD.state = 'Held' AND NEW.state = 'Released'))
    EXECUTE FUNCTION "selvedge_reservation_moves"();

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
DELETE FROM selvedge_fingerprints WHERE (system, version) = ('shop.stock', '1');
INSERT INTO selvedge_fingerprints VALUES ('shop.stock', '1', 'item', '1-98b3826ae1737cfc');
INSERT INTO selvedge_fingerprints VALUES ('shop.stock', '1', 'reservation', '1-2a70e531ac9c73c1');
INSERT INTO selvedge_schema VALUES ('shop.stock', '1');
