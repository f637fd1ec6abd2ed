//! The only ground on which the check of a log establishes anything.

use super::Traced;
use super::coverage::LogCoverage;
use selvedge_report::checklist::Finding;

/// A token that permits [`Finding::Established`]. Finding no fault means something only if the check has seen the whole
/// log, has read it as it is meant, and could have found one. So the token exists only if:
///
/// 1. the log was read to its end;
/// 2. it has a valid line;
/// 3. it shows more than rejections;
/// 4. the advice has no *doubt*, which is a sign that the log was misread, such as a proposed option.
///
/// These conditions concern all entries of the checklist alike. `claims` checks those of each single entry.
#[derive(Clone, Copy)]
pub(crate) struct WholeLog(());

impl WholeLog {
    /// Checks these conditions in order. The error is the finding for each entry that no line has refuted.
    pub(crate) fn of(traced: &Traced, coverage: &LogCoverage) -> Result<Self, Finding> {
        if let Some(cause) = coverage.stop.clone() {
            return Err(Finding::NotExamined { cause });
        }
        if traced.read == 0 {
            return Err(Finding::Vacuous { cause: "the log has no valid line".to_owned() });
        }

        if shows_only_rejections(traced, coverage) {
            let is_assumed = coverage.assumptions.rejected.count > 0;
            let help = if is_assumed { ": if the rows existed before it, add `--midway`" } else { "" };
            return Err(Finding::Vacuous {
                cause: format!("every command is rejected, so the log shows no step{help}"),
            });
        }
        match traced.summary.doubts.first() {
            Some(doubt) => Err(Finding::NotExamined { cause: doubt.clone() }),
            None => Ok(Self(())),
        }
    }

    pub(crate) fn establishes(self, scope: &str) -> Finding {
        Finding::Established { scope: scope.to_owned() }
    }
}

/// Returns true if each valid line is a rejection, and no line shows a fault.
fn shows_only_rejections(traced: &Traced, coverage: &LogCoverage) -> bool {
    let valid_lines = traced.read;
    // A command is rejected by its logged reply, or it has none and the declaration rejects it.
    let rejections = coverage.error_replies + coverage.assumptions.rejected.count;
    rejections == valid_lines && traced.unexplained.is_none()
}
