//! Inspects and rewrites conditions on the elements of a list, such as `e.size > 0` in `all e in self.jobs: e.size > 0`.
//!
//! Such a condition reads the element by a path that starts with `Root::Element` and `Step::Element`.

#![deny(clippy::wildcard_enum_match_arm)]

use super::formula::TermScope;
use selvedge_spec::internal::places::number;
use selvedge_spec::ir::{Comparison, Elements, Expr, ListQuery, Path, Root, Step, ValueExpr};

/// Returns true if the list is an element itself, or the condition reads a field of an element.
pub(super) fn reads_inside_elements(elements: &Elements) -> bool {
    let mut reads = matches!(elements.list.root, Root::Element(_));
    Expr::from(elements.clone())
        .visit_paths(&mut |path| reads |= matches!(path.root, Root::Element(_)) && path.steps != [Step::Element]);
    reads
}

/// Returns `v` if the condition is that the element equals `v`.
pub(super) fn sought_value<'e>(elements: &'e Elements, scope: &TermScope) -> Option<&'e Expr> {
    let Expr::Compare(Comparison::Eq, left, right) = &elements.condition else { return None };
    let root = Root::Element(scope.elements.len());
    let is_element = |side: &Expr| matches!(side, Expr::Path(path) if path.root == root && path.steps.len() == 1);
    let value = if is_element(left) {
        right
    } else if is_element(right) {
        left
    } else {
        return None;
    };
    let mut is_fixed = !value.reads_elements();
    value.visit_paths(&mut |path| is_fixed &= path.root != root);
    is_fixed.then_some(value)
}

/// Returns the positive limit, with `<=` or `>=`, that each element keeps if an outermost `all` or `some` has a value.
pub(crate) fn limit_of_elements(elements: &Elements, value: bool) -> Option<(Comparison, i128)> {
    let Expr::Compare(order, each, limit) = &elements.condition else { return None };
    let each = if let Expr::Convert(_, inner) = &**each { inner } else { each };
    let (Expr::Path(each), Expr::Literal(limit)) = (&**each, &**limit) else { return None };
    let is_universal = elements.query == if value { ListQuery::All } else { ListQuery::Some };
    if !is_universal || *each != whole_element() {
        return None;
    }

    let limit = number(&limit.into()).filter(|limit| *limit > 0)?;
    match if value { *order } else { order.negated() } {
        Comparison::Lt => Some((Comparison::Le, limit - 1)),
        Comparison::Gt => Some((Comparison::Ge, limit + 1)),
        order @ (Comparison::Le | Comparison::Ge) => Some((order, limit)),
        Comparison::Eq | Comparison::Ne => None,
    }
}

/// Returns the path to the element of an outermost condition.
pub(super) fn whole_element() -> Path {
    Path { root: Root::Element(0), steps: vec![Step::Element] }
}

/// Replaces the element in a condition that reads nothing else; `None` if that has no expression.
pub(super) fn with_element(condition: &Expr, element: &ValueExpr) -> Option<Expr> {
    if let Expr::Path(path) = condition {
        return part_of(element, &path.steps[1..]);
    }

    let mut is_complete = !matches!(condition, Expr::Is(..));
    let result = condition.map_children(|child, _| {
        let replaced = with_element(child, element);
        is_complete &= replaced.is_some();
        replaced.unwrap_or_else(|| child.clone())
    });
    is_complete.then_some(result)
}

/// Returns a value, or a field within it.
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
