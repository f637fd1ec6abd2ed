//! The only ground on which the check of a log establishes anything.

use super::Traced;
use super::claims::Coverage;
use selvedge_engine::checklist::Finding;

/// Shows that a log was read to its end, that it has a valid line, and that its own columns do not speak against the way
/// in which it was read.
#[derive(Clone, Copy)]
pub(crate) struct WholeLog(());

impl WholeLog {
    /// Fails with the finding for all that no line has refuted.
    pub(crate) fn of(traced: &Traced, coverage: &Coverage) -> Result<Self, Finding> {
        if let Some(cause) = coverage.stop.clone() {
            return Err(Finding::NotExamined { cause });
        }
        if traced.read == 0 {
            return Err(Finding::Vacuous { cause: "the log has no valid line".to_owned() });
        }

        match traced.summary.advice.as_ref().and_then(|advice| advice.doubt.clone()) {
            Some(cause) => Err(Finding::NotExamined { cause }),
            None => Ok(Self(())),
        }
    }

    pub(crate) fn establishes(self, scope: &str) -> Finding {
        Finding::Established { scope: scope.to_owned() }
    }
}
