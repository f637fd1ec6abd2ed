//! JSON Schema of the wire format. It is as strict as the decoders, except for the points listed in `docs/reference/exports.md`.

use crate::ir::Variant;
use crate::ir::{
    Command, Entity, Fact, Facts, Field, IntRange, IntSet, Known, KnownType, Limit, Payload, Presence, RustType, Slot,
    StateId, System, Type, TypeDef, TypeKind, View,
};
use serde_json::{Map, Value, json};

/// The form of RFC 3339. `format` checks the rest.
const INSTANT: &str =
    "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-5][0-9](\\.[0-9]{1,9})?(Z|[+-][0-9]{2}:[0-9]{2})$";

/// The schema of a system. Its definitions are `#/$defs/command`, `reply`, `event`, `error`, `row.ENTITY`, `view.VIEW`
/// and `type.TYPE`.
#[must_use]
pub fn schema(system: &System) -> Value {
    let system = &*system.service();
    json!({
        "$schema": "https://json-schema.org/draft/2020-12/schema",
        "title": system.name.text,
        "description": system.docs,
        "$defs": Schema { system, place: "#/$defs/", used_for: SchemaUse::Whole }.definitions(),
    })
}

/// The values that a schema describes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaUse {
    /// Whole values, as the service writes them.
    Whole,
    /// The values in a request, which lack the tenant.
    Request,
}

/// Creates schemas for one system.
#[derive(Clone, Copy)]
pub(super) struct Schema<'a> {
    pub(super) system: &'a System,
    /// The prefix of references to definitions.
    pub(super) place: &'static str,
    pub(super) used_for: SchemaUse,
}

impl Schema<'_> {
    /// All definitions by name.
    pub(super) fn definitions(&self) -> Map<String, Value> {
        let Self { system, .. } = self;
        let mut defs = Map::new();
        for (ty, def) in system.named_types() {
            defs.insert(format!("type.{}", def.name), documented(self.definition(&ty, def), &def.description()));
        }
        for entity in &system.entities {
            defs.insert(format!("row.{}", entity.name), documented(self.row(entity), &entity.docs));
        }
        for view in &system.views {
            defs.insert(format!("view.{}", view.name), documented(self.view_row(view, None), &view.docs));
        }
        defs.insert("command".to_owned(), self.command());
        defs.insert("event".to_owned(), self.payloads(&system.events));
        defs.insert("error".to_owned(), self.payloads(&system.errors));
        let mut reply = self.reply();
        if system.has_more_events() {
            reply["properties"]["more_events"] = self.more_events();
        }
        defs.insert("reply".to_owned(), reply);
        defs
    }

    /// Returns true if the described values of a type lack a tenant that its whole values contain.
    pub(super) fn lacks_tenant(&self, ty: &Type) -> bool {
        self.used_for == SchemaUse::Request && self.system.contains_tenant(ty) && !self.system.is_tenant(ty)
    }

    pub(super) fn definition(&self, ty: &Type, def: &TypeDef) -> Value {
        match &def.kind {
            _ if let Some(variants) = self.system.variants(ty) => {
                json!({ "anyOf": variants.iter().map(|it| self.variant(it)).collect::<Vec<_>>() })
            }
            TypeKind::Newtype(_, Limit::Length(length)) => limited_text(*length),
            _ if let Some(rust) = &def.rust => rust_type(rust),
            TypeKind::Newtype(_, Limit::Range(IntRange { low, high }) | Limit::Duration(IntRange { low, high })) => {
                json!({ "type": "integer", "minimum": low, "maximum": high })
            }
            TypeKind::Newtype(base, Limit::None) => self.ty(base),
            TypeKind::Enum(variants) => {
                json!({ "enum": variants.iter().map(|(name, _)| name.as_str()).collect::<Vec<_>>() })
            }
            TypeKind::Record(fields) => self.object(fields.iter(), None),
            TypeKind::External(name) => json!({ "description": format!("{name}, which another context declares") }),
        }
    }

    fn variant(&self, variant: &Variant) -> Value {
        let name = variant.name.as_str();
        match variant.only_field() {
            _ if variant.fields.is_empty() => documented(json!({ "enum": [name] }), &variant.docs),
            Some(field) => named(name, self.ty(&field.ty), &variant.docs),
            None => named(name, self.object(variant.fields.iter(), None), &variant.docs),
        }
    }

    pub(super) fn ty(&self, ty: &Type) -> Value {
        match ty {
            Type::Bool => json!({ "type": "boolean" }),
            Type::Int => json!({ "type": "integer", "minimum": i64::MIN, "maximum": i64::MAX }),
            Type::String => json!({ "type": "string" }),
            Type::Timestamp => json!({ "type": "string", "format": "date-time", "pattern": INSTANT }),
            Type::Json => json!({}),
            Type::List(item) => json!({ "type": "array", "items": self.ty(item) }),
            Type::Set(item) => json!({ "type": "array", "items": self.ty(item), "uniqueItems": true }),
            Type::Ref(entity) => self.ty(self.system.identity(*entity)),
            Type::Named(_) if let Some((item, length)) = self.system.array(ty) => {
                json!({ "type": "array", "items": self.ty(item), "minItems": length, "maxItems": length })
            }
            Type::Named(id) => {
                let kind = if self.lacks_tenant(ty) { "request" } else { "type" };
                self.reference(&format!("{kind}.{}", self.system.type_def(*id).name))
            }
        }
    }

    /// A reference to a definition. It is a URI, so other characters than those of ASCII are encoded.
    fn reference(&self, name: &str) -> Value {
        let encode = |byte: u8| if byte.is_ascii() { char::from(byte).to_string() } else { format!("%{byte:02X}") };
        json!({ "$ref": format!("{}{}", self.place, name.bytes().map(encode).collect::<String>()) })
    }

    /// Returns true if every JSON value belongs to the type.
    fn is_any(&self, ty: &Type) -> bool {
        match self.system.underlying_type(ty) {
            Type::Json => true,
            ty => matches!(self.system.underlying_kind(ty), Some(TypeKind::External(_))),
        }
    }

    /// The schema of an object with exactly these fields, restricted by `facts`.
    pub(super) fn object<'f>(&self, fields: impl Iterator<Item = &'f Field>, facts: Option<&[Fact]>) -> Value {
        let (mut properties, mut required) = (Map::new(), Vec::new());
        for (index, field) in fields.enumerate() {
            let fact = facts.and_then(|facts| facts.get(index));
            let presence = fact.map_or(Presence::Either, |fact| fact.presence);
            if presence == Presence::Absent || self.used_for == SchemaUse::Request && self.system.is_tenant(&field.ty) {
                continue;
            }
            properties.insert(field.wire.clone(), documented(self.field(field, fact), &field.docs));
            if presence == Presence::Present || !field.optional {
                required.push(field.wire.clone());
            }
        }
        closed(properties, &required)
    }

    fn field(&self, field: &Field, fact: Option<&Fact>) -> Value {
        if field.optional && self.is_any(&field.ty) {
            // An absent field is omitted, even if its type includes `null`.
            return json!({ "not": { "type": "null" } });
        }
        match fact.map(|fact| &fact.value) {
            None | Some(Known::Any) => self.ty(&field.ty),
            Some(known) => self.known(&field.ty, known),
        }
    }

    fn known(&self, ty: &Type, known: &Known) -> Value {
        match (known, self.system.underlying_kind(ty)) {
            (Known::Bool(value), _) => json!({ "type": "boolean", "enum": [value] }),
            (Known::Int(set), _) => integers(set),
            (Known::Enum(variants), Some(TypeKind::Enum(names))) => {
                json!({ "enum": variants.iter().map(|index| names[*index].0.as_str()).collect::<Vec<_>>() })
            }
            (Known::Record(facts), Some(TypeKind::Record(fields))) => self.object(fields.iter(), Some(facts)),
            (Known::Any | Known::Enum(_) | Known::Record(_), _) => self.ty(ty),
        }
    }

    /// The schema of a row: one alternative for each state.
    fn row(&self, entity: &Entity) -> Value {
        let states = entity.state_ids().map(|id| {
            let facts = entity.facts[id.0].as_ref().map(|Facts { fields }| fields.as_slice());
            let mut object = self.object(entity.fields.iter(), facts);
            add(&mut object, &entity.key.wire, documented(self.ty(&entity.key.ty), &entity.key.docs));
            add(&mut object, "state", documented(json!({ "const": entity.state(id).wire }), &entity.state(id).docs));
            object
        });
        json!({ "anyOf": states.collect::<Vec<_>>() })
    }

    /// The schema of a view's rows in one state, or in any.
    pub(super) fn view_row(&self, view: &View, state: Option<StateId>) -> Value {
        let entity = self.system.entity(view.entity);
        let facts = state.and_then(|id| entity.facts[id.0].as_ref());
        let mut object = closed(Map::new(), &[]);
        for shown in &view.fields {
            let (field, fact) = match shown.slot {
                Slot::Key => (&entity.key, None),
                Slot::Field(id) => (entity.field(id), facts.map(|facts| &facts.fields[id.0])),
                Slot::State => {
                    let names: Vec<&str> = entity.states.iter().map(|state| state.wire.as_str()).collect();
                    let schema = state.map_or(json!({ "enum": names }), |id| json!({ "const": names[id.0] }));
                    add(&mut object, &shown.wire, schema);
                    continue;
                }
            };
            let schema = documented(self.field(field, fact), &field.docs);
            match fact.map_or(Presence::Either, |fact| fact.presence) {
                Presence::Absent => {}
                Presence::Either if field.optional => object["properties"][&shown.wire] = schema,
                Presence::Either | Presence::Present => add(&mut object, &shown.wire, schema),
            }
        }
        object
    }

    fn command(&self) -> Value {
        let command =
            |command: &Command| named(&command.name.text, self.object(command.inputs.iter(), None), &command.docs);
        json!({ "anyOf": self.system.commands.iter().map(command).collect::<Vec<_>>() })
    }

    fn payloads(&self, payloads: &[Payload]) -> Value {
        match payloads {
            [] => json!(false),
            payloads => json!({ "anyOf": payloads.iter().map(|payload| self.payload(payload)).collect::<Vec<_>>() }),
        }
    }

    /// The schema of an event or error.
    fn payload(&self, payload: &Payload) -> Value {
        named(&payload.name.text, self.object(payload.fields.iter(), None), &payload.docs)
    }

    /// The schema of a reply's `more_events`.
    pub(super) fn more_events(&self) -> Value {
        let rows: Vec<Value> =
            self.system.entities.iter().map(|entity| named(&entity.name.text, self.ty(&entity.key.ty), "")).collect();
        let properties = [("row".to_owned(), json!({ "anyOf": rows })), ("event".to_owned(), self.reference("event"))];
        json!({ "type": "array", "items": closed(properties.into_iter().collect(), &["event".to_owned()]) })
    }

    /// The schema of replies. Like the decoder, it accepts every event and error with every outcome.
    fn reply(&self) -> Value {
        let answers = self.system.commands.iter().map(|command| {
            let outcomes: Vec<&str> = command.outcomes.iter().map(|outcome| outcome.wire.as_str()).collect();
            json!({ "properties": { "command": { "const": command.name.text }, "outcome": { "enum": outcomes } } })
        });
        let properties = json!({
            "command": { "type": "string" },
            "outcome": { "type": "string" },
            "event": { "$ref": format!("{}event", self.place) },
            "error": { "$ref": format!("{}error", self.place) },
        });
        json!({
            "type": "object",
            "properties": properties,
            "required": ["command", "outcome"],
            "additionalProperties": false,
            "anyOf": answers.collect::<Vec<_>>(),
        })
    }
}

/// Adds a required field.
fn add(object: &mut Value, wire: &str, schema: Value) {
    object["properties"][wire] = schema;
    if let Some(required) = object["required"].as_array_mut() {
        required.push(wire.into());
    }
}

pub(super) fn closed(properties: Map<String, Value>, required: &[String]) -> Value {
    let mut object = json!({ "type": "object", "required": required, "additionalProperties": false });
    object["properties"] = properties.into();
    object
}

/// `{"NAME": ...}`
fn named(name: &str, schema: Value, docs: &str) -> Value {
    let properties = std::iter::once((name.to_owned(), documented(schema, docs))).collect();
    closed(properties, &[name.to_owned()])
}

pub(super) fn documented(mut schema: Value, docs: &str) -> Value {
    if let Some(object) = schema.as_object_mut().filter(|_| !docs.is_empty()) {
        object.insert("description".to_owned(), docs.trim().into());
    }
    schema
}

fn integers(set: &IntSet) -> Value {
    let range = |(low, high): &(i128, i128)| json!({ "type": "integer", "minimum": low, "maximum": high });
    match set.ranges.as_slice() {
        [one] => range(one),
        ranges => json!({ "anyOf": ranges.iter().map(range).collect::<Vec<_>>() }),
    }
}

/// The schema of a text with these lengths.
pub(super) fn limited_text(IntRange { low, high }: IntRange) -> Value {
    json!({ "type": "string", "minLength": low, "maxLength": high })
}

/// The schema of a Rust type. Only the type itself knows all its values, so the schema may accept more.
fn rust_type(rust: &RustType) -> Value {
    let mut schema = if rust.is_comparable() {
        json!({ "type": "string", "examples": [rust.fitted_text("a")] })
    } else {
        let examples: Vec<Value> = rust.examples.iter().filter_map(|text| text.parse().ok()).collect();
        json!({ "examples": examples })
    };

    match KnownType::of_path(&rust.path) {
        Some(KnownType::Uuid) => schema["format"] = json!("uuid"),
        Some(KnownType::Decimal) => schema["type"] = json!(["string", "number"]),
        Some(KnownType::F32 | KnownType::F64) => schema["type"] = json!("number"),
        Some(KnownType::U64 | KnownType::Usize) => schema["type"] = json!("integer"),
        None => {}
    }
    schema
}
