//! Serves the commands and views of a lifecycle over HTTP, with `axum`. `docs/reference/services.md` in the repository is the
//! manual.
//!
//! | item | purpose |
//! |---|---|
//! | [`Api`], [`Identity`] | the routes of `selvedge export openapi`; who sends a request |
//! | [`respond`], [`Problem`] | the response with a reply, and that to a request which has none |
//! | [`AnyDatabase`] | `PostgreSQL` or `SQLite`, as a URL chooses |
//! | [`Service`] | a whole program, made of the items below |
//! | [`health`], [`metrics`], [`run_timers`], [`run_outbox`], [`stop_signal`] | these parts alone, for an existing application |
//!
//! The features `postgres` and `sqlite`, both on by default, and `tls` are those of `selvedge-sql`.

#[cfg(not(any(feature = "postgres", feature = "sqlite")))]
compile_error!("`selvedge-http` needs the feature `postgres` or `sqlite`");

mod api;
mod connections;
mod database;
mod health;
mod identity;
mod log_limit;
mod metrics;
mod origins;
mod parameters;
mod pools;
mod problem;
mod request;
mod service;
mod session;
mod start_error;
mod subcommands;
mod threads;
mod workers;

pub use api::{Api, respond};
pub use database::{AnyDatabase, Schemas};
pub use health::health;
pub use identity::Identity;
pub use metrics::metrics;
pub use problem::Problem;
pub use selvedge_sql::{self, Message};
pub use service::{Service, stop_signal};
pub use start_error::StartError;
pub use workers::{run_outbox, run_timers};
