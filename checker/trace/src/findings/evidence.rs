//! The only ground on which the check of a log establishes anything.

use super::Traced;
use super::coverage::LogCoverage;
use selvedge_engine::checklist::Finding;

/// A token that permits [`Finding::Established`]. Finding no fault means something only if the check has seen the whole
/// log, has read it as it is meant, and could have found one. So the token exists only if:
///
/// 1. the log was read to its end;
/// 2. it has a valid line;
/// 3. the advice has no *doubt*, which is a sign that the columns were misread;
/// 4. it shows more than rejections;
/// 5. the check has not assumed both that a machine was new and that a command was rejected.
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

        if let Some(cause) = traced.summary.advice.as_ref().and_then(|advice| advice.doubt.clone()) {
            return Err(Finding::NotExamined { cause });
        }

        let assumed = coverage.assumptions;
        if shows_only_rejections(traced, coverage) {
            let help = if assumed.rejected.count > 0 { ": if the rows existed before it, add `--midway`" } else { "" };
            return Err(Finding::Vacuous {
                cause: format!("every command is rejected, so the log shows no step{help}"),
            });
        }
        // With `has_started_machine`, the check has assumed that a machine without a line for `New` was new at its
        // first command. If commands that do not fit are then assumed to be rejected, that explains any log.
        match assumed.rejected.first {
            Some(line) if assumed.has_started_machine => Err(Finding::NotExamined {
                cause: format!(
                    "the machine refuses line {line}: add `--succeeded` if it took place, or `--midway` if the machine ran before the log; or log the replies"
                ),
            }),
            _ => Ok(Self(())),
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
