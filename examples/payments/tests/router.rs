//! The router of `selvedge-http` inside an application.

use axum::body::{Body, Bytes, to_bytes};
use axum::http::request::Parts;
use axum::http::{Request, StatusCode};
use axum::{Extension, Router};
use futures_util::{StreamExt, stream};
use selvedge_example_payments::{Authorize, Capture, Cents, Event, PaymentStore, SCHEMAS, routes};
use selvedge_http::{AnyDatabase, Api, Identity, Message, Problem, run_outbox};
use serde_json::{Value, json};
use std::io;
use std::time::Duration;
use tower::ServiceExt;

/// A database in memory with the payment `p` of 1,000 cents.
async fn database() -> AnyDatabase<PaymentStore> {
    let database = AnyDatabase::<PaymentStore>::connect("sqlite::memory:", SCHEMAS).await.unwrap();
    let reply = database.run(Authorize { id: "p".into(), amount: Cents::new(1000).unwrap() }).await.unwrap();
    assert!(reply.error.is_none());
    database
}

fn post(path: &str, key: &str, body: impl Into<Body>) -> Request<Body> {
    let request = Request::post(path).header("content-type", "application/json").header("idempotency-key", key);
    request.body(body.into()).unwrap()
}

fn get(path: &str) -> Request<Body> {
    Request::get(path).body(Body::empty()).unwrap()
}

const CAPTURE: &str = r#"{"id":"p","amount":1}"#;

async fn send(routes: &Router, request: Request<Body>) -> (u16, Value) {
    let response = routes.clone().oneshot(request).await.unwrap();
    let status = response.status().as_u16();
    let body = to_bytes(response.into_body(), usize::MAX).await.unwrap();
    (status, serde_json::from_slice(&body).unwrap_or_default())
}

async fn captured(database: &AnyDatabase<PaymentStore>) -> Value {
    send(&routes(database.clone()), get("/payments/p")).await.1["captured"].take()
}

/// Takes the name that a layer has found.
async fn identify(head: Parts) -> Result<Identity<PaymentStore>, Problem> {
    head.extensions.get::<&str>().map(|name| Identity::new(*name, ())).ok_or_else(|| Problem::unauthorized("Bearer"))
}

#[tokio::test]
async fn it_nests_takes_layers_and_keeps_the_keys_of_callers_apart() {
    let database = database().await;
    let api = Api::new(database.clone(), identify);
    let own = api.router().route("/commands", api.command_route()).route("/payments/{id}", api.row_route("Payments"));
    let application = Router::new()
        .nest("/ann/{version}", own.clone().layer(Extension("ann")))
        .nest("/ben", own.clone().layer(Extension("ben")))
        .nest("/nobody", own)
        .fallback(async || StatusCode::IM_A_TEAPOT);
    for path in ["/ann/1/commands/Capture", "/ann/2/commands/Capture", "/ben/commands/Capture"] {
        assert_eq!(send(&application, post(path, "k", CAPTURE)).await.0, 200);
    }
    for path in ["/ann/1/payments/p", "/ann/1/rows/Payments?key=p"] {
        assert_eq!(send(&application, get(path)).await.1["captured"], 2, "once for each caller");
    }
    assert_eq!(send(&application, get("/ben/views/Payments")).await.1[0]["captured"], 2);
    let any_command = post("/nobody/commands", "l", format!(r#"{{"Capture":{CAPTURE}}}"#));
    for request in [any_command, get("/nobody/payments/p"), get("/nobody/views/Payments")] {
        assert_eq!(send(&application, request).await.0, 401);
    }
    assert_eq!(send(&application, get("/ben/other")).await.0, 418);
}

#[tokio::test]
async fn the_earlier_routes_keep_their_statuses_and_their_stored_keys() {
    let database = database().await;
    let AnyDatabase::Sqlite(sqlite) = &database else { panic!("it is in memory") };
    let stored = sqlite.run_once("k", Capture { id: "p".into(), amount: Cents::new(1).unwrap() }).await.unwrap();
    let routes = routes(database.clone());
    let repeated = send(&routes, post("/commands", "k", format!(r#"{{"Capture":{CAPTURE}}}"#))).await;
    assert_eq!((repeated, captured(&database).await), ((200, json!(stored)), json!(1)));
    for (body, status) in [("{", 400), ("{}", 422), (r#"{"Steal":{}}"#, 422), (r#"{"Void":{"id":"p","x":1}}"#, 422)] {
        assert_eq!(send(&routes, post("/commands", "l", body)).await.0, status, "{body}");
    }
    assert_eq!(send(&routes, post("/commands", "m", r#"{"Authorize":{"id":"a/%","amount":1}}"#)).await.0, 200);
    assert_eq!(send(&routes, get("/payments/a%2F%25")).await.1["id"], "a/%");
}

#[tokio::test]
async fn a_body_without_a_length_ends_at_the_limit() {
    let api = Api::new(database().await, identify).with_body_limit(CAPTURE.len());
    let routes = api.router().layer(Extension("ann"));
    let chunk = |text: &'static str| Ok::<_, io::Error>(Bytes::from(text));
    let whole = || stream::iter([chunk(&CAPTURE[..5]), chunk(&CAPTURE[5..])]);
    let endless = whole().chain(stream::repeat_with(move || chunk(" ")));
    let broken = whole().chain(stream::iter([Err(io::Error::other("the client has hung up"))]));
    for (body, status) in
        [(Body::from_stream(endless), 413), (Body::from_stream(broken), 400), (Body::from_stream(whole()), 200)]
    {
        assert_eq!(send(&routes, post("/commands/Capture", "k", body)).await.0, status);
    }
}

#[tokio::test]
async fn the_router_alone_gives_up_a_late_body_and_says_that_it_closes() {
    let routes = Api::new(database().await, identify).router();
    let known = routes.clone().layer(Extension("ann"));
    tokio::time::pause();
    for (routes, path, status) in
        [(&known, "/commands/Capture", 408), (&known, "/commands/Other", 404), (&routes, "/commands/Capture", 401)]
    {
        let body = Body::from_stream(stream::pending::<io::Result<Bytes>>());
        let response = routes.clone().oneshot(post(path, "k", body)).await.unwrap();
        assert_eq!(response.status(), status);
        assert_eq!(response.headers()["connection"], "close");
    }
}

#[tokio::test]
async fn the_timeout_does_not_depend_on_that_of_the_pool() {
    let pool = sqlx::sqlite::SqlitePoolOptions::new().max_connections(1).acquire_timeout(Duration::from_hours(1));
    let pool = pool.connect("sqlite::memory:").await.unwrap();
    let database =
        selvedge_sql::Database::<PaymentStore, _>::open_or_create(pool.clone(), SCHEMAS.sqlite).await.unwrap();
    let routes = Api::new(database, identify).with_timeout(Duration::from_millis(1)).router().layer(Extension("ann"));
    let _only_connection = pool.acquire().await.unwrap();
    for request in [post("/commands/Capture", "k", CAPTURE), get("/views/Payments"), get("/rows/Payments?key=p")] {
        assert_eq!(send(&routes, request).await.0, 503);
    }
}

/// A server drops the request of a client that hangs up. This does so at each point at which the request waits.
#[tokio::test]
async fn a_request_that_is_dropped_and_repeated_takes_effect_once() {
    // A pool closes a connection whose call is dropped at some points, so the rows need a file.
    let folder = tempfile::tempdir().unwrap();
    let url = format!("sqlite:{}", folder.path().join("payments.db").display());
    let database = AnyDatabase::<PaymentStore>::connect_or_create(&url, SCHEMAS).await.unwrap();
    let routes = routes(database.clone());
    assert_eq!(send(&routes, post("/commands/Authorize", "k", r#"{"id":"p","amount":1000}"#)).await.0, 200);
    for polls in 1.. {
        let request = || post("/commands/Capture", &polls.to_string(), CAPTURE);
        let (mut call, mut left) = (Box::pin(send(&routes, request())), polls);
        let has_ended = std::future::poll_fn(|context| {
            left -= 1;
            match call.as_mut().poll(context) {
                std::task::Poll::Pending if left == 0 => false.into(),
                poll => poll.map(|_| true),
            }
        });
        let has_ended = has_ended.await;
        drop(call);
        assert_eq!(send(&routes, request()).await.1["outcome"], "captured");
        assert_eq!(captured(&database).await, polls);
        if has_ended {
            break;
        }
    }
}

#[tokio::test]
async fn each_command_has_a_span() {
    let log = tempfile::NamedTempFile::new().unwrap();
    let subscriber = tracing_subscriber::fmt().json().with_max_level(tracing::Level::DEBUG);
    // With a subscriber for one thread only, `tracing` can keep the answer of another test that nobody listens.
    subscriber.with_writer(log.reopen().unwrap()).init();
    let routes = routes(database().await);
    assert_eq!(send(&routes, post("/commands/Void", "k", r#"{"id":"secret"}"#)).await.0, 409);
    let text = std::fs::read_to_string(log.path()).unwrap();
    let mut spans = text.lines().filter_map(|line| Some(line.parse::<Value>().ok()?["span"].take()));
    let expected = json!({ "name": "command", "command": "Void", "outcome": "unknown", "status": 409 });
    assert!(spans.any(|span| span == expected) && !text.contains("secret"), "{text}");
}

#[tokio::test]
async fn a_panic_fails_only_its_message() {
    let database = database().await;
    let _ = database.run(Authorize { id: "q".into(), amount: Cents::new(1).unwrap() }).await.unwrap();
    let AnyDatabase::Sqlite(database) = database else { panic!("it is in memory") };
    let send = |message: Message, _: Event| {
        assert!(message.key != "p", "the receiver breaks");
        std::future::ready(Ok::<_, io::Error>(()))
    };
    run_outbox(database.outbox().with_attempts(1), send, std::future::ready(())).await;
    let set_aside = database.outbox().list_set_aside(0, 9).await.unwrap();
    assert_eq!(set_aside.iter().map(|it| it.cause.as_str()).collect::<Vec<_>>(), ["the function has panicked"]);
    let count = sqlx::query_scalar::<_, i64>("SELECT count(*) FROM selvedge_outbox").fetch_one(database.pool());
    assert_eq!(count.await.unwrap(), 1);
}

#[tokio::test]
async fn requests_that_panic_or_lose_their_client_are_counted() {
    async fn panic_or_hang(head: Parts) -> Result<Identity<PaymentStore>, Problem> {
        assert_eq!(head.headers["idempotency-key"], "hang");
        std::future::pending().await
    }

    let database = database().await;
    let routes = Api::new(database.clone(), panic_or_hang).router().route("/metrics", selvedge_http::metrics(database));
    assert_eq!(send(&routes, post("/commands/Void", "panic", "{}")).await.0, 500);
    assert_eq!(futures_util::FutureExt::now_or_never(send(&routes, post("/commands/Void", "hang", "{}"))), None);

    let body = routes.oneshot(get("/metrics")).await.unwrap().into_body();
    let metrics = String::from_utf8(axum::body::to_bytes(body, usize::MAX).await.unwrap().into()).unwrap();
    for status in [500, 499] {
        let series = format!(r#"count{{route="/commands/Void",outcome="",status="{status}"}} 1"#);
        assert!(metrics.contains(&series), "{metrics}");
    }
}
