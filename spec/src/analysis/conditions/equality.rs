//! Conditions over Rust's expressions. A comparison of values that are built becomes one of their parts.

use super::LocalScope;
use super::cases::{Cases, Joined};
use super::numbers::is_computed;
use crate::ast::{CompoundForm, ConditionDecl, Constructor, LiteralDecl, Operand, Pattern, ValueDecl};
use crate::ir::{Comparison, Expr, Literal, SpanId, build};

type Resolve<'r> = &'r dyn Fn(&LocalScope<'_>, Vec<Operand>) -> Option<Expr>;

impl LocalScope<'_> {
    /// Resolves a condition on some operands, in each of their cases.
    fn in_each_case(&self, operands: Vec<Operand>, resolve: Resolve<'_>) -> Option<Expr> {
        let join = &|_: &LocalScope<'_>, _, condition, [then, otherwise]: [Expr; 2]| {
            Some(build::choice(condition, then, otherwise))
        };
        Some(match self.by_cases(operands, &Cases { resolve, join })? {
            Joined::Result(condition) => condition,
            Joined::Impossible => Expr::NEVER,
        })
    }

    /// Resolves an operand as a condition.
    pub(super) fn truth(&self, operand: &Operand) -> Option<Expr> {
        self.in_each_case(vec![operand.clone()], &|local, operands| match operands[0].form() {
            Some(CompoundForm::Value(ValueDecl::Condition(_, condition))) => local.condition(condition),
            Some(CompoundForm::Item { .. }) => {
                local.condition(&local.about_item(&operands[0], &|path| ConditionDecl::Operand(Operand::Path(path)))?)
            }
            _ => local.boolean(&operands[0]),
        })
    }

    pub(super) fn comparison(&self, op: Comparison, at: SpanId, left: &Operand, right: &Operand) -> Option<Expr> {
        let mut sides = vec![left.clone(), right.clone()];
        // Two constants that are written as such are a mistake. Those that a variable or a case leaves are none.
        let is_written_out = self.level.get() == 0 && !sides.iter_mut().any(Operand::has_compound);
        self.in_each_case(sides, &|local, mut sides| {
            if let Some(simpler) = local.lift_item(&mut sides, &|sides| compare(op, at, &sides[0], &sides[1]))? {
                return local.condition(&simpler);
            }
            let [left, right] = [&sides[0], &sides[1]];
            if let Some(simpler) =
                local.by_parts(op, at, left, right).or_else(|| local.by_parts(op.mirrored(), at, right, left))
            {
                return local.condition(&simpler);
            }
            if !is_written_out && let Some(holds) = local.between_constants(op, left, right) {
                return Some(Expr::Literal(Literal::Bool(holds)));
            }
            let comparison = local.compare(op, at, left, right)?;
            Some(match &comparison {
                Expr::Compare(op, left, right)
                    if !is_written_out && let (Expr::Literal(a), Expr::Literal(b)) = (&**left, &**right) =>
                {
                    Expr::Literal(Literal::Bool(op.holds(a.compare(b))))
                }
                _ => comparison,
            })
        })
    }

    fn between_constants(&self, op: Comparison, left: &Operand, right: &Operand) -> Option<bool> {
        let is_variant = |word: &crate::ast::PathDecl| !self.is_value(word) && self.is_variant(word.first());
        let is_equality = matches!(op, Comparison::Eq | Comparison::Ne);
        Some(op.holds(match (left, right) {
            (Operand::Literal(_, left), Operand::Literal(_, right)) => match (left, right) {
                (LiteralDecl::Int(left), LiteralDecl::Int(right))
                | (LiteralDecl::Duration(left), LiteralDecl::Duration(right)) => left.cmp(right),
                (LiteralDecl::Bool(left), LiteralDecl::Bool(right)) => left.cmp(right),
                (LiteralDecl::Text(left), LiteralDecl::Text(right)) if is_equality => left.cmp(right),
                _ => return None,
            },
            (Operand::Path(left), Operand::Path(right)) if is_equality && is_variant(left) && is_variant(right) => {
                left.first().text.cmp(&right.first().text)
            }
            _ => return None,
        }))
    }

    /// Returns a simpler condition if the right side is built, or is a condition.
    fn by_parts(&self, op: Comparison, at: SpanId, value: &Operand, built: &Operand) -> Option<ConditionDecl> {
        let stored = self.stored_type(value);
        let pattern = match (built, built.form()) {
            (_, Some(CompoundForm::Value(ValueDecl::Condition(start, condition)))) => {
                let [yes, no] = [true, false].map(|holds| Operand::truth(*start, holds));
                return Some(compare(op, at, value, &Operand::choice(at, condition.clone(), yes, no)));
            }
            // A plain comparison takes an optional value, unless the other is computed.
            (_, Some(CompoundForm::Built(Constructor::Some, content)))
                if !(is_option(value) || (is_computed(&content[0].1) && stored.as_ref().is_some_and(|it| it.1))) =>
            {
                return Some(compare(op, at, value, &content[0].1));
            }
            (_, Some(CompoundForm::Value(ValueDecl::None(_)))) => Pattern::Built(at, Constructor::None, Vec::new()),
            (_, Some(CompoundForm::Built(constructor, fields))) => {
                let fields = fields.iter().map(|(name, field)| (name.clone(), Pattern::Constant(field.clone())));
                Pattern::Built(at, constructor.clone(), fields.collect())
            }
            (Operand::Path(word), _)
                if !self.is_value(word) && stored.as_ref().is_some_and(|it| self.variant_data(&it.0).is_some()) =>
            {
                Pattern::Built(at, Constructor::Variant(word.clone()), Vec::new())
            }
            (_, Some(CompoundForm::Value(ValueDecl::List(..)))) => {
                let [left, right] = [self.array_elements(value)?, self.array_elements(built)?];
                let pairs = left.iter().zip(&right).map(|(left, right)| compare(Comparison::Eq, at, left, right));
                return if left.len() == right.len() {
                    as_asked(op, ConditionDecl::all(pairs.collect()))
                } else {
                    None
                };
            }
            _ => return None,
        };

        // A variant can be compared with an optional one.
        let is_variant = matches!(pattern, Pattern::Built(_, Constructor::Variant(_), ..));
        let may_be_absent = is_variant && stored.is_some_and(|(_, is_optional)| is_optional);
        let is_some = if may_be_absent { Some(value.clone().has(at, Constructor::Some)) } else { None };
        as_asked(op, ConditionDecl::all(is_some.into_iter().chain(pattern.test(value)).collect()))
    }
}

fn is_option(value: &Operand) -> bool {
    matches!(value.form(), Some(CompoundForm::Built(Constructor::Some, _) | CompoundForm::Value(ValueDecl::None(_))))
}

fn compare(op: Comparison, at: SpanId, left: &Operand, right: &Operand) -> ConditionDecl {
    ConditionDecl::Compare(op, at, left.clone(), right.clone())
}

/// Answers `==` or `!=` by the condition for equality.
fn as_asked(op: Comparison, are_equal: ConditionDecl) -> Option<ConditionDecl> {
    match op {
        Comparison::Eq => Some(are_equal),
        Comparison::Ne => Some(ConditionDecl::Not(Box::new(are_equal))),
        Comparison::Lt | Comparison::Le | Comparison::Gt | Comparison::Ge => None,
    }
}
