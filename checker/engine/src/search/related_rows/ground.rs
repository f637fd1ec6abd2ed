//! Grounding: translates expressions of the declaration to terms. Inputs become constants, and a quantifier becomes a
//! chain with one operand for each identity.
//!
//! For example, with the seats 1 and 2, `some s in Seat: s in Free` becomes:
//!
//! ```text
//! Any(If(Exists(1), Column(1, State) == Free, false),
//!     If(Exists(2), Column(2, State) == Free, false))
//! ```
//!
//! In every world, a term must have the value that the interpreter gives the expression, and fail where that fails.
//! Otherwise worlds with different answers could share a cache key. So operands keep their order.

#![deny(clippy::wildcard_enum_match_arm)]

mod paths;

use crate::search::related_rows::identities::{Identities, Identity};
use crate::search::related_rows::terms::narrow;
use crate::search::related_rows::terms::{Combiner, GroundOp, GroundTerm, Terms};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{
    CommandId, Comparison, Elements, EntityId, Expr, ListQuery, Path, Rows, Slot, System, ValueExpr,
};

/// A row that a step may change.
pub(super) struct RowWrite {
    pub(super) identity: Identity,
    /// The condition under which the step changes the row.
    pub(super) when: GroundTerm,
    /// The new results of [`GroundOp::Exists`] and [`GroundOp::Column`]. A later entry overrides an earlier one.
    pub(super) values: Vec<(GroundOp, GroundTerm)>,
    /// The values in the events of an `also`.
    pub(super) sent: Vec<GroundTerm>,
}

/// An identity that a lookup may name.
pub(super) struct LookupTarget {
    pub(super) identity: Identity,
    /// The condition under which the lookup names it.
    pub(super) when: GroundTerm,
}

/// The scope in which expressions are grounded. The methods `with_...` change it while a function runs.
pub(super) struct Grounder<'a> {
    pub(super) system: &'a System,
    pub(super) identities: &'a Identities,
    pub(super) terms: &'a mut Terms,
    input: Option<&'a Input>,
    /// The row that `self`, `before` and `after` name.
    row: Option<Identity>,
    /// The rows that quantifiers bind, outermost first.
    bound: Vec<Identity>,
    /// The number of enclosing expressions that bind an element of a list.
    element_depth: u32,
    /// The changes of the step, while a rule over steps is grounded. Such a rule reads the world after the step.
    writes: Vec<RowWrite>,
}

impl<'a> Grounder<'a> {
    pub(super) fn new(system: &'a System, identities: &'a Identities, terms: &'a mut Terms) -> Self {
        Self {
            system,
            identities,
            terms,
            input: None,
            row: None,
            bound: Vec::new(),
            element_depth: 0,
            writes: Vec::new(),
        }
    }

    /// Runs `ground` in the scope of a command of the bound: with its inputs, and with its row as `self`.
    pub(super) fn with_command<T>(&mut self, sent: &'a (CommandId, Input), ground: impl FnOnce(&mut Self) -> T) -> T {
        self.input = Some(&sent.1);
        self.row = self.identities.addressed(self.system, sent);
        let result = ground(self);
        self.input = None;
        self.row = None;
        result
    }

    /// Runs `ground` with this row as `self`, `before` and `after`.
    pub(super) fn with_row<T>(&mut self, row: Identity, ground: impl FnOnce(&mut Self) -> T) -> T {
        let outer = self.row.replace(row);
        let result = ground(self);
        self.row = outer;
        result
    }

    /// Runs `ground` with this row as that of the innermost quantifier.
    pub(super) fn with_bound<T>(&mut self, row: Identity, ground: impl FnOnce(&mut Self) -> T) -> T {
        self.bound.push(row);
        let result = ground(self);
        self.bound.pop();
        result
    }

    /// Runs `ground` in the world after these changes. Only `self`, `before` and `basis` still name the old row.
    pub(super) fn with_writes<T>(&mut self, writes: Vec<RowWrite>, ground: impl FnOnce(&mut Self) -> T) -> T {
        self.writes = writes;
        let result = ground(self);
        self.writes.clear();
        result
    }

    /// Grounds a condition or an operand.
    ///
    /// There are two ways to ground a path: the term from `path` may have an absent value, and that from `present`
    /// fails in this case.
    pub(super) fn expr(&mut self, expr: &Expr) -> GroundTerm {
        match expr {
            Expr::Literal(literal) => self.terms.value(Some(literal.into())),
            Expr::Path(path) => self.present(path),
            Expr::Position(depth) => self.terms.apply(GroundOp::Position(narrow(*depth)), &[]),
            Expr::Convert(_, inner) => self.expr(inner),
            // `Gone` can be true only for the basis of a command in flight. Where there can be one, `step_rules` does
            // not ground the rule, but takes the whole world as the key.
            Expr::Gone => GroundTerm::FALSE,
            Expr::Time(_) => unreachable!("this search gets no declaration with time"),
            Expr::Is(path, wants_some) => {
                let value = self.path(path);
                let is_some = self.terms.apply(GroundOp::IsSome, &[value]);
                if *wants_some { is_some } else { self.not(is_some) }
            }
            Expr::Exists(root, wants_row) => {
                let exists = self.exists(root);
                if *wants_row { exists } else { self.not(exists) }
            }
            Expr::In(root, states) => {
                let state = self.column(root, Slot::State);
                let tests: Vec<_> = states.iter().map(|wanted| self.equals(state, Value::Variant(wanted.0))).collect();
                self.terms.apply(GroundOp::Any, &tests)
            }
            Expr::Compare(how, left, right) => self.binary(GroundOp::Compare(*how), left, right),
            Expr::Arithmetic(how, left, right) => self.binary(GroundOp::Arithmetic(*how), left, right),
            Expr::Record(_, fields) => {
                let ground = |field: &Option<Expr>| field.as_ref().map_or(GroundTerm::ABSENT, |field| self.expr(field));
                let fields: Vec<_> = fields.iter().map(ground).collect();
                self.terms.apply(GroundOp::Record, &fields)
            }
            Expr::Not(inner) => {
                let inner = self.expr(inner);
                self.not(inner)
            }
            Expr::All(parts) => self.junction(GroundOp::All, parts),
            Expr::Any(parts) => self.junction(GroundOp::Any, parts),
            Expr::Implies(premise, conclusion) => {
                let premise = self.expr(premise);
                let operands = [self.not(premise), self.expr(conclusion)];
                self.terms.apply(GroundOp::Any, &operands)
            }
            Expr::Quantified { all, entity, body } => {
                let without_row = GroundTerm::truth(*all);
                let operands = self.each_row(*entity, |this, _, exists| {
                    let body = this.expr(body);
                    this.branch(exists, body, without_row)
                });
                self.terms.apply(if *all { GroundOp::All } else { GroundOp::Any }, &operands)
            }
            Expr::Count(rows) => self.over_rows(GroundOp::Sum, rows, |this| this.terms.number(1)),
            Expr::Sum(path, rows) => self.over_rows(GroundOp::Sum, rows, |this| this.present(path)),
            Expr::Unique(path, rows) => self.over_rows(GroundOp::Unique, rows, |this| this.present(path)),
            Expr::Elements(elements) => self.over_elements(elements),
        }
    }

    fn not(&mut self, condition: GroundTerm) -> GroundTerm {
        self.terms.apply(GroundOp::Not, &[condition])
    }

    fn binary(&mut self, operator: GroundOp, left: &Expr, right: &Expr) -> GroundTerm {
        let operands = [self.expr(left), self.expr(right)];
        self.terms.apply(operator, &operands)
    }

    fn junction(&mut self, operator: GroundOp, parts: &[Expr]) -> GroundTerm {
        let operands: Vec<_> = parts.iter().map(|part| self.expr(part)).collect();
        self.terms.apply(operator, &operands)
    }

    /// Grounds a value that an outcome writes or sends.
    pub(super) fn value(&mut self, value: &ValueExpr) -> GroundTerm {
        match value {
            ValueExpr::Literal(literal) => self.terms.value(Some(literal.into())),
            ValueExpr::Path(path) => self.path(path),
            ValueExpr::Number(number) => self.expr(number),
            ValueExpr::List(list, edits) => edits.iter().fold(self.value(list), |list, (edit, element)| {
                let element = self.value(element);
                self.terms.apply(GroundOp::Edit(*edit), &[list, element])
            }),
            ValueExpr::Retained(retained) => {
                let kept = retained.kept();
                self.each_element(Combiner::Filter, &kept.list, |this| this.expr(&kept.condition))
            }
            ValueExpr::If(choice) => {
                let operands = [self.expr(choice.condition()), self.value(&choice.then), self.value(&choice.otherwise)];
                self.terms.apply(GroundOp::If, &operands)
            }
            ValueExpr::Absent => GroundTerm::ABSENT,
            ValueExpr::Record(_, fields) => {
                let fields: Vec<GroundTerm> = fields.iter().map(|field| self.value(field)).collect();
                self.terms.apply(GroundOp::Record, &fields)
            }
        }
    }

    fn over_elements(&mut self, elements: &Elements) -> GroundTerm {
        let combiner = match elements.query {
            ListQuery::All => Combiner::All,
            ListQuery::Some => Combiner::Any,
            ListQuery::First => Combiner::First,
            ListQuery::Sum(_) if elements.is_item() => Combiner::Item,
            ListQuery::Count | ListQuery::Sum(_) => Combiner::Sum,
        };
        self.each_element(combiner, &elements.list, |this| {
            let holds = this.expr(&elements.condition);
            let summand = match &elements.query {
                ListQuery::Count => this.terms.number(1),
                ListQuery::Sum(path) => this.present(path),
                ListQuery::All | ListQuery::Some | ListQuery::First => return holds,
            };
            let otherwise = if elements.is_item() { this.terms.number(0) } else { GroundTerm::ABSENT };
            this.branch(holds, summand, otherwise)
        })
    }

    /// Binds an element of a list while `ground` runs. The term is unrolled as soon as the list is known.
    pub(super) fn each_element(
        &mut self,
        combiner: Combiner,
        list: &Path,
        ground: impl FnOnce(&mut Self) -> GroundTerm,
    ) -> GroundTerm {
        let list = self.present(list);
        self.element_depth += 1;
        let body = ground(self);
        self.element_depth -= 1;
        self.terms.apply(GroundOp::Each(combiner, self.element_depth), &[list, body])
    }

    pub(super) fn branch(&mut self, condition: GroundTerm, then: GroundTerm, otherwise: GroundTerm) -> GroundTerm {
        self.terms.apply(GroundOp::If, &[condition, then, otherwise])
    }

    pub(super) fn equals(&mut self, term: GroundTerm, value: Value) -> GroundTerm {
        let value = self.terms.value(Some(value));
        self.terms.apply(GroundOp::Compare(Comparison::Eq), &[term, value])
    }

    /// Binds each identity of an entity in turn. `ground` receives it with the condition that its row exists.
    /// Within [`Self::with_writes`], that means after the changes.
    pub(super) fn each_row<T>(
        &mut self,
        entity: EntityId,
        mut ground: impl FnMut(&mut Self, Identity, GroundTerm) -> T,
    ) -> Vec<T> {
        let identities = self.identities.of_entity(entity);
        let mut results = Vec::with_capacity(identities.len());
        for identity in identities {
            let exists = self.read_after_writes(GroundOp::Exists(identity));
            results.push(self.with_bound(identity, |this| ground(this, identity, exists)));
        }
        results
    }

    /// Applies [`GroundOp::Sum`] or [`GroundOp::Unique`] to a value for each identity. Both skip an absent operand, so
    /// the value is absent unless the row exists and satisfies the condition.
    fn over_rows(&mut self, operator: GroundOp, rows: &Rows, value: impl Fn(&mut Self) -> GroundTerm) -> GroundTerm {
        let operands = self.each_row(rows.entity, |this, _, exists| {
            let condition = this.expr(&rows.condition);
            let value = value(this);
            let selected = this.branch(condition, value, GroundTerm::ABSENT);
            this.branch(exists, selected, GroundTerm::ABSENT)
        });
        self.terms.apply(operator, &operands)
    }
}
