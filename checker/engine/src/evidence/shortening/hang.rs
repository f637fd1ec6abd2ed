//! Shortens the *stem* of a hang: the steps before those that repeat.
//!
//! Another stem may take its place if it has the same future: it leads to the same world at the same instant, and the
//! same rows wait there. If nothing repeats, it may also lead to any other *dead end*: a world in which some row waits,
//! and no fair command has an effect.

use super::{MAX_EDIT_WORK, Shortener, effective_steps};
use crate::evidence::{Hang, HangEnd, Setting};
use crate::rules::RuleId;
use crate::rules::row_liveness::RowLiveness;
use crate::simulation::{Run, RunStep, Simulation};
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{Command, CommandId, Fairness};
use std::collections::BTreeMap;

/// Returns a hang of the same rule with a stem that is no longer.
pub(in crate::evidence) fn shortened_hang(setting: &Setting<'_>, rule: RuleId, hang: Hang) -> Hang {
    let system = setting.declared_system;
    let Some(rule) = setting.row_liveness(rule) else { return hang };
    // The future also depends on the messages that wait, which no world has.
    if system.command_with_sender().is_some() {
        return hang;
    }

    let (stem, cycle) = hang.run.steps.split_at(hang.stem);
    let stem = Run { first: hang.run.first, steps: stem.to_vec() };
    let mut old_duties = RowDuties::default();
    let (_, old_end) = effective_steps(setting, &stem, &mut |simulation| {
        old_duties.update(rule, &simulation.world);
        false
    });

    let stands_still = cycle.is_empty() && matches!(hang.end, HangEnd::Cycle) && !setting.uses_time;
    let needed_part = &mut |run: &Run| {
        let mut duties = RowDuties::default();
        let mut is_stem = false;
        let (part, _) = effective_steps(setting, run, &mut |simulation| {
            duties.update(rule, &simulation.world);
            is_stem = (simulation.now == old_end.now && simulation.world == old_end.world && duties == old_duties)
                || (stands_still && duties.has_waiting_row() && is_dead_end(rule, simulation));
            is_stem
        });
        if is_stem { Some(part) } else { None }
    };

    let mut run = Shortener { setting, needed_part }.shorten(stem, MAX_EDIT_WORK);
    let stem = run.steps.len();
    run.steps.extend_from_slice(cycle);
    Hang { run, stem, ..hang }
}

/// The duty of each row to a rule, by its key.
#[derive(Default, PartialEq)]
struct RowDuties(BTreeMap<Value, RowDuty>);

#[derive(Clone, Copy, PartialEq)]
enum RowDuty {
    None,
    Waiting,
    /// It has met a goal that it owes only once.
    Discharged,
}

impl RowDuties {
    /// Moves on to the next world of a run.
    fn update(&mut self, rule: RowLiveness<'_>, world: &World) {
        let mut next = BTreeMap::new();
        for row in world.rows(rule.entity) {
            let old = self.0.get(&row.key).copied().unwrap_or(RowDuty::None);
            let duty = if old == RowDuty::Discharged || rule.is_discharged(world, row) {
                RowDuty::Discharged
            } else if rule.waits(world, row, old == RowDuty::Waiting) {
                RowDuty::Waiting
            } else {
                RowDuty::None
            };
            next.insert(row.key.clone(), duty);
        }
        self.0 = next;
    }

    fn has_waiting_row(&self) -> bool {
        self.0.values().any(|duty| *duty == RowDuty::Waiting)
    }
}

/// Returns true if trying every input shows that no fair command has an effect. That is possible only for commands that
/// take nothing but the key of a row that exists.
fn is_dead_end(rule: RowLiveness<'_>, simulation: &Simulation<'_>) -> bool {
    let is_idle = |id: CommandId, key: &Value| {
        let step = RunStep::Command(id, Input(vec![Some(key.clone())]));
        simulation.clone().take(&step).is_some_and(|taken| !taken.has_effect)
    };
    rule.fair.iter().flat_map(Fairness::commands).all(|(id, _)| {
        let command = rule.system.command(id);
        command.inputs.len() == 1
            && needs_row(command)
            && simulation.world.rows(command.entity).all(|row| is_idle(id, &row.key))
    })
}

fn needs_row(command: &Command) -> bool {
    command.answers.absent.iter().all(|outcome| !command.outcome(*outcome).changes_rows())
}
