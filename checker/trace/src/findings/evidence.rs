//! The only ground on which the check of a log establishes anything.

use super::Traced;
use super::claims::LogCoverage;
use selvedge_engine::checklist::Finding;

/// A token that permits [`Finding::Established`]. It exists only if the log was read to its end, has a valid line that
/// is no rejection, and has no column which suggests that it was misread.
#[derive(Clone, Copy)]
pub(crate) struct WholeLog(());

impl WholeLog {
    /// Checks these conditions. The error is the finding for every entry of the checklist that no line has refuted.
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
        if assumed.rejected.count + coverage.error_replies == traced.read && traced.unexplained.is_none() {
            let help = if assumed.rejected.count > 0 { ": if the rows existed before it, add `--midway`" } else { "" };
            return Err(Finding::Vacuous {
                cause: format!("every command is rejected, so the log shows no step{help}"),
            });
        }
        // The check has assumed that a machine was new, and that a command without a reply was rejected. Together these
        // two assumptions explain any log.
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
