//! Prevents two agents with the same labels on one engine, which would undo each other's work.

use std::io;
use std::os::linux::net::SocketAddrExt;
use std::os::unix::net::{SocketAddr, UnixListener};
use std::path::Path;

/// The lock of a running agent. The operating system releases it when the agent ends, however it ends.
pub(crate) struct Lock {
    _name: UnixListener,
}

impl Lock {
    /// Takes the lock for these labels on this engine.
    pub(crate) fn take(socket: &Path, prefix: &str) -> Result<Self, String> {
        let socket = socket.canonicalize().unwrap_or_else(|_| socket.to_owned());
        let name = format!("selvedge-reconcile {} {prefix}", socket.display());
        // The address of a socket has at most 107 bytes, and names differ at their ends.
        let short = &name.as_bytes()[name.len().saturating_sub(100)..];
        let bound = SocketAddr::from_abstract_name(short).and_then(|address| UnixListener::bind_addr(&address));
        bound.map(|name| Self { _name: name }).map_err(|error| match error.kind() {
            io::ErrorKind::AddrInUse => format!(
                "another agent already uses the prefix `{prefix}` on {}: stop it, or use another --prefix",
                socket.display()
            ),
            _ => format!("cannot lock the prefix: {error}"),
        })
    }
}
