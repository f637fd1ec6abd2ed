//! Accepts connections. `axum::serve` would let a client that sends nothing keep its connection for ever.

use axum::Router;
use axum::extract::ConnectInfo;
use hyper::Request;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use selvedge_sql::internal::spawned;
use std::io::ErrorKind;
use std::pin::pin;
use std::time::Duration;
use tokio::net::TcpListener;
use tower::ServiceExt;

/// The time for the head of a request, and so for an idle connection. Proxies commonly keep theirs for a minute.
const HEAD_TIMEOUT: Duration = Duration::from_secs(75);
/// The pause after a connection could not be accepted, for example because too many files are open.
const PAUSE_AFTER_ERROR: Duration = Duration::from_secs(1);

/// Serves until `stop` completes, and then until the open requests are answered.
pub(crate) async fn serve(listener: TcpListener, routes: Router, stop: impl Future<Output = ()>) {
    // This turns the handlers into services once, and not for each request.
    let routes: Router = routes.with_state(());
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(HEAD_TIMEOUT);
    let (open, mut stop) = (GracefulShutdown::new(), pin!(stop));
    while let Some(accepted) = tokio::select! { it = listener.accept() => Some(it), () = &mut stop => None } {
        match accepted {
            Ok((stream, peer)) => {
                // Without this option the connection is only slower.
                let _ = stream.set_nodelay(true);
                let routes = routes.clone();
                let service = service_fn(move |mut request: Request<Incoming>| {
                    request.extensions_mut().insert(ConnectInfo(peer));
                    routes.clone().oneshot(request)
                });
                // A client that hangs up, or does not speak HTTP, is no failure of the service.
                tokio::spawn(spawned(open.watch(http.serve_connection(TokioIo::new(stream), service))));
            }
            Err(error) if matches!(error.kind(), ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset) => {}
            Err(error) => {
                tracing::warn!(%error, "a connection was not accepted");
                tokio::time::sleep(PAUSE_AFTER_ERROR).await;
            }
        }
    }
    drop(listener);
    open.shutdown().await;
}
