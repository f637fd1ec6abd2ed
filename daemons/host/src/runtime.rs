//! The interface to the runtime, which executes Versions.

use selvedge_model::worker_deployment::Uid;

/// The state of a context.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Presence {
    /// It is running.
    Running,
    /// It has ended, and this is confirmed: no process of it is left, and none can start again (WD-58).
    Gone,
    /// The state is unknown. This proves nothing (WD-59, WD-60).
    Unknown,
}

/// The error that a context could not be started.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NotStarted(pub String);

/// Executes Versions, each context independently. Contexts outlive the host and are identified by their UIDs.
pub trait Runtime {
    /// Starts a context with its event, exactly as the client sent it.
    ///
    /// # Errors
    /// If it cannot be started. The host checks the context nevertheless, because an error does not prove that nothing
    /// runs.
    fn start(&mut self, context: &Uid, version: &Uid, event: &[u8]) -> Result<(), NotStarted>;

    /// Asks a context to stop, and closes its streams (WD-52, WD-57).
    fn cancel(&mut self, context: &Uid);

    /// Kills a context.
    fn kill(&mut self, context: &Uid);

    /// Asks several contexts to stop.
    fn cancel_all(&mut self, contexts: &[Uid]) {
        contexts.iter().for_each(|context| self.cancel(context));
    }

    /// Kills several contexts.
    fn kill_all(&mut self, contexts: &[Uid]) {
        contexts.iter().for_each(|context| self.kill(context));
    }

    /// Returns true if the client of a running context has left without its response. The host asks regularly.
    fn is_abandoned(&mut self, _: &Uid) -> bool {
        false
    }

    /// Returns the state of a context.
    fn ask(&mut self, context: &Uid) -> Presence;

    /// Returns the states of several contexts, in order.
    fn ask_all(&mut self, contexts: &[Uid]) -> Vec<Presence> {
        contexts.iter().map(|context| self.ask(context)).collect()
    }

    /// Checks whether a Version can be started, as far as that is possible without starting it (WD-23, WD-36).
    ///
    /// # Errors
    /// The reason why it cannot be started.
    fn check(&mut self, _: &Uid) -> Result<(), NotStarted> {
        Ok(())
    }
}
