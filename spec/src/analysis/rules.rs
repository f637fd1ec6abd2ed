//! Rules over worlds and steps.

use super::conditions::LocalScope;
use super::liveness;
use super::members::{Inputs, Members};
use super::scope::GlobalScope;
use crate::ast::{Context, RuleBodyDecl, RuleDecl, StepDecl};
use crate::code::Code;
use crate::diagnostics::{Problem, ProblemCode};
use crate::internal::{RuleOrigin, certain_existence, every_step_condition, impossible_rule};
use crate::ir::{
    BUILTIN_RULES, Command, CommandId, EntityId, Expr, Name, OutcomeId, Rule, RuleBody, RuleKind, StepBody, System,
    TIMER_RULES,
};

/// The rules that could be resolved.
pub(super) fn rules(context: &Context, scope: &GlobalScope<'_>, system: &System, members: &Members) -> Vec<Rule> {
    scope.check_distinct("rule", &mut context.rules.iter().map(|decl| &decl.name));
    let has_timers = system.has_timers();
    let is_builtin = |name: &str| BUILTIN_RULES.contains(&name) || (has_timers && TIMER_RULES.contains(&name));
    for name in context.rules.iter().map(|decl| &decl.name).filter(|name| is_builtin(name.as_str())) {
        let problem = Problem::new(Code::ReservedName, name.at, format!("`{name}` is the name of a built-in rule"));
        scope.report(problem.help("choose another name: reports list both by name"));
    }

    let mut rules: Vec<Rule> = context.rules.iter().filter_map(|decl| rule(decl, scope, system, members)).collect();
    for rule in &rules {
        match RuleOrigin::of(rule) {
            RuleOrigin::Until(condition) => check_end_of_runs(rule, condition, &rules, scope),
            RuleOrigin::Declared | RuleOrigin::Impossible => {}
        }
    }

    // With errors, commands and outcomes may be missing from the system.
    if scope.problems() == 0 {
        for (index, (decl, command)) in context.commands.iter().zip(&system.commands).enumerate() {
            let outcomes = command.outcome_ids().skip(usize::from(command.due.is_some())).zip(&decl.outcomes);
            let impossible = outcomes.filter(|(_, outcome)| outcome.is_impossible);
            rules.extend(impossible.map(|(outcome, _)| impossible_rule(system, CommandId(index), outcome)));
        }
    }
    rules
}

/// Refuses an `until` that would cut off the runs of a liveness rule, or that passing time can make false again.
fn check_end_of_runs(end: &Rule, condition: &Expr, rules: &[Rule], scope: &GlobalScope<'_>) {
    let report = |message: String, help| scope.report(Problem::new(Code::BadBound, end.name.at, message).help(help));
    if condition.uses_time() {
        report("`until` cannot read the time".to_owned(), "name a row or a counter that the timer changes");
    }

    let applies = |rule: &&Rule| end.within.iter().any(|bound| rule.is_decided_within(*bound));
    if let Some(rule) = rules.iter().filter(applies).find(|rule| rule.kind == RuleKind::Eventually) {
        let message = format!("the rule `{}` is about runs that never end", rule.name);
        report(message, "restrict the rule to other bounds with `within`");
    }
}

fn rule(decl: &RuleDecl, scope: &GlobalScope<'_>, system: &System, members: &Members) -> Option<Rule> {
    let local = LocalScope::world(system, scope, members);
    let within = within(decl, scope, system);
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
        let problem = Problem::new(Code::Syntax, decl.name.at, message);
        scope.report(problem.help("describe it in a documentation comment: the report prints it"));
    }
    Some(Rule { name: decl.name.clone(), docs: decl.attributes.docs.clone(), kind: decl.kind, within, body })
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
    if !decl.covers_absent_rows {
        return Some(StepBody { entity, command, outcome, condition: local.condition(&decl.condition)? });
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
        let problem = Problem::new(ProblemCode::NoBasis, decl.entity.at, "a rule over every step cannot read `basis`");
        scope.report(problem.help("remove `every`: a step without a row has no basis"));
    }

    Some(StepBody { entity, command, outcome, condition: every_step_condition(kind, given, claim) })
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

/// The bounds in which a rule is checked.
fn within(decl: &RuleDecl, scope: &GlobalScope<'_>, system: &System) -> Vec<usize> {
    let position = |name: &Name| {
        let found = system.bounds.iter().position(|bound| bound.name.text == name.text);
        if found.is_none() {
            scope.report_unknown("bound", name, &mut system.bounds.iter().map(|bound| bound.name.as_str()));
        }
        found.inspect(|index| scope.add_reference(name, system.bounds[*index].name.at))
    };
    decl.within.iter().filter_map(position).collect()
}
