//! Checks one version alone, as `selvedge check` does for a new database.

use super::engine::{MigrationEngine, reason};
use super::union::CodeVersion;
use selvedge_engine::__private::check::PlanProgress;
use selvedge_engine::__private::rules::{Builtin, TimerRule};
use selvedge_engine::__private::unbounded::with_kept_paths_only;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::{CheckPlan, Options};
use selvedge_report::checklist::Finding;
use selvedge_report::declaration::with_rules;
use selvedge_report::report::Report;
use selvedge_spec::ir::System;
use std::cell::OnceCell;

/// The result of checking some rules of a version.
pub(super) struct VersionCheck {
    /// The report, or the reason why there is none.
    pub(super) report: Result<Report, String>,
    /// The proof file that the check would write, with the invariants that it has inferred.
    pub(super) proof_file: Option<String>,
}

impl VersionCheck {
    /// Checks the old version. It skips the bounds that no rule names, which cannot establish anything.
    pub(super) fn of_old(engine: &MigrationEngine<'_>, rules: &[String]) -> Self {
        let mut options = engine.remaining_options(None);
        options.unbounded.enabled = true;
        Self::run(engine, CodeVersion::Old, engine.union.old.as_declared().clone(), rules, &options)
    }

    /// Checks the new version with all methods. `bound` is the index of the bound that `--bound` names. The version
    /// then loses its other bounds, because passing the option on would switch the other methods off.
    pub(super) fn of_new(engine: &MigrationEngine<'_>, rules: &[String], bound: Option<usize>) -> Self {
        let mut system = engine.union.new.as_declared().clone();
        if let Some(bound) = bound {
            keep_only_bound(&mut system, bound);
        }
        Self::run(engine, CodeVersion::New, system, rules, &engine.remaining_options(None))
    }

    /// Checks the new version as `selvedge check --bound` does.
    pub(super) fn of_new_within_bound(engine: &MigrationEngine<'_>, rules: &[String]) -> Self {
        let options = Options { bound: engine.options.bound.clone(), ..engine.remaining_options(None) };
        Self::run(engine, CodeVersion::New, engine.union.new.as_declared().clone(), rules, &options)
    }

    fn run(
        engine: &MigrationEngine<'_>,
        version: CodeVersion,
        system: System,
        rules: &[String],
        options: &Options,
    ) -> Self {
        if let Some(stop) = engine.stop() {
            return Self { report: Err(stop.reason().to_owned()), proof_file: None };
        }

        let proof_file = OnceCell::new();
        let keeper = |text: &str| _ = proof_file.set(text.to_owned());
        let word = if version == CodeVersion::Old { "old" } else { "new" };
        let observer = |state: &PlanProgress<'_>| {
            (engine.observer)(&format!("check of the {word} version: {}", state.method), &state.open_rules());
        };

        let mut declaration = engine.declaration_of(version, system.with_messages());
        let mut plan = CheckPlan::new().only_rules(rules).observed_by(&observer);
        if needs_lemmas(&declaration, rules) {
            plan = plan.keeping_proofs(&keeper);
        } else {
            // The check would still prove the declared rules and their invariants. So the rules are removed, except the
            // hidden ones for `until`, and the proof file keeps only its paths.
            declaration = with_kept_paths_only(with_rules(&declaration, &|rule| rule.end_of_runs().is_some()));
        }

        let report = plan.check_interpreted(&declaration, options).map_err(|error| reason(&error));
        Self { report, proof_file: proof_file.into_inner() }
    }

    /// Returns the reason why the check does not establish a rule, if it does not.
    pub(super) fn gap(&self, rule: &str) -> Option<String> {
        let checklist = match &self.report {
            Ok(report) => report.checklist(),
            Err(reason) => return Some(reason.clone()),
        };
        match checklist.entries().iter().find(|entry| entry.subject == rule).map(|entry| &entry.finding) {
            Some(Finding::Established { .. }) => None,
            Some(finding) => Some(finding.detail().to_owned()),
            None => Some("the check has no result for it".to_owned()),
        }
    }
}

/// Returns true if one of some rules needs a proof, which the declared rules may help to find.
fn needs_lemmas(declaration: &Declaration, rules: &[String]) -> bool {
    let declared = declaration.lowered.rules.iter().map(|rule| rule.name.as_str());
    let mut provable = declared.chain([TimerRule::TimersAdvance.name(), Builtin::RowsComeBack.name()]);
    provable.any(|name| rules.iter().any(|rule| rule == name))
}

/// Removes all bounds but one, and the claims that do not apply in it.
fn keep_only_bound(system: &mut System, bound: usize) {
    system.bounds = vec![system.bounds.swap_remove(bound)];
    system.rules.retain(|rule| rule.is_decided_within(bound));
    // `within` has indices of bounds, and the chosen one is now the first.
    for rule in system.rules.iter_mut().filter(|rule| !rule.within.is_empty()) {
        rule.within = vec![0];
    }
    keep_resettable_within(system, Some(bound));
}

/// Adapts `resettable` to a system with a single bound: the declared one at an index, or one that is made up.
pub(super) fn keep_resettable_within(system: &mut System, bound: Option<usize>) {
    for entity in &mut system.entities {
        let Some(claim) = entity.resettable.as_mut().filter(|claim| !claim.within.is_empty()) else { continue };
        if bound.is_some_and(|bound| claim.within.contains(&bound)) {
            claim.within = vec![0];
        } else {
            entity.resettable = None;
        }
    }
}
