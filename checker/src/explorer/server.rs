//! The server: it listens on 127.0.0.1.

use super::request;
use super::response::Response;
use super::route::{Site, refusal_response, route};
use crate::sync::thread;
use selvedge_engine::declaration::CommandError;
use std::convert::Infallible;
use std::io::{self, ErrorKind};
use std::net::{Ipv4Addr, TcpListener};
use std::panic::{AssertUnwindSafe, catch_unwind};
use tiny_http::Request;

/// A listening server.
pub(crate) struct Server {
    http: tiny_http::Server,
    port: u16,
}

impl Server {
    /// Listens on 127.0.0.1 at this port; 0 selects a free one.
    ///
    /// # Errors
    /// If the port is not available.
    pub(crate) fn listen(port: u16) -> Result<Self, CommandError> {
        Self::bind(port).map_err(|error| {
            let why = match error.kind() {
                ErrorKind::AddrInUse => format!("port {port} is in use"),
                ErrorKind::PermissionDenied => format!("there is no permission to listen on port {port}"),
                _ => format!("cannot listen on 127.0.0.1:{port}: {error}"),
            };
            CommandError::usage(format!("{why}\n  help: choose another with `--port`; `--port 0` selects a free one"))
        })
    }

    fn bind(port: u16) -> io::Result<Self> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, port))?;
        let port = listener.local_addr()?.port();
        let http = tiny_http::Server::from_listener(listener, None).map_err(io::Error::other)?;
        Ok(Self { http, port })
    }

    /// The address for a browser.
    #[must_use]
    pub(crate) fn address(&self) -> String {
        format!("http://127.0.0.1:{}/", self.port)
    }

    /// Answers requests until the process ends, each from the site that is current then.
    ///
    /// # Errors
    /// If no further connection can be accepted.
    pub(crate) fn run(&self, mut current_site: impl FnMut() -> Site) -> Result<Infallible, CommandError> {
        let port = self.port;
        loop {
            let request = self
                .http
                .recv()
                .map_err(|error| CommandError::usage(format!("cannot accept a connection: {error}")))?;
            let site = current_site();
            // A long search must not keep other pages waiting. If no thread starts, the dropped request gets status 500.
            _ = thread::Builder::new().name("request".to_owned()).spawn(move || respond(request, &site, port));
        }
    }
}

fn respond(request: Request, site: &Site, port: u16) {
    let response = match request::validate(request.method(), request.url(), request.headers(), port) {
        Ok(page) => catch_unwind(AssertUnwindSafe(|| route(site, &page)))
            .unwrap_or_else(|_| Response::text(500, "The explorer failed at this page; please report it.")),
        Err(refusal) => refusal_response(refusal, port),
    };
    response.send(request);
}
