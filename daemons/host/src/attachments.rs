//! Keeps the attachments as a configuration wants them, as soon as the allocations permit it.

use super::clock::Clock;
use super::core::Host;
use super::journal::{Journal, Unwritten};
use super::refusal::{Code, Refusal};
use selvedge_model::worker_deployment::{DemandKind, DemandRow, Uid};

/// A source of work for a Worker, which therefore needs a handler of each Version with weight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Attachment {
    /// Its UID.
    pub uid: Uid,
    /// The Worker.
    pub worker: Uid,
    /// Its kind.
    pub kind: DemandKind,
    /// The handler that it needs.
    pub need: String,
}

impl Attachment {
    fn is(&self, row: &DemandRow) -> bool {
        (row.demand(), row.worker(), row.kind(), row.need().as_str())
            == (&self.uid, &self.worker, self.kind, &self.need)
    }
}

impl<J: Journal, C: Clock> Host<J, C> {
    /// Attaches these attachments, and detaches all others. One that a Version with weight cannot serve waits (WD-29).
    /// It is attached in the step that makes it possible, so it constrains every later update (WD-26).
    ///
    /// # Errors
    /// If a change cannot be stored.
    pub fn want_attachments(&mut self, wanted: Vec<Attachment>) -> Result<(), Refusal> {
        let gone = self.store.iter_demand().filter(|row| !wanted.iter().any(|it| it.is(row)));
        for uid in gone.map(|row| row.demand().clone()).collect::<Vec<_>>() {
            self.detach(&uid)?;
        }
        self.waiting = wanted;
        Ok(self.attach_waiting()?)
    }

    /// The wanted attachments that are not attached yet.
    #[must_use]
    pub fn waiting_attachments(&self) -> &[Attachment] {
        &self.waiting
    }

    pub(super) fn attach_waiting(&mut self) -> Result<(), Unwritten> {
        for attachment in std::mem::take(&mut self.waiting) {
            let Attachment { uid, worker, kind, need } = &attachment;
            match self.attach(uid, worker, *kind, need).and_then(|()| self.settle_attachment(uid)) {
                Ok(()) => {}
                Err(refusal) if refusal.code == Code::Unavailable => return Err(Unwritten(refusal.detail)),
                Err(_) => self.waiting.push(attachment),
            }
        }
        Ok(())
    }
}
