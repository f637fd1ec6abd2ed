//! Formats conditions with the minimal number of parentheses.

use super::{Printer, bound_name};
use crate::ir::{
    Arithmetic, Due, EntityId, Expr, Literal, Path, Root, Rows, RuleBody, RunBody, StateId, StepBody, Time,
};
use crate::storage::key_parts;
use std::collections::BTreeSet;

/// Operator precedence. An operand with lower precedence needs parentheses.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Tightness {
    /// A quantifier. Its body extends as far to the right as possible.
    Open,
    Implies,
    Any,
    All,
    /// A comparison. Comparisons cannot be chained.
    Test,
    /// `a & b`
    Bits,
    /// `a + b`
    Sum,
    /// `a * b`
    Product,
    Not,
    Atom,
}

impl Printer<'_> {
    /// Formats a condition as declared.
    #[must_use]
    pub fn expr(&self, expr: &Expr) -> String {
        match expr {
            _ if let Some(part) = key_parts::key_part(expr) => self.expr(part),
            _ if let Some(records) = expr.as_record_comparison() => {
                format!("{} {} {}", self.path(&records.left), records.comparison.symbol(), self.path(&records.right))
            }
            Expr::Literal(literal) => self.literal(literal),
            Expr::Path(path) => self.path(path),
            Expr::Compare(comparison, left, right) => {
                let [left, right] = [left, right].map(|side| self.inside(side, Tightness::Sum));
                format!("{left} {} {right}", comparison.symbol())
            }
            Expr::Is(path, true) => format!("{} is some", self.path(path)),
            Expr::Is(path, false) => format!("{} is none", self.path(path)),
            Expr::In(root, states) => {
                let row = self.root(root);
                format!("{} in {}", if row.is_empty() { "state" } else { &row }, self.state_set(root, states))
            }
            Expr::Position(depth) => self.index_name(*depth),
            Expr::Gone => "basis is gone".into(),
            Expr::Exists(Root::Row, true) => "present".into(),
            Expr::Exists(Root::Row, false) => "absent".into(),
            Expr::Exists(root, true) => format!("{} is some", self.root(root)),
            Expr::Exists(root, false) => format!("{} is none", self.root(root)),
            Expr::Not(inner) => format!("!{}", self.inside(inner, Tightness::Not)),
            Expr::All(parts) => self.joined(parts, " && ", "true", Tightness::All),
            Expr::Any(parts) => self.joined(parts, " || ", "false", Tightness::Any),
            Expr::Implies(premise, conclusion) => {
                let premise = self.inside(premise, Tightness::Any);
                // `implies` cannot be chained, but a quantifier extends to the end anyway.
                let is_open = matches!(**conclusion, Expr::Quantified { .. });
                let least = if is_open { Tightness::Open } else { Tightness::Any };
                format!("{premise} implies {}", self.inside(conclusion, least))
            }
            Expr::Quantified { all, entity, body } => self.quantified(*all, *entity, body),
            Expr::Elements(elements) => self.elements(elements),
            Expr::Count(rows) => self.over("count", None, rows),
            Expr::Sum(path, rows) => self.over("sum", Some(path), rows),
            Expr::Unique(path, rows) => self.over("unique", Some(path), rows),
            Expr::Arithmetic(operator, left, right) => self.arithmetic(*operator, left, right),
            Expr::Record(id, fields) => {
                self.record_value(*id, fields.iter().map(|field| field.as_ref().map(|field| self.expr(field))))
            }
            Expr::Time(Time::Now) => "now".into(),
            Expr::Time(Time::Millis(inner) | Time::Instant(inner)) => self.expr(inner),
            Expr::Time(Time::Months(anchor, count)) => format!("months({}, {})", self.expr(anchor), self.expr(count)),
            Expr::Time(Time::Next(anchor, period)) => format!("next({}, {})", self.expr(anchor), self.expr(period)),
            Expr::Convert(ty, inner) => {
                let name = ty.map_or("Int", |id| self.system.type_def(id).name.as_str());
                format!("{name}({})", self.expr(inner))
            }
        }
    }

    fn arithmetic(&self, operator: Arithmetic, left: &Expr, right: &Expr) -> String {
        let (own, next) = match operator {
            Arithmetic::Min | Arithmetic::Max => {
                return format!("{}({}, {})", operator.symbol(), self.expr(left), self.expr(right));
            }
            Arithmetic::Bits(..) => (Tightness::Product, Tightness::Product),
            Arithmetic::Add | Arithmetic::Sub => (Tightness::Sum, Tightness::Product),
            Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem => (Tightness::Product, Tightness::Not),
        };
        // The analysis wraps each divisor that is no constant in `max(divisor, 1)`.
        let right = match (operator, right) {
            (Arithmetic::Div | Arithmetic::Rem, Expr::Arithmetic(Arithmetic::Max, divisor, one))
                if !self.shows_least_divisor && **one == Expr::Literal(Literal::Int(1)) =>
            {
                divisor
            }
            _ => right,
        };
        if self.names_rounding(operator, left) {
            let method = if operator == Arithmetic::Div { "div_euclid" } else { "rem_euclid" };
            let receiver = self.inside(left, Tightness::Atom);
            let receiver = if receiver.starts_with('-') { format!("({receiver})") } else { receiver };
            return format!("{receiver}.{method}({})", self.expr(right));
        }
        format!("{} {} {}", self.inside(left, own), operator.symbol(), self.inside(right, next))
    }

    fn names_rounding(&self, operator: Arithmetic, left: &Expr) -> bool {
        let divides = matches!(operator, Arithmetic::Div | Arithmetic::Rem);
        divides && !self.omits_rounding && self.may_be_negative(left, &|_, low| low)
    }

    /// Formats a guard. An outcome without one has `otherwise`.
    #[must_use]
    pub fn guard(&self, guard: Option<&Expr>) -> String {
        guard.map_or_else(|| "otherwise".into(), |guard| self.expr(guard))
    }

    /// Formats the origin of a command's inputs, if it has one: `from Charged` or `reads claim`.
    #[must_use]
    pub fn sender(&self, command: &crate::ir::Command) -> Option<String> {
        let inputs: Vec<_> = command.reads.iter().map(|(input, _)| command.inputs[*input].name.as_str()).collect();
        let reads = (!inputs.is_empty()).then(|| format!("reads {}", inputs.join(", ")));
        command.from.as_ref().map(|from| format!("from {}", from.name)).or(reads)
    }

    /// Formats a timer: `due self.expires when self in {Pending}`.
    #[must_use]
    pub fn due(&self, due: &Due) -> String {
        match &due.condition {
            Expr::All(parts) if parts.is_empty() => format!("due {}", self.expr(&due.instant)),
            condition => format!("due {} when {}", self.expr(&due.instant), self.expr(condition)),
        }
    }

    /// Formats the condition of a rule: `step of LoomAgent: after.check is some`, `every outcome`.
    #[must_use]
    pub fn rule(&self, body: &RuleBody) -> String {
        match body {
            RuleBody::World(expr) => self.expr(expr),
            RuleBody::Step(body) => self.step_rule(body),
            RuleBody::Run(body) => self.run_rule(body),
            RuleBody::EveryOutcome => "every outcome".into(),
            RuleBody::EveryMove => "every move".into(),
            RuleBody::EveryState => "every state".into(),
        }
    }

    /// `step of LoomAgent by ObserveRun.finished: input.phase == Failed`
    fn step_rule(&self, body: &StepBody) -> String {
        let mut printer = self.clone().on(body.entity);
        let mut by = String::new();
        if let Some(command) = body.command.map(|id| self.system.command(id)) {
            printer = printer.in_command(command);
            by = format!(" by {}", command.name);
            if let Some(outcome) = body.outcome {
                by = format!("{by}.{}", command.outcome(outcome).name);
            }
        }

        let every = if body.covers_absent { "every " } else { "" };
        let condition = body.written_condition();
        format!("{every}step of {}{by}: {}", self.system.entity(body.entity).name, printer.expr(condition))
    }

    /// `all a in LoomAgent: a in {Pending} leads to a in {Running, Refused}`
    fn run_rule(&self, body: &RunBody) -> String {
        let mut printer = self.clone();
        let mut of = String::new();
        if let Some(entity) = body.entity {
            of = format!("all {} in {}: ", bound_name(printer.bound.len()), self.system.entity(entity).name);
            printer.bound.push(entity);
        }
        let closed = |condition| printer.inside(condition, Tightness::Implies);
        let nested = body.nested.iter().map(|nested| match &nested.trigger {
            Some(trigger) => format!("({} leads to {})", closed(trigger), closed(&nested.condition)),
            None => closed(&nested.condition),
        });
        let mut text = printer.expr(&body.goal) + if body.forever { " forever" } else { "" };
        for (index, premise) in body.premise.iter().map(closed).chain(nested).rev().enumerate() {
            text =
                if index == 0 { format!("{premise} leads to {text}") } else { format!("{premise} leads to ({text})") };
        }
        of + &text
    }

    /// Formats the fairness assumptions of a rule: `fair RecordCheck, strongly fair ObserveRun.completed`.
    #[must_use]
    pub fn fairness(&self, body: &RunBody) -> String {
        let fair = body.fair.iter().map(|fair| {
            let commands = fair.commands().map(|(command, outcome)| {
                let command = self.system.command(command);
                outcome.map_or(command.name.text.clone(), |id| format!("{}.{}", command.name, command.outcome(id).name))
            });
            let (strongly, rows) =
                (if fair.strong { "strongly " } else { "" }, if fair.any_row { " on any row" } else { "" });
            format!("{strongly}fair {}{rows}", commands.collect::<Vec<_>>().join(" || "))
        });
        fair.collect::<Vec<_>>().join(", ")
    }

    fn quantified(&self, all: bool, entity: EntityId, body: &Expr) -> String {
        let word = if all { "all" } else { "some" };
        let (row, inner) = self.bind(entity);
        format!("{word} {row} in {}: {}", self.system.entity(entity).name, inner.expr(body))
    }

    /// Binds another row. Returns its name and the printer for the inner scope.
    pub(crate) fn bind(&self, entity: EntityId) -> (String, Self) {
        let row = bound_name(self.bound.len());
        let mut inner = self.clone();
        inner.bound.push(entity);
        (row, inner)
    }

    /// `count(a in Door: ...)`, `sum(a.width for a in Door)`. A condition that is always true is omitted.
    fn over(&self, word: &str, path: Option<&Path>, rows: &Rows) -> String {
        let (row, inner) = self.bind(rows.entity);
        let of = path.map_or(String::new(), |path| format!("{} for ", inner.path(path)));
        let condition = match &*rows.condition {
            Expr::All(parts) if parts.is_empty() => String::new(),
            condition => format!(": {}", inner.expr(condition)),
        };
        format!("{word}({of}{row} in {}{condition})", self.system.entity(rows.entity).name)
    }

    fn state_set(&self, root: &Root, states: &BTreeSet<StateId>) -> String {
        let entity = self.entity_at(root);
        let name = |id: &StateId| match entity {
            Some(entity) => self.system.entity(entity).state(*id).name.text.clone(),
            None => format!("#{}", id.0),
        };
        let names: Vec<_> = states.iter().map(name).collect();
        let needs_no_braces = names.len() == 1 || (self.system.is_machine() && !names.is_empty());
        if self.is_idiomatic && needs_no_braces { names.join(" | ") } else { format!("{{{}}}", names.join(", ")) }
    }

    /// Formats a chain. A chain of one part is that part; an empty chain is its neutral element.
    fn joined(&self, parts: &[Expr], between: &str, empty: &str, own: Tightness) -> String {
        match parts {
            [] => empty.into(),
            [only] => self.expr(only),
            _ => {
                let inside = |part| self.inside_chain(part, own);
                parts.iter().map(inside).collect::<Vec<_>>().join(between)
            }
        }
    }

    /// Formats a part of a chain. A nested chain of the same kind keeps its parentheses, as declared.
    fn inside_chain(&self, part: &Expr, own: Tightness) -> String {
        let text = self.expr(part);
        if self.tightness(part) > own { text } else { format!("({text})") }
    }

    fn inside(&self, expr: &Expr, least: Tightness) -> String {
        let text = self.expr(expr);
        if self.tightness(expr) >= least { text } else { format!("({text})") }
    }

    fn tightness(&self, expr: &Expr) -> Tightness {
        match expr {
            _ if expr.as_record_comparison().is_some() || key_parts::key_part(expr).is_some() => Tightness::Test,
            Expr::Elements(elements) if elements.is_number() || self.reads_own_position(elements) => Tightness::Atom,
            Expr::Elements(elements) if self.sought_value(elements).is_some() => Tightness::Test,
            Expr::Quantified { .. } | Expr::Elements(_) => Tightness::Open,
            Expr::Implies(..) => Tightness::Implies,
            Expr::All(parts) | Expr::Any(parts) if parts.is_empty() => Tightness::Atom,
            Expr::All(parts) | Expr::Any(parts) if parts.len() == 1 => self.tightness(&parts[0]),
            Expr::Any(_) => Tightness::Any,
            Expr::All(_) => Tightness::All,
            Expr::Compare(..) | Expr::Is(..) | Expr::In(..) => Tightness::Test,
            Expr::Exists(root, _) if *root != Root::Row => Tightness::Test,
            Expr::Arithmetic(operator, left, _) if self.names_rounding(*operator, left) => Tightness::Atom,
            Expr::Arithmetic(Arithmetic::Add | Arithmetic::Sub, ..) => Tightness::Sum,
            Expr::Arithmetic(Arithmetic::Mul | Arithmetic::Div | Arithmetic::Rem, ..) => Tightness::Product,
            Expr::Arithmetic(Arithmetic::Bits(..), ..) => Tightness::Bits,
            Expr::Not(_) => Tightness::Not,
            Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Time(_)
            | Expr::Record(..)
            | Expr::Literal(_)
            | Expr::Path(_)
            | Expr::Exists(..)
            | Expr::Position(_)
            | Expr::Gone
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Unique(..) => Tightness::Atom,
        }
    }
}
