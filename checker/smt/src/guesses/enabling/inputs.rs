//! Finds and replaces one input of a command in an expression.
//!
//! Throughout, `index` is the position of that input in its command. `all([])` is true, and `any([])` is false.

use crate::guesses::substitution::with_roots;
use crate::guesses::terms::{element, over};
use selvedge_spec::ir::build::{all, any};
use selvedge_spec::ir::{Comparison, Elements, Expr, ListQuery, Path, Root, Step};

/// Returns the position of the input at which a path begins.
pub(super) fn input_of(path: &Path) -> Option<usize> {
    match (&path.root, path.steps.first()) {
        (Root::Input, Some(Step::Input(index))) => Some(*index),
        _ => None,
    }
}

/// Returns true if a path is the input with an index itself, and no field of it.
fn is_whole_input(path: &Path, index: usize) -> bool {
    input_of(path) == Some(index) && path.steps.len() == 1
}

/// Returns true if an expression reads the input with an index.
pub(super) fn reads_input(expr: &Expr, index: usize) -> bool {
    let mut is_read = false;
    expr.visit_paths(&mut |path| is_read |= input_of(path) == Some(index));
    is_read
}

/// Returns the list of `input in list`, or of `first x in list: x == input`. A record is compared field by field.
pub(super) fn searched_list(condition: &Expr, index: usize) -> Option<&Path> {
    let Expr::Elements(elements) = condition else { return None };
    let Elements { query: ListQuery::Some | ListQuery::First, list, condition } = &**elements else { return None };

    let seeks_input =
        reads_input(condition, index) && is_reflexive(&with_input(condition, index, &Expr::Path(element(0))));
    if seeks_input { Some(list) } else { None }
}

/// Returns true for `a == a`, and for a conjunction of such equations.
fn is_reflexive(condition: &Expr) -> bool {
    match condition {
        Expr::Compare(Comparison::Eq, left, right) => left == right,
        Expr::All(parts) => !parts.is_empty() && parts.iter().all(is_reflexive),
        _ => false,
    }
}

/// Replaces an input by a value. A path that cannot be replaced stays.
pub(super) fn with_input(expr: &Expr, index: usize, value: &Expr) -> Expr {
    match (expr, value) {
        (Expr::Path(path), _) if is_whole_input(path, index) => value.clone(),
        (Expr::Path(path), Expr::Path(record)) if input_of(path) == Some(index) => {
            let fields = &path.steps[1..];
            Expr::Path(record.extended(fields))
        }
        // The input is sent with that value, so `is some` is true and `is none` is false.
        (Expr::Is(path, true), _) if is_whole_input(path, index) => all([]),
        (Expr::Is(path, false), _) if is_whole_input(path, index) => any([]),
        _ => expr.map_children(|child, _| with_input(child, index, value)),
    }
}

/// Replaces an input where it is the key of a row, as in `Room[input.id]`. Only a path can stand there.
pub(super) fn with_input_in_keys(expr: &Expr, index: usize, value: &Expr) -> Expr {
    let Expr::Path(value) = value else { return expr.clone() };
    with_roots(expr, &mut |root| {
        if let Root::Other(lookup) = root
            && input_of(&lookup.key) == Some(index)
        {
            lookup.key = value.extended(&lookup.key.steps[1..]);
        }
    })
}

/// Replaces an input by the first element of a list, which the caller requires not to be empty. A use of the input that
/// cannot be replaced stays.
///
/// No expression denotes that element, so each comparison is wrapped in a query:
/// `input.job in self.queue && input.job > 3` becomes `true && (first x in self.queue: x > 3)`.
pub(super) fn with_first_element(expr: &Expr, index: usize, list: &Path) -> Expr {
    match expr {
        _ if searched_list(expr, index) == Some(list) => all([]),
        // Inside another query on a list, `element(0)` is the variable of that query, and could not stand for `x`.
        Expr::Elements(_) => expr.clone(),
        Expr::Compare(..) if reads_input(expr, index) && !expr.reads_elements() && !expr.reads_clock() => {
            over(ListQuery::First, list, with_input(expr, index, &Expr::Path(element(0))))
        }
        _ => expr.map_children(|child, _| with_first_element(child, index, list)),
    }
}
