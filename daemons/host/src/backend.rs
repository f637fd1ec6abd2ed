//! The backend, which carries out accepted requests.

use selvedge_model::worker_deployment::{Action, Uid, VersionState, Weight};
use serde_json::Value;

/// An accepted request for the backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Work {
    /// The Operation. Every copy of the request has the same one, so the backend recognises copies (WD-64).
    pub operation: Uid,
    /// The Deployment.
    pub deployment: Uid,
    /// The requested action.
    pub action: Action,
    /// The requested allocation: each Version with its weight and its current state; empty for a deletion.
    pub versions: Vec<(Uid, Weight, VersionState)>,
}

/// The result of a dispatched request, as far as it is known.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Answer {
    /// It is complete.
    Complete,
    /// It is still running.
    Continue,
    /// It failed without an effect.
    NoEffect,
    /// It failed, and a part of its effect remains.
    Partial,
    /// The result is unknown. The host asks again later.
    Unknown,
}

/// Carries out requests. It must not execute the work of one Operation twice, even after a crash of the backend or the
/// host.
pub trait Backend {
    /// Returns the JSON description of the input that a request needs before it can start; `None` if nothing is
    /// missing. The host asks before the request starts, and again after the input was
    /// [supplied](super::Host::supplied).
    fn misses(&mut self, _: &Work) -> Option<Value> {
        None
    }

    /// Starts a request. After a restart of the host, it can receive the same Operation again (WD-64).
    fn dispatch(&mut self, work: &Work);

    /// Returns the result.
    fn ask(&mut self, work: &Work) -> Answer;
}

impl<B: Backend + ?Sized> Backend for Box<B> {
    fn misses(&mut self, work: &Work) -> Option<Value> {
        (**self).misses(work)
    }

    fn dispatch(&mut self, work: &Work) {
        (**self).dispatch(work);
    }

    fn ask(&mut self, work: &Work) -> Answer {
        (**self).ask(work)
    }
}

/// The backend of a host that selects Versions itself. Putting an allocation into force is a step of the host, which
/// only needs ready Versions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct InPlace;

impl Backend for InPlace {
    fn dispatch(&mut self, _: &Work) {}

    fn ask(&mut self, work: &Work) -> Answer {
        let is = |wanted: &[VersionState]| work.versions.iter().any(|(.., state)| wanted.contains(state));
        match () {
            () if is(&[VersionState::Broken, VersionState::VersionDeleted]) => Answer::NoEffect,
            () if is(&[VersionState::Preparing]) => Answer::Continue,
            () => Answer::Complete,
        }
    }
}
