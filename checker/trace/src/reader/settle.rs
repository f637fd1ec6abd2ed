//! *Settles* lines: finishes their explanation, and reports their findings.
//!
//! With `--reordered N`, a line waits for that until N further lines are read. The main `search` explains the lines. A
//! second one, `for_rules`, may evaluate the rules over several rows.

use super::LogReader;
use crate::follow::LogFinding;
use crate::follow::standing::Doubt;

impl LogReader<'_> {
    /// Settles the lines up to this number, and reports all findings so far. Lines wait only with `--reordered`;
    /// without it, the number only says which absent rows can be forgotten.
    pub(super) fn settle(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        self.search.settle(last);
        self.settle_for_rules(last);
        self.report_findings(notify);
        self.forget_absent_rows(last);
    }

    fn settle_for_rules(&mut self, last: u64) {
        let Some(search) = &mut self.for_rules else { return };
        search.settle(last);

        // The main search reports on the lines. Here it only matters that a line was not decided, which leaves the
        // rules over several rows in doubt.
        let judge = self.setup.judge;
        for finding in search.findings.drain(..) {
            let LogFinding::Unchecked(line, _) = finding else { continue };
            for rule_over_several_rows in judge.relating() {
                judge.standings.mark_doubted(rule_over_several_rows.id, line, Doubt::TooManyOrders);
            }
        }
    }

    /// Passes the new findings about lines and rules to `notify`, and adds them to the result.
    fn report_findings(&mut self, notify: &mut dyn FnMut(&LogFinding)) {
        let about_lines = std::mem::take(&mut self.search.findings);
        let about_rules = self.setup.judge.standings.take_news();
        for mut finding in about_lines.into_iter().chain(about_rules) {
            // An unexplained line is only undecided if the way in which the log is read may be at fault. For example,
            // it comes slightly too early, and the user has given no `--tolerance`.
            if let LogFinding::Unexplained(line, deviation) = &finding
                && let Some(doubt) = self.doubt_about(deviation)
            {
                finding = LogFinding::unchecked(*line, format!("incomplete: {doubt}"));
            }
            notify(&finding);
            self.counter.add(&finding);
            self.traced.add(finding);
        }
    }
}
