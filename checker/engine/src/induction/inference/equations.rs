//! Guesses equations and limits from the observed rows of an entity, and adds them to its table.
//!
//! Most conclusions of a table come from templates. Those of this file are computed from the rows: if all of them
//! satisfy `total == paid + open`, that equation becomes a conclusion.
//!
//! Some further ones are speculative:
//!
//! | kind | example |
//! |---|---|
//! | a half of an equation, which survives a counter that saturates | `total <= paid + open` |
//! | an equation with the product of an amount and a counter | `total == dose * count` |
//! | a relation of counters that wrap around, as in a ring buffer | `(tail - head) % 65536 <= 256` |
//! | an extreme of the runs | `retries <= 5` |

use super::observations::TimedWorld;
use super::polyhedra;
use super::table::ClauseTable;
use crate::support::fast_map::Set;
use selvedge_smt::guesses::templates::{Guesses, Vocabulary};
use selvedge_smt::guesses::{equations, rings};
use selvedge_spec::interpret::Scope;
use selvedge_spec::ir::{EntityId, Expr, System};

/// The kinds of speculative conclusions that are worth their cost.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Speculation {
    /// Halves, rings, and the products whose factors one outcome uses.
    Plain,
    /// Also further products, inequalities from the commands, and equations that hold in only some of the rows.
    Wide,
    /// Also the extremes of the runs, which mean something only if the runs have been to the boundaries.
    WideWithExtremes,
}

pub(super) struct EquationGuesser<'a> {
    pub(super) system: &'a System,
    /// For each entity, the terms of which its guesses are made.
    pub(super) vocabularies: Vec<Vocabulary<'a>>,
    pub(super) speculation: Speculation,
}

impl EquationGuesser<'_> {
    /// Adds all kinds of conclusions to the table of an entity. `reached` has the worlds of the runs.
    pub(super) fn guess_all(&self, entity: EntityId, table: &mut ClauseTable<'_>, reached: &[TimedWorld]) {
        let vocabulary = &self.vocabularies[entity.0];
        let rows_by_state = table.scopes();
        let mut guessed = self.equations(vocabulary, &rows_by_state, |_product| true);

        guessed.speculative.extend(rings::guess(vocabulary, &rows_by_state));
        if self.is_wide() {
            guessed.speculative.extend(polyhedra::inequalities(self.system, entity));
            for subset in table.subsets_for_equations() {
                guessed.speculative.extend(equations::of_own_numbers(vocabulary, subset));
            }
        }
        if self.speculation == Speculation::WideWithExtremes {
            guessed.speculative.extend(vocabulary.extremes(&self.reached_rows(entity, reached)));
        }
        guessed.add_to(table);
    }

    /// Adds conclusions to the table of an entity after an equation has `failed`. The table may have gained rows since
    /// the last guesses, and a longer equation may hold in all of them.
    pub(super) fn guess_after_failure(
        &self,
        entity: EntityId,
        table: &mut ClauseTable<'_>,
        reached: &[TimedWorld],
        failed: &Expr,
    ) {
        // The speculative kinds are costly, so they are all guessed again only while they have yielded nothing.
        if !table.has_speculative_conclusions() {
            self.guess_all(entity, table, reached);
            return;
        }

        // Only the products of the failed equation are tried again. A factor may have had the same value in all runs,
        // and another in the world that has refuted the equation.
        let is_in_failed = |product: &Expr| failed.contains(|part| part == product);
        let guessed = self.equations(&self.vocabularies[entity.0], &table.scopes(), is_in_failed);
        guessed.add_to(table);
    }

    /// Guesses the linear equations of some rows, their halves, and the equations with a wanted product.
    fn equations(
        &self,
        vocabulary: &Vocabulary<'_>,
        rows_by_state: &[Vec<Scope<'_>>],
        is_wanted_product: impl Fn(&Expr) -> bool,
    ) -> Conclusions {
        let mut linear = Guesses::default();
        equations::guess_for_rows(vocabulary, &self.vocabularies, rows_by_state, &|_term| true, &mut linear);

        let mut speculative: Vec<_> = linear.list.iter().flat_map(equations::halves).collect();
        for product in vocabulary.products(self.is_wide()).iter().filter(|product| is_wanted_product(product)) {
            speculative.extend(vocabulary.equations_with(product, rows_by_state));
        }
        Conclusions { likely: linear.list, speculative }
    }

    /// Lists all different rows of the runs by state. A table has only a sample, which may lack the extreme ones.
    fn reached_rows<'w>(&'w self, entity: EntityId, reached: &'w [TimedWorld]) -> Vec<Vec<Scope<'w>>> {
        let mut states = vec![Vec::new(); self.system.entity(entity).states.len()];
        let mut seen = Set::default();
        for (world, _) in reached {
            for row in world.rows(entity).filter(|row| seen.insert((row.state, &row.fields))) {
                states[row.state.0].push(Scope::world(self.system, world).with_bound_row(entity, row));
            }
        }
        states
    }

    pub(super) fn is_wide(&self) -> bool {
        self.speculation != Speculation::Plain
    }
}

/// New conclusions for a table.
struct Conclusions {
    likely: Vec<Expr>,
    speculative: Vec<Expr>,
}

impl Conclusions {
    fn add_to(self, table: &mut ClauseTable<'_>) {
        self.likely.into_iter().for_each(|conclusion| table.add_conclusion(conclusion));
        self.speculative.into_iter().for_each(|conclusion| table.add_speculative_conclusion(conclusion));
    }
}
