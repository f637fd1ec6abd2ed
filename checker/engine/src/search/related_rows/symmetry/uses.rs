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

mod expressions;
mod scope;

use super::shapes::ValueShape;
use super::sorts::Sorts;
use scope::UseScope;
use selvedge_spec::ir::{
    Assignment, Command, CommandId, Comparison, Effect, Emission, EntityId, EventId, Outcome, Query, RelatedChange,
    Rule, RuleBody, StepBody, System, Target, View,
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
    /// The text of an expression whose uses are unknown. If there is one, the search does without the reduction.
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
        system.commands.iter().enumerate().for_each(|(index, command)| uses.command(CommandId(index), command));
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

    fn scope(&self, item: &'a str, entity: Option<EntityId>, command: Option<CommandId>) -> UseScope<'a> {
        let printer = Printer::new(self.system);
        let printer = match (command, entity) {
            (Some(command), _) => printer.in_command(self.system.command(command)),
            (None, Some(entity)) => printer.on(entity),
            (None, None) => printer,
        };
        UseScope {
            item,
            printer,
            enclosing: None,
            entity,
            command,
            parameters: None,
            bound: Vec::new(),
            elements: Vec::new(),
        }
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
            by: _,
            written: _,
            derives: _,
            is_public: _,
            from: _,
            inbox: _,
            answers: _,
        } = command;
        let scope = self.scope(name.as_str(), Some(*entity), Some(id));
        // With `reads`, the sender copies fields of the row into inputs. This module does not follow such copies.
        if !reads.is_empty() {
            self.unknown = Some(scope.quote("reads"));
        }
        self.sorts.join(&self.key(*entity), self.inputs[id.0].field(*key_input), &|| scope.quote("on"));
        outcomes.iter().for_each(|outcome| self.outcome(*entity, outcome, &scope));
    }

    fn outcome(&mut self, entity: EntityId, outcome: &'a Outcome, scope: &UseScope<'a>) {
        let Outcome {
            guard,
            effect,
            sets,
            also,
            emits,
            name: _,
            docs: _,
            wire: _,
            role: _,
            written_sources: _,
            guard_at: _,
            clears: _,
        } = outcome;
        guard.iter().for_each(|guard| self.condition(guard, scope));
        self.change(entity, effect, sets, emits, scope);
        also.iter().for_each(|also| self.related_change(also, scope));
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
            Effect::Create(_) | Effect::Move(_) | Effect::Update | Effect::Keep | Effect::Delete => {}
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
        let View { name, entity, filter, query, by: _, docs: _, fields: _, freshness: _ } = view;
        let scope = self.scope(name.as_str(), Some(*entity), None);
        filter.iter().for_each(|filter| self.condition(filter, &scope));

        // The order of a view and its tests of other rows matter only for the pages that generated code returns.
        // Elsewhere, a check compares the sorted rows that pass the filter.
        if let Some(Query { selectors, order, related, parameters, condition: _, tenant: _ }) = query
            && checks_code
        {
            let printer = scope.printer.clone().with_inputs(parameters);
            let parameters = Some(self.sorts.add_record(self.system, parameters));
            let scope = UseScope { printer, parameters, ..scope };
            related.iter().for_each(|related| self.condition(related, &scope));

            // A selector compares a column with a parameter of the view. Any but `==` depends on the order of values.
            let ranges = selectors.iter().filter(|it| it.comparison != Comparison::Eq).map(|it| &it.column);
            for column in order.iter().map(|key| &key.column).chain(ranges) {
                let shape = self.path(column, &scope);
                self.sorts.fix(&shape, &|| format!("the order of {}", scope.quote(&scope.printer.path(column))));
            }
        }
    }

    fn rule(&mut self, rule: &'a Rule) {
        let Rule { name, body, docs: _, origin: _, kind: _, within: _ } = rule;
        match body {
            RuleBody::World(body) => self.condition(body, &self.scope(name.as_str(), None, None)),
            RuleBody::Step(StepBody { entity, command, condition, outcome: _, needs: _, covers_absent: _ }) => {
                self.condition(condition, &self.scope(name.as_str(), Some(*entity), *command));
            }
            // Liveness rules are checked without the reduction, and rules about coverage read no value.
            RuleBody::Run(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
        }
    }
}
