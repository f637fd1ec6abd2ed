//! The finding for the first entry of the checklist, which says that every line is explained.

use super::Traced;
use super::advice::LogFormat;
use super::coverage::LogCoverage;
use super::evidence::WholeLog;
use crate::read::flaw::Cause;
use selvedge_report::checklist::Finding;

/// The finding for the entry about the lines.
///
/// `whole` judges the log as a whole. It is `Ok` if the log can establish anything, `NotExamined` if it was not read to
/// its end or may have been misunderstood, and `Vacuous` if it has no valid line or only rejected commands.
pub(super) fn finding_for_lines(traced: &Traced, coverage: &LogCoverage, whole: &Result<WholeLog, Finding>) -> Finding {
    if let Some((line, _)) = &traced.unexplained {
        return Finding::Refuted { example: format!("line {line} is unexplained") };
    }
    if let Err(not_examined @ Finding::NotExamined { .. }) = whole {
        return not_examined.clone();
    }
    // This says more exactly what is wrong than a `Vacuous` in `whole` does.
    if let Some(finding) = finding_for_lack_of_valid_lines(traced, coverage) {
        return finding;
    }

    whole.clone().map_or_else(|vacuous| vacuous, |log| log.establishes("every line is explained"))
}

/// Returns `None` if the log has valid lines, and no unreadable ones.
fn finding_for_lack_of_valid_lines(traced: &Traced, coverage: &LogCoverage) -> Option<Finding> {
    let valid_lines = traced.read;
    if traced.lines == 0 {
        Some(Finding::Vacuous { cause: "the log is empty".to_owned() })
    } else if valid_lines == 0 {
        Some(Finding::NotExamined { cause: why_no_line_is_valid(traced, coverage) })
    } else if !traced.unreadable.is_empty() {
        Some(Finding::NotExamined { cause: "some lines could not be checked, and the others are explained".to_owned() })
    } else {
        None
    }
}

fn why_no_line_is_valid(traced: &Traced, coverage: &LogCoverage) -> String {
    let advice = traced.summary.advice.as_ref();
    let format = advice.map_or(&LogFormat::Unknown, |advice| &advice.format);
    let has_no_lines = matches!(format, LogFormat::ListInObject(_) | LogFormat::Binary);
    let first = if has_no_lines { None } else { traced.unreadable.first() };
    let Some((_, problem)) = first else {
        if coverage.unselected > 0 {
            return "`--where` selects no line with a record".to_owned();
        }
        return format!("no line has a record: {}", format.remedy());
    };

    if advice.is_some_and(|advice| !advice.options.is_empty()) {
        return "no line is valid with these options".to_owned();
    }
    match &traced.summary.first_cause {
        Some(Cause::Time) => "no line is valid, because its times cannot be read".to_owned(),
        Some(Cause::MissingField(field)) => format!(
            "no line is valid without `{field}`: add `--column {field}=COLUMN`, or check a copy of the declaration that lacks it"
        ),
        Some(Cause::Mismatch) => "no line is valid: is it the log of another system?".to_owned(),
        Some(Cause::Other) | None => format!("no line is valid: {problem}"),
    }
}
