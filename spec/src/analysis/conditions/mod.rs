//! Conditions: name resolution, type checks, and proof that absent values are not read.

mod bindings;
mod bits;
mod branches;
mod cases;
mod compare;
mod constants;
mod coverage;
mod division;
mod elements;
mod equality;
mod iteration;
mod known_ranges;
mod limited;
mod narrowing;
mod numbers;
mod operands;
mod parts;
mod paths;
mod premises;
mod records;
mod reduction;
mod rows;
mod rust_calls;
mod time;

pub(super) use cases::{Cases, Expansion, Joined};
pub(super) use narrowing::Narrowing;
pub(super) use numbers::Unit;

use super::members::{Inputs, Members};
use super::scope::GlobalScope;
use crate::ast::{ConditionDecl, LiteralDecl, Operand, PathDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::CommandId;
use crate::ir::build;
use crate::ir::{EntityId, Expr, Field, Literal, Name, Root, SpanId, StateId, System, Type};
use crate::print::Printer;
use std::cell::Cell;
use std::collections::BTreeSet;

/// The names that a condition can read, and the facts that hold when it is evaluated.
#[derive(Clone)]
pub(super) struct LocalScope<'a> {
    pub(super) system: &'a System,
    pub(super) scope: &'a GlobalScope<'a>,
    pub(super) members: &'a Members,
    /// The inputs of the command, in a guard.
    pub(super) inputs: Option<&'a Inputs<'a>>,
    /// The command, in a guard.
    pub(super) command: Option<CommandId>,
    /// The entity of the addressed row (`self`), in a guard or a view filter.
    pub(super) row: Option<EntityId>,
    /// The input that addresses the row, in a guard.
    pub(super) key_input: Option<usize>,
    /// The entity of `before` and `after`, in a rule over steps.
    pub(super) step: Option<EntityId>,
    /// The rows bound by quantifiers, outermost first.
    bound: Vec<(Name, EntityId)>,
    /// The bound elements of lists, outermost first. Each is like a field with the bound name.
    elements: Vec<Field>,
    /// The states that `elsewhere` stands for, in a guard.
    pub(super) elsewhere: Option<&'a BTreeSet<StateId>>,
    /// True in the instant after `due`, whose conditions follow it.
    pub(super) is_deadline: bool,

    /// The number of splits into cases that are under way.
    level: Cell<usize>,
    /// Facts from earlier conditions.
    pub(super) known: Narrowing,
}

impl<'a> LocalScope<'a> {
    /// The scope of a rule over worlds: only quantifiers bind rows.
    pub(super) fn world(system: &'a System, scope: &'a GlobalScope<'a>, members: &'a Members) -> Self {
        Self {
            system,
            scope,
            members,
            inputs: None,
            command: None,
            row: None,
            key_input: None,
            step: None,
            bound: Vec::new(),
            elements: Vec::new(),
            elsewhere: None,
            is_deadline: false,
            level: Cell::new(0),
            known: Narrowing::default(),
        }
    }

    fn report(&self, diagnostic: Diagnostic) {
        self.scope.report(diagnostic);
    }

    pub(super) fn type_name(&self, ty: &Type) -> String {
        Printer::new(self.system).ty(ty)
    }

    /// Resolves a condition. Returns `None` after reporting an error.
    pub(super) fn condition(&self, expr: &ConditionDecl) -> Option<Expr> {
        match expr {
            ConditionDecl::Operand(operand) => self.truth(operand),
            ConditionDecl::Compare(op, at, left, right) => self.comparison(*op, *at, left, right),
            ConditionDecl::Is(path, some) => self.is(path, *some),
            ConditionDecl::In(subject, at, states) => self.is_in(subject.as_ref(), *at, states),
            ConditionDecl::Exists(at, exists) => match self.row {
                Some(_) => Some(Expr::Exists(Root::Row, *exists)),
                None => self.out_of_place(*at, if *exists { "present" } else { "absent" }),
            },
            ConditionDecl::Gone(at) if self.step.is_none() => {
                self.outside_steps("basis", *at);
                None
            }
            ConditionDecl::Gone(_) => Some(Expr::Gone),
            ConditionDecl::Elsewhere(at) => match self.elsewhere {
                Some(states) => Some(Expr::In(Root::Row, states.clone())),
                None => self.out_of_place(*at, "elsewhere"),
            },
            ConditionDecl::Not(inner) => Some(Expr::Not(Box::new(self.condition(inner)?))),
            ConditionDecl::NotBeforeComparison(at, inner) => {
                let comparison = self.condition(inner)?;
                self.refuse_negated_number(*at, inner);
                Some(Expr::Not(Box::new(comparison)))
            }
            ConditionDecl::All(parts) => self.sequence(parts, true).map(build::all),
            ConditionDecl::Any(parts) => self.sequence(parts, false).map(build::any),
            ConditionDecl::Implies(premise, conclusion) => {
                let premise = self.condition(premise);
                let mut after = self.clone();
                after.known.learn(premise.as_ref(), true);
                let conclusion = after.condition(conclusion)?;
                Some(Expr::Implies(Box::new(premise?), Box::new(conclusion)))
            }
            ConditionDecl::Quantified(quantifier, body) => self.quantified(quantifier, body),
            ConditionDecl::Member(value, at, list) => self.member(value, *at, list),
            ConditionDecl::Skipped => None,
        }
    }

    /// Refuses `!a == b` for numbers, where Rust inverts the bits of `a`.
    fn refuse_negated_number(&self, at: SpanId, comparison: &ConditionDecl) {
        let ConditionDecl::Compare(operator, _, left, right) = comparison else { return };
        let is_number = match left {
            Operand::Path(path) => self.is_value(path) && self.path(path).is_some_and(|it| self.is_number(&it.0.ty)),
            Operand::Compound(_) => self.scope.quietly(|| self.is_number_in_some_case(left)),
            _ => numbers::is_computed(left) || matches!(left, Operand::Literal(_, LiteralDecl::Int(_))),
        };
        if is_number {
            let help = format!(
                "write `!({left} {} {right})` to negate the comparison, or `(!{})` to invert the bits",
                operator.symbol(),
                left
            );
            self.scope.report_two_readings(at, format!("in Rust, this `!` would invert the bits of `{left}`"), help);
        }
    }

    fn is_number_in_some_case(&self, operand: &Operand) -> bool {
        let cases = Cases {
            resolve: &|local, plain| Some(local.number(&plain[0]).is_some()),
            join: &|_, _, _, [a, b]| Some(a || b),
        };
        matches!(self.by_cases(vec![operand.clone()], &cases), Some(Joined::Result(true)))
    }

    /// Returns a printer for the expressions of this scope.
    fn printer(&self) -> Printer<'_> {
        let mut printer = Printer::new(self.system).with_inputs(self.inputs.map_or(&[], |inputs| inputs.fields));
        if let Some(entity) = self.row.or(self.step) {
            printer = printer.on(entity);
        }
        let printer = self.bound.iter().fold(printer, |printer, (_, entity)| printer.bind(*entity).1);
        self.elements.iter().fold(printer, |printer, element| printer.bind_element(Some(&element.ty)))
    }

    fn out_of_place<T>(&self, at: SpanId, word: &str) -> Option<T> {
        let message = format!("`{word}` tests the row that a command addresses, and there is none here");
        self.report(Diagnostic::new(Code::Syntax, at, message).help("it belongs into the guard of an outcome"));
        None
    }

    /// Resolves the parts of a chain. Each part is analysed under the assumption that the parts before it are `truth`.
    fn sequence(&self, parts: &[ConditionDecl], truth: bool) -> Option<Vec<Expr>> {
        let mut local = self.clone();
        let read = |part| {
            let condition = local.condition(part);
            local.known.learn(condition.as_ref(), truth);
            condition
        };
        // Report the errors of all parts before giving up.
        let conditions: Vec<Option<Expr>> = parts.iter().map(read).collect();
        conditions.into_iter().collect()
    }

    fn boolean(&self, operand: &Operand) -> Option<Expr> {
        match operand {
            Operand::Literal(_, LiteralDecl::Bool(value)) => Some(Expr::Literal(Literal::Bool(*value))),
            Operand::Aggregate(rows) => self.unique(rows),
            Operand::Literal(..)
            | Operand::Arithmetic(_)
            | Operand::Conversion(..)
            | Operand::Limited(_)
            | Operand::Calendar(_)
            | Operand::Compound(_)
            | Operand::Record(_) => self.not_a_condition(operand.location()),
            Operand::Path(path) => {
                let typed = self.present_path(path)?;
                if typed.ty == Type::Bool { Some(Expr::Path(typed.path)) } else { self.not_a_condition(typed.at) }
            }
        }
    }

    fn not_a_condition<T>(&self, at: SpanId) -> Option<T> {
        let problem = Diagnostic::new(Code::TypeMismatch, at, "this is a value, not a condition");
        self.report(problem.help("compare it: `... == ...`, or ask `... is some`"));
        None
    }

    /// Resolves `path is some` and `Entity[key] is some`.
    fn is(&self, path: &PathDecl, some: bool) -> Option<Expr> {
        if let ([_], Some(_)) = (path.names.as_slice(), &path.key) {
            return Some(Expr::Exists(self.root(path)?.0, some));
        }
        if let (Some(_), Some(side)) = (self.step, path.bare())
            && matches!(side.as_str(), "before" | "after")
        {
            if self.known.step_may_lack_row {
                return Some(Expr::Exists(self.root(path)?.0, some));
            }
            let problem =
                Diagnostic::new(Code::TypeMismatch, side.at, format!("`{side}` is never absent in this rule"));
            self.report(problem.help("write `every step of` to cover creations, deletions and steps without a row"));
            return None;
        }
        if let Some(row) = path.bare()
            && self.bound.iter().any(|(name, _)| name.text == row.text)
        {
            let problem = Diagnostic::new(Code::TypeMismatch, row.at, "this row is never absent");
            self.report(problem.help(if some { "remove the test" } else { crate::parse::INSTEAD_OF_DELETED }));
            return None;
        }

        let (typed, optional) = self.path(path)?;
        if !optional {
            let message = format!("`{path}` is never absent");
            self.report(Diagnostic::new(Code::TypeMismatch, typed.at, message).help("remove the test"));
            return None;
        }
        Some(Expr::Is(typed.path, some))
    }

    fn is_in(&self, subject: Option<&PathDecl>, at: SpanId, states: &[Name]) -> Option<Expr> {
        let (root, entity) = match subject {
            Some(row) => self.root(row)?,
            None => (Root::Row, self.row.or_else(|| self.out_of_place(at, "in"))?),
        };
        let declared = &self.members.entity(entity).states;
        declared.several(states, self.scope).map(|states| Expr::In(root, states))
    }
}
