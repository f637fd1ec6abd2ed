//! Accepts connections.

use super::headers::Peer;
use super::host_thread::{MOST_WAITING, Served};
use super::{PATIENCE, work};
use axum::Router;
use axum::body::Body;
use axum::response::Response;
use hyper::Request;
use hyper::body::Incoming;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use hyper_util::service::TowerToHyperService;
use selvedge_model::worker_deployment::Uid;
use std::convert::Infallible;
use std::io::{self, ErrorKind};
use std::net::{IpAddr, SocketAddr};
use std::pin::pin;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpListener, TcpSocket};
use tracing::warn;

/// The pause after a connection could not be accepted, for example because too many files are open.
const REST: Duration = Duration::from_secs(1);

/// Listens on an address. The backlog is as large as the number of requests that may wait for the host. With the
/// default of 128, a burst of clients would be rejected.
///
/// # Errors
/// If the address is in use, or does not belong to this machine.
///
/// # Panics
/// Outside of a `tokio` runtime.
pub fn listen(address: SocketAddr) -> io::Result<TcpListener> {
    let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
    socket.set_reuseaddr(true)?;
    socket.bind(address)?;
    socket.listen(u32::try_from(MOST_WAITING).unwrap_or(u32::MAX))
}

/// Serves connections until `stop` completes. Then it accepts no new ones, and ends after the open requests are
/// answered.
///
/// A connection is closed if the head of a request takes longer than `patience`, so silent clients hold no connections.
///
/// # Panics
/// Outside of a `tokio` runtime with a timer.
pub async fn serve(listener: TcpListener, router: Router, patience: Duration, stop: impl Future<Output = ()>) {
    serve_api(listener, router, patience, Vec::new(), stop).await;
}

/// The same as [`serve`], behind these trusted proxies.
pub(crate) async fn serve_api(
    listener: TcpListener,
    router: Router,
    patience: Duration,
    trusted: Vec<IpAddr>,
    stop: impl Future<Output = ()>,
) {
    let service = |peer: Peer| {
        let router = TowerToHyperService::new(router.clone());
        service_fn(move |mut request: Request<Incoming>| {
            request.extensions_mut().insert(peer.clone());
            router.call(request)
        })
    };
    accept(listener, service, patience, &trusted, stop).await;
}

/// Gives every request to one Worker. There is no router, so no path can reach the API.
pub(crate) async fn serve_traffic(
    listener: TcpListener,
    served: Served,
    worker: Uid,
    trusted: Vec<IpAddr>,
    stop: impl Future<Output = ()>,
) {
    let service = |peer: Peer| {
        let connection = Arc::new((served.clone(), worker.clone(), peer));
        service_fn(move |request: Request<Incoming>| {
            let connection = Arc::clone(&connection);
            async move {
                let (served, worker, peer) = &*connection;
                Ok(work::visit(served, worker, peer, request.map(Body::new)).await)
            }
        })
    };
    accept(listener, service, PATIENCE, &trusted, stop).await;
}

async fn accept<S>(
    listener: TcpListener,
    service: impl Fn(Peer) -> S,
    patience: Duration,
    trusted: &[IpAddr],
    stop: impl Future<Output = ()>,
) where
    S: Service<Request<Incoming>, Response = Response, Error = Infallible, Future: Send + 'static> + Send + 'static,
{
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(patience);
    let (connections, mut stop) = (GracefulShutdown::new(), pin!(stop));
    loop {
        let accepted = tokio::select! {
            accepted = listener.accept() => accepted,
            () = &mut stop => break,
        };
        match accepted {
            Ok((stream, remote)) => {
                let Ok(local) = stream.local_addr() else { continue };
                // Otherwise a body that follows its head waits for an acknowledgement.
                let _ = stream.set_nodelay(true);

                let service = service(Peer::new(remote.ip(), local, trusted));
                let connection = connections.watch(http.serve_connection(TokioIo::new(stream), service));
                // A disconnected client, or one that does not speak HTTP, is no error of the server.
                tokio::spawn(async { drop(connection.await) });
            }
            // The client has already disconnected.
            Err(error) if matches!(error.kind(), ErrorKind::ConnectionAborted | ErrorKind::ConnectionReset) => {}
            Err(error) => {
                warn!(%error, "a connection was not accepted");
                tokio::time::sleep(REST).await;
            }
        }
    }
    drop(listener);
    connections.shutdown().await;
}
