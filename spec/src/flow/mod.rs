//! Which values flow into which, or are compared with them.
//!
//! A [`Place`] is where values occur: a key, a field, an input or a payload, or a part of one. A [`FlowWalk`] goes
//! through commands and conditions, and tells a [`FlowVisitor`] each [`Flow`], which is one thing that they do with
//! values. For example, `when input.amount > self.highest => set { highest = input.amount }` has two operands, a
//! comparison and a copy.
//!
//! A visitor decides what follows from that. Most join the places that meet into the classes of a [`Partition`].
//! A missing flow would make proofs and symmetry reduction unsound.

mod partition;
mod place;
mod walk;

pub use partition::Partition;
pub use place::{FlowScope, Holder, Place};
pub use walk::FlowWalk;

use crate::ir::{Comparison, Elements, EntityId, Expr, ListEdit, Path, ValueExpr};

/// One thing that a declaration does with values. Its expressions belong to the [`FlowScope`] that comes with it.
#[derive(Clone, Copy)]
pub enum Flow<'a> {
    /// A command finds its row by an input.
    Address {
        /// The key of the entity.
        key: &'a Place,
        /// The input after `on`.
        input: &'a Place,
    },
    /// The sender of a command fills an input, from a field after `reads` or from the payload of a message.
    Send {
        /// The field of the row or of the event.
        source: &'a Place,
        /// The input.
        input: &'a Place,
    },
    /// A value goes to a place. A record that is built has one copy for each field.
    Copy {
        /// The place. To find a row, a value goes to the key of its entity.
        target: &'a Place,
        /// A constant, a path, or a computed number or Boolean.
        value: &'a Expr,
        /// The text that causes the copy.
        cause: CopyCause<'a>,
    },
    /// A key is built with this field. If the field is optional, its presence helps to select the row.
    KeyField(&'a Place),
    /// A list or a set gains or loses an element, whose value is a [`Flow::Copy`].
    Edit {
        /// The place of the result.
        list: &'a Place,
        /// The change.
        edit: ListEdit,
        /// The list with all its edits.
        value: &'a ValueExpr,
    },
    /// An `also each` emits events, which the reply lists in the order of the keys of this entity.
    EventOrder(EntityId),
    /// Two values are compared. `unique` compares its path with itself.
    Compare {
        /// The whole comparison.
        expr: &'a Expr,
        /// The operator.
        comparison: Comparison,
        /// The left and the right operand.
        sides: [&'a Expr; 2],
    },
    /// An [`Expr::Arithmetic`] is computed.
    Arithmetic(&'a Expr),
    /// The value at a place is ordered, converted, summed or computed with. That may tell it from any other.
    Operand {
        /// The place.
        place: &'a Place,
        /// The operation.
        of: &'a Expr,
    },
    /// The Boolean at a place is a condition.
    Truth(&'a Place),
    /// `is some` or `is none` tests a place.
    Presence(&'a Place),
    /// An expression ranges over the elements of a list. The flows within it follow.
    Elements {
        /// The whole expression.
        expr: &'a Expr,
        /// Its parts.
        elements: &'a Elements,
    },
}

/// The text that causes a [`Flow::Copy`].
#[derive(Clone, Copy)]
pub enum CopyCause<'a> {
    /// This value is written to a field or a payload, or is a part of one that is.
    Value(&'a ValueExpr),
    /// A row is found by the key at this path, as in `Seat[self.seat]`.
    Lookup(&'a Path),
    /// The value is a constant or computed key, or a field of a built one, as in `Seat[self.seat + 1]`.
    Key,
}

/// An analysis of the flow of values.
pub trait FlowVisitor {
    /// Takes note of a flow. Those within an operand come before that of its operation.
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>);

    /// Returns false to skip a value that is written to a place, with all flows within it.
    fn follows(&self, _target: &Place, _value: &ValueExpr) -> bool {
        true
    }
}
