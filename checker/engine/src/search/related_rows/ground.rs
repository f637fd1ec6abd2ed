//! Grounding: translates expressions of the declaration to terms. Inputs become constants, and a quantifier becomes a
//! chain with one operand for each identity.
//!
//! An *identity* is an entity with a key, whether its row exists or not. Terms serve as cache keys: worlds in which a
//! term has the same value share an answer.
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

use crate::search::related_rows::identities::{Identities, Identity};
use crate::search::related_rows::terms::{Combiner, GroundOp, GroundTerm, Terms, narrow};
use selvedge_spec::interpret::{Input, Value};
use selvedge_spec::ir::{
    CommandId, Comparison, Elements, EntityId, Expr, ListQuery, Lookup, Path, Root, Rows, Slot, Step, System, ValueExpr,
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
    pub(super) fn expr(&mut self, expr: &Expr) -> GroundTerm {
        let (operator, operands) = match expr {
            Expr::Literal(literal) => return self.terms.value(Some(literal.into())),
            Expr::Path(path) => return self.present(path),
            Expr::Convert(_, inner) => return self.expr(inner),
            Expr::Elements(elements) => return self.over_elements(elements),
            // `Gone` can be true only for the basis of a command in flight. Where there can be one, `step_rules` does
            // not ground the rule, but takes the whole world as the key.
            Expr::Gone => return GroundTerm::FALSE,
            Expr::Time(_) => unreachable!("this search gets no declaration with time"),
            Expr::Is(path, true) => (GroundOp::IsSome, vec![self.path(path)]),
            Expr::Is(path, false) => (GroundOp::Not, vec![self.expr(&Expr::Is(path.clone(), true))]),
            Expr::Exists(root, true) => return self.exists(root),
            Expr::Exists(root, false) => (GroundOp::Not, vec![self.exists(root)]),
            Expr::In(root, states) => {
                let state = self.column(root, Slot::State);
                let tests = states.iter().map(|wanted| self.equals(state, Value::Variant(wanted.0)));
                (GroundOp::Any, tests.collect())
            }
            Expr::Compare(how, left, right) => (GroundOp::Compare(*how), vec![self.expr(left), self.expr(right)]),
            Expr::Arithmetic(how, left, right) => (GroundOp::Arithmetic(*how), vec![self.expr(left), self.expr(right)]),
            Expr::Record(_, fields) => {
                let fields =
                    fields.iter().map(|field| field.as_ref().map_or(GroundTerm::ABSENT, |field| self.expr(field)));
                (GroundOp::Record, fields.collect())
            }
            Expr::Not(inner) => (GroundOp::Not, vec![self.expr(inner)]),
            Expr::All(parts) => (GroundOp::All, parts.iter().map(|part| self.expr(part)).collect()),
            Expr::Any(parts) => (GroundOp::Any, parts.iter().map(|part| self.expr(part)).collect()),
            Expr::Implies(premise, conclusion) => {
                let premise = self.expr(premise);
                (GroundOp::Any, vec![self.terms.apply(GroundOp::Not, &[premise]), self.expr(conclusion)])
            }
            Expr::Quantified { all, entity, body } => {
                let operands = self.each_row(*entity, |this, _, exists| {
                    let body = this.expr(body);
                    this.branch(exists, body, GroundTerm::truth(*all))
                });
                (if *all { GroundOp::All } else { GroundOp::Any }, operands)
            }
            Expr::Count(rows) => (GroundOp::Sum, self.selected(rows, |this| this.terms.number(1))),
            Expr::Sum(path, rows) => (GroundOp::Sum, self.selected(rows, |this| this.present(path))),
            Expr::Unique(path, rows) => (GroundOp::Unique, self.selected(rows, |this| this.present(path))),
        };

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
            ListQuery::Count | ListQuery::Sum(_) => Combiner::Sum,
        };
        self.each_element(combiner, &elements.list, |this| {
            let holds = this.expr(&elements.condition);
            let summand = match &elements.query {
                ListQuery::Count => this.terms.number(1),
                ListQuery::Sum(path) => this.present(path),
                ListQuery::All | ListQuery::Some | ListQuery::First => return holds,
            };
            this.branch(holds, summand, GroundTerm::ABSENT)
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

    /// Grounds a value for each identity. It is absent unless the row exists and satisfies the condition.
    /// [`GroundOp::Sum`] and [`GroundOp::Unique`] skip an absent operand.
    fn selected(&mut self, rows: &Rows, value: impl Fn(&mut Self) -> GroundTerm) -> Vec<GroundTerm> {
        self.each_row(rows.entity, |this, _, exists| {
            let condition = this.expr(&rows.condition);
            let value = value(this);
            let selected = this.branch(condition, value, GroundTerm::ABSENT);
            this.branch(exists, selected, GroundTerm::ABSENT)
        })
    }

    /// Grounds a path whose value must be present.
    pub(super) fn present(&mut self, path: &Path) -> GroundTerm {
        let value = self.path(path);
        // `Present` can fail, which blocks simplifications. So it is left out in the common cases in which the value is
        // never absent. In any other such case, as for a required field of `self`, it is redundant but correct.
        let is_never_absent = match (&path.root, path.steps.as_slice()) {
            (Root::Bound(depth), [Step::Slot(Slot::Field(field))]) => {
                let entity = self.system.entity(self.identities.entity(self.bound[*depth]));
                !entity.field(*field).optional
            }
            (_, [Step::Slot(Slot::Key | Slot::State)]) => true,
            _ => false,
        };
        if is_never_absent { value } else { self.terms.apply(GroundOp::Present, &[value]) }
    }

    /// Grounds a path whose value may be absent. Its first step reads a value from the root, and each further step
    /// reads a field of the record so far.
    fn path(&mut self, path: &Path) -> GroundTerm {
        let mut value = GroundTerm::ERROR;
        for step in &path.steps {
            value = match step {
                // `input.address`
                Step::Input(index) => {
                    self.input.map_or(GroundTerm::ERROR, |input| self.terms.value(input.0[*index].clone()))
                }
                // `self.address`
                Step::Slot(slot) => self.slot(&path.root, *slot),
                // `item`, in a condition on the elements of a list
                Step::Element => self.element(&path.root),
                // `.city`, after any of these
                Step::Field(index) => self.terms.apply(GroundOp::Field(*index), &[value]),
            };
        }
        value
    }

    /// Grounds the element of a list that a root names. The term fails for any other root.
    fn element(&mut self, root: &Root) -> GroundTerm {
        let Root::Element(depth) = root else { return GroundTerm::ERROR };
        self.terms.apply(GroundOp::Element(narrow(*depth)), &[])
    }

    /// Grounds the key, the state or a field of the row that a root names. The term fails if there is no such row.
    fn slot(&mut self, root: &Root, slot: Slot) -> GroundTerm {
        match (root, slot) {
            // These two roots are values and no rows, so they stand for themselves: an element of a list, and the key
            // `self.node + 1` in `Node[self.node + 1]`.
            (Root::Element(_), _) => self.element(root),
            (Root::Key(_, key), _) => self.expr(key),
            // Each operand of a quantifier is about one identity, so its key is a constant.
            (Root::Bound(depth), Slot::Key) => {
                self.terms.value(Some(self.identities.key_value(self.bound[*depth]).clone()))
            }
            (_, _) => {
                let exists = self.exists(root);
                let column = self.column(root, slot);
                self.branch(exists, column, GroundTerm::ERROR)
            }
        }
    }

    /// Grounds the condition that a root names a row. A quantifier only binds rows that exist.
    fn exists(&mut self, root: &Root) -> GroundTerm {
        if matches!(root, Root::Bound(_)) {
            GroundTerm::TRUE
        } else {
            self.read_at(root, GroundOp::Exists, GroundTerm::FALSE)
        }
    }

    pub(super) fn column(&mut self, root: &Root, slot: Slot) -> GroundTerm {
        self.read_at(root, |identity| GroundOp::Column(identity, slot), GroundTerm::ABSENT)
    }

    /// Reads from the identity that a root names. The result is `missing` if it names none.
    fn read_at(&mut self, root: &Root, operator: impl Fn(Identity) -> GroundOp, missing: GroundTerm) -> GroundTerm {
        match (root, self.row) {
            (Root::Bound(depth), _) => self.read_after_writes(operator(self.bound[*depth])),
            // These roots name the row before the step, so they ignore `writes`.
            (Root::Row | Root::Before | Root::Basis, Some(row)) => self.terms.apply(operator(row), &[]),
            (Root::After, Some(row)) => self.read_after_writes(operator(row)),
            (Root::Other(lookup), _) => self.read_by_key(lookup, operator, missing),
            (Root::Row | Root::Before | Root::After | Root::Basis, None)
            | (Root::Input | Root::Key(..) | Root::Element(_), _) => missing,
        }
    }

    /// Reads from the identity that a lookup names: `If(key == 1, read(1), If(key == 2, read(2), missing))`.
    fn read_by_key(
        &mut self,
        lookup: &Lookup,
        operator: impl Fn(Identity) -> GroundOp,
        missing: GroundTerm,
    ) -> GroundTerm {
        let (key, candidates) = self.candidates(lookup);
        // The branches are equal, but the condition makes the term fail if the key does. Without candidates, nothing
        // else would evaluate the key.
        let has_key = self.terms.apply(GroundOp::IsSome, &[key]);
        let mut result = self.branch(has_key, missing, missing);

        for LookupTarget { identity, when } in candidates.into_iter().rev() {
            let value = self.read_after_writes(operator(identity));
            result = self.branch(when, value, result);
        }
        result
    }

    /// Returns the key of a lookup, and the identities that it can name.
    pub(super) fn candidates(&mut self, lookup: &Lookup) -> (GroundTerm, Vec<LookupTarget>) {
        let key = self.present(&lookup.key);
        let mut candidates = Vec::new();
        for identity in self.identities.of_entity(lookup.entity) {
            let when = self.equals(key, self.identities.key_value(identity).clone());
            if when != GroundTerm::FALSE {
                candidates.push(LookupTarget { identity, when });
            }
        }
        (key, candidates)
    }

    /// Reads from an identity after the changes in [`Grounder::writes`].
    fn read_after_writes(&mut self, read: GroundOp) -> GroundTerm {
        let mut value = self.terms.apply(read, &[]);
        for write in &self.writes {
            if let Some((_, written)) = write.values.iter().rfind(|(target, _)| *target == read) {
                value = self.terms.apply(GroundOp::If, &[write.when, *written, value]);
            }
        }
        value
    }
}
