//! Contexts: running handlers of Versions. The host stores a context before it starts it, asks it to stop after its
//! time is over, and treats it as ended only after confirmation.

use super::clock::{Clock, Moment};
use super::core::Host;
use super::journal::{Journal, Unwritten};
use super::records::Record;
use super::refusal::{Code, Refusal};
use super::runtime::{NotStarted, Presence, Runtime};
use selvedge_model::worker_deployment::{
    AcceptContext, CancelContext, ContextKind, ContextState, DeploymentState, OfferContext, Outcome, RetireContext, Uid,
};

/// The time for which a context may continue after its Version has lost its weight, in milliseconds: 15 minutes
/// (WD-52).
pub const RETIREMENT: i64 = 15 * 60 * 1000;

/// The time that a context has to stop before it is killed, in milliseconds.
pub const GRACE: i64 = 5_000;

/// Accepted new work. Its Version is selected and never changes (WD-17, WD-18).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Started {
    /// The context.
    pub context: Uid,
    /// Its Version.
    pub version: Uid,
}

/// The Version selected for new work, and the Deployment in which it has weight.
pub(super) struct Drawn {
    deployment: Uid,
    pub(super) version: Uid,
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Accepts new work for a Worker: selects a Version, stores the context, and starts it with the event.
    ///
    /// # Errors
    /// If there is no active Deployment, if the selected Version cannot take the work, or if it could not be started.
    /// The host never tries another Version (WD-20).
    pub fn begin(
        &mut self,
        worker: &Uid,
        kind: ContextKind,
        event: &[u8],
        runtime: &mut impl Runtime,
    ) -> Result<Started, Refusal> {
        let drawn = self.draw(worker)?;
        self.start(drawn, kind, runtime, |runtime, context, version| runtime.start(context, version, event))
    }

    /// Selects a Version for new work of a Worker.
    pub(super) fn draw(&mut self, worker: &Uid) -> Result<Drawn, Refusal> {
        self.usable()?;
        let active = self.store.iter_deployment().find(|row| {
            row.worker() == worker && matches!(row.state(), DeploymentState::Active | DeploymentState::Changing)
        });
        let drawn = active.and_then(|row| Some((row.deployment().clone(), self.selections.get(row.deployment())?)));
        match drawn {
            Some((deployment, selection)) => Ok(Drawn { deployment, version: selection.draw(&mut self.rng).clone() }),
            None if self.store.get_worker(worker).is_none() => {
                Err(Refusal::new(Code::NotFound, format!("there is no Worker `{worker}`")))
            }
            None => Err(Refusal::new(Code::Unavailable, format!("the Worker `{worker}` has no active Deployment"))),
        }
    }

    /// Stores a new context on the selected Version, then starts it.
    pub(super) fn start<R: Runtime>(
        &mut self,
        Drawn { deployment, version }: Drawn,
        kind: ContextKind,
        runtime: &mut R,
        start: impl FnOnce(&mut R, &Uid, &Uid) -> Result<(), NotStarted>,
    ) -> Result<Started, Refusal> {
        let context = self.records.next("ctx-");
        self.records.passed("ctx-", &context);
        let _ = self.run(OfferContext { context: context.clone(), kind, deployment });
        let reply = self.run(AcceptContext { context: context.clone(), version: version.clone() });
        self.commit()?;
        if reply.outcome != Outcome::AcceptContextAccepted {
            let reason = self.unready.get(&version).map_or(reply.outcome.name(), String::as_str);
            return Err(Refusal::new(Code::Unavailable, format!("the Version `{version}` cannot take it: {reason}")));
        }
        if let Err(NotStarted(reason)) = start(runtime, &context, &version) {
            self.check_version(&version, runtime)?;
            return Err(Refusal::new(Code::Unavailable, format!("the Version `{version}` did not start: {reason}")));
        }
        Ok(Started { context, version })
    }

    /// Checks all running contexts: records those that have ended, asks those to stop whose time is over or whose
    /// client has left, and kills those that do not stop.
    ///
    /// # Errors
    /// If a change cannot be stored. Then no context is asked to stop.
    pub fn sweep(&mut self, runtime: &mut impl Runtime) -> Result<(), Unwritten> {
        self.usable()?;
        let now = self.clock.now();
        let alive: Vec<Uid> = self.store.running().map(|row| row.context).chain(self.strays.keys().cloned()).collect();
        let mut due = Vec::new();
        for (context, presence) in alive.iter().zip(runtime.ask_all(&alive)) {
            if presence == Presence::Gone {
                self.retire(context);
                continue;
            }
            self.expire(context, now);
            let decided = self.strays.get(context).and_then(|stray| stray.must_stop);
            if runtime.is_abandoned(context)
                || self.is(context, ContextState::Cancelled)
                || decided.unwrap_or_else(|| self.is_stray_due(context, now))
            {
                due.push(context.clone());
            }
        }
        self.commit()?;
        self.stop(due, now, runtime);
        Ok(())
    }

    /// Records that a context has ended.
    fn retire(&mut self, context: &Uid) {
        let _ = self.run(RetireContext { context: context.clone() });
        if self.records.deadlines.contains_key(context) {
            self.note(Record::Deadline { uid: context.clone(), at: None });
        }
        self.stop_requested.remove(context);
        self.strays.remove(context);
    }

    /// Cancels a context whose Version lost its weight more than 15 minutes ago (WD-52).
    fn expire(&mut self, context: &Uid, now: Moment) {
        if self.is(context, ContextState::Live) && self.records.deadlines.get(context).is_some_and(|end| now > *end) {
            let _ = self.run(CancelContext { context: context.clone() });
        }
    }

    fn is(&self, context: &Uid, state: ContextState) -> bool {
        self.store.get_context(context).is_some_and(|row| row.state() == state)
    }

    /// Asks contexts to stop, and later kills them (WD-57). Neither proves that they have ended (WD-59).
    fn stop(&mut self, contexts: Vec<Uid>, now: Moment, runtime: &mut impl Runtime) {
        let (mut asked, new): (Vec<_>, Vec<_>) =
            contexts.into_iter().partition(|it| self.stop_requested.contains_key(it));
        runtime.cancel_all(&new);
        self.stop_requested.extend(new.into_iter().map(|context| (context, now)));
        asked.retain(|context| self.is_overdue(context, now));
        runtime.kill_all(&asked);
    }

    /// Returns true if a context was asked to stop, and its time for that is over.
    pub(super) fn is_overdue(&self, context: &Uid, now: Moment) -> bool {
        let grace = self.strays.get(context).map_or(GRACE, |stray| stray.grace);
        self.stop_requested.get(context).is_some_and(|asked| now >= asked.plus(grace))
    }
}
