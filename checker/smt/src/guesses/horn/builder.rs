//! Translates the conditions and the values of one clause.
//!
//! A Horn clause says: if a reachable row satisfies the *body* (the guards), then the *head* (the row after the step)
//! is reachable. The row is a tuple of integer variables. An input, or anything without an encoding, becomes a further
//! variable, an *unknown*. The clauses only suggest invariants, so they may be imprecise.
//!
//! For a step, call `select` and then `answer`, and finish with `with_head` or `into_goal`.

use super::{Formula, HornClause, Number, RowFacts, RowPart, RowTuple};
use crate::encoding::element_exprs::limit_of_elements;
use crate::guesses::terms::{ROW, column, compare, element, over, sought_element};
use selvedge_spec::internal::entered_state;
use selvedge_spec::internal::places::{number, sort_of};
use selvedge_spec::ir::{
    Arithmetic, Change, Command, Comparison, Expr, FieldId, ListEdit, ListQuery, Literal, Outcome, Path, Root, Slot,
    Step, Target, ValueExpr,
};
use std::collections::BTreeMap;

const ZERO: Number = Number::Constant(0);
const ONE: Number = Number::Constant(1);

/// The index of the variable for the state of the row.
const STATE: usize = 0;

/// One clause in the making.
#[derive(Clone)]
pub(super) struct ClauseBuilder<'t> {
    tuple: &'t RowTuple<'t>,
    command: Option<&'t Command>,
    /// The root by which expressions read the row. It is `ROW` until `select` or `condition_on_step` changes it.
    root: Root,
    /// False if the step creates the row.
    has_row: bool,
    facts: &'t RowFacts,
    /// The row that a rule about the step reads as `after`. `condition_on_step` sets it.
    after: Vec<Number>,
    /// The unknown for each expression that has one.
    unknowns: BTreeMap<Expr, Number>,
    /// The number of variables so far: those of the row, and the unknowns.
    variable_count: usize,
    /// The ranges and the assumed facts of the row.
    known: Vec<Formula>,
    body: Vec<Formula>,
}

impl<'t> ClauseBuilder<'t> {
    pub(super) fn new(
        tuple: &'t RowTuple<'t>,
        command: Option<&'t Command>,
        has_row: bool,
        facts: &'t RowFacts,
    ) -> Self {
        let mut clause = Self {
            tuple,
            command: None,
            root: ROW,
            has_row,
            facts,
            after: Vec::new(),
            unknowns: BTreeMap::new(),
            variable_count: tuple.variables.len(),
            known: Vec::new(),
            body: Vec::new(),
        };
        if has_row {
            clause.assume_facts();
        }
        Self { command, ..clause }
    }

    /// Adds to `known` the range of each variable, the laws of the sums of lists, and the given facts.
    fn assume_facts(&mut self) {
        let tuple = self.tuple;
        let facts = self.facts;
        for (index, variable) in tuple.variables.iter().enumerate() {
            self.known.push(Number::Variable(index).between(variable.range));
            if let RowPart::Sum(field) = variable.part
                && let Some(length) = tuple.index_of(RowPart::Length(field))
            {
                let [sum, length] = [index, length].map(Number::Variable);
                let limits = facts.limits.iter().filter(|limit| limit.field == field);
                self.known.extend(limits.map(|limit| limit.of_sum(sum.clone(), length.clone())));
                // An empty list has the sum 0.
                let cases = vec![length.compared(Comparison::Gt, 0), sum.compared(Comparison::Eq, 0)];
                self.known.push(Formula::Any(cases));
            }
        }
        for condition in &facts.conditions {
            let formula = self.condition(condition);
            self.known.push(formula);
        }
    }

    pub(super) fn with_head(self, head: Option<Vec<Number>>) -> HornClause {
        let variable_count = self.variable_count;
        HornClause { has_row: self.has_row, variable_count, known: self.known, body: Formula::All(self.body), head }
    }

    /// Returns the clause in which a formula is false. That is the last part of its body.
    pub(super) fn into_goal(mut self, holds: Formula) -> HornClause {
        self.body.push(holds.has_value(false));
        self.with_head(None)
    }

    /// Translates the condition of a rule about steps, which reads the row as `before` and `after`.
    pub(super) fn condition_on_step(&mut self, condition: &Expr, change: &Change<'_>) -> Formula {
        self.after = self.row_after(change);
        self.root = Root::Before;
        self.condition(condition)
    }

    /// Makes the row a target of an `also`, or else the addressed one.
    pub(super) fn select(&mut self, target: Option<&Target>) {
        match target {
            None => self.root = Root::Row,
            Some(Target::One(lookup)) => self.root = Root::Other(lookup.clone().into()),
            Some(Target::Each { condition, .. }) => {
                let is_selected = self.condition(condition);
                self.body.push(is_selected);
            }
        }
    }

    /// Demands that an outcome answers.
    pub(super) fn answer(&mut self, above: &[Outcome], outcome: &Outcome) {
        let guards = above.iter().map(|above| (above, false)).chain([(outcome, true)]);
        for (guard, value) in guards.filter_map(|(outcome, value)| Some((outcome.guard.as_ref()?, value))) {
            let formula = self.condition(guard);
            self.body.push(formula.has_value(value));
        }
    }

    pub(super) fn row_after(&mut self, change: &Change<'_>) -> Vec<Number> {
        let variables = self.tuple.variables.iter().enumerate();
        variables.map(|(index, variable)| self.part_after(change, variable.part, Number::Variable(index))).collect()
    }

    /// Returns the value of one variable after a change. An absent value counts as 0.
    fn part_after(&mut self, change: &Change<'_>, part: RowPart, before: Number) -> Number {
        let (RowPart::Value(field) | RowPart::Presence(field) | RowPart::Length(field) | RowPart::Sum(field)) = part
        else {
            let entered = entered_state(self.tuple.system.entity(self.tuple.entity), change.effect);
            return entered.map_or(before, |state| Number::Constant(state.0 as i128));
        };
        let Some(set) = change.sets.iter().rfind(|set| set.field == field) else {
            return if self.has_row && !change.clears.contains(&field) { before } else { ZERO };
        };

        match (part, &set.value) {
            (_, ValueExpr::Absent) => ZERO,
            (RowPart::Presence(_), ValueExpr::Path(path)) => self.as_bit(&Expr::Is(path.clone(), true)),
            (RowPart::Presence(_), _) => ONE,
            (RowPart::Value(_), ValueExpr::Path(path)) if self.tuple.index_of(RowPart::Presence(field)).is_some() => {
                self.condition(&Expr::Is(path.clone(), true)).choose(self.value(&set.value), ZERO)
            }
            (RowPart::Value(_), value) => self.value(value),
            (_, list) => self.length_or_sum(list, part),
        }
    }

    pub(super) fn value(&mut self, value: &ValueExpr) -> Number {
        match as_expr(value) {
            Some(condition) if condition.is_condition() => self.as_bit(&condition),
            Some(number) => self.number(&number),
            None => self.any_number(),
        }
    }

    /// Returns the length or the sum of a list.
    fn length_or_sum(&mut self, list: &ValueExpr, part: RowPart) -> Number {
        let is_length = matches!(part, RowPart::Length(_));
        match list {
            ValueExpr::Literal(Literal::List(items)) if items.is_empty() => ZERO,
            ValueExpr::Path(path) => {
                let query = if is_length { ListQuery::Count } else { ListQuery::Sum(element(0)) };
                self.number(&over(query, path, Expr::All(Vec::new())))
            }
            ValueExpr::List(base, edits) => {
                let mut total = self.length_or_sum(base, part);
                for (index, (edit, item)) in edits.iter().enumerate() {
                    let amount = if is_length { ONE } else { self.value(item) };
                    // Only the first edit sees the stored list. For a later one, the element may be there or not.
                    let is_there = match (&**base, as_expr(item)) {
                        (ValueExpr::Path(path), Some(item)) if index == 0 => self.condition(&contains(path, &item)),
                        _ => self.any_number().into_flag(),
                    };
                    let (operation, change) = match edit {
                        ListEdit::Append => (Arithmetic::Add, amount),
                        ListEdit::Insert => (Arithmetic::Add, is_there.choose(ZERO, amount)),
                        ListEdit::Remove => (Arithmetic::Sub, is_there.choose(amount, ZERO)),
                    };
                    total = Number::Computed(operation, [total, change].into());
                }
                total
            }
            _ => self.any_number(),
        }
    }

    /// Returns the variable for a part of the field that a path names.
    fn variable(&self, path: &Path, part: fn(FieldId) -> RowPart) -> Option<Number> {
        let [Step::Slot(Slot::Field(field))] = path.steps[..] else { return None };
        self.variable_of(&path.root, self.tuple.index_of(part(field))?)
    }

    /// Returns the variable with an index, or its value after the step; `None` if the root is another row.
    fn variable_of(&self, root: &Root, index: usize) -> Option<Number> {
        match root {
            Root::After => self.after.get(index).cloned(),
            _ => (*root == self.root).then_some(Number::Variable(index)),
        }
    }

    pub(super) fn condition(&mut self, condition: &Expr) -> Formula {
        match condition {
            Expr::All(parts) => Formula::All(parts.iter().map(|part| self.condition(part)).collect()),
            Expr::Any(parts) => Formula::Any(parts.iter().map(|part| self.condition(part)).collect()),
            Expr::Not(inner) => self.condition(inner).has_value(false),
            Expr::Implies(premise, conclusion) => {
                Formula::Any(vec![self.condition(premise).has_value(false), self.condition(conclusion)])
            }
            Expr::Exists(root, exists) if self.variable_of(root, STATE).is_some() => {
                Formula::constant(self.has_row == *exists)
            }
            Expr::In(root, _) if *root == self.root && !self.has_row => Formula::constant(false),
            Expr::In(root, states) if let Some(state) = self.variable_of(root, STATE) => {
                Formula::Any(states.iter().map(|it| state.clone().compared(Comparison::Eq, it.0 as i128)).collect())
            }
            Expr::Is(path, false) => self.condition(&Expr::Is(path.clone(), true)).has_value(false),
            Expr::Is(path, true) if self.is_required(path) => Formula::constant(true),
            Expr::Compare(order, left, right) => {
                Formula::Compare(*order, [self.number(left), self.number(right)].into())
            }
            _ if let Some((list, value)) = sought_element(condition) => {
                // The first element is one of the elements, and an empty list has none.
                let [holds, is_there] = [condition, &contains(list, value)].map(|part| self.unknown(part).into_flag());
                let length = self.number(&over(ListQuery::Count, list, Expr::All(Vec::new())));
                let mut parts = vec![holds, is_there, length.compared(Comparison::Gt, 0)];
                for limit in &self.facts.limits {
                    if *list == column(self.root.clone(), Slot::Field(limit.field)) {
                        parts.push(limit.of_element(self.number(value)));
                    }
                }
                Formula::All(parts)
            }
            // `all e in list: e >= 32` implies `sum >= 32 * length`, and so does a false `some e in list: e < 32`.
            Expr::Elements(elements)
                if let is_all = elements.query == ListQuery::All
                    && let Some((order, limit)) = limit_of_elements(elements, is_all)
                    && let Some(sum) = self.variable(&elements.list, RowPart::Sum)
                    && let Some(length) = self.variable(&elements.list, RowPart::Length) =>
            {
                let total = Number::Computed(Arithmetic::Mul, [Number::Constant(limit), length].into());
                let are_within = self.unknown(condition).into_flag();
                Formula::All(vec![are_within, Formula::Compare(order, [sum, total].into())]).has_value(is_all)
            }
            other => self.number(other).into_flag(),
        }
    }

    fn as_bit(&mut self, condition: &Expr) -> Number {
        self.condition(condition).choose(ONE, ZERO)
    }

    fn number(&mut self, operand: &Expr) -> Number {
        let encoded = match operand {
            Expr::Literal(literal) => number(&literal.into()).map(Number::Constant),
            Expr::Path(path) => self.variable(path, RowPart::Value),
            Expr::Is(path, true) => self.variable(path, RowPart::Presence),
            Expr::Convert(_, inner) => Some(self.number(inner)),
            Expr::Arithmetic(operation, left, right) => {
                Some(Number::Computed(*operation, [self.number(left), self.number(right)].into()))
            }
            Expr::Elements(elements) if elements.condition == Expr::All(Vec::new()) => match &elements.query {
                ListQuery::Count => self.variable(&elements.list, RowPart::Length),
                ListQuery::Sum(_) => self.variable(&elements.list, RowPart::Sum),
                _ => None,
            },
            _ => None,
        };
        encoded.unwrap_or_else(|| self.unknown(operand))
    }

    /// Returns true for an input or a followed field that is not optional.
    fn is_required(&self, path: &Path) -> bool {
        self.input(path).is_some_and(|input| !input.optional)
            || self.variable(path, RowPart::Value).is_some() && self.variable(path, RowPart::Presence).is_none()
    }

    fn input(&self, path: &Path) -> Option<&'t selvedge_spec::ir::Field> {
        let (Root::Input, [Step::Input(index)]) = (&path.root, &path.steps[..]) else { return None };
        self.command?.inputs.get(*index)
    }

    /// Returns the same variable wherever an expression stands in the clause.
    fn unknown(&mut self, expr: &Expr) -> Number {
        if let Some(variable) = self.unknowns.get(expr) {
            return variable.clone();
        }

        let variable = self.any_number();
        self.unknowns.insert(expr.clone(), variable.clone());
        if let Expr::Path(path) = expr
            && let Some(input) = self.input(path)
        {
            self.body.push(variable.clone().between(sort_of(self.tuple.system, &input.ty).1));
        }
        variable
    }

    /// Adds an unknown.
    fn any_number(&mut self) -> Number {
        self.variable_count += 1;
        Number::Variable(self.variable_count - 1)
    }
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
