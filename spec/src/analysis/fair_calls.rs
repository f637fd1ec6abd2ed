//! Fairness and the author's Rust functions. A fair command may have any input, but nobody can choose the result of a function.

use crate::ir::{
    Arithmetic, Assignment, CommandId, Entity, Expr, Literal, Name, Outcome, OutcomeId, Path, Root, Slot, StateId,
    Step, System, ValueExpr,
};

/// Returns a Rust function on whose result it depends whether a step is one that a fairness assumption demands. The assumption
/// would then exclude the runs in which the function never has such a result.
pub(super) fn deciding_function(system: &System, id: CommandId, fair: Option<OutcomeId>) -> Option<&Name> {
    let command = system.command(id);
    let entity = system.entity(command.entity);
    let calls = system.machine()?.calls.iter().filter(|call| call.command == id);
    let decides = |input: usize, state: Option<StateId>| {
        let is_result = |path: &Path| path.root == Root::Input && path.steps[0] == Step::Input(input);
        let answers = command.answers.at(state);
        let is_demanded = |id: &OutcomeId| fair.is_none_or(|fair| fair == *id) && command.outcome(*id).changes_rows();
        let is_sure = |id: &OutcomeId| is_demanded(id) && surely_changes(command.outcome(*id), entity, state);
        let in_guards =
            answers.iter().filter_map(|id| command.outcome(*id).guard.as_ref()).any(|guard| reads(guard, &is_result));
        let in_values = |id: &OutcomeId| command.outcome(*id).sets.iter().any(|set| stores(&set.value, &is_result));
        if in_guards {
            answers.iter().any(is_demanded) && !answers.iter().all(is_sure)
        } else {
            answers.iter().any(|id| is_demanded(id) && in_values(id) && !is_sure(id))
        }
    };
    let states = || entity.state_ids().map(Some).chain([None]);
    calls.into_iter().find(|call| states().any(|state| decides(call.input, state))).map(|call| &call.function)
}

/// Returns true if an outcome creates the row, moves it to another state, or counts a field up or down.
fn surely_changes(outcome: &Outcome, entity: &Entity, state: Option<StateId>) -> bool {
    let counts = |set: &Assignment| {
        let own = Expr::Path(Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(set.field))] });
        let ValueExpr::Number(number) = &set.value else { return false };
        let Expr::Arithmetic(Arithmetic::Add | Arithmetic::Sub, old, step) = &**number else { return false };
        **old == own && matches!(&**step, Expr::Literal(step) if *step.base() != Literal::Int(0))
    };
    outcome.effect.creates()
        || outcome.taken_move().is_some_and(|id| Some(entity.move_(id).to) != state)
        || outcome.sets.iter().any(counts)
}

fn reads(expr: &Expr, is_result: &dyn Fn(&Path) -> bool) -> bool {
    let mut found = false;
    expr.visit_paths(&mut |path| found |= is_result(path));
    found
}

fn stores(value: &ValueExpr, is_result: &dyn Fn(&Path) -> bool) -> bool {
    match value {
        ValueExpr::Path(path) => is_result(path),
        ValueExpr::Number(number) => reads(number, is_result),
        _ => value.parts().into_iter().any(|part| stores(part, is_result)),
    }
}
