//! Turns the ends of the searches into proofs and gaps. This is the only place where arrangements prove a rule.
//!
//! A search can miss a violation only if it lacks rows, lacks values, or ends early. Its record has an obstacle or an
//! early end for each of these. A rule is proved if some search is about it, and none of its searches has either. The
//! built-in rules have one search for each entity.

use super::plan::SearchPlan;
use crate::evidence::Evidence;
use crate::ledger::{ArrangementGaps, Obstacle, Proof};
use crate::rules::{Builtin, RuleId};

/// The result for one plan. If a search with samples has run in the place of the planned one, it includes that.
pub(super) struct SearchRecord {
    pub(super) plan: SearchPlan,
    /// The gaps that all its rules share.
    pub(super) gaps: ArrangementGaps,
    /// The obstacles that concern only one rule.
    pub(super) own_obstacles: Vec<(RuleId, Obstacle)>,
    /// True if the search has given up early, and waits to be repeated.
    pub(super) is_postponed: bool,
}

/// Gives each rule the proof or the gaps that follow from all searches so far.
pub(super) fn publish(records: &[SearchRecord], evidence: &mut Evidence<'_>) {
    let general = general_obstacles(evidence);
    for rule in (0..evidence.ledger.entries().len()).map(RuleId) {
        // The searches for the built-in rules have all the coverage, which a `reach` can ask for too.
        let is_coverage = evidence.ledger[rule].asks.is_coverage() && evidence.ledger[rule].within.is_empty();
        let searched_as = if is_coverage { Builtin::EveryOutcomeReached.into() } else { rule };

        let mut gaps = ArrangementGaps::default();
        for record in records.iter().filter(|record| record.plan.rules_in_check().any(|it| it == searched_as)) {
            gaps.searched.extend(record.gaps.searched.iter().cloned());
            gaps.early_end = record.gaps.early_end.clone().or(gaps.early_end);

            let own = record.own_obstacles.iter().chain(&general).filter(|(it, _)| *it == searched_as);
            record.gaps.obstacles.iter().chain(own.map(|(_, it)| it)).for_each(|it| gaps.add_obstacle(it.clone()));
        }

        // A search ends once its rules have paths. And no arrangement shows whether a row can come back.
        let is_provable = evidence.open().is_undecided(rule) && rule != Builtin::RowsComeBack.into();
        if is_provable && gaps.is_tested() && gaps.obstacles.is_empty() {
            evidence.prove(rule, Proof::Arrangements(gaps.searched));
        } else {
            evidence.ledger[rule].gaps_mut().arrangements = gaps;
        }
    }
}

/// Lists the built-in rules that no search can prove for the system under check, each with the reason.
fn general_obstacles(evidence: &Evidence<'_>) -> Vec<(RuleId, Obstacle)> {
    let mut obstacles = Vec::new();
    if evidence.setting.subject().is_ok_and(|subject| subject.lags()) {
        obstacles.extend(
            [Builtin::EventualViewsConverge, Builtin::DeletedRowsGone].map(|it| (it.into(), Obstacle::ShortLag)),
        );
    }
    if evidence.setting.declared_system.has_more_events() {
        obstacles.extend(
            [Builtin::EventsAsDeclared, Builtin::EventsRebuildRows].map(|it| (it.into(), Obstacle::MoreEvents)),
        );
    }
    obstacles
}
