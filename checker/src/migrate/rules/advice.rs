//! The options and edits with which the claims that are not established would pass.

use super::RuleClaims;
use crate::migrate::bounds::BoundChoice;
use crate::migrate::claim::{ClaimSubject, RuleClaim};
use selvedge_spec::BoundSketch;
use selvedge_spec::ir::EntityId;
use std::collections::BTreeMap;

/// The most rows of each entity in a proposed bound. Its inputs can have more values than those of a small bound.
const PROPOSED_ROWS: u8 = 2;

impl RuleClaims<'_> {
    /// Lists the things to do, each once.
    pub(super) fn advice(&self) -> Vec<String> {
        let mut by_remedy: BTreeMap<String, Vec<&str>> = BTreeMap::new();
        let mut advice = Vec::new();
        for claim in &self.all {
            if claim.needs_offline {
                advice.push(format!("pass `--offline`, whose step tests the stored rows for `{}`", claim.name()));
            } else if let Some(remedy) = self.bound_to_name(claim) {
                by_remedy.entry(remedy).or_default().push(claim.name());
            }
        }

        for (remedy, names) in by_remedy {
            advice.push(format!("to claim `{}` only within a bound, {remedy}", names.join("`, `")));
        }
        advice.extend(self.advice_of_check.clone());
        advice
    }

    /// Says how to limit an open claim to the bound in which it has held, if there is one.
    fn bound_to_name(&self, claim: &RuleClaim<'_>) -> Option<String> {
        let can_be_limited = claim.limits.is_empty() && !matches!(claim.subject, ClaimSubject::LegalRows);
        // A bound is no remedy for a missing solver, or for stored rows that nothing can test.
        let has_other_cause = claim.failures.lacks_solver || claim.failures.old_version.is_some();
        if !claim.is_open() || !can_be_limited || has_other_cause || self.is_migration_refused() {
            return None;
        }

        let bounds = &self.new.system.bounds;
        match claim.searches.best()? {
            BoundChoice::Declared(index) => Some(format!("pass `--bound {}`", bounds[index].name)),
            BoundChoice::Small(rows) if bounds.is_empty() => {
                let bound = self.bound_with(u8::try_from(rows).map_or(PROPOSED_ROWS, |rows| rows.min(PROPOSED_ROWS)));
                Some(format!("write `{bound}` in the new version, and pass `--bound small`"))
            }
            BoundChoice::Small(_) => None,
        }
    }

    /// The text of a bound with this many rows of each entity. If some key cannot be counted, it derives all keys.
    fn bound_with(&self, rows: u8) -> String {
        let system = &self.new.system;
        let sketch = BoundSketch::with_rows((0..system.entities.len()).map(EntityId), rows);
        match sketch.added_to(system, "small") {
            Some(_) => format!("bound small {{ {} }}", sketch.text(system)),
            None => "bound small {}".to_owned(),
        }
    }
}
