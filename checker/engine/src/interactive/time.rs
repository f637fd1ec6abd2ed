//! The steps of a session that concern time: waits, and commands whose clock is off.

use super::search::MAX_SLOW_WORLDS;
use super::{SearchResult, Session};
use crate::rules::RuleId;
use crate::search::Lockstep;
use crate::state_graph::{Action, Delivery, SystemState, world_id};
use crate::task::Task;
use crate::zones::{self, Shortcuts};
use selvedge_spec::ir::{Rule, RuleBody, RuleKind, System};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Instant;

/// The number of instants ahead until which a session offers to wait.
const OFFERED_WAITS: usize = 4;

impl Session {
    /// Returns true if a step after `count` others is a wait or has a skew, and the assumptions allow it.
    pub(super) fn is_timed_step(&self, world: &SystemState, count: usize, act: Action) -> bool {
        matches!(act.way, Delivery::Wait(_) | Delivery::Skewed(_))
            && !self.is_choice(count)
            && self.task.system.uses_time()
            && Lockstep::new(&self.task).assumptions_allow(world, act)
    }

    /// Lists such steps that are worth offering: to wait a second, until something changes, or as long as possible;
    /// and each command with its greatest skews.
    pub(super) fn timed_steps(&self, world: &SystemState, count: usize) -> Vec<Action> {
        let now = world.now();
        let observed = self.task.system.uses_time().then(|| self.task.subject.observe_at(&world.store, now));
        let Some(Ok(observed)) = observed else { return Vec::new() };
        let lockstep = Lockstep::new(&self.task);
        let ahead = zones::turning_points(&self.task, &observed.rows).into_iter().filter(|instant| *instant > now);
        let ends: BTreeSet<i64> =
            ahead.take(OFFERED_WAITS).chain(lockstep.deadline(world)).chain([now + 1_000]).collect();
        let skewed = self.all.iter().flat_map(|command| {
            let skew = lockstep.skew(*command);
            [-skew, skew].map(|ahead| Action { command: world_id(*command), way: Delivery::Skewed(ahead) })
        });
        let steps = ends.into_iter().map(|end| Action::wait(end - now)).chain(skewed);
        steps.filter(|act| !self.is_choice(count) && lockstep.assumptions_allow(world, *act)).collect()
    }

    /// Searches over zones for the nearest world or step that satisfies a condition.
    pub(super) fn nearest_in_time(&self, body: RuleBody) -> SearchResult {
        let mut system = System::clone(&self.task.system);
        let name = system.name.clone();
        system.rules = vec![Rule { name, docs: String::new(), kind: RuleKind::Reach, within: Vec::new(), body }];
        let task = Task {
            system: Arc::new(system),
            limits: self.limits(MAX_SLOW_WORLDS),
            started: Instant::now(),
            ..self.task.clone()
        };
        let mut found = SearchResult { path: None, looked_at: 0, is_complete: false, meaningless: None, unread: 0 };
        let Ok(explored) = zones::explore(&task, Shortcuts::None) else { return found };
        let ruling = &explored.rulings[RuleId::declared(0).0];
        found.looked_at = usize::try_from(explored.worlds).unwrap_or(usize::MAX);
        found.is_complete = explored.stop.is_none();
        found.meaningless = ruling.meaningless.as_ref().map(|_| (1, ruling.detail.clone()));
        found.path = ruling.decided.as_ref().map(|path| {
            let is_start =
                |store| task.subject.observe(store).is_ok_and(|it| Some(&it.rows) == ruling.first.as_deref());
            let start = task.first.iter().position(is_start).filter(|_| self.is_choice(0));
            let start = start.map(|index| Action { command: world_id(index), way: Delivery::Start });
            start.into_iter().chain(path.iter().map(|step| step.act)).collect()
        });
        found
    }
}
