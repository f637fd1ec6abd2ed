//! Finds the reason why the end of a path breaks an `always` or a `never`.

use super::decision::{Situation, Unknown};
use super::reasons::{ReasonWriter, row_name};
use super::{ExecutedSteps, Reason};
use crate::steps::Delivery;
use selvedge_spec::interpret::{self, Scope};
use selvedge_spec::ir::{Expr, LoweredSystem, Sides, StepBody, System};
use selvedge_spec::print::Printer;

/// Returns the reason why a condition has the value that breaks its rule.
pub(super) fn in_last_world(
    system: &System,
    condition: &Expr,
    breaking_value: bool,
    path: ExecutedSteps<'_>,
) -> Option<Reason> {
    let last = path.moments().pop()?;
    let scope = Scope::world(system, last.world).at(last.now);
    let situation = &Situation { world: last.world, scope, unknown: Unknown::Nothing };

    let decision = situation.decide(condition, &[]);
    if decision.value != Some(breaking_value) || decision.atoms.is_empty() {
        return None;
    }
    Some(ReasonWriter { system, situation }.about_world(&decision.atoms))
}

/// Does the same for a rule over steps, and the first row of the last step that breaks it.
pub(super) fn in_last_step(
    executed: &LoweredSystem,
    body: &StepBody,
    breaking_value: bool,
    path: ExecutedSteps<'_>,
) -> Option<Reason> {
    let system = executed.as_declared();
    let last = path.steps.last()?;
    let unknown = match last.action.way {
        Delivery::AtOnce | Delivery::Skewed(_) => Unknown::Nothing,
        Delivery::Late(_) => Unknown::Basis,
        Delivery::Issued | Delivery::Start | Delivery::Projected | Delivery::Wait(_) => return None,
    };
    let (id, input) = &path.commands[last.action.command as usize];
    let command = system.commands.get(id.0)?;
    let input = &interpret::declared_input(executed.command(*id), &last.before, input);

    // A path that ends with the breaking step has no world after it.
    let now = path.moments().pop()?.now;
    let step = interpret::step_at(system, &last.before, *id, input, last.action.reading(now)).ok()?;
    let mut world = (*last.before).clone();
    interpret::apply(&mut world, &step);

    // A rule about one command, or about the basis, applies only to the addressed row.
    let mut rows = vec![(step.entity, &step.key)];
    if body.command.is_none() && !body.reads_basis() {
        rows.extend(step.others.iter().map(|other| (other.entity, &other.key)));
    }
    rows.into_iter().filter(|(entity, _)| *entity == body.entity).find_map(|(entity, key)| {
        let before = last.before.row(entity, key);
        let after = world.row(entity, key);
        if !body.applies(Sides { before: before.is_some(), after: after.is_some() }) {
            return None;
        }

        let scope = Scope::step(system, &world, entity, before, after).with_command(command, input);
        let situation = &Situation { world: &world, scope: scope.with_basis(before, false).at(now), unknown };
        if situation.decide(&body.condition, &[]).value != Some(breaking_value) {
            return None;
        }

        let atoms = situation.decide(body.written_condition(), &[]).atoms;
        let printer = Printer::new(system).in_command(command).on(entity);
        let reason =
            ReasonWriter { system, situation }.about_row(&atoms, &printer, row_name(system, &world, entity, key));
        if reason.parts.is_empty() { None } else { Some(reason) }
    })
}
