//! The allocations with servers, in a form from which any thread can draw.

use super::upstream::{Lease, Upstream};
use crate::{Code, Principal, Refusal, Selection};
use selvedge_model::worker_deployment::Uid;
use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock};

/// The current [`Routes`]. A request takes its lease under the lock, so a server gets no further request once routes
/// without it are published (WD-50).
#[derive(Clone, Default)]
pub(crate) struct Table(Arc<RwLock<Routes>>);

#[derive(Default)]
pub(super) struct Routes {
    /// The Space and the allocation of each Worker that has weight on a server.
    pub(super) workers: BTreeMap<Uid, (String, Selection)>,
    /// Each server with weight, or the reason why it is not ready.
    pub(super) servers: BTreeMap<Uid, Result<Arc<Upstream>, String>>,
}

/// The result of a draw.
pub(crate) enum Target {
    Server(Lease),
    /// This Version cannot take the request, and no other one gets it (WD-20).
    Refused(Uid, Refusal),
    /// The thread of the host has to start a program. It draws the Version itself if there is none yet.
    Program(Option<Uid>),
}

impl Table {
    pub(super) fn publish(&self, routes: Routes) {
        *self.0.write().unwrap_or_else(PoisonError::into_inner) = routes;
    }

    /// Draws the Version for a request. A visitor of the Worker's own listener is no principal.
    pub(crate) fn draw(&self, worker: &Uid, principal: Option<&Principal>) -> Result<Target, Refusal> {
        let routes = self.0.read().unwrap_or_else(PoisonError::into_inner);
        let Some((space, selection)) = routes.workers.get(worker) else { return Ok(Target::Program(None)) };
        principal.map_or(Ok(()), |principal| principal.uses(space))?;
        Ok(routes.target(selection.at(fastrand::u16(..10_000))))
    }

    /// The target for a Version that is already drawn.
    pub(crate) fn target(&self, version: &Uid) -> Target {
        self.0.read().unwrap_or_else(PoisonError::into_inner).target(version)
    }
}

impl Routes {
    fn target(&self, version: &Uid) -> Target {
        let refusal = match self.servers.get(version) {
            None => return Target::Program(Some(version.clone())),
            Some(Ok(upstream)) => match upstream.lease() {
                Some(lease) => return Target::Server(lease),
                None => crate::capacity::full(version),
            },
            Some(Err(reason)) => {
                Refusal::new(Code::Unavailable, format!("the Version `{version}` cannot take it: {reason}"))
            }
        };
        Target::Refused(version.clone(), refusal)
    }
}
