//! The server: it listens on 127.0.0.1 and answers one request for each connection.

use super::request::{self, Refusal};
use super::response::Response;
use super::route::{refusal_response, route};
use super::session::WebSession;
use crate::sync::atomic::{AtomicUsize, Ordering};
use crate::sync::thread;
use selvedge_engine::declaration::CommandError;
use std::io::ErrorKind;
use std::net::{Ipv4Addr, TcpListener, TcpStream};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use std::time::Duration;

/// The greatest number of concurrent connections. Browsers open connections in advance and leave them idle, so clients
/// must not wait for each other; the limit protects this machine.
const MAX_CLIENTS: usize = 64;

/// A listening server.
pub struct Server {
    listener: TcpListener,
    port: u16,
}

impl Server {
    /// Listens on 127.0.0.1 at this port; 0 selects a free one.
    ///
    /// # Errors
    /// If the port is not available.
    pub fn listen(port: u16) -> Result<Self, CommandError> {
        let listening = TcpListener::bind((Ipv4Addr::LOCALHOST, port));
        let bound = listening.and_then(|listener| Ok((listener.local_addr()?.port(), listener)));
        let (port, listener) = bound.map_err(|error| {
            let why = match error.kind() {
                ErrorKind::AddrInUse => format!("port {port} is in use"),
                ErrorKind::PermissionDenied => format!("there is no permission to listen on port {port}"),
                _ => format!("cannot listen on 127.0.0.1:{port}: {error}"),
            };
            CommandError::usage(format!("{why}\n  help: choose another with `--port`; `--port 0` selects a free one"))
        })?;
        Ok(Self { listener, port })
    }

    /// The address for a browser.
    #[must_use]
    pub fn address(&self) -> String {
        format!("http://127.0.0.1:{}/", self.port)
    }

    /// Answers requests until the process ends.
    pub fn run(&self, session: &Arc<WebSession>) {
        let clients = Arc::new(AtomicUsize::new(0));
        loop {
            match self.listener.accept() {
                Ok((stream, _)) => self.serve(stream, session, &clients),
                // There are no free descriptors, or the client has closed the connection: the server continues with
                // others.
                Err(_) => thread::sleep(Duration::from_millis(20)),
            }
        }
    }

    fn serve(&self, mut stream: TcpStream, session: &Arc<WebSession>, clients: &Arc<AtomicUsize>) {
        let port = self.port;
        let session = Arc::clone(session);
        let Some(slot) = ClientSlot::acquire(clients, MAX_CLIENTS) else {
            let busy = Response::text("503 Service Unavailable", "Too many clients at once; try again.");
            let _ = stream.set_nonblocking(true);
            busy.send(&mut stream, false);
            return;
        };
        let started = thread::Builder::new().name("client".to_owned()).spawn(move || {
            let _slot = slot;
            respond(&mut stream, &session, port);
        });
        // If no thread can be started, the connection is dropped with the closure.
        drop(started);
    }
}

/// A client that counts towards the limit until this is dropped.
struct ClientSlot(Arc<AtomicUsize>);

impl ClientSlot {
    /// Counts a client, unless there are too many.
    fn acquire(clients: &Arc<AtomicUsize>, most: usize) -> Option<Self> {
        let before = clients.fetch_add(1, Ordering::SeqCst);
        // A refused client gets a slot too, because dropping that takes back the count.
        let slot = Self(Arc::clone(clients));
        if before < most { Some(slot) } else { None }
    }
}

impl Drop for ClientSlot {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::SeqCst);
    }
}

fn respond(stream: &mut TcpStream, session: &WebSession, port: u16) {
    match request::read(stream, port) {
        Ok(request) => {
            let response = catch_unwind(AssertUnwindSafe(|| route(session, &request))).unwrap_or_else(|_| {
                Response::text("500 Internal Server Error", "The explorer failed at this page; please report it.")
            });
            response.send(stream, request.is_head);
        }
        Err(Refusal::Gone) => {}
        Err(refusal) => refusal_response(refusal, port).send(stream, false),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::on_all;

    /// On every schedule the limit holds, and a finished client makes room for another one.
    #[test]
    fn clients_are_counted_in_and_out() {
        on_all(|| {
            let clients = Arc::new(AtomicUsize::new(0));
            let heard = Arc::new(AtomicUsize::new(0));
            let come = |_| {
                let present = ClientSlot::acquire(&clients, 1)?;
                let heard = Arc::clone(&heard);
                Some(thread::spawn(move || {
                    assert_eq!(heard.fetch_add(1, Ordering::SeqCst), 0, "too many at once");
                    heard.fetch_sub(1, Ordering::SeqCst);
                    drop(present);
                }))
            };
            let came: Vec<_> = (0..2).map(come).collect();
            assert!(came[0].is_some(), "there was room");
            came.into_iter().flatten().for_each(|client| client.join().expect("it went"));
            assert_eq!(clients.load(Ordering::SeqCst), 0);
        });
    }
}
