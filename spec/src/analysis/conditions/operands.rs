//! Infers the types of the two operands of an operator from each other, as Rust does.

use super::LocalScope;
use super::numbers::{Number, Unit};
use crate::ast::{BitOperator, CompoundForm, Operand};
use crate::ir::Type;

/// Resolves an operand for an expected type.
type ResolveAs<'r> = &'r dyn Fn(&Operand, Option<&Type>) -> Option<Number>;

impl LocalScope<'_> {
    /// Resolves two operands that have one type. That of either is expected of the other.
    pub(super) fn operands_as(
        &self,
        sides: [&Operand; 2],
        expected: Option<&Type>,
        resolve: ResolveAs<'_>,
    ) -> Option<[Number; 2]> {
        let leader = usize::from(is_untyped(sides[0]));
        let follower = sides[1 - leader];
        let first = resolve(sides[leader], expected);
        let second = resolve(
            follower,
            match first.as_ref().map(|first| &first.unit) {
                Some(Unit::Of(ty) | Unit::SumOf(ty)) => Some(ty),
                Some(Unit::Count) if is_untyped(follower) && !has_inversion(follower) => expected.or(Some(&Type::Int)),
                _ => expected,
            },
        );
        let [first, mut second] = [first?, second?];

        // `Int` has only lent its width to `1 << 10` or `!7`.
        if let (Unit::Any | Unit::Count, Unit::Of(Type::Int), None) = (&first.unit, &second.unit, expected)
            && is_untyped(follower)
        {
            second.unit = Unit::Any;
        }
        // With a constant such as `usize::MAX`, the width of a count matters.
        if let (Unit::Count, Unit::Any) = (&first.unit, &second.unit)
            && second.range.low > i32::MAX.into()
            && let Some(usize) = self.usize_type()
        {
            second.unit = Unit::Of(usize);
        }
        Some(if leader == 0 { [first, second] } else { [second, first] })
    }

    /// Returns `usize`, if the declaration names it.
    pub(super) fn usize_type(&self) -> Option<Type> {
        let (id, _) = self.scope.types.get("usize")?;
        self.system.type_def(*id).is_rust_integer.then_some(Type::Named(*id))
    }
}

/// Returns true for a constant such as `!7`. In `a & !7`, any width that holds `a` gives the same result.
pub(super) fn is_inverted_constant(operand: &Operand) -> bool {
    matches!(operand.form(), Some(CompoundForm::Not(inner)) if is_untyped(inner) && !has_inversion(inner))
}

/// Returns true for a number of constants, which takes its type from its surroundings.
pub(super) fn is_untyped(operand: &Operand) -> bool {
    match (operand, operand.form()) {
        (Operand::Literal(..), _) => true,
        (Operand::Arithmetic(it), _) => is_untyped(&it.left) && is_untyped(&it.right),
        (_, Some(CompoundForm::Bits(BitOperator::Each(_), left, right))) => is_untyped(left) && is_untyped(right),
        (_, Some(CompoundForm::Bits(_, inner, _) | CompoundForm::Not(inner))) => is_untyped(inner),
        _ => false,
    }
}

/// Returns true if such a number contains a `!`, so that its value depends on whether its type has a sign.
fn has_inversion(operand: &Operand) -> bool {
    match (operand, operand.form()) {
        (Operand::Arithmetic(it), _) => has_inversion(&it.left) || has_inversion(&it.right),
        (_, Some(CompoundForm::Bits(_, left, right))) => has_inversion(left) || has_inversion(right),
        (_, form) => matches!(form, Some(CompoundForm::Not(_))),
    }
}
