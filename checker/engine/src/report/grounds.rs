//! The words for proofs, gaps and the origins of paths, which a verbose report has as footnotes.

use crate::ledger::{Attempt, EarlyEnd, Entry, Gaps, InDerivedBound, Ledger, MissingRank, Obstacle, Origin, Proof};
use crate::rules::{Builtin, Kind};
use crate::support::numbers::plural;
use selvedge_spec::ir::System;
use selvedge_spec::spelling::enumeration;

/// Returns the remark on a path that may not be the shortest; empty for one that is.
pub(super) fn origin_text(origin: Origin) -> &'static str {
    match origin {
        Origin::Bound(_) | Origin::Arrangements => "",
        Origin::DerivedBound => "a search within a derived bound found the path, so a shorter one may exist",
        Origin::ProofFile => "the path is part of one in the proof file, so a shorter one may exist",
        Origin::Run => "a random run found the path, so a shorter one may exist",
        #[cfg(feature = "solver")]
        Origin::Solver => "Z3 found the path; a shorter one may exist",
        Origin::HangSearch => "a search for hangs found the path, so a shorter one may exist",
    }
}

pub(super) fn proof_text(system: &System, proof: &Proof) -> String {
    match proof {
        Proof::Arrangements(searches) => searches.join("; "),
        Proof::OneRow { worlds } => format!(
            "visited all {} that one row can reach with any input, which is enough for any number",
            plural(*worlds, "world")
        ),
        Proof::Induction { needs_inferred_invariants } => {
            let invariants = if *needs_inferred_invariants { "; it needs the inferred invariants" } else { "" };
            format!("Z3 proved it by induction over the steps of the declaration{}{invariants}", timing_text(system))
        }
        Proof::Rank(rank) => {
            let measures: String = rank.measures.iter().map(|measure| format!(", `{measure}`")).collect();
            let mut parts = vec![format!(
                "Z3 proved it by a rank that no command raises while the rule waits, and that a fair command lowers: the state{measures}"
            )];
            let helpers = rank.helpers.iter().map(|entity| &system.entity(*entity).name);
            parts.extend(helpers.map(|entity| format!("it needs the progress of other rows of `{entity}`")));
            let receivers = rank.messages.iter().map(|id| &system.command(*id).name);
            parts.extend(receivers.map(|command| format!("it needs the delivery of messages to `{command}`")));
            parts.extend(rank.rules.iter().map(|rule| format!("it needs the rule `{}`", system.rules[*rule].name)));
            parts.join("; ")
        }
    }
}

/// Says which timing and which deliveries an induction covers.
fn timing_text(system: &System) -> String {
    let has_skew = system.bounds.iter().flat_map(|bound| &bound.skew).any(|skew| *skew > 0);
    let parts = [
        (system.uses_time(), "every instant up to the year 4000"),
        (system.has_timers(), "any delay of its timers"),
        (system.uses_time() && has_skew, "the greatest skews of its bounds"),
        (system.commands.iter().any(|it| it.from.is_some()), "messages in any order, with any delay and repeats"),
    ];
    let parts: Vec<_> = parts.iter().filter(|(applies, _)| *applies).map(|(_, text)| *text).collect();
    if parts.is_empty() { String::new() } else { format!(", for {}", enumeration(&parts, "and")) }
}

/// Says what an attempt has tried for a rule, and why that is no proof.
pub(super) fn gaps_text(ledger: &Ledger, entry: &Entry, attempt: &Attempt, gaps: &Gaps) -> String {
    if entry.id == Builtin::RowsComeBack.into() {
        return "`resettable` is proved only for independent rows whose inputs have few values".to_owned();
    }
    if entry.rule.kind == Kind::Eventually {
        return missing_rank_text(gaps.rank.as_ref(), ledger.missing_solver.is_some());
    }

    // The step that the induction cannot exclude comes first, because the user can act on it.
    let mut parts = Vec::from_iter(gaps.induction.as_ref().map(|failure| failure.description.clone()));
    let is_test = (entry.rule.kind == Kind::Builtin && !entry.claims_all_worlds) || entry.asks.is_coverage();
    if is_test && let Some(runs) = attempt.tests() {
        parts.push(format!("tried {}", plural(runs.count, "random run")));
        parts.extend(runs.stop.map(|stop| stop.reason().to_owned()));
    } else {
        parts.extend(gaps.arrangements.searched.iter().cloned());
        parts.extend(gaps.arrangements.early_end.as_ref().map(early_end_text));
    }

    parts.extend(gaps.arrangements.obstacles.iter().map(obstacle_text));
    if !attempt.searches_arrangements {
        parts.push("no search without a bound covers time, messages or `reads`".to_owned());
    }
    parts.join("; ")
}

fn missing_rank_text(missing: Option<&MissingRank>, lacks_solver: bool) -> String {
    match missing {
        None if lacks_solver => "a rank needs Z3".to_owned(),
        None => "ranks prove only `P leads to Q` about each row, with a fair command, a timer, or a message that is \
                 never rejected"
            .to_owned(),
        Some(MissingRank::NotFound(states)) if !states.is_empty() => format!(
            "Z3 found no rank that shows progress for every value: no step is sure to end a wait in `{}`",
            states.join("` or `")
        ),
        Some(MissingRank::NotFound(_)) => "Z3 found no rank that shows progress for every value".to_owned(),
        Some(MissingRank::DeadlineTooLate(timer)) => format!(
            "a deadline of `{timer}` may lie after the year 4000, and so never pass: limit it by a guard or a type"
        ),
    }
}

pub(super) fn early_end_text(end: &EarlyEnd) -> String {
    match end {
        EarlyEnd::Limit { stop, varied } => format!("{}{}", stop.reason(), variety_text(varied)),
        EarlyEnd::StepFailed(fault) => fault.clone(),
        EarlyEnd::ReplayFailed => "a path of the search could not be replayed".to_owned(),
    }
}

fn obstacle_text(obstacle: &Obstacle) -> String {
    match obstacle {
        Obstacle::AnyLength => "no search is complete, because lists, sets or the lengths of texts matter".to_owned(),
        Obstacle::NoCutoff(reason) => format!("no number of rows is known to be enough, because {reason}"),
        Obstacle::Sampled(places) => {
            format!("the declaration computes with {places}, so only samples of them were tried")
        }
        Obstacle::TooFewValues(places) => {
            format!("the search has too few different values for {places}; add examples after `like`")
        }
        Obstacle::TooManySteps(varied) => format!("the search is not complete{}", variety_text(varied)),
        Obstacle::TooManyInputs(inputs) => format!("there are too many combinations of {inputs}"),
        Obstacle::ShortLag => "views lagged by only one command".to_owned(),
        Obstacle::MoreEvents => "the arrangements do not distinguish the values in `more_events`".to_owned(),
    }
}

fn variety_text(fields: &str) -> String {
    if fields.is_empty() { String::new() } else { format!("; the arrangements differ most in {fields}") }
}

/// Says why a derived bound has not decided a rule; `None` if the rule holds there.
pub(super) fn in_derived_bound_text(result: &InDerivedBound) -> Option<String> {
    Some(match result {
        InDerivedBound::Holds(_) => return None,
        InDerivedBound::FailsAtOtherTime => "it fails in the derived bound".to_owned(),
        InDerivedBound::MayLackInput => {
            "it fails in the derived bound, which may lack an input that a fair command needs".to_owned()
        }
        InDerivedBound::NoPremise => "the derived bound does not reach its premise".to_owned(),
        InDerivedBound::Unfinished { reason, counters, .. } if counters.is_empty() => reason.clone(),
        InDerivedBound::Unfinished { reason, counters, .. } => {
            format!("{reason}, since the fair commands keep changing {}", counters.join(" or "))
        }
    })
}
