//! The worlds of a declaration, kept so that `selvedge mutants` can compare many changed forms of it with it.
//!
//! The declaration is explored once. For each changed form, [`ReachableRows::deciding_steps`] selects the steps worth
//! comparing, and [`ReachableRows::violated_rules`] evaluates the rules at the worlds and steps that the caller picks.
//!
//! The [cache key](super::keys) of a command is a *term*, an expression over the rows, whose value decides the result.
//! Say the key depends only on `count(...) > 0`, and in the changed form on `count(...) > 1`. Then three steps stand
//! for all of that command: the first with a count of 0, of 1, and of more.
//!
//! Worlds are numbered breadth first, and steps are listed in ascending order of world and command. So the first
//! listed step that differs is a nearest one. The lists are lazy, which saves the rest if a caller stops there.

use crate::limits::Limits;
use crate::progress::Watch;
use crate::rules::compiled::CompiledRules;
use crate::rules::{RuleId, rules_of};
use crate::search::related_rows::attempts::with_all_identities;
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::{Identities, RowKey};
use crate::search::related_rows::keys::{KeySettings, StutteringKey};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, Terms};
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::search::related_rows::{Purpose, RelatedRows};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, SystemState, WorldId};
use crate::step::Lockstep;
use crate::subject::{Interpreted, Opaque, Subject};
use crate::support::Instant;
use crate::task::Task;
use selvedge_report::slicing::Slicing;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, System};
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
    /// For each command, the first step with each value of its cache key; in the order of the worlds.
    first_steps: OnceLock<Vec<StepAt>>,
}

/// The values that a term about one command has had in the worlds so far.
struct SeenValues {
    command: usize,
    /// It has a leaf for each value, numbered in the order of discovery.
    diagram: DecisionDiagram,
    count: usize,
}

impl SeenValues {
    fn new(command: usize, terms: &Terms, term: GroundTerm) -> Self {
        Self { command, diagram: DecisionDiagram::new(terms, term), count: 0 }
    }

    /// Adds the value of the term in a world, and returns true if it is new.
    fn insert(&mut self, terms: &mut Terms, identities: &Identities, world: &Unpacked) -> bool {
        let is_new = self.diagram.insert(terms, identities, world) == self.count;
        if is_new {
            self.count += 1;
        }
        is_new
    }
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
    /// a cache of steps.
    #[must_use]
    pub fn explore(
        system_and_bound: (&Arc<System>, usize),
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
            late: vec![0; system.entities.len()].into(),
            symmetry: false,
            no_symmetry: true,
            slicing: Slicing::default(),
            threads,
            started: Instant::now(),
            watch: Arc::clone(watch),
        };

        with_all_identities(&task, |keys| Self::search(&task, keys))
    }

    /// Searches with these *identities*, the rows that can exist, such as `Seat[1]`. It goes on until all worlds are
    /// found or a limit is reached.
    fn search(task: &Task, keys: &BTreeSet<RowKey>) -> Result<Self, Unfit> {
        let mut search = RelatedRows::new(task, keys, Purpose::Worlds)?;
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

    /// Lists steps that stand for all, in the order of their worlds. `other` is the declaration with changed outcomes or
    /// moves. If its interpreter differs from this one in some step, it differs in a listed step of the same command,
    /// from the same or an earlier world.
    ///
    /// That is so because a command's cache key decides its reply and its changes. The list has the first step for each
    /// pair of a key in this declaration and a key in the other.
    pub fn deciding_steps(&self, other: &System) -> impl Iterator<Item = StepAt> {
        let of_original_keys = self.first_steps.get_or_init(|| self.first_with_each_key());
        merge_sorted(of_original_keys.iter().copied(), self.first_with_each_key_pair(other))
    }

    /// Lists the first step with each value of each command's key in this declaration.
    fn first_with_each_key(&self) -> Vec<StepAt> {
        let mut terms = Terms::new();
        let mut tracked = Vec::new();
        for command in 0..self.task.commands.len() {
            let key = self.key(&self.task.system, &mut terms, command);
            tracked.push(SeenValues::new(command, &terms, key));
        }
        self.first_with_each_value(terms, tracked).collect()
    }

    /// Lists the first step with each pair of values of a command's keys in both declarations. It leaves out commands
    /// whose keys are the same term, because their pairs distinguish no more than one key.
    fn first_with_each_key_pair(&self, changed: &System) -> impl Iterator<Item = StepAt> {
        let mut terms = Terms::new();
        let mut tracked = Vec::new();
        for command in 0..self.task.commands.len() {
            let original_key = self.key(&self.task.system, &mut terms, command);
            let changed_key = self.key(changed, &mut terms, command);
            if original_key != changed_key {
                let pair = terms.apply(GroundOp::Tuple, &[original_key, changed_key]);
                tracked.push(SeenValues::new(command, &terms, pair));
            }
        }
        self.first_with_each_value(terms, tracked)
    }

    fn key(&self, system: &System, terms: &mut Terms, command: usize) -> GroundTerm {
        let settings = KeySettings { task: &self.task, rules: &self.rules, stuttering: StutteringKey::WholeRow };
        Grounder::new(system, &self.identities, terms).command_key(settings, command)
    }

    /// Goes through the complete levels, and lists a step wherever the term of a tracked command has a new value.
    fn first_with_each_value(&self, mut terms: Terms, mut tracked: Vec<SeenValues>) -> impl Iterator<Item = StepAt> {
        let end = if tracked.is_empty() { 0 } else { self.levels.last().map_or(0, |level| level.end) };
        let mut world = self.identities.unpack(&[]);
        (0..end).flat_map(move |id| {
            self.identities.unpack_into(self.worlds.get(id), &mut world);
            let mut steps = Vec::new();
            for values in &mut tracked {
                if values.insert(&mut terms, &self.identities, &world) {
                    steps.push((id, values.command));
                }
            }
            steps
        })
    }

    /// Evaluates these worlds and steps of another subject, and the worlds after the steps. Returns the names of the rules
    /// that they violate, in the order of a check.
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
