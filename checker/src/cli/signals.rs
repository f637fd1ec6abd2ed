//! Ctrl-C and SIGTERM end a search early, so that it still reports its results.

use selvedge_engine::__private::progress::Watch;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use signal_hook::consts::{SIGINT, SIGTERM};
use signal_hook::flag::{register, register_conditional_shutdown};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Catches both signals until it is dropped. From then on they end the process at once, as a second Ctrl-C always does.
pub(super) struct CaughtSignals {
    interrupted: Arc<AtomicBool>,
    dropped: Arc<AtomicBool>,
}

impl CaughtSignals {
    pub(super) fn new() -> Result<Self, CommandError> {
        let signals = Self { interrupted: Arc::default(), dropped: Arc::default() };
        signals.register().map_err(|error| CommandError::usage(format!("cannot listen for Ctrl-C: {error}")))?;
        Ok(signals)
    }

    /// Registers the handlers. A signal runs them in the order of their registration.
    fn register(&self) -> std::io::Result<()> {
        let code = Exit::Interrupted as i32;

        // A second Ctrl-C ends the process. The first passes this handler before a later one sets `interrupted`.
        // SIGTERM has no such handler: `timeout` sends one to its child, and another to its whole process group.
        register_conditional_shutdown(SIGINT, code, Arc::clone(&self.interrupted))?;

        // Either signal ends the process if `dropped` is set, and otherwise sets `interrupted`.
        for signal in [SIGINT, SIGTERM] {
            register_conditional_shutdown(signal, code, Arc::clone(&self.dropped))?;
            register(signal, Arc::clone(&self.interrupted))?;
        }
        Ok(())
    }

    /// Returns a watch that the signals interrupt.
    pub(super) fn watch(&self) -> Arc<Watch> {
        Arc::new(Watch::until(Arc::clone(&self.interrupted)))
    }
}

impl Drop for CaughtSignals {
    fn drop(&mut self) {
        self.dropped.store(true, Ordering::SeqCst);
    }
}
