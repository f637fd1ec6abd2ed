//! Seeks counterexamples in runs across the migration, with messages, any values and any number of rows.

use super::RuleClaims;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{RuleClaim, refuted};
use crate::migrate::engine::Engine;
use crate::migrate::phases::Phases;
use crate::migrate::renumber::Renumber;
use crate::migrate::senders::limits_delays;
use crate::migrate::spliced::spliced_runs;
use crate::migrate::union::Union;
use selvedge_engine::unbounded::internal::{RunEffort, seek_violation_from};
use selvedge_spec::ir::Supplied;
use std::collections::BTreeMap;

impl RuleClaims<'_> {
    /// Replays the paths of both versions for the claims that no bounded search reaches, before any proof is tried.
    pub(super) fn replay_known_paths(&mut self, engine: &Engine<'_>) {
        let due = self.open_safety_claims(RuleClaim::needs_messages);
        self.run(engine, &due, RunEffort::First);
    }

    /// Lets the guided search vary those paths, for the claims that are still undecided.
    pub(super) fn search_guided(&mut self, engine: &Engine<'_>) {
        let due = self.open_safety_claims(|claim| self.sufficient_search(claim).is_none());
        self.run(engine, &due, RunEffort::Longest);
    }

    fn open_safety_claims<'c>(&'c self, is_due: impl Fn(&RuleClaim<'c>) -> bool) -> Vec<usize> {
        let open = self.all.iter().enumerate().filter(|(_, claim)| claim.finding.is_none() && claim.claims_safety());
        open.filter(|(_, claim)| is_due(claim)).map(|(index, _)| index).collect()
    }

    fn run(&mut self, engine: &Engine<'_>, due: &[usize], effort: RunEffort) {
        let Some(whole) = engine.whole.filter(|whole| has_real_runs(whole)) else { return };
        if due.is_empty() || self.is_refused() || engine.stop().is_some() {
            return;
        }
        let method = if effort == RunEffort::First { "paths of both versions" } else { "guided search" };
        engine.announce(method, due.iter().map(|index| self.all[*index].name()));

        let phases = Phases::punctual(whole, BoundChoice::Small(1));
        let rules = due.iter().filter_map(|index| self.all[*index].phased(&phases)).collect();
        let Ok(mut phased) = phases.for_runs(rules) else { return };
        let paths = engine.paths.each_ref().map(|paths| paths.to_outcomes(&engine.options(None)));
        let seeds = spliced_runs(whole, &phased, paths);

        // A report of runs knows a rule by its name, which the copies for old commands share.
        let mut names = BTreeMap::new();
        for (index, rule) in phased.system.rules.iter_mut().enumerate() {
            let unique = format!("{} {index}", rule.name);
            names.insert(unique.clone(), std::mem::replace(&mut rule.name.text, unique));
        }
        let declaration = engine.declaration(phased.system);
        let Ok(mut report) = seek_violation_from(&declaration, &engine.options(None), &seeds, effort) else { return };
        for rule in &mut report.rules {
            if let Some(name) = names.remove(&rule.name) {
                rule.name = name;
            }
        }

        for index in due {
            let claim = &mut self.all[*index];
            if let Some(rule) = claim.violation(&report) {
                claim.finding = Some(refuted(&format!("{} in this run", claim.failure()), engine, rule));
            }
        }
    }
}

/// Returns false if a run could deliver a message later than its `delay`, or give an old command several tenants.
fn has_real_runs(union: &Union<'_>) -> bool {
    let renumber = Renumber::new(union);
    let is_known = |old: &Supplied| union.system.is_tenant(&renumber.ty(&old.field.ty));
    !limits_delays(union) && union.old.tenant().is_none_or(is_known)
}
