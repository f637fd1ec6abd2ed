//! Accepts connections.

use super::host_thread::MOST_WAITING;
use axum::Router;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::server::graceful::GracefulShutdown;
use hyper_util::service::TowerToHyperService;
use std::io::{self, ErrorKind};
use std::net::SocketAddr;
use std::pin::pin;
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
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(patience);
    let (connections, mut stop) = (GracefulShutdown::new(), pin!(stop));
    loop {
        let accepted = tokio::select! {
            accepted = listener.accept() => accepted,
            () = &mut stop => break,
        };
        match accepted {
            Ok((stream, _)) => {
                let service = TowerToHyperService::new(router.clone());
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
