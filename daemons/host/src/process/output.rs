//! The handles with which the reader of a context's output follows the context.

use std::io;
use std::process::{Child, ChildStdout, ExitStatus};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::watch;

/// The output of a context.
#[derive(Debug)]
pub struct Output {
    /// Its standard output.
    pub stream: ChildStdout,
    /// Becomes true once the context was asked to stop. From then on, its output is discarded (WD-57).
    pub closed: watch::Receiver<bool>,
    /// The first process, whose exit status decides whether the context failed.
    pub process: Process,
    /// True if the output starts with headers, as CGI defines.
    pub cgi: bool,
}

/// The first process of a context.
#[derive(Clone, Debug)]
pub struct Process(Arc<Mutex<(Child, Client)>>);

/// The state of the client that sent the event of a context.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Client {
    Waiting,
    /// It has its whole response. The context may continue until it writes more.
    Answered,
    /// It has disconnected before that, so the context has to stop.
    Left,
}

impl Process {
    pub(super) fn new(child: Child) -> Self {
        Self(Arc::new(Mutex::new((child, Client::Waiting))))
    }

    /// Returns the exit status; `None` while the process runs.
    ///
    /// # Errors
    /// If the kernel does not report it.
    pub fn ended(&self) -> io::Result<Option<ExitStatus>> {
        self.locked().0.try_wait()
    }

    pub(super) fn client(&self) -> Client {
        self.locked().1
    }

    pub(crate) fn set_client(&self, client: Client) {
        self.locked().1 = client;
    }

    fn locked(&self) -> MutexGuard<'_, (Child, Client)> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
