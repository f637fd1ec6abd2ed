//! The types of integer constants, as in `const MASK: u8 = 0x0f;` and `b'a'`.
//!
//! A constant fits wherever its value does, so the parser replaces it by a plain number. It gets its type back where the result
//! depends on a width: after `!`, before a shift, and before a method that has no other operand with a type.

use super::Parser;
use crate::ast::{BitOperator, CompoundForm, LiteralDecl, Operand, TypeRef, ValueType};
use crate::ir::{Name, SpanId};
use std::cell::RefCell;
use std::collections::BTreeMap;

#[derive(Default)]
pub(super) struct ConstantTypes {
    /// The type of the constant that is declared or used at a location.
    by_location: RefCell<BTreeMap<SpanId, String>>,
}

impl ConstantTypes {
    pub(super) fn insert(&self, at: SpanId, ty: &str) {
        self.by_location.borrow_mut().insert(at, ty.to_owned());
    }

    pub(super) fn get(&self, at: SpanId) -> Option<String> {
        self.by_location.borrow().get(&at).cloned()
    }
}

/// Gives their types to the constants that determine the type of a number.
pub(super) fn restore(parser: &Parser<'_>, number: &mut Operand) {
    match number {
        Operand::Literal(at, LiteralDecl::Int(_)) => {
            if let Some(text) = parser.constant_types.get(*at) {
                let ty = parser.number_type(Name { text, at: *at });
                *number = with_type(number.clone(), ty);
            }
        }
        Operand::Arithmetic(operation) => {
            restore(parser, &mut operation.left);
            restore(parser, &mut operation.right);
        }
        Operand::Compound(compound) => {
            if let CompoundForm::Bits(BitOperator::Each(_), left, right) = &mut compound.form {
                restore(parser, left);
                restore(parser, right);
            }
        }
        _ => {}
    }
}

pub(super) fn with_type(number: Operand, ty: Name) -> Operand {
    let at = number.location();
    CompoundForm::Typed(ValueType { ty: TypeRef::Named(ty), optional: false }, number).at(at)
}
