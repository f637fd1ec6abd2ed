//! Compares a page of a calendar, and one of the free cars, with hand-written queries that have indexes of their own.

use crate::Server;
use crate::throughput::processor_time;
use rentals::{CalendarRow, FreeCarsRow, RentalsStore};
use selvedge::query::PageRequest;
use selvedge::{Store, wire};
use selvedge_sql::{Backend, Database};
use selvedge_sql_schema::Dialect;
use serde_json::{Value, json};
use sqlx::postgres::PgPoolOptions;
use sqlx::sqlite::{SqliteConnectOptions, SqlitePoolOptions};
use sqlx::{PgPool, Row, query};

#[allow(dead_code, unreachable_pub)]
mod rentals {
    selvedge::lifecycle!(file = "src/rentals.life");
}

/// Three days near the end of the 200 weeks that have bookings.
const STARTS: &str = "2029-09-03T00:00:00.000000000Z";
const ENDS: &str = "2029-09-06T00:00:00.000000000Z";
const ROWS: usize = 50;
const PAGES_A_ROUND: u64 = 20;

const INDEXES_BY_HAND: &str = "
    CREATE INDEX calendar ON booking ((id ->> 'tenant'), ends, id);
    CREATE INDEX cheapest ON car ((id ->> 'tenant'), rate, id);
    CREATE INDEX taken ON booking (car, ends, starts);";

/// The function that reads the view with an index by hand. `$instant` is the type of instants, and `$dates` formats two.
macro_rules! by_hand {
    ($pool:ident, $instant:literal, $dates:literal) => {
        async |view: usize| -> Vec<Value> {
            let calendar = concat!(
                "SELECT CAST(id AS text), state, CAST(car AS text), ",
                $dates,
                " FROM booking b WHERE id ->> 'tenant' = $1 ",
                "AND ends > CAST($2 AS ",
                $instant,
                ") AND starts < CAST($3 AS ",
                $instant,
                ") ORDER BY b.ends, b.id LIMIT 51"
            );
            let free_cars = concat!(
                "SELECT CAST(id AS text), state, rate FROM car c WHERE id ->> 'tenant' = $1 AND NOT EXISTS (",
                "SELECT 1 FROM booking b WHERE b.car = c.id AND b.state = 'Booked' ",
                "AND ends > CAST($2 AS ",
                $instant,
                ") AND starts < CAST($3 AS ",
                $instant,
                ")) ORDER BY c.rate, c.id LIMIT 51"
            );
            let statement = query([calendar, free_cars][view]).bind("a").bind(STARTS).bind(ENDS);
            let rows = statement.fetch_all(&$pool).await.expect("valid SQL");

            let decoded = rows.iter().take(ROWS).map(|row| {
                let text = |column: usize| Value::String(row.get(column));
                let key = |column: usize| row.get::<&str, _>(column).parse::<Value>().expect("JSON");
                let mut fields = vec![("id", key(0)), ("state", text(1))];
                if view == 0 {
                    fields.extend([("car", key(2)), ("starts", text(3)), ("ends", text(4))]);
                } else {
                    fields.push(("rate", row.get::<i64, _>(2).into()));
                }
                Value::from_iter(fields)
            });
            decoded.collect()
        }
    };
}

/// Returns a table with the medians of the rounds.
pub async fn run(server: &Server, rounds: usize) -> String {
    // The time of parallel workers would not be counted.
    let url = server.url() + "&options=-c%20max_parallel_workers_per_gather%3D0";
    let pool = PgPoolOptions::new().max_connections(1).test_before_acquire(false).connect(&url).await.expect("it runs");
    let postgres = filled(pool.clone(), Dialect::Postgres).await;
    let by_hand = by_hand!(
        pool,
        "timestamptz",
        r#"to_char(starts AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SSZ'), to_char(ends AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SSZ')"#
    );
    let on_postgres = Box::pin(compare(&postgres, Some(&pool), by_hand, rounds)).await;

    let folder = tempfile::tempdir().expect("a folder");
    let file = SqliteConnectOptions::new().filename(folder.path().join("rentals.db")).create_if_missing(true);
    let pool = SqlitePoolOptions::new()
        .max_connections(1)
        .test_before_acquire(false)
        .connect_with(file)
        .await
        .expect("a file");
    let sqlite = filled(pool.clone(), Dialect::Sqlite).await;
    let by_hand = by_hand!(pool, "text", "substr(starts, 1, 19) || 'Z', substr(ends, 1, 19) || 'Z'");
    let on_sqlite = Box::pin(compare(&sqlite, None, by_hand, rounds)).await;

    format!(
        "| database | view | page, µs | by hand, µs | ratio | by hand with typed rows, µs | ratio |\n\
         | --- | --- | ---: | ---: | ---: | ---: | ---: |\n{on_postgres}{on_sqlite}"
    )
}

/// A database with 500 cars, each of which is booked for three days in each of 200 weeks.
async fn filled<B: Backend>(pool: sqlx::Pool<B>, dialect: Dialect) -> Database<RentalsStore, B> {
    let system =
        selvedge_spec::declare(include_str!("rentals.life").parse().expect("tokens")).system.expect("it is valid");
    let schema = selvedge_sql_schema::schema(&system, dialect).expect("it has a schema");
    let database = Database::open_or_create(pool, &schema).await.expect("the schema fits");

    let is_postgres = dialect == Dialect::Postgres;
    let object = if is_postgres { "jsonb_build_object" } else { "json_object" };
    let [id, car] =
        ["i", "i % 500"].map(|number| format!("{object}('name', 'n' || (100000 + {number}), 'tenant', 'a')"));
    let [starts, ends] = [0, 3].map(|days| {
        let seconds = format!("1767225600 + 86400 * (i / 500 * 7 + i % 500 % 7 + {days})");
        if is_postgres {
            format!("to_timestamp({seconds})")
        } else {
            format!("strftime('%Y-%m-%dT%H:%M:%S.000000000Z', {seconds}, 'unixepoch')")
        }
    });

    let numbers =
        |count: u32| format!("WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM n WHERE i + 1 < {count})");
    let script = format!(
        "{} INSERT INTO car SELECT {id}, 'Listed', i % 40 FROM n;
         {} INSERT INTO booking SELECT {id}, 'Booked', {car}, {starts}, {ends} FROM n; {INDEXES_BY_HAND}",
        numbers(500),
        numbers(100_000)
    );
    for script in [script.as_str(), if is_postgres { "VACUUM ANALYZE" } else { "ANALYZE" }] {
        selvedge_sql::backfill(database.pool(), script).await.expect("valid SQL");
    }
    database
}

async fn compare<B: Backend>(
    database: &Database<RentalsStore, B>,
    server: Option<&PgPool>,
    by_hand: impl AsyncFn(usize) -> Vec<Value>,
    rounds: usize,
) -> String {
    let parameters = json!({ "tenant": "a", "starts": STARTS, "ends": ENDS });
    let page = async |view: usize| {
        let request = PageRequest::new::<RentalsStore>(view, &parameters, ROWS, None).expect("a request");
        database.read_page(&request).await.expect("a page").rows
    };

    let mut table = String::new();
    for (view, layout) in RentalsStore::QUERIES.iter().enumerate() {
        assert_eq!(page(view).await, by_hand(view).await);

        let mut times = [Vec::new(), Vec::new(), Vec::new()];
        for way in (0..rounds).flat_map(|round| [0, 1, 2].map(|way| (way + round) % 3)) {
            let used = processor_time(server).await;
            for _ in 0..PAGES_A_ROUND {
                let rows = if way == 0 { page(view).await } else { by_hand(view).await };
                assert_eq!(rows.len(), ROWS);
                if way == 2 {
                    assert!(rows.iter().all(|row| decodes(view, row)));
                }
            }
            let micros = processor_time(server).await.saturating_sub(used) / PAGES_A_ROUND / 1000;
            times[way].push(u32::try_from(micros).expect("less than an hour"));
        }

        let [ours, plain, typed] = times.map(|mut times| f64::from(*times.select_nth_unstable(rounds / 2).1));
        table += &format!(
            "| {} | `{}` | {ours} | {plain} | {:.2} | {typed} | {:.2} |\n",
            B::NAME,
            layout.name,
            ours / plain,
            ours / typed
        );
    }
    table
}

/// Decodes a row of the view with this index. A page does so too, to refuse illegal rows.
fn decodes(view: usize, row: &Value) -> bool {
    if view == 0 { wire::from_value::<CalendarRow>(row).is_ok() } else { wire::from_value::<FreeCarsRow>(row).is_ok() }
}
