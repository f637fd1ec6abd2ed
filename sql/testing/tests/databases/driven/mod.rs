//! Random commands on a database give the replies, rows, views and pages of the interpreter.

mod driver;

use crate::support::{STOCK, schema};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::{Server, stock::StockStore};

#[test]
fn generated_code_agrees_with_the_interpreter_on_both_databases() {
    let Some(server) = Server::start() else { return };
    let schemas = [Dialect::Sqlite, Dialect::Postgres].map(|dialect| schema(STOCK, dialect));

    let commands =
        driver::compare_on_both::<StockStore>(&server.url(), 0, STOCK, schemas.each_ref().map(String::as_str));
    assert!(commands > 0);
}
