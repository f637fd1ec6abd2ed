-- The schema of example.payments, written by `selvedge export sql`. Run it in one transaction.
-- `Authorize` locks only its row, at any isolation level.
-- `Capture` locks only its row, at any isolation level.
-- `Void` locks only its row, at any isolation level.

CREATE TABLE "payment" (
    "id" text COLLATE "C" PRIMARY KEY,
    "state" text NOT NULL,
    "authorized" bigint NOT NULL,
    "captured" bigint NOT NULL
);
ALTER TABLE "payment"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Open', 'Voided')) IS TRUE),
    ADD CONSTRAINT "type_of_authorized" CHECK (("authorized" >= 0 AND "authorized" <= 100000000) IS TRUE),
    ADD CONSTRAINT "type_of_captured" CHECK (("captured" >= 0 AND "captured" <= 100000000) IS TRUE),
    ADD CONSTRAINT "rule_within_the_limit" CHECK (("captured" <= "authorized") IS TRUE);
CREATE FUNCTION "selvedge_payment_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of payment keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_payment_moves" AFTER UPDATE OF "id", "state" ON "payment" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state
        OR OLD.state = 'Open' AND NEW.state = 'Voided'))
    EXECUTE FUNCTION "selvedge_payment_moves"();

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
DELETE FROM selvedge_fingerprints WHERE (system, version) = ('example.payments', '1');
INSERT INTO selvedge_fingerprints VALUES ('example.payments', '1', 'payment', '1-226ea60437198b6e');
INSERT INTO selvedge_schema VALUES ('example.payments', '1');
