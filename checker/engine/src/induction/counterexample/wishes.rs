//! Makes the solver's counterexample to an induction plausible and easy to read.
//!
//! The counterexample is a world, and a step from it that breaks a claim. A *wish* is a formula that it should satisfy,
//! such as "this balance is between 0 and 3". A wish is given up if no counterexample fulfils both it and the more
//! important wishes that remain. Each wish has a number, by which a question switches it on.

use super::QUESTION_WORK;
use crate::induction::assumptions::{assert_if, assume_if};
use crate::induction::claims::{InductiveClaim, StepId};
use crate::induction::session::SmtSession;
use crate::induction::solver::{SolverAnswer, SolverError};
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::paths::same_tenants;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::signature::RowFunction;
use selvedge_smt::encoding::{between, has_value};
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, ValueSort};

const NANOS_PER_MILLI: i128 = 1_000_000;

/// Leaves the solver with a model that fulfils as many wishes as it can: the `likely` claims, and then simple values.
/// Those claims have no proof, so they are only wishes. The solver must have received the script, and found it
/// satisfiable.
pub(super) fn simplify(
    session: &mut SmtSession<'_>,
    script: &mut SmtScript<'_>,
    step: StepId,
    likely: &[&InductiveClaim<'_>],
) -> Result<(), SolverError> {
    let mut wishes = write_wishes(script, step, likely);
    session.add(script)?;

    loop {
        match session.check_numbered(&wishes, QUESTION_WORK)? {
            SolverAnswer::Sat => return Ok(()),
            SolverAnswer::Unknown => break,
            SolverAnswer::Unsat => {
                let Some(position) = wish_to_give_up(session, &wishes)? else { break };
                wishes.remove(position);
            }
        }
    }

    // The caller needs some model, so ask again without wishes.
    session.renew(QUESTION_WORK);
    session.check(&[], QUESTION_WORK).map(drop)
}

/// Finds the position of the first wish that conflicts with those before it, after the solver has refuted them all
/// together. Returns `None` if the solver gives up.
///
/// Say the unsat core is {1, 4}. A core need not be minimal, so the next question has only the wishes before 4. If these
/// can be fulfilled, the result is wish 4. Otherwise their core leads to an earlier one.
fn wish_to_give_up(session: &mut SmtSession<'_>, wishes: &[usize]) -> Result<Option<usize>, SolverError> {
    loop {
        let core = session.core()?;
        let Some(last) = wishes.iter().rposition(|wish| core.contains(wish)) else { return Ok(None) };
        match session.check_numbered(&wishes[..last], QUESTION_WORK)? {
            SolverAnswer::Sat => return Ok(Some(last)),
            SolverAnswer::Unknown => return Ok(None),
            SolverAnswer::Unsat => {}
        }
    }
}

/// Writes the wishes into a script, and returns their numbers, the most important first.
fn write_wishes(script: &mut SmtScript<'_>, step: StepId, likely: &[&InductiveClaim<'_>]) -> Vec<usize> {
    assume_if(script, likely.iter().copied().enumerate());

    let formulas = SimpleValues::of(script, step).by_importance();
    for (index, formula) in formulas.iter().enumerate() {
        assert_if(script, likely.len() + index, formula);
    }
    (0..likely.len() + formulas.len()).collect()
}

/// The term for the value of a key, a field or an input.
type PlaceTerm = (PlaceId, String);

/// The wishes for simple values, by kind.
#[derive(Default)]
struct SimpleValues {
    /// The input and each row belong to one tenant.
    unmixed_tenants: Vec<String>,
    /// That tenant is the same everywhere.
    single_tenant: Vec<String>,
    absent_rows: Vec<String>,
    /// The clock is at its start, and each number within 100 of zero.
    small: Vec<String>,
    /// Each number is between 0 and 3, and each instant is the start of the clock.
    smallest: Vec<String>,
    empty_lists: Vec<String>,
}

impl SimpleValues {
    fn of(script: &mut SmtScript<'_>, step: StepId) -> Self {
        let (command, _) = step;
        let mut wishes = Self::default();

        let mut values = script.worlds.input_values(command);
        wishes.unmixed_tenants.extend(same_tenants(script.places, &values));
        // `named` has the keys that the script mentions.
        for (entity, keys) in script.worlds.domain.named.clone().iter().enumerate() {
            for key in keys {
                values.extend(wishes.add_row(script, EntityId(entity), key));
            }
        }

        wishes.add_values(script, &values);
        wishes
    }

    fn by_importance(self) -> Vec<String> {
        [self.unmixed_tenants, self.single_tenant, self.absent_rows, self.small, self.smallest, self.empty_lists]
            .concat()
    }

    /// Adds the wishes for the row with a key as a whole, and returns its values.
    fn add_row(&mut self, script: &mut SmtScript<'_>, entity: EntityId, key: &str) -> Vec<PlaceTerm> {
        let exists = script.read(entity, RowFunction::Exists, key, Moment::Before);
        self.absent_rows.push(has_value(exists, false));

        let mut values = Vec::new();
        for place in script.places.entities[entity.0].iter() {
            values.push((place, script.read(entity, RowFunction::At(place), key, Moment::Before)));
            if script.worlds.signature.is_list(place) {
                let length = script.read(entity, RowFunction::Length(place), key, Moment::Before);
                self.empty_lists.push(between(&length, (0, 0)));
            }
        }
        self.unmixed_tenants.extend(same_tenants(script.places, &values));
        values
    }

    /// Adds the wishes for the clock, and for each of some values.
    fn add_values(&mut self, script: &mut SmtScript<'_>, values: &[PlaceTerm]) {
        let places = script.places;
        let start = i128::from(places.system.clock_start);
        let start_in_nanos = start * NANOS_PER_MILLI;
        if script.worlds.signature.has_clock {
            self.small.push(between(NOW, (start, start)));
        }

        let tenant = script.text.constant();
        for (place, term) in values {
            let place = &places.all[*place];
            match place.sort {
                ValueSort::Record => {}
                _ if places.system.is_tenant(&place.ty) => self.single_tenant.push(format!("(= {term} {tenant})")),
                ValueSort::Int => {
                    let (least, greatest) = place.range;
                    let nearest_zero = 0.clamp(least, greatest);
                    self.small.push(between(term, (nearest_zero - 100, nearest_zero + 100)));
                    self.smallest.push(between(term, (nearest_zero, nearest_zero + 3)));
                }
                ValueSort::Instant => self.smallest.push(between(term, (start_in_nanos, start_in_nanos))),
                ValueSort::Bool | ValueSort::Enum | ValueSort::Unordered => {}
            }
        }
    }
}
