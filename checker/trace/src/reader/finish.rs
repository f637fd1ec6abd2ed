//! Does the work that needs the whole log: evaluates the rules on the last rows, and makes the result.

use super::LogReader;
use crate::advice::{Sample, advise};
use crate::findings::Traced;
use crate::findings::claims::{CheckedLog, Claims};
use crate::follow::LogFinding;
use crate::follow::judge::LineClock;
use crate::read::csv::Header;
use crate::read::reading::Reading;

impl LogReader<'_> {
    /// Ends the check of a log that was read to its end. `last` is the number of its last line.
    pub(super) fn finish(&mut self, last: u64, notify: &mut dyn FnMut(&LogFinding)) {
        // The last rows are known only when no line waits for its explanation.
        self.settle(last, notify);
        if self.traced.read > 0 {
            self.report_missing_columns(last);
        }
        self.judge_last_rows(last);
        // No line waits any more, so this only reports the findings of the two calls above.
        self.settle(last, notify);
    }

    /// Reports each column that an option names and no line has had.
    fn report_missing_columns(&mut self, last: u64) {
        let mut missing = self.mapping.missing_columns();
        if let Some(column) = self.mapping.before_column()
            && !self.lines.has_before
        {
            missing.push(format!("no line has a state or a row in the column `{column}`: correct `--before`"));
        }
        self.search.findings.extend(missing.into_iter().map(|words| LogFinding::unchecked(last, words)));
    }

    /// Evaluates the rules on the rows that the log leaves.
    fn judge_last_rows(&mut self, last: u64) {
        let judge = self.setup.judge;
        let is_reordered = self.setup.options.reordered > 0;
        // Both searches share the judge, so it is prepared first. A rule that was too costly gets one more try.
        judge.grant_last_budget();
        // The judge's clock is that of the line that was tried last. With `--reordered`, that need not be the latest.
        if is_reordered {
            judge.clock.update(|clock| LineClock { window: self.timeline.windows.until_latest(), ..clock });
        }

        // This is asked before `Search::finish`, which ends the last step.
        self.coverage.ends_within_step = !is_reordered && self.search.is_within_step();

        // Time alone can break a rule that reads `now`. If an order must not stay open for an hour, one that has had no
        // line since 9:00 breaks it in a log that ends at 11:00. That needs an instant that no wrong clock can have
        // shifted, and it comes before `Search::finish`, which reports the breaches.
        if let Some(instant) = self.timeline.windows.last_true_instant() {
            self.search.judge_idle_at_end(instant);
        }
        self.search.finish();

        if let Some(for_rules) = &mut self.for_rules {
            for_rules.finish();
            // If that search had too many orders to try, its rules are evaluated on the rows of the main search.
            if for_rules.is_cut() {
                for_rules.judge_last_rows(&self.search, last);
            }
        }
    }

    /// Returns true if the log may have been misread for lack of an option. A service writes the wire format, which
    /// needs none. These are the signs of any other source: a CSV header, records as an export has them, rows that are
    /// not under `row`, records without a key, commands without a reply, and a `--column` that the user has given.
    fn may_need_options(&self) -> bool {
        self.header.is_some()
            || (self.traced.read > 0 && self.lines.is_export())
            || self.lines.style.has_bare_rows()
            || self.lines.style.is_keyless()
            || self.coverage.without_reply > 0
            || !self.mapping.columns.is_empty()
    }

    /// Adds the facts that are known only after the last line.
    fn complete_coverage(&mut self) {
        let coverage = &mut self.coverage;
        coverage.unselected = self.lines.selection.excluded;
        coverage.assumptions = self.search.totals().assumptions;
        coverage.lacks_creations = self.setup.lacks_creations.get();
        coverage.is_keyless = self.lines.style.is_keyless();
        coverage.has_exported_lines = self.lines.is_export();
        coverage.deviating_rows = self.counter.deviating_rows().cloned().collect();
        coverage.prefix_goes_back = self.ignored_times.prefix_goes_back();
        coverage.ignored_times = self.ignored_times.take_columns();
        coverage.damaged_key = self.keys.damage.take();

        // The number of deviating rows whose findings may change if the log is sorted.
        let unsorted = self.counter.deviating_rows().filter(|row| self.chronology.is_unsorted(row)).count();
        coverage.needs_sorting = self.chronology.goes_back || unsorted > 0;
        let deviating = coverage.deviating_rows.len();
        coverage.deviates_only_unsorted = deviating > 0 && unsorted == deviating;
    }
}

/// Makes the result after the last line: the totals, the advice, and then the checklist, which depends on both.
pub(super) fn conclude(mut reader: LogReader, claims: Claims, reading: Reading) -> Traced {
    let judge = reader.setup.judge;
    let options = reader.setup.options;
    let may_need_options = reader.may_need_options();
    reader.complete_coverage();
    let LogReader { mut traced, coverage, search, mut lines, header, sample, timeline, messages, counter, .. } = reader;

    traced.summary = counter.finish(&search.last_rows(), &search.totals().moves);
    // The unread columns of a CSV file are reported like unknown keys of JSON, provided that some line was valid.
    if traced.read > 0 {
        for column in header.iter().flat_map(Header::unread_columns) {
            lines.passed_over.note_key(column);
        }
    }
    traced.summary.notes = lines.selection.idle_conditions();
    traced.summary.notes.extend(coverage.notes(reading.system));
    // A line with a state before its change shows a second step of its row.
    if traced.read > 1 && traced.summary.rows == traced.read && coverage.changes == 0 {
        traced.summary.notes.push("no row has two steps".to_owned());
    }

    let may_be_misread = may_need_options || traced.is_of_another_system() || !traced.unreadable.is_empty();
    advise(&if may_be_misread { sample } else { Sample::default() }, reading, options, &coverage, &mut traced);

    let log = CheckedLog {
        system: reading.system,
        options,
        traced: &traced,
        coverage: &coverage,
        standings: &judge.standings,
        timeline: &timeline,
        messages: &messages,
    };
    let checklist = claims.conclude(&log);
    // The checklist has room for one doubt, and for none if something is refuted.
    let is_listed = |doubt: &&String| checklist.entries().iter().any(|entry| entry.finding.detail() == *doubt);
    let unlisted: Vec<_> = traced.summary.doubts.iter().filter(|doubt| !is_listed(doubt)).cloned().collect();
    traced.summary.notes.extend(unlisted);

    let skipped_world_rules = judge.rules.iter().any(|rule| judge.standings.get(rule.id).was_skipped);
    let has_overdue_message = !messages.overdue.is_empty();
    Traced { has_overdue_message, skipped_world_rules, checklist, passed_over: lines.passed_over, ..traced }
}
