//! Lists the first step with each value of a command's cache key.
//!
//! Say that the key depends only on `count(...) > 0`, and in a changed declaration on `count(...) > 1`. Then three
//! steps stand for all of that command: the first with a count of 0, of 1, and of more.
//!
//! All lists are in ascending order of world and command.

use super::{ReachableRows, StepAt};
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::ground::Grounder;
use crate::search::related_rows::identities::Identities;
use crate::search::related_rows::keys::{KeySettings, StutteringKey};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, Terms};
use selvedge_spec::ir::System;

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

impl ReachableRows {
    /// Lists the first step with each value of each command's key in this declaration.
    pub(super) fn first_with_each_key(&self) -> Vec<StepAt> {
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
    pub(super) fn first_with_each_key_pair(&self, changed: &System) -> impl Iterator<Item = StepAt> {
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

    /// Returns the key of a command. It has the whole addressed row, even if the step changes nothing.
    fn key(&self, system: &System, terms: &mut Terms, command: usize) -> GroundTerm {
        let settings = KeySettings { task: &self.task, rules: &self.rules, stuttering: StutteringKey::WholeRow };
        Grounder::new(system, &self.identities, terms).command_key(settings, command)
    }

    /// Goes through the worlds, and lists a step wherever the term of a tracked command has a new value.
    fn first_with_each_value(&self, mut terms: Terms, mut tracked: Vec<SeenValues>) -> impl Iterator<Item = StepAt> {
        // A level has all worlds at one depth. If a limit ended the search, the worlds of a partial one are left out.
        let end_of_levels = self.levels.last().map_or(0, |level| level.end);
        let end = if tracked.is_empty() { 0 } else { end_of_levels };

        // This is a buffer, into which each world is unpacked.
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
}
