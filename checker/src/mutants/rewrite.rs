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

use selvedge_spec::internal::{PathRoots, compare, compute, not};
use selvedge_spec::ir::{
    Arithmetic, Comparison, Elements, EntityId, Expr, ListQuery, Literal, StateId, System, Time, TypeKind,
};
use selvedge_spec::print::duration;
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
                for (words, changed) in self.wrong_operands(right) {
                    all.push(GuardRewrite::new(
                        "constant-changed",
                        words,
                        Expr::Compare(*comparison, left.clone(), Box::new(changed)),
                    ));
                }
                for (words, changed) in self.wrong_operands(left) {
                    all.push(GuardRewrite::new(
                        "constant-changed",
                        words,
                        Expr::Compare(*comparison, Box::new(changed), right.clone()),
                    ));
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
            // One of these three is the original, which `rewrites` drops.
            Expr::Elements(over) => [("all", ListQuery::All), ("some", ListQuery::Some), ("first", ListQuery::First)]
                .map(|(word, query)| {
                    GuardRewrite::new(
                        "quantifier-exchanged",
                        word.to_owned(),
                        Elements { query, ..(**over).clone() }.into(),
                    )
                })
                .into(),
            Expr::Not(inner) => vec![GuardRewrite::new("guard-part-dropped", "not".to_owned(), (**inner).clone())],
            Expr::All(parts) => chain_rewrites(parts, Expr::All, Expr::Any),
            Expr::Any(parts) => chain_rewrites(parts, Expr::Any, Expr::All),
            _ => Vec::new(),
        }
    }

    /// Wrong versions of one side of a comparison, each with its words. Only a constant or a computed number has any.
    fn wrong_operands(&self, side: &Expr) -> Vec<(String, Expr)> {
        match side {
            Expr::Literal(Literal::Int(_)) | Expr::Arithmetic(..) => wrong_numbers(side),
            Expr::Literal(Literal::Bool(value)) => vec![((!value).to_string(), Expr::Literal(Literal::Bool(!value)))],
            Expr::Literal(Literal::Variant(ty, index)) => match &self.system.type_def(*ty).kind {
                TypeKind::Enum(variants) => {
                    let variants = variants.iter().enumerate().filter(|(number, _)| number != index);
                    variants
                        .map(|(number, (name, _))| (name.text.clone(), Expr::Literal(Literal::Variant(*ty, number))))
                        .collect()
                }
                _ => Vec::new(),
            },
            _ => Vec::new(),
        }
    }
}

/// Computed numbers that differ from `number` in one operator, one constant or the order of one difference. Each comes
/// with the words for the name of its mutant: `total - 5` gives `total + 5` with `-:+`, and `total - 6` with `6`.
pub(super) fn wrong_numbers(number: &Expr) -> Vec<(String, Expr)> {
    match number {
        Expr::Arithmetic(operator, left, right) => wrong_arithmetic(*operator, left, right),
        condition if condition.is_condition() => vec![("negated".to_owned(), not(condition.clone()))],
        Expr::Convert(ty, inner) => wrong_numbers(inner)
            .into_iter()
            .map(|(words, inner)| (words, Expr::Convert(*ty, Box::new(inner))))
            .collect(),
        Expr::Time(Time::Instant(inner)) => wrong_numbers(inner)
            .into_iter()
            .map(|(words, inner)| (words, Expr::Time(Time::Instant(inner.into()))))
            .collect(),
        // In a computation, only a duration has a type.
        Expr::Literal(Literal::Newtype(ty, base)) if let Literal::Int(millis) = **base => {
            let typed = |millis| Expr::Literal(Literal::Newtype(*ty, Literal::Int(millis).into()));
            [millis.saturating_sub(1), millis.saturating_add(1)].map(|near| (duration(near), typed(near))).into()
        }
        Expr::Literal(Literal::Int(value)) => {
            let near = [value.checked_sub(1), value.checked_add(1)].into_iter().flatten();
            near.map(|near| (near.to_string(), Expr::Literal(Literal::Int(near)))).collect()
        }
        _ => Vec::new(),
    }
}

/// The part of [`wrong_numbers`] for `left operator right`.
fn wrong_arithmetic(operator: Arithmetic, left: &Expr, right: &Expr) -> Vec<(String, Expr)> {
    use Arithmetic::{Add, Div, Max, Min, Mul, Rem, Sub};
    let replacement = match operator {
        Add => Sub,
        Sub | Mul => Add,
        Div => Rem,
        Rem => Div,
        Min => Max,
        Max => Min,
    };
    let replaced = compute(replacement, left.clone(), right.clone());
    let mut all = vec![(format!("{}:{}", operator.symbol(), replacement.symbol()), replaced)];
    if operator == Sub {
        all.push(("exchanged".to_owned(), compute(Sub, right.clone(), left.clone())));
    }
    for (words, wrong_left) in wrong_numbers(left) {
        all.push((words, compute(operator, wrong_left, right.clone())));
    }

    // A divisor must stay positive. The analysis writes a computed one as `max(divisor, 1)`, which is left alone.
    if matches!((operator, right), (Div | Rem, Expr::Arithmetic(..))) {
        return all;
    }
    for (words, wrong_right) in wrong_numbers(right) {
        // No right operand becomes 0, so a constant divisor does not either.
        if wrong_right != Expr::Literal(Literal::Int(0)) {
            all.push((words, compute(operator, left.clone(), wrong_right)));
        }
    }
    all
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
