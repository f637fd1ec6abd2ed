//! The reports of the methods of a plan. Methods only add to these, and the verdict follows from them.
//!
//! A *proof* is here the report of the methods without a bound, whether or not they have succeeded. They run once for
//! each set of first rows, delays and skews that some bound assumes. Bounds with the same first rows have the same
//! *start*.

use crate::report::{Extent, Report, RuleReport};
use crate::rules::Kind;
use crate::verdict::Verdict;

/// The results of the methods so far.
#[derive(Default)]
pub(super) struct MethodReports {
    /// The search within the chosen bound, which is the first by default.
    pub(super) chosen: Option<Report>,
    /// A command for whose messages that bound has too few slots.
    pub(super) overflowing_command: Option<String>,
    /// The names of further bounds with their searches; `None` if one is too large to begin.
    pub(super) others: Vec<(String, Option<Report>)>,
    /// The results without a bound, for each set of assumptions. The first has those of the chosen bound.
    pub(super) proofs: Vec<Report>,
    /// With `--unbounded`, the check without that option that has followed for the undecided rules.
    pub(super) plain: Option<Report>,
    /// True if that check is due, also if a limit has prevented it.
    pub(super) needs_plain: bool,
    /// The *start* of each bound: the index of the first bound that has the same first worlds.
    pub(super) starts: Vec<usize>,
    /// True if `bound b {}` has been searched to its end.
    pub(super) is_empty_bound_small: bool,
    /// The start that each of the `proofs` assumes. [`Self::begin_proof`] adds it before the proof has a report.
    starts_of_proofs: Vec<usize>,
}

impl MethodReports {
    /// Notes the start of the next proof, and forgets that of an attempt which has left no report.
    pub(super) fn begin_proof(&mut self, start: usize) {
        self.starts_of_proofs.truncate(self.proofs.len());
        self.starts_of_proofs.push(start);
    }

    /// Stores the report of the latest proof, in place of an earlier version of it.
    pub(super) fn set_proof(&mut self, index: usize, report: Report) {
        self.proofs.truncate(index);
        self.proofs.push(report);
    }

    /// Stores the search of a further bound, in place of a shorter one. A search that a limit has cut off sooner is dropped.
    pub(super) fn set_other(&mut self, bound: &str, report: Option<Report>) {
        // A complete search beats an incomplete one, and otherwise the search with more worlds wins.
        let progress = |report: &Option<Report>| report.as_ref().map(|it| (it.incomplete.is_none(), it.worlds));
        match self.others.iter_mut().find(|(name, _)| name == bound) {
            Some((_, known)) if progress(&report) >= progress(known) => *known = report,
            Some(_) => {}
            None => self.others.push((bound.to_owned(), report)),
        }
    }

    /// Returns true if a search of a further bound was complete.
    pub(super) fn has_reached_end_of(&self, bound: &str) -> bool {
        self.other_reports().any(|other| other.bound == bound && other.incomplete.is_none())
    }

    pub(super) fn other_reports(&self) -> impl Iterator<Item = &Report> {
        self.others.iter().filter_map(|(_, report)| report.as_ref())
    }

    /// Returns the first proof if it holds, and the chosen bound had too few slots for its messages. The proof covers
    /// every run of that bound.
    pub(super) fn proof_in_place_of(&self, chosen: &Report) -> Option<Report> {
        let command = self.overflowing_command.as_ref()?;
        let mut proof = self.proofs.first()?.clone();
        if proof.verdict != Verdict::Holds {
            return None;
        }

        proof.bound_says += &format!(
            " The bound `{}` has no room for all messages to `{command}`, so the check went on without a bound.",
            chosen.bound
        );
        Some(proof)
    }

    /// Returns a report that proves a rule, provided that every start has such a report. Otherwise returns the failed
    /// attempt of the first start without one, if there was an attempt.
    ///
    /// One proof for each start is enough, because it holds for all delays and for the greatest skews.
    pub(super) fn weakest_proof(&self, rule: &RuleReport) -> Option<&Report> {
        let mut first = None;
        for start in &self.starts {
            let proofs = self.proofs.iter().zip(&self.starts_of_proofs);
            let mut attempts = proofs.filter(|(_, assumed)| *assumed == start).map(|(proof, _)| proof);
            let Some(proof) = attempts.clone().find(|proof| proves(proof, rule)) else { return attempts.next() };
            first.get_or_insert(proof);
        }
        first
    }
}

/// Returns true if a report without a bound has a proof of a rule.
pub(super) fn proves(proof: &Report, rule: &RuleReport) -> bool {
    let verdict = find(proof, &rule.name).map(|rule| rule.verdict);
    // This extent also marks a proof that something is never reached, which a built-in rule would report as vacuous.
    let is_unbroken =
        if rule.kind == Kind::Builtin { verdict == Some(Verdict::Holds) } else { verdict != Some(Verdict::Violated) };
    is_unbroken && proof.scope(&rule.name).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

pub(super) fn find<'r>(report: &'r Report, name: &str) -> Option<&'r RuleReport> {
    report.rules.iter().find(|rule| rule.name == name)
}
