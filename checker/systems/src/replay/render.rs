//! The result of a replay as text for people.

use super::comparison::state_change;
use super::{Replayed, ReplayedStep, SavedPath};
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::explanation::Explanation;
use selvedge_report::report::{Late, skew_text};
use std::fmt::Write as _;

/// Each step with its current result and its differences from the saved one.
#[must_use]
pub fn render(declaration: &Declaration, saved: &SavedPath, replayed: &Replayed) -> String {
    let mut out = String::new();
    let _ = writeln!(out, "{}: {}, replayed on {}\n", declaration.system.name, saved.leads_to, replayed.subject);
    for (index, step) in replayed.steps.iter().enumerate() {
        render_step(&mut out, index + 1, step);
    }
    if let Some(ends) = &replayed.ends {
        let _ = writeln!(out, "The path ends here: {ends}.");
    }

    let count = saved.steps.len();
    if let Some(loop_from) = saved.loop_from
        && replayed.ends.is_none()
    {
        let _ = writeln!(out, "{}", cycle_text(loop_from, count, replayed.explanation.as_ref()));
    }
    for sentence in replayed.explanation.iter().flat_map(Explanation::sentences) {
        let _ = writeln!(out, "{sentence}");
    }

    let departing = replayed.steps.iter().position(|step| !step.departures.is_empty());
    let _ = match departing {
        Some(index) => {
            writeln!(out, "The file is stale: step {} of {count} is the first with another result.", index + 1)
        }
        None if replayed.ends.is_some() => {
            writeln!(out, "The file is stale: only {} of its {count} steps can be executed.", replayed.steps.len())
        }
        None => writeln!(out, "The results of all steps are as saved ({count})."),
    };
    out
}

/// The sentence about an endless run of `count` steps, of which the first `loop_from` precede the cycle. It is about the
/// current declaration, in which the saved run need be no hang.
fn cycle_text(loop_from: usize, count: usize, explanation: Option<&Explanation>) -> String {
    let is_dead_end = matches!(explanation, Some(Explanation::Hang(hang)) if hang.is_dead_end());
    match count.saturating_sub(loop_from) {
        0 if is_dead_end => "From here on nothing changes.".to_owned(),
        0 => "The saved run ends here.".to_owned(),
        1 => format!("Step {count} repeats forever."),
        _ => format!("Steps {} to {count} repeat forever.", loop_from + 1),
    }
}

fn render_step(out: &mut String, number: usize, step: &ReplayedStep) {
    let reported = &step.told;
    let _ = writeln!(out, "{number}. {}", reported.command);

    let skew = skew_text(reported);
    let taken = reported.taken.as_ref().map_or(String::new(), |taken| format!(" by the move {taken}"));
    let late = match reported.late {
        Some(Late::Lands) => "delivered late, ",
        Some(Late::Issued) | None => "",
    };
    let is_wait = reported.passes_ms.is_some();
    let _ = if is_wait {
        writeln!(out, "   {}", reported.outcome)
    } else {
        writeln!(out, "   {}: {late}{skew}{}{taken}", reported.outcome, state_change(&reported.from, &reported.to))
    };

    for change in &reported.all_changes() {
        let side = |value: &Option<String>| value.clone().unwrap_or_else(|| "absent".to_owned());
        let _ = writeln!(out, "   {}: {} → {}", change.field, side(&change.before), side(&change.after));
    }
    if !reported.line.is_empty() {
        let _ = writeln!(out, "   {}  {}", reported.line, reported.source);
    }
    for broken in &step.breaks {
        let _ = writeln!(out, "   violates {broken}");
    }
    for departure in &step.departures {
        let _ = writeln!(out, "   differs: {departure}");
    }

    out.push('\n');
}
