//! The places at which values occur, and the scope that says which place a path means.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::ir::{CommandId, EntityId, ErrorId, EventId, Expr, OutcomeId, Path, PathRoots, Root, Slot, Step};
#[cfg(feature = "checks")]
use crate::places::{PlaceId, ValuePlaces};

/// The kind of record in which a place lies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Holder {
    /// Any row of an entity. The first step is a [`Step::Slot`].
    Row(EntityId),
    /// The inputs of a command. The first step is a [`Step::Input`].
    Inputs(CommandId),
    /// The parameters of a view, which `input` names outside commands. The first step is a [`Step::Input`].
    Parameters,
    /// The payload of an event, as the rows of an entity emit or receive it. The first step is a [`Step::Field`].
    Event(EventId, EntityId),
    /// The payload of the error that one outcome reports. The first step is a [`Step::Field`].
    Error(ErrorId, CommandId, OutcomeId),
}

/// A key, a field or an input, or a part of one. It is a path that means the same in every scope.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// The start.
    pub holder: Holder,
    /// The steps from there. [`Step::Element`] leads from a list to its elements.
    pub steps: Vec<Step>,
}

impl Place {
    /// The place that one step into a holder leads to.
    #[must_use]
    pub fn new(holder: Holder, step: Step) -> Self {
        Self { holder, steps: vec![step] }
    }

    /// The key of an entity.
    #[must_use]
    pub fn key(entity: EntityId) -> Self {
        Self::new(Holder::Row(entity), Step::Slot(Slot::Key))
    }

    /// The part of this place that further steps lead to.
    pub(super) fn part(&self, steps: &[Step]) -> Self {
        Self { holder: self.holder, steps: [&self.steps, steps].concat() }
    }

    /// Finds this place among those that proofs number. These lack states, elements, parameters and errors.
    #[cfg(feature = "checks")]
    #[must_use]
    pub fn id(&self, places: &ValuePlaces<'_>) -> Option<PlaceId> {
        // The first place of the record whose fields the next step selects from.
        let mut first = match self.holder {
            Holder::Row(entity) => places.key(entity),
            Holder::Inputs(command) => places.commands[command.0].start,
            Holder::Event(event, _) => places.events[event.0].start,
            Holder::Parameters | Holder::Error(..) => return None,
        };

        let mut place = first;
        for step in &self.steps {
            place = match *step {
                Step::Slot(Slot::Key) => first,
                Step::Slot(Slot::Field(field)) => places.sibling(first, field.0 + 1),
                Step::Input(index) | Step::Field(index) => places.sibling(first, index),
                Step::Slot(Slot::State) | Step::Element => return None,
            };
            first = place.plus(1);
        }
        Some(place)
    }
}

/// The meaning of the paths at some position in a declaration.
#[derive(Clone)]
pub struct FlowScope<'a> {
    /// The entities of the rows.
    pub roots: PathRoots,
    inputs: Holder,
    /// The lists whose elements are bound, outermost first.
    lists: Vec<BoundList<'a>>,
}

/// A list whose elements are bound.
#[derive(Clone)]
struct BoundList<'a> {
    place: Place,
    /// The expression that binds them.
    expr: &'a Expr,
    /// The number of rows that are bound outside that expression.
    bound_rows: usize,
}

impl<'a> FlowScope<'a> {
    /// Creates the scope outside all quantifiers, with the entity of `self` and the command of `input`.
    #[must_use]
    pub fn new(entity: Option<EntityId>, command: Option<CommandId>) -> Self {
        let inputs = command.map_or(Holder::Parameters, Holder::Inputs);
        Self { roots: PathRoots::new(entity, command), inputs, lists: Vec::new() }
    }

    /// Binds another row, as a quantifier does. `None` binds nothing.
    #[must_use]
    pub fn bind(&self, entity: impl Into<Option<EntityId>>) -> Self {
        Self { roots: self.roots.bind(entity), inputs: self.inputs, lists: self.lists.clone() }
    }

    /// Binds the elements of a list, as the expression over them does.
    #[must_use]
    pub fn bind_elements(&self, expr: &'a Expr, list: &Path) -> Self {
        let mut inner = self.clone();
        inner.lists.push(BoundList { place: self.place(list), expr, bound_rows: self.roots.bound.len() });
        inner
    }

    /// Returns the place at which a path ends.
    #[must_use]
    pub fn place(&self, path: &Path) -> Place {
        let holder = match &path.root {
            Root::Element(depth) => return self.lists[*depth].place.part(&path.steps),
            Root::Input => self.inputs,
            Root::Row | Root::Before | Root::After | Root::Basis | Root::Bound(_) | Root::Other(_) | Root::Key(..) => {
                Holder::Row(self.roots.entity_of(&path.root))
            }
        };
        Place { holder, steps: path.steps.clone() }
    }

    /// Returns the outermost expression over a list around this scope, with the entities of the rows bound outside it.
    #[must_use]
    pub fn outermost_list(&self) -> Option<(&'a Expr, &[EntityId])> {
        self.lists.first().map(|list| (list.expr, &self.roots.bound[..list.bound_rows]))
    }
}
