//! The worlds of a declaration, kept so that `selvedge mutants` can compare many changed forms of it with it.
//!
//! The declaration is explored once. For each changed form, [`ReachableRows::deciding_steps`] selects the steps worth
//! comparing, and [`ReachableRows::violated_rules`] evaluates the rules at the worlds and steps that the caller picks.
//!
//! Worlds are numbered breadth first, and steps are listed in ascending order of world and command. So the first
//! listed step that differs is a nearest one. The lists are lazy, which saves the rest if a caller stops there.

mod first_steps;

use crate::limits::Limits;
use crate::progress::Watch;
use crate::rules::compiled::CompiledRules;
use crate::rules::{RuleId, rules_of};
use crate::search::related_rows::attempts::with_all_identities;
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::identities::{Identities, RowKey};
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::search::related_rows::{RelatedRows, WantedResult};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, SystemState, WorldId};
use crate::step::Lockstep;
use crate::subject::{Interpreted, Opaque, Subject};
use crate::support::Instant;
use crate::task::Task;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, LoweredSystem, System};
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// A step, as the world before it and the index of its command in the bound.
pub type StepAt = (WorldId, usize);

/// The worlds that the interpreter reaches within a bound without commands in flight, nearest first.
#[derive(Debug)]
pub struct ReachableRows {
    task: Task,
    rules: Arc<CompiledRules>,
    identities: Identities,
    worlds: VisitedWorlds,
    levels: Vec<Range<WorldId>>,
    is_complete: bool,
    /// For each command, the first step with each value of its *cache key*; in the order of the worlds. That key is an
    /// expression over the rows, such as `count(...) > 0`, whose value decides the result of the command.
    first_steps: OnceLock<Vec<StepAt>>,
}

/// Merges two ascending lists. A step that is in both comes twice.
fn merge_sorted(
    left: impl Iterator<Item = StepAt>,
    right: impl Iterator<Item = StepAt>,
) -> impl Iterator<Item = StepAt> {
    let mut left = left.peekable();
    let mut right = right.peekable();
    std::iter::from_fn(move || match (left.peek(), right.peek()) {
        (Some(of_left), Some(of_right)) if of_right < of_left => right.next(),
        (Some(_), _) => left.next(),
        (None, _) => right.next(),
    })
}

impl ReachableRows {
    /// Explores the bound with this index and these commands. Returns `None` if the system does not fit the search with
    /// a cache of steps, as one with time never does.
    #[must_use]
    pub fn explore(
        system_and_bound: (&Arc<LoweredSystem>, usize),
        commands: &Arc<[(CommandId, Input)]>,
        limits: Limits,
        threads: usize,
        watch: &Arc<Watch>,
    ) -> Option<Self> {
        let (system, bound) = system_and_bound;
        if system.uses_time() {
            return None;
        }

        let subject = Opaque::new(Interpreted::new(Arc::clone(system), Arc::clone(commands)));
        let task = Task {
            system: Arc::clone(system),
            commands: Arc::clone(commands),
            first: subject.first_worlds(system, system.bounds.get(bound)?).ok()?,
            subject,
            limits,
            bound,
            // No command is in flight.
            late: vec![0; system.entities.len()].into(),
            // Symmetry reduction is not asked for, and a large search may not turn it on by itself.
            symmetry: false,
            no_symmetry: true,
            threads,
            started: Instant::now(),
            watch: Arc::clone(watch),
        };

        with_all_identities(&task, |possible_rows| Self::search(&task, possible_rows))
    }

    /// Searches with these *identities*, the rows that can exist, such as `Seat[1]`. It goes on until all worlds are
    /// found or a limit is reached.
    fn search(task: &Task, possible_rows: &BTreeSet<RowKey>) -> Result<Self, Unfit> {
        let mut search = RelatedRows::new(task, possible_rows, WantedResult::Worlds)?;
        let mut levels = vec![search.level.clone()];
        while search.stop.is_none() && search.visit_next_batch()? {
            // The next level is complete once every world of the current one is expanded.
            let is_level_expanded = search.expanded == search.level.end;
            let next_level = search.level.end..search.worlds.len();
            if is_level_expanded && !next_level.is_empty() {
                levels.push(next_level);
            }
        }

        let Executor { rules, identities, .. } = search.cache.answers.executor;
        Ok(Self {
            task: task.clone(),
            rules,
            identities,
            worlds: search.worlds,
            levels,
            is_complete: search.stop.is_none(),
            first_steps: OnceLock::new(),
        })
    }

    /// Returns the worlds at each depth. A depth of which a limit has left out some worlds is missing.
    #[must_use]
    pub fn levels(&self) -> &[Range<WorldId>] {
        &self.levels
    }

    /// Returns true if the levels contain all reachable worlds.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.is_complete
    }

    /// Returns the rows of a world.
    #[must_use]
    pub fn rows(&self, id: WorldId) -> World {
        self.identities.rows(&self.task.system, &self.identities.unpack(self.worlds.get(id)))
    }

    /// Lists steps that stand for all, in the order of their worlds. `other` is the declaration with changed outcomes
    /// or moves. If its interpreter differs from this one in some step, it differs in a listed step of the same
    /// command, from the same or an earlier world.
    ///
    /// That is so because the value of a command's cache key decides its reply and its changes. The list has the first
    /// step for each pair of such values in the two declarations.
    pub fn deciding_steps(&self, other: &System) -> impl Iterator<Item = StepAt> {
        let of_original_keys = self.first_steps.get_or_init(|| self.first_with_each_key());
        merge_sorted(of_original_keys.iter().copied(), self.first_with_each_key_pair(other))
    }

    /// Evaluates these worlds and steps of another subject, and the worlds after the steps. Returns the names of the
    /// rules that they violate, in the order of a check.
    #[must_use]
    pub fn violated_rules(&self, subject: impl Subject, worlds: &[WorldId], steps: &[StepAt]) -> Vec<String> {
        let subject = Opaque::new(subject);
        let lockstep = Lockstep::new(&Task { subject, watch: Arc::default(), ..self.task.clone() });

        for &id in worlds {
            self.evaluate_world(&lockstep, id);
        }
        for &(id, command) in steps {
            if let Some(world) = self.evaluate_world(&lockstep, id) {
                lockstep.step(&world, Action::send(CommandIndex::new(command), Delivery::AtOnce));
            }
        }

        let (graph, _) = lockstep.finish();
        let names = rules_of(&self.task.system);
        self.rules.violations(&graph).map(|(RuleId(index), _)| names[index].name.clone()).collect()
    }

    /// Loads a world into the subject of `lockstep`, and evaluates the rules there; `None` if the subject refuses it.
    fn evaluate_world(&self, lockstep: &Lockstep, id: WorldId) -> Option<SystemState> {
        let world = SystemState::idle(lockstep.subject.restore(&self.rows(id))?);
        lockstep.start_at(&world);
        Some(world)
    }
}
