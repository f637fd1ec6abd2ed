//! Guards that name the variables of a case by position, so that evaluating them in every case needs no search.

use super::{CaseAnalysis, Datum};
use crate::ir::{Comparison, Expr, Literal, Root, StateId};
use std::collections::BTreeSet;

/// A guard for one state of the addressed row.
pub(super) enum CaseGuard<'e> {
    Constant(bool),
    Compare(Comparison, CaseOperand<'e>, CaseOperand<'e>),
    /// The value is present, or the row exists.
    Present(usize),
    In(usize, &'e BTreeSet<StateId>),
    Not(Box<Self>),
    All(Vec<Self>),
    Any(Vec<Self>),
}

pub(super) enum CaseOperand<'e> {
    Literal(&'e Literal),
    /// `None` for a value that no case has, such as a field of the absent row.
    GuardVariable(Option<usize>),
}

impl CaseAnalysis<'_, '_> {
    pub(super) fn guard<'e>(&self, expr: &'e Expr) -> CaseGuard<'e> {
        let not = |guard| CaseGuard::Not(Box::new(guard));
        let each = |parts: &'e [Expr]| parts.iter().map(|part| self.guard(part)).collect();

        match expr {
            Expr::Literal(_) | Expr::Path(_) | Expr::Quantified { .. } | Expr::Unique(..) | Expr::Elements(_) => {
                CaseGuard::Compare(Comparison::Eq, self.operand(expr), CaseOperand::Literal(&Literal::Bool(true)))
            }
            Expr::Compare(how, left, right) => CaseGuard::Compare(*how, self.operand(left), self.operand(right)),
            Expr::In(Root::Row, states) => CaseGuard::Constant(self.place.is_some_and(|state| states.contains(&state))),
            Expr::Exists(Root::Row, exists) => CaseGuard::Constant(self.place.is_some() == *exists),
            Expr::In(_, states) => {
                self.position(expr).map_or(CaseGuard::Constant(false), |row| CaseGuard::In(row, states))
            }
            Expr::Is(_, is_present) | Expr::Exists(_, is_present) => {
                let present = self.position(expr).map_or(CaseGuard::Constant(false), CaseGuard::Present);
                if *is_present { present } else { not(present) }
            }
            Expr::Not(inner) => not(self.guard(inner)),
            Expr::All(parts) => CaseGuard::All(each(parts)),
            Expr::Any(parts) => CaseGuard::Any(each(parts)),
            Expr::Implies(premise, conclusion) => {
                CaseGuard::Any(vec![not(self.guard(premise)), self.guard(conclusion)])
            }
            Expr::Position(_)
            | Expr::Gone
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Time(_)
            | Expr::Record(..) => CaseGuard::Constant(false),
        }
    }

    fn operand<'e>(&self, expr: &'e Expr) -> CaseOperand<'e> {
        match expr {
            Expr::Literal(literal) => CaseOperand::Literal(literal),
            _ => CaseOperand::GuardVariable(self.position(expr)),
        }
    }

    fn position(&self, expr: &Expr) -> Option<usize> {
        let read = self.reads.read(expr)?;
        self.variables.binary_search_by(|variable| variable.read.cmp(&read)).ok()
    }

    /// Evaluates a guard in the current case.
    pub(super) fn holds(&self, guard: &CaseGuard<'_>) -> bool {
        match guard {
            CaseGuard::Constant(holds) => *holds,
            CaseGuard::Compare(how, left, right) => {
                let order = match (self.value(left), self.value(right)) {
                    (Some(left), Some(right)) => Some(left.compare(right)),
                    _ => self.integer(left).zip(self.integer(right)).map(|(left, right)| left.cmp(&right)),
                };
                order.is_some_and(|order| how.holds(order))
            }
            CaseGuard::Present(at) => !matches!(self.variables[*at].datum(), Datum::Absent | Datum::Row(None)),
            CaseGuard::In(at, states) => {
                matches!(self.variables[*at].datum(), Datum::Row(Some(state)) if states.contains(state))
            }
            CaseGuard::Not(inner) => !self.holds(inner),
            CaseGuard::All(parts) => parts.iter().all(|part| self.holds(part)),
            CaseGuard::Any(parts) => parts.iter().any(|part| self.holds(part)),
        }
    }

    /// The value of an operand that is an integer, also beyond 64 bits.
    fn integer(&self, operand: &CaseOperand<'_>) -> Option<i128> {
        if let CaseOperand::GuardVariable(Some(at)) = operand
            && let Datum::Wide(number) = self.variables[*at].datum()
        {
            return Some(*number);
        }
        if let Literal::Int(number) = self.value(operand)?.base() { Some(*number) } else { None }
    }

    fn value<'e>(&'e self, operand: &CaseOperand<'e>) -> Option<&'e Literal> {
        match *operand {
            CaseOperand::Literal(literal) => Some(literal),
            CaseOperand::GuardVariable(at) => match self.variables[at?].datum() {
                Datum::Value(literal) => Some(literal),
                _ => None,
            },
        }
    }
}
