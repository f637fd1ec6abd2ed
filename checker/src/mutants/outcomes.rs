//! Faults in the order of outcomes and in the assignment of guards to them.

use super::{Mutant, OutcomeRef, outcomes_of};
use selvedge_spec::internal::not;
use selvedge_spec::ir::{Expr, Literal, Outcome, System};

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for outcome_ref in outcomes_of(system) {
        let (command, first) = outcome_ref.id;
        for second in first.0 + 1..outcome_ref.command.outcomes.len() {
            let place = format!("{}/{}", outcome_ref.name(), outcome_ref.command.outcomes[second].name);
            mutants.push(Mutant::declared("outcomes-swapped", &place, move |system| {
                let outcomes = &mut system.commands[command.0].outcomes;
                let guard = outcomes[first.0].guard.take();
                outcomes[first.0].guard = std::mem::replace(&mut outcomes[second].guard, guard);
                // An outcome without a guard hides all outcomes after it, so it gets one that makes it the last.
                evaluate_last(outcomes, first.0);
            }));
        }
        mutants.extend(evaluated_after_the_next(&outcome_ref));
    }
    mutants
}

/// Gives an outcome without a guard one that holds if no later outcome answers.
fn evaluate_last(outcomes: &mut [Outcome], index: usize) {
    if outcomes[index].guard.is_none() {
        let later = outcomes[index + 1..].iter().filter_map(|outcome| outcome.guard.clone());
        // The exchanged outcome is evaluated first, because the other guards may rely on it.
        let later: Vec<Expr> = later.map(not).rev().collect();
        outcomes[index].guard = Some(Expr::All(later));
    }
}

/// The next outcome is evaluated before this one. Both keep their indices, which name them in replies; so this one
/// answers only if the guard of the next one does not hold.
fn evaluated_after_the_next(outcome_ref: &OutcomeRef<'_>) -> Option<Mutant> {
    let guard = outcome_ref.outcome.guard.clone()?;
    let next = outcome_ref.command.outcomes.get(outcome_ref.id.1.0 + 1)?;
    let place = format!("{}.{}/{}", outcome_ref.command.name, next.name, outcome_ref.outcome.name);
    let next = next.guard.clone().unwrap_or(Expr::Literal(Literal::Bool(true)));
    let both = Expr::All(vec![not(next), guard]);
    Some(outcome_ref.mutant("order-swapped", &place, move |outcome| outcome.guard = Some(both.clone())))
}
