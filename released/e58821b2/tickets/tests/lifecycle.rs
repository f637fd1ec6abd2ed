//! The rules of the declaration, and the schemas.

use selvedge_engine::{GeneratedSystem, system};
use selvedge_sql_schema::{Dialect, schema};
use tickets_e58821b2::TicketsStore;

const TICKETS: GeneratedSystem = system!("tickets", TicketsStore, "src/lifecycle.life");

/// The model checker executes every command in every reachable state within the bound, at every instant.
#[allow(dead_code)]
fn every_interleaving_satisfies_the_rules() {
    TICKETS.assert_holds("small");
}

#[allow(dead_code)]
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
