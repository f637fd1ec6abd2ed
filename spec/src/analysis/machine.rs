//! The parts of the short form that need more than the parser knows.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::extras::ShortForm;
use crate::ir::{Comparison, Expr, FieldId, Literal, Path, Root, RuleBody, Slot, Step, System, ValueExpr};

/// Reports transitions that read other rows. A typed row cannot reach them.
pub(super) fn check(system: &System, scope: &GlobalScope<'_>) {
    for command in &system.commands {
        for outcome in &command.outcomes {
            if outcome.relates_rows() {
                let problem = Problem::new(Code::BadEffect, outcome.name.at, "a machine cannot read other machines");
                scope.report(problem.help("declare a `context` with an entity and commands"));
            }
        }
    }
}

/// Adds the first values of a machine to the premise of each `eventually ...: Q`, if it can return to its initial state.
///
/// The parser has written `it in Idle leads to Q`. But a machine that is back in `Idle` after `Q`, with a flag that
/// says so, owes nothing. One that no guard can tell from a new machine has the runs of a new one, so it may start again.
pub(super) fn start_at_creation(short: &ShortForm, system: &mut System) {
    let entity = &system.entities[0];
    let can_return = entity.moves.iter().any(|it| entity.initial_states().any(|state| state == it.to));
    // A row of a `start` can begin with other values, and owes the goal all the same.
    let has_first_rows = system.bounds.iter().any(|bound| !bound.start.is_empty());
    if short.rules_from_creation.is_empty() || !can_return || has_first_rows {
        return;
    }

    let fields = (0..entity.fields.len()).map(FieldId).filter(|field| is_in_guard(system, *field));
    let first_values: Vec<_> = fields.filter_map(|field| has_first_value(system, field)).collect();
    for rule in system.rules.iter_mut().filter(|rule| short.rules_from_creation.contains(&rule.name.text)) {
        if let RuleBody::Run(body) = &mut rule.body
            && !first_values.is_empty()
        {
            body.premise = Some(Expr::All(body.premise.iter().chain(&first_values).cloned().collect()));
        }
    }
}

fn is_in_guard(system: &System, field: FieldId) -> bool {
    let step = Step::Slot(Slot::Field(field));
    let mut is_read = false;
    for guard in system.commands.iter().flat_map(|it| &it.outcomes).filter_map(|outcome| outcome.guard.as_ref()) {
        guard.visit_paths(&mut |path| is_read |= path.steps.first() == Some(&step));
    }
    is_read
}

/// Returns the condition that a field is as the constructor leaves it, if that is absent or a constant scalar.
fn has_first_value(system: &System, field: FieldId) -> Option<Expr> {
    let path = Path { root: Root::Bound(0), steps: vec![Step::Slot(Slot::Field(field))] };
    let assigned = system.commands[0].outcomes[0].sets.iter().find(|set| set.field == field);
    match assigned.map(|set| &set.value) {
        None | Some(ValueExpr::Absent) => Some(Expr::Is(path, false)),
        Some(ValueExpr::Literal(Literal::List(_))) => None,
        Some(ValueExpr::Literal(value)) if !system.entities[0].field(field).optional => {
            Some(Expr::Compare(Comparison::Eq, Expr::Path(path).into(), Expr::Literal(value.clone()).into()))
        }
        Some(_) => None,
    }
}
