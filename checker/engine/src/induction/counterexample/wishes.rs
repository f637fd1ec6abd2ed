//! Makes the solver's counterexample to an induction plausible and easy to read.
//!
//! The counterexample is a world, and a step from it that breaks a claim. A *wish* is a formula that it should satisfy,
//! such as "this balance is between 0 and 3". A wish is given up if no counterexample fulfils both it and the more
//! important wishes that remain. Each wish has a number, by which a question switches it on.

use super::QUESTION_WORK;
use crate::induction::assumptions::{assert_if, assume_if};
use crate::induction::claims::{InductiveClaim, StepId};
use crate::induction::session::SmtSession;
use crate::induction::solver::SolverAnswer;
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::{RowFunction, SmtScript};
use selvedge_smt::encoding::{between, has_value};
use selvedge_spec::internal::places::ValueSort;
use selvedge_spec::ir::EntityId;

const NANOS_PER_MILLI: i128 = 1_000_000;

/// Leaves the solver with a model that fulfils as many wishes as it can: the `likely` claims, and then simple values.
/// Those claims have no proof, so they are only wishes. The solver must have received the script, and found it
/// satisfiable.
pub(super) fn simplify(
    session: &mut SmtSession<'_>,
    script: &mut SmtScript<'_>,
    step: StepId,
    likely: &[&InductiveClaim<'_>],
) -> Result<(), String> {
    let mut wishes = write_wishes(script, step, likely);
    session.add(script)?;

    // An unsat core need not be minimal. So a wish is given up only if the wishes before it can be fulfilled.
    // Say the core is {1, 4}. The next round asks only for the wishes before 4, so `end` is 4. If these can be
    // fulfilled, wish 4 is given up, and the round after that asks for all the others.
    let mut end = wishes.len();
    loop {
        match session.check_numbered(&wishes[..end], QUESTION_WORK)? {
            SolverAnswer::Unsat => {
                let core = session.core()?;
                let Some(last) = wishes.iter().rposition(|wish| core.contains(wish)) else { break };
                end = last;
            }
            SolverAnswer::Sat if end < wishes.len() => {
                wishes.remove(end);
                end = wishes.len();
            }
            SolverAnswer::Sat => return Ok(()),
            SolverAnswer::Unknown => break,
        }
    }

    // The caller needs some model, so ask again without wishes.
    session.renew(QUESTION_WORK);
    session.check(&[], QUESTION_WORK).map(drop)
}

/// Writes the wishes into a script, and returns their numbers, the most important first.
fn write_wishes(script: &mut SmtScript<'_>, step: StepId, likely: &[&InductiveClaim<'_>]) -> Vec<usize> {
    assume_if(script, likely.iter().enumerate().map(|(number, claim)| (Some(number), *claim)).collect());

    let formulas = simple_values(script, step);
    for (index, formula) in formulas.iter().enumerate() {
        assert_if(script, likely.len() + index, formula);
    }
    (0..likely.len() + formulas.len()).collect()
}

/// Lists wishes, the most important first: no mixed tenants, a single tenant, few rows, small numbers, short lists, and
/// recent instants.
fn simple_values(script: &mut SmtScript<'_>, step: StepId) -> Vec<String> {
    let places = script.places;
    let (command, _) = step;
    let mut absent_rows = Vec::new();
    let mut empty_lists = Vec::new();
    let mut values = script.input_values(command);
    let mut unmixed = Vec::from_iter(script.same_tenants(&values));
    // `named` has the keys that the script mentions. Each gets the wish to have no row, and its lists to be empty.
    for (entity, keys) in script.named.clone().iter().enumerate() {
        for key in keys {
            absent_rows.push(has_value(script.read(EntityId(entity), RowFunction::Exists, key, Moment::Before), false));
            let start_of_row = values.len();
            for place in places.entities[entity].iter() {
                values.push((place, script.read(EntityId(entity), RowFunction::At(place), key, Moment::Before)));
                if script.is_list(place) {
                    let length = script.read(EntityId(entity), RowFunction::Length(place), key, Moment::Before);
                    empty_lists.push(between(&length, (0, 0)));
                }
            }
            unmixed.extend(script.same_tenants(&values[start_of_row..]));
        }
    }

    let start = i128::from(places.system.clock_start);
    let tenant = script.constant();
    let mut tenants = Vec::new();
    // A number gets two wishes, so that it can stay within 100 of zero if it cannot be between 0 and 3.
    let mut small = Vec::new();
    let mut smaller = Vec::new();
    if script.has_clock {
        small.push(between(NOW, (start, start)));
    }
    for (place, term) in &values {
        let place = &places.all[*place];
        let nearest_zero = 0.clamp(place.range.0, place.range.1);
        match place.sort {
            ValueSort::Record => {}
            _ if places.system.is_tenant(&place.ty) => tenants.push(format!("(= {term} {tenant})")),
            ValueSort::Int => {
                small.push(between(term, (nearest_zero - 100, nearest_zero + 100)));
                smaller.push(between(term, (nearest_zero, nearest_zero + 3)));
            }
            ValueSort::Instant => smaller.push(between(term, (start * NANOS_PER_MILLI, start * NANOS_PER_MILLI))),
            ValueSort::Bool | ValueSort::Enum | ValueSort::Unordered => {}
        }
    }
    [unmixed, tenants, absent_rows, small, smaller, empty_lists].concat()
}
