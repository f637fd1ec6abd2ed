//! Reports what is true of every history: a line that none explains, a line that is undecided, a rule that is broken.
//!
//! A *history* is one possible explanation of the log. Its `tracker` has the rows that it leaves, and its *breaches*:
//! the rules that it breaks and that are not reported yet. A *doubt* is a reason why the system may be right all the
//! same. The `standings` are the results of the rules, which all histories share.
//!
//! For example, one history breaks a rule at line 3 and the other at line 5. Either may be the true one, so nothing is
//! reported at line 3. The breach stays with its history, and the rule is reported as broken at line 5.

use super::Histories;
use crate::follow::LogFinding;
use crate::follow::judge::{RuleSubject, Watched};
use crate::follow::standing::Doubt;
use crate::follow::track::{Acceptance, Breach};
use crate::line::LogLine;
use selvedge_spec::sort::sort_by_key;

impl Histories<'_> {
    /// Reports a line that no history explains, and applies it all the same to the one that came closest. The other
    /// histories are dropped. With a `doubt`, the line is reported as incomplete instead of unexplained.
    pub(super) fn report_and_accept(&mut self, line: &LogLine, doubt: Option<Doubt>, findings: &mut Vec<LogFinding>) {
        // The closest history is in no unfinished step, and has the fewest lines that still wait for an explanation.
        sort_by_key(&mut self.all, |history| (history.tracker.is_within_step(), history.waiting.len()));
        self.all.truncate(1);

        let tracker = self.first_mut();
        // The log may omit the creation of the row, and a missing row would then be the wrong reason.
        tracker.start_machine(line);
        tracker.take_claim(line);
        // This is `None` for a line that could not be read, which says nothing against the system.
        let deviation = tracker.why(line);
        // The histories that were dropped may have kept these rules.
        for breach in tracker.breaches.values_mut() {
            breach.doubt.get_or_insert(Doubt::OneOfSeveral);
        }

        // With `--gaps`, lines that are missing from the log may explain this one.
        if tracker.accept(line) == Acceptance::Gap {
            findings.push(LogFinding::Gap);
            return;
        }
        findings.extend(match doubt {
            None => deviation.map(|deviation| LogFinding::Unexplained(line.number, Box::new(deviation))),
            Some(doubt) => Some(LogFinding::unchecked(line.number, format!("incomplete: {}", why_undecided(doubt)))),
        });
    }

    /// Reports the findings on which all histories agree.
    pub(super) fn report_common(&mut self, findings: &mut Vec<LogFinding>) {
        self.report_undecided(findings);
        self.report_breaches(findings);
    }

    /// Reports the first line that the solver could not decide, if every history has such a line.
    fn report_undecided(&mut self, findings: &mut Vec<LogFinding>) {
        let lines = self.all.iter().map(|history| history.tracker.first_undecided_line);
        if lines.clone().any(|line| line.is_none()) {
            return;
        }
        let Some(line) = lines.flatten().min() else { return };

        let words = "incomplete: no explanation was found, but there are too many inputs and steps to try all";
        findings.push(LogFinding::unchecked(line, words));
        self.all.iter_mut().for_each(|history| history.tracker.first_undecided_line = None);
    }

    /// Reports the rules that every history breaks, and removes those breaches from the histories.
    fn report_breaches(&mut self, findings: &mut Vec<LogFinding>) {
        if self.first().breaches.is_empty() {
            return;
        }

        let judge = self.setup.judge;
        for rule in &judge.rules {
            let Some(Breach { line, doubt, rows }) = self.take_common_breach(rule) else { continue };
            if let Some(doubt) = doubt.or(self.doubt_of_search(rule)) {
                judge.standings.mark_doubted(rule.id, line, doubt);
                continue;
            }

            judge.standings.mark_broken(rule.id, line);
            // For a rule about single rows, the report also counts the rows that break it.
            if rule.is_counted() {
                let rule = self.setup.system.rules[rule.id].name.text.clone();
                findings.push(LogFinding::OffendingRows { line, rule, rows: rows.into_iter().collect() });
            }
        }
    }

    /// If every history breaks a rule, removes these breaches and returns what they have in common.
    fn take_common_breach(&mut self, rule: &Watched) -> Option<Breach> {
        if !self.all.iter().all(|history| history.tracker.breaches.contains_key(&rule.id)) {
            return None;
        }

        let mut breaches = self.all.iter_mut().filter_map(|history| history.tracker.breaches.remove(&rule.id));
        let mut common = breaches.next()?;
        breaches.for_each(|other| common.weaken_to(&other));
        Some(common)
    }

    /// The reason why a history that keeps the rule may have been lost.
    fn doubt_of_search(&self, rule: &Watched) -> Option<Doubt> {
        // A hazard is a danger that the declaration permits, and its breach is an occurrence of that danger.
        // In a log without commands, a hazard about one row can be seen in a single line, whatever the others say.
        let is_hazard_of_one_row = rule.is_hazard && matches!(rule.subject, RuleSubject::Row(..));
        let is_seen_in_one_line = is_hazard_of_one_row && !self.setup.has_commands();
        if is_seen_in_one_line { None } else { self.doubt_from_earlier_lines() }
    }
}

/// Says why a line that no history explains may be right all the same.
fn why_undecided(doubt: Doubt) -> &'static str {
    match doubt {
        Doubt::UnreadableLine => "only a line that could not be read can explain it",
        Doubt::TooManyTies => {
            "lines with equal instants have too many orders to try; if the log has their true order, add `--ties ordered`"
        }
        _ => "too many orders of the lines before it are possible; lower `--reordered`",
    }
}
