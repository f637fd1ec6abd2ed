//! Gives one rule the verdict that the methods without a bound support, with its scope.
//!
//! The *scope* says how far a verdict reaches. The input is a *provisional* result, which assumes that the methods have
//! visited every world: it says "holds" for any safety rule without a counterexample. This file withdraws what the
//! evidence does not support.
//!
//! | [`BestEvidence`] | verdict | [`Extent`] of the scope |
//! |---|---|---|
//! | `Path` | the provisional one | `Example` |
//! | `Proof` | the provisional one | `Unbounded` |
//! | `ProofWithoutPremise` | incomplete | `Unbounded` |
//! | `Tests` | holds | `Tried` |
//! | `Insufficient`, `NeedsBound` | incomplete | `Tried` |

use super::form::RuleForm;
use super::{DerivedResult, Evidence};
use crate::report::{Extent, RuleReport, VerdictScope};
use crate::rules::{Kind, RuleId, RuleRef};
use crate::verdict::Verdict;

const MAY_BE_VACUOUS: &str = "no step breaks the rule, but no search reached its premise, so it may be vacuous";

/// The best evidence for the provisional result of a rule.
enum BestEvidence {
    /// No method without a bound has decided the rule, for this reason.
    NeedsBound(&'static str),
    /// An executed path is a counterexample, or reaches what the rule asks for.
    Path,
    /// A proof covers every value and any number of rows.
    Proof,
    /// Induction has proved the rule, but no path has reached its premise. The rule may or may not be vacuous.
    ProofWithoutPremise,
    /// Nothing that was tried breaks the rule, and that is enough for this rule to pass.
    Tests,
    /// Nothing that was tried decides the rule.
    Insufficient,
}

impl Evidence<'_> {
    /// Judges a rule, given the provisional results of all rules. Returns `None` for a built-in rule about something
    /// that the declaration lacks.
    pub(super) fn judge(
        &self,
        id: RuleId,
        name: &str,
        provisional: &[RuleReport],
    ) -> Option<(RuleReport, VerdictScope)> {
        let evidence = &self.rules[id.0];
        let scope = |extent, reason| VerdictScope { extent, bound: None, reason };

        // A path that was found in a derived bound comes with its own result.
        let result = evidence.from_derived_bound.as_ref().or_else(|| provisional.iter().find(|rule| rule.name == name));
        let mut rule = result?.clone();
        // Only a search finds the shortest path, and only if it lacks no rows and no values.
        rule.is_path_shortest &= evidence.path_origin.is_none() && evidence.obstacles.is_empty();

        let (verdict, scope) = match self.best_evidence(id, &rule) {
            BestEvidence::NeedsBound(why) => {
                // A proof of an `eventually` rule may have been tried, and then its failure is the better reason.
                let failed_proof = if rule.kind == Kind::Eventually { evidence.failed_induction.clone() } else { None };
                (Verdict::Incomplete, scope(Extent::Tried, failed_proof.unwrap_or_else(|| why.to_owned())))
            }
            BestEvidence::Path => {
                (rule.verdict, scope(Extent::Example, evidence.path_origin.unwrap_or_default().to_owned()))
            }
            BestEvidence::Proof => (rule.verdict, scope(Extent::Unbounded, evidence.describe())),
            BestEvidence::ProofWithoutPremise => {
                MAY_BE_VACUOUS.clone_into(&mut rule.detail);
                (Verdict::Incomplete, scope(Extent::Unbounded, evidence.describe()))
            }
            BestEvidence::Tests => (Verdict::Holds, scope(Extent::Tried, evidence.describe())),
            BestEvidence::Insufficient => (Verdict::Incomplete, scope(Extent::Tried, evidence.describe())),
        };
        if verdict == Verdict::Incomplete && scope.extent == Extent::Tried {
            match &evidence.in_derived_bound {
                Some(DerivedResult::Undecided(reason)) => rule.detail.clone_from(reason),
                Some(DerivedResult::Holds(_)) | None => {}
            }
        }
        Some((RuleReport { verdict, ..rule }, scope))
    }

    fn best_evidence(&self, id: RuleId, provisional: &RuleReport) -> BestEvidence {
        let form = self.form(id);
        let evidence = &self.rules[id.0];
        if let RuleForm::Bounded(why) = form
            && evidence.from_derived_bound.is_none()
        {
            return BestEvidence::NeedsBound(why);
        }

        let holds = provisional.verdict == Verdict::Holds;
        // A rule about coverage is met by many paths together, so its result has no `path`.
        let is_met_by_paths = form == RuleForm::Reachability && holds;
        if provisional.path.is_some() || is_met_by_paths {
            BestEvidence::Path
        } else if evidence.is_proof() {
            // A complete search that misses the premise proves the rule vacuous. Induction says nothing about premises.
            let lacks_premise = evidence.is_inductive && provisional.verdict == Verdict::Vacuous;
            if lacks_premise { BestEvidence::ProofWithoutPremise } else { BestEvidence::Proof }
        } else if self.is_tested(id) {
            BestEvidence::Tests
        } else {
            BestEvidence::Insufficient
        }
    }

    /// Returns true for a built-in safety rule that some method has tested, without being ended by a limit.
    fn is_tested(&self, id: RuleId) -> bool {
        let is_builtin = matches!(id.rule(), RuleRef::Builtin(_));
        is_builtin && self.is_safety_rule(id) && self.rules[id.0].is_tested()
    }
}
