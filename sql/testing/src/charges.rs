//! Runs `orders.life` on `PostgreSQL` against an unreliable provider, and kills its workers.

mod provider;

use crate::Server;
use crate::orders::{Confirm, Event, OrdersStore, Place};
use crate::process::start_worker;
use provider::{Provider, REFUSED, call};
use selvedge_sql_schema::{Dialect, schema};
use sqlx::postgres::PgPoolOptions;
use sqlx::{query_as, query_scalar};
use std::path::Path;
use std::time::{Duration, Instant};
use tokio::net::TcpListener;
use tokio::time::sleep;

/// The text of the declaration.
pub const SOURCE: &str = include_str!("orders.life");

const WORKERS: usize = 3;
const ORDERS_PER_KILL: i64 = 3;
const PAUSE: Duration = Duration::from_millis(100);

type OrderDatabase = selvedge_sql::Database<OrdersStore, sqlx::Postgres>;

async fn connect(url: &str) -> sqlx::PgPool {
    let options = PgPoolOptions::new().max_connections(2).acquire_timeout(Duration::from_mins(5));
    options.test_before_acquire(false).connect(url).await.expect("the server runs")
}

/// Sends messages and timers until it is killed. Prints a line when it has started.
pub async fn worker(url: &str, provider: &str) {
    let database = OrderDatabase::open(connect(url).await).await.expect("the schema fits").with_history();
    println!("ready");
    let send = |_, event| async move {
        match event {
            Event::Asked(asked) => call(provider, "charge", asked.id).await,
            Event::Unwanted(unwanted) => call(provider, "refund", unwanted.id).await,
            Event::Settled(_) => Ok(()),
        }
    };
    let mut outbox = database.outbox().with_timeout(5 * PAUSE).with_first_pause(PAUSE / 10);
    let mut timers = database.timers();
    let messages = async {
        loop {
            sleep(outbox.send_due(send).await.map_or(PAUSE, |round| round.pause)).await;
        }
    };
    let timeouts = async {
        loop {
            sleep(timers.run_due().await.map_or(PAUSE, |round| round.pause)).await;
        }
    };
    tokio::join!(messages, timeouts);
}

/// Handles the provider's event `Charged`. Returns false if the provider is to send it again.
async fn webhook(database: &OrderDatabase, id: i64) -> bool {
    database.run(Confirm { id }).await.is_ok_and(|reply| reply.error.is_none())
}

/// Kills one of three workers this often while orders are placed. `program charge-worker URL PROVIDER` must call
/// [`worker`]. Returns a summary, and the log for `selvedge trace`.
pub async fn kills(server: &Server, program: &Path, kills: u32) -> (String, String) {
    let (system, _) = selvedge_spec::declare(SOURCE.parse().expect("tokens")).into_valid().expect("it is valid");
    let schema = schema(&system, Dialect::Postgres).expect("a schema");
    let url = server.url();
    let database = OrderDatabase::open_or_create(connect(&url).await, &schema).await.expect("it fits").with_history();
    let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port");
    let address = listener.local_addr().expect("an address").to_string();
    let provider = Provider::new(database.clone());
    let serving = tokio::spawn(provider.clone().serve(listener));
    // The provider goes on answering while a worker starts.
    let start = || {
        let (program, url, address) = (program.to_owned(), url.clone(), address.clone());
        tokio::task::spawn_blocking(move || start_worker(&program, &["charge-worker", &url, &address]))
    };
    let mut workers = Vec::new();
    for _ in 0..WORKERS {
        workers.push(start().await.expect("a worker"));
    }
    let mut rng = fastrand::Rng::with_seed(1);
    for kill in 0..i64::from(kills) {
        for id in kill * ORDERS_PER_KILL..(kill + 1) * ORDERS_PER_KILL {
            let _ = database.run(Place { id }).await.expect("a reply");
        }
        sleep(Duration::from_millis(rng.u64(..50))).await;
        drop(workers.swap_remove(rng.usize(..WORKERS)));
        workers.push(start().await.expect("a worker"));
    }
    until_settled(&database, &provider).await;
    drop(workers);
    serving.abort();
    let summary = verify(&database, &provider, i64::from(kills) * ORDERS_PER_KILL).await;
    let lines = "SELECT json_build_object('at', created_at, 'command', command::json, 'reply', reply::json) || E'\\n'
        FROM selvedge_history ORDER BY created_at, seq";
    let lines: Vec<String> = query_scalar(lines).fetch_all(database.pool()).await.expect("a history");
    (summary, lines.concat())
}

/// Waits until no order, webhook or message is open, except the messages that always fail.
async fn until_settled(database: &OrderDatabase, provider: &Provider) {
    let is_open = r#"SELECT EXISTS (SELECT FROM "order" WHERE state = 'Asking')
        OR EXISTS (SELECT FROM selvedge_outbox WHERE key != $1::text)"#;
    let quiet = || Some(provider.ledger()).filter(|it| it.open_webhooks == 0).map(|it| it.webhooks);
    let started = Instant::now();
    loop {
        let before = quiet();
        let is_open: bool = query_scalar(is_open).bind(REFUSED).fetch_one(database.pool()).await.expect("an answer");
        if !is_open && before.is_some() && before == quiet() {
            return;
        }
        // Three kills can hit the same message by chance, which sets it aside. An operator sends it again.
        let outbox = database.outbox();
        for message in outbox.list_set_aside(0, 100).await.expect("a list") {
            if message.cause.contains("have died") {
                outbox.send_again(message.seq).await.expect("an answer");
            }
        }
        assert!(started.elapsed() < Duration::from_mins(10), "a message is stuck");
        sleep(PAUSE).await;
    }
}

/// Compares the orders with the ledger of the provider. Returns a summary.
async fn verify(database: &OrderDatabase, provider: &Provider, placed: i64) -> String {
    let orders =
        r#"SELECT id, state = 'Paid', EXISTS (SELECT FROM shipment s WHERE s.id = o.id) FROM "order" o ORDER BY id"#;
    let orders: Vec<(i64, bool, bool)> = query_as(orders).fetch_all(database.pool()).await.expect("orders");
    let counts = "SELECT (SELECT count(*) FROM selvedge_history WHERE command::jsonb -> 'Ship' IS NOT NULL),
        (SELECT count(*) FROM selvedge_outbox WHERE key = $1::text)";
    let (shipped, stuck): (i64, i64) = query_as(counts).bind(REFUSED).fetch_one(database.pool()).await.expect("counts");
    let ledger = provider.ledger();
    assert!(orders.iter().map(|order| order.0).eq(0..placed), "no order is lost");
    let mut paid = 0;
    for (id, is_paid, is_shipped) in orders {
        let is_refunded = (id != REFUSED).then_some(!is_paid);
        assert_eq!((ledger.charges.get(&id).copied(), is_shipped), (is_refunded, is_paid), "order {id}");
        paid += i64::from(is_paid);
    }
    assert_eq!(shipped, paid, "each event has sent its command once");
    assert_eq!(stuck, 2, "the request that always fails is kept, and holds back its retry");
    format!(
        "{paid} orders paid and shipped, {} refunded, 1 always refused; of {} requests {} failed and {} hung; {} webhooks",
        placed - paid - 1,
        ledger.requests,
        ledger.failed,
        ledger.hung,
        ledger.webhooks
    )
}
