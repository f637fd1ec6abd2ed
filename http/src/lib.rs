//! Serves the commands and views of a lifecycle over HTTP, with `axum`. `docs/reference/services.md` in the repository is the
//! manual.
//!
//! This program makes a router for card payments, and hands it a request. `selvedge export sql` has written the schema from
//! the declaration.
//!
//! ```standalone_crate
//! use axum::{Router, body::Body, http::Request};
//! use selvedge_http::{AnyDatabase, Api, Identity, Schemas};
//! use tower::ServiceExt;
//!
//! // Generates the store `Payments`, which has the command `Authorize`.
//! selvedge::lifecycle!(file = "../examples/payments/src/payment.life");
//! const SCHEMAS: Schemas = Schemas { sqlite: include_str!("../../examples/payments/schema/sqlite.sql"), postgres: "" };
//!
//! #[tokio::main]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     let database = AnyDatabase::<Payments>::connect("sqlite::memory:", SCHEMAS).await?;
//!     let routes: Router = Api::new(database, |_head| async { Ok(Identity::anonymous()) }).router();
//!
//!     let request = Request::post("/commands/Authorize")
//!         .header("content-type", "application/json")
//!         .body(Body::from(r#"{"id": "p1", "amount": 500}"#))?;
//!     assert_eq!(routes.oneshot(request).await?.status(), 200);
//!     Ok(())
//! }
//! ```
//!
//! To listen on a port, give the routes to a [`Service`], or merge them into your own `axum` application.
//!
//! | item | purpose |
//! |---|---|
//! | [`Api`], [`Identity`] | the routes of `selvedge export openapi`; who sends a request |
//! | [`respond`], [`Problem`] | the response with a reply, and that to a request which has none |
//! | [`AnyDatabase`] | `PostgreSQL` or `SQLite`, as a URL chooses |
//! | [`Mode`] | development or production |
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
mod mode;
mod origins;
mod parameters;
mod pools;
#[cfg(feature = "postgres")]
mod postgres_url;
mod problem;
mod receivers;
mod request;
mod service;
mod session;
#[cfg(feature = "sqlite")]
mod sqlite_file;
mod start_error;
mod subcommands;
mod threads;
mod workers;

pub use api::{Api, respond};
pub use database::{AnyDatabase, Schemas};
pub use health::health;
pub use identity::Identity;
pub use metrics::metrics;
pub use mode::Mode;
pub use problem::Problem;
pub use selvedge_sql::{self, Message};
pub use service::{Service, stop_signal};
pub use start_error::StartError;
pub use workers::{run_outbox, run_timers};
