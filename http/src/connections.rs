//! Accepts connections, and limits what a client can hold: their number, the time for a head, a body and a response, and
//! the size of a body. `axum::serve` has none of the first four.

use crate::Problem;
use axum::Router;
use axum::body::{Body, Bytes, HttpBody};
use axum::extract::{ConnectInfo, DefaultBodyLimit, Request};
use axum::http::header::CONNECTION;
use axum::http::{HeaderValue, StatusCode, Version};
use axum::middleware::{Next, from_fn};
use axum::response::{IntoResponse, Response};
use futures_util::{Stream, StreamExt, stream};
use http_body_util::LengthLimitError;
use hyper::body::{Frame, Incoming, SizeHint};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use selvedge_sql::__private::spawned;
use std::error::Error;
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::pin::{Pin, pin};
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep, timeout};
use tokio_io_timeout::TimeoutWriter;
use tower::ServiceExt;
use tower_http::timeout::{DeadlineBody, TimeoutError};

/// The time for the head of a request, and so for an idle connection. Proxies commonly keep theirs for a minute.
const HEAD_TIMEOUT: Duration = Duration::from_secs(75);
/// The time in which a client must send the body.
const BODY_TIMEOUT: Duration = Duration::from_secs(20);
/// The time for which a client may take nothing of its response.
const WRITE_TIMEOUT: Duration = Duration::from_secs(20);
/// The time in which a connection that was just accepted can begin its request, although the port is full.
const CLOSE_DELAY: Duration = Duration::from_secs(1);
/// The time in which a connection of a full port must then finish its request. It outlasts a late body.
const CLOSE_TIMEOUT: Duration = Duration::from_secs(22);
/// The pause after a connection could not be accepted, for example because too many files are open.
const PAUSE_AFTER_ERROR: Duration = Duration::from_secs(1);
/// The size of a body, unless its route has another limit.
pub(crate) const MAX_BODY_BYTES: usize = 1 << 20;
/// The number of open files beyond which a port takes no more connections, because each also needs memory.
const MAX_FILES: usize = 16_384;

/// The purpose of a listener. Each has its own connections, so a flood of one leaves the other free.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Port {
    Routes,
    Metrics,
}

impl Port {
    /// A share of the files that the process may open. The rest is for the database and for outgoing calls.
    fn max_connections(self) -> usize {
        #[cfg(unix)]
        let files = rustix::process::getrlimit(rustix::process::Resource::Nofile).current;
        #[cfg(not(unix))]
        let files = None::<u64>;

        let files = files.and_then(|files| usize::try_from(files).ok()).unwrap_or(MAX_FILES).min(MAX_FILES);
        match self {
            Self::Routes => files.div_ceil(4) * 3,
            Self::Metrics => files.div_ceil(32),
        }
    }
}

/// Serves until `stop` completes, and then until the open requests are answered.
pub(crate) async fn serve(
    listener: TcpListener,
    port: Port,
    routes: Router,
    stop: impl Future<Output = ()> + Clone + Send + 'static,
) {
    let clients = stream::unfold(listener, |listener| async { Some((accept(&listener).await, listener)) });
    serve_clients(clients, port, routes, stop).await;
}

async fn accept(listener: &TcpListener) -> (TcpStream, SocketAddr) {
    loop {
        match listener.accept().await {
            Ok((stream, peer)) => {
                // Without this option the connection is only slower.
                let _ = stream.set_nodelay(true);
                return (stream, peer);
            }
            Err(error) if matches!(error.kind(), ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset) => {}
            Err(error) => {
                tracing::warn!(%error, "a connection was not accepted");
                sleep(PAUSE_AFTER_ERROR).await;
            }
        }
    }
}

/// A client that finds the port full makes all open connections close, so no slow client keeps it out for long.
async fn serve_clients<Io: AsyncRead + AsyncWrite + Send + 'static>(
    clients: impl Stream<Item = (Io, SocketAddr)>,
    port: Port,
    routes: Router,
    stop: impl Future<Output = ()> + Clone + Send + 'static,
) {
    // `with_state` turns the handlers into services once, and not for each request.
    let routes: Router = routes.layer(DefaultBodyLimit::max(MAX_BODY_BYTES)).layer(from_fn(watch_body)).with_state(());
    let limit = port.max_connections();
    let full = watch::Sender::new(());
    let mut open = JoinSet::new();
    let mut next_warning = Instant::now();

    let mut clients = Box::pin(clients.take_until(stop.clone()));
    while let Some((stream, peer)) = clients.next().await {
        while open.try_join_next().is_some() {}
        if open.len() >= limit {
            if Instant::now() >= next_warning {
                tracing::warn!(?port, limit, "too many connections, so all are closed after their request");
                next_warning = Instant::now() + CLOSE_TIMEOUT;
            }
            full.send_replace(());
            open.join_next().await;
        }
        open.spawn(spawned(serve_client(stream, peer, routes.clone(), full.subscribe(), stop.clone())));
    }

    drop(clients);
    while open.join_next().await.is_some() {}
}

async fn serve_client(
    stream: impl AsyncRead + AsyncWrite + Send + 'static,
    peer: SocketAddr,
    routes: Router,
    mut full: watch::Receiver<()>,
    stop: impl Future<Output = ()>,
) {
    let service = service_fn(move |mut request: Request<Incoming>| {
        request.extensions_mut().insert(ConnectInfo(peer));
        routes.clone().oneshot(request)
    });
    let mut stream = TimeoutWriter::new(stream);
    stream.set_timeout(Some(WRITE_TIMEOUT));
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(HEAD_TIMEOUT);
    let mut connection = pin!(http.serve_connection(TokioIo::new(Box::pin(stream)), service));

    let crowded = async {
        let _ = full.changed().await;
        sleep(CLOSE_DELAY).await;
    };
    let time_left = tokio::select! {
        biased;
        // A client that hangs up, or does not speak HTTP, is no failure of the service.
        _ = &mut connection => return,
        () = crowded => CLOSE_TIMEOUT,
        () = stop => Duration::MAX,
    };

    connection.as_mut().graceful_shutdown();
    let _ = timeout(time_left, connection).await;
}

/// A middleware that gives the body its deadline, and says so if the rest of a body ends the connection.
pub(crate) async fn watch_body(request: Request, next: Next) -> Response {
    if request.body().is_end_stream() {
        return next.run(request).await;
    }

    let version = request.version();
    let end = Arc::new(OnceLock::new());
    let watched = |body| WatchedBody { body: Body::new(DeadlineBody::new(BODY_TIMEOUT, body)), end: end.clone() };
    let mut response = next.run(request.map(watched).map(Body::new)).await;

    // The extractors of `axum` answer 400 to any body that they cannot read.
    if end.get() == Some(&End::Late) && response.status() == StatusCode::BAD_REQUEST {
        response = too_slow().into_response();
    }
    if end.get() != Some(&End::Complete) && version <= Version::HTTP_11 {
        response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
    }
    response
}

/// Reads a body of at most `limit` bytes, behind [`watch_body`].
pub(crate) async fn read_body(body: Body, limit: usize) -> Result<Bytes, Problem> {
    let too_large = || Problem::new(StatusCode::PAYLOAD_TOO_LARGE, format!("a body has at most {limit} bytes"));
    if usize::try_from(body.size_hint().lower()).map_or(true, |announced| announced > limit) {
        return Err(too_large());
    }

    axum::body::to_bytes(body, limit).await.map_err(|error| {
        if is_caused_by::<LengthLimitError>(&error) {
            too_large()
        } else if is_caused_by::<TimeoutError>(&error) {
            too_slow()
        } else {
            Problem::bad_request("the body is incomplete")
        }
    })
}

fn too_slow() -> Problem {
    Problem::new(StatusCode::REQUEST_TIMEOUT, format!("send the body within {} seconds", BODY_TIMEOUT.as_secs()))
}

fn is_caused_by<Cause: Error + 'static>(error: &axum::Error) -> bool {
    std::iter::successors(error.source(), |&error| error.source()).any(<dyn Error>::is::<Cause>)
}

#[derive(PartialEq)]
enum End {
    Complete,
    Late,
}

/// A body that notes its end, if its handler reads that far.
struct WatchedBody {
    body: Body,
    end: Arc<OnceLock<End>>,
}

impl HttpBody for WatchedBody {
    type Data = Bytes;
    type Error = axum::Error;

    fn poll_frame(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Result<Frame<Bytes>, axum::Error>>> {
        let frame = ready!(Pin::new(&mut self.body).poll_frame(cx));
        if let Some(Err(error)) = &frame {
            if is_caused_by::<TimeoutError>(error) {
                self.end.get_or_init(|| End::Late);
            }
        } else if frame.is_none() || self.body.is_end_stream() {
            self.end.get_or_init(|| End::Complete);
        }
        Poll::Ready(frame)
    }

    fn is_end_stream(&self) -> bool {
        self.body.is_end_stream()
    }

    fn size_hint(&self) -> SizeHint {
        self.body.size_hint()
    }
}

#[cfg(test)]
mod tests;
