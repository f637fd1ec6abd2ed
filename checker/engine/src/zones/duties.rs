//! Duties: the steps that fairness demands of an endless run.
//!
//! A duty is judged in a node.
//!
//! A step usually has one branch in a node, but it can have several. If the sender's clock may be wrong by 1s, then
//! just before `expires` it may read either side of that instant, and `Pay` may succeed or be refused. Likewise, zones
//! know only that `months(placed, 1)` lies 28 to 31 days after `placed`, so they *approximate* a guard that reads it.

use super::branch::{Branch, BranchOf};
use super::input::ModelInput;
use super::model::TimedModel;
use super::run_graph::RunNode;
use crate::liveness::{Recurrence, fair_row};
use crate::rules::row_liveness::covers;
use selvedge_spec::interpret::is_in_transaction;
use selvedge_spec::ir::{Fairness, RunBody};
use std::collections::BTreeMap;

/// Steps of which a fair run takes one: those of a timer of one row, or of a fairness assumption.
pub(super) struct Duty<'a> {
    /// The indices of the commands in the bound.
    commands: Vec<usize>,
    source: DutySource<'a>,
}

#[derive(Clone, Copy)]
enum DutySource<'a> {
    /// Every run is weakly fair to a timer.
    Timer,
    Assumption(&'a Fairness),
}

impl Duty<'_> {
    /// Returns true if a step fires the timer, or changes a row by a command and an outcome of the assumption.
    pub(super) fn is_done_by(&self, model: &TimedModel<'_>, step: &Branch) -> bool {
        let BranchOf::Command(index) = step.of else { return false };
        let Some(outcome) = step.result.outcome else { return false };
        if !self.commands.contains(&index) {
            return false;
        }

        let (id, _) = model.input.task.commands[index];
        match self.source {
            DutySource::Timer => model.input.task.system.command(id).fires(outcome),
            DutySource::Assumption(assumption) => step.changes_row() && covers(assumption, id, outcome),
        }
    }

    /// Returns what a visit to a node means for the fairness of a cycle that never does the duty. Such a cycle is fair
    /// if it visits no *request*, a node in which the duty is enabled, or some *response*, a node that excuses it. A
    /// node in which the duty is disabled excuses weak fairness, but not strong fairness.
    pub(super) fn recurrence_in(&self, model: &TimedModel<'_>, node: &RunNode) -> Recurrence {
        if self.is_enabled(model, node) {
            return Recurrence { is_request: true, is_response: false };
        }

        let is_weak = match self.source {
            DutySource::Timer => true,
            DutySource::Assumption(assumption) => !assumption.strong,
        };
        // An open transaction only lets other commands wait. It does not excuse them.
        let is_excused = is_weak && !is_in_transaction(&model.input.task.system, &node.sample_rows);
        Recurrence { is_request: false, is_response: is_excused }
    }

    /// Returns true if zones say exactly whether the duty is enabled in a node.
    pub(super) fn is_known_in(&self, model: &TimedModel<'_>, node: &RunNode) -> bool {
        self.is_enabled(model, node) || !(self.is_approximated(model, node) || self.has_undecided_step(node))
    }

    /// Returns true if some step does the duty in all branches that it can take in a node. Counting fewer duties as
    /// enabled only adds runs.
    fn is_enabled(&self, model: &TimedModel<'_>, node: &RunNode) -> bool {
        node.steps().any(|branches| branches.iter().all(|branch| self.is_done_by(model, branch)))
    }

    /// Returns true if a step that may do the duty in a node depends on a value that zones only approximate.
    fn is_approximated(&self, model: &TimedModel<'_>, node: &RunNode) -> bool {
        node.steps().any(|branches| {
            let may_do_duty = branches.iter().any(|branch| self.is_done_by(model, branch));
            may_do_duty && branches.iter().any(|branch| !branch.guard.is_exact())
        })
    }

    /// Returns true if zones cannot express the step of one of the duty's commands in a node.
    fn has_undecided_step(&self, node: &RunNode) -> bool {
        node.possible.iter().any(|branch| {
            let belongs_to_duty = matches!(branch.of, BranchOf::Command(index) if self.commands.contains(&index));
            belongs_to_duty && branch.is_undecided_step()
        })
    }
}

/// Lists the duties of the timers and of a rule's fairness assumptions.
pub(super) fn duties<'a>(model: &TimedModel<'_>, rule: &'a RunBody) -> Vec<Duty<'a>> {
    let input = model.input;
    let timers = input.commands.iter().filter(|index| input.command(**index).due.is_some());
    let mut duties: Vec<_> = timers.map(|index| Duty { commands: vec![*index], source: DutySource::Timer }).collect();

    for assumption in &rule.fair {
        for commands in command_groups(input, assumption) {
            duties.push(Duty { commands, source: DutySource::Assumption(assumption) });
        }
    }
    duties
}

/// Groups the commands of an assumption by their rows. They form a single group if the step of any row satisfies it.
fn command_groups(input: &ModelInput<'_>, assumption: &Fairness) -> impl Iterator<Item = Vec<usize>> {
    let mut groups: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for &index in input.commands {
        let (id, values) = &input.task.commands[index];
        let is_assumed = assumption.commands().any(|(fair, _)| fair == *id);
        if is_assumed && let Some(row) = fair_row(input.command(index), values) {
            let group = if assumption.any_row { None } else { Some(row) };
            groups.entry(group).or_default().push(index);
        }
    }
    groups.into_values()
}
