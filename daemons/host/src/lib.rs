//! The host of `WorkerDeployment`: it accepts requests, selects Versions, tracks running contexts, and survives
//! crashes.
//!
//! The declaration ([`selvedge_model::worker_deployment`]) decides all transitions: the host changes rows only by its commands,
//! and rejects what they reject. The host adds everything else: the form of requests ([`Spec`], [`Request`],
//! [`Refusal`]), authorisation ([`Principal`]), the selection of Versions ([`Selection`]), time ([`Clock`]), the
//! execution of requests ([`Backend`]) and of Versions ([`Runtime`]), and durable storage ([`Journal`]).
//!
//! Two features add a journal in one file (`durable`), and Versions as child processes with the Host API over HTTP
//! (`http`).

mod accept;
mod attachments;
mod backend;
mod canonical;
mod capacity;
mod changes;
mod clock;
mod contexts;
mod core;
mod dependencies;
#[cfg(feature = "durable")]
mod durable;
mod forget;
mod forms;
#[cfg(feature = "http")]
pub mod http;
mod journal;
mod list;
mod operations;
mod principal;
#[cfg(feature = "http")]
mod process;
#[cfg(feature = "http")]
pub mod program;
mod propose;
mod records;
mod refusal;
mod request;
mod runtime;
mod selection;
#[cfg(feature = "http")]
mod server;
mod spec;
mod status;
mod strays;

pub use self::core::Host;
pub use accept::Accepted;
pub use attachments::Attachment;
pub use backend::{Answer, Backend, InPlace, Work};
pub use capacity::MOST_CONTEXTS;
pub use clock::{Clock, Moment, WallClock};
pub use contexts::{GRACE, RETIREMENT, Started};
#[cfg(feature = "durable")]
pub use durable::Redb;
pub use forms::{DEPLOYMENT_FORMS, VERSION_FORMS, deployment_form, version_form};
pub use journal::{Entry, Journal, MemoryJournal, Snapshot, SnapshotRow, Unwritten};
pub use list::{MOST_ITEMS, Page, Query};
pub use principal::Principal;
#[cfg(feature = "http")]
pub use process::{Output, Process, Processes, Program};
pub use records::{DeploymentRecord, OperationRecord, Record};
pub use refusal::{Code, Refusal};
pub use request::{Envelope, Method, Request};
pub use runtime::{NotStarted, Presence, Runtime};
pub use selection::Selection;
pub use spec::{Spec, WHOLE, is_id};
pub use status::{Observed, Phase, Resource, Status};
