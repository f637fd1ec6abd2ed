//! `open` notices a schema that was made from another declaration of the same version.

use super::Readable;
use super::parts::TENANTS;
use super::parts::tenants::OfficeStore;
use crate::support::{declare, dialect, fails, on_both, schema, sql};
use selvedge_sql::{Database, Error};
use selvedge_sql_schema::Dialect;
use sqlx::Pool;

on_both!(changed_declarations_are_noticed, schemas_without_fingerprints_open, a_missing_trigger_is_noticed);

/// Replaces the schema, and opens it.
async fn open_on<B: Readable>(pool: &Pool<B>, schema: &str) -> Result<(), Error> {
    let tables = ["show", "bookings", "selvedge_schema", "selvedge_fingerprints"];
    sql(pool, &tables.map(|table| format!("DROP TABLE IF EXISTS {table};")).concat()).await;
    if dialect::<B>() == Dialect::Postgres {
        sql(pool, "DROP FUNCTION IF EXISTS selvedge_show_moves, selvedge_bookings_moves").await;
    }
    sql(pool, schema).await;
    Database::<OfficeStore, B>::open(pool.clone()).await.map(drop)
}

fn edited<B: Readable>(from: &str, to: &str) -> String {
    assert!(TENANTS.contains(from), "{from}");
    schema(&TENANTS.replace(from, to), dialect::<B>())
}

async fn changed_declarations_are_noticed<B: Readable>(pool: Pool<B>) {
    for (from, to, table) in [
        (", clear { second_choice }", "", "bookings"),
        ("error Refused", "always small: all s in Show: s.seats < 9; error Refused", "show"),
        ("move close: OnSale", "move close: any", ""),
        ("set { seats }", "set { seats = 1 }", "show"),
        ("seats: Int;", "/// Documented.\n seats: Int;", ""),
        ("seats", "places", "show"),
        (">= Show", "> Show", ""),
    ] {
        let result = open_on(&pool, &edited::<B>(from, to)).await;
        match table {
            "" => result.unwrap_or_else(|error| panic!("{to}: {error}")),
            _ => fails(result, &format!("the table `{table}`")),
        }
    }
    let both = TENANTS.replace("set { seats }", "set { seats = 1 }").replace(", clear { second_choice }", "");
    let message = open_on(&pool, &schema(&both, dialect::<B>())).await.unwrap_err().to_string();
    assert!(message.contains("`show` is stale") && message.contains("`bookings` is stale"), "{message}");
}

/// The first release wrote no fingerprints, and a later one may compute others.
async fn schemas_without_fingerprints_open<B: Readable>(pool: Pool<B>) {
    let current = schema(TENANTS, dialect::<B>());
    for change in ["DROP TABLE selvedge_fingerprints", "UPDATE selvedge_fingerprints SET fingerprint = '0-1'"] {
        open_on(&pool, &format!("{current}{change}")).await.unwrap();
        let without_move = current.replace("OR OLD.state = 'on-sale' AND NEW.state = 'full'", "");
        fails(open_on(&pool, &format!("{without_move}{change}")).await, "refuses the move from `on-sale` to `full`");
    }
}

async fn a_missing_trigger_is_noticed<B: Readable>(pool: Pool<B>) {
    let on = if dialect::<B>() == Dialect::Postgres { " ON show" } else { "" };
    let schema = format!("{}DROP TRIGGER selvedge_show_moves{on}", schema(TENANTS, dialect::<B>()));
    fails(open_on(&pool, &schema).await, "lacks the trigger `selvedge_show_moves`");
}

/// Programs refuse existing databases if a fingerprint changes within a revision. If this test fails, raise `REVISION`.
#[test]
fn fingerprints_change_only_with_their_revision() {
    let texts = [TENANTS, include_str!("library.life")];
    let systems = texts.map(|text| declare(text).system);
    let all = systems.iter().flat_map(|system| {
        let entities = (0..system.entities.len()).map(selvedge_spec::ir::EntityId);
        entities.map(|entity| selvedge_spec::storage::fingerprint(system, entity))
    });
    assert_eq!(
        all.collect::<Vec<_>>().join(" "),
        "1-396fd0e940eddc45 1-71771c2761f455a3 1-4340dbd7985c354c 1-bb774b74b276f5f7"
    );
}
