//! Computes a step once for all shapes that agree in the rows which it can read or change.
//!
//! These rows and their timers are a shape of their own, the step's *footprint*. Its branches are computed as any
//! others, and then *lifted*: their variables get the numbers that they have in the whole shape, and the other rows
//! stay as they are.
//!
//! For example, a command that reads only `Hold[2]` has that row as its footprint, whatever `Hold[1]` contains. If each
//! hold stores one instant, lifting turns the variable 2 of its guards into the variable 3:
//!
//! ```text
//! variable    0      1     2                 3
//! footprint   ZERO   NOW   Hold[2].expires
//! whole       ZERO   NOW   Hold[1].expires   Hold[2].expires
//! ```
//!
//! That is sound only if [`related_entities`] misses nothing. A footprint that is too large merely saves less work.

use super::branch::{Arrival, Branch, BranchResult};
use super::cases::{Guard, Unknown};
use super::input::ModelInput;
use super::linear::LinearSum;
use super::shape::{PartId, Shape, ShapeId, ShapePart, Shapes, SlotId};
use super::zone::{Constraint, FIRST_SLOT, Offset, ZoneVariable};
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
        let (id, _) = input.task.commands[index];
        let is_inside = &mut self.is_inside[index];
        let new_parts = &shapes.parts()[is_inside.len()..];
        is_inside.extend(new_parts.iter().map(|part| is_in_footprint(input, index, &self.entities[id.0], part)));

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
        let lifting = Lifting { footprint: Rc::clone(shapes.get(footprint)), whole: Rc::clone(shapes.get(whole)) };

        let arrival = branch.result.arrival.as_ref().map(|cached| {
            let before = shapes.parts_of(footprint);
            self.parts.clear();
            self.parts.extend(shapes.parts_of(whole).iter().filter(|part| !before.contains(part)));
            self.parts.extend(shapes.parts_of(cached.shape));
            self.parts.sort_unstable();
            let shape = shapes.number_parts(system, &self.parts);

            let stored = shapes.get(shape).slots.iter().map(|slot| match shapes.get(cached.shape).variable(*slot) {
                Some(written) => lifting.offset(cached.values[written]),
                None => lifting.slot(*slot).into(),
            });
            let values = cached.values[..FIRST_SLOT].iter().copied().chain(stored).collect();
            Arrival { shape, values, changes_row: cached.changes_row, former_commands: None }
        });

        let result = BranchResult {
            arrival,
            shifted: branch.result.shifted.iter().map(|value| lifting.offset(*value)).collect(),
            observations: branch.result.observations.clone(),
            conditions: branch.result.conditions.clone(),
            declined: branch.result.declined.clone(),
            ..branch.result
        };
        (lifting.guard(&branch.guard), result)
    }
}

/// Returns true if a part of a shape is in the footprint of the command with this index, given its
/// [`related_entities`].
fn is_in_footprint(input: &ModelInput<'_>, index: usize, related: &BTreeSet<EntityId>, part: &ShapePart) -> bool {
    let (entity, key) = match part {
        ShapePart::Row(entity, row) => (*entity, &row.key),
        ShapePart::DueSince(timer) => {
            let timer = &input.timers[*timer];
            // Each step decides anew which messages are owed.
            if input.command(timer.index).inbox.is_some() {
                return true;
            }
            (timer.entity, timer.key)
        }
        ShapePart::Flights(_) => return true,
    };

    let command = input.command(index);
    let (_, values) = &input.task.commands[index];
    related.contains(&entity) || (entity == command.entity && values.0[command.key_input].as_ref() == Some(key))
}

/// Translates the variables of a footprint to those of the whole shape.
struct Lifting {
    footprint: Rc<Shape>,
    whole: Rc<Shape>,
}

impl Lifting {
    fn slot(&self, slot: SlotId) -> ZoneVariable {
        self.whole.variable(slot).expect("a shape has the slots of its parts")
    }

    fn variable(&self, variable: ZoneVariable) -> ZoneVariable {
        // The variables are `ZERO` and `NOW`, then the slots, and then the unknowns.
        if variable < FIRST_SLOT {
            variable
        } else if variable < self.footprint.size() {
            self.slot(self.footprint.slots[variable - FIRST_SLOT])
        } else {
            variable - self.footprint.size() + self.whole.size()
        }
    }

    fn offset(&self, offset: Offset) -> Offset {
        Offset { variable: self.variable(offset.variable), by: offset.by }
    }

    fn sum(&self, sum: &LinearSum) -> LinearSum {
        sum.substituted(|variable| LinearSum::variable(self.variable(variable)))
    }

    fn constraint(&self, Constraint { left, right, most }: Constraint) -> Constraint {
        Constraint { left: self.variable(left), right: self.variable(right), most }
    }

    fn unknown(&self, unknown: &Unknown) -> Unknown {
        match unknown {
            Unknown::Reading(skew) => Unknown::Reading(*skew),
            Unknown::Months { from, count } => Unknown::Months { from: self.offset(*from), count: *count },
            Unknown::Next { from, period, clock } => {
                Unknown::Next { from: self.offset(*from), period: *period, clock: self.variable(*clock) }
            }
            Unknown::Sum(sum) => Unknown::Sum(self.sum(sum)),
            Unknown::Nonlinear(operator, left, right) => Unknown::Nonlinear(*operator, self.sum(left), self.sum(right)),
        }
    }

    fn guard(&self, guard: &Guard) -> Guard {
        Guard {
            unknowns: guard.unknowns.iter().map(|unknown| self.unknown(unknown)).collect(),
            constraints: guard.constraints.iter().map(|constraint| self.constraint(*constraint)).collect(),
        }
    }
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
