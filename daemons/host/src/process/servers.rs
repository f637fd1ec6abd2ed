//! Starts and finds the processes of Versions that are servers.

use super::{Process, Processes, ServerLog, directory, members};
use crate::server::port_of;
use selvedge_model::worker_deployment::Uid;
use std::io;
use std::os::fd::{AsFd, OwnedFd};

/// What the start of a server needs beyond that of a program.
pub(super) struct ServerStart {
    pub(super) port: u16,
    /// Its standard output and standard error.
    pub(super) log: OwnedFd,
}

impl Processes {
    pub(crate) fn start_server(&mut self, context: &Uid, version: &Uid, port: u16) -> io::Result<(Process, ServerLog)> {
        let (written, log) = match directory::create_pipe(&self.event(context), directory::LOG) {
            Ok((written, read)) => (written.into(), ServerLog::follow(read)?),
            // Some file systems have no named pipes, and any other pipe would break with the host.
            Err(_) => (io::stderr().as_fd().try_clone_to_owned()?, ServerLog::default()),
        };

        let environment = [("PORT".to_owned(), port.to_string())];
        let process = self.spawn(context, version, &[], &environment, Some(&ServerStart { port, log: written }))?;
        Ok((process, log))
    }

    /// Reads on in the log of a server that an earlier host started. A server of release 0.1.1 has none.
    pub(crate) fn resume_log(&self, context: &Uid) -> ServerLog {
        self.events(context)
            .find_map(|event| directory::open_log(&event).and_then(ServerLog::follow).ok())
            .unwrap_or_default()
    }

    /// Returns true if the first process of a context that an earlier host started is known to have ended.
    pub(crate) fn has_lost_leader(&self, context: &Uid) -> bool {
        self.has_leader(context) == Some(false)
    }

    /// Returns true if the first process of a context runs; `None` if that cannot be read now.
    pub(super) fn has_leader(&self, context: &Uid) -> Option<bool> {
        self.events(context).find_map(|event| directory::origin(&event).1)?.has_leader()
    }

    /// The running servers whose files were lost. The store has no record of them.
    pub(crate) fn lost_servers(&self) -> Vec<Uid> {
        let events = members::of_events(&self.directories, &[]).unwrap_or_default().into_keys();
        let contexts = events.filter(|it| !it.exists()).filter_map(|it| Some(Uid::new(it.file_stem()?.to_str()?)));
        contexts.filter(|context| port_of(context).is_some()).collect()
    }
}
