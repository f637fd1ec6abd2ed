//! Computes a step once for all shapes that agree in the rows which it can read or change.
//!
//! These rows and their timers are a shape of their own, the step's *footprint*. Its branches are computed as any
//! others, and then *lifted*: their variables get the numbers that they have in the whole shape, and the other rows
//! stay as they are.
//!
//! That is sound only if [`related_entities`] misses nothing. A footprint that is too large merely saves less work.

use super::branch::{Arrival, Branch, BranchResult};
use super::cases::{Guard, Unknown};
use super::input::ModelInput;
use super::linear::Linear;
use super::shape::{PartId, ShapeId, ShapePart, Shapes};
use super::zone::{Constraint, FIRST_SLOT, Offset, Variable};
use crate::entity_reads::EntityReads;
use crate::support::fast_map::Map;
use selvedge_spec::ir::{Command, EntityId, RelatedChange, RuleBody, System};
use std::collections::BTreeSet;
use std::rc::Rc;

/// The footprints of a model's commands.
pub(super) struct StepCache {
    /// For each declared command, the entities all of whose rows are in its footprint. So is the addressed row.
    entities: Vec<BTreeSet<EntityId>>,
    /// For each command of the bound and each part so far, true if the part is in the footprint.
    is_inside: Vec<Vec<bool>>,
    /// The branches of each command of the bound in each of its footprints.
    pub(super) branches: Map<(usize, ShapeId), Rc<[Rc<Branch>]>>,
    /// A buffer for a list of parts, which saves an allocation in each call.
    parts: Vec<PartId>,
}

impl StepCache {
    pub(super) fn new(input: &ModelInput<'_>) -> Self {
        let system = &input.task.system;
        Self {
            entities: system.commands.iter().map(|command| related_entities(system, command)).collect(),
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
        let (id, values) = &input.task.commands[index];
        let command = input.command(index);
        let has_row = |entity: EntityId, key| {
            self.entities[id.0].contains(&entity)
                || (entity, Some(key)) == (command.entity, values.0[command.key_input].as_ref())
        };

        let is_inside = &mut self.is_inside[index];
        is_inside.extend(shapes.parts()[is_inside.len()..].iter().map(|part| match part {
            ShapePart::Row(entity, row) => has_row(*entity, &row.key),
            // Each step decides anew which messages are owed.
            ShapePart::DueSince(timer) => {
                let timer = &input.timers[*timer];
                has_row(timer.entity, timer.key) || input.command(timer.index).inbox.is_some()
            }
            ShapePart::Flights(_) => true,
        }));

        self.parts.clear();
        self.parts.extend(shapes.parts_of(whole).iter().filter(|part| is_inside[**part as usize]));
        shapes.number_parts(&input.task.system, &self.parts)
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
        let small = Rc::clone(shapes.get(footprint));
        let large = Rc::clone(shapes.get(whole));
        let in_whole = |slot| large.variable(slot).expect("a shape has the slots of its parts");
        // The variables are `ZERO` and `NOW`, then the slots, and then the unknowns.
        let variable = |own: Variable| {
            if own < FIRST_SLOT {
                own
            } else if own < small.size() {
                in_whole(small.slots[own - FIRST_SLOT])
            } else {
                own - small.size() + large.size()
            }
        };
        let offset = |own: &Offset| Offset { variable: variable(own.variable), by: own.by };

        let arrival = branch.result.arrival.as_ref().map(|own| {
            let before = shapes.parts_of(footprint);
            self.parts.clear();
            self.parts.extend(shapes.parts_of(whole).iter().filter(|part| !before.contains(part)));
            self.parts.extend(shapes.parts_of(own.shape));
            self.parts.sort_unstable();
            let shape = shapes.number_parts(system, &self.parts);

            let stored = shapes.get(shape).slots.iter().map(|slot| match shapes.get(own.shape).variable(*slot) {
                Some(written) => offset(&own.values[written]),
                None => in_whole(*slot).into(),
            });
            let values = own.values[..FIRST_SLOT].iter().copied().chain(stored).collect();
            Arrival { shape, values, changes_row: own.changes_row, former_commands: None }
        });

        let result = BranchResult {
            arrival,
            shifted: branch.result.shifted.iter().map(offset).collect(),
            observations: branch.result.observations.clone(),
            conditions: branch.result.conditions.clone(),
            declined: branch.result.declined.clone(),
            ..branch.result
        };
        (renumbered(&branch.guard, &variable), result)
    }
}

fn renumbered(guard: &Guard, variable: &dyn Fn(Variable) -> Variable) -> Guard {
    let offset = |own: &Offset| Offset { variable: variable(own.variable), by: own.by };
    let sum = |own: &Linear| own.substituted(|own| Linear::variable(variable(own)));

    let unknowns = guard.unknowns.iter().map(|unknown| match unknown {
        Unknown::Reading(skew) => Unknown::Reading(*skew),
        Unknown::Months { from, count } => Unknown::Months { from: offset(from), count: *count },
        Unknown::Next { from, period, clock } => {
            Unknown::Next { from: offset(from), period: *period, clock: variable(*clock) }
        }
        Unknown::Sum(own) => Unknown::Sum(sum(own)),
        Unknown::Nonlinear(operator, left, right) => Unknown::Nonlinear(*operator, sum(left), sum(right)),
    });
    let constraints =
        guard.constraints.iter().map(|own| Constraint { left: variable(own.left), right: variable(own.right), ..*own });
    Guard { unknowns: unknowns.collect(), constraints: constraints.collect() }
}

/// Lists the entities in which a command or a rule over its steps may read or change a row that it does not address.
fn related_entities(system: &System, command: &Command) -> BTreeSet<EntityId> {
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

    related.0.extend((0..system.entities.len()).map(EntityId).filter(|entity| system.is_hidden(*entity)));
    related.0
}
