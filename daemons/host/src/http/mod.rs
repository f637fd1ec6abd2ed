//! The Host API v2 over HTTP, as far as Deployments need it, and the endpoints for new work of Workers.
//!
//! [`OPENAPI`] describes all endpoints, and `daemons/host/host.md` shows them with examples. All except `/healthz` need
//! `Authorization: Bearer`. The response to an accepted request is its Operation: with status 202 while it is
//! unfinished, and with 200 after it is settled. A rejected request gets Problem Details, whose `code` is a
//! [`Code`](super::Code).
//!
//! One thread owns the host ([`Served`]) and processes requests one after another, so the journal and the responses
//! have the same order. A [`router`] maps HTTP requests to it. Clients authenticate with bearer tokens ([`Tokens`]).

mod answer;
mod begin;
mod cgi;
mod headers;
mod host_thread;
mod listen;
mod metrics;
mod monitor;
mod output;
mod proxy;
mod read;
mod resources;
mod routes;
mod tokens;
mod version_metrics;
mod work;

pub use crate::capacity::MOST_CONTEXTS;
pub use host_thread::{HostThread, MOST_WAITING, Served, SharedHost};
pub use listen::{listen, serve};
pub use metrics::Metrics;
pub use monitor::OPENAPI;
pub use read::{MOST_BYTES, PATIENCE};
pub use routes::{ROOT, paths, router};
pub use tokens::Tokens;

pub(crate) use listen::{serve_api, serve_traffic};
pub(crate) use version_metrics::VersionMetrics;
