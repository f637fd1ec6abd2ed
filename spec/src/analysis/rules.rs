//! Rules over worlds and steps.

use super::conditions::LocalScope;
use super::every_step::{certain_existence, every_step_condition, impossible_rule};
use super::liveness;
use super::members::{Inputs, Members};
use super::scope::GlobalScope;
use crate::ast::{Context, RuleBodyDecl, RuleDecl, StepDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{
    BUILTIN_RULES, Command, CommandId, EntityId, Expr, Name, OutcomeId, Resettable, Rule, RuleBody, RuleKind, Sides,
    StepBody, System, TIMER_RULES,
};

/// The rules that could be resolved.
pub(super) fn rules(context: &Context, scope: &GlobalScope<'_>, system: &System, members: &Members) -> Vec<Rule> {
    scope.check_distinct("rule", &mut context.rules.iter().map(|decl| &decl.name));
    let has_timers = system.has_timers();
    let is_builtin = |name: &str| BUILTIN_RULES.contains(&name) || (has_timers && TIMER_RULES.contains(&name));
    for name in context.rules.iter().map(|decl| &decl.name).filter(|name| is_builtin(name.as_str())) {
        let problem = Diagnostic::new(Code::ReservedName, name.at, format!("`{name}` is the name of a built-in rule"));
        scope.report(problem.help("choose another name: reports list both by name"));
    }

    let mut rules: Vec<Rule> = context.rules.iter().filter_map(|decl| rule(decl, scope, system, members)).collect();
    for rule in &rules {
        if let Some(condition) = rule.end_of_runs() {
            check_end_of_runs(rule, condition, scope);
        }
    }

    // With errors, commands and outcomes may be missing from the system.
    if scope.problems() == 0 {
        for (index, (decl, command)) in context.commands.iter().zip(&system.commands).enumerate() {
            let outcomes = command.outcome_ids().skip(usize::from(command.due.is_some())).zip(&decl.outcomes);
            for (outcome, decl) in outcomes {
                let Some(claim) = &decl.impossible else { continue };
                let within = within(&claim.within, scope, system);
                rules.push(Rule { within, ..impossible_rule(system, CommandId(index), outcome) });
            }
        }
    }
    rules
}

/// Gives the entities their claims `resettable`.
pub(super) fn resettable(context: &Context, scope: &GlobalScope<'_>, system: &mut System) {
    for (index, decl) in context.entities.iter().enumerate() {
        let Some(claim) = &decl.resettable else { continue };
        if let Some(call) = system.machine().and_then(|machine| machine.calls.first()) {
            let message =
                format!("a way back may need a result that `{}` never has, so no check can show one", call.function);
            let help = "pass the result as an input, or state the way back with `eventually`";
            scope.report(Diagnostic::new(Code::NoWayBack, claim.at, message).help(help));
        }
        let within = within(&claim.within, scope, system);
        system.entities[index].resettable = Some(Resettable { at: claim.at, within });
    }
}

/// Refuses an `until` that passing time can make false again.
fn check_end_of_runs(end: &Rule, condition: &Expr, scope: &GlobalScope<'_>) {
    if condition.uses_time() {
        let problem = Diagnostic::new(Code::BadBound, end.name.at, "`until` cannot read the time");
        scope.report(problem.help("name a row or a counter that the timer changes"));
    }
}

fn rule(decl: &RuleDecl, scope: &GlobalScope<'_>, system: &System, members: &Members) -> Option<Rule> {
    let local = LocalScope::world(system, scope, members);
    let within = within(&decl.within, scope, system);
    let body = match &decl.body {
        RuleBodyDecl::EveryOutcome => RuleBody::EveryOutcome,
        RuleBodyDecl::EveryMove => RuleBody::EveryMove,
        RuleBodyDecl::EveryState => RuleBody::EveryState,
        RuleBodyDecl::World(condition) => RuleBody::World(local.condition(condition)?),
        RuleBodyDecl::Step(step) => RuleBody::Step(step_body(step, decl.kind, &local)?),
        RuleBodyDecl::Run(run) => RuleBody::Run(liveness::run_body(run, &local)?),
    };
    if decl.kind == RuleKind::Hazard && decl.attributes.docs.is_empty() {
        let message = format!("the hazard `{}` does not say what the danger is", decl.name);
        let problem = Diagnostic::new(Code::Syntax, decl.name.at, message);
        scope.report(problem.help("describe it in a documentation comment: the report prints it"));
    }
    Some(Rule {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        origin: decl.origin,
        kind: decl.kind,
        within,
        body,
    })
}

/// Resolves a condition over steps.
fn step_body(decl: &StepDecl, kind: RuleKind, local: &LocalScope<'_>) -> Option<StepBody> {
    let (scope, system) = (local.scope, local.system);
    let entity = scope.entity(&decl.entity)?;
    let command = match &decl.command {
        Some(name) => Some(find_command(name, entity, scope, system)?),
        None => None,
    };
    let outcome = match (&decl.outcome, command) {
        (Some(name), Some(command)) => Some(find_outcome(name, system.command(command), scope)?),
        _ => None,
    };
    let inputs = command
        .map(|id| system.command(id))
        .map(|it| Inputs::new(&it.inputs).with_key_parts(it.key_input, &it.key_parts));
    let mut local = local.clone();
    (local.inputs, local.step) = (inputs.as_ref(), Some(entity));
    if !decl.is_every_step {
        let condition = local.condition(&decl.condition)?;
        return Some(StepBody {
            entity,
            command,
            outcome,
            needs: Sides::read_by(&condition),
            covers_absent: false,
            condition,
        });
    }

    let selected = command.map(|id| match outcome {
        Some(outcome) => std::slice::from_ref(system.command(id).outcome(outcome)),
        None => &system.command(id).outcomes,
    });
    let given = certain_existence(selected);
    local.known.step_may_lack_row = true;
    local.known.learn(Some(&given), true);

    let claim = local.condition(&decl.condition)?;
    if claim.reads_basis() {
        let problem = Diagnostic::new(Code::NoBasis, decl.entity.at, "a rule over every step cannot read `basis`");
        scope.report(problem.help("remove `every`: a step without a row has no basis"));
    }

    Some(StepBody {
        entity,
        command,
        outcome,
        needs: Sides::NEITHER,
        covers_absent: true,
        condition: every_step_condition(kind, given, claim),
    })
}

fn find_command(name: &Name, entity: EntityId, scope: &GlobalScope<'_>, system: &System) -> Option<CommandId> {
    let found = system.commands_on(entity).find(|(_, command)| command.name.text == name.text).map(|(id, _)| id);
    if found.is_none() {
        scope.report_unknown(
            "command on the entity",
            name,
            &mut system.commands_on(entity).map(|(_, command)| command.name.as_str()),
        );
    }
    found.inspect(|id| scope.add_reference(name, system.command(*id).name.at))
}

pub(super) fn find_outcome(name: &Name, command: &Command, scope: &GlobalScope<'_>) -> Option<OutcomeId> {
    let found = command.outcome_ids().find(|id| command.outcome(*id).name.text == name.text);
    if found.is_none() {
        scope.report_unknown("outcome", name, &mut command.outcomes.iter().map(|outcome| outcome.name.as_str()));
    }
    found.inspect(|id| scope.add_reference(name, command.outcome(*id).name.at))
}

/// Resolves the bounds after a `within`.
fn within(names: &[Name], scope: &GlobalScope<'_>, system: &System) -> Vec<usize> {
    let position = |name: &Name| {
        let found = system.bounds.iter().position(|bound| bound.name.text == name.text);
        if found.is_none() {
            scope.report_unknown("bound", name, &mut system.bounds.iter().map(|bound| bound.name.as_str()));
        }
        found.inspect(|index| scope.add_reference(name, system.bounds[*index].name.at))
    };
    names.iter().filter_map(position).collect()
}
