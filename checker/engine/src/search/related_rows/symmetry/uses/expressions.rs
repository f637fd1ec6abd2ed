//! Records what an expression does with the values that it reads.
//!
//! A *place* is a key, a field or an input, and a *shape* has the places within a value. Symmetry reduction renames
//! the values at each place. A use restricts that in one of three ways, and a missed use is unsound:
//!
//! | use | recorded by | consequence |
//! |---|---|---|
//! | `a.owner == b.owner`, or a copy | `Sorts::join` | both places are renamed alike |
//! | `a.owner == 1` | `Sorts::pin` | the constant keeps its name |
//! | `a.owner < b.owner`, or any other | `Sorts::fix` | no value of these places is renamed |
//!
//! An expression that cannot be analysed is stored in `unknown`, which rules out the reduction as a whole.
//!
//! A parameter `text` quotes the expression, which the report shows as the reason.

#![deny(clippy::wildcard_enum_match_arm)]

use super::ValueUses;
use super::scope::UseScope;
use crate::search::related_rows::symmetry::shapes::ValueShape;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Aggregate, Comparison, Elements, Expr, ListEdit, ListQuery, Lookup, Path, Root, Slot, Step, ValueExpr,
};

/// The value of an expression.
enum UsedValue {
    At(ValueShape),
    Constant(Value),
}

/// A value that no renaming changes.
const COMPUTED: UsedValue = UsedValue::At(ValueShape::Fixed);

impl<'a> ValueUses<'a> {
    pub(super) fn copy_fields(&mut self, record: &ValueShape, fields: &'a [ValueExpr], scope: &UseScope<'a>) {
        fields.iter().enumerate().for_each(|(index, field)| self.copy(record.field(index), field, scope));
    }

    /// Records that a value is written to these places.
    pub(super) fn copy(&mut self, target: &ValueShape, source: &'a ValueExpr, scope: &UseScope<'a>) {
        let text = || scope.quote(&scope.printer.source(source));
        let value = match source {
            ValueExpr::Absent => return,
            ValueExpr::Literal(literal) => UsedValue::Constant(literal.into()),
            ValueExpr::Path(path) => UsedValue::At(self.path(path, scope)),
            ValueExpr::Number(number) => self.value(number, scope),
            ValueExpr::Record(_, fields) => return self.copy_fields(target, fields, scope),
            ValueExpr::List(list, edits) => {
                edits.iter().for_each(|(edit, element)| self.edit(target, *edit, element, scope, &text));
                return self.copy(target, list, scope);
            }
        };
        self.equate(&UsedValue::At(target.clone()), &value, &text);
    }

    /// Records that an element is added to a list or a set at these places, or removed from it.
    fn edit(
        &mut self,
        list: &ValueShape,
        edit: ListEdit,
        element: &'a ValueExpr,
        scope: &UseScope<'a>,
        text: &dyn Fn() -> String,
    ) {
        if let (ValueShape::List(elements), ListEdit::Append | ListEdit::Remove)
        | (ValueShape::Set(elements), ListEdit::Insert | ListEdit::Remove) = (list, edit)
        {
            self.copy(elements, element, scope);
        } else {
            // No renaming is known to commute with any other edit.
            self.sorts.fix(list, text);
            self.copy(&ValueShape::Fixed, element, scope);
        }
    }

    /// Records that an expression may tell a value from any other.
    fn fix(&mut self, value: &UsedValue, text: &dyn Fn() -> String) {
        match value {
            UsedValue::At(shape) => self.sorts.fix(shape, text),
            UsedValue::Constant(_) => {}
        }
    }

    /// Records that a renaming must treat two values alike. Equating a value with [`COMPUTED`] fixes it.
    fn equate(&mut self, left: &UsedValue, right: &UsedValue, text: &dyn Fn() -> String) {
        match (left, right) {
            (UsedValue::At(left), UsedValue::At(right)) => self.sorts.join(left, right, text),
            (UsedValue::At(shape), UsedValue::Constant(value)) | (UsedValue::Constant(value), UsedValue::At(shape)) => {
                self.sorts.pin(shape, value, text);
            }
            (UsedValue::Constant(_), UsedValue::Constant(_)) => {}
        }
    }

    pub(super) fn condition(&mut self, condition: &'a Expr, scope: &UseScope<'a>) {
        let value = self.value(condition, scope);
        self.fix(&value, &|| scope.quote_expr(condition));
    }

    /// Records the uses within an expression, and returns its value.
    fn value(&mut self, expr: &'a Expr, scope: &UseScope<'a>) -> UsedValue {
        let text = || scope.quote_expr(expr);

        match expr {
            Expr::Literal(literal) => return UsedValue::Constant(literal.into()),
            Expr::Path(path) => return UsedValue::At(self.path(path, scope)),
            Expr::Compare(Comparison::Eq | Comparison::Ne, left, right) => {
                let left = self.value(left, scope);
                let right = self.value(right, scope);
                self.equate(&left, &right, &text);
            }
            Expr::Compare(_, left, right) | Expr::Arithmetic(_, left, right) | Expr::Implies(left, right) => {
                self.fix_operands(&[left, right], scope, &text);
            }
            Expr::Convert(_, inner) | Expr::Not(inner) => self.fix_operands(&[inner], scope, &text),
            Expr::All(parts) | Expr::Any(parts) => parts.iter().for_each(|part| self.condition(part, scope)),
            // These tests are harmless, but their paths may look up a row by a key.
            Expr::Is(path, _) => drop(self.path(path, scope)),
            Expr::In(root, _) | Expr::Exists(root, _) => drop(self.root(root, scope)),
            Expr::Gone => {}
            Expr::Quantified { entity, body, all: _ } => self.condition(body, &scope.bind(*entity)),
            Expr::Count(rows) => self.condition(&rows.condition, &scope.bind(rows.entity)),
            Expr::Unique(path, rows) | Expr::Sum(path, rows) => {
                let inner = scope.bind(rows.entity);
                self.condition(&rows.condition, &inner);
                let values = self.path(path, &inner);
                // A sum computes with the values. `unique` only tests them for equality with each other.
                if Aggregate::is_number(expr) {
                    self.sorts.fix(&values, &text);
                }
            }
            Expr::Elements(elements) => self.elements(elements, scope.within(expr), &text),
            Expr::Time(time) => self.fix_operands(&time.operands().collect::<Vec<_>>(), scope, &text),
            Expr::Record(..) => self.unknown = Some(text()),
        }

        COMPUTED
    }

    /// Records that an operation may tell any two values of its operands apart.
    fn fix_operands(&mut self, operands: &[&'a Expr], scope: &UseScope<'a>, text: &dyn Fn() -> String) {
        for operand in operands {
            let value = self.value(operand, scope);
            self.fix(&value, text);
        }
    }

    fn elements(&mut self, elements: &'a Elements, mut scope: UseScope<'a>, text: &dyn Fn() -> String) {
        let Elements { query, list, condition } = elements;
        let list = self.path(list, &scope);
        scope.elements.push(match &list {
            ValueShape::List(element) | ValueShape::Set(element) => (**element).clone(),
            ValueShape::Fixed | ValueShape::Scalar(_) | ValueShape::Record(_) => ValueShape::Fixed,
        });
        self.condition(condition, &scope);
        match (query, &list) {
            (ListQuery::All | ListQuery::Some | ListQuery::Count, ValueShape::List(_) | ValueShape::Set(_))
            | (ListQuery::First, ValueShape::List(_)) => {}
            (ListQuery::Sum(summand), _) => {
                let summand = self.path(summand, &scope);
                self.sorts.fix(&summand, text);
            }
            // The first element of a set is its smallest, and texts differ in their lengths.
            _ => self.sorts.fix(&list, text),
        }
    }

    /// Returns the places of a path's value. The result is [`ValueShape::Fixed`] only if no renaming changes the value
    /// that the path reads.
    pub(super) fn path(&mut self, path: &'a Path, scope: &UseScope<'a>) -> ValueShape {
        let mut shape = self.root(&path.root, scope);
        for step in &path.steps {
            shape = match *step {
                Step::Slot(Slot::State) => ValueShape::Fixed,
                Step::Slot(Slot::Key) => shape.row_key().clone(),
                Step::Slot(Slot::Field(field)) => shape.row_field(field.0).clone(),
                Step::Input(index) | Step::Field(index) => shape.field(index).clone(),
                Step::Element => shape,
            };
        }
        shape
    }

    /// Returns the places of the row, the inputs or the element at which a path starts.
    fn root(&mut self, root: &'a Root, scope: &UseScope<'a>) -> ValueShape {
        let shape = match root {
            Root::Input => scope.command.map(|command| &self.inputs[command.0]).or(scope.parameters.as_ref()),
            Root::Row | Root::Before | Root::After | Root::Basis => scope.entity.map(|entity| &self.rows[entity.0]),
            Root::Bound(depth) => scope.bound.get(*depth).map(|entity| &self.rows[entity.0]),
            Root::Element(depth) => scope.elements.get(*depth),
            // `Worker[input.worker]`
            Root::Other(lookup) => {
                self.lookup(lookup, scope);
                Some(&self.rows[lookup.entity.0])
            }
            // A key that is constant, computed or built of fields, such as the 1 of `Room[1]`. The path reads only
            // that.
            Root::Key(entity, key) => {
                self.copy_key(&self.key(*entity), key, scope);
                Some(&self.rows[entity.0])
            }
        };
        shape.cloned().unwrap_or_else(|| {
            self.unknown = Some(scope.quote(&scope.printer.root(root)));
            ValueShape::Fixed
        })
    }

    /// Equates the expression of a `Root::Key` with the places of its entity's keys, field by field for a record.
    fn copy_key(&mut self, target: &ValueShape, key: &'a Expr, scope: &UseScope<'a>) {
        let Expr::Record(_, fields) = key else {
            let value = self.value(key, scope);
            return self.equate(&UsedValue::At(target.clone()), &value, &|| scope.quote_expr(key));
        };

        for (index, field) in fields.iter().enumerate() {
            if let Some(field) = field {
                self.copy_key(target.field(index), field, scope);
            }
        }
    }

    /// Records that a lookup compares the value of its path with the keys of its entity.
    pub(super) fn lookup(&mut self, lookup: &'a Lookup, scope: &UseScope<'a>) {
        let Lookup { entity, key } = lookup;
        let value = self.path(key, scope);
        self.sorts.join(&self.key(*entity), &value, &|| scope.quote(&scope.printer.path(key)));
    }
}
