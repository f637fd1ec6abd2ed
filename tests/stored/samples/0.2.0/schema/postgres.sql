-- The schema of link.packets, written by `selvedge export sql`. Run it in one transaction.
-- `Queue` locks only its row, at any isolation level.

CREATE TABLE "packet" (
    "id" bigint PRIMARY KEY,
    "state" text NOT NULL,
    "check" jsonb NOT NULL,
    "header" jsonb NOT NULL,
    "offset" bigint NOT NULL
);
ALTER TABLE "packet"
    ADD CONSTRAINT "type_of_state" CHECK (("state" IN ('Queued')) IS TRUE),
    ADD CONSTRAINT "type_of_header" CHECK ((jsonb_typeof("header") IN ('array')) IS TRUE),
    ADD CONSTRAINT "type_of_offset" CHECK (("offset" >= 0) IS TRUE);
CREATE FUNCTION "selvedge_packet_moves"() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    RAISE 'a row of packet keeps its key, and changes its state only by a declared move: row %, from % to %', OLD."id", OLD.state, NEW.state USING ERRCODE = 'check_violation';
END $$;
CREATE TRIGGER "selvedge_packet_moves" AFTER UPDATE OF "id", "state" ON "packet" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state))
    EXECUTE FUNCTION "selvedge_packet_moves"();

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
DELETE FROM selvedge_fingerprints WHERE (system, version) = ('link.packets', '1');
INSERT INTO selvedge_fingerprints VALUES ('link.packets', '1', 'packet', '1-7f3a15c685a79a8c');
INSERT INTO selvedge_schema VALUES ('link.packets', '1');
