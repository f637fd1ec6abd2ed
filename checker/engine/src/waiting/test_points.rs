//! Removes an integer input from a condition by *test points* (virtual substitution).
//!
//! Some `n` satisfies `n > 0 && n <= self.left` only if a least one does. That is the lower end of its type, or it
//! follows from a comparison that limits `n` from below, here `0 + 1`. So it is enough to try these two values.

use super::weakening::{AtomValue, and, weakened};
use selvedge_spec::ir::build::{compare, compute};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Literal, Path, Read, Root, Step};
use std::collections::BTreeSet;

/// An integer input of a command.
pub(super) struct NumberInput {
    pub(super) index: usize,
    pub(super) low: i128,
    pub(super) high: i128,
}

impl NumberInput {
    /// Returns conditions without the input, of which one holds wherever some value satisfies `condition`.
    pub(super) fn cases(&self, condition: &Expr) -> Vec<Expr> {
        let is_opaque = |atom: &Expr| reads_input(atom, self.index) && self.comparison_in(atom).is_none();
        let plain = weakened(condition, true, &|atom| AtomValue::unknown_if(is_opaque(atom)));

        let mut points = BTreeSet::new();
        plain.visit(&mut |part| points.extend(self.least_solution_of(part)));

        let mut cases = vec![self.replaced(&plain, &number(self.low))];
        for point in points {
            cases.push(and([
                self.replaced(&plain, &point),
                compare(Comparison::Ge, point.clone(), number(self.low)),
                compare(Comparison::Le, point, number(self.high)),
            ]));
        }
        cases
    }

    /// Reads an atom as `input < limit` or another comparison. The limit must mean the same outside all quantifiers.
    fn comparison_in<'e>(&self, atom: &'e Expr) -> Option<(Comparison, &'e Expr)> {
        let Expr::Compare(comparison, left, right) = atom else { return None };
        let readings = [(*comparison, left, right), (comparison.mirrored(), right, left)];
        let (comparison, _, limit) = readings.into_iter().find(|(_, input, _)| self.is(input))?;

        let is_variable =
            |read: Read<'_>| matches!(read, Read::Element(_)) || matches!(read.slot(), Some((Root::Bound(_), _)));
        (!reads_input(limit, self.index) && !limit.has_read(is_variable)).then_some((comparison, &**limit))
    }

    /// Returns the value at which a comparison becomes true as the input grows, if there is one.
    fn least_solution_of(&self, atom: &Expr) -> Option<Expr> {
        let (comparison, limit) = self.comparison_in(atom)?;
        match comparison {
            Comparison::Eq | Comparison::Ge => Some(limit.clone()),
            Comparison::Ne | Comparison::Gt => Some(compute(Arithmetic::Add, limit.clone(), number(1))),
            Comparison::Lt | Comparison::Le => None,
        }
    }

    fn replaced(&self, expr: &Expr, value: &Expr) -> Expr {
        if self.is(expr) { value.clone() } else { expr.map_children(|child, _| self.replaced(child, value)) }
    }

    fn is(&self, expr: &Expr) -> bool {
        matches!(expr, Expr::Path(path) if *path == input_path(self.index))
    }
}

pub(super) fn input_path(index: usize) -> Path {
    Path { root: Root::Input, steps: vec![Step::Input(index)] }
}

pub(super) fn reads_input(expr: &Expr, index: usize) -> bool {
    expr.has_read(|read| matches!(read, Read::Input(read, _) if read == index))
}

fn number(value: i128) -> Expr {
    Expr::Literal(Literal::Int(value))
}
