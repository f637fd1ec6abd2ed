//! Splits an expression at each `if`, until every case has only plain operands.
//!
//! `self.n + if c { a } else { 1 } > 5` has the cases `self.n + a > 5` and `self.n + 1 > 5`. Each is resolved where its
//! conditions are known, and the results are joined to a condition or to a conditional value.

use super::LocalScope;
use super::reduction::Reduced;
use crate::ast::{CompoundForm, Operand};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Expr, SpanId};
use crate::parse::too_large;

/// The most operands that one expression may copy, in all of its cases together.
const MAX_WORK: usize = 2_000_000;

/// The most cases of one expression.
const MAX_CASES: usize = 4_096;

/// The most conditions and functions within each other.
const MAX_LEVELS: usize = 320;

/// The part of these limits that one expression has spent.
#[derive(Clone, Copy, Default)]
pub(in crate::analysis) struct Expansion {
    work: usize,
    cases: usize,
}

/// The treatment of the cases of some operands.
pub(in crate::analysis) struct Cases<'c, T> {
    /// Resolves the plain operands of one case.
    pub(in crate::analysis) resolve: &'c dyn Fn(&LocalScope<'_>, Vec<Operand>) -> Option<T>,
    pub(in crate::analysis) join: Join<'c, T>,
}

/// Joins the results where a condition holds, and where it does not.
type Join<'c, T> = &'c dyn Fn(&LocalScope<'_>, SpanId, Expr, [T; 2]) -> Option<T>;

/// The result of some cases.
pub(in crate::analysis) enum Joined<T> {
    Result(T),
    /// No step evaluates any of them.
    Impossible,
}

impl LocalScope<'_> {
    /// Resolves operands case by case. Returns `None` after reporting an error.
    pub(in crate::analysis) fn by_cases<T>(&self, operands: Vec<Operand>, cases: &Cases<'_, T>) -> Option<Joined<T>> {
        if self.level.get() == 0 {
            self.scope.expansion.set(Expansion::default());
        }
        let at = operands[0].location();
        let joined = self.remaining_cases(operands, cases, &[]);
        // An operation on numbers gives `None` without a report if its result is too large.
        if joined.is_none() && self.scope.problems() == 0 {
            let problem = Diagnostic::new(Code::OutOfRange, at, "this number may need more than 128 bits");
            self.report(problem.help("convert its parts to narrower types"));
        }
        joined
    }

    /// Does the same below the conditions that have been `decided`.
    fn remaining_cases<T>(
        &self,
        operands: Vec<Operand>,
        cases: &Cases<'_, T>,
        decided: &[(&Expr, bool)],
    ) -> Option<Joined<T>> {
        let level = self.level.get();
        if level > MAX_LEVELS {
            self.report(too_large(operands[0].location()));
            return None;
        }
        self.level.set(level + 1);
        let joined = self.reduce_and_split(operands, cases, decided);
        self.level.set(level);
        joined
    }

    fn reduce_and_split<T>(
        &self,
        mut operands: Vec<Operand>,
        cases: &Cases<'_, T>,
        decided: &[(&Expr, bool)],
    ) -> Option<Joined<T>> {
        loop {
            let (at, condition, has_else) = match self.reduce_all(operands.iter_mut())? {
                Reduced::Plain => return (cases.resolve)(self, operands).map(Joined::Result),
                Reduced::Impossible => return Some(Joined::Impossible),
                Reduced::AtChoice { at, condition, has_else } => (at, condition, has_else),
            };
            let earlier = || decided.iter().find(|(known, _)| **known == condition).map(|(_, holds)| *holds);
            if let Some(holds) = condition.as_truth().or_else(earlier) {
                take_branch(&mut operands, holds);
                continue;
            }

            let mut size: usize = operands.iter_mut().map(|operand| operand.extent().operands).sum();
            condition.visit(&mut |_| size += 1);
            self.spend(at, Expansion { work: size, cases: 1 })?;

            let branch = |holds: bool| {
                let mut inner = self.clone();
                inner.known.learn(Some(&condition), holds);
                let mut operands = operands.clone();
                take_branch(&mut operands, holds);
                inner.remaining_cases(operands, cases, &[decided, &[(&condition, holds)]].concat())
            };
            let then = branch(true)?;
            return Some(match (then, if has_else { branch(false)? } else { Joined::Impossible }) {
                (Joined::Result(then), Joined::Result(otherwise)) => {
                    Joined::Result((cases.join)(self, at, condition, [then, otherwise])?)
                }
                (Joined::Impossible, only) | (only, Joined::Impossible) => only,
            });
        }
    }

    /// Counts the operands that are copied.
    pub(super) fn spend_work(&self, at: SpanId, work: usize) -> Option<()> {
        self.spend(at, Expansion { work, cases: 0 })
    }

    fn spend(&self, at: SpanId, more: Expansion) -> Option<()> {
        let before = self.scope.expansion.get();
        let now = Expansion { work: before.work + more.work, cases: before.cases + more.cases };
        self.scope.expansion.set(now);
        if now.work <= MAX_WORK && now.cases < MAX_CASES {
            return Some(());
        }
        let message = format!("this has more than {MAX_CASES} cases, or they have more than {MAX_WORK} operands");
        let help = "each `if`, index and shift by a variable multiplies the cases: keep a part of it in a field";
        self.report(Diagnostic::new(Code::NestingTooDeep, at, message).help(help));
        None
    }

    /// Reduces an operand where there can be only one case, as in a key or a deadline.
    pub(in crate::analysis) fn only_case(&self, operand: &Operand) -> Option<Operand> {
        let refuse = |local: &LocalScope<'_>, at| {
            let help = "write one outcome for each case, or keep the value in a field";
            local.wrong_place(at, "a key or a deadline cannot depend on a condition", help)
        };
        let cases = Cases { resolve: &|_, mut operands| operands.pop(), join: &|local, at, _, _| refuse(local, at) };
        match self.by_cases(vec![operand.clone()], &cases)? {
            Joined::Result(operand) => Some(operand),
            Joined::Impossible => refuse(self, operand.location()),
        }
    }
}

/// Replaces the `if` at which the reduction has stopped by one of its branches. Returns false if there is none.
fn take_branch<'o>(operands: impl IntoIterator<Item = &'o mut Operand>, holds: bool) -> bool {
    operands.into_iter().any(|operand| {
        let at = operand.location();
        let Some(CompoundForm::If { then, otherwise, .. }) = operand.form() else {
            return take_branch(operand.children().eager, holds);
        };
        *operand = if holds { then.clone() } else { otherwise.clone().unwrap_or(CompoundForm::Unmatched.at(at)) };
        true
    })
}
