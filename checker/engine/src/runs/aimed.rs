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
use selvedge_spec::interpret::{Input, Value, admits};
use selvedge_spec::ir::{Command, CommandId, System};

/// The random commands after the short run.
const COMMANDS: usize = 24;

/// The difference between a row and its *twin*, the near copy that `with_twins` creates.
#[derive(Clone, Copy)]
enum TwinDifference {
    Tenant,
    /// All texts but the tenant.
    Texts,
}

#[derive(Clone, Copy)]
enum TwinOrder {
    TwinFirst,
    OriginalFirst,
}

impl RandomRuns<'_, '_> {
    /// Draws a run; `None` if no short run ends with the command.
    pub(super) fn aimed_run(&self, aim: CommandId, short: &[Run], inputs: &mut RandomInputs<'_>) -> Option<Run> {
        let ending_with_aim = short.iter().filter(|run| run.steps.last().and_then(RunStep::command) == Some(aim));
        let to_aim = inputs.random.choice(ending_with_aim.collect::<Vec<_>>())?;
        inputs.change_style_to_only(to_aim.steps.iter().filter_map(RunStep::command));

        let mut run = inputs.random.choice(short)?.clone();
        let mut simulation = self.setting.end_of(&run);
        for _ in 0..COMMANDS {
            simulation.take_and_record(inputs.wait(&simulation), &mut run.steps);
            simulation.take_and_record(inputs.command(&simulation), &mut run.steps);
        }

        if inputs.one_in(3) {
            let of_other_tenant = self.setting.declared_system.tenant().is_some() && inputs.random.bool();
            let difference = if of_other_tenant { TwinDifference::Tenant } else { TwinDifference::Texts };
            let order = if inputs.random.bool() { TwinOrder::TwinFirst } else { TwinOrder::OriginalFirst };
            run = with_twins(self.setting.declared_system, run, difference, order);
        }
        Some(run)
    }
}

/// Sends each command a second time, for another tenant or else with other texts. Each row then has a twin, with which
/// a faulty condition can confuse it.
fn with_twins(system: &System, run: Run, difference: TwinDifference, order: TwinOrder) -> Run {
    let mut steps = Vec::new();
    for step in run.steps {
        if let RunStep::Command(id, input) = &step
            && let Some(twin_input) = input_for_twin(system, system.command(*id), input, difference)
        {
            let twin = RunStep::Command(*id, twin_input);
            steps.extend(match order {
                TwinOrder::TwinFirst => [twin, step],
                TwinOrder::OriginalFirst => [step, twin],
            });
        } else {
            steps.push(step);
        }
    }
    Run { first: run.first, steps }
}

/// Returns `None` if a longer text does not fit its type, since no client can send such a command.
fn input_for_twin(system: &System, command: &Command, input: &Input, difference: TwinDifference) -> Option<Input> {
    let mut input = input.clone();
    for (field, value) in command.inputs.iter().zip(&mut input.0) {
        let Some(value) = value else { continue };
        let toggle_tenants = |value: &mut Value| {
            edit_tenants(system, &field.ty, value, &mut |tenant| *tenant = with_toggled_marks(tenant));
        };
        match difference {
            TwinDifference::Tenant => toggle_tenants(value),
            TwinDifference::Texts => {
                *value = with_toggled_marks(value);
                // This restores the tenants, which are texts too.
                toggle_tenants(value);
            }
        }

        if !admits(system, &field.ty, value) {
            return None;
        }
    }
    Some(input)
}

/// Marks each text of a value by appending `2`, or removes that mark if it is there.
fn with_toggled_marks(value: &Value) -> Value {
    match value {
        Value::Text(text) => {
            Value::Text(text.strip_suffix('2').map_or_else(|| format!("{text}2"), str::to_owned).into())
        }
        Value::Record(fields) => {
            Value::Record(fields.iter().map(|field| field.as_ref().map(with_toggled_marks)).collect())
        }
        other => other.clone(),
    }
}
