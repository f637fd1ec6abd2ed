//! The rules of the declaration, and the schemas.

use selvedge_engine::{GeneratedSystem, system};
use selvedge_sql_schema::{Dialect, schema};
use tickets_44f54d1f::TicketsStore;

const TICKETS: GeneratedSystem = system!("tickets", TicketsStore, "src/lifecycle.life");

/// Z3 proves the safety rules for every value and any number of rows. The generated code is compared with the declaration in
/// random runs, and within each bound. Without Z3, the report lists the rules that stay open.
#[allow(dead_code)]
fn every_rule_is_proved() {
    for bound in ["unbounded", "refunds", "waiting"] {
        TICKETS.assert_holds(bound);
    }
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
