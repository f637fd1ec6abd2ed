//! Compares the router with hand-written handlers over `Database::run`, in alternating rounds on one server and one pool.
//! `benches/http.sh` runs many rounds, optimised. The test itself judges only the replies.

use axum::extract::State;
use axum::http::StatusCode;
use axum::{Json, Router, routing::post};
use selvedge_example_payments::{Authorize, Capture, Command, PaymentStore, Reply, SCHEMAS, routes};
use selvedge_http::AnyDatabase;
use selvedge_tests::rounds::{median, ratio};
use selvedge_tests::{is_long_run, scaled};
use std::net::SocketAddr;
use std::time::Instant;
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;

const CLIENTS: u32 = 16;
/// The paths of the router, and those of the hand-written handlers.
const FOLDERS: [&str; 2] = ["commands", "by-hand"];

async fn by_hand<Input: Into<Command>>(
    State(database): State<AnyDatabase<PaymentStore>>,
    Json(input): Json<Input>,
) -> Result<(StatusCode, Json<Reply>), StatusCode> {
    let command: Command = input.into();
    let reply = database.run(command).await.map_err(|_| StatusCode::SERVICE_UNAVAILABLE)?;
    Ok((if reply.outcome.is_rejection() { StatusCode::CONFLICT } else { StatusCode::OK }, Json(reply)))
}

/// Authorizes and captures payments on one connection.
async fn client(address: SocketAddr, folder: &str, name: String, payments: u32) {
    let mut stream = BufReader::new(TcpStream::connect(address).await.unwrap());
    for (payment, command) in (0..payments).flat_map(|payment| [(payment, "Authorize"), (payment, "Capture")]) {
        let body = format!(r#"{{"id":"{name}-{payment}","amount":500}}"#);
        let head = format!("POST /{folder}/{command} HTTP/1.1\r\nhost: test\r\ncontent-type: application/json");
        stream.write_all(format!("{head}\r\ncontent-length: {}\r\n\r\n{body}", body.len()).as_bytes()).await.unwrap();
        let mut head = String::new();
        while stream.read_line(&mut head).await.unwrap() > "\r\n".len() {}
        assert!(head.starts_with("HTTP/1.1 200"), "{head}");
        let length = head.lines().find_map(|line| line.strip_prefix("content-length: ")).unwrap();
        stream.read_exact(&mut vec![0; length.parse().unwrap()]).await.unwrap();
    }
}

/// Returns a row of the table, with the medians of the rounds.
async fn compare(name: &str, url: &str) -> String {
    let rounds: usize = scaled(1);
    let payments: u32 = if is_long_run() { 20 } else { 1 };
    let database = AnyDatabase::<PaymentStore>::connect_or_create(url, SCHEMAS).await.unwrap();
    let handlers = Router::new()
        .route("/by-hand/Authorize", post(by_hand::<Authorize>))
        .route("/by-hand/Capture", post(by_hand::<Capture>));
    let application = routes(database.clone()).merge(handlers.with_state(database));
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let server = tokio::spawn(axum::serve(listener, application).into_future());
    let mut rates = vec![[0.0; 2]; rounds];
    for (round, rates) in rates.iter_mut().enumerate() {
        for way in [round % 2, 1 - round % 2] {
            let started = Instant::now();
            let start = |number| client(address, FOLDERS[way], format!("{round}-{way}-{number}"), payments);
            (0..CLIENTS).map(start).collect::<JoinSet<_>>().join_all().await;
            rates[way] = f64::from(2 * CLIENTS * payments) / started.elapsed().as_secs_f64();
        }
    }
    server.abort();

    format!("| {name} | {:.0} | {:.0} | {} |", median(&rates, 0), median(&rates, 1), ratio(&rates, 1))
}

#[tokio::test]
async fn the_router_and_handlers_by_hand_accept_the_same_commands_on_sqlite() {
    println!("\n{}", compare("SQLite in memory", "sqlite::memory:").await);
}

#[tokio::test]
async fn the_router_and_handlers_by_hand_accept_the_same_commands_on_postgres() {
    let Some(server) = selvedge_sql_testing::Server::start() else { return };
    println!("\n{}", compare("PostgreSQL", &server.url()).await);
}
