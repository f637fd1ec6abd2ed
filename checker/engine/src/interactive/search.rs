//! Search for the nearest world that satisfies a condition.
//!
//! The session first tries [`nearest`], which is fast because it caches the results of steps. That search declines some
//! systems. The session then *walks*: it lists the reachable worlds breadth-first, in stages of growing size, and keeps
//! each list for later conditions.

use super::Session;
use crate::limits::Limits;
use crate::rules::RuleId;
use crate::search::related_rows::SearchResult;
use crate::search::{Goal, nearest};
use crate::state_graph::{Action, ActionExt, SystemState, Witness, world_id};
use crate::step::Lockstep;
use crate::support::Instant;
use crate::task::Task;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, System};
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

/// The worlds that a walk has found, nearest first, each with its shortest path.
#[derive(Debug)]
pub(super) struct ReachableWorlds {
    worlds: Vec<VisitedWorld>,
    /// The world or step that decides each declared rule.
    witnesses: Vec<Option<Witness>>,
    /// True if the first step of a path chooses a first world.
    has_choice: bool,
    is_complete: bool,
}

/// One world; `rows` is `None` if they cannot be read.
#[derive(Debug)]
struct VisitedWorld {
    rows: Option<Arc<World>>,
    /// The number of the world before it, and the step from there; `None` for a first world.
    parent: Option<(u32, Action)>,
}

/// Limits of the search: a person waits for the result.
pub(super) const LIMITS: Limits = Limits {
    depth: None,
    worlds: Some(10_000_000),
    time: Some(Duration::from_secs(30)),
    bytes: Some(1 << 30),
    fail_fast: false,
};

/// The maximum number of worlds of a walk, and of a search in a system with time.
pub(super) const MAX_SLOW_WORLDS: usize = 300_000;

/// The numbers of worlds after which a walk looks for its answer. Most answers are near, and need only the first stage.
pub(super) const STAGES: [usize; 4] = [1_000, 8_000, 64_000, MAX_SLOW_WORLDS];

impl Session {
    /// Searches with the cache of steps if that is possible, and otherwise walks.
    pub(super) fn search(&self, goal: Goal<'_>) -> SearchResult {
        nearest(&Task { started: Instant::now(), ..self.task.clone() }, goal).unwrap_or_else(|| self.walk(goal))
    }

    /// Returns the limits of the session, with at most this many worlds.
    pub(super) fn limits(&self, most: usize) -> Limits {
        Limits { worlds: self.task.limits.worlds.map(|limit| limit.min(most)), ..self.task.limits }
    }

    /// Looks at more and more worlds without a cache, until there is an answer or a limit is reached.
    fn walk(&self, goal: Goal<'_>) -> SearchResult {
        let mut stage = 0;
        loop {
            let most = STAGES[stage];
            let limits = self.limits(most);
            let explore = || ReachableWorlds::explore(&Task { limits, ..self.task.clone() }, &self.all_commands);
            let reachable = self.walks[stage].get_or_init(explore);
            let found = match goal {
                Goal::World(condition) => reachable.nearest(&self.task.system, condition),
                Goal::Rule(rule) => reachable.nearest_example(rule),
            };

            let has_met_other_limit = reachable.worlds.len() < most;
            let is_last_stage = stage + 1 == STAGES.len();
            if found.path.is_some() || found.is_complete || has_met_other_limit || is_last_stage {
                return found;
            }
            stage += 1;
        }
    }
}

impl ReachableWorlds {
    /// Explores breadth-first until there are no new worlds or the task's limits are reached. Time counts from this
    /// call.
    pub(super) fn explore(task: &Task, commands: &[usize]) -> Self {
        let lockstep = Lockstep::new(&Task { started: Instant::now(), ..task.clone() });
        let first: Vec<Arc<SystemState>> = task.first_states().map(Arc::new).collect();
        first.iter().for_each(|world| lockstep.start_at(world));

        // `Lockstep` numbers worlds in the order of their discovery, so these numbers index `parents`.
        let mut parents = vec![None; first.len()];
        let mut queue: VecDeque<(u32, Arc<SystemState>)> = (0..).zip(first).collect();
        while let Some((number, world)) = queue.pop_front() {
            if !lockstep.may_expand(&world) {
                continue;
            }
            for action in lockstep.actions(&world, commands) {
                if let Some(landed) = lockstep.step_from(number, &world, action).filter(|landed| landed.is_new) {
                    parents.push(Some((number, action)));
                    queue.push_back((landed.number, landed.world));
                }
            }
        }

        let (graph, stop) = lockstep.finish();
        let known = (0u32..).zip(parents).map(|(number, parent)| VisitedWorld { rows: graph.rows(number), parent });
        let witnesses =
            (0..task.system.rules.len()).map(|rule| graph.record(RuleId::declared(rule).0).decided).collect();
        Self { worlds: known.collect(), witnesses, has_choice: task.first.len() > 1, is_complete: stop.is_none() }
    }

    pub(super) fn nearest(&self, system: &System, condition: &Expr) -> SearchResult {
        let mut found =
            SearchResult { path: None, looked_at: 0, is_complete: self.is_complete, unevaluable: None, unread: 0 };
        for (number, world) in self.worlds.iter().enumerate() {
            found.looked_at += 1;
            let Some(rows) = &world.rows else {
                found.unread += 1;
                continue;
            };
            match Scope::world(system, rows).holds(condition) {
                Ok(true) => {
                    found.path = Some(self.path(number));
                    break;
                }
                Ok(false) => {}
                Err(error) => {
                    let (count, _) = found.unevaluable.get_or_insert_with(|| (0, error.to_string()));
                    *count += 1;
                }
            }
        }
        found
    }

    pub(super) fn nearest_example(&self, rule: usize) -> SearchResult {
        let witness = self.witnesses[rule];
        let path = witness.map(|witness| self.path(witness.world as usize).into_iter().chain(witness.action).collect());
        let looked_at = witness.map_or(self.worlds.len(), |witness| witness.world as usize + 1);
        SearchResult { path, looked_at, is_complete: self.is_complete, unevaluable: None, unread: 0 }
    }

    fn path(&self, world: usize) -> Vec<Action> {
        let mut path = Vec::new();
        let mut world = world;
        while let Some((parent, action)) = self.worlds[world].parent {
            path.push(action);
            world = parent as usize;
        }
        if self.has_choice {
            path.push(Action::start_in(world_id(world)));
        }
        path.reverse();
        path
    }
}

#[cfg(test)]
mod tests {
    use crate::declaration::Declaration;
    use crate::interactive::{DynSession, Session, SessionInput};
    use crate::search::{Goal, nearest};
    use crate::subject::Interpreted;
    use selvedge_spec::interpret;
    use selvedge_spec::ir::{Expr, RuleBody};
    use selvedge_tests::schedules::on_all;
    use std::sync::Arc;
    use std::time::{Duration, Instant};

    fn session(path: &str, text: &str) -> Session {
        let system = Declaration::parse(path, text, false).unwrap_or_else(|error| panic!("{}", error.message)).lowered;
        let bound = &system.bounds[0];
        let input = SessionInput {
            commands: interpret::commands(&system, bound).collect(),
            late: bound.late.clone().into(),
            first: interpret::first_worlds(&system, bound).into(),
            bound: None,
            system: Arc::clone(&system),
        };
        Session::new(&input, Interpreted::new(system, Arc::clone(&input.commands)))
    }

    fn loom_agent() -> Session {
        session("loom_agent.rs", selvedge_model::loom_agent::SOURCE)
    }

    /// The bound has several first worlds and commands in flight.
    #[test]
    fn the_search_with_a_cache_finds_what_the_walk_finds() {
        let text = "context small.lamps {
            entity Lamp { key number: Int; states initial Off, On; move light: Off -> On; move quench: On -> Off; }
            command Press(number: Int) on Lamp[number] {
                hung  when absent => create;
                lit   when in Off && Lamp[1] is some => move light;
                spent when in On  => move quench;
                dark  otherwise   => keep;
            }
            bound two { Lamp: 2; Lamp.late: 1; start { Lamp[2] in {Off, On} } }
            reach both: count(lamp in Lamp: lamp in On) == 2;
            reach at_once: Lamp[2] in On;
            reach none: count(lamp in Lamp) == 3;
            reach quenched: step of Lamp: before in On && after in Off && after.number == 1;
        }";
        on_all(move || {
            let session = session("lamps.life", text);
            for (index, rule) in session.task.system.rules.iter().enumerate() {
                let condition =
                    if let RuleBody::World(condition) = &rule.body { Some(Goal::World(condition)) } else { None };
                for goal in condition.into_iter().chain([Goal::Rule(index)]) {
                    let cached = nearest(&session.task, goal).expect("it fits");
                    let walked = session.walk(goal);
                    assert_eq!((&cached.path, cached.looked_at), (&walked.path, walked.looked_at), "{goal:?}");
                    assert_eq!(
                        (cached.path.is_none(), cached.is_complete || cached.path.is_some()),
                        (index == 2, true)
                    );
                }
            }
        });
    }

    /// The time limit counts from the start of the search, not from the start of the session.
    #[test]
    fn a_search_respects_its_time_limit_and_reports_completeness() {
        on_all(|| {
            let never = Expr::NEVER;
            let mut patient = loom_agent();
            patient.task.started = Instant::now().checked_sub(Duration::from_mins(1)).expect("a clock that runs");
            let found = patient.nearest(&never);
            assert_eq!((found.looked_at, found.is_complete), (227, true));
            let mut hasty = loom_agent();
            hasty.task.limits.worlds = Some(5);
            let found = hasty.nearest(&never);
            assert!(found.looked_at < 227 && !found.is_complete, "{found:?}");
        });
    }
}
