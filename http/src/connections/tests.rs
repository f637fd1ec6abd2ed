//! The clients are pipes in memory and the clock is paused, so a wait takes no time and always has the same length.

use super::*;
use axum::routing::{get, post};
use std::future::pending;
use tokio::io::{AsyncReadExt, AsyncWriteExt, DuplexStream, duplex};
use tokio::sync::mpsc;

const PIPE_BYTES: usize = 4 * MAX_BODY_BYTES;
const PROBE: &str = "GET /live HTTP/1.1\r\nconnection: close\r\n\r\n";

struct Server(mpsc::UnboundedSender<(DuplexStream, SocketAddr)>);

impl Server {
    fn start() -> Self {
        let ignore = async |_: String| StatusCode::NO_CONTENT;
        let routes = Router::new()
            .route("/live", get(StatusCode::NO_CONTENT))
            .route("/own", post(ignore))
            .route("/roomy", post(ignore).layer(DefaultBodyLimit::max(2 * MAX_BODY_BYTES)))
            .route("/read", post(async |body| read_body(body, MAX_BODY_BYTES).await.map(|_| StatusCode::NO_CONTENT)))
            .route("/refuse", post(StatusCode::UNAUTHORIZED))
            .route("/large", get(async || vec![b'x'; 2 * PIPE_BYTES]))
            .route("/hang", get(pending::<()>));

        let (sender, mut waiting) = mpsc::unbounded_channel();
        let clients = stream::poll_fn(move |cx| waiting.poll_recv(cx));
        tokio::spawn(serve_clients(clients, Port::Metrics, routes, pending()));
        Self(sender)
    }

    async fn send(&self, request: &str) -> DuplexStream {
        let (mut client, server) = duplex(PIPE_BYTES);
        client.write_all(request.as_bytes()).await.unwrap();
        self.0.send((server, SocketAddr::from(([127, 0, 0, 1], 1)))).unwrap();
        client
    }

    /// Returns all that the server writes until it closes the connection, and the seconds that this takes.
    async fn exchange(&self, request: &str) -> (String, u64) {
        let started = Instant::now();
        (rest(self.send(request).await).await, started.elapsed().as_secs())
    }
}

async fn rest(mut client: DuplexStream) -> String {
    let mut text = String::new();
    timeout(Duration::from_hours(1), client.read_to_string(&mut text)).await.expect("the server closes").unwrap();
    text
}

fn head(path: &str, length: usize) -> String {
    format!("POST {path} HTTP/1.1\r\ncontent-length: {length}\r\n\r\n")
}

fn chunked(path: &str, length: usize) -> String {
    format!(
        "POST {path} HTTP/1.1\r\ntransfer-encoding: chunked\r\n\r\n{length:x}\r\n{}\r\n0\r\n\r\n",
        "x".repeat(length)
    )
}

#[track_caller]
fn assert_closes_with(status: u16, response: &str) {
    assert!(response.starts_with(&format!("HTTP/1.1 {status}")), "{response}");
    assert!(response.contains("connection: close\r\n"), "{response}");
}

#[tokio::test(start_paused = true)]
async fn a_body_that_drips_gets_408_at_its_deadline() {
    for path in ["/own", "/read"] {
        let mut client = Server::start().send(&head(path, 10)).await;
        let started = Instant::now();
        for _ in 0..3 {
            sleep(Duration::from_secs(6)).await;
            client.write_all(b"x").await.unwrap();
        }

        assert_closes_with(408, &rest(client).await);
        assert_eq!(started.elapsed().as_secs(), 20);
    }
}

#[tokio::test(start_paused = true)]
async fn a_body_has_one_size_unless_its_route_allows_more() {
    let server = Server::start();
    for (path, length, status) in [
        ("/own", MAX_BODY_BYTES, "204"),
        ("/own", MAX_BODY_BYTES + 1, "413"),
        ("/read", MAX_BODY_BYTES, "204"),
        ("/read", MAX_BODY_BYTES + 1, "413"),
        ("/roomy", MAX_BODY_BYTES + 1, "204"),
    ] {
        for request in [head(path, length) + &"x".repeat(length), chunked(path, length)] {
            assert_eq!(&server.exchange(&request).await.0[9..12], status, "{path}, {length}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_refusal_before_the_end_of_the_body_says_that_it_closes() {
    let server = Server::start();
    for (path, status) in [("/refuse", 401), ("/unknown", 404), ("/live", 405), ("/read", 413)] {
        let (response, seconds) = server.exchange(&head(path, MAX_BODY_BYTES + 1)).await;
        assert_closes_with(status, &response);
        assert_eq!(seconds, 0);
    }
}

#[tokio::test(start_paused = true)]
async fn a_connection_stays_open_after_a_whole_body_or_none() {
    let requests = [head("/own", 1) + "x", chunked("/own", 1), chunked("/read", 1), head("/refuse", 0)];
    let (responses, seconds) = Server::start().exchange(&requests.concat()).await;
    assert_eq!((responses.matches("HTTP/1.1").count(), seconds), (requests.len(), 75));
    assert!(!responses.contains("connection: close"), "{responses}");
}

#[tokio::test(start_paused = true)]
async fn a_client_that_does_not_read_is_dropped() {
    for (pause, gets_all) in [(19, true), (21, false)] {
        let client = Server::start().send("GET /large HTTP/1.1\r\n\r\n").await;
        sleep(Duration::from_secs(pause)).await;
        assert_eq!(rest(client).await.len() > 2 * PIPE_BYTES, gets_all);
    }
}

#[tokio::test(start_paused = true)]
async fn a_full_port_has_room_again_within_half_a_minute() {
    let unfinished = ["", "GET /li", "GET /live HTTP/1.1\r\n\r\n", &head("/own", 1), "GET /hang HTTP/1.1\r\n\r\n"];
    for request in unfinished {
        let server = Server::start();
        let mut flood = Vec::new();
        for _ in 0..Port::Metrics.max_connections() * 3 / 2 {
            flood.push(server.send(request).await);
        }

        let (response, seconds) = server.exchange(PROBE).await;
        assert_closes_with(204, &response);
        assert!((1..30).contains(&seconds), "{request}: {seconds}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_full_port_lets_the_open_requests_finish() {
    let server = Server::start();
    let mut clients = Vec::new();
    for _ in 0..Port::Metrics.max_connections() {
        clients.push(server.send(&head("/own", 1)).await);
    }
    let waiting = server.send(PROBE).await;

    sleep(Duration::from_secs(10)).await;
    for mut client in clients {
        client.write_all(b"x").await.unwrap();
        assert_closes_with(204, &rest(client).await);
    }
    assert_closes_with(204, &rest(waiting).await);
}
