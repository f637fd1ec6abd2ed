//! Outcomes that a bound cannot reach because their rows exist in every world.
//!
//! The declaration has to answer commands to rows that do not exist. If a bound starts with all its rows, and no
//! command deletes them, such an answer cannot be reached there, and its absence from the coverage says nothing.
//!
//! For example, a bound starts with `Jug[1]` and `Jug[2]`, which are all its keys. These rows are *permanent*, so the
//! outcome `unknown when absent => reject ...` of a command on `Jug` is not demanded there.

use selvedge_spec::interpret::{Scope, World, first_rows, inputs};
use selvedge_spec::ir::{Bound, Command, CommandId, Effect, EntityId, Expr, Outcome, Root, Start, System};

/// A bound with one of its first worlds. Each of them has all permanent rows.
struct BoundStart<'a> {
    system: &'a System,
    bound: &'a Bound,
    world: World,
}

/// The entities whose rows of the bound exist in every world.
#[derive(Default)]
pub struct PermanentRows<'a> {
    /// `None` if no rows are permanent.
    start: Option<BoundStart<'a>>,
    /// For each entity, true if its rows are permanent.
    entities: Vec<bool>,
}

impl<'a> PermanentRows<'a> {
    /// Finds the entities whose rows are permanent in a bound.
    #[must_use]
    pub fn new(system: &'a System, bound: &'a Bound) -> Self {
        let entities: Vec<_> =
            (0..system.entities.len()).map(|index| has_permanent_rows(system, bound, EntityId(index))).collect();
        match bound.start.first() {
            Some(start) if entities.contains(&true) => {
                Self { start: Some(BoundStart { system, bound, world: one_world_of(system, start) }), entities }
            }
            _ => Self::default(),
        }
    }

    /// Returns true if the rows of an entity exist in every world.
    pub(super) fn contain(&self, entity: EntityId) -> bool {
        self.entities.get(entity.0).is_some_and(|exists| *exists)
    }

    /// Returns true if the guard of an outcome needs a row to be absent that never is.
    pub(super) fn rule_out(&self, id: CommandId, command: &Command, outcome: &Outcome) -> bool {
        outcome.guard.as_ref().is_some_and(|guard| self.is_always(guard, false, id, command))
    }

    /// Returns true if a condition has this value whatever else the rows are.
    fn is_always(&self, condition: &Expr, value: bool, id: CommandId, command: &Command) -> bool {
        match condition {
            // `Exists(row, true)` says that the row is there, and `Exists(row, false)` that it is absent.
            Expr::Exists(Root::Row, exists) => self.contain(command.entity) && *exists == value,
            // A lookup can also use a key that the bound does not have.
            Expr::Exists(Root::Other(lookup), exists) => {
                let row_exists = Expr::Exists(Root::Other(lookup.clone()), true);
                *exists == value && self.contain(lookup.entity) && self.holds_for_every_input(&row_exists, id, command)
            }
            Expr::Not(inner) => self.is_always(inner, !value, id, command),
            // A true conjunction and a false disjunction need all parts. Otherwise one part decides.
            Expr::All(parts) if value => parts.iter().all(|part| self.is_always(part, value, id, command)),
            Expr::Any(parts) if !value => parts.iter().all(|part| self.is_always(part, value, id, command)),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().any(|part| self.is_always(part, value, id, command)),
            _ => false,
        }
    }

    /// Returns true if the lookup in `row_exists` finds a row for every input of the bound. One first world can show
    /// that only if the key depends on the input alone, and the input does not come from a message. In doubt the result
    /// is false, and the outcome stays required.
    fn holds_for_every_input(&self, row_exists: &Expr, id: CommandId, command: &Command) -> bool {
        let Some(BoundStart { system, bound, world }) = &self.start else { return false };
        let mut reads_rows = false;
        row_exists.visit_paths(&mut |path| reads_rows |= !matches!(path.root, Root::Input | Root::Key(..)));
        if reads_rows || command.from.is_some() {
            return false;
        }

        inputs(bound, id)
            .all(|input| matches!(Scope::guard(system, world, command, &input, None).holds(row_exists), Ok(true)))
    }
}

/// Returns true if each first world has a row of an entity for every key of the bound, and no command deletes one.
fn has_permanent_rows(system: &System, bound: &Bound, entity: EntityId) -> bool {
    let mut row_counts = bound.start.iter().map(|start| start.rows.iter().filter(|row| row.entity == entity).count());
    !bound.start.is_empty()
        && row_counts.all(|count| count == bound.keys[entity.0].len())
        && !system.changes().any(|change| change.entity == entity && matches!(change.effect, Effect::Delete))
}

/// Returns one world of a `start`, which may have thousands.
fn one_world_of(system: &System, start: &Start) -> World {
    let mut world = World::empty(system);
    for first in &start.rows {
        if let Some(row) = first_rows(first).into_iter().next() {
            world.put(first.entity, row);
        }
    }
    world
}
