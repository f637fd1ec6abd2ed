//! Leaves the claims that the migration cannot affect to the check of the new version.
//!
//! That check speaks for the stored rows only if the old version has no further runs. If the new version rejects more,
//! or has other first rows, the old version may have broken a rule. Its own check must then establish the rule too.

use super::RuleClaims;
use crate::diff::command_likenesses;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{Conclusion, Inheritance};
use crate::migrate::union::Union;
use crate::migrate::untouched::{
    has_runs_of_old_version, is_touched_only_by_deadlines, is_untouched, keeps_resettable, old_rule,
};
use crate::migrate::version_check::VersionCheck;
use selvedge_spec::ir::Rule;
use std::cell::LazyCell;

impl RuleClaims<'_> {
    /// `union` has both versions with their outside items.
    pub(super) fn keep_unaffected(&mut self, engine: &MigrationEngine<'_>, union: &Union<'_>) {
        for claim in self.all.iter_mut().filter(|claim| claim.is_open()) {
            claim.finding = inheritance_of_untouched(union, claim).map(Conclusion::AwaitsCheck);
        }

        // `command_likenesses` matches columns and states by their names, so a rename makes its proofs useless. They
        // are slow, so they are made only when a rule needs them.
        let likenesses = LazyCell::new(|| {
            if union.keeps_wire_names() { command_likenesses(union.old, union.new, engine.options) } else { Vec::new() }
        });
        let is_candidate =
            |rule: &Rule| old_rule(union, rule).is_some() && has_runs_of_old_version(union, rule, &likenesses);
        let candidates = self.select(|claim| claim.is_open() && claim.rule().is_some_and(is_candidate));

        self.check_old_version(engine, union, &candidates);
        for index in candidates {
            let claim = &mut self.all[index];
            if claim.is_kept_by_old_version == Some(true) {
                claim.finding = Some(Conclusion::AwaitsCheck(Inheritance::KeptByOldVersion));
            }
        }
    }

    /// Finds out which of the claims at some indices the check of the old version establishes, unless that is known.
    pub(super) fn check_old_version(&mut self, engine: &MigrationEngine<'_>, union: &Union<'_>, indices: &[usize]) {
        let unknown = indices.iter().filter(|index| self.all[**index].is_kept_by_old_version.is_none());
        let named =
            unknown.filter_map(|index| Some((*index, old_rule(union, self.all[*index].rule()?)?.name.to_string())));
        let (indices, old_names): (Vec<_>, Vec<_>) = named.unzip();
        if indices.is_empty() {
            return;
        }

        let check = VersionCheck::of_old(engine, &old_names);
        for (index, name) in indices.into_iter().zip(old_names) {
            self.all[index].is_kept_by_old_version = Some(check.gap(&name).is_none());
        }
    }
}

/// The reason why the runs of the new version are all that a claim has to hold in, if they are.
fn inheritance_of_untouched(union: &Union<'_>, claim: &RuleClaim<'_>) -> Option<Inheritance> {
    let limits = &claim.limits;
    match claim.subject {
        ClaimSubject::Rule(rule) => match old_rule(union, rule) {
            Some(_) if is_untouched(union, rule, limits) => Some(Inheritance::Untouched),
            Some(_) if is_touched_only_by_deadlines(union, rule, limits) => Some(Inheritance::OtherDeadlines),
            // A new rule of safety is left to the induction, whose invariants the first step tests.
            None if claim.is_liveness() && is_untouched(union, rule, limits) => Some(Inheritance::NewAndUntouched),
            Some(_) | None => None,
        },
        ClaimSubject::Resettable if keeps_resettable(union, limits) => {
            let mut resettable = union.conversions.iter().filter(|it| union.new.entity(it.new).is_resettable());
            let is_old_claim = resettable.all(|it| union.old.entity(it.old).is_resettable());
            Some(if is_old_claim { Inheritance::Untouched } else { Inheritance::NewAndUntouched })
        }
        ClaimSubject::Resettable | ClaimSubject::LegalRows | ClaimSubject::Settled => None,
    }
}
