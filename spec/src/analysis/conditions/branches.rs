//! Gives a constant in one branch of an `if` the integer type of the other, as Rust does.
//!
//! Each case of an expression is resolved by itself. Without this, `count.unwrap_or(0).wrapping_sub(1)` would have one in which
//! nothing has a width.

use super::LocalScope;
use crate::ast::{CompoundForm, Constructor, LiteralDecl, Operand, Selector, TypeRef, ValueType};
use crate::ir::{Name, Type};

impl LocalScope<'_> {
    /// Changes an operand only if it is an `if` with such a constant.
    pub(super) fn type_constant_branch(&self, operand: &mut Operand) {
        let is_integer = |branch: &Operand| matches!(branch, Operand::Literal(_, LiteralDecl::Int(_)));
        let Operand::Compound(compound) = operand else { return };
        let CompoundForm::If { then, otherwise: Some(otherwise), .. } = &mut compound.form else { return };
        let [constant, other] = if is_integer(then) { [then, otherwise] } else { [otherwise, then] };
        if is_integer(constant)
            && let Some(name) = self.integer_type(other)
        {
            let ty = ValueType { ty: TypeRef::Named(name), optional: false };
            *constant = CompoundForm::Typed(ty, constant.clone()).at(constant.location());
        }
    }

    /// Returns the name of the Rust integer that an operand is, as far as that shows before it is reduced.
    fn integer_type(&self, operand: &Operand) -> Option<Name> {
        let declared = |ty: &Type| {
            let is_integer = self.is_rust_integer(&self.unit(ty));
            if is_integer { Some(Name { text: self.type_name(ty), at: operand.location() }) } else { None }
        };
        let written = |name: &Name| declared(&Type::Named(self.scope.types.get(&name.text)?.0));
        match (operand, operand.form()) {
            (Operand::Path(_), _) => declared(&self.stored_type(operand)?.0),
            (Operand::Arithmetic(it), _) => self.integer_type(&it.left),
            (Operand::Limited(it), _) => self.integer_type(&it.number),
            (Operand::Conversion(name, _), _)
            | (_, Some(CompoundForm::Typed(ValueType { ty: TypeRef::Named(name), .. }, _))) => written(name),
            (_, Some(CompoundForm::Part(option, Selector::Unwrapped | Selector::Matched(Constructor::Some, _)))) => {
                self.integer_type(option)
            }
            (_, Some(CompoundForm::Bits(_, left, _))) => self.integer_type(left),
            (_, Some(CompoundForm::If { then, otherwise, .. })) => {
                self.integer_type(then).or_else(|| self.integer_type(otherwise.as_ref()?))
            }
            _ => None,
        }
    }
}
