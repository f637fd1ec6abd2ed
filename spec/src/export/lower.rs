//! Translates conditions and value expressions to integer arithmetic.

use super::Unexportable;
use super::amounts::is_amount;
use super::columns::Shape;
use super::constants::Constants;
use super::keys::Keys;
use super::symbolic::{RowRef, STATE, Symbolic, Term, Test, When};
use crate::ir::{Comparison, Expr, FieldId, Literal, Path, Root, Slot, Step, ValueExpr};

/// The names that a condition can read, with their columns.
#[derive(Clone)]
pub(super) struct LoweringScope<'a> {
    pub(super) constants: &'a Constants<'a>,
    /// The columns of each field, by entity.
    pub(super) shapes: &'a [Vec<Shape>],
    /// The constant of each state, by entity.
    pub(super) states: &'a [Vec<Term>],
    /// The keys, by entity.
    pub(super) keys: &'a [Keys],
    /// The largest number of rows of an entity within the bound.
    pub(super) most_rows: usize,
    /// The addressed row. In a rule over steps, the row of the step.
    pub(super) own: Option<RowRef>,
    /// The inputs of the command.
    pub(super) inputs: &'a [Symbolic],
    /// The values of `own` after the step, by column.
    pub(super) after: Option<&'a [Term]>,
    /// The time at which other rows are read.
    pub(super) others: When,
    /// The bound rows, outermost first.
    pub(super) bound: Vec<RowRef>,
    /// The bound elements of lists, outermost first.
    pub(super) elements: Vec<Term>,
    /// The number of enclosing quantifiers. It can exceed the length of `bound` by one.
    pub(super) depth: usize,
    /// The exported item, for error messages.
    pub(super) place: &'a str,
}

impl LoweringScope<'_> {
    /// Translates a condition.
    pub(super) fn test(&self, condition: &Expr) -> Result<Test, Unexportable> {
        Ok(match condition {
            Expr::Literal(Literal::Bool(holds)) => Test::Decided(*holds),
            Expr::Literal(_) => return Err(self.refuse("a constant that is neither true nor false as a condition")),
            Expr::Path(path) => self.truth(path)?,
            Expr::Compare(comparison, left, right) if is_amount(left) || is_amount(right) => {
                Test::compare(*comparison, self.amount(left)?, self.amount(right)?)
            }
            Expr::Compare(comparison, left, right) => match (comparison, self.operand(left)?, self.operand(right)?) {
                (Comparison::Eq, left, right) => left.equals(right),
                (Comparison::Ne, left, right) => Test::not(left.equals(right)),
                (_, Symbolic::Record(..), _) => return Err(self.refuse("the order of records or lists")),
                (_, left, right) => Test::compare(*comparison, left.presence(), right.presence()),
            },
            Expr::Is(path, some) => Test::there(self.path(path)?.presence(), *some),
            Expr::In(root, states) => {
                let (at, table) = self.state(root)?;
                let state = |id: &crate::ir::StateId| self.states[table][id.0].clone();
                Test::any(states.iter().map(|id| Test::compare(Comparison::Eq, at.clone(), state(id))))
            }
            Expr::Exists(root, exists) => Test::there(self.state(root)?.0, *exists),
            // Commands are never in flight, so the row cannot have been deleted in between.
            Expr::Gone => Test::Decided(false),
            Expr::Not(inner) => Test::not(self.test(inner)?),
            Expr::All(parts) => Test::all(self.tests(parts)?),
            Expr::Any(parts) => Test::any(self.tests(parts)?),
            Expr::Implies(premise, conclusion) => Test::any([Test::not(self.test(premise)?), self.test(conclusion)?]),
            Expr::Quantified { all, entity, body } => {
                Test::each(*all, (entity.0, self.depth), self.others, self.binding(*entity).test(body)?)
            }
            Expr::Elements(elements) => self.test_elements(elements)?,
            Expr::Unique(path, rows) => self.unique(path, rows)?,
            Expr::Position(_)
            | Expr::Count(_)
            | Expr::Sum(..)
            | Expr::Arithmetic(..)
            | Expr::Convert(..)
            | Expr::Time(_) => {
                return Err(self.refuse("a number as a condition"));
            }
            Expr::Record(..) => return Err(self.refuse("a record as a condition")),
        })
    }

    /// Translates a value expression.
    pub(super) fn source(&self, source: &ValueExpr) -> Result<Symbolic, Unexportable> {
        Ok(match source {
            ValueExpr::Literal(literal) => self.literal(literal)?,
            ValueExpr::Path(path) => self.path(path)?,
            ValueExpr::Record(_, fields) => {
                let fields = fields.iter().map(|field| self.source(field)).collect::<Result<_, _>>()?;
                Symbolic::Record(Term::There, fields)
            }
            ValueExpr::Number(condition) if condition.is_condition() => {
                let [yes, no] = [true, false].map(|value| self.constant(&Literal::Bool(value)));
                Symbolic::Single(Term::choose(self.test(condition)?, yes, no))
            }
            ValueExpr::Number(number) => Symbolic::Single(self.ordinal(number)?),
            ValueExpr::List(list, edits) => self.edited(list, edits)?,
            ValueExpr::If(choice) => Symbolic::choose(
                &self.test(choice.condition())?,
                self.source(&choice.then)?,
                self.source(&choice.otherwise)?,
            ),
            ValueExpr::Retained(_) => return Err(self.refuse("`retain` or `pop` on a list")),
            ValueExpr::Absent => Symbolic::Nothing,
        })
    }

    fn tests(&self, parts: &[Expr]) -> Result<Vec<Test>, Unexportable> {
        parts.iter().map(|part| self.test(part)).collect()
    }

    /// Translates a Boolean value as a condition.
    fn truth(&self, path: &Path) -> Result<Test, Unexportable> {
        let value = self.path(path)?.presence();
        if value == Term::Absent {
            return Ok(Test::Decided(false));
        }
        Ok(Test::compare(Comparison::Eq, value, self.constant(&Literal::Bool(true))))
    }

    fn literal(&self, literal: &Literal) -> Result<Symbolic, Unexportable> {
        self.constants.value(Some(literal)).ok_or_else(|| self.refuse("a constant with JSON or a list of records"))
    }

    pub(super) fn operand(&self, value: &Expr) -> Result<Symbolic, Unexportable> {
        match value {
            Expr::Literal(literal) => self.literal(literal),
            Expr::Path(path) => self.path(path),
            _ => Err(self.refuse("a condition compared as a value")),
        }
    }

    pub(super) fn constant(&self, literal: &Literal) -> Term {
        let constant = self.constants.get(literal);
        Term::Constant(constant.name.clone(), constant.code)
    }

    /// The state of a row, and the index of its table.
    fn state(&self, root: &Root) -> Result<(Term, usize), Unexportable> {
        let holder = self.holder(root)?;
        let table = holder.table;
        let term = match (root, self.after) {
            (Root::After, Some(after)) => after[STATE].clone(),
            _ => Term::Cell(holder, STATE, self.when(root)),
        };
        Ok((term, table))
    }

    /// The row at which a path starts. Commands are never in flight, so `basis` is the current row.
    fn holder(&self, root: &Root) -> Result<RowRef, Unexportable> {
        let holder = match root {
            Root::Row | Root::Before | Root::After | Root::Basis => self.own.clone(),
            Root::Bound(depth) => self.bound.get(*depth).cloned(),
            Root::Other(lookup) => return self.named(lookup),
            Root::Input | Root::Key(..) | Root::Element(_) => None,
        };
        holder.ok_or_else(|| self.refuse("a row that is not there to be read"))
    }

    fn when(&self, root: &Root) -> When {
        match root {
            Root::Input | Root::Row | Root::Before | Root::Basis | Root::Key(..) | Root::Element(_) => When::Before,
            Root::After => When::After,
            Root::Bound(_) | Root::Other(_) => self.others,
        }
    }

    /// Translates a path.
    pub(super) fn path(&self, path: &Path) -> Result<Symbolic, Unexportable> {
        let mut steps = path.steps.iter();
        let mut value = match (&path.root, steps.next()) {
            (Root::Input, Some(Step::Input(index))) => {
                self.inputs.get(*index).cloned().ok_or_else(|| self.refuse("an input that is not there to be read"))?
            }
            (Root::Element(depth), _) => Symbolic::Single(self.elements[*depth].clone()),
            (Root::Key(_, key), _) => self.built_key(key)?,
            (root, Some(Step::Slot(Slot::Key))) => self.key_of(&self.holder(root)?),
            (root, Some(Step::Slot(Slot::Field(field)))) => self.column(root, *field)?,
            _ => return Err(self.refuse("a state read as a value")),
        };
        for step in steps {
            let Step::Field(index) = step else { return Err(self.refuse("a path that leaves its row")) };
            value = value.field(*index);
        }
        Ok(value)
    }

    fn column(&self, root: &Root, field: FieldId) -> Result<Symbolic, Unexportable> {
        let holder = self.holder(root)?;
        let shape = &self.shapes[holder.table][field.0];
        Ok(match (root, self.after) {
            (Root::After, Some(after)) => read(shape, &|column| after[column].clone()),
            _ => read(shape, &|column| Term::Cell(holder.clone(), column, self.when(root))),
        })
    }

    /// The error for something that cannot be exported.
    pub(super) fn refuse(&self, what: &str) -> Unexportable {
        Unexportable::new(self.place, format!("{what} has no counterpart in an export"))
    }
}

/// Reads a value with these columns. `term` returns the term of a column.
pub(super) fn read(shape: &Shape, term: &impl Fn(usize) -> Term) -> Symbolic {
    match shape {
        Shape::Single { column } => Symbolic::Single(term(*column)),
        Shape::Record { mark, fields } => {
            Symbolic::Record(mark.map_or(Term::There, term), fields.iter().map(|field| read(field, term)).collect())
        }
        Shape::Nothing => Symbolic::Nothing,
    }
}

/// Writes a value into its columns. Returns false if a value is present for which there is no column.
#[must_use]
pub(super) fn write(shape: &Shape, value: &Symbolic, put: &mut impl FnMut(usize, Term)) -> bool {
    match (shape, value) {
        (Shape::Single { column }, Symbolic::Single(term)) => put(*column, term.clone()),
        (Shape::Single { column }, Symbolic::Nothing) => put(*column, Term::Absent),
        (Shape::Record { mark, fields }, Symbolic::Record(there, values)) => {
            if let Some(mark) = mark {
                put(*mark, there.clone());
            }
            // A list can have fewer elements than columns.
            let values = values.iter().chain(std::iter::repeat(&Symbolic::Nothing));
            return fields.iter().zip(values).all(|(field, value)| write(field, value, put));
        }
        (Shape::Record { mark, fields }, Symbolic::Nothing) => {
            if let Some(mark) = mark {
                put(*mark, Term::Absent);
            }
            return fields.iter().all(|field| write(field, &Symbolic::Nothing, put));
        }
        (Shape::Nothing, Symbolic::Nothing | Symbolic::Single(Term::Absent)) => {}
        (Shape::Single { .. } | Shape::Nothing, _) | (Shape::Record { .. }, Symbolic::Single(_)) => return false,
    }
    true
}
