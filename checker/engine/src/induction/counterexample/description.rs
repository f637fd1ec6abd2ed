//! Reads a counterexample to an induction from the solver's model, and describes it for the report.
//!
//! The encoding approximates some constructs, such as the order of a list, by admitting more than is possible. The
//! solver's step may then be impossible, and showing it would mislead. So it is shown only if the interpreter confirms
//! it.

use crate::evidence::Setting;
use crate::induction::claims::{InductiveClaim, StepId, step_name};
use crate::induction::model::SolverModel;
use crate::ledger::{FailedInduction, InductionFailure};
use crate::report::{FirstRowReport, describe_path_from, first_rows_text, instant_text, skew_text};
use crate::simulation::tenants::{has_several_tenants, mixes_tenants};
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery, PathStep};
use selvedge_smt::encoding::clock::NOW;
use selvedge_smt::encoding::formula::Moment;
use selvedge_spec::interpret::{self, Input, Row, World, wire};
use selvedge_spec::ir::{CLOCK_START, EntityId};
use std::sync::Arc;

/// The maximum number of elements of a list that are printed.
const MAX_SHOWN: usize = 16;

/// The position of the step in the solver's script, which has no other.
const ONLY_STEP: usize = 0;

/// A step with the values that the solver has chosen.
struct ExampleStep {
    /// The world before the step.
    world: World,
    step: StepId,
    input: Input,
    /// The instants of the step; `None` if the script encodes no time.
    clocks: Option<Clocks>,
}

/// The instants of a step, in milliseconds.
#[derive(Clone, Copy)]
struct Clocks {
    /// The true time.
    now: i64,
    /// The time that the command reads, which may be skewed.
    read: i64,
}

impl Clocks {
    /// The instants for a script that encodes no time.
    const AT_START: Self = Self { now: CLOCK_START, read: CLOCK_START };
}

/// Describes the step of a model that breaks a claim; `None` if the model cannot be read.
///
/// `approximated` names a construct that the question has approximated: in the guards of the command, in what the
/// step writes, or in the claim. If the interpreter does not confirm the step, the text blames that construct.
pub(super) fn describe_model(
    setting: &Setting<'_>,
    mut model: SolverModel<'_, '_, '_>,
    claim: &InductiveClaim<'_>,
    step: StepId,
    approximated: Option<&str>,
) -> Option<FailedInduction> {
    let (command, _) = step;
    let world = model.world(Moment::Before)?;
    let input = model.input(setting.declared_system, command, ONLY_STEP)?;
    let clocks = model.instant(NOW).zip(model.clock()).map(|(now, read)| Clocks { now, read });

    let has_mixed_tenants = has_several_tenants(setting.declared_system, command, &input)
        || world.all_rows().any(|(entity, row)| mixes_tenants(setting.system_with_logs, entity, row));
    let advice = if has_mixed_tenants {
        "That mixes tenants, which a server never does, but a direct call can"
    } else {
        "If no run reaches that world, add a rule or a lemma that excludes it"
    };

    let example = ExampleStep { world, step, input, clocks };
    let cause = if has_mixed_tenants { InductionFailure::MixedTenants } else { InductionFailure::Step };
    let unproved = format!("Z3 could not prove that `{}` keeps the rule", step_name(setting.system_with_logs, step));
    let (cause, description) = match approximated {
        _ if interpreter_confirms(setting, &example, claim) => {
            (cause, format!("{}\n{advice}", describe_step(setting, example)))
        }
        Some(construct) if !has_mixed_tenants => {
            (InductionFailure::UnsupportedConstruct, format!("{unproved}: induction does not cover {construct}"))
        }
        // The solver has more values of a Rust type than there are examples, so the shown step can be another.
        _ => (cause, unproved),
    };
    Some(FailedInduction { cause, description, numbers: model.numbers })
}

/// Executes the solver's step, and returns true if no approximation has falsified it.
fn interpreter_confirms(setting: &Setting<'_>, example: &ExampleStep, claim: &InductiveClaim<'_>) -> bool {
    let ExampleStep { world, step, input, clocks } = example;
    let (command, outcome) = *step;
    let Clocks { now, read } = clocks.unwrap_or(Clocks::AT_START);

    // An approximated guard may have let the wrong outcome answer.
    let Ok(result) = interpret::step_at(setting.declared_system, world, command, input, read) else {
        return false;
    };
    if result.outcome != outcome {
        return false;
    }

    // If only guards were approximated, the solver is right that this outcome breaks the claim.
    let places = setting.places;
    if !claim.is_approximated(places, *step) {
        return true;
    }

    let mut after = world.clone();
    interpret::apply(&mut after, &result);
    let with_logs = places.system;
    claim.holds_at(with_logs, world, now) && !claim.holds_at(with_logs, &after, now)
}

fn describe_step(setting: &Setting<'_>, example: ExampleStep) -> String {
    let ExampleStep { world, step: (command, _), input, clocks } = example;
    let shown = world.all_rows().filter(|(entity, _)| setting.system_with_logs.entity(*entity).pending_for.is_none());
    let rows: String = shown.map(|(entity, row)| format!("\n  {}", describe_row(setting, entity, row))).collect();
    let rows = if rows.is_empty() { " no rows.".to_owned() } else { rows };
    let at = clocks.map_or_else(String::new, |clocks| format!(" at {}", instant_text(clocks.now)));

    let Clocks { now, read } = clocks.unwrap_or(Clocks::AT_START);
    // An action names its command by an index into a list, which here has only this command.
    let commands = [(command, input)];
    let action = Action::send(CommandIndex::new(0), Delivery::with_skew(read - now));
    let path_step = PathStep { before: Arc::new(world), action, after: None };
    let taken = &describe_path_from(setting.declaration, &commands, &[path_step], now)[0];
    format!(
        "induction fails: {}{} answers `{}`{at} and breaks the rule, in a world with{rows}",
        skew_text(taken),
        taken.command,
        taken.outcome
    )
}

fn describe_row(setting: &Setting<'_>, id: EntityId, row: &Row) -> String {
    let system = setting.system_with_logs;
    let entity = system.entity(id);
    let mut row = wire::encode_row(system, id, row);
    if let Some(columns) = row.as_object_mut() {
        // Of a row in a log of messages, only the fields are shown.
        if system.is_hidden(id) {
            columns.retain(|name, _| entity.fields.iter().any(|field| field.wire == *name));
        }
        columns.values_mut().for_each(shorten_long_list);
    }
    first_rows_text(&[FirstRowReport { entity: entity.name.text.clone(), row }])
}

fn shorten_long_list(value: &mut serde_json::Value) {
    if let Some(elements) = value.as_array()
        && elements.len() > MAX_SHOWN
    {
        *value = format!("a list of {}", elements.len()).into();
    }
}
