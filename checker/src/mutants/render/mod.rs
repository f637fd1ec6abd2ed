//! The results of all mutants as text and as JSON.

mod json;
mod text;

pub use json::json;
pub(crate) use json::json_with;
pub use text::text;
pub(crate) use text::text_with;

use super::{Case, MutantResult, OPERATORS, Survey};
use serde::Serialize;

/// The number of mutants, by result.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
struct ResultCounts {
    planted: usize,
    killed: usize,
    equivalent: usize,
    survived: usize,
    undecided: usize,
}

impl ResultCounts {
    fn count<'r>(cases: impl IntoIterator<Item = &'r Case>) -> Self {
        let mut counts = Self::default();
        for case in cases {
            counts.planted += 1;
            match &case.fate {
                MutantResult::Killed { .. } => counts.killed += 1,
                MutantResult::Equivalent(_) => counts.equivalent += 1,
                MutantResult::Survived { .. } => counts.survived += 1,
                MutantResult::Undecided { .. } | MutantResult::Unnoticed { .. } | MutantResult::Interrupted => {
                    counts.undecided += 1;
                }
            }
        }
        counts
    }
}

#[derive(Serialize)]
struct OperatorEntry {
    name: &'static str,
    says: &'static str,
    #[serde(flatten)]
    counts: ResultCounts,
}

/// The operators with at least one mutant, each with its description and results.
fn by_operator(survey: &Survey) -> Vec<OperatorEntry> {
    let entries = OPERATORS.iter().map(|&(name, says)| {
        let cases = survey.cases.iter().filter(|case| case.operator == name);
        OperatorEntry { name, says, counts: ResultCounts::count(cases) }
    });
    entries.filter(|entry| entry.counts.planted > 0).collect()
}

/// The reason why a mutant of this operator is equivalent. Replies name their outcome, so equal replies mean equal
/// outcomes. `operator` is a name from [`OPERATORS`]; a new operator needs an arm if its change can run without showing.
fn why(operator: &str) -> &'static str {
    match operator {
        "order-swapped" => "the two guards never hold at once where they are evaluated",
        "set-source" | "event-source" | "error-source" => "wherever the outcome answers, both values are equal",
        "set-dropped" | "clear-dropped" | "effect-dropped" | "state-kept" => {
            "wherever the outcome answers, the row already has the resulting content"
        }
        "guard-always"
        | "guard-never"
        | "guard-negated"
        | "guard-part-dropped"
        | "connective-exchanged"
        | "quantifier-exchanged"
        | "comparison-changed"
        | "constant-changed"
        | "state-set-changed"
        | "test-reversed" => "wherever the guards differ, an earlier outcome answers",
        "outcomes-swapped" => "the same outcome answers with either guard",
        "view-hides-state" | "view-filter" => "the view contains the same rows in every world",
        _ => "the changed part is never executed",
    }
}
