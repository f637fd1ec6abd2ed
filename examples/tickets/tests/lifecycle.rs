//! The rules of the declaration, and the schemas.

use selvedge_engine::{GeneratedSystem, system};
use selvedge_example_tickets::TicketsStore;
use selvedge_sql_schema::{Dialect, schema};

const TICKETS: GeneratedSystem = system!("tickets", TicketsStore, "src/lifecycle.life");

/// Compares the generated code with the declaration, in every outcome.
#[test]
fn the_code_does_what_is_declared() {
    TICKETS.assert_matches_declaration();
}

/// Each rule is proved for every value and any number of rows, or holds in the bounds after its `within`. That needs Z3.
#[test]
#[ignore = "slow: run it with `cargo test --release -- --ignored`"]
fn every_rule_holds() {
    TICKETS.assert_all_hold();
}

/// `SELVEDGE_BLESS=1 cargo test schemas` writes both anew.
#[test]
fn the_schemas_are_current() {
    let system = TICKETS.declaration(false).expect("the declaration is valid").system;
    for (dialect, path) in [(Dialect::Postgres, "schema/postgres.sql"), (Dialect::Sqlite, "schema/sqlite.sql")] {
        let current = schema(&system, dialect).expect("it can be stored");
        // Git for Windows changes the ends of lines.
        if std::fs::read_to_string(path).unwrap_or_default().lines().ne(current.lines()) {
            assert!(
                std::env::var_os("SELVEDGE_BLESS").is_some(),
                "{path} is stale: run `SELVEDGE_BLESS=1 cargo test schemas`"
            );
            std::fs::write(path, current).expect("the file can be written");
        }
    }
}
