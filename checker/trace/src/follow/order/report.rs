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
use crate::follow::judge::RuleSubject;
use crate::follow::standing::Doubt;
use crate::follow::track::Acceptance;
use crate::line::LogLine;
use selvedge_core::internal::sort_by_key;

impl Histories<'_> {
    /// Reports a line that no history explains, and applies it all the same to the one that came closest. The other
    /// histories are dropped. With a `doubt`, the line is reported as not decided instead of unexplained.
    pub(super) fn report_and_accept(&mut self, line: &LogLine, doubt: Option<Doubt>, findings: &mut Vec<LogFinding>) {
        // The closest history is in no unfinished step, and has the fewest lines that still wait for an explanation.
        sort_by_key(&mut self.all, |history| (history.tracker.is_within_step(), history.waiting.len()));
        self.all.truncate(1);
        let tracker = &mut self.all[0].tracker;
        tracker.start_machine(line);
        let why = tracker.why(line);
        // The histories that were dropped may have kept these rules.
        for breach in tracker.breaches.values_mut() {
            breach.doubt.get_or_insert(Doubt::OneOfSeveral);
        }

        if tracker.accept(line) == Acceptance::Gap {
            findings.push(LogFinding::Gap);
            return;
        }
        findings.extend(match doubt {
            None => why.map(|why| LogFinding::Unexplained(line.number, Box::new(why))),
            Some(doubt) => Some(LogFinding::unchecked(line.number, format!("not decided: {}", why_undecided(doubt)))),
        });
    }

    /// Reports the findings on which all histories agree.
    pub(super) fn report_common(&mut self, findings: &mut Vec<LogFinding>) {
        self.report_undecided(findings);
        self.report_breaches(findings);
    }

    /// Reports the first line that the solver could not decide, if every history has such a line.
    fn report_undecided(&mut self, findings: &mut Vec<LogFinding>) {
        // The minimum is `None` if any history has no such line.
        if let Some(line) = self.all.iter().map(|history| history.tracker.first_undecided_line).min().flatten() {
            let words = "not decided: no explanation was found, but there are too many inputs and steps to try all";
            findings.push(LogFinding::unchecked(line, words));
            self.all.iter_mut().for_each(|history| history.tracker.first_undecided_line = None);
        }
    }

    /// Reports the rules that every history breaks, and removes those breaches from the histories.
    fn report_breaches(&mut self, findings: &mut Vec<LogFinding>) {
        if self.all[0].tracker.breaches.is_empty() {
            return;
        }

        let judge = self.setup.judge;
        for rule in &judge.rules {
            let by_history = self.all.iter().map(|history| history.tracker.breaches.get(&rule.id).cloned());
            let Some(breaches) = by_history.collect::<Option<Vec<_>>>() else { continue };
            for history in &mut self.all {
                history.tracker.breaches.remove(&rule.id);
            }

            // An unreadable line or an untried order puts a breach in doubt, and a hazard in doubt is not reported. But
            // in a log without commands, a hazard about one row can be seen in a single line, whatever the others say.
            let is_hazard_of_one_row = rule.is_hazard && matches!(rule.subject, RuleSubject::Row(..));
            let is_seen_in_one_line = is_hazard_of_one_row && !self.setup.has_commands();
            let doubt_of_search = if is_seen_in_one_line { None } else { self.doubt_from_earlier_lines() };
            let doubt = breaches.iter().find_map(|breach| breach.doubt).or(doubt_of_search);
            let line = breaches.iter().map(|breach| breach.line).max().unwrap_or_default();
            match doubt {
                Some(doubt) => judge.standings.mark_doubted(rule.id, line, doubt),
                None => judge.standings.mark_broken(rule.id, line),
            }

            // Unless the rule is a hazard or reads several rows, the report counts each row that breaks it.
            if doubt.is_none() && rule.is_counted() {
                let is_common = |row: &&_| breaches.iter().all(|breach| breach.rows.contains(*row));
                let rows = breaches[0].rows.iter().filter(is_common).cloned().collect();
                findings.push(LogFinding::OffendingRows {
                    line,
                    rule: self.setup.system.rules[rule.id].name.text.clone(),
                    rows,
                });
            }
        }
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
