//! Random runs that aim at one command.
//!
//! A fault of a command often shows only if other rows exist that need many steps of their own. Suppose that `Refund`
//! goes wrong only once another order is shipped: a plain random run rarely gets both orders that far. So an aimed run
//! begins with a known short run to any outcome, such as that of `Ship`. It goes on at random, but with just the
//! commands of a short run to its *aim*, such as `New`, `Pay` and `Refund`.

use super::RandomRuns;
use super::inputs::RandomInputs;
use crate::simulation::tenants::edit_tenants;
use crate::simulation::{Run, RunStep};
use selvedge_spec::interpret::{Value, admits};
use selvedge_spec::ir::{CommandId, System};

/// The random commands after the short run.
const COMMANDS: usize = 24;

/// The difference between a row and its *twin*, the near copy that `with_twins` creates.
#[derive(Clone, Copy, PartialEq)]
enum TwinDifference {
    Tenant,
    /// All texts but the tenant.
    Texts,
}

impl RandomRuns<'_, '_> {
    /// Draws a run; `None` if no short run ends with the command.
    pub(super) fn aimed_run(&self, aim: CommandId, short: &[Run], inputs: &mut RandomInputs<'_>) -> Option<Run> {
        let ending_with_aim = short.iter().filter(|run| run.steps.last().and_then(command_of) == Some(aim));
        let to_aim = inputs.random.choice(ending_with_aim.collect::<Vec<_>>())?;
        inputs.keep_to(to_aim.steps.iter().filter_map(command_of));

        let mut run = inputs.random.choice(short)?.clone();
        let mut simulation = self.setting.end_of(&run);
        for _ in 0..COMMANDS {
            simulation.take_and_record(inputs.wait(&simulation), &mut run.steps);
            simulation.take_and_record(inputs.command(&simulation), &mut run.steps);
        }

        if inputs.one_in(3) {
            let of_other_tenant = self.setting.system.tenant().is_some() && inputs.random.bool();
            let difference = if of_other_tenant { TwinDifference::Tenant } else { TwinDifference::Texts };
            let is_twin_first = inputs.random.bool();
            run = with_twins(self.setting.system, run, difference, is_twin_first);
        }
        Some(run)
    }
}

fn command_of(step: &RunStep) -> Option<CommandId> {
    if let RunStep::Command(id, _) = step { Some(*id) } else { None }
}

/// Sends each command a second time, for another tenant or else with other texts. Each row then has a twin, with which
/// a faulty condition can confuse it.
fn with_twins(system: &System, run: Run, difference: TwinDifference, is_twin_first: bool) -> Run {
    let mut steps = Vec::new();
    for step in run.steps {
        let RunStep::Command(id, mut input) = step.clone() else {
            steps.push(step);
            continue;
        };

        // A longer text may not fit its type, and no client can send such a command.
        let mut is_admitted = true;
        for (field, value) in system.command(id).inputs.iter().zip(&mut input.0) {
            let Some(value) = value else { continue };
            if difference == TwinDifference::Texts {
                *value = twin(value);
            }
            // For `Tenant`, this marks the tenants. For `Texts`, it takes off the mark that they have just got.
            edit_tenants(system, &field.ty, value, &mut |tenant| *tenant = twin(tenant));
            is_admitted &= admits(system, &field.ty, value);
        }
        if !is_admitted {
            steps.push(step);
            continue;
        }

        let copy = RunStep::Command(id, input);
        steps.extend(if is_twin_first { [copy, step] } else { [step, copy] });
    }
    Run { first: run.first, steps }
}

/// Marks each text of a value by appending `2`, or removes that mark if it is there.
fn twin(value: &Value) -> Value {
    match value {
        Value::Text(text) => {
            Value::Text(text.strip_suffix('2').map_or_else(|| format!("{text}2"), str::to_owned).into())
        }
        Value::Record(fields) => Value::Record(fields.iter().map(|field| field.as_ref().map(twin)).collect()),
        other => other.clone(),
    }
}
