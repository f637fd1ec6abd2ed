//! The parts of a session that concern time: timed steps, and the search in a system with time.
//!
//! A *timed step* is a wait, or a command whose clock is off by a *skew*. There are too many to list. So a session
//! accepts each that the `delay` and `skew` of its bound allow, but offers only a few. Every step that
//! [`Session::timed_steps`] offers must pass [`Session::is_timed_step`], or a path with it would end early.

use super::search::MAX_SLOW_WORLDS;
use super::{SearchResult, Session};
use crate::rules::{RuleId, RuleResult};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, SystemState, world_id};
use crate::step::Lockstep;
use crate::support::Instant;
use crate::task::Task;
use crate::zones::{self, Shortcuts};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{LoweredSystem, Rule, RuleBody, RuleKind, RuleOrigin};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The number of instants ahead until which a session offers to wait.
const OFFERED_WAITS: usize = 4;

/// The wait that is offered even if it changes nothing, in milliseconds.
const SHORT_WAIT: i64 = 1_000;

impl Session {
    /// Returns true if a step is a wait or has a skew, and the bound allows it in this world.
    pub(super) fn is_timed_step(&self, world: &SystemState, steps_taken: usize, action: Action) -> bool {
        matches!(action.way, Delivery::Wait(_) | Delivery::Skewed(_))
            && !self.must_choose_first_world(steps_taken)
            && self.task.system.uses_time()
            && Lockstep::new(&self.task).assumptions_allow(world, action)
    }

    /// Lists the timed steps to offer in a world: waits, and then each command with its greatest skews. There are none
    /// if the rows of the world cannot be read.
    pub(super) fn timed_steps(&self, world: &SystemState, steps_taken: usize) -> Vec<Action> {
        if !self.task.system.uses_time() || self.must_choose_first_world(steps_taken) {
            return Vec::new();
        }
        let Ok(observed) = self.task.subject.observe_at(&world.store, world.now()) else { return Vec::new() };

        let lockstep = Lockstep::new(&self.task);
        let mut steps = self.waits(&observed.rows, world.now(), lockstep.deadline(world));
        for command in &self.all_commands {
            let skew = lockstep.skew(*command);
            for ahead in [-skew, skew] {
                steps.push(Action::send(CommandIndex::new(*command), Delivery::Skewed(ahead)));
            }
        }

        // This drops the waits beyond the deadline, and the skews of 0.
        steps.retain(|action| lockstep.assumptions_allow(world, *action));
        steps
    }

    /// Lists waits, shortest first: a short one, those until the rows next behave differently, and the one until the
    /// `deadline` by which a timer must fire.
    fn waits(&self, rows: &World, now: i64, deadline: Option<i64>) -> Vec<Action> {
        let ahead = zones::turning_points(&self.task, rows).into_iter().filter(|instant| *instant > now);
        let mut ends: BTreeSet<i64> = ahead.take(OFFERED_WAITS).collect();
        ends.extend(deadline);
        ends.insert(now + SHORT_WAIT);
        ends.into_iter().map(|end| Action::wait(end - now)).collect()
    }

    /// Searches over zones for the nearest world or step that satisfies a condition. A search that fails is reported
    /// as incomplete.
    pub(super) fn nearest_in_time(&self, body: RuleBody) -> SearchResult {
        let Ok(explored) = zones::explore(&self.task_to_reach(body), Shortcuts::None) else {
            return SearchResult { path: None, looked_at: 0, is_complete: false, unevaluable: None, unread: 0 };
        };

        let only_rule = RuleId::declared(0);
        let rule_result = &explored.rule_results[only_rule.0];
        // `unevaluable` counts the worlds in which the condition has no value. A result keeps only one of them.
        let unevaluable = if rule_result.unevaluable.is_some() { Some((1, rule_result.detail.clone())) } else { None };
        SearchResult {
            path: self.path_to_example(rule_result),
            looked_at: usize::try_from(explored.worlds).unwrap_or(usize::MAX),
            is_complete: explored.stop.is_none(),
            unevaluable,
            // The worlds whose rows cannot be read are not counted here.
            unread: 0,
        }
    }

    /// Returns the session's task with one `reach` rule in place of the declared ones: zones search only for rules.
    fn task_to_reach(&self, body: RuleBody) -> Task {
        let mut system = LoweredSystem::clone(&self.task.system);
        let name = system.name.clone();
        system.rules = vec![Rule {
            name,
            docs: String::new(),
            origin: RuleOrigin::Declared,
            kind: RuleKind::Reach,
            within: Vec::new(),
            body,
        }];

        Task {
            system: Arc::new(system),
            // A search with time is slow, so the session's limit of worlds is capped.
            limits: self.limits(MAX_SLOW_WORLDS),
            started: Instant::now(),
            ..self.task.clone()
        }
    }

    /// Converts the example of a result to a path of the session, which may have to choose its first world.
    fn path_to_example(&self, rule_result: &RuleResult) -> Option<Vec<Action>> {
        let steps = rule_result.decided.as_ref()?;

        let mut path = Vec::new();
        if self.must_choose_first_world(0)
            && let Some(rows) = &rule_result.first
            && let Some(index) = self.first_world_with(rows)
        {
            path.push(Action::start_in(world_id(index)));
        }
        path.extend(steps.iter().map(|step| step.action));
        Some(path)
    }

    /// Returns the index of the first world that has these rows.
    fn first_world_with(&self, rows: &World) -> Option<usize> {
        let has_rows = |store| self.task.subject.observe(store).is_ok_and(|observed| observed.rows == *rows);
        self.task.first.iter().position(has_rows)
    }
}
