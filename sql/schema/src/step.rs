//! The frame of a script that tests the database before it changes it. After a refusal, such a script changes nothing,
//! even if `psql` or `sqlite3` goes on with its next statement, as both do by default.

use crate::dialect::Dialect;

/// Begins a step with the statements that take its locks, and creates the table `selvedge_problems` for its [refusals](crate::audit::refusal).
pub(crate) fn begin(locks: &str, dialect: Dialect) -> String {
    let first = dialect.choose(
        "-- Outside a transaction, this makes every change fail.\nSET default_transaction_read_only = on;\n",
        "SAVEPOINT selvedge_step;\n",
    );
    format!("{first}{locks}CREATE TEMPORARY TABLE selvedge_problems (problem text NOT NULL);\n")
}

/// Ends a step.
pub(crate) fn end(dialect: Dialect) -> &'static str {
    dialect.choose(
        "DROP TABLE selvedge_problems;\nRESET default_transaction_read_only;\n",
        "-- After a refusal, this takes everything back.\n\
         INSERT OR ROLLBACK INTO selvedge_problems SELECT NULL FROM selvedge_problems;\n\
         DROP TABLE selvedge_problems;\nRELEASE selvedge_step;\n",
    )
}
