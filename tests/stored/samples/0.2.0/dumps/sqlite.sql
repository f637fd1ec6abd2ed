PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "packet" (
    "id" integer PRIMARY KEY,
    "state" text NOT NULL,
    "check" text,
    "header" text,
    "offset" integer
, selvedge_checks integer AS (NULL)
    CONSTRAINT "type_of_state" CHECK (("state" IN ('Queued')) IS TRUE)
    CONSTRAINT "type_of_id" CHECK (("id" IS NOT NULL) IS TRUE)
    CONSTRAINT "type_of_check" CHECK (("check" IS NOT NULL) IS TRUE)
    CONSTRAINT "type_of_header" CHECK (("header" IS NOT NULL AND json_type("header") IN ('array')) IS TRUE)
    CONSTRAINT "type_of_offset" CHECK (("offset" IS NOT NULL AND "offset" >= 0) IS TRUE)) STRICT, WITHOUT ROWID;
INSERT INTO packet VALUES(1,'Queued','{"Range":{"high":200,"low":1}}','[0,1,254,255]',9223372036854775807);
INSERT INTO packet VALUES(2,'Queued','{"Parity":7}','[0,1,254,255]',9223372036854775807);
INSERT INTO packet VALUES(3,'Queued','"Plain"','[0,1,254,255]',9223372036854775807);
CREATE TABLE selvedge_schema (system text NOT NULL, version text NOT NULL, PRIMARY KEY (system, version));
INSERT INTO selvedge_schema VALUES('link.packets','1');
CREATE TABLE selvedge_outbox (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, entity text NOT NULL, key text NOT NULL, event text NOT NULL, backlog bigint NOT NULL DEFAULT 0,
    UNIQUE (system, seq), UNIQUE (system, backlog, seq)
);
INSERT INTO selvedge_outbox VALUES(1,'link.packets','Packet','1','{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}}',0);
INSERT INTO selvedge_outbox VALUES(2,'link.packets','Packet','2','{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}}',0);
INSERT INTO selvedge_outbox VALUES(3,'link.packets','Packet','3','{"Enqueued":{"check":"Plain","header":[0,1,254,255],"id":3}}',0);
CREATE TABLE selvedge_backlogs (
    id bigint PRIMARY KEY, system text NOT NULL, seq bigint NOT NULL, due bigint, attempts bigint NOT NULL DEFAULT 0, cause text,
    UNIQUE (system, due, seq)
);
CREATE TABLE selvedge_leases (
    system text NOT NULL, id bigint NOT NULL, until bigint NOT NULL, messages text NOT NULL,
    PRIMARY KEY (system, id)
);
CREATE TABLE selvedge_requests (
    system text NOT NULL, key text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP,
    PRIMARY KEY (system, key)
);
INSERT INTO selvedge_requests VALUES('link.packets','1','{"Queue":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1,"offset":9223372036854775807}}','{"command":"Queue","event":{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}},"outcome":"queued"}','2027-01-09T23:58:33.404000000Z');
INSERT INTO selvedge_requests VALUES('link.packets','2','{"Queue":{"check":{"Parity":7},"header":[0,1,254,255],"id":2,"offset":9223372036854775807}}','{"command":"Queue","event":{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}},"outcome":"queued"}','2027-01-09T23:58:33.410000000Z');
INSERT INTO selvedge_requests VALUES('link.packets erased','8003440650588225124','null','null','2027-01-09T23:58:33.417000000Z');
CREATE TABLE selvedge_history (
    seq integer PRIMARY KEY AUTOINCREMENT,
    system text NOT NULL, command text NOT NULL, reply text NOT NULL,
    created_at text NOT NULL DEFAULT CURRENT_TIMESTAMP
);
INSERT INTO selvedge_history VALUES(1,'link.packets','{"Queue":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1,"offset":9223372036854775807}}','{"command":"Queue","event":{"Enqueued":{"check":{"Range":{"high":200,"low":1}},"header":[0,1,254,255],"id":1}},"outcome":"queued"}','2027-01-09T23:58:33.404000000Z');
INSERT INTO selvedge_history VALUES(2,'link.packets','{"Queue":{"check":{"Parity":7},"header":[0,1,254,255],"id":2,"offset":9223372036854775807}}','{"command":"Queue","event":{"Enqueued":{"check":{"Parity":7},"header":[0,1,254,255],"id":2}},"outcome":"queued"}','2027-01-09T23:58:33.410000000Z');
CREATE TABLE selvedge_fingerprints (
    system text NOT NULL, version text NOT NULL, "table" text NOT NULL, fingerprint text NOT NULL,
    PRIMARY KEY (system, version, "table")
);
INSERT INTO selvedge_fingerprints VALUES('link.packets','1','packet','1-7f3a15c685a79a8c');
DELETE FROM sqlite_sequence;
INSERT INTO sqlite_sequence VALUES('selvedge_outbox',3);
INSERT INTO sqlite_sequence VALUES('selvedge_history',3);
CREATE TRIGGER "selvedge_packet_moves" AFTER UPDATE OF "id", "state" ON "packet" FOR EACH ROW
    WHEN (OLD."id" != NEW."id" OR NOT (OLD.state = NEW.state))
    BEGIN SELECT RAISE(ABORT, 'a row of packet keeps its key, and changes its state only by a declared move'); END;
COMMIT;
