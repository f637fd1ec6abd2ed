//! Versions that are web servers: each is one long-running context that answers many requests.
//!
//! The thread of the host [supervises](supervisor) the processes, and publishes the allocations in a [table]. Requests
//! draw from that table and go to an [upstream] directly, so they wait neither for that thread nor for the disk.

mod capacity;
mod instance;
mod probe;
mod settings;
mod socket;
mod supervisor;
mod table;
mod upstream;

pub(crate) use capacity::raise_file_limit;
pub(crate) use settings::Settings;
pub(crate) use supervisor::Servers;
pub(crate) use table::{Table, Target};
pub(crate) use upstream::{Lease, SendError};

use selvedge_model::worker_deployment::Uid;

/// A new name for the context of a server. It contains the port, so a later host needs no further record.
fn context_with(port: u16) -> Uid {
    Uid::new(format!("srv-{port}-{:016x}", fastrand::u64(..)))
}

/// The port of a context; `None` if it is no server.
pub(crate) fn port_of(context: &Uid) -> Option<u16> {
    context.as_str().strip_prefix("srv-")?.split_once('-')?.0.parse().ok()
}
