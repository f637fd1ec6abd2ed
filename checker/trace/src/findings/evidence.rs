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
/// 4. some valid line is no rejection, or some line is *unexplained*: it fits no run of the declaration;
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

        // `error_replies` counts the rejections that the log shows. `assumed.rejected` counts the commands that have no
        // reply, and that the declaration rejects. No line is in both, and `traced.read` counts all valid lines.
        // A log with an unexplained line shows a fault, so it is not vacuous.
        let assumed = coverage.assumptions;
        if assumed.rejected.count + coverage.error_replies == traced.read && traced.unexplained.is_none() {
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
