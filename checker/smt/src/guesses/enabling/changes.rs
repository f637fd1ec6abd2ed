//! Conditions under which an outcome certainly changes a row, such as `self.open != input.n` for
//! `set { open = input.n }`. An assignment for which there is no such condition is left out.
//!
//! The result is trusted, so a condition must never be true unless the row changes. `all([])` is true, and `any([])` is
//! false.

use super::Sight;
use crate::guesses::terms::{column, compare, element, int, over};
use selvedge_spec::ir::build::{all, any, not};
use selvedge_spec::ir::{
    Change, Command, Comparison, Effect, Elements, Expr, Field, ListEdit, ListQuery, Literal, OutcomeId, Path,
    RelatedChange, Root, Slot, System, Target, Type, ValueExpr,
};
use selvedge_spec::places::{ValueSort, sort_of};
use selvedge_spec::proof_scope::has_list_operations;

/// Lists conditions, each of which implies that an outcome changes a row.
///
/// One difference is enough, so each condition is about one part: the existence of a row, its state, or one field.
/// Leaving one out is safe. That happens to those that read the clock, or a row that is out of sight.
pub(super) fn changes_of(system: &System, command: &Command, id: OutcomeId, sight: Sight) -> Vec<Expr> {
    let outcome = command.outcome(id);
    let own = Change { entity: command.entity, effect: &outcome.effect, sets: &outcome.sets, clears: &outcome.clears };

    let mut changes = changes_of_row(system, own, &Root::Row);
    changes.extend(outcome.also.iter().flat_map(|also| changes_of_other_rows(system, also)));
    changes.retain(|change| sight.covers(change) && !change.reads_clock());
    changes
}

/// Lists conditions, each of which implies that an `also` changes some row.
fn changes_of_other_rows(system: &System, also: &RelatedChange) -> Vec<Expr> {
    match &also.target {
        Target::One(lookup) => {
            let row = Root::Other(lookup.clone().into());
            let changes = changes_of_row(system, also.change(), &row);
            changes.into_iter().map(|change| all([Expr::Exists(row.clone(), true), change])).collect()
        }
        Target::Each { entity, condition } => {
            let in_some_row = |change| Expr::Quantified {
                all: false,
                entity: *entity,
                body: all([condition.clone(), change]).into(),
            };
            changes_of_row(system, also.change(), &Root::Bound(0)).into_iter().map(in_some_row).collect()
        }
    }
}

/// Lists conditions, each of which implies that a change leaves an existing row different.
fn changes_of_row(system: &System, change: Change<'_>, row: &Root) -> Vec<Expr> {
    let entity = system.entity(change.entity);
    let mut changes = match change.effect {
        Effect::Delete => vec![all([])],
        Effect::Move(taken) => vec![not(Expr::In(row.clone(), [entity.move_(*taken).to].into()))],
        Effect::Update => Vec::new(),
        // These effects change no existing row.
        Effect::Create(_) | Effect::Keep | Effect::Reject { .. } => return Vec::new(),
    };

    let path_of = |field| column(row.clone(), Slot::Field(field));
    let is_set = |field| change.sets.iter().any(|set| set.field == field);
    let cleared = change.clears.iter().filter(|field| !is_set(**field));
    changes.extend(cleared.map(|field| is_some(path_of(*field))));
    for set in change.sets {
        changes.extend(assignment_changes(system, entity.field(set.field), &path_of(set.field), &set.value));
    }
    changes
}

/// Returns a condition that implies that assigning a value changes the field at a path.
fn assignment_changes(system: &System, field: &Field, path: &Path, value: &ValueExpr) -> Option<Expr> {
    if let ValueExpr::If(choice) = value {
        return Some(choice.for_chosen(|value| assignment_changes(system, field, path, value).unwrap_or(Expr::NEVER)));
    }
    let content_differs = content_differs(system, field, path, value);
    if !field.optional {
        return content_differs;
    }

    let gets_other_value = any([is_none(path.clone())].into_iter().chain(content_differs));
    Some(match value {
        ValueExpr::Absent => is_some(path.clone()),
        // The source may be absent too, unless it is an input: a witness is present, and so can any other input be.
        ValueExpr::Path(source) if !is_input(source) => any([
            all([is_some(source.clone()), gets_other_value]),
            all([is_none(source.clone()), is_some(path.clone())]),
        ]),
        _ => gets_other_value,
    })
}

fn is_input(path: &Path) -> bool {
    path.root == Root::Input && path.steps.len() == 1
}

/// Returns a condition that implies that a value differs from that of the field at a path, if both are present.
fn content_differs(system: &System, field: &Field, path: &Path, value: &ValueExpr) -> Option<Expr> {
    let stored = Expr::Path(path.clone());
    let (sort, _) = sort_of(system, &field.ty);
    let is_scalar = matches!(sort, ValueSort::Bool | ValueSort::Enum | ValueSort::Int)
        || *system.underlying_type(&field.ty) == Type::String;

    Some(match value {
        // A Boolean that is computed by a condition: exactly one of the old and the new value is true.
        ValueExpr::Number(condition) if condition.is_condition() => {
            let condition = (**condition).clone();
            any([all([stored.clone(), not(condition.clone())]), all([not(stored), condition])])
        }
        // The solver knows the length of a list only if the system has operations on lists.
        value if is_empty_list(value) && has_list_operations(system) => {
            compare(Comparison::Gt, &Elements::length(path.clone()).into(), &int(0))
        }
        ValueExpr::List(base, edits) if **base == ValueExpr::Path(path.clone()) => edit_changes(path, edits)?,
        value if is_scalar => compare(Comparison::Ne, &stored, &as_operand(value)?),
        _ => return None,
    })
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
        ValueExpr::Number(_)
        | ValueExpr::Retained(_)
        | ValueExpr::Record(..)
        | ValueExpr::Absent
        | ValueExpr::List(..)
        | ValueExpr::If(_) => None,
    }
}
