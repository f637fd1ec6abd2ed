//! Tries to prove claims by induction over the *phased system*, which executes old commands, converts the rows, and
//! executes new commands.
//!
//! A command with `from` or `reads` can come with any inputs there, which only adds runs. So a proof also counts for a
//! claim that depends on such a command.
//!
//! A proof adds its invariants to `premises`: the conditions for which the migration tests the stored rows.

use super::RuleClaims;
use crate::migrate::claim::RuleClaim;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::induction::PhasedInduction;
use crate::migrate::phases::{Phases, Purpose};
use selvedge_engine::__private::unbounded::Induction;
use std::ops::RangeInclusive;

/// The numbers that make no hint. This is a heuristic: the usual samples begin with 1 and 2 anyway.
const ORDINARY_NUMBERS: RangeInclusive<i128> = 0..=2;

/// The maximum number of hints. An input gets only a few values, so more hints would displace the usual samples.
const MAX_HINTS: usize = 2;

impl<'a> RuleClaims<'a> {
    /// Tries to prove the selected claims. Returns the [`hints`] from those that fail.
    pub(super) fn prove_in_phases(
        &mut self,
        engine: &MigrationEngine<'_>,
        is_selected: fn(&RuleClaim<'a>) -> bool,
    ) -> Vec<i128> {
        let open: Vec<_> = self.all.iter_mut().filter(|claim| claim.wants_proof() && is_selected(claim)).collect();
        if open.is_empty() {
            return Vec::new();
        }
        engine.announce("induction", open.iter().map(|claim| claim.name()));

        let phases = Phases::new(engine.union, Purpose::Induction);
        // The results come in the order of the goals, so a claim without a goal must leave the list too.
        let with_goals = open.into_iter().filter_map(|claim| claim.as_phased_rule(&phases).map(|goal| (claim, goal)));
        let (claims, goals): (Vec<_>, Vec<_>) = with_goals.unzip();
        let names: Vec<_> = claims.iter().map(|claim| claim.name()).collect();
        let induction = PhasedInduction { engine, phases: &phases, goals: &goals, sources_of_goals: &names };

        match induction.prove() {
            Ok(proofs) => {
                self.premises.add_proof(engine.union, &proofs);
                for (claim, result) in claims.into_iter().zip(&proofs.rules) {
                    record(claim, result);
                }
                hints(&proofs.rules)
            }
            Err(reason) => {
                for claim in claims {
                    claim.failures.proof = Some(reason.clone());
                    claim.failures.lacks_solver = true;
                }
                Vec::new()
            }
        }
    }
}

fn record(claim: &mut RuleClaim<'_>, result: &Induction) {
    match result {
        Induction::Proved => {
            claim.is_inductive = true;
            claim.finding = ClaimEvidence::of_induction(result).map(Conclusion::Established);
        }
        Induction::Failed { reason, is_unsupported: true, .. } => {
            let advice = if claim.limits.is_empty() { "; see `--bound`" } else { "" };
            claim.failures.proof = Some(format!("{reason}{advice}"));
        }
        Induction::Failed { .. } => {
            claim.failures.proof = Some("induction does not prove it; a rule about the old rows may help".to_owned());
        }
    }
}

/// Numbers from the counterexamples to induction, for the searches in small bounds to try as inputs.
fn hints(results: &[Induction]) -> Vec<i128> {
    let mut hints = Vec::new();
    for result in results {
        if let Induction::Failed { numbers, .. } = result {
            hints.extend(
                numbers.iter().map(|number| i128::from(*number)).filter(|number| !ORDINARY_NUMBERS.contains(number)),
            );
        }
    }

    // Only two hints stay, so removing adjacent repeats is enough to make them differ.
    hints.dedup();
    hints.truncate(MAX_HINTS);
    hints
}
