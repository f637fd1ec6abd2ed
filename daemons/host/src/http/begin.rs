//! Accepts new work on the thread of the host.

use super::host_thread::HostThread;
use super::output::Awaited;
use super::version_metrics::Waiting;
use crate::contexts::Drawn;
use crate::server::{Lease, Target};
use crate::{Code, NotStarted, Output, Principal, Refusal, Started};
use axum::body::Bytes;
use selvedge_model::worker_deployment::{ContextKind, Uid};
use std::sync::Arc;
use std::time::Instant;
use tracing::warn;

/// A kind of work (WD-17).
#[derive(Clone, Copy)]
pub(super) struct Kind {
    /// The name in paths, and for the program.
    pub(super) name: &'static str,
    context: ContextKind,
    handler: &'static str,
    pub(super) has_class: bool,
}

pub(super) const HTTP: Kind = Kind { name: "http", context: ContextKind::Http, handler: "fetch", has_class: false };

pub(super) const KINDS: [Kind; 5] = [
    HTTP,
    Kind { name: "scheduled", context: ContextKind::Scheduled, handler: "scheduled", has_class: false },
    Kind { name: "queue", context: ContextKind::Queue, handler: "queue", has_class: false },
    Kind { name: "actor-event", context: ContextKind::ActorEvent, handler: "actor", has_class: true },
    Kind { name: "workflow", context: ContextKind::Workflow, handler: "workflow", has_class: true },
];

/// New work for a Worker.
pub(super) struct NewWork {
    /// `None` for a visitor of the Worker's own listener.
    pub(super) principal: Option<Arc<Principal>>,
    pub(super) worker: Uid,
    /// The Version that was drawn before the body was read. It counts if it still has weight.
    pub(super) drawn: Option<Uid>,
    pub(super) kind: Kind,
    pub(super) class: Option<String>,
    pub(super) event: Bytes,
    /// The time of its arrival.
    pub(super) since: Instant,
    /// More variables for the environment of the program.
    pub(super) environment: Vec<(String, String)>,
}

/// Work that has a Version.
pub(super) enum Begun {
    Program(Started, Output, Awaited, Waiting),
    Server(Lease),
    Refused(Uid, Refusal),
}

impl HostThread {
    /// Accepts new work for a Worker. An error means that no Version was drawn.
    pub(super) fn begin(&mut self, mut work: NewWork) -> Result<Begun, Refusal> {
        if let (Some(principal), Some(space)) = (&work.principal, self.host.space(&work.worker)) {
            principal.uses(space)?;
        }

        let mut drawn = self.host.draw(&work.worker)?;
        if let Some(version) = work.drawn.take().filter(|version| self.host.has_weight(version)) {
            drawn.version = version;
        }
        let version = drawn.version.clone();
        Ok(self.begin_on(drawn, work).unwrap_or_else(|refusal| Begun::Refused(version, refusal)))
    }

    fn begin_on(&mut self, drawn: Drawn, work: NewWork) -> Result<Begun, Refusal> {
        let NewWork { worker, kind, class, event, since, mut environment, .. } = work;
        let class = self.handler(&drawn.version, kind, class)?;
        match self.servers.table.target(&drawn.version) {
            Target::Server(lease) => return Ok(Begun::Server(lease)),
            Target::Refused(_, refusal) => return Err(refusal),
            Target::Program(_) => self.make_room(&drawn.version)?,
        }

        environment.push(("SELVEDGE_KIND".to_owned(), kind.name.to_owned()));
        environment.push(("SELVEDGE_CLASS".to_owned(), class.unwrap_or_default()));
        let started = self.host.start(drawn, kind.context, &mut self.processes, |processes, context, version| {
            let result = processes.start_in(context, version, &event, &environment);
            if let Err(NotStarted(reason)) = &result {
                warn!(%worker, %context, %version, reason, "a request did not start");
                self.metrics.of(version).worked("failed");
            }
            result
        })?;

        let output = self.processes.output(&started.context);
        let output = output.ok_or_else(|| Refusal::new(Code::Internal, "what it writes cannot be read"))?;
        let awaited = Awaited::new(&output);
        let waiting = self.metrics.of(&started.version).waiting(since);
        Ok(Begun::Program(started, output, awaited, waiting))
    }

    /// Checks that a Version has room. Ended contexts count until a sweep, so one precedes the first refusal.
    fn make_room(&mut self, version: &Uid) -> Result<(), Refusal> {
        let mut room = self.host.has_room(version);
        if room.is_err() && self.full.insert(version.clone()) {
            self.sweep_now()?;
            room = self.host.has_room(version);
            if room.is_err() {
                warn!(%version, "it runs as many requests as it may: further ones are refused");
            }
        }
        if room.is_ok() {
            self.full.remove(version);
        }
        room
    }

    /// Refuses work for which a Version declares no handler, if it is known what it declares (WD-20). Returns the class:
    /// the one that the event names, or else the only one.
    fn handler(&self, version: &Uid, kind: Kind, class: Option<String>) -> Result<Option<String>, Refusal> {
        let Some(handlers) = self.processes.program(version).and_then(|program| program.handlers.as_ref()) else {
            return Ok(class);
        };

        let needed = class.as_ref().map_or(kind.handler.to_owned(), |class| format!("{} {class}", kind.handler));
        let classes = handlers.iter().filter_map(|it| it.strip_prefix(kind.handler)?.strip_prefix(' '));
        match (kind.has_class && class.is_none(), &classes.collect::<Vec<_>>()[..]) {
            (true, [only]) => Ok(Some((*only).to_owned())),
            (true, [_, ..]) => Ok(None),
            (false, _) if handlers.contains(&needed) => Ok(class),
            _ => Err(Refusal::new(Code::NotFound, format!("the Version `{version}` provides no `{needed}` handler"))),
        }
    }
}
