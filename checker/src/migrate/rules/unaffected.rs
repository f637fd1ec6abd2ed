//! Lets the claims that the migration cannot affect inherit their verdicts from the old version.
//!
//! If the commands on which a rule depends differ, two kinds of difference are tolerated:
//!
//! - `Deadlines`: a timer is due after two days instead of one, and nothing else reads the clock.
//! - `LikeCommands`: a command is proved to add no step, as when it only gets a further guard that rejects.

use super::RuleClaims;
use crate::diff::command_likenesses;
use crate::migrate::claim::ClaimSubject;
use crate::migrate::evidence::{ClaimEvidence, Conclusion};
use crate::migrate::union::Union;
use crate::migrate::untouched::Tolerated;
use std::cell::LazyCell;

impl RuleClaims<'_> {
    pub(super) fn keep_unaffected(&mut self, union: &Union<'_>) {
        // `command_likenesses` matches columns and states by their names, so a rename makes its proofs useless.
        let keeps_names = union.keeps_wire_names();
        // These proofs are slow, so they are made only when a rule needs them.
        let likenesses = LazyCell::new(|| command_likenesses(union.old, union.new, &self.options.check));

        for claim in self.all.iter_mut().filter(|claim| claim.is_open()) {
            let evidence = match claim.subject {
                ClaimSubject::Rule(rule) => {
                    let despite = |tolerated| ClaimEvidence::of_untouched_rule(union, rule, tolerated);
                    let without_proofs = despite(Tolerated::Nothing).or_else(|| despite(Tolerated::Deadlines));
                    if without_proofs.is_none() && keeps_names {
                        despite(Tolerated::LikeCommands(&likenesses))
                    } else {
                        without_proofs
                    }
                }
                ClaimSubject::Resettable => ClaimEvidence::of_untouched_resets(union),
                ClaimSubject::LegalRows | ClaimSubject::Settled => None,
            };
            claim.finding = evidence.map(Conclusion::Established);
        }
    }
}
