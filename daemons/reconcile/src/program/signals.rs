//! Handles signals, which ask the agent to stop or to start a round.

use std::sync::mpsc::{self, Receiver, RecvTimeoutError};
use std::time::Duration;
use std::{io, process, thread};
use tokio::runtime::Builder;
use tokio::signal::unix::{SignalKind, signal};

/// The request of a signal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// SIGTERM or SIGINT: stop.
    End,
    /// SIGHUP: start a round at once, which reads the file again.
    Reload,
}

/// The signals received.
pub(crate) struct Signals(Receiver<Request>);

impl Signals {
    /// Installs the handlers. The first signal to stop lets the current round finish; the second ends the agent at
    /// once, which is safe too.
    pub(crate) fn listen() -> io::Result<Self> {
        let runtime = Builder::new_current_thread().enable_io().build()?;
        let (mut terminate, mut interrupt, mut hang_up) = {
            let _inside = runtime.enter();
            (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?, signal(SignalKind::hangup())?)
        };
        let (sender, receiver) = mpsc::channel();
        thread::spawn(move || {
            let mut is_ending = false;
            loop {
                let request = runtime.block_on(async {
                    tokio::select! {
                        _ = terminate.recv() => Request::End,
                        _ = interrupt.recv() => Request::End,
                        _ = hang_up.recv() => Request::Reload,
                    }
                });
                if (request == Request::End && is_ending) || sender.send(request).is_err() {
                    process::exit(130);
                }
                is_ending |= request == Request::End;
            }
        });
        Ok(Self(receiver))
    }

    /// Waits for this time, or until a signal arrives.
    pub(crate) fn within(&self, time: Duration) -> Option<Request> {
        match self.0.recv_timeout(time) {
            Ok(request) => Some(request),
            Err(RecvTimeoutError::Timeout) => None,
            Err(RecvTimeoutError::Disconnected) => Some(Request::End),
        }
    }
}
