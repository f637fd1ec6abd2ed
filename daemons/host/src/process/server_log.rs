//! Copies the output of a server to the host's log, and keeps its end to explain a failure.

use std::fs::File;
use std::io::{self, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;

/// The number of bytes that are kept: enough for the end of a stack trace.
const KEPT: usize = 4_096;

/// The end of what a server has written to its standard output and standard error.
#[derive(Clone, Default)]
pub(crate) struct ServerLog(Arc<Mutex<Vec<u8>>>);

impl ServerLog {
    /// Reads a pipe on a new thread, until all processes of the server have closed it.
    pub(super) fn follow(mut pipe: File) -> io::Result<Self> {
        let log = Self::default();
        let mut copy = log.clone();
        thread::Builder::new().spawn(move || io::copy(&mut pipe, &mut copy))?;
        Ok(log)
    }

    /// The last output; `None` if there was none.
    pub(crate) fn last(&self) -> Option<String> {
        let text = String::from_utf8_lossy(self.kept().trim_ascii()).into_owned();
        if text.is_empty() { None } else { Some(text) }
    }

    fn keep(&self, bytes: &[u8]) {
        let mut kept = self.kept();
        kept.extend_from_slice(bytes);
        let excess = kept.len().saturating_sub(KEPT);
        kept.drain(..excess);
    }

    fn kept(&self) -> MutexGuard<'_, Vec<u8>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Write for ServerLog {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.keep(bytes);
        // A full disk must not end the reading: the server would block on its pipe.
        let _ = io::stderr().write_all(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
