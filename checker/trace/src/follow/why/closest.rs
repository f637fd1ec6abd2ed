//! Finds the outcome that comes closest to explaining the change of a known row.
//!
//! For example, an order goes from `Open` to `Paid`, and its `total` changes too. The cause `Pay.paid` makes that move
//! but does not set `total`. It is the closest, with the [`Mismatch`] "it leaves `total` 5, but the log has 7".

use super::{early_timer, value_text};
use crate::follow::explain::{ChangeCause, Explainer};
use crate::follow::knowledge::Knowledge;
use crate::follow::symbolic::{Satisfiable, Solver, Term, TermEvaluator, Variables};
use crate::line::{ObservedRow, Window};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{Change, Command, OutcomeId, System};

/// The reason why a cause does not explain an observation.
pub(super) struct Mismatch {
    /// The positions of the fields that differ.
    pub(super) fields: Vec<usize>,
    pub(super) words: String,
}

/// Among the causes that lead to the observed state, finds the one that differs in the fewest fields. A reason other
/// than fields counts as one field. Returns `None` if no cause has a reason that can be named.
pub(super) fn closest_cause<'e>(
    explainer: &'e Explainer,
    knowledge: &Knowledge,
    seen: &ObservedRow,
    window: Window,
) -> Option<(&'e ChangeCause<'e>, Mismatch)> {
    let causes = explainer.causes_of_move(knowledge.row(seen.entity, &seen.key), seen);
    let mismatches = causes.filter_map(|cause| Some((cause, mismatch(explainer, knowledge, cause, seen, window)?)));
    mismatches.min_by_key(|(_, mismatch)| mismatch.fields.len().max(1))
}

/// Finds the first reason among these: a field that the cause does not set, a timer that is not due, another outcome
/// that answers instead, and a field that it sets. Returns `None` if there is no reason to name.
fn mismatch(
    explainer: &Explainer,
    knowledge: &Knowledge,
    cause: &ChangeCause,
    seen: &ObservedRow,
    window: Window,
) -> Option<Mismatch> {
    let system = explainer.system;
    let before = knowledge.world.row(seen.entity, &seen.key);
    let after = seen.row.as_ref();
    if let Some(mismatch) = unset_fields_mismatch(system, cause, before, seen) {
        return Some(mismatch);
    }
    // The other reasons depend on the row that the command has addressed, which the line of an `also` does not name.
    if cause.via_also.is_some() {
        return None;
    }
    if let Some(words) = early_timer(explainer, cause.command_id, before, window) {
        return Some(Mismatch { fields: Vec::new(), words });
    }

    // The line does not show the input, so it has variables. `writes` says for which of their values the cause would
    // leave the observed row.
    let input = cause.input(&mut Variables::new(system), (&seen.key).into(), after);
    let step = TermEvaluator::new(system, Some(knowledge), &input, before.into()).during(window);
    let writes = step.when_leaves(cause.change, before.into(), after);
    let mut solver = Solver::default();
    let answering = answering_outcomes(&mut solver, &step, cause.command, &writes);

    // The cause fits this row, so the line fails for another reason, such as that it may show no step at all.
    if answering.contains(&cause.outcome_id) {
        return None;
    }
    // Outcomes are tried in order, so the last one that answers is the closest.
    if let Some(closest) = answering.last() {
        let closest = &cause.command.outcome(*closest).name;
        let words = format!("`{closest}` answers instead, with every input that writes these values");
        return Some(Mismatch { fields: Vec::new(), words });
    }
    set_fields_mismatch(system, &mut solver, &step, cause, seen)
}

/// The outcomes of a command that may answer for some input which satisfies `condition`.
fn answering_outcomes(
    solver: &mut Solver,
    step: &TermEvaluator,
    command: &Command,
    condition: &Term,
) -> Vec<OutcomeId> {
    let mut answering = Vec::new();
    for id in command.outcome_ids() {
        if solver.solve(&condition.clone().and(|| step.answers(command, id))) != Satisfiable::No {
            answering.push(id);
        }
    }
    answering
}

/// Describes the fields that a cause does not set, and that the line shows with another value than it leaves.
fn unset_fields_mismatch(
    system: &System,
    cause: &ChangeCause,
    before: Option<&Row>,
    seen: &ObservedRow,
) -> Option<Mismatch> {
    let after = seen.row.as_ref();
    let fields: Vec<_> = cause.unexplained_fields(before, after).collect();
    if fields.is_empty() {
        return None;
    }

    let mut sentences = Vec::new();
    for &index in &fields {
        let field = &system.entity(seen.entity).fields[index];
        let kept = value_text(system, field, cause.unset_value(before, index));
        let shown = value_text(system, field, after.and_then(|row| row.fields[index].as_ref()));
        sentences.push(format!("it leaves `{}` {kept}, but the log has {shown}", field.name));
    }
    Some(Mismatch { fields, words: sentences.join("; ") })
}

/// Describes the fields that a cause sets, and to which no input gives their observed value. If each value is possible
/// alone, no field is named.
fn set_fields_mismatch(
    system: &System,
    solver: &mut Solver,
    step: &TermEvaluator,
    cause: &ChangeCause,
    seen: &ObservedRow,
) -> Option<Mismatch> {
    let after = seen.row.as_ref();
    let mut fields = Vec::new();
    let mut values = Vec::new();
    for set in cause.change.sets {
        let alone = Change { sets: std::slice::from_ref(set), ..cause.change };
        if solver.solve(&step.when_sets(alone, after)) == Satisfiable::No {
            let field = system.entity(seen.entity).field(set.field);
            fields.push(set.field.0);
            values.push(format!("`{}` {}", field.name, value_text(system, field, after?.fields[set.field.0].as_ref())));
        }
    }
    let impossible =
        if values.is_empty() { "writes these values".to_owned() } else { format!("leaves {}", values.join(", ")) };
    Some(Mismatch { fields, words: format!("no input {impossible}") })
}
