//! Time in words.

use crate::report::StepReport;
use selvedge_instant::millis::UNITS;
use selvedge_spec::interpret::Value;

/// Formats milliseconds since 1970 as in RFC 3339.
#[must_use]
pub fn instant_text(instant: i64) -> String {
    if let Value::Timestamp(instant) = Value::instant(instant.into()) { instant.to_string() } else { String::new() }
}

/// Formats a length of time: `59 min`, `1 h 1 ms`.
fn length_text(mut rest: u64) -> String {
    let mut parts = Vec::new();
    for (unit, length) in UNITS {
        let length = length.unsigned_abs();
        if rest >= length {
            parts.push(format!("{} {unit}", rest / length));
            rest %= length;
        }
    }
    parts.join(" ")
}

/// Describes the clock of a step's actor, to precede its outcome: `its clock is 3 s ahead, `. Empty if it is right.
#[must_use]
pub fn skew_text(step: &StepReport) -> String {
    let side = |skew: i64| if skew > 0 { "ahead" } else { "behind" };
    step.skew_ms
        .map_or_else(String::new, |skew| format!("its clock is {} {}, ", length_text(skew.unsigned_abs()), side(skew)))
}

/// The step in which some milliseconds pass, after which it is `now`.
pub(super) fn wait(millis: i64, now: i64) -> StepReport {
    let length = length_text(millis.unsigned_abs());
    // `1 h passes`, but `2 h pass` and `1 h 1 ms pass`.
    let is_singular = length.starts_with("1 ") && length.split(' ').count() == 2;
    let verb = if is_singular { "passes" } else { "pass" };
    let outcome = format!("it is now {}", instant_text(now));
    StepReport {
        passes_ms: Some(millis),
        ..StepReport::bare(format!("{length} {verb}"), serde_json::json!({}), outcome)
    }
}
