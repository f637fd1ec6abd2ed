//! The reports of the methods of a plan. Methods only add to these, and the verdict follows from them.
//!
//! An *attempt* is one pass of all methods without a bound. It may prove some rules and fail on others. It assumes the
//! first rows, delays and skews of one bound, so a check makes an attempt for each set of these that some bound has.
//!
//! For example, the bounds `a` and `b` begin without rows, and `c` begins with an administrator. Then `a` and `b` have
//! one *start*, and `c` has another. If `a` and `b` differ in a delay, their start gets two attempts. A rule counts as
//! proved only if, for each start, some attempt proves it.

use crate::report::{Report, RuleReport};
use crate::rules::{Kind, RuleInfo, TimerRule};
use crate::verdict::Verdict;
use selvedge_report::report::ReportBound;

/// The worlds in which the runs of a bound begin, as the index of the first bound that has these worlds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Start(pub(super) usize);

/// One pass of the methods without a bound.
pub(super) struct ProofAttempt {
    pub(super) start: Start,
    pub(super) report: Report,
}

/// The search of a bound other than the chosen one.
pub(super) struct OtherBound {
    pub(super) name: String,
    /// The report, or the reason why the bound is too large to begin.
    pub(super) report: Result<Report, String>,
}

/// The joint result of all attempts for one rule.
#[derive(Clone, Copy)]
pub(super) enum ProofStatus<'r> {
    /// Every start has a proof. This report has that of the first start.
    Proved(&'r Report),
    /// Some start has no proof. This is the report of its first attempt.
    Failed(&'r Report),
    /// Some start has had no attempt.
    NotTried,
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
    /// The start of each considered bound. It is empty until the attempts begin.
    pub(super) starts: Vec<Start>,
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

    /// Lists the results of all attempts for all rules.
    pub(super) fn attempted_rules(&self) -> impl Iterator<Item = &RuleReport> {
        self.attempt_reports().flat_map(|attempt| &attempt.rules)
    }

    /// Stores the search of a further bound, unless an earlier search of it has got further.
    pub(super) fn set_other(&mut self, bound: &str, report: Result<Report, String>) {
        // A complete search beats an incomplete one, and otherwise the search with more worlds wins.
        let progress = |report: &Result<Report, _>| report.as_ref().ok().map(|it| (it.incomplete.is_none(), it.worlds));
        match self.others.iter_mut().find(|other| other.name == bound) {
            Some(known) if progress(&report) >= progress(&known.report) => known.report = report,
            Some(_) => {}
            None => self.others.push(OtherBound { name: bound.to_owned(), report }),
        }
    }

    /// Returns true if a search of a further bound was complete.
    pub(super) fn has_reached_end_of(&self, bound: &str) -> bool {
        self.other_reports().any(|other| other.bound.is(bound) && other.incomplete.is_none())
    }

    pub(super) fn other_reports(&self) -> impl Iterator<Item = &Report> {
        self.others.iter().filter_map(|other| other.report.as_ref().ok())
    }

    /// Lists the searches of all declared bounds.
    pub(super) fn bound_reports(&self) -> impl Iterator<Item = &Report> {
        self.chosen.iter().chain(self.other_reports())
    }

    /// Returns the search of a declared bound, or the reason why there is none.
    pub(super) fn of_bound(&self, bound: &str) -> Result<&Report, &str> {
        if let Some(chosen) = self.chosen.as_ref().filter(|chosen| chosen.bound.is(bound)) {
            return Ok(chosen);
        }
        let other = self.others.iter().find(|other| other.name == bound).ok_or("the check ended before its search")?;
        other.report.as_ref().map_err(String::as_str)
    }

    /// Returns the report of the first attempt, if the chosen bound had too few slots for its messages and the attempt
    /// holds. It covers every run of that bound.
    pub(super) fn proof_in_place_of(&self, chosen: &Report) -> Option<Report> {
        let command = self.overflowing_command.as_ref()?;
        let mut proof = self.attempts.first()?.report.clone();
        if proof.verdict != Verdict::Holds {
            return None;
        }

        if let ReportBound::Unbounded { summary } = &mut proof.bound {
            *summary += &format!(
                " The bound `{}` has no room for all messages to `{command}`, so the check went on without a bound.",
                chosen.bound
            );
        }
        Some(proof)
    }

    /// Tells whether a rule is proved from every start. The first start without a proof decides. For a `reach` or a
    /// `hazard`, a proof shows that there is no example.
    ///
    /// One proof for each start is enough, because it holds for all delays and for the greatest skews.
    pub(super) fn proof_status(&self, rule: &RuleInfo) -> ProofStatus<'_> {
        let mut first_proof = None;
        for &start in &self.starts {
            let from_start = self.attempts.iter().filter(|attempt| attempt.start == start);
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
fn proves(attempt: &Report, rule: &RuleInfo) -> bool {
    // An attempt passes `timers_advance` only with a proof. Its scope can still be a bound, if no command creates some
    // rows. That is enough, because nobody has made a claim about other first rows.
    if !attempt.is_proved(&rule.name) && rule.name != TimerRule::TimersAdvance.name() {
        return false;
    }

    // A vacuous verdict can be unbounded too: something is never reached. Nothing breaks a declared rule then. But a
    // built-in rule about coverage has failed, so a built-in rule must hold.
    let verdict = find(attempt, &rule.name).map(|attempted| attempted.verdict);
    match rule.kind {
        Kind::Builtin => verdict == Some(Verdict::Holds),
        Kind::Always | Kind::Never | Kind::Eventually => verdict != Some(Verdict::Violated),
        Kind::Reach | Kind::Hazard => verdict == Some(Verdict::Violated),
    }
}

pub(super) fn find<'r>(report: &'r Report, name: &str) -> Option<&'r RuleReport> {
    report.rules.iter().find(|rule| rule.name == name)
}
