//! Compares the current result of a replayed step with the saved one.
//!
//! A *preview* is the engine's result for one step, and a *departure* is a sentence about one difference.

use super::{ReplayedStep, SavedStep};
use selvedge_engine::__private::interactive::{RuleStatus, StepPreview};
use selvedge_engine::__private::rules::rules_of;
use selvedge_report::report::StepReport;
use selvedge_spec::ir::System;

/// Lists the departures of a step. `current` is the step as the declaration defines it, and `preview` as it was executed.
pub(super) fn compare_step(
    system: &System,
    mut current: StepReport,
    preview: &StepPreview,
    saved: &SavedStep,
) -> ReplayedStep {
    let mut departures = Vec::new();
    match &preview.answered {
        Err(fault) => departures.push(fault.clone()),
        // A command that is only issued has no outcome yet.
        Ok((None, _)) => {}
        Ok((Some(reply), _)) => {
            let answered = &system.command(reply.command).outcome(reply.outcome).wire;
            if *answered != saved.outcome {
                departures.push(format!("the saved outcome is `{}`, the current one is `{answered}`", saved.outcome));
            }
            if *answered != current.outcome {
                departures
                    .push(format!("the outcome is `{answered}`, but the declaration requires `{}`", current.outcome));
            }
        }
    }
    departures.extend(difference_in_rows(&current, saved));

    // Only the saved text of a delivery says that it is a repeat, in words after the command. So that text is shown.
    if saved.command.starts_with(&current.command) {
        current.command.clone_from(&saved.command);
    }
    ReplayedStep { told: current, departures, breaks: violated_rules(system, preview) }
}

/// The difference between a step and the saved one; `None` if there is none. For paths of a controller's loop.
pub(crate) fn departure(current: &StepReport, saved: &SavedStep) -> Option<String> {
    if current.outcome != saved.outcome {
        return Some(format!("the saved outcome is `{}`, the current one is `{}`", saved.outcome, current.outcome));
    }
    difference_in_rows(current, saved)
}

/// The difference between the changes of rows.
fn difference_in_rows(current: &StepReport, saved: &SavedStep) -> Option<String> {
    if (&current.from, &current.to) != (&saved.from, &saved.to) {
        let old = state_change(&saved.from, &saved.to);
        let new = state_change(&current.from, &current.to);
        return Some(format!("the saved step is {old}, the current one {new}"));
    }
    let is_same = serde_json::to_value(&current.changes).ok().as_ref() == Some(&saved.changes);
    if !is_same {
        return Some("the changed fields differ from the saved ones".to_owned());
    }

    // The files of earlier releases do not list other rows, so a missing list is no difference.
    let differ = saved.others.is_some() && serde_json::to_value(&current.others).ok() != saved.others;
    if differ { Some("the changes of other rows differ from the saved ones".to_owned()) } else { None }
}

/// The change of state. A step that is no command has no states.
pub(super) fn state_change(from: &str, to: &str) -> String {
    if from.is_empty() {
        "no row changes".to_owned()
    } else if from == to {
        format!("stays {to}")
    } else {
        format!("{from} → {to}")
    }
}

/// Names the rules that a step, or the world after it, violates. Each has the status of every rule, in
/// the order of `rules_of`.
fn violated_rules(system: &System, preview: &StepPreview) -> Vec<String> {
    let rules = rules_of(system);
    let after = preview.after().map(|view| &view.statuses);
    let statuses =
        [Some(&preview.statuses), after].into_iter().flatten().flat_map(|statuses| rules.iter().zip(statuses));
    let broken = statuses.filter_map(|(rule, status)| match status {
        RuleStatus::Broken(detail) if detail.is_empty() => Some(rule.name.clone()),
        RuleStatus::Broken(detail) => Some(format!("{}: {detail}", rule.name)),
        _ => None,
    });
    broken.collect()
}
