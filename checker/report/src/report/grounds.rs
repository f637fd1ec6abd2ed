//! The footnotes of a report.
//!
//! In `holds for every value and any number of rows [1]`, the footnote `[1]` has the *ground* of the verdict: the
//! method that gave it, or the reason why none went further. Rules with the same ground share a footnote.

use crate::numbers::{grouped, plural};
use crate::report::{Report, RuleReport, VerdictScope};
use crate::verdict::Verdict;

/// The maximum length of a clause that several footnotes spell out. A longer clause becomes `as in [1]`.
const LONGEST_REPEATED: usize = 120;

/// The grounds that were cited so far, in the order of their numbers.
#[derive(Default)]
pub struct NumberedGrounds(Vec<String>);

impl NumberedGrounds {
    /// Describes the extent of a verdict, with the number of its ground.
    pub(super) fn cite(&mut self, verdict: Verdict, scope: &VerdictScope) -> String {
        if scope.reason.is_empty() {
            return scope.words();
        }

        let words = if verdict == Verdict::Incomplete { "see".to_owned() } else { scope.words() };
        format!("{words} [{}]", self.find_or_add(&scope.reason) + 1)
    }

    fn find_or_add(&mut self, ground: &str) -> usize {
        if let Some(index) = self.0.iter().position(|known| known == ground) {
            return index;
        }
        self.0.push(ground.to_owned());
        self.0.len() - 1
    }

    /// Returns the heading of the column that [`NumberedGrounds::cite_in_cell`] fills.
    #[must_use]
    pub fn column(report: &Report) -> &'static str {
        if report.unbounded.is_some() { "Scope" } else { "Worlds" }
    }

    /// Returns the scope of a rule for a table; within a bound, the number of worlds that exercised it.
    pub fn cite_in_cell(&mut self, report: &Report, rule: &RuleReport) -> String {
        match report.scope(&rule.name) {
            Some(scope) => self.cite(rule.verdict, scope),
            None if report.unbounded.is_some() => {
                format!("in {}", report.qualified(plural(rule.worlds_exercised, "world")))
            }
            None => report.qualified(grouped(rule.worlds_exercised)),
        }
    }

    /// Lists the cited grounds with their numbers, and then the notes on the whole check.
    #[must_use]
    pub fn into_lines(self, report: &Report) -> Vec<String> {
        let grounds = (0..self.0.len()).map(|index| self.line(index));
        grounds.chain(report.notes()).collect()
    }

    /// One ground with its number. A long clause that an earlier ground has too becomes a reference to that.
    fn line(&self, index: usize) -> String {
        let mut clauses = Vec::new();
        for clause in self.0[index].split("; ") {
            let earlier = self.0[..index].iter().position(|ground| ground.split("; ").any(|known| known == clause));
            clauses.push(match earlier {
                Some(earlier) if clause.len() > LONGEST_REPEATED => format!("as in [{}]", earlier + 1),
                _ => clause.to_owned(),
            });
        }
        clauses.dedup();
        format!("[{}] {}", index + 1, clauses.join("; "))
    }
}
