//! A whole program: the routes, the workers, the health route and an orderly shutdown.

use crate::connections::Port;
use crate::database::with_database;
use crate::start_error::{StartError, variable};
use crate::workers::{self, Copies, SendError};
use crate::{AnyDatabase, connections, health, metrics, origins, run_timers, subcommands};
use axum::Router;
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use selvedge::storage::Persistent;
use selvedge::wire::Decode;
use selvedge_sql::__private::spawned;
use selvedge_sql::Message;
use std::fmt;
use std::io::{self, Write};
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tracing::{info, warn};

/// The time for open requests and rounds after the signal to stop. Kubernetes kills a process after 30 seconds.
const GRACE: Duration = Duration::from_secs(25);

/// The pause after the first failure of a message, and the `Retry-After` of a client.
const FIRST_RETRY: Duration = Duration::from_secs(1);

/// A future that completes when the service is to stop.
type Stop = futures_util::future::Shared<BoxFuture<'static, ()>>;
/// A worker for the outbox that has not started yet. It gets the longest pause between attempts, if one is set.
type Worker = Box<dyn FnOnce(Option<Duration>, Stop) -> BoxFuture<'static, ()> + Send>;

/// The worker that sends the messages of the outbox.
enum Sender {
    Nobody,
    Service(Worker),
    Other,
}

/// A program that serves your routes and `GET /health`, and runs the workers.
pub struct Service<S> {
    database: AnyDatabase<S>,
    routes: Router,
    outbox: Sender,
    longest_pause: Option<Duration>,
    key_age: Option<Duration>,
    history_age: Option<Duration>,
}

impl<S> fmt::Debug for Service<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Service").field("routes", &self.routes).finish_non_exhaustive()
    }
}

impl<S: Persistent<Reply: Decode> + 'static> Service<S> {
    /// Creates a service that sends due commands. Events stay in the outbox, unless you call
    /// [`on_event`](Self::on_event). The workers get a [timeout](AnyDatabase::with_timeout) of ten seconds, unless the
    /// database has one.
    #[must_use]
    pub fn new(database: impl Into<AnyDatabase<S>>, routes: Router) -> Self {
        let database = database.into().with_some_timeout();
        Self { database, routes, outbox: Sender::Nobody, longest_pause: None, key_age: None, history_age: None }
    }

    /// Adds a worker for the outbox. It passes each message to `send` with its event as the generated enum `Event`, and
    /// executes the commands that come `from` the event. See [`selvedge_sql::Outbox::send_due`].
    ///
    /// Each call of `send` has a thread to itself, so it may block. Calls that hang delay only their own kind of event,
    /// and the later messages of their rows.
    #[must_use]
    pub fn on_event<Event, Sent, E>(self, send: impl Fn(Message, Event) -> Sent + Send + Sync + 'static) -> Self
    where
        Event: Decode + Send + 'static,
        Sent: Future<Output = Result<(), E>> + Send + 'static,
        E: Into<Box<dyn std::error::Error + Send + Sync>> + Send + 'static,
    {
        let database = self.database.clone();
        let worker = move |longest_pause: Option<Duration>, stop| {
            let send = Arc::new(send);
            let call = move |message, event| {
                let send = send.clone();
                async move { send(message, event).await.map_err(Into::<SendError>::into) }.boxed()
            };

            with_database!(database, database => {
                let new_worker = move || match longest_pause {
                    Some(pause) => database.outbox().with_longest_pause(pause),
                    None => database.outbox(),
                };
                workers::run_outbox_with_spares(new_worker, call, stop).boxed()
            })
        };
        Self { outbox: Sender::Service(Box::new(worker)), ..self }
    }

    /// Says that another worker sends the outbox, such as [`run_outbox`](crate::run_outbox) or another program.
    #[must_use]
    pub fn with_outbox_elsewhere(self) -> Self {
        Self { outbox: Sender::Other, ..self }
    }

    /// Sets the pause at which those between the attempts of a message stop growing. See
    /// [`selvedge_sql::Outbox::with_longest_pause`].
    #[must_use]
    pub fn with_longest_pause(self, pause: Duration) -> Self {
        Self { longest_pause: Some(pause), ..self }
    }

    /// Deletes the idempotency keys that are older than `age`, at the start and then at least every hour. Without this
    /// they stay.
    #[must_use]
    pub fn expire_keys_after(self, age: Duration) -> Self {
        Self { key_age: Some(age), ..self }
    }

    /// Does for the history what [`expire_keys_after`](Self::expire_keys_after) does for keys.
    #[must_use]
    pub fn expire_history_after(self, age: Duration) -> Self {
        Self { history_age: Some(age), ..self }
    }

    /// [Runs](Self::run) the service if the program has no arguments. Otherwise it executes a subcommand for operators:
    /// `help` lists them.
    ///
    /// # Errors
    /// As [`run`](Self::run), and if the subcommand is unknown or fails.
    ///
    /// # Panics
    /// As [`run`](Self::run).
    pub async fn run_with_subcommands(self) -> Result<(), StartError> {
        let arguments: Result<Vec<_>, _> = std::env::args_os().skip(1).map(std::ffi::OsString::into_string).collect();
        let arguments = arguments.map_err(|_| StartError::new("read the arguments", "one is not UTF-8"))?;
        if arguments.is_empty() {
            return self.run().await;
        }

        let database = self.database;
        let result = subcommands::run(&database, &arguments).await;
        database.close().await;
        result
    }

    /// Serves on the address in the environment variable `ADDRESS`, by default `127.0.0.1:3000`, until `SIGINT` or
    /// `SIGTERM`. If `METRICS_ADDRESS` is set, it serves `GET /metrics` there. It prints the addresses to stdout.
    /// Pages of the origins in `SELVEDGE_CORS_ORIGINS`, separated by commas, may call your routes from a browser.
    ///
    /// # Errors
    /// If an address is wrong or in use, or a setting cannot work.
    ///
    /// # Panics
    /// If your routes have `GET /health` too.
    pub async fn run(self) -> Result<(), StartError> {
        self.check_settings()?;
        let routes = origins::allow_listed(self.all_routes())?;

        let signal = stop_signal().map_err(|error| StartError::new("wait for signals", error))?;
        let (listener, address) = listen("ADDRESS", &variable("ADDRESS", "127.0.0.1:3000")?).await?;
        let mut lines = format!("listening on http://{address}\n");

        // Dropping the set ends its task.
        let mut scraped = JoinSet::new();
        let metrics_address = variable("METRICS_ADDRESS", "")?;
        if !metrics_address.is_empty() {
            let (listener, address) = listen("METRICS_ADDRESS", &metrics_address).await?;
            lines += &format!("metrics on http://{address}/metrics\n");
            let routes = Router::new().route("/metrics", metrics(self.database.clone()));
            scraped.spawn(connections::serve(listener, Port::Metrics, routes, std::future::pending()));
        }

        // A closed stdout is no reason not to serve.
        let _ = io::stdout().write_all(lines.as_bytes());
        self.serve(routes, listener, signal.boxed().shared()).await;
        Ok(())
    }

    /// Serves until `stop` completes. Then it accepts no more connections, waits up to 25 seconds for the open requests
    /// and the rounds of the workers, and closes the pool.
    ///
    /// # Panics
    /// If your routes have `GET /health` too, or a setting cannot work.
    pub async fn run_until(self, listener: TcpListener, stop: impl Future<Output = ()> + Send + 'static) {
        if let Err(error) = self.check_settings() {
            panic!("{error}");
        }
        let routes = self.all_routes();
        self.serve(routes, listener, stop.boxed().shared()).await;
    }

    fn all_routes(&self) -> Router {
        // Inside the other layers, so that the 408 of a late body is counted and gets the headers for browsers.
        let watched = self.routes.clone().layer(axum::middleware::from_fn(connections::watch_body));
        let observed = watched.layer(axum::middleware::from_fn(metrics::observe_others));
        observed.route("/health", health(self.database.clone()))
    }

    async fn serve(self, routes: Router, listener: TcpListener, stop: Stop) {
        if matches!(self.outbox, Sender::Nobody) {
            warn!("without `on_event`, events stay in the outbox unless another worker sends them");
        }

        let Self { database, outbox, longest_pause, key_age, history_age, .. } = self;

        // Each part has a task of its own, so that one which computes for long does not hold up the others.
        let mut tasks = JoinSet::new();
        tasks.spawn(connections::serve(listener, Port::Routes, routes, stop.clone()));
        tasks.spawn(spawned(with_database!(&database, it => run_timers(it.timers(), stop.clone()).boxed())));
        if let Sender::Service(worker) = outbox {
            tasks.spawn(spawned(worker(longest_pause, stop.clone())));
        }
        for (copies, age) in [(Copies::Keys, key_age), (Copies::History, history_age)] {
            let Some(age) = age else { continue };
            let expiry = workers::expire(database.clone(), copies, age).boxed();
            tasks.spawn(futures_util::future::select(expiry, stop.clone()).map(drop));
        }

        let work = async {
            // This passes on the panic of a task: a process that has lost a worker must not look alive.
            tasks.join_all().await;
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

    fn check_settings(&self) -> Result<(), StartError> {
        let refuse = |problem: &str| Err(StartError::new("use the settings", problem));
        if with_database!(&self.database, database => database.timeout()).is_some_and(|timeout| timeout.is_zero()) {
            return refuse("with a timeout of zero each call of the database fails: give `with_timeout` some seconds");
        }
        if self.key_age.is_some_and(|age| age < FIRST_RETRY) {
            return refuse(
                "a key would expire before a client repeats its command: give `expire_keys_after` at least a second",
            );
        }

        if let Some(pause) = self.longest_pause {
            if pause < FIRST_RETRY {
                return refuse("the first pause of a message is a second: give `with_longest_pause` at least that");
            }
            let exceeded =
                with_database!(&self.database, it => it.outbox().with_longest_pause(pause).exceeded_delays());
            if let Some(problem) = exceeded.first() {
                return refuse(problem);
            }
        }

        match (&self.outbox, S::CONSUMERS.iter().find(|consumer| consumer.is_own)) {
            (Sender::Nobody, Some(consumer)) => refuse(&format!(
                "`{}` comes from an event, and would never run: call `on_event`, or `with_outbox_elsewhere` if another \
                 worker sends the outbox",
                consumer.command
            )),
            _ => Ok(()),
        }
    }
}

/// Listens on the address that an environment variable has chosen.
async fn listen(name: &str, address: &str) -> Result<(TcpListener, SocketAddr), StartError> {
    let failed = |error| StartError::new(format!("listen on `{address}` (`{name}` chooses another)"), error);
    let listener = TcpListener::bind(address).await.map_err(failed)?;
    let address = listener.local_addr().map_err(failed)?;
    Ok((listener, address))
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
