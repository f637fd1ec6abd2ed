//! Divides the host's open files among the servers, so that no rollout lowers the capacity of a server that runs.

use rustix::process::{Resource, Rlimit, getrlimit, setrlimit};
use selvedge_model::worker_deployment::Uid;
use std::collections::{BTreeMap, BTreeSet};
use tracing::warn;

/// The most requests that one server may have at once.
const MAX_REQUESTS: usize = 4_096;

/// The connections to the client and to the server.
const FILES_PER_REQUEST: usize = 2;

/// The limit that the host gives itself. Programs inherit it, and some visit every possible file when they start, so
/// the hard limit, which can be a billion, would be too much.
const WANTED_FILES: u64 = 65_536;

/// Raises the soft limit of open files, and warns if it is too low even for a single server.
pub(crate) fn raise_file_limit() {
    let limit = getrlimit(Resource::Nofile);
    let wanted = limit.maximum.map_or(WANTED_FILES, |hard| hard.min(WANTED_FILES));
    if limit.current.is_some_and(|soft| soft < wanted)
        && let Err(error) = setrlimit(Resource::Nofile, Rlimit { current: Some(wanted), ..limit })
    {
        warn!(%error, "the limit of open files cannot be raised");
    }

    let files = file_limit();
    let requests = share_of(files / FILES_PER_REQUEST);
    if requests < MAX_REQUESTS {
        warn!(files, requests, "the limit of open files leaves a server few requests at once: raise `ulimit -Hn`");
    }
}

fn file_limit() -> usize {
    getrlimit(Resource::Nofile).current.and_then(|files| usize::try_from(files).ok()).unwrap_or(usize::MAX)
}

/// The requests that a server takes of those that are left. The other half is for later servers, programs and the API.
fn share_of(left: usize) -> usize {
    (left / 2).clamp(1, MAX_REQUESTS)
}

/// The Versions whose servers are in use, the earliest first. One keeps its place while its server starts again.
#[derive(Default)]
pub(super) struct Seniority(Vec<Uid>);

impl Seniority {
    /// Forgets the Versions that are not in use, and appends the new ones in their order.
    pub(super) fn follow(&mut self, in_use: &[&Uid]) {
        self.0.retain(|version| in_use.contains(&version));
        for &version in in_use {
            if !self.0.contains(version) {
                self.0.push(version.clone());
            }
        }
    }

    /// The requests that each Version in use may have at once. `workers` has the Worker of every server, used or not.
    pub(super) fn capacities(&self, workers: &BTreeMap<&Uid, &Uid>) -> Vec<(&Uid, usize)> {
        let count = workers.values().collect::<BTreeSet<_>>().len();
        let of_each_worker = file_limit() / FILES_PER_REQUEST / count.max(1);

        let mut left = BTreeMap::new();
        let mut capacities = Vec::new();
        for version in &self.0 {
            let left = left.entry(workers.get(version)).or_insert(of_each_worker);
            let capacity = share_of(*left);
            *left = left.saturating_sub(capacity);
            capacities.push((version, capacity));
        }
        capacities
    }
}
