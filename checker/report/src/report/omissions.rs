//! The parts of a declaration that a check has passed over.

use super::Report;
use std::collections::BTreeMap;

/// [`Report`] is a closed type, so these facts travel in its copy of the declaration. A new fact about a check goes here.
#[derive(Clone, Debug, Default)]
pub struct Omissions {
    /// The rules that `--rule` has left out.
    pub unselected_rules: Vec<String>,
    /// The further bounds whose search a limit has ended or prevented.
    pub unfinished_bounds: Vec<String>,
    /// The rules over steps that an outcome which they skip would break, each with that outcome.
    pub false_where_skipped: BTreeMap<String, String>,
    /// The safety rules that would be proved if their types had no more values than the search.
    pub with_too_few_values: Vec<String>,
}

impl Omissions {
    /// Returns those of a report.
    #[must_use]
    pub fn of(report: &Report) -> &Self {
        &report.declaration.omissions
    }

    /// Returns those of a report, to add to them.
    pub fn of_mut(report: &mut Report) -> &mut Self {
        &mut report.declaration.omissions
    }
}
