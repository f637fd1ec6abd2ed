//! A whole program: the routes, the workers, the health route and an orderly shutdown.

use crate::database::with_database;
use crate::start_error::{StartError, variable};
use crate::{AnyDatabase, Problem, connections, run_outbox, run_timers};
use axum::Router;
use axum::http::StatusCode;
use axum::routing::{MethodRouter, get};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::Message;
use std::fmt;
use std::io::{self, Write};
use std::time::Duration;
use tokio::net::TcpListener;
use tracing::{info, warn};

/// The time in which the database must answer the health route.
const HEALTH_TIMEOUT: Duration = Duration::from_secs(2);
/// The time for open requests and rounds after the signal to stop. Kubernetes kills a process after 30 seconds.
const GRACE: Duration = Duration::from_secs(25);

/// A future that completes when the service is to stop.
type Stop = futures_util::future::Shared<BoxFuture<'static, ()>>;
/// A worker that has not started yet.
type Worker = Box<dyn FnOnce(Stop) -> BoxFuture<'static, ()> + Send>;

/// A program that serves your routes and `GET /health`, and runs the workers.
pub struct Service<S> {
    database: AnyDatabase<S>,
    routes: Router,
    outbox: Option<Worker>,
}

impl<S> fmt::Debug for Service<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Service").field("routes", &self.routes).finish_non_exhaustive()
    }
}

impl<S: Persistent<Reply: Decode> + 'static> Service<S> {
    /// Creates a service that sends due commands. Events stay in the outbox, unless you call
    /// [`on_event`](Self::on_event).
    #[must_use]
    pub fn new(database: impl Into<AnyDatabase<S>>, routes: Router) -> Self {
        Self { database: database.into(), routes, outbox: None }
    }

    /// Adds a worker for the outbox. It passes each message to `send` with its event as the generated enum `Event`, and
    /// executes the commands that come `from` the event. See [`selvedge_sql::Outbox::send_due`].
    #[must_use]
    pub fn on_event<Event, Sent, E>(self, send: impl Fn(Message, Event) -> Sent + Send + Sync + 'static) -> Self
    where
        Event: Decode + Send + 'static,
        Sent: Future<Output = Result<(), E>> + Send + 'static,
        E: Into<Box<dyn std::error::Error + Send + Sync>> + Send + 'static,
    {
        let database = self.database.clone();
        let worker = move |stop| with_database!(database, it => run_outbox(it.outbox(), send, stop).boxed());
        Self { outbox: Some(Box::new(worker)), ..self }
    }

    /// Serves on the address in the environment variable `ADDRESS`, by default `127.0.0.1:3000`, until `SIGINT` or
    /// `SIGTERM`. It prints the address to stdout.
    ///
    /// # Errors
    /// If the address is wrong or in use.
    ///
    /// # Panics
    /// As [`run_until`](Self::run_until).
    pub async fn run(self) -> Result<(), StartError> {
        let signal = stop_signal().map_err(|error| StartError::new("wait for signals", error))?;
        let address = variable("ADDRESS", "127.0.0.1:3000")?;
        let failed = |error| StartError::new(format!("listen on `{address}` (`ADDRESS` chooses another)"), error);
        let listener = TcpListener::bind(&address).await.map_err(failed)?;
        // A closed stdout is no reason not to serve.
        let _ = writeln!(io::stdout(), "listening on http://{}", listener.local_addr().map_err(failed)?);
        self.run_until(listener, signal).await;
        Ok(())
    }

    /// Serves until `stop` completes. Then it accepts no more connections, waits up to 25 seconds for the open requests
    /// and the rounds of the workers, and closes the pool.
    ///
    /// # Panics
    /// If your routes have `GET /health` too.
    pub async fn run_until(self, listener: TcpListener, stop: impl Future<Output = ()> + Send + 'static) {
        let Self { database, routes, outbox } = self;
        let stop = stop.boxed().shared();
        let timers = with_database!(&database, it => run_timers(it.timers(), stop.clone()).boxed());
        let outbox = futures_util::future::OptionFuture::from(outbox.map(|worker| worker(stop.clone())));
        let routes = routes.route("/health", health(database.clone()));
        let work = async {
            tokio::join!(connections::serve(listener, routes, stop.clone()), timers, outbox);
            database.close().await;
        };
        let deadline = async {
            stop.clone().await;
            info!("stopping");
            tokio::time::sleep(GRACE).await;
        };
        tokio::select! {
            () = work => {}
            () = deadline => warn!("some requests or messages were not finished"),
        }
    }
}

/// A route for `GET` that answers 204 if the database answers within two seconds, and otherwise 503.
pub fn health<S: Persistent<Reply: Decode> + 'static>(database: impl Into<AnyDatabase<S>>) -> MethodRouter {
    let database = database.into();
    get(async move || match tokio::time::timeout(HEALTH_TIMEOUT, database.ping()).await {
        Ok(Ok(())) => Ok(StatusCode::NO_CONTENT),
        Ok(Err(error)) => Err(Problem::unavailable(&error)),
        Err(elapsed) => Err(Problem::unavailable(&elapsed)),
    })
}

/// Starts to listen for `SIGINT` and `SIGTERM`, and returns a future that completes at the first of them.
///
/// # Errors
/// If the operating system refuses a handler.
///
/// # Panics
/// Outside of a `tokio` runtime.
pub fn stop_signal() -> io::Result<impl Future<Output = ()> + Send + 'static> {
    #[cfg(unix)]
    let (mut interrupt, mut terminate) = {
        use tokio::signal::unix::{SignalKind, signal};
        (signal(SignalKind::interrupt())?, signal(SignalKind::terminate())?)
    };
    #[cfg(windows)]
    let (mut interrupt, mut terminate) = (tokio::signal::windows::ctrl_c()?, tokio::signal::windows::ctrl_shutdown()?);
    Ok(async move {
        tokio::select! {
            _ = interrupt.recv() => {}
            _ = terminate.recv() => {}
        }
    })
}
