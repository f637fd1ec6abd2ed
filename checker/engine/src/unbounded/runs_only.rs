//! Random runs without searches and proofs, for callers that only ask whether faulty code is caught.

use super::{MakeSubject, with_check};
use crate::declaration::{CommandError, Declaration};
use crate::options::Options;
use crate::report::Report;

/// Executes the random runs of a check without a bound, until one breaks a rule that `is_sought`. Only the violations of
/// the report have a meaning.
///
/// # Errors
/// As [`check_unbounded`](super::check_unbounded).
pub fn seek_violation(
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
    is_sought: &dyn Fn(&str) -> bool,
) -> Result<Report, CommandError> {
    with_check(declaration, options, make, |mut check| {
        check.has_searches = false;
        check.reason_for_runs = Some("only runs were asked for");
        check.runs.sought = Some(check.safety_rules(is_sought));

        check.run_randomly();
        check.run_longest();
        check.into_report("the mutant")
    })?
}
