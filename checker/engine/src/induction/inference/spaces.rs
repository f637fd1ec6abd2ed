//! Holds the spaces of clauses, and builds the table of each when it is first needed.
//!
//! The first spaces come from *templates*, fixed patterns of guesses. Others come from a *weakest precondition*: what
//! must hold before a step so that a claim holds after it. If `Ship` requires only `Packed`, the rule "a shipped order
//! is paid" has the precondition "a packed order is paid".
//!
//! A table that is built late first observes the worlds that were added in the meantime. So no table misses a world
//! that has refuted a guess.

use super::equations::EquationGuesser;
use super::observations::TimedWorld;
use super::premises::Premises;
use super::table::{Clause, ClauseTable};
use selvedge_smt::guesses::clauses::ClauseSpace;
use selvedge_smt::guesses::templates::Vocabulary;
use selvedge_spec::ir::{EntityId, Expr};

/// The position of a space in [`ClauseSpaces`].
#[derive(Clone, Copy)]
pub(super) struct SpaceId(usize);

impl SpaceId {
    /// Returns the space over one row of an entity. These spaces come first, in the order of the entities.
    pub(super) fn of_entity(entity: EntityId) -> Self {
        Self(entity.0)
    }
}

pub(super) struct ClauseSpaces<'a> {
    guesser: EquationGuesser<'a>,
    spaces: Vec<LazyTable<'a>>,
    /// The worlds of the runs.
    reached: Vec<TimedWorld>,
    /// The worlds that `observe` has added to those of the runs, because they may refute guesses.
    added: Vec<TimedWorld>,
}

/// A space, with its table once a question has needed it.
struct LazyTable<'a> {
    space: ClauseSpace,
    table: Option<ClauseTable<'a>>,
    /// The number of weakest preconditions that lead from a rule to the space; `None` if it comes from templates.
    generation: Option<usize>,
}

impl<'a> ClauseSpaces<'a> {
    /// Takes the spaces from templates. They must begin with the space over one row for each vocabulary of the `guesser`.
    pub(super) fn new(guesser: EquationGuesser<'a>, spaces: Vec<ClauseSpace>, reached: Vec<TimedWorld>) -> Self {
        let spaces = spaces.into_iter().map(|space| LazyTable { space, table: None, generation: None }).collect();
        Self { guesser, spaces, reached, added: Vec::new() }
    }

    /// Adds a space that comes from a weakest precondition, unless it is known.
    pub(super) fn add_derived(&mut self, space: ClauseSpace, generation: usize) {
        if self.spaces.iter().all(|known| known.space != space) {
            self.spaces.push(LazyTable { space, table: None, generation: Some(generation) });
        }
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = SpaceId> + use<> {
        (0..self.spaces.len()).map(SpaceId)
    }

    pub(super) fn is_empty(&self) -> bool {
        self.spaces.is_empty()
    }

    /// Returns a space as it was added, without the conclusions that its table has gained.
    pub(super) fn space(&self, id: SpaceId) -> &ClauseSpace {
        &self.spaces[id.0].space
    }

    /// Returns the number of weakest preconditions that lead from a rule to a space; `None` if it comes from templates.
    pub(super) fn generation(&self, id: SpaceId) -> Option<usize> {
        self.spaces[id.0].generation
    }

    /// Returns, for each entity, the terms of which its guesses are made.
    pub(super) fn vocabularies(&self) -> &[Vocabulary<'a>] {
        &self.guesser.vocabularies
    }

    /// Returns the worlds of the runs.
    pub(super) fn reached(&self) -> &[TimedWorld] {
        &self.reached
    }

    /// Returns the table of a space. The first call builds it.
    pub(super) fn table(&mut self, id: SpaceId) -> &mut ClauseTable<'a> {
        let LazyTable { space, table, .. } = &mut self.spaces[id.0];
        table.get_or_insert_with(|| {
            let mut table = ClauseTable::new(self.guesser.system, space.clone(), &self.reached);
            self.added.iter().for_each(|world| table.observe(world));

            // Equations are guessed only for the space over one row of each entity.
            let is_space_of_entity = id.0 < self.guesser.vocabularies.len();
            if is_space_of_entity {
                self.guesser.guess_all(EntityId(id.0), &mut table, &self.reached);
            }
            table
        })
    }

    /// Guesses other equations for an entity after one has `failed`. A table that is not built yet needs none.
    pub(super) fn guess_after_failure(&mut self, entity: EntityId, failed: &Expr) {
        if let Some(LazyTable { table: Some(table), .. }) = self.spaces.get_mut(SpaceId::of_entity(entity).0) {
            self.guesser.guess_after_failure(entity, table, &self.reached, failed);
        }
    }

    /// Shows a further world to all tables, also to those that are built later.
    pub(super) fn observe(&mut self, world: TimedWorld) {
        for table in self.spaces.iter_mut().filter_map(|lazy| lazy.table.as_mut()) {
            table.observe(&world);
        }
        self.added.push(world);
    }

    /// Lists the clauses over one row of an entity that take their premises from a set, and have a wanted conclusion.
    /// It leaves out *speculative* conclusions: those that are tried only to exclude a world that the solver has shown.
    pub(super) fn clauses_of_entity(
        &mut self,
        entity: EntityId,
        premises: Premises,
        is_wanted: &dyn Fn(&Expr) -> bool,
    ) -> Vec<Clause> {
        let declared = self.guesser.system.entity(entity);
        let table = self.table(SpaceId::of_entity(entity));
        let mut clauses = Vec::new();
        for conclusion in 0..table.space.conclusions.len() {
            if is_wanted(&table.space.conclusions[conclusion]) && !table.is_speculative(conclusion) {
                clauses.extend(declared.state_ids().flat_map(|state| table.clauses(&[state], premises, conclusion)));
            }
        }
        clauses
    }
}
