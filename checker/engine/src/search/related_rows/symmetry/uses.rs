//! Finds out what a declaration does with the values of each sort.
//!
//! A *place* is a key, a field or an input, and a *sort* is a set of places between which values are copied or
//! compared. Symmetry reduction *renames* the values of a sort, unless a use *fixes* them. Fixing too much only costs
//! time; a missed use is unsound.
//!
//! These uses are harmless, because a renaming changes their operands and their result alike:
//!
//! - a copy to a field, a payload, a record, a list or a set,
//! - `==`, `!=`, `unique`, and finding a row or an element by a value,
//! - a test for presence, and a quantifier, a count or a sum over rows or elements, whose order does not matter.
//!
//! A constant in such a use keeps its name. Every other use fixes all values of its sort, and an expression that this
//! module does not know fixes all sorts. Items of the declaration are taken apart without `..`, so that a new part does
//! not compile until it has an answer here.
//!
//! For example, `a.owner == b.owner` leaves all owners interchangeable, `a.owner == 1` all but the owner 1, and
//! `a.owner < b.owner` none.

#![deny(clippy::wildcard_enum_match_arm)]

mod scope;

use super::shapes::{Sorts, ValueShape};
use scope::UseScope;
use selvedge_spec::internal::Aggregate;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Assignment, Command, CommandId, Comparison, Effect, Elements, Emission, EntityId, EventId, Expr, ListEdit,
    ListQuery, Lookup, Outcome, Path, Query, RelatedChange, Root, Rule, RuleBody, Slot, Step, StepBody, System, Target,
    ValueExpr, View,
};
use selvedge_spec::print::Printer;
use std::collections::BTreeMap;

/// The uses of all values of a system.
pub(super) struct ValueUses<'a> {
    system: &'a System,
    pub(super) sorts: Sorts,
    /// For each entity, the record of its key and its fields.
    pub(super) rows: Vec<ValueShape>,
    /// For each command, the record of its inputs.
    pub(super) inputs: Vec<ValueShape>,
    /// `events_rebuild_rows` compares the payloads of all outcomes that emit one event for one entity.
    payloads: BTreeMap<(EntityId, EventId), ValueShape>,
    /// An expression whose uses are unknown.
    pub(super) unknown: Option<String>,
}

/// The value of an expression.
enum UsedValue {
    At(ValueShape),
    Constant(Value),
}

/// A value that no renaming changes.
const COMPUTED: UsedValue = UsedValue::At(ValueShape::Fixed);

impl<'a> ValueUses<'a> {
    /// Analyses everything that a search evaluates, except liveness rules.
    pub(super) fn new(system: &'a System, checks_code: bool) -> Self {
        let mut sorts = Sorts::default();
        let entities = system.entities.iter();
        let rows = entities.map(|it| sorts.add_record(system, std::iter::once(&it.key).chain(&it.fields))).collect();
        let inputs = system.commands.iter().map(|command| sorts.add_record(system, &command.inputs)).collect();
        let mut uses = Self { system, sorts, rows, inputs, payloads: BTreeMap::new(), unknown: None };
        for (entity, row) in system.entities.iter().zip(&uses.rows) {
            for (index, fact) in entity.facts.iter().flatten().flat_map(|facts| facts.fields.iter().enumerate()) {
                uses.sorts.add_fact(row.row_field(index), fact);
            }
        }
        system.commands.iter().enumerate().for_each(|(index, command)| uses.command(CommandId(index), command));
        system.views.iter().for_each(|view| uses.view(view, checks_code));
        system.rules.iter().for_each(|rule| uses.rule(rule));
        uses
    }

    fn scope(&self, item: &'a str, entity: Option<EntityId>, command: Option<CommandId>) -> UseScope<'a> {
        let printer = Printer::new(self.system);
        let printer = match (command, entity) {
            (Some(command), _) => printer.in_command(self.system.command(command)),
            (None, Some(entity)) => printer.on(entity),
            (None, None) => printer,
        };
        UseScope { item, printer, enclosing: None, entity, command, bound: Vec::new(), elements: Vec::new() }
    }

    fn key(&self, entity: EntityId) -> ValueShape {
        self.rows[entity.0].row_key().clone()
    }

    fn command(&mut self, id: CommandId, command: &'a Command) {
        // The guards and the changes of a lowered system say all about its messages and timers.
        let Command {
            name,
            entity,
            key_input,
            key_parts: _,
            due: _,
            reads,
            outcomes,
            docs: _,
            inputs: _,
            actor: _,
            from: _,
            inbox: _,
            answers: _,
        } = command;
        let scope = self.scope(name.as_str(), Some(*entity), Some(id));
        if !reads.is_empty() {
            self.unknown = Some(scope.quote("reads"));
        }
        self.sorts.join(&self.key(*entity), self.inputs[id.0].field(*key_input), &|| scope.quote("on"));
        for outcome in outcomes {
            let Outcome {
                guard,
                effect,
                sets,
                also,
                emits,
                more_emits,
                name: _,
                docs: _,
                wire: _,
                guard_at: _,
                clears: _,
            } = outcome;
            guard.iter().for_each(|guard| self.condition(guard, &scope));
            self.change(*entity, effect, sets, emits.iter().chain(more_emits), &scope);
            also.iter().for_each(|also| self.related_change(also, &scope));
        }
    }

    fn related_change(&mut self, also: &'a RelatedChange, scope: &UseScope<'a>) {
        let RelatedChange { target, effect, sets, emits, clears: _, at: _ } = also;
        match target {
            Target::One(lookup) => {
                self.lookup(lookup, scope);
                self.change(lookup.entity, effect, sets, emits, scope);
            }
            Target::Each { entity, condition } => {
                // The reply lists these events in the order of the keys.
                if !emits.is_empty() {
                    self.sorts.fix(&self.key(*entity), &|| format!("`emit` within {}", scope.quote("also each")));
                }
                let scope = scope.bind(*entity);
                self.condition(condition, &scope);
                self.change(*entity, effect, sets, emits, &scope);
            }
        }
    }

    fn change(
        &mut self,
        entity: EntityId,
        effect: &'a Effect,
        sets: &'a [Assignment],
        emits: impl IntoIterator<Item = &'a Emission>,
        scope: &UseScope<'a>,
    ) {
        let system = self.system;
        match effect {
            Effect::Create | Effect::CreateIn(_) | Effect::Move(_) | Effect::Update | Effect::Keep | Effect::Delete => {
            }
            Effect::Reject { error, payload } => {
                let record = self.sorts.add_record(system, &system.errors[error.0].fields);
                self.copy_fields(&record, payload, scope);
            }
        }
        for Assignment { field, value, at: _ } in sets {
            self.copy(&self.rows[entity.0].row_field(field.0).clone(), value, scope);
        }
        for Emission { event, payload } in emits {
            let add = || self.sorts.add_record(system, &system.events[event.0].fields);
            let record = self.payloads.entry((entity, *event)).or_insert_with(add).clone();
            self.copy_fields(&record, payload, scope);
        }
    }

    fn view(&mut self, view: &'a View, checks_code: bool) {
        let View { name, entity, filter, query, actor: _, docs: _, fields: _, freshness: _ } = view;
        let scope = self.scope(name.as_str(), Some(*entity), None);
        filter.iter().for_each(|filter| self.condition(filter, &scope));
        // A check sorts the rows of a view before it compares them. Only the pages of generated code keep their order.
        if let Some(Query { selectors, order, parameters: _, condition: _, related: _, tenant: _ }) = query
            && checks_code
        {
            let ranges = selectors.iter().filter(|it| it.comparison != Comparison::Eq).map(|it| &it.column);
            for column in order.iter().map(|key| &key.column).chain(ranges) {
                let shape = self.path(column, &scope);
                self.sorts.fix(&shape, &|| format!("the order of {}", scope.quote(&scope.printer.path(column))));
            }
        }
    }

    fn rule(&mut self, rule: &'a Rule) {
        let Rule { name, body, docs: _, kind: _, within: _ } = rule;
        match body {
            RuleBody::World(body) => self.condition(body, &self.scope(name.as_str(), None, None)),
            RuleBody::Step(StepBody { entity, command, condition, outcome: _ }) => {
                self.condition(condition, &self.scope(name.as_str(), Some(*entity), *command));
            }
            // Liveness rules are checked without the reduction, and rules about coverage read no value.
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }

    fn copy_fields(&mut self, record: &ValueShape, fields: &'a [ValueExpr], scope: &UseScope<'a>) {
        fields.iter().enumerate().for_each(|(index, field)| self.copy(record.field(index), field, scope));
    }

    /// Records that a value is written to these places.
    fn copy(&mut self, target: &ValueShape, source: &'a ValueExpr, scope: &UseScope<'a>) {
        let text = || scope.quote(&scope.printer.source(source));
        let value = match source {
            ValueExpr::Absent => return,
            ValueExpr::Literal(literal) => UsedValue::Constant(literal.into()),
            ValueExpr::Path(path) => UsedValue::At(self.path(path, scope)),
            ValueExpr::Number(number) => self.value(number, scope),
            ValueExpr::Record(_, fields) => return self.copy_fields(target, fields, scope),
            ValueExpr::List(list, edits) => {
                for (edit, element) in edits {
                    match (target, edit) {
                        (ValueShape::List(elements), ListEdit::Append | ListEdit::Remove)
                        | (ValueShape::Set(elements), ListEdit::Insert | ListEdit::Remove) => {
                            self.copy(elements, element, scope);
                        }
                        _ => {
                            self.sorts.fix(target, &text);
                            self.copy(&ValueShape::Fixed, element, scope);
                        }
                    }
                }
                return self.copy(target, list, scope);
            }
        };
        self.equate(&UsedValue::At(target.clone()), &value, &text);
    }

    /// Records that a renaming must treat two values alike. Equating a value with [`COMPUTED`] fixes its sorts.
    fn equate(&mut self, left: &UsedValue, right: &UsedValue, text: &dyn Fn() -> String) {
        match (left, right) {
            (UsedValue::At(left), UsedValue::At(right)) => self.sorts.join(left, right, text),
            (UsedValue::At(shape), UsedValue::Constant(value)) | (UsedValue::Constant(value), UsedValue::At(shape)) => {
                self.sorts.pin(shape, value, text);
            }
            (UsedValue::Constant(_), UsedValue::Constant(_)) => {}
        }
    }

    fn condition(&mut self, condition: &'a Expr, scope: &UseScope<'a>) {
        let value = self.value(condition, scope);
        self.equate(&value, &COMPUTED, &|| scope.quote_expr(condition));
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
            Expr::In(root, _) | Expr::Exists(root, _) => drop(self.row(root, scope)),
            Expr::Gone => {}
            Expr::Quantified { entity, body, all: _ } => self.condition(body, &scope.bind(*entity)),
            Expr::Count(rows) => self.condition(&rows.condition, &scope.bind(rows.entity)),
            Expr::Unique(path, rows) | Expr::Sum(path, rows) => {
                let inner = scope.bind(rows.entity);
                self.condition(&rows.condition, &inner);
                let values = self.path(path, &inner);
                if Aggregate::is_number(expr) {
                    self.sorts.fix(&values, &text);
                }
            }
            Expr::Elements(elements) => {
                let inner =
                    UseScope { enclosing: scope.enclosing.or(Some((expr, scope.bound.len()))), ..scope.clone() };
                self.elements(elements, inner, &text);
            }
            Expr::Time(time) => self.fix_operands(&time.operands().collect::<Vec<_>>(), scope, &text),
            Expr::Record(..) => self.unknown = Some(text()),
        }

        COMPUTED
    }

    /// Records that an operation may tell any two values of its operands apart.
    fn fix_operands(&mut self, operands: &[&'a Expr], scope: &UseScope<'a>, text: &dyn Fn() -> String) {
        for operand in operands {
            let value = self.value(operand, scope);
            self.equate(&value, &COMPUTED, text);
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
    fn path(&mut self, path: &'a Path, scope: &UseScope<'a>) -> ValueShape {
        let mut shape = self.row(&path.root, scope);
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
    fn row(&mut self, root: &'a Root, scope: &UseScope<'a>) -> ValueShape {
        let shape = match root {
            Root::Input => scope.command.map(|command| &self.inputs[command.0]),
            Root::Row | Root::Before | Root::After | Root::Basis => scope.entity.map(|entity| &self.rows[entity.0]),
            Root::Bound(depth) => scope.bound.get(*depth).map(|entity| &self.rows[entity.0]),
            Root::Element(depth) => scope.elements.get(*depth),
            Root::Other(lookup) => {
                self.lookup(lookup, scope);
                Some(&self.rows[lookup.entity.0])
            }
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

    /// Relates a key that is not read as a whole, or a field of it, to the places of the keys of its entity.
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

    fn lookup(&mut self, lookup: &'a Lookup, scope: &UseScope<'a>) {
        let Lookup { entity, key } = lookup;
        let value = self.path(key, scope);
        self.sorts.join(&self.key(*entity), &value, &|| scope.quote(&scope.printer.path(key)));
    }
}
