//! The answer of a command that judges: a list of what it has to establish, with a finding for each entry.
//!
//! `check`, `diff`, `migrate` and `trace` write the list before they examine anything, and every entry begins as *not
//! examined*. Verdict and exit code are computed from the list alone. So work that is skipped, cut off or forgotten
//! cannot pass.

use crate::verdict::{Exit, Verdict};
use serde::Serialize;

/// The result for one entry of a [`Checklist`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "finding", rename_all = "snake_case")]
pub enum Finding {
    /// The claim is true.
    Established {
        /// The values, rows or lines for which it was shown.
        scope: String,
    },
    /// The user's own option or bound excludes the claim. Reports name it, but it does not change the exit code.
    LeftOut {
        /// That option or bound.
        cause: String,
    },
    /// The claim applied to nothing that was examined, so it says nothing.
    Vacuous {
        /// The premise that never held.
        cause: String,
    },
    /// The claim was examined in part or not at all.
    NotExamined {
        /// The obstacle, and if possible its remedy.
        cause: String,
    },
    /// The claim is false.
    Refuted {
        /// A case that shows it.
        example: String,
    },
}

impl Finding {
    /// Returns the verdict that this finding allows at best, or `None` if the user left the claim out.
    #[must_use]
    pub fn verdict(&self) -> Option<Verdict> {
        match self {
            Self::Established { .. } => Some(Verdict::Holds),
            Self::LeftOut { .. } => None,
            Self::Vacuous { .. } => Some(Verdict::Vacuous),
            Self::NotExamined { .. } => Some(Verdict::Incomplete),
            Self::Refuted { .. } => Some(Verdict::Violated),
        }
    }

    /// Returns the scope, cause or example.
    #[must_use]
    pub fn detail(&self) -> &str {
        match self {
            Self::Established { scope: text }
            | Self::LeftOut { cause: text }
            | Self::Vacuous { cause: text }
            | Self::NotExamined { cause: text }
            | Self::Refuted { example: text } => text,
        }
    }
}

/// One claim of a [`Checklist`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ChecklistEntry {
    /// The subject of the claim, such as a rule or a command.
    pub subject: String,
    /// The result so far.
    #[serde(flatten)]
    pub finding: Finding,
    #[serde(skip)]
    is_recorded: bool,
}

/// The position of an entry in its [`Checklist`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryId(usize);

/// Everything that a command has to establish.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Checklist {
    entries: Vec<ChecklistEntry>,
}

impl Checklist {
    /// Adds a claim, which counts as not examined until a finding is recorded for it.
    pub fn add(&mut self, subject: impl Into<String>) -> EntryId {
        let finding = Finding::NotExamined { cause: "the command ended before it came to this".to_owned() };
        self.entries.push(ChecklistEntry { subject: subject.into(), finding, is_recorded: false });
        EntryId(self.entries.len() - 1)
    }

    /// Records a finding. Of several for one entry the worst stays, so a later success cannot hide a gap or a fault.
    pub fn record(&mut self, id: EntryId, finding: Finding) {
        let entry = &mut self.entries[id.0];
        if !entry.is_recorded || finding.verdict() > entry.finding.verdict() {
            entry.finding = finding;
            entry.is_recorded = true;
        }
    }

    /// Returns the entries in the order in which they were added.
    #[must_use]
    pub fn entries(&self) -> &[ChecklistEntry] {
        &self.entries
    }

    /// Returns the worst verdict of the entries. A list in which nothing was to be examined is vacuous.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.entries.iter().filter_map(|entry| entry.finding.verdict()).max().unwrap_or(Verdict::Vacuous)
    }

    /// Returns the exit code of the verdict.
    #[must_use]
    pub fn exit(&self) -> Exit {
        self.verdict().exit()
    }

    /// Returns what a headline has to add to the verdict, such as `2 incomplete, 1 left out`, if anything. The verdict
    /// *incomplete* speaks for itself.
    #[must_use]
    pub fn gaps(&self) -> Option<String> {
        let incomplete = match self.verdict() {
            Verdict::Incomplete => 0,
            _ => self.count(|finding| matches!(finding, Finding::NotExamined { .. })),
        };
        let left_out = self.count(|finding| matches!(finding, Finding::LeftOut { .. }));
        let counts = [(incomplete, "incomplete"), (left_out, "left out")];
        let gaps = counts.iter().filter(|(count, _)| *count > 0).map(|(count, words)| format!("{count} {words}"));
        Some(gaps.collect::<Vec<_>>().join(", ")).filter(|text| !text.is_empty())
    }

    fn count(&self, is_counted: fn(&Finding) -> bool) -> usize {
        self.entries.iter().filter(|entry| is_counted(&entry.finding)).count()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn established() -> Finding {
        Finding::Established { scope: "for every value".to_owned() }
    }

    #[test]
    fn a_forgotten_entry_does_not_pass() {
        let mut list = Checklist::default();
        let first = list.add("first");
        list.add("second");
        list.record(first, established());
        assert_eq!((list.exit(), list.gaps().as_deref()), (Exit::Inconclusive, None));
    }

    #[test]
    fn the_worst_finding_of_an_entry_stays_in_any_order() {
        let refuted = Finding::Refuted { example: "two leaders".to_owned() };
        for findings in [[established(), refuted.clone()], [refuted, established()]] {
            let mut list = Checklist::default();
            let id = list.add("one_leader");
            findings.into_iter().for_each(|finding| list.record(id, finding));
            assert_eq!(list.verdict(), Verdict::Violated);
        }
    }

    #[test]
    fn what_the_user_left_out_is_named_and_passes_only_with_something_established() {
        let mut list = Checklist::default();
        let id = list.add("large_only");
        list.record(id, Finding::LeftOut { cause: "within large".to_owned() });
        assert_eq!(list.verdict(), Verdict::Vacuous);
        let id = list.add("other");
        list.record(id, established());
        assert_eq!((list.exit(), list.gaps().as_deref()), (Exit::Holds, Some("1 left out")));
    }
}
