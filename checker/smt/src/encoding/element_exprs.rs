//! Inspects and rewrites conditions on the elements of a list, such as `e.size > 0` in `all e in self.jobs: e.size > 0`.
//!
//! Such a condition reads the element by a path with the root `Root::Element(n)`, where `n` is the number of conditions
//! on other lists around it. The steps of `e` are `[Step::Element]`, and those of `e.size` are
//! `[Step::Element, Step::Field(..)]`.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::TermScope;
use selvedge_spec::ir::{Comparison, Elements, Expr, ListQuery, Path, Root, Step, ValueExpr};
use selvedge_spec::places::number;

/// The statement `e <= limit` or `e >= limit` about each element of a list. The limit is not negative.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LimitOfElements {
    pub order: Comparison,
    pub limit: i128,
}

/// Returns true if the list is an element itself, or the condition reads a field of an element.
pub(super) fn reads_inside_elements(elements: &Elements) -> bool {
    let mut reads = matches!(elements.list.root, Root::Element(_));
    Expr::from(elements.clone())
        .visit_paths(&mut |path| reads |= matches!(path.root, Root::Element(_)) && path.steps != [Step::Element]);
    reads
}

/// Returns true if the result of a test, a count or a sum over a list depends on nothing but its elements.
pub(super) fn reads_only_elements(elements: &Elements) -> bool {
    let is_element = |path: &Path| matches!(path.root, Root::Element(_));
    let reads_more = elements.condition.contains(|part| match part {
        Expr::Path(path) | Expr::Is(path, _) => !is_element(path),
        Expr::Literal(_)
        | Expr::Compare(..)
        | Expr::Not(_)
        | Expr::All(_)
        | Expr::Any(_)
        | Expr::Implies(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..) => false,
        Expr::Position(_)
        | Expr::In(..)
        | Expr::Exists(..)
        | Expr::Gone
        | Expr::Record(..)
        | Expr::Quantified { .. }
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Unique(..)
        | Expr::Elements(_)
        | Expr::Time(_) => true,
    });
    let adds_more = matches!(&elements.query, ListQuery::Sum(summand) if !is_element(summand));
    !reads_more && !adds_more
}

/// Returns `v` if the condition is `e == v` or `v == e` for the element `e`, and `v` is the same for all elements.
pub(super) fn sought_value<'e>(elements: &'e Elements, scope: &TermScope) -> Option<&'e Expr> {
    let Expr::Compare(Comparison::Eq, left, right) = &elements.condition else { return None };
    // The scope has one element for each condition around this one.
    let own_element = Root::Element(scope.elements.len());
    let is_element =
        |side: &Expr| matches!(side, Expr::Path(path) if path.root == own_element && path.steps.len() == 1);
    let value = if is_element(left) {
        right
    } else if is_element(right) {
        left
    } else {
        return None;
    };

    let has_condition_on_list = value.reads_elements() || value.reads_position();
    let mut reads_own_element = false;
    value.visit_paths(&mut |path| reads_own_element |= path.root == own_element);
    if has_condition_on_list || reads_own_element { None } else { Some(value) }
}

/// Returns true if a condition on elements reads the index of its own element.
pub(super) fn reads_own_position(condition: &Expr, scope: &TermScope) -> bool {
    condition.contains(|part| *part == Expr::Position(scope.elements.len()))
}

/// Returns `(Lt, n)` for `index < n`, where `index` is that of the own element, and `n` is the same for all elements.
pub(super) fn compared_position<'e>(condition: &'e Expr, scope: &TermScope) -> Option<(Comparison, &'e Expr)> {
    let Expr::Compare(comparison, left, right) = condition else { return None };
    let own = scope.elements.len();
    // Within `n`, another condition on elements would have the next depth. It is the same without this element if it binds none.
    let is_plain_length = |part: &Expr| !matches!(part, Expr::Elements(inner) if inner.query != ListQuery::Count || inner.condition != Expr::ALWAYS);
    let mut reads_element = right.contains(|part| *part == Expr::Position(own) || !is_plain_length(part));
    right.visit_paths(&mut |path| reads_element |= path.root == Root::Element(own));
    if **left == Expr::Position(own) && !reads_element { Some((*comparison, right)) } else { None }
}

/// Returns the limit that all elements keep if an outermost `all` or `some` has a truth value.
///
/// | condition | `is_true` | result |
/// |---|---|---|
/// | `all e: e < 5` | true | `e <= 4` |
/// | `some e: e > 5` | false | `e <= 5` |
/// | `all e: e < 5` | false | `None`, since that speaks of only one element |
///
/// The limit times the length bounds the sum of the list. That law has the limit as an SMT-LIB numeral, which has no sign,
/// so only a comparison with a positive constant counts.
pub(crate) fn limit_of_elements(elements: &Elements, is_true: bool) -> Option<LimitOfElements> {
    let (order, constant) = comparison_with_constant(&elements.condition)?;
    let order_of_each = match (&elements.query, is_true) {
        (ListQuery::All, true) => order,
        (ListQuery::Some, false) => order.negated(),
        _ => return None,
    };
    if constant <= 0 {
        return None;
    }

    match order_of_each {
        Comparison::Lt => Some(LimitOfElements { order: Comparison::Le, limit: constant - 1 }),
        Comparison::Gt => Some(LimitOfElements { order: Comparison::Ge, limit: constant + 1 }),
        Comparison::Le | Comparison::Ge => Some(LimitOfElements { order: order_of_each, limit: constant }),
        Comparison::Eq | Comparison::Ne => None,
    }
}

/// Returns `(Lt, 5)` for `e < 5`, if `e` is the element of an outermost condition.
fn comparison_with_constant(condition: &Expr) -> Option<(Comparison, i128)> {
    let Expr::Compare(order, left, right) = condition else { return None };
    let left = if let Expr::Convert(_, inner) = &**left { inner } else { left };
    let (Expr::Path(path), Expr::Literal(constant)) = (&**left, &**right) else { return None };
    if *path == whole_element() { Some((*order, number(&constant.into())?)) } else { None }
}

/// Returns the path to the element of an outermost condition.
pub(super) fn whole_element() -> Path {
    Path { root: Root::Element(0), steps: vec![Step::Element] }
}

/// Replaces the element by a value, in a condition that reads nothing else. For the value `{ size: input.n }`, the
/// condition `e.size > 0` becomes `input.n > 0`.
///
/// Returns `None` if [`part_of`] has no expression for a part that the condition reads. It also does for a test of
/// presence like `e.owner is some`, whose operand has to be a path and cannot be replaced by any expression.
pub(super) fn with_element(condition: &Expr, element: &ValueExpr) -> Option<Expr> {
    if let Expr::Path(path) = condition {
        let steps_within_element = &path.steps[1..];
        return part_of(element, steps_within_element);
    }
    if let Expr::Is(..) = condition {
        return None;
    }

    let mut is_complete = true;
    let result = condition.map_children(|child, _| {
        let replaced = with_element(child, element);
        is_complete &= replaced.is_some();
        replaced.unwrap_or_else(|| child.clone())
    });
    if is_complete { Some(result) } else { None }
}

/// Returns a value, or the field within it to which some steps lead; `None` if that is a written-out record or list, a
/// condition, or absent.
pub(super) fn part_of(value: &ValueExpr, steps: &[Step]) -> Option<Expr> {
    match (value, steps) {
        (ValueExpr::Record(_, fields), [Step::Field(index), rest @ ..]) => part_of(&fields[*index], rest),
        (ValueExpr::Path(path), _) => {
            Some(Expr::Path(Path { root: path.root.clone(), steps: [&path.steps, steps].concat() }))
        }
        (ValueExpr::Literal(literal), []) => Some(Expr::Literal(literal.clone())),
        (ValueExpr::Number(number), []) if !number.is_condition() => Some((**number).clone()),
        _ => None,
    }
}
