//! The finding for the first entry of the checklist, which says that every line is explained.
//!
//! `whole` permits establishing it, or has the finding for all entries that no line has refuted.

use super::Traced;
use super::coverage::LogCoverage;
use super::evidence::WholeLog;
use crate::read::flaw::Cause;
use selvedge_engine::checklist::Finding;

/// The finding for the entry about the lines.
pub(super) fn finding_for_lines(traced: &Traced, coverage: &LogCoverage, whole: &Result<WholeLog, Finding>) -> Finding {
    if let Some((line, _)) = &traced.unexplained {
        return Finding::Refuted { example: format!("line {line} is unexplained") };
    }

    match whole {
        Err(finding @ Finding::NotExamined { .. }) => finding.clone(),
        // Any other error of `whole` calls the log vacuous. The next three cases say more exactly what is wrong.
        _ if traced.lines == 0 => Finding::Vacuous { cause: "the log is empty".to_owned() },
        _ if traced.read == 0 => Finding::NotExamined { cause: why_no_line_is_valid(traced, coverage) },
        _ if !traced.unreadable.is_empty() => {
            Finding::NotExamined { cause: "some lines could not be checked, and the others are explained".to_owned() }
        }
        Err(finding) => finding.clone(),
        Ok(log) if traced.summary.rows == traced.read && coverage.changes == 0 => {
            log.establishes("every line is explained, but no row has two steps")
        }
        Ok(log) => log.establishes("every line is explained"),
    }
}

fn why_no_line_is_valid(traced: &Traced, coverage: &LogCoverage) -> String {
    let advice = traced.summary.advice.as_ref();
    let Some((_, problem)) = traced.unreadable.first() else {
        if coverage.unselected > 0 {
            return "`--where` selects no line with a record".to_owned();
        }
        let format = advice.map(|advice| advice.format).unwrap_or_default();
        return format!("no line has a record: {}", format.remedy());
    };

    if advice.is_some_and(|advice| !advice.options.is_empty()) {
        return "no line is valid with these options".to_owned();
    }
    match &traced.summary.first_cause {
        Some(Cause::AmbiguousDate) => "no line is valid without `--date-order`".to_owned(),
        Some(Cause::MissingField(field)) => format!(
            "no line is valid without `{field}`: add `--column {field}=COLUMN`, or check a copy of the declaration that lacks it"
        ),
        Some(Cause::Mismatch) => "no line is valid: is it the log of another system?".to_owned(),
        Some(Cause::Other) | None => format!("no line is valid: {problem}"),
    }
}
