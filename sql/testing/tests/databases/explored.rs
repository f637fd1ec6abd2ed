//! The checker finds the same worlds and steps in the SQL store as in memory.

use crate::support::{STOCK, schema};
use selvedge::Store;
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_sql::check::{InSqlite, Schema};
use selvedge_sql_schema::Dialect;
use selvedge_sql_testing::stock::StockStore;

pub(crate) const AGENTS: &str = include_str!("../../../../model/src/loom_agent.rs");
const ORDERS: &str = include_str!("../../../../examples/order/src/lib.rs");

macro_rules! schemas {
    ($($name:ident: $store:ty = $sql:expr;)*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
        struct $name;

        impl Schema for $name {
            type Store = $store;

            fn sqlite() -> String {
                $sql
            }
        }
    )*};
}

schemas! {
    Agents: selvedge_model::loom_agent::LoomAgents = schema(AGENTS, Dialect::Sqlite);
    Orders: selvedge_example_order::Orders = schema(ORDERS, Dialect::Sqlite);
    Stock: StockStore = schema(STOCK, Dialect::Sqlite);
    Forgetful: StockStore = Stock::sqlite() + "CREATE TRIGGER t BEFORE INSERT ON reservation BEGIN SELECT RAISE(IGNORE); END";
}

fn explore<S: Store + 'static>(text: &'static str, engine: EngineChoice) -> (Verdict, usize, u128) {
    let options = Options { engine, threads: Some(1), ..Options::default() };
    let report = crate::support::check_store::<S>(text, options);
    (report.verdict, report.worlds, report.steps)
}

fn compare<T: Schema>(text: &'static str, engine: EngineChoice) -> (Verdict, usize, u128) {
    let found = explore::<InSqlite<T>>(text, engine);
    assert_eq!(found, explore::<T::Store>(text, engine));
    found
}

#[test]
#[ignore = "slow: explores large systems"]
fn loom_agent() {
    assert_eq!(compare::<Agents>(AGENTS, EngineChoice::Walk), (Verdict::Holds, 227, 5675));
}

#[test]
#[ignore = "slow: takes several seconds"]
fn orders() {
    assert_eq!(compare::<Orders>(ORDERS, EngineChoice::Exact), (Verdict::Holds, 441, 6174));
}

#[test]
#[ignore = "slow: explores large systems"]
fn stock() {
    assert_eq!(compare::<Stock>(STOCK, EngineChoice::Walk), (Verdict::Holds, 363, 7986));
}

#[test]
fn a_schema_that_loses_a_write_is_found() {
    assert_eq!(explore::<InSqlite<Forgetful>>(STOCK, EngineChoice::Exact).0, Verdict::Violated);
}
