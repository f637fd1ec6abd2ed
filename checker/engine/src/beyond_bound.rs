//! Answers what one bound leaves open: coverage from the other bounds, and rules whose messages fit into none by proofs.

use crate::bounded::check_within_bound;
use crate::limits::{Limits, Stop};
use crate::options::{EngineChoice, Options};
use crate::report::Report;
use crate::report::internal::add_coverage;
use crate::rules::Kind;
use crate::support::numbers::grouped;
use crate::unbounded::{MakeSubject, check_unbounded};
use crate::verdict::Verdict;
use selvedge_spec::ir::Inbox;
use std::time::Duration;

/// The most worlds of a search that only adds coverage, with time and without, unless the user sets a limit. A check
/// within a small bound must not turn into one within the largest.
const COVERAGE_WORLDS: (usize, usize) = (50_000, 1_000_000);

/// Returns the report on a check within a bound, or one that says more.
pub(crate) fn complete(mut report: Report, options: &Options, make: MakeSubject<'_>) -> Report {
    match report.verdict {
        Verdict::Vacuous if report.steps > 0 => add_other_bounds(&mut report, options, make),
        Verdict::Incomplete => return prove_without_room(&report, options, make).unwrap_or(report),
        Verdict::Holds | Verdict::Violated | Verdict::Vacuous => {}
    }
    report
}

/// Returns the options with the time that a check has left; `None` if it is to end.
fn remaining(options: &Options, report: &Report) -> Option<Options> {
    let mut options = options.clone();
    if let Some(time) = &mut options.limits.time {
        *time = time.checked_sub(Duration::from_secs_f64(report.seconds))?;
    }
    Some(options).filter(|options| !options.watch.is_interrupted())
}

/// Searches the other bounds in declared order, until nothing is vacuous or a rule is violated.
fn add_other_bounds(report: &mut Report, options: &Options, make: MakeSubject<'_>) {
    let declaration = report.declaration.clone();
    let is_chosen = options.bound.is_some();
    let most = if declaration.system.uses_time() { COVERAGE_WORLDS.0 } else { COVERAGE_WORLDS.1 };

    for name in declaration.system.bounds.iter().map(|bound| &bound.name.text) {
        let is_needed = report.verdict == Verdict::Vacuous && *name != report.bound;
        let Some(mut options) = remaining(options, report).filter(|_| is_needed) else { continue };
        options.bound = Some(name.clone());
        options.limits.worlds.get_or_insert(most);

        let Ok(mut other) = check_within_bound(&declaration, &options, Box::new(make)) else {
            report.method += &format!("; the bound `{name}` adds no coverage, because it cannot be checked");
            continue;
        };
        report.seconds += other.seconds;

        // A check that has seen a violation must not pass. Whoever has chosen a bound gets the report on that one.
        if other.verdict == Verdict::Violated {
            if is_chosen {
                report.method += &format!("; the bound `{name}` adds no coverage, because a rule is violated in it");
            } else {
                other.method += &format!("; searched because the bound `{}` does not reach everything", report.bound);
                other.seconds = report.seconds;
                *report = other;
            }
            return;
        }

        let has_added = add_coverage(report, &other);
        if other.incomplete.is_some() {
            let worlds = grouped(other.worlds);
            report.method +=
                &format!("; coverage includes an incomplete search of the bound `{name}` ({worlds} worlds)");
        } else if has_added {
            report.method += &format!("; coverage includes the bound `{name}`");
        }
    }
}

/// Checks without a bound if a search has lacked room for messages. A design that sends ever new messages fills any room,
/// and a proof needs none. It covers every run of the bound, so its report takes the place of the other if it holds.
fn prove_without_room(report: &Report, options: &Options, make: MakeSubject<'_>) -> Option<Report> {
    let states = &report.coverage.reached.states;
    let is_full = |inbox: &Inbox| [Inbox::FULL, Inbox::MERGED].iter().any(|it| states.contains(&(inbox.keys.0, *it)));
    let command = report.declaration.system.commands.iter().find(|it| it.inbox.as_ref().is_some_and(is_full))?;

    let is_limited = !matches!(options.limits, Limits { depth: None, worlds: None, .. })
        || report.incomplete.as_ref()?.contains(Stop::Memory.reason());
    let has_liveness = report.rules.iter().any(|rule| rule.kind == Kind::Eventually);
    if !options.unbounded.after_full_room || options.engine != EngineChoice::Exact || is_limited || has_liveness {
        return None;
    }

    let mut proved = check_unbounded(&report.declaration, &remaining(options, report)?, make).ok()?;
    proved.seconds += report.seconds;
    proved.bound_says += &format!(
        " The bound `{}` has no room for all messages to `{}`, so the check went on without a bound.",
        report.bound, command.name
    );
    Some(proved).filter(|proved| proved.verdict == Verdict::Holds)
}
