//! The worlds of a declaration, kept so that many changed forms of it can be compared with it.

use crate::limits::Limits;
use crate::progress::Watch;
use crate::rules::compiled::CompiledRules;
use crate::rules::{RuleId, rules_of};
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::Identities;
use crate::search::related_rows::terms::{Term, Terms};
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::search::related_rows::{RelatedRows, with_all_identities};
use crate::search::{Lockstep, Slicing};
use crate::state_graph::{Action, Delivery, SystemState, WorldId, world_id};
use crate::subject::{Interpreted, Opaque, Subject};
use crate::task::Task;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, System};
use std::ops::Range;
use std::sync::{Arc, OnceLock};
use std::time::Instant;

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

impl ReachableRows {
    /// Explores the bound with this index and these commands. Returns `None` if the system does not fit the search with
    /// a cache of steps.
    #[must_use]
    pub fn explore(
        (system, bound): (&Arc<System>, usize),
        commands: &Arc<[(CommandId, Input)]>,
        limits: Limits,
        threads: usize,
        watch: &Arc<Watch>,
    ) -> Option<Self> {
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

        with_all_identities(&task, |keys| {
            let mut search = RelatedRows::new(&task, keys)?;
            search.keeps_edges = false;
            let mut levels = vec![search.level.clone()];
            while search.stop.is_none() && search.visit_next_batch()? {
                let next = search.level.end..search.worlds.len();
                if search.expanded == next.start && !next.is_empty() {
                    levels.push(next);
                }
            }

            let executor = search.cache.answers.executor;
            Ok(Self {
                task: task.clone(),
                rules: executor.rules,
                identities: executor.identities,
                worlds: search.worlds,
                levels,
                is_complete: search.stop.is_none(),
                first_steps: OnceLock::new(),
            })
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
        let commands = 0..self.task.commands.len();
        let first_steps = self.first_steps.get_or_init(|| {
            let mut terms = Terms::new();
            let keys = commands.clone().map(|command| (command, self.key(&self.task.system, &mut terms, command)));
            let keys = keys.collect();
            self.first_with_each_value(terms, keys).collect()
        });
        let (mut terms, mut changed) = (Terms::new(), Vec::new());
        for command in commands {
            let keys = [&self.task.system, other].map(|system| self.key(system, &mut terms, command));
            if keys[0] != keys[1] {
                changed.push((command, Grounder::new(other, &self.identities, &mut terms).tuple(&keys)));
            }
        }
        let mut known = first_steps.iter().copied().peekable();
        let mut more = self.first_with_each_value(terms, changed).peekable();
        std::iter::from_fn(move || match (known.peek(), more.peek()) {
            (Some(one), Some(other)) if one > other => more.next(),
            _ => known.next().or_else(|| more.next()),
        })
    }

    fn key(&self, system: &System, terms: &mut Terms, command: usize) -> Term {
        Grounder::new(system, &self.identities, terms).command_key(&self.task, &self.rules, command)
    }

    /// Lists, for each of some commands with a term, the first world with each value of that term.
    fn first_with_each_value(&self, mut terms: Terms, keys: Vec<(usize, Term)>) -> impl Iterator<Item = StepAt> {
        let end = self.levels.last().filter(|_| !keys.is_empty()).map_or(0, |level| level.end);
        let diagrams = keys.into_iter().map(|(command, key)| (command, DecisionDiagram::new(&terms, key), 0));
        let mut diagrams: Vec<_> = diagrams.collect();
        let mut world = self.identities.unpack(&[]);
        (0..end).flat_map(move |id| {
            self.identities.unpack_into(self.worlds.get(id), &mut world);
            let mut steps = Vec::new();
            for (command, diagram, leaves) in &mut diagrams {
                if diagram.insert(&mut terms, &self.identities, &world) == *leaves {
                    *leaves += 1;
                    steps.push((id, *command));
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
        let lockstep = Lockstep::new(&Task { subject: subject.clone(), watch: Arc::default(), ..self.task.clone() });
        let places = worlds.iter().map(|id| (*id, None)).chain(steps.iter().map(|(id, command)| (*id, Some(*command))));
        for (id, command) in places {
            let Some(world) = subject.restore(&self.rows(id)).map(SystemState::idle) else { continue };
            lockstep.start_at(&world);
            if let Some(command) = command {
                let _ = lockstep.step(&world, Action { command: world_id(command), way: Delivery::AtOnce });
            }
        }
        let (graph, _) = lockstep.finish();
        let names = rules_of(&self.task.system);
        self.rules.violations(&graph).map(|(RuleId(index), _)| names[index].name.clone()).collect()
    }
}
