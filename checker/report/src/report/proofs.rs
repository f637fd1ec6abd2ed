//! Decides whether a rule should have a proof, and whether the check fails without one.
//!
//! For example, an `always` rule holds in a declared bound, but has no proof. That is tolerated. If the *proof file*,
//! which keeps the proofs of earlier checks, lists the rule, the check fails.
//!
//! A proof starts from the *first rows*, those that a bound declares to exist before any command.

use crate::report::{Extent, Report, RuleReport};
use crate::rules::Kind;
use crate::verdict::Verdict;

/// The consequence of a proof that is expected but missing.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MissingProof {
    /// The headline counts the rule as `not proved`.
    Tolerated,
    /// The rule counts as not examined.
    FailsCheck,
}

impl Report {
    /// Returns `None` if a rule has a proof, or none is expected.
    pub(super) fn missing_proof(&self, rule: &RuleReport) -> Option<MissingProof> {
        if !self.lacks_proof(rule) {
            return None;
        }
        Some(if self.needs_proof(rule) { MissingProof::FailsCheck } else { MissingProof::Tolerated })
    }

    /// Returns true if a proof of a rule is expected, but there is none, or none from the first rows of some bound.
    /// None is expected of a rule with `within`, which speaks only of the bounds that it names.
    ///
    /// Most forms of liveness have no proofs. So a proof of liveness is expected only in a check without a bound, or if
    /// the proof file lists one.
    pub(super) fn lacks_proof(&self, rule: &RuleReport) -> bool {
        let could_have_proof = match rule.kind {
            Kind::Always | Kind::Never => rule.verdict != Verdict::Violated,
            Kind::Eventually => rule.verdict == Verdict::Holds && (self.has_no_bound() || self.is_in_proof_file(rule)),
            Kind::Builtin | Kind::Reach | Kind::Hazard => false,
        };
        let is_only_searched =
            self.scope(&rule.name).is_some_and(|scope| matches!(scope.extent, Extent::Bound | Extent::Tried));
        could_have_proof
            && self.declared(rule).is_some_and(|declared| declared.within.is_empty())
            && (is_only_searched || self.is_proved_for_one_start(rule))
    }

    /// Returns true if the proof of a rule covers the first rows of the first bound, but not those of every bound.
    pub(super) fn is_proved_for_one_start(&self, rule: &RuleReport) -> bool {
        self.declaration.omissions.proved_for_one_start.contains(&rule.name)
    }

    /// Returns true if a rule fails the check without a proof.
    ///
    /// A proof that the proof file lists is always required. A check without a bound also requires one for each safety
    /// rule, unless the only obstacle is that a type has more values than the search, or that a further bound has other
    /// first rows.
    fn needs_proof(&self, rule: &RuleReport) -> bool {
        let is_excused = rule.kind == Kind::Eventually
            || self.declaration.omissions.with_too_few_values.contains(&rule.name)
            || self.is_proved_for_one_start(rule);
        (self.has_no_bound() && !is_excused) || self.is_in_proof_file(rule)
    }

    /// Returns true if the proof file lists a rule as proved.
    fn is_in_proof_file(&self, rule: &RuleReport) -> bool {
        self.declaration.omissions.with_kept_proofs.contains(&rule.name)
    }
}
