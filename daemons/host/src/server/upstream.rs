//! The connections to one server.

use super::socket::Socket;
use crate::http::VersionMetrics;
use axum::body::{Body, HttpBody};
use hyper::body::Incoming;
use hyper::client::conn::http1::{SendRequest, handshake};
use hyper::header::HeaderValue;
use hyper::http::request::Parts;
use hyper::{Request, Response};
use hyper_util::rt::TokioIo;
use selvedge_model::worker_deployment::Uid;
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, SocketAddr};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::net::TcpStream;
use tokio::task::JoinSet;

/// The age after which a connection is closed between two requests. In many servers it occupies a thread, so one that is
/// used again and again could keep the others waiting for ever.
const LIFETIME: Duration = Duration::from_secs(1);

/// One process of a server, as requests see it.
pub(crate) struct Upstream {
    pub(crate) version: Uid,
    /// The Version and the context, for the headers of responses.
    pub(crate) names: [Option<HeaderValue>; 2],
    pub(crate) metrics: Arc<VersionMetrics>,
    pub(super) address: SocketAddr,
    /// True if a connection was refused since the supervisor last looked.
    pub(super) has_refused: AtomicBool,
    /// The number of requests that it may have at once.
    pub(super) capacity: AtomicUsize,
    /// True if a request found no room since the supervisor last looked.
    pub(super) was_full: AtomicBool,
    leases: AtomicUsize,
    connections: Mutex<Connections>,
}

#[derive(Default)]
struct Connections {
    /// The most recently used one is last.
    idle: Vec<Connection>,
    tasks: JoinSet<()>,
    /// The result of the requests that were cut off; `None` while the server is in use.
    closed: Option<&'static str>,
}

struct Connection {
    sender: SendRequest<Body>,
    opened: Instant,
}

impl Connection {
    fn is_young(&self) -> bool {
        self.opened.elapsed() < LIFETIME
    }
}

impl Upstream {
    pub(super) fn new(version: &Uid, context: &Uid, port: u16, metrics: Arc<VersionMetrics>) -> Self {
        Self {
            version: version.clone(),
            names: [version, context].map(|uid| HeaderValue::from_str(uid.as_str()).ok()),
            metrics,
            address: (Ipv4Addr::LOCALHOST, port).into(),
            has_refused: AtomicBool::new(false),
            capacity: AtomicUsize::new(0),
            was_full: AtomicBool::new(false),
            leases: AtomicUsize::new(0),
            connections: Mutex::default(),
        }
    }

    /// Counts a new request; `None` if the server has no room for it.
    pub(super) fn lease(self: &Arc<Self>) -> Option<Lease> {
        let before = self.leases.fetch_add(1, Ordering::SeqCst);
        let lease = Lease { upstream: Arc::clone(self), connection: None };
        if before >= self.capacity.load(Ordering::Relaxed) {
            self.was_full.store(true, Ordering::Relaxed);
            return None;
        }
        Some(lease)
    }

    pub(super) fn is_drained(&self) -> bool {
        self.leases.load(Ordering::SeqCst) == 0
    }

    /// Closes unused connections, and forgets those that have ended.
    pub(super) fn tidy(&self) {
        let mut connections = self.connections();
        connections.idle.retain(Connection::is_young);
        while connections.tasks.try_join_next().is_some() {}
    }

    /// Cuts off all requests, which then count with this result (WD-52, WD-57).
    pub(super) fn close(&self, result: &'static str) {
        let mut connections = self.connections();
        connections.closed = Some(result);
        connections.idle.clear();
        connections.tasks.abort_all();
    }

    /// The result of requests, if they were cut off.
    pub(crate) fn closed(&self) -> Option<&'static str> {
        self.connections().closed
    }

    async fn reuse(&self) -> Option<Connection> {
        loop {
            let mut used = self.connections().idle.pop()?;
            if used.sender.ready().await.is_ok() {
                return Some(used);
            }
        }
    }

    async fn connect(&self) -> io::Result<SendRequest<Body>> {
        let stream = TcpStream::connect(self.address).await.inspect_err(|error| {
            self.has_refused.fetch_or(error.kind() == ErrorKind::ConnectionRefused, Ordering::SeqCst);
        })?;
        stream.set_nodelay(true)?;
        let (sender, connection) = handshake(TokioIo::new(Socket(stream))).await.map_err(io::Error::other)?;

        let mut connections = self.connections();
        // The port may belong to another process by now.
        if connections.closed.is_some() {
            return Err(io::Error::other("its server has stopped"));
        }
        // The request reports the errors of its connection.
        connections.tasks.spawn(async { drop(connection.await) });
        Ok(sender)
    }

    fn connections(&self) -> MutexGuard<'_, Connections> {
        self.connections.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// The reason why a request has no response.
pub(crate) enum SendError {
    /// The client did not complete its body.
    Client,
    Server(String),
}

/// One running request. A server without weight stops when it has none left.
pub(crate) struct Lease {
    pub(crate) upstream: Arc<Upstream>,
    /// The connection, if another request may use it afterwards.
    connection: Option<Connection>,
}

impl Lease {
    /// Sends a request.
    ///
    /// A server may close an idle connection just as a request arrives, and nobody knows then whether it has acted
    /// (RFC 9112, 9.3.1). So only a request that can be repeated takes a used connection.
    pub(crate) async fn send(&mut self, parts: Parts, body: Body) -> Result<Response<Incoming>, SendError> {
        let is_repeatable = parts.method.is_safe() && body.is_end_stream();
        if is_repeatable && let Some(mut used) = self.upstream.reuse().await {
            let request = Request::from_parts(parts.clone(), Body::empty());
            if let Ok(response) = used.sender.send_request(request).await {
                self.connection = Some(used);
                return Ok(response);
            }
        }

        // A server with few threads would otherwise wait on an unused connection, and not accept the new one.
        self.upstream.connections().idle.pop();

        // The box keeps the future of the usual case small.
        let sender = Box::pin(self.upstream.connect()).await;
        let mut sender = sender.map_err(|error| SendError::Server(error.to_string()))?;
        let response = sender.send_request(Request::from_parts(parts, body)).await;
        if is_repeatable {
            self.connection = Some(Connection { sender, opened: Instant::now() });
        }

        response.map_err(|error| match std::error::Error::source(&error) {
            Some(cause) if cause.is::<axum::Error>() => SendError::Client,
            _ => SendError::Server(error.to_string()),
        })
    }

    /// Offers the connection to other requests. The response has to be complete.
    pub(crate) fn release(&mut self) {
        if let Some(connection) = self.connection.take().filter(Connection::is_young) {
            self.upstream.connections().idle.push(connection);
        }
    }
}

impl Drop for Lease {
    fn drop(&mut self) {
        self.upstream.leases.fetch_sub(1, Ordering::SeqCst);
    }
}
