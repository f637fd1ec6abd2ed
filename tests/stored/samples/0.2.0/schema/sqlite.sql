-- The schema of link.packets, written by `selvedge export sql`. Run it in one transaction.

CREATE TABLE "packet" (
    "id" integer PRIMARY KEY,
    "state" text NOT NULL,
    "check" text,
    "header" text,
    "offset" integer
) STRICT, WITHOUT ROWID;
ALTER TABLE "packet" ADD COLUMN selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Queued')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL) IS TRUE)
    CONSTRAINT "type_of_check" CHECK (("check" IS NOT NULL) IS TRUE)
    CONSTRAINT "type_of_header" CHECK (("header" IS NOT NULL AND json_type("header") IN ('array')) IS TRUE)
    CONSTRAINT "type_of_offset" CHECK (("offset" IS NOT NULL AND "offset" >= 0) IS TRUE);
CREATE TRIGGER "selvedge_packet_moves" AFTER UPDATE OF "id", "state" ON "packet" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state))
    BEGIN SELECT RAISE(ABORT, 'a row of packet keeps its key, and changes its state only by a declared move'); END;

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
DELETE FROM selvedge_fingerprints WHERE (system, version) = ('link.packets', '1');
INSERT INTO selvedge_fingerprints VALUES ('link.packets', '1', 'packet', '1-7f3a15c685a79a8c');
INSERT INTO selvedge_schema VALUES ('link.packets', '1');
