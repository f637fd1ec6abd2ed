//! The rules of the declaration, and the schemas.

use selvedge_engine::{GeneratedSystem, system};
use selvedge_example_tickets::TicketsStore;
use selvedge_sql_schema::{Dialect, schema};

const TICKETS: GeneratedSystem = system!("tickets", TicketsStore, "src/lifecycle.life");

/// The generated code is compared with the declaration within each bound and in random runs. If Z3 is installed, it tries to
/// prove the safety rules for every value and any number of rows.
#[test]
#[ignore = "slow: run it with `cargo test --release -- --ignored`"]
fn every_rule_holds() {
    TICKETS.assert_all_hold();
}

/// This one also fails if a proof is missing.
#[test]
#[ignore = "slow: needs Z3; run it with `cargo test --release -- --ignored`"]
fn every_rule_is_proved() {
    TICKETS.assert_holds("unbounded");
}

#[test]
fn the_schemas_are_current() {
    let system = TICKETS.declaration(false).expect("the declaration is valid").system;
    let stored = [
        (Dialect::Postgres, "postgres", include_str!("../schema/postgres.sql")),
        (Dialect::Sqlite, "sqlite", include_str!("../schema/sqlite.sql")),
    ];
    for (dialect, name, stored) in stored {
        let is_current = schema(&system, dialect).expect("it can be stored") == stored;
        assert!(is_current, "run `selvedge export sql src/lifecycle.life --dialect {name} -o schema/{name}.sql`");
    }
}
