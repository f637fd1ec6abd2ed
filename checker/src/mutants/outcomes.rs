//! Faults in the order of outcomes and in the assignment of guards to them.
//!
//! The first outcome whose guard holds answers. Replies name an outcome by its index, so a mutant never reorders the
//! list: it changes the guards to the same effect.

use super::{Mutant, OutcomeRef, outcomes_of};
use selvedge_spec::ir::build::{all, not};
use selvedge_spec::ir::{Expr, Literal, Outcome, System};

/// Every fault of this family.
pub(super) fn mutants(system: &System) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for outcome_ref in outcomes_of(system) {
        let (command, first) = outcome_ref.id;
        for second in first.0 + 1..outcome_ref.command.outcomes.len() {
            let place = format!("{}/{}", outcome_ref.name(), outcome_ref.command.outcomes[second].name);
            mutants.push(Mutant::declared("outcomes-swapped", &place, move |system| {
                swap_guards(&mut system.commands[command.0].outcomes, first.0, second);
            }));
        }
        mutants.extend(evaluated_after_the_next(&outcome_ref));
    }
    mutants
}

/// Exchanges the guards of two outcomes. An `otherwise` that moves up would hide all later outcomes, so it becomes the
/// condition that none of their guards holds.
///
/// For the guards `a`, `b`, `otherwise`, a swap of the first and the last gives `!a && !b`, `b`, `a`. The negations are
/// listed from the last outcome upwards, because `b` was written below `a` and may rely on `a` being false.
fn swap_guards(outcomes: &mut [Outcome], upper: usize, lower: usize) {
    let moves_up = outcomes[lower].guard.take();
    outcomes[lower].guard = outcomes[upper].guard.take();

    let guard = moves_up.unwrap_or_else(|| {
        let later_guards = outcomes[upper + 1..].iter().filter_map(|outcome| outcome.guard.clone());
        all(later_guards.map(not).rev())
    });
    outcomes[upper].guard = Some(guard);
}

/// The mutant in which the next outcome takes precedence: the guard `a` before `b` becomes `!b && a`. An `otherwise`
/// has no guard, and counts as `true` in the place of `b`.
fn evaluated_after_the_next(outcome_ref: &OutcomeRef<'_>) -> Option<Mutant> {
    let guard = outcome_ref.outcome.guard.clone()?;
    let (_, id) = outcome_ref.id;
    let next = outcome_ref.command.outcomes.get(id.0 + 1)?;
    let place = format!("{}.{}/{}", outcome_ref.command.name, next.name, outcome_ref.outcome.name);
    let next_guard = next.guard.clone().unwrap_or(Expr::Literal(Literal::Bool(true)));
    let both = all([not(next_guard), guard]);
    Some(outcome_ref.mutant("order-swapped", &place, move |outcome| outcome.guard = Some(both.clone())))
}
