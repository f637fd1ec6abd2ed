//! Seeks counterexamples in runs across the migration, with messages, any values and any number of rows.
//!
//! The runs begin as the paths that checks of the two versions have found, with the conversion of the rows [spliced
//! in](crate::migrate::spliced). The path `Place, Ship` gives `old Place`, the conversion, `new Ship`, among others.
//!
//! A *claim* is mostly a rule of the new version. Runs can only refute a claim, so skipping them establishes nothing.
//! They select their claims by these properties:
//!
//! | property | the claim |
//! |---|---|
//! | `is_open` | has no finding yet, although a `sufficient_search` within a bound may establish it in the end |
//! | `needs_messages` | depends on messages or outside systems, which the searches within bounds do not follow |
//! | `is_unbounded_safety` | is one of safety, and no `within` restricts it to some bounds |

use super::RuleClaims;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::counterexample::refuted;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::phases::Phases;
use crate::migrate::renumber::Renumber;
use crate::migrate::senders::limits_delays;
use crate::migrate::spliced::spliced_runs;
use crate::migrate::union::Union;
use selvedge_engine::__private::unbounded::{RunEffort, TimedRun, seek_violation_from};
use selvedge_report::report::Report;
use selvedge_spec::ir::{LoweredSystem, Rule, System};
use std::collections::BTreeMap;

impl RuleClaims<'_> {
    /// Replays the paths of both versions for the open claims that need messages, before any proof is tried.
    pub(super) fn replay_known_paths(&mut self, engine: &MigrationEngine<'_>) {
        let selected = self.select(|claim| claim.is_unbounded_safety() && claim.is_open() && claim.needs_messages());
        self.refute_by_runs(engine, &selected, RunEffort::First);
    }

    /// Lets the guided search vary those paths, for the claims that nothing establishes or refutes.
    pub(super) fn search_guided(&mut self, engine: &MigrationEngine<'_>) {
        let selected =
            self.select(|it| it.is_unbounded_safety() && it.is_open() && self.sufficient_search(it).is_none());
        self.refute_by_runs(engine, &selected, RunEffort::Longest);
    }

    /// Refutes those of the claims at the `selected` indices that some run breaks.
    fn refute_by_runs(&mut self, engine: &MigrationEngine<'_>, selected: &[usize], effort: RunEffort) {
        if selected.is_empty() || self.is_migration_refused() {
            return;
        }
        let make_rules =
            |phases: &Phases<'_>| selected.iter().filter_map(|index| self.all[*index].as_phased_rule(phases)).collect();
        let Some(report) = report_of_runs(engine, &make_rules, effort) else { return };

        for index in selected {
            let claim = &mut self.all[*index];
            if let Some(rule) = claim.violation(&report) {
                claim.finding = Some(refuted(&format!("{} in this run", claim.violation_words()), engine.union, rule));
            }
        }
    }
}

/// Executes runs until one of the rules from `make_rules` breaks. Returns `None` if a limit is reached, if the runs
/// might not be real, or if they cannot be set up.
pub(super) fn report_of_runs(
    engine: &MigrationEngine<'_>,
    make_rules: &dyn Fn(&Phases<'_>) -> Vec<Rule>,
    effort: RunEffort,
) -> Option<Report> {
    // Runs go through the outside systems too, so they need the union that has the outside items of both versions.
    let union = engine.with_outside?;
    if !has_real_runs(union) || engine.stop().is_some() {
        return None;
    }

    // A run with a timer that is later than its `delay` would refute nothing.
    let phases = Phases::punctual(union, BoundChoice::FOR_UNBOUNDED);
    let rules = make_rules(&phases);
    let method = if effort == RunEffort::First { "paths of both versions" } else { "guided search" };
    engine.announce(method, rules.iter().map(|rule| rule.name.as_str()));

    let phased = phases.for_runs(rules).ok()?;
    let paths = engine.paths.each_ref().map(|paths| paths.to_outcomes(&engine.remaining_options(None)));
    let seeds = spliced_runs(union, &phased, paths);
    seek_with_unique_names(engine, phased.system, &seeds, effort)
}

/// Seeks a violation from some runs. A report of runs knows a rule by its name, but a rule about one command shares its
/// name with its copies for the old command. So the names are numbered for the search, and restored in its report.
fn seek_with_unique_names(
    engine: &MigrationEngine<'_>,
    mut system: System,
    seeds: &[TimedRun],
    effort: RunEffort,
) -> Option<Report> {
    let mut declared_names = BTreeMap::new();
    for (index, rule) in system.rules.iter_mut().enumerate() {
        let unique = format!("{} {index}", rule.name);
        declared_names.insert(unique.clone(), std::mem::replace(&mut rule.name.text, unique));
    }

    let mut report = seek_violation_from(
        &engine.declaration(LoweredSystem::without_messages(system)),
        &engine.remaining_options(None),
        seeds,
        effort,
    )
    .ok()?;
    for rule in &mut report.rules {
        if let Some(name) = declared_names.remove(&rule.name) {
            rule.name = name;
        }
    }
    Some(report)
}

/// Returns true if each run could happen in production, so that a violation in it is a real one.
///
/// The system for runs itself excludes late timers, and hands each message of the outbox to one version. It does not
/// enforce the `delay` of a message, and knows only the new tenant, so these must not matter.
fn has_real_runs(union: &Union<'_>) -> bool {
    // A run can deliver a message at any time, also later than its `delay` allows.
    !limits_delays(union) && knows_old_tenant(union)
}

/// Returns true if the old version has no tenant, or if its type is that of the union's tenant too.
///
/// A server gives all inputs of one request the same tenant. Runs do likewise, but only for the union's tenant, which
/// is that of the new version. If a migration changes its type from `TeamId` to `OrgId`, a run could send an old
/// command with two different `TeamId`s, which no server would.
fn knows_old_tenant(union: &Union<'_>) -> bool {
    let Some(old_tenant) = union.old.tenant() else { return true };
    union.system.is_tenant(&Renumber::new(union).ty(&old_tenant.field.ty))
}
