//! A *walk* is a run with one row. It tracks whether that row *waits*: it has met the premise of a liveness rule, and
//! not yet the goal.

use super::HangSearch;
use crate::evidence::Setting;
use crate::rules::row_liveness::RowLiveness;
use crate::simulation::tenants::has_several_tenants;
use crate::simulation::{RunStep, Simulation, is_isolated};
use crate::state_graph::Cell;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{CommandId, Fairness, sends_message};
use std::collections::BTreeSet;

/// The index of the first world in which all walks start.
const START: usize = 0;

#[derive(Clone)]
pub(super) struct RowWalk<'a> {
    /// The steps that have changed the row or the time.
    pub(super) steps: Vec<RunStep>,
    pub(super) end: Simulation<'a>,
    pub(super) waits: bool,
    /// True if the row has met a goal that it owes only once.
    pub(super) is_discharged: bool,
    /// The command, the row's state and the outcome of the last step; `None` if that step only lets time pass.
    pub(super) last_cell: Option<Cell>,
}

impl RowWalk<'_> {
    pub(super) fn row(&self) -> Option<&Row> {
        self.end.world.all_rows().next().map(|(_, row)| row)
    }
}

/// Lists the commands that concern only the row that they address. Returns `None` if a run with one row and these
/// commands need not be fair.
///
/// Fairness concerns every key, but the search judges only the row of its walk. That is enough if nothing else can be
/// owed a step. The usable commands touch no second row and send no message, which leaves three cases:
///
/// - a row of the first world: there is none (`starts_empty`);
/// - the row of the walk: the search can send all its timers and fair commands (`includes_fair_and_timers`);
/// - a key without a row: no timer runs there, and no fair command does anything (`acts_without_row` is false).
pub(super) fn usable_commands(setting: &Setting<'_>, rule: RowLiveness<'_>) -> Option<BTreeSet<CommandId>> {
    let system = rule.system;
    let own = system.commands_on(rule.entity).filter(|(_, command)| is_isolated(system, command));
    let commands: BTreeSet<_> = own.map(|(id, _)| id).collect();

    // Fairness and timers would also concern the rows of the first world, which a walk does not follow.
    let starts_empty = setting.first[START].all_rows().next().is_none();
    let includes_fair_and_timers = rule.timers().chain(rule.fair_commands()).all(|id| commands.contains(&id));
    // If a fair command does something where no row exists, fairness asks for it at every other key.
    let acts_without_row = rule.fair.iter().flat_map(Fairness::commands).any(|(id, fair_outcome)| {
        let command = system.command(id);
        let answers = command.answers.at(None).iter().filter(|answer| fair_outcome.is_none_or(|only| only == **answer));
        let mut outcomes = answers.map(|answer| command.outcome(*answer));
        outcomes.any(|outcome| outcome.changes_rows() || sends_message(system, outcome))
    });
    (starts_empty && includes_fair_and_timers && !acts_without_row).then_some(commands)
}

impl<'a> HangSearch<'_, '_, 'a> {
    /// Takes some steps from the empty world, and leaves out those that change nothing.
    pub(super) fn walk(&mut self, steps: &[RunStep]) -> RowWalk<'a> {
        let mut walk = RowWalk {
            steps: Vec::new(),
            end: self.runs.setting.simulation(START),
            waits: false,
            is_discharged: false,
            last_cell: None,
        };
        for step in steps {
            self.take(&mut walk, step);
        }
        walk
    }

    /// Sends a command to the row of a walk, whatever key it names. Returns true if the step changes anything.
    pub(super) fn take(&mut self, walk: &mut RowWalk<'a>, step: &RunStep) -> bool {
        self.work += 1;
        let mut step = step.clone();
        if let RunStep::Command(id, input) = &mut step {
            let system = self.rule.system;
            if let Some(row) = walk.row() {
                input.0[system.command(*id).key_input] = Some(row.key.clone());
            }
            // Any other command may involve a second row, and no server sends inputs of several tenants.
            if !self.commands.contains(id) || has_several_tenants(system, *id, input) {
                return false;
            }
        }
        if walk.steps.len() >= self.runs.setting.max_depth() {
            return false;
        }

        let Some(taken) = walk.end.take(&step).filter(|taken| taken.has_effect) else { return false };
        walk.steps.push(step);
        walk.last_cell = taken.cells.first().copied();
        walk.is_discharged |= walk.row().is_some_and(|row| self.rule.is_discharged(&walk.end.world, row));
        walk.waits =
            !walk.is_discharged && walk.row().is_some_and(|row| self.rule.waits(&walk.end.world, row, walk.waits));
        true
    }
}
