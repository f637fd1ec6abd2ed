//! The checked declaration as JSON, for programs without a parser for the language.
//!
//! `spec/schema/declaration.schema.json` defines the format, and `docs/reference/exports.md` describes it.

mod command;
mod json_object;

use crate::ir::{
    Bound, Entity, EntityId, Facts, Field, Freshness, Payload, Rule, Slot, Start, State, StateId, System, TypeDef,
    TypeKind, View,
};
use crate::print::{Printer, presence};
use json_object::{JsonObject, list};
use serde_json::{Map, Value, json};

/// The version of the format. It increases if a change could mislead existing readers, not if members are added.
const SHAPE: u32 = 1;

/// Converts a declaration to JSON.
#[must_use]
pub fn declaration(system: &System) -> Value {
    let system = system.as_declared();
    let writer = DeclarationWriter { system, printer: Printer::new(system) };
    JsonObject::named(&system.name, &system.docs)
        .with("selvedge", SHAPE)
        .with_some("version", system.version.as_deref())
        .with("actors", list(&system.actors, |actor| JsonObject::named(&actor.name, &actor.docs)))
        .with_some("supplied", (!system.supplied.is_empty()).then(|| writer.supplied()))
        .with_some("tenant", system.tenant().map(|tenant| tenant.field.name.as_str()))
        .with("types", list(&system.types, |def| writer.type_def(def)))
        .with("entities", list((0..system.entities.len()).map(EntityId), |id| writer.entity(id)))
        .with("errors", list(&system.errors, |payload| writer.payload(payload)))
        .with("events", list(&system.events, |payload| writer.payload(payload)))
        .with("commands", list(&system.commands, |command| writer.command(command)))
        .with("views", list(&system.views, |view| writer.view(view)))
        .with("bounds", list(&system.bounds, |bound| writer.bound(bound)))
        .with("rules", list(&system.rules, |rule| writer.rule(rule)))
        .into()
}

/// Converts the items of a declaration.
struct DeclarationWriter<'a> {
    system: &'a System,
    printer: Printer<'a>,
}

impl DeclarationWriter<'_> {
    fn type_def(&self, def: &TypeDef) -> JsonObject {
        let object = JsonObject::named(&def.name, &def.description());
        match &def.kind {
            TypeKind::Newtype(base, limit) => object
                .with("kind", "newtype")
                .with("base", self.printer.ty(base))
                .with_some("unit", def.is_duration().then_some("ms"))
                .with_some("length", def.length().map(|range| json!({ "low": range.low, "high": range.high })))
                .with_some("range", limit.range().map(|range| json!({ "low": range.low, "high": range.high }))),
            TypeKind::Enum(variants) => object
                .with("kind", "enum")
                .with("variants", list(variants, |(name, docs)| JsonObject::named(name, docs))),
            TypeKind::Record(fields) => object.with("kind", "record").with("fields", self.fields(fields)),
            TypeKind::External(name) => object.with("kind", "external").with("of", name.as_str()),
        }
    }

    fn fields(&self, fields: &[Field]) -> Value {
        list(fields, |field| self.field(field))
    }

    fn field(&self, field: &Field) -> JsonObject {
        JsonObject::named(&field.name, &field.docs)
            .with("wire", field.wire.as_str())
            .with("type", self.printer.ty(&field.ty))
            .with("optional", field.optional)
    }

    fn supplied(&self) -> Value {
        list(&self.system.supplied, |value| self.field(&value.field))
    }

    fn payload(&self, payload: &Payload) -> JsonObject {
        JsonObject::named(&payload.name, &payload.docs)
            .with("fields", self.fields(&payload.fields))
            .with_some("internal", payload.is_internal.then_some(true))
            .with_some("unordered", payload.is_unordered.then_some(true))
    }

    fn entity(&self, id: EntityId) -> JsonObject {
        let entity = self.system.entity(id);
        let limited_to = entity.resettable.as_ref().map(|claim| &claim.within).filter(|within| !within.is_empty());
        let moves = list(&entity.moves, |mv| {
            JsonObject::named(&mv.name, &mv.docs)
                .with("wire", mv.wire.as_str())
                .with("from", list(&mv.from, |id| state_name(entity, *id)))
                .with("to", state_name(entity, mv.to))
        });
        JsonObject::named(&entity.name, &entity.docs)
            .with("key", self.field(&entity.key))
            .with("fields", self.fields(&entity.fields))
            .with("initial", state_name(entity, entity.initial[0]))
            .with_some(
                "more_initial",
                (entity.initial.len() > 1).then(|| list(&entity.initial[1..], |id| state_name(entity, *id))),
            )
            .with("resettable", entity.is_resettable())
            .with_some("resettable_within", limited_to.map(|within| self.bound_names(within)))
            .with("states", list(entity.state_ids(), |state| self.state(entity, state)))
            .with("moves", moves)
    }

    /// Converts a state with its facts. There are none if no row can be in the state.
    fn state(&self, entity: &Entity, id: StateId) -> JsonObject {
        let State { name, docs, is_final, wire } = entity.state(id);
        let facts = entity.facts[id.0].as_ref().map(|Facts { fields }| {
            list(entity.fields.iter().zip(fields), |(field, fact)| {
                JsonObject::default()
                    .with("field", field.name.as_str())
                    .with("presence", presence(fact))
                    .with("known", self.printer.known_of(field, fact))
            })
        });
        let wire = Some(wire.as_str()).filter(|wire| *wire != name.text);
        JsonObject::named(name, docs).with("final", *is_final).with_some("wire", wire).with_some("facts", facts)
    }

    fn view(&self, view: &View) -> JsonObject {
        let entity = self.system.entity(view.entity);
        let fields = list(&view.fields, |shown| {
            let field = match shown.slot {
                Slot::Key => entity.key.name.as_str(),
                Slot::Field(id) => entity.field(id).name.as_str(),
                Slot::State => "state",
            };
            JsonObject::default().with("field", field).with("wire", shown.wire.as_str())
        });
        let fresh = match view.freshness {
            Freshness::ReadYourWrites => "read_your_writes",
            Freshness::Eventual => "eventual",
        };
        JsonObject::named(&view.name, &view.docs)
            .with("entity", entity.name.as_str())
            .with("fields", fields)
            .with("fresh", fresh)
            .with_some("rows", self.printer.view_condition(view))
            .with_actors(&self.system.actor_names(&view.by))
            .with_some("parameters", view.query.as_ref().map(|query| self.fields(&query.parameters)))
            .with_some("order", view.query.as_ref().map(|_| self.printer.view_order(view)))
    }

    /// Converts a bound. `null` is an absent input.
    fn bound(&self, bound: &Bound) -> JsonObject {
        let rows = self.system.entities.iter().zip(&bound.keys).zip(&bound.late);
        let rows = list(rows, |((entity, keys), late)| {
            JsonObject::default()
                .with("entity", entity.name.as_str())
                .with("identities", list(keys, |key| self.printer.literal(key)))
                .with("late", *late)
        });
        let commands = list(self.system.commands.iter().zip(&bound.inputs), |(command, inputs)| {
            let inputs_with_values =
                command.inputs.iter().zip(inputs).enumerate().filter(|(index, _)| *index != command.key_input);
            let values = inputs_with_values.map(|(_, (input, values))| {
                let values = list(values, |value| value.as_ref().map(|value| self.printer.literal(value)));
                (input.name.text.clone(), values)
            });
            JsonObject::default().with("command", command.name.as_str()).with("inputs", values.collect::<Map<_, _>>())
        });
        let assumes = Some(self.printer.assumptions(bound)).filter(|all| !all.is_empty());
        let start = (!bound.start.is_empty()).then(|| list(&bound.start, |start| self.start(start)));
        let bound = JsonObject::named(&bound.name, &bound.docs).with("rows", rows).with("commands", commands);
        bound.with_some("start", start).with_some("assumes", assumes)
    }

    /// Converts the rows of the first worlds. Each has a list of its possible states, and of the values of each field.
    fn start(&self, start: &Start) -> Value {
        list(&start.rows, |row| {
            let entity = self.system.entity(row.entity);
            let fields = entity.fields.iter().zip(&row.fields).map(|(field, values)| {
                let values = list(values, |value| value.as_ref().map(|value| self.printer.literal(value)));
                (field.name.text.clone(), values)
            });
            JsonObject::default()
                .with("entity", entity.name.as_str())
                .with("identity", self.printer.literal(&row.key))
                .with("states", list(&row.states, |state| state_name(entity, *state)))
                .with("fields", fields.collect::<Map<_, _>>())
        })
    }

    fn rule(&self, rule: &Rule) -> JsonObject {
        JsonObject::named(&rule.name, &rule.docs)
            .with("kind", rule.kind.keyword())
            .with("claims", self.printer.rule(&rule.body))
            .with("within", self.bound_names(&rule.within))
    }

    fn bound_names(&self, bounds: &[usize]) -> Value {
        list(bounds, |index| self.system.bounds[*index].name.as_str())
    }
}

fn state_name(entity: &Entity, id: StateId) -> &str {
    &entity.state(id).name.text
}
