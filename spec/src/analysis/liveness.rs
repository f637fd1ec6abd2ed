//! Liveness rules: conditions and fairness assumptions.

use super::conditions::LocalScope;
use super::fair_calls::deciding_function;
use super::rules::find_outcome;
use crate::ast::{FairDecl, RunDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Command, CommandId, Fairness, Name, NestedPremise, Outcome, OutcomeId, RunBody};
use crate::name_map::NameMap;

/// Resolves a rule over runs. Returns `None` after reporting an error.
pub(super) fn run_body(decl: &RunDecl, local: &LocalScope<'_>) -> Option<RunBody> {
    check_distinct(&decl.fair, local);
    let fair: Vec<Option<Fairness>> = decl.fair.iter().map(|fair| fairness(fair, local)).collect();
    let (entity, inner) = match &decl.row {
        Some((row, entity)) => local.bind(row, entity).map(|(entity, inner)| (Some(entity), inner))?,
        None => (None, local.clone()),
    };
    // Facts from a premise need not hold in the later worlds in which the other conditions are evaluated.
    let mut nested = Vec::new();
    for (trigger, condition) in &decl.premises {
        let trigger = trigger.as_ref().map_or(Some(None), |trigger| inner.condition(trigger).map(Some));
        nested.push(
            trigger.zip(inner.condition(condition)).map(|(trigger, condition)| NestedPremise { trigger, condition }),
        );
    }
    let goal = inner.condition(&decl.goal);
    let mut nested: Vec<NestedPremise> = nested.into_iter().collect::<Option<_>>()?;
    let premise = nested.first().is_some_and(|first| first.trigger.is_none()).then(|| nested.remove(0).condition);
    Some(RunBody {
        entity,
        premise,
        is_owed_once: false,
        nested,
        forever: decl.forever,
        goal: goal?,
        fair: fair.into_iter().collect::<Option<_>>()?,
    })
}

/// Reports duplicate fairness assumptions.
fn check_distinct(fair: &[FairDecl], local: &LocalScope<'_>) {
    let mut seen: NameMap<&Name> = NameMap::default();
    for fair in fair.iter().filter(|fair| !fair.any_row) {
        let (last, what) = match &fair.commands[..] {
            [(command, Some(outcome))] => (outcome, format!("{command}.{outcome}")),
            [(command, None)] => (command, command.text.clone()),
            _ => continue,
        };
        if let Some(first) = seen.insert(what, last) {
            local.scope.report_duplicate("assumption about", last, first.at);
        }
    }
}

fn fairness(decl: &FairDecl, local: &LocalScope<'_>) -> Option<Fairness> {
    let actions: Vec<_> = decl.commands.iter().map(|(name, outcome)| action(name, outcome.as_ref(), local)).collect();
    let of: Vec<_> = actions.into_iter().collect::<Option<_>>()?;
    let (command, _) = of[0];
    let entity = |id| local.system.command(id).entity;
    if !decl.any_row && of.iter().any(|(other, _)| entity(*other) != entity(command)) {
        let message = "these commands address different entities, and fairness applies to each row";
        let problem = Diagnostic::new(Code::TypeMismatch, decl.commands[0].0.at, message);
        local.scope.report(problem.help("add `on any row`, or write one assumption for each entity"));
        return None;
    }
    Some(Fairness { strong: decl.strong, of, any_row: decl.any_row })
}

fn action(name: &Name, outcome_name: Option<&Name>, local: &LocalScope<'_>) -> Option<(CommandId, Option<OutcomeId>)> {
    let commands = &local.system.commands;
    let Some(index) = commands.iter().position(|command| command.name.text == name.text) else {
        local.scope.report_unknown("command", name, &mut commands.iter().map(|command| command.name.as_str()));
        return None;
    };
    let command = &commands[index];
    local.scope.add_reference(name, command.name.at);
    let outcome = match outcome_name {
        Some(name) => Some(find_outcome(name, command, local.scope)?),
        None => None,
    };
    if command.from.is_some() {
        let message = format!("`{name}` comes from an event, and every rule assumes that events are delivered");
        local.scope.report(Diagnostic::new(Code::IdleFairness, name.at, message).help("remove this assumption"));
        return None;
    }
    let sends = |outcome: &Outcome| outcome.emissions().any(|it| commands.iter().any(|next| next.comes_from(it.event)));
    let may_change = |outcome: &Outcome| outcome.changes_rows() || sends(outcome);
    let meant = |(id, _): &(_, _)| outcome.is_none_or(|outcome| outcome == *id);
    if !command.outcome_ids().zip(&command.outcomes).filter(meant).any(|(_, outcome)| may_change(outcome)) {
        idle(name, outcome_name, command, local);
        return None;
    }
    if let Some(function) = deciding_function(local.system, CommandId(index), outcome) {
        let message = format!(
            "the result of `{function}` decides whether `{}` changes the machine, and fairness must not choose it",
            command.written
        );
        let help = "let every result lead to another state, or change a counter in each step";
        local.scope.report(Diagnostic::new(Code::IdleFairness, name.at, message).help(help));
        return None;
    }
    Some((CommandId(index), outcome))
}

/// Reports a fairness assumption about a command that never changes a row: it excludes no run.
fn idle(name: &Name, outcome_name: Option<&Name>, command: &Command, local: &LocalScope<'_>) {
    // An incomplete outcome may be one that changes a row.
    if local.scope.is_incomplete(&local.system.entity(command.entity).name.text) {
        return;
    }
    let (name, at) = match outcome_name {
        Some(outcome) => (format!("{}.{outcome}", command.name), outcome.at),
        None => (command.name.text.clone(), name.at),
    };
    let message = format!("`{name}` never changes a row, so nothing follows from its fairness");
    let problem = Diagnostic::new(Code::IdleFairness, at, message);
    local.scope.report(problem.help("name a command or outcome that creates, changes or deletes a row"));
}
