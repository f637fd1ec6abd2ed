//! The analysis of guards, for a condition that no outcome declares.

use super::{CaseAnalysis, GuardReads, path_field};
use crate::ir::{Command, Expr, Literal, StateId, System, Type};

/// Returns false if a condition in the scope of a command's guards holds for no input and no rows, while the addressed
/// row has this state and its facts. `None` is an absent row.
///
/// True is exact if the condition only compares inputs and fields of that row, and has few enough cases.
#[must_use]
pub fn guard_may_hold(system: &System, command: &Command, place: Option<StateId>, guard: &Expr) -> bool {
    let mut command = command.with_only_guard(guard.clone());
    command.answers.states.resize(system.entity(command.entity).states.len(), Vec::new());
    if escapes_samples(system, &command, guard) {
        return true;
    }
    let reads = GuardReads::new(&command);
    let answering = CaseAnalysis::new(system, &command, &reads, place).evaluate();
    answering.map_or(true, |answering| !answering.outcomes.is_empty())
}

/// Returns true if the guard can distinguish values for which there are no samples: lists and JSON in a newtype, and
/// computed numbers beyond 64 bits.
fn escapes_samples(system: &System, command: &Command, guard: &Expr) -> bool {
    // Each variable needs room for a sample between a constant and the end of the integers.
    const ROOM: u128 = 1 << 20;
    let is_computed = |side: &Expr| matches!(side, Expr::Arithmetic(..));
    let is_extreme =
        |side: &Expr| matches!(side, Expr::Literal(Literal::Int(n)) if n.unsigned_abs() > (1 << 63) - ROOM);
    let is_opaque = |side: &Expr| {
        let Expr::Path(path) = side else { return false };
        let ty = system.underlying_type(&path_field(system, command, None, path).ty);
        matches!(ty, Type::Json | Type::List(_) | Type::Set(_))
    };
    let mut operands = Vec::new();
    let mut open = vec![guard];
    while let Some(part) = open.pop() {
        match part {
            Expr::Not(inner) => open.push(inner),
            Expr::All(parts) | Expr::Any(parts) => open.extend(parts),
            Expr::Implies(premise, conclusion) => open.extend([&**premise, conclusion]),
            Expr::Compare(_, left, right) => operands.extend([&**left, right]),
            _ => {}
        }
    }
    let some = |is: &dyn Fn(&Expr) -> bool| operands.iter().any(|side| is(side));
    some(&is_opaque) || some(&is_computed) && some(&is_extreme)
}
