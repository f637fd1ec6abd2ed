//! Views that test further conditions after their index, also by searching other rows.

use super::RENTALS;
use super::rentals::{Caller, RentalsStore, Tenant};
use crate::support::{declare, dialect, fails, in_memory, on_both, open, schema, sql};
use fastrand::Rng;
use selvedge::{Store, serve};
use selvedge_engine::__private::check::EngineChoice;
use selvedge_engine::Options;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{Input, World, query_rows, wire as reference};
use selvedge_spec::ir::{EntityId, System, View};
use selvedge_spec::storage::filter_notes;
use selvedge_sql::check::{InSqlite, Schema};
use selvedge_sql::{Backend, Database};
use selvedge_sql_schema::Dialect;
use serde_json::{Value, json};
use sqlx::{AssertSqlSafe, Pool, Row};

on_both!(pages_are_those_of_the_store_in_memory_and_the_interpreter, a_missing_view_of_a_search_is_named);

/// Draws a value for each name. Few days and numbers make many values equal, and some references lead nowhere.
fn drawn(names: &[&str], tenant: &str, random: &mut Rng) -> Value {
    let day = random.u8(1..7);
    let values = names.iter().filter_map(|name| {
        let value = match *name {
            "tenant" => json!(tenant),
            "id" => json!({ "tenant": tenant, "number": random.u8(..20) }),
            "car" => json!({ "tenant": tenant, "number": random.u8(..7) }),
            "rate" => json!(random.u8(..3)),
            "starts" => json!(format!("2030-01-0{day}T00:00:00Z")),
            "ends" => json!(format!("2030-01-0{}T00:00:00Z", day + random.u8(1..4))),
            _ => json!(random.choice([None, Some("a"), Some("B")])??),
        };
        Some((*name, value))
    });
    values.collect()
}

fn caller(tenant: &str) -> Caller {
    Caller { tenant: Tenant::new(tenant) }
}

/// The rows of a view by the interpreter, in a world that has only the tenant of the parameters.
fn interpreted(system: &System, view: &View, store: &RentalsStore, parameters: &Value) -> Vec<Value> {
    let mut world = World::empty(system);
    for (entity, row) in store.rows().into_iter().filter(|(_, row)| row["id"]["tenant"] == parameters["tenant"]) {
        let entity = EntityId(usize::from(entity == "Rental"));
        world.put(entity, reference::decode_row(system, entity, &row).unwrap());
    }

    let fields = view.query.iter().flat_map(|query| &query.parameters);
    let values = fields.map(|it| Some(reference::decode_value(system, &it.ty, parameters.get(&it.wire)?).unwrap()));
    let rows = query_rows(system, view, &world, &Input(values.collect())).unwrap();
    rows.iter().map(|row| reference::encode_view_row(system, view, row)).collect()
}

async fn pages_are_those_of_the_store_in_memory_and_the_interpreter<B: Backend>(pool: Pool<B>) {
    let database = open::<RentalsStore, B>(&pool, RENTALS).await;
    let mut store = RentalsStore::new();
    let mut random = Rng::with_seed(1);
    for (name, tenant) in ["Offer", "Book", "Book"].repeat(30).into_iter().zip(["a", "b"].into_iter().cycle()) {
        let names: &[&str] = if name == "Offer" { &["id", "rate"] } else { &["id", "car", "starts", "ends", "driver"] };
        let command = serve::command::<RentalsStore>(&caller(tenant), name, drawn(names, tenant, &mut random)).unwrap();
        assert_eq!(database.run(command.clone()).await.unwrap(), store.execute(command));
    }

    let system = declare(RENTALS).system;
    for view in &system.views {
        let mut sizes = Vec::new();
        for tenant in ["a", "b"].repeat(8) {
            let sent = view.query.iter().flat_map(|query| &query.parameters).filter(|it| !it.optional || random.bool());
            let names: Vec<_> = sent.map(|it| it.wire.as_str()).collect();
            let parameters = drawn(&names, tenant, &mut random);

            let mut rows = Vec::new();
            let mut cursor = None;
            loop {
                let name = view.name.as_str();
                let request =
                    serve::page::<RentalsStore>(&caller(tenant), name, parameters.clone(), 2, cursor.as_deref())
                        .unwrap();
                let page = database.read_page(&request).await.unwrap();
                assert_eq!(page, store.read_page(&request), "{name} {parameters}");

                rows.extend(page.rows);
                let Some(next) = page.next else { break };
                cursor = Some(next);
            }
            assert_eq!(rows, interpreted(&system, view, &store, &parameters), "{} {parameters}", view.name);
            sizes.push(rows.len());
        }

        let parameters_matter = sizes.windows(3).any(|it| it[0] != it[2]);
        assert!(parameters_matter && sizes.iter().any(|size| *size > 4), "{}: {sizes:?}", view.name);
    }
}

async fn a_missing_view_of_a_search_is_named<B: Backend>(pool: Pool<B>) {
    let view = RentalsStore::SUBQUERIES[0].sql_view;
    sql(&pool, &format!("{}DROP VIEW {view};", schema(RENTALS, dialect::<B>()))).await;
    fails(Database::<RentalsStore, B>::open(pool).await, &format!("`{view}` for the pages of `FreeCars`"));
}

#[tokio::test]
async fn an_index_finds_the_searched_rows_from_their_lower_limit() {
    let pool = in_memory().await;
    sql(&pool, &schema(RENTALS, Dialect::Sqlite)).await;

    let query = format!(
        "EXPLAIN QUERY PLAN SELECT 1 FROM {} WHERE selvedge_3 = 'a' AND selvedge_4 = 1 AND selvedge_6 > '2030'",
        RentalsStore::SUBQUERIES[0].sql_view
    );
    let plan: String = sqlx::query(AssertSqlSafe(query)).fetch_one(&pool).await.unwrap().get("detail");
    assert!(plan.ends_with("(<expr>=? AND <expr>=? AND ends>?)"), "{plan}");
}

#[test]
fn the_order_decides_which_range_the_index_serves() {
    for (order, tested) in [("by starts", "`self.ends > input.starts`"), ("by ends", "`self.starts < input.ends`")] {
        let notes = filter_notes(&declare(&RENTALS.replace("by starts", order)).system);
        assert!(notes[0].ends_with(&format!("is tested for {tested}")), "{notes:?}");
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Rentals<const IS_FAULTY: bool>;

impl<const IS_FAULTY: bool> Schema for Rentals<IS_FAULTY> {
    type Store = RentalsStore;

    fn sqlite() -> String {
        let script = schema(RENTALS, Dialect::Sqlite);
        // Only parameters with the values of a searched row show this fault.
        if IS_FAULTY {
            script
                .replace("\"ends\" AS selvedge_6", "'9999' AS selvedge_6")
                .replace("\"starts\" AS selvedge_5", "'2029' AS selvedge_5")
        } else {
            script
        }
    }
}

#[test]
fn the_checker_compares_these_pages_with_the_interpreter() {
    fn verdict<S: Store + 'static>() -> Verdict {
        let options = Options { engine: EngineChoice::Walk, threads: Some(1), ..Options::default() };
        crate::support::check_store::<S>(RENTALS, options).verdict
    }

    assert_eq!(verdict::<InSqlite<Rentals<false>>>(), Verdict::Holds);
    assert_eq!(verdict::<InSqlite<Rentals<true>>>(), Verdict::Violated);
}
