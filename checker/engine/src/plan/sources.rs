//! The reports of the methods of a plan. Methods only add to these, and the verdict follows from them.
//!
//! An *attempt* is one pass of all methods without a bound. It may prove some rules and fail on others. It assumes the
//! first rows, delays and skews of one bound, so a check makes either a single attempt for the chosen bound, or a
//! *series*: an attempt for each set of these that some bound has.
//!
//! For example, the bounds `a` and `b` begin without rows, and `c` begins with an administrator. Then `a` and `b` have
//! one *start*, and `c` has another. If `a` and `b` differ in a delay, their start gets two attempts. A rule counts as
//! proved only if, for each start, some attempt proves it.

use crate::report::{Extent, Report, RuleReport};
use crate::rules::Kind;
use crate::verdict::Verdict;

/// The worlds in which the runs of a bound begin, as the index of the first bound that has these worlds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Start(pub(super) usize);

/// One pass of the methods without a bound.
pub(super) struct ProofAttempt {
    /// The start that an attempt of a series assumes; `None` for a single attempt.
    pub(super) start: Option<Start>,
    pub(super) report: Report,
}

/// The search of a bound other than the chosen one.
pub(super) struct OtherBound {
    pub(super) name: String,
    /// `None` if the bound is too large to begin.
    pub(super) report: Option<Report>,
}

/// The joint result of all attempts for one rule.
#[derive(Clone, Copy)]
pub(super) enum ProofStatus<'r> {
    /// Every start has a proof. This report has that of the first start.
    Proved(&'r Report),
    /// Some start has no proof. This is the report of its first attempt.
    Failed(&'r Report),
    /// Some start has had no attempt, or there is no series of attempts.
    NotTried,
}

/// The second check that follows one with `--unbounded`. It runs without that option, for the rules about which the
/// declared bounds may say more.
#[derive(Default)]
pub(super) enum Recheck {
    /// There are no such rules, or the check is not one with `--unbounded`.
    #[default]
    NotNeeded,
    /// There are such rules, but the recheck has not ended: a limit may have prevented it, or a bound is too large.
    Missing,
    Done(Box<Report>),
}

impl Recheck {
    pub(super) fn report(&self) -> Option<&Report> {
        match self {
            Self::Done(report) => Some(report),
            Self::NotNeeded | Self::Missing => None,
        }
    }
}

/// The results of the methods so far.
#[derive(Default)]
pub(super) struct MethodReports {
    /// The search within the chosen bound, which is the first by default.
    pub(super) chosen: Option<Report>,
    /// A command for whose messages the chosen bound has too few slots.
    pub(super) overflowing_command: Option<String>,
    pub(super) others: Vec<OtherBound>,
    /// The first attempt has the assumptions of the chosen bound.
    pub(super) attempts: Vec<ProofAttempt>,
    /// The start of each declared bound. It is empty until the series of attempts begins.
    pub(super) starts: Vec<Start>,
    pub(super) recheck: Recheck,
    /// True if a derived bound without entries has been searched to its end. Only then may the next step advise the user
    /// to declare `bound small {}`.
    pub(super) can_advise_empty_bound: bool,
}

impl MethodReports {
    /// Stores the latest attempt at `index`, in place of an interim report on it.
    pub(super) fn set_attempt(&mut self, index: usize, attempt: ProofAttempt) {
        self.attempts.truncate(index);
        self.attempts.push(attempt);
    }

    pub(super) fn attempt_reports(&self) -> impl Iterator<Item = &Report> {
        self.attempts.iter().map(|attempt| &attempt.report)
    }

    /// Stores the search of a further bound, unless an earlier search of it has got further.
    pub(super) fn set_other(&mut self, bound: &str, report: Option<Report>) {
        // A complete search beats an incomplete one, and otherwise the search with more worlds wins.
        let progress = |report: &Option<Report>| report.as_ref().map(|it| (it.incomplete.is_none(), it.worlds));
        match self.others.iter_mut().find(|other| other.name == bound) {
            Some(known) if progress(&report) >= progress(&known.report) => known.report = report,
            Some(_) => {}
            None => self.others.push(OtherBound { name: bound.to_owned(), report }),
        }
    }

    /// Returns true if a search of a further bound was complete.
    pub(super) fn has_reached_end_of(&self, bound: &str) -> bool {
        self.other_reports().any(|other| other.bound == bound && other.incomplete.is_none())
    }

    pub(super) fn other_reports(&self) -> impl Iterator<Item = &Report> {
        self.others.iter().filter_map(|other| other.report.as_ref())
    }

    /// Returns the report of the first attempt, if the chosen bound had too few slots for its messages and the attempt
    /// holds. It covers every run of that bound.
    pub(super) fn proof_in_place_of(&self, chosen: &Report) -> Option<Report> {
        let command = self.overflowing_command.as_ref()?;
        let mut proof = self.attempts.first()?.report.clone();
        if proof.verdict != Verdict::Holds {
            return None;
        }

        proof.bound_says += &format!(
            " The bound `{}` has no room for all messages to `{command}`, so the check went on without a bound.",
            chosen.bound
        );
        Some(proof)
    }

    /// Tells whether a rule is proved from every start. The first start without a proof decides.
    ///
    /// One proof for each start is enough, because it holds for all delays and for the greatest skews.
    pub(super) fn proof_status(&self, rule: &RuleReport) -> ProofStatus<'_> {
        let mut first_proof = None;
        for &start in &self.starts {
            let from_start = self.attempts.iter().filter(|attempt| attempt.start == Some(start));
            let mut reports = from_start.map(|attempt| &attempt.report);
            let Some(proof) = reports.clone().find(|report| proves(report, rule)) else {
                return reports.next().map_or(ProofStatus::NotTried, ProofStatus::Failed);
            };
            first_proof.get_or_insert(proof);
        }
        first_proof.map_or(ProofStatus::NotTried, ProofStatus::Proved)
    }
}

/// Returns true if the report of an attempt has a proof of a rule.
fn proves(attempt: &Report, rule: &RuleReport) -> bool {
    if attempt.scope(&rule.name).is_none_or(|scope| scope.extent != Extent::Unbounded) {
        return false;
    }

    // A vacuous verdict can be unbounded too: something is never reached. Nothing breaks a declared rule then. But a
    // built-in rule about coverage has failed, so a built-in rule must hold.
    let verdict = find(attempt, &rule.name).map(|attempted| attempted.verdict);
    if rule.kind == Kind::Builtin { verdict == Some(Verdict::Holds) } else { verdict != Some(Verdict::Violated) }
}

pub(super) fn find<'r>(report: &'r Report, name: &str) -> Option<&'r RuleReport> {
    report.rules.iter().find(|rule| rule.name == name)
}
