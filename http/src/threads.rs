//! Runs the user's function for events on threads of its own.
//!
//! A function that blocks would otherwise stop the timeout of its message, the other messages of the batch and, on a
//! runtime with one thread, the whole service. The runtime's own threads for blocking work would not do either: the end
//! of `main` waits for them.

use crate::workers::{PANICKED, SendError};
use futures_util::FutureExt;
use futures_util::future::BoxFuture;
use tokio::runtime::{Builder, Handle, Runtime};
use tokio::sync::oneshot;

/// A call that blocks for ever keeps its thread. When all are taken, further messages for this pool fail by their timeout.
const MAX_THREADS: usize = 256;

/// A pool of threads that nobody waits for.
pub(crate) struct Threads {
    /// Only its threads for blocking work are used. `None` while it is dropped.
    runtime: Option<Runtime>,
}

impl Threads {
    pub(crate) fn new() -> Self {
        let runtime = Builder::new_current_thread().max_blocking_threads(MAX_THREADS).thread_name("on_event").build();
        Self { runtime: Some(runtime.expect("a runtime without drivers needs nothing of the operating system")) }
    }

    /// Runs a call with the timers and sockets of the current runtime. Dropping the result drops the call when it next
    /// awaits.
    pub(crate) fn run(
        &self,
        call: BoxFuture<'static, Result<(), SendError>>,
    ) -> BoxFuture<'static, Result<(), SendError>> {
        let (mut sender, receiver) = oneshot::channel();
        let work = async move {
            tokio::select! {
                biased;
                () = sender.closed() => {}
                result = call => drop(sender.send(result)),
            }
        };

        let current = Handle::current();
        if let Some(runtime) = &self.runtime {
            runtime.spawn_blocking(move || current.block_on(work));
        }
        receiver.map(|result| result.unwrap_or_else(|_| Err(PANICKED.into()))).boxed()
    }
}

impl Drop for Threads {
    fn drop(&mut self) {
        if let Some(runtime) = self.runtime.take() {
            runtime.shutdown_background();
        }
    }
}
