//! Finds the places that decide whether a step keeps a claim. A guessed invariant that reads them is likelier to help.
//!
//! Take the claim `paid <= total`, and an outcome that has the guard `input.amount <= self.limit` and sets
//! `paid = input.amount`. The deciding places are `paid`, `total`, `amount` and `limit`.

use crate::induction::claims::{InductiveClaim, StepId};
use selvedge_smt::guesses::flow::{ValueFlow, bound_by, roots_of, roots_within};
use selvedge_spec::ir::operands;
use selvedge_spec::ir::{Assignment, EntityId, PathRoots, ValueExpr};
use selvedge_spec::places::PlaceId;
use selvedge_spec::proof_scope::searched_condition;
use std::collections::BTreeSet;

/// Collects the places that the claim reads, the sources of the values that the step assigns to them, and the places
/// in the guards.
pub(super) fn read_by_step(flow: &ValueFlow<'_>, claim: &InductiveClaim<'_>, step: StepId) -> BTreeSet<PlaceId> {
    let (command_id, outcome_id) = step;
    let command = flow.places.system.command(command_id);
    let outcome = command.outcome(outcome_id);
    // `PathRoots` says to which entity `self` belongs, to which command `input`, and to which entity each bound row.
    let roots = PathRoots::new(Some(command.entity), Some(command_id));
    let of_claim = read_by(flow, claim);

    let mut read = of_claim.clone();
    let mut add_sources = |entity: EntityId, sets: &[Assignment], roots: &PathRoots| {
        for set in sets.iter().filter(|set| of_claim.contains(&flow.places.field(entity, set.field))) {
            match &set.value {
                ValueExpr::Path(_) | ValueExpr::Number(_) | ValueExpr::If(_) => {
                    operands(&set.value).iter().for_each(|operand| flow.collect_reads(operand, roots, &mut read));
                }
                // The first two read nothing. Leaving out the parts of the others only makes some guesses rank worse.
                ValueExpr::Retained(_)
                | ValueExpr::Literal(_)
                | ValueExpr::Absent
                | ValueExpr::Record(..)
                | ValueExpr::List(..) => {}
            }
        }
    };
    add_sources(command.entity, &outcome.sets, &roots);
    for also in &outcome.also {
        add_sources(also.entity(), &also.sets, &roots.bind(bound_by(&also.target)));
    }

    // An outcome answers only if the guards before its own are false, so these count too.
    for guard in command.outcomes[..=outcome_id.0].iter().flat_map(|outcome| &outcome.guard) {
        flow.collect_reads(guard, &roots, &mut read);
    }
    read
}

/// Collects the places that a claim reads.
fn read_by(flow: &ValueFlow<'_>, claim: &InductiveClaim<'_>) -> BTreeSet<PlaceId> {
    let mut read = BTreeSet::new();
    if let Some(condition) = claim.condition() {
        let outside_quantifiers = roots_within(&[]);
        flow.collect_reads(&condition, &outside_quantifiers, &mut read);
    } else if let Some(rule) = claim.rule().and_then(|rule| flow.places.system.rules.get(rule)) {
        // The claim has no condition on worlds, so it is about steps. Its rule has the condition on these.
        if let Some(condition) = searched_condition(rule) {
            flow.collect_reads(condition, &roots_of(rule), &mut read);
        }
    }
    read
}
