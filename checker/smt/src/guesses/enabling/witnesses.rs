//! Chooses the witnesses for an input of a command.
//!
//! For the guard `input.n <= self.open`, they are 1, 0, the limits of the type, `self.open`, `self.open - 1` and
//! `self.open + 1`. A missing witness only costs proofs.

use super::inputs::{input_of, reads_input, searched_list};
use crate::guesses::terms::{add_new, column, compare, int};
use selvedge_spec::ir::build::{all, any, compute};
use selvedge_spec::ir::{
    Arithmetic, Command, Comparison, Expr, Literal, Path, Root, Slot, Step, System, Type, TypeKind,
};
use selvedge_spec::places::{ValueSort, sort_of};
use std::collections::BTreeSet;

/// One input of a command.
#[derive(Clone, Copy)]
pub(super) struct CommandInput<'s> {
    pub system: &'s System,
    pub command: &'s Command,
    /// The position among the inputs of the command.
    pub index: usize,
}

impl<'s> CommandInput<'s> {
    fn ty(self) -> &'s Type {
        &self.command.inputs[self.index].ty
    }

    /// Lists the values to try for the input in an outcome. `guards_and_changes` has the `guards` of the outcome, and
    /// the conditions under which it changes the row.
    pub(super) fn witnesses(self, guards: &Expr, guards_and_changes: &Expr) -> Vec<Expr> {
        if self.index == self.command.key_input {
            return vec![Expr::Path(column(Root::Row, Slot::Key))];
        }

        let operands = self.compared_operands(guards_and_changes);
        let is_string = *self.system.underlying_type(self.ty()) == Type::String;
        match sort_of(self.system, self.ty()) {
            (ValueSort::Bool, _) => [false, true].map(|value| Expr::Literal(Literal::Bool(value))).into(),
            (ValueSort::Enum, _) => self.variants(),
            (ValueSort::Int, range) => {
                // `input.n + self.used <= self.limit` needs the witness `self.limit - self.used`.
                let offsets = if self.is_computed_with_in(guards) { &operands[..] } else { &[] };
                integer_witnesses(range, &operands, offsets)
            }
            // If the length of the text is compared, some operands are numbers, and cannot be its value.
            _ if is_string && !self.is_measured_in(guards_and_changes) => operands,
            _ => Vec::new(),
        }
    }

    /// Lists all values of an input that is an enum.
    fn variants(self) -> Vec<Expr> {
        let ty = self.system.underlying_type(self.ty());
        let (Type::Named(id), Some(TypeKind::Enum(variants))) = (ty, self.system.underlying_kind(ty)) else {
            return Vec::new();
        };
        (0..variants.len()).map(|index| Expr::Literal(Literal::Variant(*id, index))).collect()
    }

    /// Lists the expressions over the row with which a condition compares the input.
    fn compared_operands(self, condition: &Expr) -> Vec<Expr> {
        let mut operands = Vec::new();
        condition.visit(&mut |part| {
            if matches!(part, Expr::Compare(..)) && reads_input(part, self.index) && !part.reads_clock() {
                collect_operands(part, &mut operands);
            }
        });
        // A count would lose its variable if it replaced the input inside a quantifier.
        operands.retain(|operand| !operand.relates_rows() && is_always_present(self.system, self.command, operand));
        operands
    }

    fn is_computed_with_in(self, condition: &Expr) -> bool {
        condition.contains(|part| matches!(part, Expr::Arithmetic(..)) && reads_input(part, self.index))
    }

    /// Returns true if a condition asks for the length of the input.
    fn is_measured_in(self, condition: &Expr) -> bool {
        condition
            .contains(|part| matches!(part, Expr::Elements(elements) if input_of(&elements.list) == Some(self.index)))
    }

    /// Lists the row's lists in which a condition looks for the input. Their elements have its type, so the first is a
    /// witness.
    pub(super) fn searched_lists(self, condition: &Expr) -> BTreeSet<Path> {
        let mut lists = BTreeSet::new();
        condition.visit(&mut |part| {
            if let Some(list) = searched_list(part, self.index)
                && self.can_come_from(list)
            {
                lists.insert(list.clone());
            }
        });
        lists
    }

    /// Returns true if a path is a required list of the row, and each of its elements is a legal value of the input.
    fn can_come_from(self, list: &Path) -> bool {
        // The key has to be that of the row.
        if self.index == self.command.key_input {
            return false;
        }
        let (Root::Row, [Step::Slot(Slot::Field(id))]) = (&list.root, &list.steps[..]) else { return false };
        let field = self.system.entity(self.command.entity).field(*id);
        let (Type::List(element) | Type::Set(element)) = self.system.underlying_type(&field.ty) else { return false };
        **element == *self.ty() && !field.optional
    }

    /// Returns the condition that a value is within the type of the input. Only an integer has limits; for any other
    /// type it is `all([])`, which is true.
    pub(super) fn admits(self, value: &Expr) -> Expr {
        let (ValueSort::Int, (low, high)) = sort_of(self.system, self.ty()) else { return all([]) };
        let keeps = |order, limit| match constant(limit) {
            Some(limit) => compare(order, value, &limit),
            // No literal can state the limit, so the condition is false, and the witness is given up.
            None => any([]),
        };
        all([keeps(Comparison::Ge, low), keeps(Comparison::Le, high)])
    }
}

/// Lists 1, 0, the limits of a range, the operands, and each operand minus and plus 1 and each of the offsets.
fn integer_witnesses((low, high): (i128, i128), operands: &[Expr], offsets: &[Expr]) -> Vec<Expr> {
    let mut values: Vec<_> = [1, 0, low, high].into_iter().filter_map(constant).collect();
    for operand in operands {
        add_new(&mut values, operand.clone());
    }
    for offset in [int(1)].iter().chain(offsets) {
        for operand in operands.iter().filter(|operand| *operand != offset) {
            add_new(&mut values, compute(Arithmetic::Sub, operand.clone(), offset.clone()));
            add_new(&mut values, compute(Arithmetic::Add, operand.clone(), offset.clone()));
        }
    }
    values
}

fn constant(number: i128) -> Option<Expr> {
    i64::try_from(number).ok().map(int)
}

/// Collects the largest parts of a comparison that read no input.
fn collect_operands(part: &Expr, operands: &mut Vec<Expr>) {
    if !part.reads_input() {
        add_new(operands, part.clone());
    } else if matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..)) {
        part.for_each_child(|child, _| collect_operands(child, operands));
    }
}

/// Returns true if an expression reads only values that every row has.
fn is_always_present(system: &System, command: &Command, operand: &Expr) -> bool {
    let mut is_present = true;
    operand.visit_paths(&mut |path| {
        is_present &= path.root == Root::Row
            && match path.steps[..] {
                [Step::Slot(Slot::Field(field))] => !system.entity(command.entity).field(field).optional,
                [Step::Slot(Slot::Key)] => true,
                _ => false,
            };
    });
    is_present
}
