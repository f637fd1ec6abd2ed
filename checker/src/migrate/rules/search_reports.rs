//! Searches one bound for some claims, and sets aside the violations that need a late timer.
//!
//! A search lets each timer be as late as it likes. If the bound gives a timer a `delay`, a violation may then be no
//! real one. It counts only if a second, *punctual* search, which has no late timers, finds one too.

use super::cone_of;
use crate::migrate::claim::RuleClaim;
use crate::migrate::engine::{MigrationEngine, SearchExtent};
use crate::migrate::phases::{Phases, Purpose};
use selvedge_report::report::Report;

const NEEDS_DELAY: &str = "it breaks if a timer is late, and no `delay` is assumed across a migration";

/// The reports on one bound. An `Err` is the reason why a search has none.
pub(super) struct SearchReports {
    any_delay: Result<Report, String>,
    punctual: PunctualSearch,
}

enum PunctualSearch {
    /// No timer has a `delay`, or the first search has found no violation.
    Needless,
    /// The claims are about whole runs, as liveness is. Only safety has a punctual search.
    Unavailable,
    Done(Box<Result<Report, String>>),
}

impl SearchReports {
    /// Runs the searches for some claims, which are all about safety or all about whole runs, as `purpose` says.
    pub(super) fn run(
        engine: &MigrationEngine<'_>,
        extent: SearchExtent<'_>,
        purpose: Purpose,
        claims: &[&RuleClaim<'_>],
    ) -> Self {
        // The union is the one system that has the rows and commands of both versions.
        let union = engine.union;
        engine.announce(&extent.bound.describe(union.new), claims.iter().map(|claim| claim.name()));

        // The cone has the columns and inputs on which the claims depend. `Phases` orders the events of the migration:
        // first only old code runs, then the rows are converted, and then new code runs.
        let cone = cone_of(union, claims);
        let search = |phases: Phases<'_>| {
            if let Some(stop) = engine.stop() {
                return Err(stop.reason().to_owned());
            }
            let rules = claims.iter().filter_map(|claim| claim.as_phased_rule(&phases)).collect();
            engine.search(&phases, rules, &cone, extent)
        };

        let any_delay = search(Phases::new(union, purpose));
        let has_delays = !union.delays(extent.bound).is_empty();
        let may_rest_on_late_timer = has_delays && claims.iter().any(|claim| violates(&any_delay, claim));
        let punctual = if !may_rest_on_late_timer {
            PunctualSearch::Needless
        } else if purpose == Purpose::Safety {
            PunctualSearch::Done(search(Phases::punctual(union, extent.bound)).into())
        } else {
            PunctualSearch::Unavailable
        };
        Self { any_delay, punctual }
    }

    /// Returns true if the first search has visited all worlds of the bound.
    pub(super) fn is_complete(&self) -> bool {
        self.any_delay.as_ref().is_ok_and(|report| report.incomplete.is_none())
    }

    /// The report that counts for one of the searched claims, or the reason why none does.
    pub(super) fn deciding(&self, claim: &RuleClaim<'_>) -> Result<&Report, String> {
        let first = self.any_delay.as_ref().map_err(String::clone)?;
        if claim.violation(first).is_none() {
            return Ok(first);
        }

        match &self.punctual {
            PunctualSearch::Needless => Ok(first),
            PunctualSearch::Unavailable => Err(NEEDS_DELAY.to_owned()),
            PunctualSearch::Done(second) => confirming(second, claim),
        }
    }
}

fn violates(search: &Result<Report, String>, claim: &RuleClaim<'_>) -> bool {
    search.as_ref().is_ok_and(|report| claim.violation(report).is_some())
}

/// The report of the punctual search if that violates the claim too, or else the reason why the claim stays open.
fn confirming<'r>(punctual: &'r Result<Report, String>, claim: &RuleClaim<'_>) -> Result<&'r Report, String> {
    let report = punctual.as_ref().map_err(String::clone)?;
    if claim.violation(report).is_some() {
        return Ok(report);
    }

    Err(match &report.incomplete {
        Some(reason) => format!("the search without late timers is incomplete: {reason}"),
        None => NEEDS_DELAY.to_owned(),
    })
}
