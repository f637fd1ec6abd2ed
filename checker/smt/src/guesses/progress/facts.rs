//! Guesses facts about one row, such as `done <= total`, for a proof that it makes progress.
//!
//! The solver tests each fact, so a wrong or missing one can only lose a proof. Throughout, `read` has the fields that
//! matter to the liveness rule, and `states` has the observed rows of each state.

use super::flags::row_comparisons;
use super::measures::{FieldMeasure, measure_of, moduli};
use crate::guesses::bound_row::BoundRow;
use crate::guesses::candidates::{Breadth, implication};
use crate::guesses::equations::{congruence, guess_for_rows, of_own_numbers};
use crate::guesses::flow::ValueFlow;
use crate::guesses::templates::{Guesses, Vocabulary};
use crate::guesses::terms::{ROW, add_new, compare, flags_of, int};
use selvedge_spec::interpret::{Row, Scope, Value};
use selvedge_spec::ir::{Comparison, EntityId, Expr, FieldId, ListQuery, Slot, Step, System};
use selvedge_spec::places::number;
use std::collections::BTreeSet;

/// Guesses facts about one row that read only some fields.
pub fn facts(flow: &ValueFlow<'_>, entity: EntityId, read: &BTreeSet<FieldId>, states: &[Vec<Scope<'_>>]) -> Vec<Expr> {
    let vocabularies = Vocabulary::all(flow);
    let own = &vocabularies[entity.0];
    let is_wanted = |guess: &Expr| is_plain_fact(guess, read);

    let mut guesses = Guesses::default();
    // The templates for invariants, such as `done <= total`.
    own.guess(&vocabularies, Breadth::Wide, &mut guesses);
    // The equations of the observed rows, such as `total == done + open`.
    guess_for_rows(own, &vocabularies, states, &is_wanted, &mut guesses);
    guess_equations_by_flag(own, states, read, &mut guesses);
    guess_below_half_of_modulus(own, &mut guesses);
    // Constant limits of sums, such as `done + open <= 100`.
    own.guess_limited_totals(&mut guesses);
    guess_limits_of_operands(own.row, states, &mut guesses);

    guesses.list.iter().filter(|guess| is_wanted(guess)).map(|guess| where_readable(own.row, guess)).collect()
}

/// Guesses equations for each value of a Boolean or an enum, and for the presence and the absence of an optional field.
/// An item in flight is often such a flag: `sent == acked + 1` while `is_waiting`, and `sent == acked` otherwise.
fn guess_equations_by_flag(
    own: &Vocabulary<'_>,
    states: &[Vec<Scope<'_>>],
    read: &BTreeSet<FieldId>,
    guesses: &mut Guesses,
) {
    let flags = flags_of(own.row.system, own.row.entity, &ROW).concat();
    for flag in flags.iter().filter(|flag| is_plain_fact(flag, read)) {
        for rows in states {
            let with_flag = rows.iter().filter(|row| row.holds(flag).unwrap_or(false));
            guesses.add(of_own_numbers(own, with_flag.cloned().collect()));
        }
    }
}

/// Guesses `index < 8` for a number up to 15, if a command computes `% 16`. A sum of two such numbers does not wrap around.
fn guess_below_half_of_modulus(own: &Vocabulary<'_>, guesses: &mut Guesses) {
    for modulus in moduli(own.row.system, own.row.entity) {
        let wrapping = own.numbers().filter(|term| term.range.1 == i128::from(modulus - 1));
        guesses.add(wrapping.map(|term| compare(Comparison::Lt, &term.expr, &int(modulus / 2))));
    }
}

/// Guesses that a number which a guard computes stays within the values that it has in a state: `head - tail <= 4`.
fn guess_limits_of_operands(row: BoundRow<'_>, states: &[Vec<Scope<'_>>], guesses: &mut Guesses) {
    for operand in computed_operands(row.system, row.entity) {
        for rows in states {
            guesses.add(observed_limits(&operand, &rows.iter().filter_map(|it| it.number(&operand).ok()).collect()));
        }
    }
}

/// Restricts a fact to the rows that have the optional fields which it reads: `limit is some implies done <= limit`.
fn where_readable(row: BoundRow<'_>, fact: &Expr) -> Expr {
    let mut presence_tests = Vec::new();
    row.require(fact, &mut presence_tests);
    implication(presence_tests, fact)
}

/// Lists the computed numbers that guards compare, such as the distance of two counters that wrap around.
fn computed_operands(system: &System, entity: EntityId) -> Vec<Expr> {
    let mut operands = Vec::new();
    for comparison in row_comparisons(system, entity, None) {
        comparison.for_each_child(|operand, _| {
            if matches!(operand, Expr::Arithmetic(..)) {
                add_new(&mut operands, operand.clone());
            }
        });
    }
    operands
}

/// Guesses that a number stays between the least and the greatest of some values.
fn observed_limits(number: &Expr, values: &BTreeSet<i64>) -> Vec<Expr> {
    let limits = [(Comparison::Ge, values.first()), (Comparison::Le, values.last())];
    limits.into_iter().filter_map(|(order, limit)| Some(compare(order, number, &int(*limit?)))).collect()
}

/// Returns true if a condition reads only these fields of the row, and of a list only its length.
fn is_plain_fact(condition: &Expr, read: &BTreeSet<FieldId>) -> bool {
    let mut is_read = true;
    condition.visit_paths(&mut |path| {
        let first = path.steps.first();
        is_read &= matches!(first, Some(Step::Slot(Slot::Field(field))) if read.contains(field));
    });
    // A length is encoded as a count of the elements that satisfy an empty condition.
    let looks_into_list = |part: &Expr| match part {
        Expr::Elements(it) => it.query != ListQuery::Count || it.condition != Expr::ALWAYS,
        _ => false,
    };
    is_read && !condition.relates_rows() && !condition.uses_time() && !condition.contains(looks_into_list)
}

/// Guesses that each number stays within the values that it has in some rows, and keeps their remainder.
pub fn facts_of_rows(system: &System, entity: EntityId, read: &BTreeSet<FieldId>, rows: &[Row]) -> Vec<Expr> {
    let mut facts = Vec::new();
    for field in read.iter().filter(|field| !system.entity(entity).field(**field).optional) {
        let Some(FieldMeasure { measure, .. }) = measure_of(system, entity, *field) else { continue };
        let values: BTreeSet<_> = rows.iter().filter_map(|row| magnitude(row.fields[field.0].as_ref()?)).collect();
        facts.extend(observed_limits(&measure.number, &values));
        facts.extend(congruence(&measure.number, &values));
    }
    facts
}

/// Returns a value as a number, or the length of a list.
fn magnitude(value: &Value) -> Option<i64> {
    if let Value::List(items) = value { items.len().try_into().ok() } else { number(value)?.try_into().ok() }
}
