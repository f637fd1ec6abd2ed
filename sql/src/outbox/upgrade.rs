//! Adds the column and the tables of the workers to an outbox of an earlier release.
//!
//! Programs of that release go on: they name the columns that they write, and every message stays where they look.

use super::delivery_lock;
use crate::Error;
use crate::backend::Backend;
use crate::backend::driver::Dialect;
use crate::pool::LimitedPool;
use crate::schema::{begin_change, columns};
use crate::transaction::Guard;

const COLUMN: &str = "ALTER TABLE selvedge_outbox ADD COLUMN backlog bigint NOT NULL DEFAULT 0;
CREATE UNIQUE INDEX selvedge_outbox_system_backlog_seq_key ON selvedge_outbox (system, backlog, seq);
";
/// The same as in an exported schema.
const TABLES: &str = "CREATE TABLE IF NOT EXISTS selvedge_backlogs (
    id bigint PRIMARY KEY, system text NOT NULL, seq bigint NOT NULL, due bigint, attempts bigint NOT NULL DEFAULT 0, cause text,
    UNIQUE (system, due, seq)
);
CREATE TABLE IF NOT EXISTS selvedge_leases (
    system text NOT NULL, id bigint NOT NULL, until bigint NOT NULL, messages text NOT NULL,
    PRIMARY KEY (system, id)
);
";

/// Fails unless the transactions that use the outbox now end within two seconds. It asks for no lock, so nobody queues
/// behind it. Autovacuum has no user, and gives way by itself.
const AWAIT_USERS: &str = "DO $$ DECLARE users text[] := ARRAY(
        SELECT virtualtransaction FROM pg_locks JOIN pg_stat_activity USING (pid)
        WHERE relation = 'selvedge_outbox'::regclass AND datname = current_database() AND usesysid IS NOT NULL
            AND pid != pg_backend_pid());
    BEGIN
        FOR look IN 1..40 LOOP
            IF NOT EXISTS (SELECT FROM pg_locks WHERE virtualtransaction = ANY (users)) THEN RETURN; END IF;
            PERFORM pg_sleep(0.05);
        END LOOP;
        RAISE lock_not_available USING MESSAGE = 'the upgrade of the outbox waits for a long transaction, such as a backup';
    END $$;";

/// Upgrades the outbox in one transaction, unless that has been done.
pub(super) async fn run<B: Backend>(pool: &LimitedPool<B>, system: &str) -> Result<(), Error> {
    let look = async {
        let mut connection = pool.writer().await?;
        let mut guard = Guard::<B>::for_reading(&mut connection).await?;
        Ok(missing::<B>(guard.connection()).await?)
    };
    if pool.in_time(Error::Database, look).await?.is_empty() {
        return Ok(());
    }

    // The index takes its time, so the timeout does not apply.
    let mut transaction = begin_change(&pool.writers).await?;
    // Another process may have been faster.
    let script = missing::<B>(&mut transaction).await?;
    if !script.is_empty() {
        let first = if B::DIALECT == Dialect::Postgres { preparation(system) } else { String::new() };
        B::fetch(&mut transaction, first + &script, Vec::new()).await.map_err(|error| match error.into() {
            Error::Refused(error) => Error::OutboxUpgrade { script, error },
            other => other,
        })?;
    }
    Ok(transaction.commit().await?)
}

/// The statements that are still needed.
async fn missing<B: Backend>(connection: &mut B::Connection) -> sqlx::Result<String> {
    let outbox = columns::<B>(connection, "selvedge_outbox").await?;
    if outbox.iter().all(|column| column[0].as_deref() != Some("backlog")) {
        return Ok([COLUMN, TABLES].concat());
    }
    for table in ["selvedge_backlogs", "selvedge_leases"] {
        if columns::<B>(connection, table).await?.is_empty() {
            return Ok(TABLES.to_owned());
        }
    }
    Ok(String::new())
}

/// The statements that `PostgreSQL` gets first.
///
/// Commands queue behind an `ALTER TABLE` that waits. So a running `deliver` is awaited through its own lock, and other
/// transactions without one. The new tables go into the schema of the outbox, where all its users find them.
fn preparation(system: &str) -> String {
    format!(
        "SET LOCAL lock_timeout = '10s'; SELECT CAST(pg_advisory_xact_lock({}) AS text); SET LOCAL lock_timeout = '1s';
         {AWAIT_USERS}
         SELECT set_config('search_path', relnamespace::regnamespace::text, true) FROM pg_class
         WHERE oid = 'selvedge_outbox'::regclass;",
        delivery_lock(system)
    )
}
