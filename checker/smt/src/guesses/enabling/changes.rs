//! Conditions under which an outcome certainly changes its row, such as `self.open != input.n` for
//! `set { open = input.n }`. An assignment for which there is no such condition is left out.
//!
//! The result is trusted, so a condition must never be true unless the row changes. `all([])` is true, and `any([])` is
//! false.

use crate::guesses::terms::{column, compare, element, int, over};
use selvedge_spec::ir::build::{all, any, not};
use selvedge_spec::ir::{
    Assignment, Command, Comparison, Effect, Elements, Expr, Field, ListEdit, ListQuery, Literal, OutcomeId, Path,
    Root, Slot, System, Type, ValueExpr,
};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::proof_scope::has_list_operations;

/// Lists conditions, each of which implies that an outcome changes its row.
///
/// One difference is enough, so each condition is about one part: the existence of the row, its state, or one field.
/// Leaving one out is safe. That happens to those that read another row or the clock, since the row and the input alone
/// must decide the result.
pub(super) fn changes_of(system: &System, command: &Command, id: OutcomeId) -> Vec<Expr> {
    let entity = system.entity(command.entity);
    let outcome = command.outcome(id);
    let mut changes = match outcome.effect {
        Effect::Delete => vec![all([])],
        Effect::Move(taken) => vec![not(Expr::In(Root::Row, [entity.move_(taken).to].into()))],
        Effect::Update => Vec::new(),
        // The conditions are about an existing row, and these effects change none.
        Effect::Create(_) | Effect::Keep | Effect::Reject { .. } => return Vec::new(),
    };

    let is_set = |field| outcome.sets.iter().any(|set| set.field == field);
    let cleared = outcome.clears.iter().filter(|field| !is_set(**field));
    changes.extend(cleared.map(|field| is_some(column(Root::Row, Slot::Field(*field)))));
    changes.extend(outcome.sets.iter().filter_map(|set| assignment_changes(system, entity.field(set.field), set)));
    changes.retain(|change| !change.relates_rows() && !change.reads_clock());
    changes
}

/// Returns a condition that implies that an assignment changes its field.
fn assignment_changes(system: &System, field: &Field, set: &Assignment) -> Option<Expr> {
    let path = column(Root::Row, Slot::Field(set.field));
    let stored = Expr::Path(path.clone());
    let (sort, _) = sort_of(system, &field.ty);
    let is_scalar = matches!(sort, ValueSort::Bool | ValueSort::Enum | ValueSort::Int)
        || *system.underlying_type(&field.ty) == Type::String;

    let content_differs = match &set.value {
        ValueExpr::Absent => return Some(is_some(path)),
        // The source may be absent too.
        ValueExpr::Path(_) if field.optional => return None,
        // A Boolean that is computed by a condition: exactly one of the old and the new value is true.
        ValueExpr::Number(condition) if condition.is_condition() => {
            let condition = (**condition).clone();
            any([all([stored.clone(), not(condition.clone())]), all([not(stored), condition])])
        }
        // The solver knows the length of a list only if the system has operations on lists.
        value if is_empty_list(value) && has_list_operations(system) => {
            compare(Comparison::Gt, &Elements::length(path.clone()).into(), &int(0))
        }
        ValueExpr::List(base, edits) if **base == ValueExpr::Path(path.clone()) => edit_changes(&path, edits)?,
        value if is_scalar => compare(Comparison::Ne, &stored, &as_operand(value)?),
        _ => return None,
    };
    Some(if field.optional { any([is_none(path), content_differs]) } else { content_differs })
}

fn is_some(path: Path) -> Expr {
    Expr::Is(path, true)
}

fn is_none(path: Path) -> Expr {
    Expr::Is(path, false)
}

fn is_empty_list(value: &ValueExpr) -> bool {
    match value {
        ValueExpr::Literal(Literal::List(items)) => items.is_empty(),
        ValueExpr::List(base, edits) => edits.is_empty() && is_empty_list(base),
        _ => false,
    }
}

/// Returns the condition that a single edit changes a list; `None` for several edits, which may undo each other.
fn edit_changes(list: &Path, edits: &[(ListEdit, ValueExpr)]) -> Option<Expr> {
    let [(edit, value)] = edits else { return None };
    let contains = || {
        let is_it = compare(Comparison::Eq, &Expr::Path(element(0)), &as_operand(value)?);
        Some(over(ListQuery::Some, list, is_it))
    };
    match edit {
        ListEdit::Append => Some(all([])),
        ListEdit::Insert => contains().map(not),
        ListEdit::Remove => contains(),
    }
}

fn as_operand(value: &ValueExpr) -> Option<Expr> {
    match value {
        ValueExpr::Literal(literal) => Some(Expr::Literal(literal.clone())),
        ValueExpr::Path(path) => Some(Expr::Path(path.clone())),
        ValueExpr::Number(number) if !number.is_condition() => Some((**number).clone()),
        ValueExpr::Number(_) | ValueExpr::Record(..) | ValueExpr::Absent | ValueExpr::List(..) => None,
    }
}
