//! Writes the Horn clauses for the predicate `reached`, which has the variables of a row as its arguments.

use super::{RowPart, RowTuple};
use crate::encoding::{and, between, has_value, integer, or};
use crate::guesses::terms::{ROW, compare, element, over, sought_element};
use selvedge_spec::internal::entered_state;
use selvedge_spec::internal::places::{number, sort_of};
use selvedge_spec::ir::{
    Arithmetic, Command, Comparison, Effect, Expr, FieldId, ListEdit, ListQuery, Literal, Outcome, Path, Root, Slot,
    Step, ValueExpr,
};
use std::collections::BTreeMap;

/// Spacer needs linear arithmetic, so a product of two variables is known only if one is at most this.
const MAX_SMALL_FACTOR: usize = 4;

/// Without these, Z3 would answer for a predicate with other arguments.
const SETTINGS: &str = "(set-option :fp.xform.slice false)\n(set-option :fp.xform.inline_linear false)\n\
                        (set-option :fp.xform.inline_eager false)\n(set-logic HORN)\n";

impl RowTuple<'_> {
    /// Returns a script that can be satisfied if every reachable row satisfies a goal, given that it satisfies the `known`
    /// conditions.
    pub fn script(&self, known: &[Expr], goal: &Expr) -> String {
        let mut text = format!("{SETTINGS}(declare-fun reached ({}) Bool)\n", "Int ".repeat(self.variables.len()));
        for (_, command) in self.system.commands_on(self.entity) {
            for (index, outcome) in command.outcomes.iter().enumerate() {
                if !matches!(outcome.effect, Effect::Delete | Effect::Keep | Effect::Reject { .. }) {
                    let mut clause = HornClause::new(self, Some(command), !outcome.effect.creates(), known);
                    let head = clause.step(&command.outcomes[..index], outcome);
                    text += &clause.with_head(&head);
                }
            }
        }

        let mut clause = HornClause::new(self, None, true, known);
        let holds = clause.condition(goal);
        clause.body.push(has_value(holds, false));
        text + &clause.with_head("false")
    }
}

/// One clause in the making.
struct HornClause<'t> {
    tuple: &'t RowTuple<'t>,
    command: Option<&'t Command>,
    has_row: bool,
    /// The variables for the inputs, and for all that has no encoding.
    unknowns: BTreeMap<Expr, String>,
    body: Vec<String>,
}

impl<'t> HornClause<'t> {
    fn new(tuple: &'t RowTuple<'t>, command: Option<&'t Command>, has_row: bool, known: &[Expr]) -> Self {
        let mut clause = Self { tuple, command: None, has_row, unknowns: BTreeMap::new(), body: Vec::new() };
        if has_row {
            clause.body.push(format!("(reached {})", clause.variables().join(" ")));
            for (name, variable) in clause.variables().iter().zip(&tuple.variables) {
                clause.body.push(between(name, variable.range));
            }
            for condition in known {
                let formula = clause.condition(condition);
                clause.body.push(formula);
            }
        }
        Self { command, ..clause }
    }

    fn variables(&self) -> Vec<String> {
        (0..self.tuple.variables.len()).map(|index| format!("v{index}")).collect()
    }

    fn with_head(self, head: &str) -> String {
        let variables = self.variables();
        let names: Vec<_> =
            variables.iter().chain(self.unknowns.values()).map(|name| format!("({name} Int)")).collect();
        format!("(assert (forall ({}) (=> {} {head})))\n", names.join(" "), and(&self.body))
    }

    /// Demands that an outcome answers, and returns the head for the row after it.
    fn step(&mut self, above: &[Outcome], outcome: &Outcome) -> String {
        let guards = above.iter().map(|above| (above, false)).chain([(outcome, true)]);
        for (guard, value) in guards.filter_map(|(outcome, value)| Some((outcome.guard.as_ref()?, value))) {
            let formula = self.condition(guard);
            self.body.push(has_value(formula, value));
        }

        let parts = self.tuple.variables.iter().map(|variable| variable.part);
        let after: Vec<_> =
            parts.zip(self.variables()).map(|(part, before)| self.after(outcome, part, before)).collect();
        format!("(reached {})", after.join(" "))
    }

    fn after(&mut self, outcome: &Outcome, part: RowPart, before: String) -> String {
        let (RowPart::Value(field) | RowPart::Presence(field) | RowPart::Length(field) | RowPart::Sum(field)) = part
        else {
            let entered = entered_state(self.tuple.system.entity(self.tuple.entity), &outcome.effect);
            return entered.map_or(before, |state| state.0.to_string());
        };
        let Some(set) = outcome.sets.iter().rfind(|set| set.field == field) else {
            return if self.has_row && !outcome.clears.contains(&field) { before } else { integer(0) };
        };

        match (part, &set.value) {
            (RowPart::Presence(_), ValueExpr::Absent) => integer(0),
            (RowPart::Presence(_), ValueExpr::Path(path)) => self.as_bit(&Expr::Is(path.clone(), true)),
            (RowPart::Presence(_), _) => integer(1),
            (RowPart::Value(_), value) => self.value(value),
            (_, list) => self.list(list, part),
        }
    }

    fn value(&mut self, value: &ValueExpr) -> String {
        match as_expr(value) {
            Some(condition) if condition.is_condition() => self.as_bit(&condition),
            Some(number) => self.number(&number),
            None => self.any_number(),
        }
    }

    /// Returns the length or the sum of a list.
    fn list(&mut self, list: &ValueExpr, part: RowPart) -> String {
        let is_length = matches!(part, RowPart::Length(_));
        match list {
            ValueExpr::Literal(Literal::List(items)) if items.is_empty() => integer(0),
            ValueExpr::Path(path) => {
                let query = if is_length { ListQuery::Count } else { ListQuery::Sum(element(0)) };
                self.number(&over(query, path, Expr::All(Vec::new())))
            }
            ValueExpr::List(base, edits) => {
                let mut total = self.list(base, part);
                for (index, (edit, item)) in edits.iter().enumerate() {
                    let amount = if is_length { integer(1) } else { self.value(item) };
                    let is_there = match (&**base, as_expr(item)) {
                        (ValueExpr::Path(path), Some(item)) if index == 0 => self.condition(&contains(path, &item)),
                        _ => format!("(= 1 {})", self.any_number()),
                    };
                    total = match edit {
                        ListEdit::Append => format!("(+ {total} {amount})"),
                        ListEdit::Insert => format!("(+ {total} (ite {is_there} 0 {amount}))"),
                        ListEdit::Remove => format!("(- {total} (ite {is_there} {amount} 0))"),
                    };
                }
                total
            }
            _ => self.any_number(),
        }
    }

    /// A guard reads the row as `self`, and a rule as its first variable.
    fn is_row(&self, root: &Root) -> bool {
        *root == if self.command.is_some() { Root::Row } else { ROW }
    }

    /// Returns the variable for a part of the field that a path names.
    fn variable(&self, path: &Path, part: fn(FieldId) -> RowPart) -> Option<String> {
        let [Step::Slot(Slot::Field(field))] = path.steps[..] else { return None };
        let index = self.tuple.index_of(part(field))?;
        if self.is_row(&path.root) { Some(format!("v{index}")) } else { None }
    }

    fn condition(&mut self, condition: &Expr) -> String {
        match condition {
            Expr::All(parts) => and(&parts.iter().map(|part| self.condition(part)).collect::<Vec<_>>()),
            Expr::Any(parts) => or(&parts.iter().map(|part| self.condition(part)).collect::<Vec<_>>()),
            Expr::Not(inner) => has_value(self.condition(inner), false),
            Expr::Implies(premise, conclusion) => {
                format!("(=> {} {})", self.condition(premise), self.condition(conclusion))
            }
            Expr::Exists(root, exists) if self.is_row(root) => (self.has_row == *exists).to_string(),
            Expr::In(root, states) if self.is_row(root) => {
                let cases: Vec<_> = states.iter().map(|state| format!("(= v0 {})", state.0)).collect();
                and(&[self.has_row.to_string(), or(&cases)])
            }
            Expr::Is(path, false) => has_value(self.condition(&Expr::Is(path.clone(), true)), false),
            Expr::Is(path, true) if self.input(path).is_some_and(|input| !input.optional) => and(&[]),
            Expr::Compare(order, left, right) => {
                let operator = match order {
                    Comparison::Eq => "=",
                    Comparison::Ne => "distinct",
                    order => order.symbol(),
                };
                format!("({operator} {} {})", self.number(left), self.number(right))
            }
            _ if let Some((list, value)) = sought_element(condition) => {
                // The first element is one of the elements, and an empty list has none.
                let [holds, is_there] = [condition, &contains(list, value)].map(|part| self.unknown(part));
                let length = self.number(&over(ListQuery::Count, list, Expr::All(Vec::new())));
                format!("(and (= 1 {holds}) (= 1 {is_there}) (> {length} 0))")
            }
            other => format!("(= 1 {})", self.number(other)),
        }
    }

    fn as_bit(&mut self, condition: &Expr) -> String {
        format!("(ite {} 1 0)", self.condition(condition))
    }

    fn number(&mut self, operand: &Expr) -> String {
        let known = match operand {
            Expr::Literal(literal) => number(&literal.into()).map(integer),
            Expr::Path(path) => self.variable(path, RowPart::Value),
            Expr::Is(path, true) => self.variable(path, RowPart::Presence),
            Expr::Convert(_, inner) => Some(self.number(inner)),
            Expr::Arithmetic(operation, left, right) => self.computed(operand, *operation, [left, right]),
            Expr::Elements(elements) if elements.condition == Expr::All(Vec::new()) => match &elements.query {
                ListQuery::Count => self.variable(&elements.list, RowPart::Length),
                ListQuery::Sum(_) => self.variable(&elements.list, RowPart::Sum),
                _ => None,
            },
            _ => None,
        };
        known.unwrap_or_else(|| self.unknown(operand))
    }

    fn computed(&mut self, whole: &Expr, operation: Arithmetic, operands: [&Expr; 2]) -> Option<String> {
        let [is_left_constant, is_right_constant] = operands.map(is_constant);
        let [left, right] = operands.map(|operand| self.number(operand));
        Some(match operation {
            Arithmetic::Min => format!("(ite (< {left} {right}) {left} {right})"),
            Arithmetic::Max => format!("(ite (> {left} {right}) {left} {right})"),
            Arithmetic::Div | Arithmetic::Rem if !is_right_constant => return None,
            Arithmetic::Div => format!("(div {left} {right})"),
            Arithmetic::Rem => format!("(mod {left} {right})"),
            Arithmetic::Mul if !is_left_constant && !is_right_constant => {
                let mut product = self.unknown(whole);
                for factor in 0..=MAX_SMALL_FACTOR {
                    for (small, other) in [(&left, &right), (&right, &left)] {
                        product = format!("(ite (= {small} {factor}) (* {factor} {other}) {product})");
                    }
                }
                product
            }
            Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul => format!("({} {left} {right})", operation.symbol()),
        })
    }

    fn input(&self, path: &Path) -> Option<&'t selvedge_spec::ir::Field> {
        let (Root::Input, [Step::Input(index)]) = (&path.root, &path.steps[..]) else { return None };
        self.command?.inputs.get(*index)
    }

    /// Returns the same variable wherever an expression stands in the clause.
    fn unknown(&mut self, expr: &Expr) -> String {
        if let Some(name) = self.unknowns.get(expr) {
            return name.clone();
        }

        let name = format!("u{}", self.unknowns.len());
        self.unknowns.insert(expr.clone(), name.clone());
        if let Expr::Path(path) = expr
            && let Some(input) = self.input(path)
        {
            self.body.push(between(&name, sort_of(self.tuple.system, &input.ty).1));
        }
        name
    }

    fn any_number(&mut self) -> String {
        // No expression of a declaration reads such a variable.
        let root = Root::Bound(usize::MAX - self.unknowns.len());
        self.unknown(&Expr::Exists(root, true))
    }
}

fn is_constant(number: &Expr) -> bool {
    !number.contains(|part| !matches!(part, Expr::Literal(_) | Expr::Arithmetic(..) | Expr::Convert(..)))
}

fn as_expr(value: &ValueExpr) -> Option<Expr> {
    match value {
        ValueExpr::Literal(literal) => Some(Expr::Literal(literal.clone())),
        ValueExpr::Path(path) => Some(Expr::Path(path.clone())),
        ValueExpr::Number(number) => Some((**number).clone()),
        ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::Absent => None,
    }
}

fn contains(list: &Path, value: &Expr) -> Expr {
    over(ListQuery::Some, list, compare(Comparison::Eq, &Expr::Path(element(0)), value))
}
