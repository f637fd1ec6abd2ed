//! Computes a step once for all shapes that agree in the rows which it can read or change.
//!
//! The *parts* of a shape are its rows, its timers with a delay, and its commands in flight.
//!
//! The parts that a step can read or change are a shape of their own, the step's *footprint*. The branches of the
//! footprint are computed as any others, and then *lifted*: their variables get the numbers that they have in the whole
//! shape, and the other parts stay as they are.
//!
//! For example, a command that reads only `Hold[2]` has that row as its footprint, whatever `Hold[1]` contains.
//!
//! That is sound only if [`related_entities`] misses nothing. A footprint that is too large merely saves less work.

mod lifting;

use super::branch::{Branch, BranchResult};
use super::guard::Guard;
use super::input::ModelInput;
use super::shape::ShapeId;
use super::shapes::{PartId, ShapePart, Shapes};
use crate::entity_reads::EntityReads;
use crate::support::fast_map::Map;
use crate::task::Task;
use lifting::Lifting;
use selvedge_spec::ir::{Command, EntityId, RelatedChange, RuleBody, System};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The footprints of a model's commands.
///
/// A *command of the bound* is a declared command with values for its inputs, such as `Pay` for `Hold[2]`. Each `index`
/// in this file is a position in their list, `Task::commands`.
pub(super) struct StepCache {
    /// For each declared command, its [`related_entities`]. Its footprint has all their rows, and the addressed row.
    entities: Vec<BTreeSet<EntityId>>,
    /// For each command of the bound and each part so far, true if the part is in the footprint.
    is_inside: Vec<Vec<bool>>,
    /// The branches of each command of the bound in each of its footprints.
    branches: Map<(usize, ShapeId), Rc<[Rc<Branch>]>>,
    /// A buffer for a list of parts, which saves an allocation in each call.
    parts: Vec<PartId>,
}

impl StepCache {
    pub(super) fn new(input: &ModelInput<'_>) -> Self {
        let task = input.task;
        Self {
            entities: task.system.commands.iter().map(|command| related_entities(task, command)).collect(),
            is_inside: vec![Vec::new(); input.task.commands.len()],
            branches: Map::default(),
            parts: Vec::new(),
        }
    }

    /// Returns the footprint of the command with this index, in a shape without commands in flight.
    pub(super) fn footprint(
        &mut self,
        input: &ModelInput<'_>,
        shapes: &mut Shapes,
        whole: ShapeId,
        index: usize,
    ) -> ShapeId {
        let (id, _) = input.task.commands[index];
        let is_inside = &mut self.is_inside[index];
        // Parts are numbered in the order of their discovery, so those since the last call come at the end.
        let new_parts = &shapes.parts()[is_inside.len()..];
        is_inside.extend(new_parts.iter().map(|part| is_in_footprint(input, index, &self.entities[id.0], part)));

        self.parts.clear();
        self.parts.extend(shapes.parts_of(whole).iter().filter(|part| is_inside[**part as usize]));
        shapes.number_parts(&input.task.system, &self.parts)
    }

    /// Returns the branches of the command with this index in a footprint, and computes them at the first call.
    pub(super) fn branches_or_insert_with(
        &mut self,
        index: usize,
        footprint: ShapeId,
        compute: impl FnOnce() -> Vec<Rc<Branch>>,
    ) -> Rc<[Rc<Branch>]> {
        Rc::clone(self.branches.entry((index, footprint)).or_insert_with(|| compute().into()))
    }

    /// Returns the guard and the result that a branch of a footprint has in the whole shape.
    pub(super) fn lift(
        &mut self,
        system: &System,
        shapes: &mut Shapes,
        footprint: ShapeId,
        whole: ShapeId,
        branch: &Branch,
    ) -> (Guard, BranchResult) {
        let lifting = Lifting { footprint: Rc::clone(shapes.get(footprint)), whole: Rc::clone(shapes.get(whole)) };
        let BranchResult { outcome, arrival, shifted, is_clamped, observations, conditions, declined } = &branch.result;

        let arrival = arrival.as_ref().map(|arrival| {
            let whole_after = self.replace_parts(system, shapes, whole, footprint, arrival.shape);
            lifting.arrival(arrival, shapes, whole_after)
        });
        let result = BranchResult {
            arrival,
            shifted: shifted.iter().map(|instant| lifting.offset(*instant)).collect(),
            // The other fields hold only identifiers, truth values and texts, so they have no variables to translate.
            outcome: *outcome,
            is_clamped: *is_clamped,
            observations: observations.clone(),
            conditions: conditions.clone(),
            declined: declined.clone(),
        };
        (lifting.guard(&branch.guard), result)
    }

    /// Returns the shape `whole` with the parts of the shape `new` in place of those of the shape `old`.
    fn replace_parts(
        &mut self,
        system: &System,
        shapes: &mut Shapes,
        whole: ShapeId,
        old: ShapeId,
        new: ShapeId,
    ) -> ShapeId {
        let old_parts = shapes.parts_of(old);
        self.parts.clear();
        self.parts.extend(shapes.parts_of(whole).iter().filter(|part| !old_parts.contains(part)));
        self.parts.extend(shapes.parts_of(new));
        self.parts.sort_unstable();
        shapes.number_parts(system, &self.parts)
    }
}

/// Returns true if a part of a shape is in the footprint of the command with this index, given its
/// [`related_entities`].
fn is_in_footprint(input: &ModelInput<'_>, index: usize, related: &BTreeSet<EntityId>, part: &ShapePart) -> bool {
    let (entity, key) = match part {
        ShapePart::Row(entity, row) => (*entity, &row.key),
        ShapePart::DueSince(timer) => {
            let timer = &input.timers[*timer];
            // A delivery with a delay is a timer too. It is due while its message is *owed*: waits, and no other holds
            // it back. Any step can change that.
            let delivers_message = input.command(timer.index).inbox.is_some();
            if delivers_message {
                return true;
            }
            (timer.entity, timer.key)
        }
        ShapePart::InFlight(_) => return true,
    };

    let command = input.command(index);
    let (_, values) = &input.task.commands[index];
    related.contains(&entity) || (entity == command.entity && values.0[command.key_input].as_ref() == Some(key))
}

/// Lists the entities in which a command or a rule over its steps may read or change a row that it does not address.
///
/// The list follows the parts of `SymbolicStep::execute`:
///
/// | the step | entities |
/// |---|---|
/// | chooses an outcome, and computes its values and targets | those that any outcome reads (`EntityReads`) |
/// | changes rows | those of each `also` |
/// | evaluates the rules over steps | those that any such rule reads |
/// | decides which messages are owed | the hidden ones, whose rows are the messages |
/// | computes the deadlines of the touched rows | none, because a `due` clause reads only its own row |
/// | excuses a timer that the bound never sends, if the run ends | those that the `until` of the bound reads |
fn related_entities(task: &Task, command: &Command) -> BTreeSet<EntityId> {
    let system = &task.system;
    let mut related = EntityReads::default();
    for outcome in &command.outcomes {
        related.outcome(outcome);
        related.0.extend(outcome.also.iter().map(RelatedChange::entity));
    }

    for rule in &system.rules {
        if let RuleBody::Step(body) = &rule.body {
            related.expr(&body.condition);
        }
    }

    if let Some(end) = system.end_of_runs(task.bound) {
        related.expr(end);
    }

    related.0.extend((0..system.entities.len()).map(EntityId).filter(|entity| system.is_hidden(*entity)));
    related.0
}
