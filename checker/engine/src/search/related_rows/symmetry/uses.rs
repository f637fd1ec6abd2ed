//! Finds out what a declaration does with the values of each sort.
//!
//! Symmetry reduction renames the values of a sort, unless a use *fixes* them. Fixing too much only costs time; a
//! missed use is unsound.
//!
//! These uses are harmless, because a renaming changes their operands and their result alike:
//!
//! - a copy to a field, a payload, a record, a list or a set,
//! - `==`, `!=`, `unique`, and finding a row or an element by a value,
//! - a test for presence, and a quantifier, a count or a sum over rows or elements, whose order does not matter.
//!
//! A constant in such a use keeps its name. Every other use fixes all values of its sort:
//!
//! | use | recorded by | consequence |
//! |---|---|---|
//! | `a.owner == b.owner`, or a copy | `Sorts::join` | both places are renamed alike |
//! | `a.owner == 1` | `Sorts::pin` | all owners but 1 are interchangeable |
//! | `a.owner < b.owner`, or any other | `Sorts::fix` | no value of these places is renamed |
//!
//! A parameter `text` quotes the use, which the report shows as the reason.

#![deny(clippy::wildcard_enum_match_arm)]

use super::quotes::Quotes;
use super::shapes::ValueShape;
use super::sorts::Sorts;
use selvedge_spec::flow::{Flow, FlowScope, FlowVisitor, FlowWalk, Holder, Place};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Elements;
use selvedge_spec::ir::{
    CommandId, Comparison, Expr, Field, ListEdit, ListQuery, Query, Rule, RuleBody, Slot, Step, System, View,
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
    /// The record of each payload. All outcomes that emit one event for one entity share it, because
    /// `events_rebuild_rows` compares their payloads.
    payloads: BTreeMap<Holder, ValueShape>,
    /// The text of a construct whose uses are unknown. If there is one, the search does without the reduction.
    pub(super) unknown: Option<String>,
}

impl<'a> ValueUses<'a> {
    /// Analyses everything that a search evaluates, except liveness rules. `checks_code` is false if the system under
    /// check is the interpreter itself.
    pub(super) fn new(system: &'a System, checks_code: bool) -> Self {
        let mut sorts = Sorts::default();
        let entities = system.entities.iter();
        let rows = entities.map(|it| sorts.add_record(system, std::iter::once(&it.key).chain(&it.fields))).collect();
        let inputs = system.commands.iter().map(|command| sorts.add_record(system, &command.inputs)).collect();
        let mut uses = Self { system, sorts, rows, inputs, payloads: BTreeMap::new(), unknown: None };

        uses.facts();
        (0..system.commands.len()).for_each(|index| uses.command(CommandId(index)));
        system.views.iter().for_each(|view| uses.view(view, checks_code));
        system.rules.iter().for_each(|rule| uses.rule(rule));
        uses
    }

    /// Records what the static analysis has proved about each field in each state. The built-in rule `facts_hold` tests
    /// these facts, so they use values as a condition does.
    fn facts(&mut self) {
        for (entity, row) in self.system.entities.iter().zip(&self.rows) {
            for of_state in entity.facts.iter().flatten() {
                for (index, fact) in of_state.fields.iter().enumerate() {
                    self.sorts.add_fact(row.row_field(index), fact);
                }
            }
        }
    }

    fn command(&mut self, id: CommandId) {
        let system = self.system;
        let command = system.command(id);
        let quotes = Quotes { item: command.name.as_str(), printer: Printer::new(system).in_command(command) };

        // With `reads`, the sender copies fields of the row into inputs. This module does not follow such copies.
        if !command.reads.is_empty() {
            self.unknown = Some(quotes.text("reads"));
        }
        FlowWalk(&mut ItemUses::new(self, &quotes, &[])).command(system, id);
    }

    fn view(&mut self, view: &View, checks_code: bool) {
        let View { name, entity, filter, query, by: _, docs: _, fields: _, freshness: _ } = view;
        let scope = FlowScope::new(Some(*entity), None);
        let quotes = Quotes { item: name.as_str(), printer: Printer::new(self.system).on(*entity) };
        if let Some(filter) = filter {
            FlowWalk(&mut ItemUses::new(self, &quotes, &[])).condition(filter, &scope);
        }

        // The order of a view and its tests of other rows matter only for the pages that generated code returns.
        // Elsewhere, a check compares the sorted rows that pass the filter.
        if let Some(Query { selectors, order, related, parameters, condition: _, tenant: _ }) = query
            && checks_code
        {
            let quotes = Quotes { printer: quotes.printer.with_inputs(parameters), ..quotes };
            let mut item = ItemUses::new(self, &quotes, parameters);
            related.iter().for_each(|related| FlowWalk(&mut item).condition(related, &scope));

            // A selector compares a column with a parameter of the view. Any but `==` depends on the order of values.
            let ranges = selectors.iter().filter(|it| it.comparison != Comparison::Eq).map(|it| &it.column);
            for column in order.iter().map(|key| &key.column).chain(ranges) {
                FlowWalk(&mut item).value(&Expr::Path(column.clone()), &scope);
                item.fix(&scope.place(column), &|| {
                    format!("the order of {}", quotes.text(&quotes.printer.path(column)))
                });
            }
        }
    }

    fn rule(&mut self, rule: &Rule) {
        let system = self.system;
        let printer = Printer::new(system);
        let printer = match &rule.body {
            RuleBody::World(_) => printer,
            RuleBody::Step(body) if let Some(command) = body.command => printer.in_command(system.command(command)),
            RuleBody::Step(body) => printer.on(body.entity),
            // Liveness rules are checked without the reduction, and rules about coverage read no value.
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => return,
        };
        FlowWalk(&mut ItemUses::new(self, &Quotes { item: rule.name.as_str(), printer }, &[])).rule(rule);
    }

    /// Returns the record of a payload with these fields, and adds its places at its first use.
    fn payload(&mut self, holder: Holder, fields: &[Field]) -> &ValueShape {
        self.payloads.entry(holder).or_insert_with(|| self.sorts.add_record(self.system, fields))
    }
}

/// Records the uses within one command, view or rule.
struct ItemUses<'u, 'a> {
    uses: &'u mut ValueUses<'a>,
    quotes: &'u Quotes<'u>,
    /// The record of the parameters of a view.
    parameters: ValueShape,
}

/// The value of an expression.
enum UsedValue {
    At(ValueShape),
    Constant(Value),
}

impl<'u, 'a> ItemUses<'u, 'a> {
    fn new(uses: &'u mut ValueUses<'a>, quotes: &'u Quotes<'u>, parameters: &[Field]) -> Self {
        let parameters = uses.sorts.add_record(uses.system, parameters);
        Self { uses, quotes, parameters }
    }

    /// Returns the places within the value at a place. The result is [`ValueShape::Fixed`] only if no renaming changes
    /// that value.
    fn shape(&mut self, place: &Place) -> ValueShape {
        let system = self.uses.system;
        let mut shape = match place.holder {
            Holder::Row(entity) => &self.uses.rows[entity.0],
            Holder::Inputs(command) => &self.uses.inputs[command.0],
            Holder::Parameters => &self.parameters,
            Holder::Event(event, _) => self.uses.payload(place.holder, &system.events[event.0].fields),
            Holder::Error(error, ..) => self.uses.payload(place.holder, &system.errors[error.0].fields),
        };

        for step in &place.steps {
            shape = match (*step, shape) {
                (Step::Slot(Slot::Key), row) => row.row_key(),
                (Step::Slot(Slot::Field(field)), row) => row.row_field(field.0),
                (Step::Input(index) | Step::Field(index), record) => record.field(index),
                (Step::Element, ValueShape::List(element) | ValueShape::Set(element)) => element,
                (Step::Element | Step::Slot(Slot::State), _) => &ValueShape::Fixed,
            };
        }
        shape.clone()
    }

    /// Returns the value of an expression. No renaming changes one that is computed, because its operands are fixed.
    fn value(&mut self, expr: &Expr, scope: &FlowScope<'_>) -> UsedValue {
        if let Expr::Literal(literal) = expr {
            UsedValue::Constant(literal.into())
        } else if let Expr::Path(path) = expr {
            UsedValue::At(self.shape(&scope.place(path)))
        } else {
            UsedValue::At(ValueShape::Fixed)
        }
    }

    /// Records that a use may tell the value at a place from any other.
    fn fix(&mut self, place: &Place, text: &dyn Fn() -> String) {
        let shape = self.shape(place);
        self.uses.sorts.fix(&shape, text);
    }

    /// Records that a renaming must treat two values alike. Equating a value with a computed one fixes it.
    fn equate(&mut self, values: &[UsedValue; 2], text: &dyn Fn() -> String) {
        match values {
            [UsedValue::At(left), UsedValue::At(right)] => self.uses.sorts.join(left, right, text),
            [UsedValue::At(shape), UsedValue::Constant(value)] | [UsedValue::Constant(value), UsedValue::At(shape)] => {
                self.uses.sorts.pin(shape, value, text);
            }
            [UsedValue::Constant(_), UsedValue::Constant(_)] => {}
        }
    }
}

impl FlowVisitor for ItemUses<'_, '_> {
    fn visit(&mut self, flow: Flow<'_>, scope: &FlowScope<'_>) {
        let quotes = self.quotes;
        match flow {
            Flow::Address { key, input } => {
                let values = [key, input].map(|place| UsedValue::At(self.shape(place)));
                self.equate(&values, &|| quotes.text("on"));
            }
            Flow::Copy { target, value, cause } => {
                let values = [UsedValue::At(self.shape(target)), self.value(value, scope)];
                self.equate(&values, &|| quotes.copy(value, cause, scope));
            }
            Flow::Compare { expr, comparison: Comparison::Eq | Comparison::Ne, sides } => {
                let values = sides.map(|side| self.value(side, scope));
                self.equate(&values, &|| quotes.expr(expr, scope));
            }
            Flow::Operand { place, of } => self.fix(place, &|| quotes.expr(of, scope)),
            Flow::EventOrder(entity) => {
                self.fix(&Place::key(entity), &|| format!("`emit` within {}", quotes.text("also each")));
            }
            Flow::Edit { list, edit, value } => {
                if !commutes_with_edit(&self.shape(list), edit) {
                    self.fix(list, &|| quotes.text(&quotes.printer.source(value)));
                }
            }
            Flow::Elements { expr, elements } => {
                let list = scope.place(&elements.list);
                if !commutes_with_query(&self.shape(&list), elements) {
                    self.fix(&list, &|| quotes.expr(expr, scope));
                }
            }
            // Each operand of an order or a computation is a flow of its own. No renaming changes a Boolean or the
            // presence of a value. A message is a hidden row here, and `reads` rules out the reduction.
            Flow::Compare { .. }
            | Flow::Arithmetic(_)
            | Flow::Truth(_)
            | Flow::Presence(_)
            | Flow::KeyField(_)
            | Flow::Send { .. } => {}
        }
    }
}

/// Returns true if it is known not to matter whether a renaming comes before an edit or after it.
fn commutes_with_edit(list: &ValueShape, edit: ListEdit) -> bool {
    matches!(
        (list, edit),
        (ValueShape::List(_), ListEdit::Append | ListEdit::Remove)
            | (ValueShape::Set(_), ListEdit::Insert | ListEdit::Remove)
    )
}

/// Returns true if a query has the same result after a renaming, provided that its condition and its summand do. The
/// first element of a set is its smallest, and texts differ in their lengths.
fn commutes_with_query(list: &ValueShape, elements: &Elements) -> bool {
    match elements.query {
        _ if elements.condition.reads_position() => matches!(list, ValueShape::List(_)),
        ListQuery::All | ListQuery::Some | ListQuery::Count | ListQuery::Sum(_) => {
            matches!(list, ValueShape::List(_) | ValueShape::Set(_))
        }
        ListQuery::First => matches!(list, ValueShape::List(_)),
    }
}
