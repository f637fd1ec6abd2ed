//! The result of checking a log.

use super::summary::{FindingClass, LogSummary};
use crate::follow::why::Why;
use crate::follow::{Broken, LogFinding};
use crate::read::passed_over::PassedOver;
use selvedge_report::checklist::Checklist;
use selvedge_report::verdict::Verdict;

/// The number of problems reported in full; further ones are counted.
const MAX_PROBLEMS: usize = 20;

/// The number of unexplained lines after the first whose reasons are kept.
const MAX_FURTHER: usize = 100;

/// The result of checking a log.
#[derive(Debug, Default)]
pub struct Traced {
    /// The number of lines, without empty ones.
    pub lines: u64,
    /// The number of valid lines.
    pub read: u64,
    /// The number of lines in which no record of the system was found, such as other output of the program.
    pub ordinary: u64,
    /// The number of lines that only missing lines explain.
    pub gaps: u64,
    /// The first unexplained line, with its number.
    pub unexplained: Option<(u64, Why)>,
    /// The number of further unexplained lines.
    pub further: u64,
    /// The first 100 of them, with their numbers.
    pub further_unexplained: Vec<(u64, Why)>,
    /// The first lines that were invalid or could not be decided, with the reasons.
    pub unreadable: Vec<(u64, String)>,
    /// The number of further such lines.
    pub further_unreadable: u64,
    /// The declared rules that the log violates and the hazards that occur, each with its first line.
    pub broken: Vec<Broken>,
    /// The first timer or message of each command that is later than the bounds assume, in words.
    pub overdue: Vec<String>,
    /// True if one of these is a message.
    pub has_overdue_message: bool,
    /// The first delivery of a message that is out of order or has no message, in words.
    #[doc(hidden)]
    pub misdelivery: Option<String>,
    /// True if rules over worlds that relate several rows were not evaluated at each line.
    pub skipped_world_rules: bool,
    /// The deviations from the wire format in valid lines.
    pub passed_over: PassedOver,
    /// All that the check had to establish: first the lines, then each rule. The verdict follows from it.
    pub checklist: Checklist,
    /// The findings by kind, and the totals of the rows.
    #[doc(hidden)]
    pub summary: LogSummary,
}

impl Traced {
    /// The verdict.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        self.checklist.verdict()
    }

    /// Returns true if the log has lines, but none that is valid for this system.
    #[must_use]
    pub fn is_of_another_system(&self) -> bool {
        self.read == 0 && self.lines > 0
    }

    /// Takes back the unexplained lines of a log that was probably misread.
    pub(crate) fn withdraw_unexplained(&mut self) {
        self.unexplained = None;
        self.further = 0;
        self.further_unexplained.clear();

        let summary = &mut self.summary;
        summary.kinds.retain(|kind| kind.example.finding != FindingClass::Unexplained);
        if let Some(findings) = &mut summary.findings {
            findings.retain(|report| report.finding != FindingClass::Unexplained);
        }
        summary.deviating_rows = 0;
        summary.deviating_lines = 0;
    }

    pub(crate) fn add(&mut self, finding: LogFinding) {
        match finding {
            LogFinding::Unexplained(line, deviation) if self.unexplained.is_none() => {
                self.unexplained = Some((line, deviation.why));
            }
            LogFinding::Unexplained(line, deviation) => {
                self.further += 1;
                if self.further_unexplained.len() < MAX_FURTHER {
                    self.further_unexplained.push((line, deviation.why));
                }
            }
            LogFinding::Unchecked(line, flaw) if self.unreadable.len() < MAX_PROBLEMS => {
                self.unreadable.push((line, flaw.words));
            }
            LogFinding::Unchecked(..) => self.further_unreadable += 1,
            LogFinding::Broken(broken) => self.broken.push(broken),
            LogFinding::Overdue(words) => self.overdue.push(words),
            LogFinding::Misdelivered(words) => self.misdelivery = Some(words),
            // The summary counts the offending rows, and the checklist has the rules that are not decided.
            LogFinding::OffendingRows { .. } | LogFinding::Doubted(..) => {}
            LogFinding::Gap => self.gaps += 1,
        }
    }
}
