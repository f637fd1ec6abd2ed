//! The verdict on a migration as text.
//!
//! The checklist has an entry for each rule, and for each general claim. A constant such as `ROWS` is the subject of
//! such a claim, here "old rows are legal in the new version". The *steps* are SQL scripts: `before.sql`, the first,
//! fails if the stored data breaks one of its *tests*, and `after.sql` completes the migration.

use super::evidence::REFUSED_ALREADY;
use super::{DATA, JudgedMigration, MESSAGES, OVERLAP, PREMISES, ROWS, SETTLED, TENANTS, VALUES, WRITES};
use selvedge_report::checklist::Finding;
use selvedge_report::verdict::Verdict;

/// The claims that are printed only if they are not established. One that is refuted ends the work.
const PREREQUISITES: [&str; 7] = [DATA, ROWS, OVERLAP, TENANTS, MESSAGES, WRITES, PREMISES];
/// The maximum number of tests of the first step that are printed.
const MAX_TESTS: usize = 8;

impl JudgedMigration {
    fn finding(&self, subject: &str) -> Option<&Finding> {
        self.checklist.entries().iter().find(|entry| entry.subject == subject).map(|entry| &entry.finding)
    }

    fn is_refuted(&self, subject: &str) -> bool {
        matches!(self.finding(subject), Some(Finding::Refuted { .. }))
    }

    /// Returns the verdict in a line.
    #[must_use]
    pub fn headline(&self) -> String {
        let is_refuted = |subject| self.is_refuted(subject);
        let gaps = self.checklist.gaps();

        // These two claims get an entry only if a Rust type is in doubt, and only without `--offline`.
        let may_refuse_stored_value = self.finding(VALUES).is_some();
        let is_offline = self.finding(OVERLAP).is_none();

        // The line names only the first reason that applies. For `Holds`, the weakest result comes first.
        let words = match self.checklist.verdict() {
            Verdict::Violated if is_refuted(DATA) => "refused: the steps cannot keep all data",
            Verdict::Violated if is_refuted(ROWS) => {
                "refused: old rows can be illegal; see `--default`, `--rename` and `--unproved`"
            }
            Verdict::Violated if is_refuted(OVERLAP) => {
                "refused: old and new code cannot run at once; pass `--offline`"
            }
            Verdict::Violated if is_refuted(TENANTS) => "refused: a row can get the data of another tenant",
            Verdict::Violated if is_refuted(MESSAGES) => {
                "refused: a worker cannot handle the other version's messages; see `--offline` and `--skip-event`"
            }
            Verdict::Violated if is_refuted(WRITES) => "refused: a write of the old code can be lost",
            Verdict::Violated if is_refuted(SETTLED) => {
                "refused: the triggers would change what new code writes; pass `--offline`"
            }
            Verdict::Violated if self.is_new_version_faulty => {
                "refused: the new version breaks a rule by itself; mend it, or see `--skip-rule`"
            }
            Verdict::Violated => "refused: a rule can break; see `--default`, `--rename` and `--skip-rule`",
            Verdict::Incomplete | Verdict::Vacuous => "incomplete: not everything was shown",
            Verdict::Holds if may_refuse_stored_value => {
                "accepted by `--unproved`: a Rust type may refuse a stored value, and no step tests that"
            }
            Verdict::Holds if matches!(self.finding(ROWS), Some(Finding::LeftOut { .. })) => {
                "accepted by `--unproved`: the step fails if the database has an illegal row"
            }
            Verdict::Holds if self.is_bounded => {
                "holds within a bound: every old row is legal, and no rule breaks there"
            }
            Verdict::Holds if gaps.is_some() => "holds: every old row is legal",
            Verdict::Holds if is_offline => "proved: every old row is legal in the new version",
            Verdict::Holds => "proved: every row is legal in both versions, and they can run at once",
        };

        gaps.map_or_else(|| words.to_owned(), |gaps| format!("{words} ({gaps})"))
    }

    /// Returns the problems of the rows, and the finding for each rule. Each line is indented.
    #[must_use]
    pub fn details(&self) -> String {
        let has_ended = PREREQUISITES.iter().any(|subject| self.is_refuted(subject));
        // After a refusal, it goes without saying that the rest is incomplete.
        let is_moot = |finding: &Finding| {
            let Finding::NotExamined { cause } = finding else { return false };
            has_ended || cause == REFUSED_ALREADY
        };

        let mut text = String::new();
        for entry in self.checklist.entries() {
            if let Some(lines) = describe_entry(&entry.subject, &entry.finding)
                && !is_moot(&entry.finding)
            {
                text.extend(lines.lines().map(|line| format!("  {line}\n")));
            }
        }

        if self.checklist.verdict() == Verdict::Holds {
            text += &self.tests();
        }
        if has_ended {
            text.extend(self.steps.advice.iter().map(|advice| format!("  help: {advice}\n")));
        } else {
            text.extend(self.timers.iter().map(|timer| format!("  {timer}\n")));
            text.extend(self.steps.held_back.iter().map(|rows| format!("  refused until after.sql: {rows}\n")));
            text += &self.help();
        }
        text
    }

    /// Says what to do about the rules of a migration that does not pass.
    fn help(&self) -> String {
        let last_resort =
            ["`--skip-rule NAME` leaves out a rule, and `--offline --unproved` all that is incomplete".to_owned()];
        let advice = match self.checklist.verdict() {
            Verdict::Holds => &[][..],
            Verdict::Incomplete | Verdict::Vacuous if self.advice.is_empty() => &last_resort,
            Verdict::Incomplete | Verdict::Vacuous | Verdict::Violated => &self.advice,
        };
        advice.iter().map(|advice| format!("  help: {}\n", advice.replace('\n', "\n  "))).collect()
    }

    /// Describes the tests of the first step, and the premises without one.
    fn tests(&self) -> String {
        let tested = &self.steps.tested;
        let mut lines: Vec<_> = tested.iter().take(MAX_TESTS).map(|it| format!("before.sql tests {it}")).collect();
        if tested.len() > MAX_TESTS {
            lines.push(format!("before.sql has {} more tests", tested.len() - MAX_TESTS));
        }
        if let Some(reason) = &self.without_inference {
            lines.push(format!("before.sql tests no inferred invariant, although the search assumes them: {reason}"));
        }
        lines.extend(self.row_limits.iter().map(|limits| format!("assumed, so that sums are exact: {limits}")));
        lines.extend(self.assumed.iter().map(|premise| format!("assumed, because no step can test it: {premise}")));
        lines.iter().map(|line| format!("  {line}\n")).collect()
    }
}

/// The text for an entry of the checklist; `None` for one of the [`PREREQUISITES`] that is established.
fn describe_entry(subject: &str, finding: &Finding) -> Option<String> {
    let detail = finding.detail();
    if PREREQUISITES.contains(&subject) {
        // The problems of a prerequisite are printed without their subject, and so with less indentation.
        return if matches!(finding, Finding::Established { .. }) {
            None
        } else {
            Some(detail.replace("\n    ", "\n  "))
        };
    }

    Some(match finding {
        Finding::Established { .. } | Finding::Refuted { .. } => format!("{subject}: {detail}"),
        Finding::LeftOut { .. } => format!("{subject}: left out: {detail}"),
        Finding::NotExamined { .. } | Finding::Vacuous { .. } => format!("{subject}: incomplete: {detail}"),
    })
}
