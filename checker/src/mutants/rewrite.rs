//! Rewrites of conditions that change one part.
//!
//! Some of those of `in Open && amount > 5`:
//!
//! ```text
//! operator             words    condition
//! guard-part-dropped   part-1   amount > 5
//! state-set-changed    +Paid    in {Open, Paid} && amount > 5
//! comparison-changed   >:>=     in Open && amount >= 5
//! constant-changed     6        in Open && amount > 6
//! ```

use super::Variation;
use super::numbers::wrong_numbers;
use selvedge_spec::ir::build::{self, compare, not};
use selvedge_spec::ir::{
    Comparison, Elements, EntityId, Expr, ListQuery, Literal, PathRoots, StateId, System, TypeKind,
};
use std::collections::BTreeSet;

/// A condition with one changed part.
#[derive(Clone)]
pub(super) struct GuardRewrite {
    /// The mutation operator.
    pub(super) operator: &'static str,
    /// The changed part, for the name of the mutant. It may be empty.
    pub(super) words: String,
    pub(super) changed: Expr,
}

impl GuardRewrite {
    fn new(operator: &'static str, words: String, changed: Expr) -> Self {
        Self { operator, words, changed }
    }
}

/// Every condition that differs from `condition` in one part, without duplicates.
///
/// `entity` is that of the row which the command addresses or the view shows. A condition that selects the rows of an
/// `also` reads these too, and `selected` is their entity.
pub(super) fn rewrites(
    system: &System,
    entity: EntityId,
    selected: Option<EntityId>,
    condition: &Expr,
) -> Vec<GuardRewrite> {
    let scope = ConditionScope { system, roots: PathRoots::new(Some(entity), None).bind(selected) };
    let mut all = vec![GuardRewrite::new("guard-negated", String::new(), not(condition.clone()))];
    all.push(GuardRewrite::new("guard-never", String::new(), Expr::Literal(Literal::Bool(false))));
    all.extend(scope.rewrites_anywhere(condition));

    let mut distinct: Vec<GuardRewrite> = Vec::new();
    for rewrite in all {
        if rewrite.changed != *condition && distinct.iter().all(|known| known.changed != rewrite.changed) {
            distinct.push(rewrite);
        }
    }
    distinct
}

/// The names that are in scope in a condition.
struct ConditionScope<'a> {
    system: &'a System,
    roots: PathRoots,
}

impl ConditionScope<'_> {
    /// Rewrites of a condition itself, and of the conditions inside it.
    fn rewrites_anywhere(&self, condition: &Expr) -> Vec<GuardRewrite> {
        [self.rewrites_at_top(condition), self.rewrites_inside(condition)].concat()
    }

    /// Rewrites of the conditions inside an expression.
    fn rewrites_inside(&self, expr: &Expr) -> Vec<GuardRewrite> {
        let mut all = Vec::new();
        expr.for_each_child(|child, role| {
            let scope = Self { system: self.system, roots: self.roots.bind(role.bound) };
            let rewrites =
                if role.is_condition { scope.rewrites_anywhere(child) } else { scope.rewrites_inside(child) };
            for rewrite in rewrites {
                all.push(GuardRewrite { changed: with_child(expr, child, &rewrite.changed), ..rewrite });
            }
        });
        all
    }

    /// Rewrites of the outermost operator.
    fn rewrites_at_top(&self, condition: &Expr) -> Vec<GuardRewrite> {
        match condition {
            Expr::Compare(comparison, left, right) => {
                let mut all = comparisons(*comparison, left, right);
                let mut add = |words, left: &Expr, right: &Expr| {
                    let changed = Expr::Compare(*comparison, Box::new(left.clone()), Box::new(right.clone()));
                    all.push(GuardRewrite::new("constant-changed", words, changed));
                };
                for Variation { words, value } in self.wrong_operands(right) {
                    add(words, left, &value);
                }
                for Variation { words, value } in self.wrong_operands(left) {
                    add(words, &value, right);
                }
                all
            }
            Expr::In(root, states) => {
                let entity = self.system.entity(self.roots.entity_of(root));
                let rewrites = entity.state_ids().map(|state| {
                    let sign = if states.contains(&state) { '-' } else { '+' };
                    let words = format!("{sign}{}", entity.state(state).name);
                    GuardRewrite::new("state-set-changed", words, Expr::In(root.clone(), toggled(states, state)))
                });
                rewrites.collect()
            }
            Expr::Is(path, some) => {
                vec![GuardRewrite::new("test-reversed", "is".to_owned(), Expr::Is(path.clone(), !some))]
            }
            Expr::Exists(root, exists) => {
                vec![GuardRewrite::new("test-reversed", "row".to_owned(), Expr::Exists(root.clone(), !exists))]
            }
            Expr::Quantified { all: is_universal, entity, body } => {
                let changed = Expr::Quantified { all: !is_universal, entity: *entity, body: body.clone() };
                vec![GuardRewrite::new("quantifier-exchanged", String::new(), changed)]
            }
            Expr::Elements(elements) => list_queries(elements),
            Expr::Not(inner) => vec![GuardRewrite::new("guard-part-dropped", "not".to_owned(), (**inner).clone())],
            Expr::All(parts) => chain_rewrites(parts, build::all, build::any),
            Expr::Any(parts) => chain_rewrites(parts, build::any, build::all),
            _ => Vec::new(),
        }
    }

    /// Wrong versions of one side of a comparison. Only a constant or a computed number has any.
    fn wrong_operands(&self, side: &Expr) -> Vec<Variation<Expr>> {
        match side {
            Expr::Literal(Literal::Int(_)) | Expr::Arithmetic(..) => wrong_numbers(side),
            Expr::Literal(Literal::Bool(value)) => {
                vec![Variation::new((!value).to_string(), Expr::Literal(Literal::Bool(!value)))]
            }
            Expr::Literal(Literal::Variant(ty, declared)) => {
                let TypeKind::Enum(variants) = &self.system.type_def(*ty).kind else { return Vec::new() };
                let others = variants.iter().enumerate().filter(|(index, _)| index != declared);
                others
                    .map(|(index, (name, _))| {
                        Variation::new(name.as_str(), Expr::Literal(Literal::Variant(*ty, index)))
                    })
                    .collect()
            }
            _ => Vec::new(),
        }
    }
}

/// A condition on a list with each quantifier. One of them is the original, which `rewrites` drops.
fn list_queries(elements: &Elements) -> Vec<GuardRewrite> {
    let queries = [("all", ListQuery::All), ("some", ListQuery::Some), ("first", ListQuery::First)];
    let rewrites = queries.map(|(word, query)| {
        let changed = Elements { query, ..elements.clone() };
        GuardRewrite::new("quantifier-exchanged", word.to_owned(), changed.into())
    });
    rewrites.into()
}

/// Replaces one child of an expression. It is found by its address, because two children can be equal.
fn with_child(parent: &Expr, replaced: &Expr, replacement: &Expr) -> Expr {
    parent.map_children(|child, _| if std::ptr::eq(child, replaced) { replacement.clone() } else { child.clone() })
}

fn toggled(states: &BTreeSet<StateId>, state: StateId) -> BTreeSet<StateId> {
    let mut states = states.clone();
    if !states.remove(&state) {
        states.insert(state);
    }
    states
}

/// Other comparisons: all of them for ordered values, otherwise `==` and `!=`.
fn comparisons(comparison: Comparison, left: &Expr, right: &Expr) -> Vec<GuardRewrite> {
    use Comparison::{Eq, Ge, Gt, Le, Lt, Ne};
    let is_ordered = !is_unordered(left) && !is_unordered(right);
    let others = [Eq, Ne, Lt, Le, Gt, Ge].into_iter().filter(|other| *other != comparison);
    let others = others.filter(|other| is_ordered || matches!(other, Eq | Ne));
    let rewrites = others.map(|replacement| {
        let words = format!("{}:{}", comparison.symbol(), replacement.symbol());
        GuardRewrite::new("comparison-changed", words, compare(replacement, left.clone(), right.clone()))
    });
    rewrites.collect()
}

fn is_unordered(side: &Expr) -> bool {
    matches!(side, Expr::Literal(Literal::Bool(_) | Literal::Text(_) | Literal::Variant(..)))
}

/// The condition without one of its operands, and with the other connective.
fn chain_rewrites(parts: &[Expr], connective: fn(Vec<Expr>) -> Expr, dual: fn(Vec<Expr>) -> Expr) -> Vec<GuardRewrite> {
    if parts.len() < 2 {
        return Vec::new();
    }
    let mut all = vec![GuardRewrite::new("connective-exchanged", String::new(), dual(parts.to_vec()))];
    for index in 0..parts.len() {
        let mut fewer = parts.to_vec();
        fewer.remove(index);
        all.push(GuardRewrite::new("guard-part-dropped", format!("part-{}", index + 1), connective(fewer)));
    }
    all
}
