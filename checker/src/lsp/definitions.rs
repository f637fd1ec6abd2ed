//! The definitions of a declaration, by the position of their names.

use selvedge_spec::References;
use selvedge_spec::ir::{Command, EntityId, Field, Name, Payload, SpanId, System, TypeKind};
use selvedge_spec::print::Printer;
use std::collections::BTreeMap;

/// A declared item, as an editor shows it.
pub(super) struct Definition {
    /// The declaration in one line or a few.
    pub(super) signature: String,
    pub(super) docs: String,
}

impl Definition {
    /// The Markdown for a hover.
    pub(super) fn page(&self) -> String {
        let docs = if self.docs.is_empty() { String::new() } else { format!("\n\n{}", self.docs) };
        format!("```selvedge\n{}\n```{docs}", self.signature)
    }
}

/// All declared items, and the rows and elements that conditions bind to names.
///
/// `uses` is the analysis's record of names. It supplies the names that `system` no longer has: those of constants, and
/// of these rows and elements.
pub(super) fn definitions(system: &System, uses: &References) -> BTreeMap<SpanId, Definition> {
    let mut collector = DefinitionCollector { system, printer: Printer::new(system), definitions: BTreeMap::new() };
    collector.add_context();
    collector.add_constants(uses);
    collector.add_types();
    (0..system.entities.len()).for_each(|id| collector.add_entity(EntityId(id)));
    system.errors.iter().for_each(|error| collector.add_payload("error", error));
    system.events.iter().for_each(|event| collector.add_payload("event", event));
    system.commands.iter().for_each(|command| collector.add_command(command));
    collector.add_views();
    collector.add_bounds_and_rules();
    collector.add_variables(uses);
    collector.definitions
}

struct DefinitionCollector<'a> {
    system: &'a System,
    printer: Printer<'a>,
    definitions: BTreeMap<SpanId, Definition>,
}

impl DefinitionCollector<'_> {
    fn add(&mut self, name: &Name, signature: String, docs: &str) {
        // A name that the language adds has the position of a declared one, which takes precedence.
        self.definitions.entry(name.at).or_insert_with(|| Definition { signature, docs: docs.trim().to_owned() });
    }

    fn field_list(&self, fields: &[Field]) -> String {
        fields.iter().map(|field| self.printer.field(field)).collect::<Vec<_>>().join(", ")
    }

    fn add_fields(&mut self, fields: &[Field], of: &str) {
        for field in fields {
            let signature = format!("{}   // {of}, on the wire {:?}", self.printer.field(field), field.wire);
            self.add(&field.name, signature, &field.docs);
        }
    }

    /// Adds the context itself, with its actors and supplied values.
    fn add_context(&mut self) {
        let system = self.system;
        let version = system.version.as_ref().map_or(String::new(), |version| format!(" @ {version:?}"));
        self.add(&system.name, format!("context {}{version}", system.name), &system.docs);

        for actor in &system.actors {
            self.add(&actor.name, format!("actor {}", actor.name), &actor.docs);
        }
        for value in &system.supplied {
            self.add(&value.field.name, self.printer.supplied(value), &value.field.docs);
        }
    }

    fn add_constants(&mut self, uses: &References) {
        for (name, value, docs) in &uses.constants {
            let keyword = if name.text.starts_with(char::is_uppercase) { "const" } else { "let" };
            self.add(name, format!("{keyword} {name} = {value};"), docs);
        }
    }

    fn add_types(&mut self) {
        for def in self.system.types.iter().filter(|def| !def.is_built_in() && def.states_of.is_none()) {
            let name = &def.name;
            let signature = match &def.kind {
                _ if let Some(rust) = &def.rust => format!("type {name} = {};", rust.path),
                TypeKind::Newtype(base, limit) => {
                    format!("newtype {name}({});", self.printer.base_of(def, base, *limit))
                }
                TypeKind::Enum(variants) => {
                    let names: Vec<&str> = variants.iter().map(|(variant, _)| variant.as_str()).collect();
                    format!("enum {name} {{ {} }}", names.join(", "))
                }
                TypeKind::Record(fields) => format!("record {name} {{ {} }}", self.field_list(fields)),
                TypeKind::External(of) => format!("external {name} = {of:?};"),
            };
            self.add(name, signature, &def.description());

            match &def.kind {
                TypeKind::Record(fields) => self.add_fields(fields, &format!("of the record {name}")),
                TypeKind::Enum(variants) => {
                    variants.iter().for_each(|(variant, docs)| self.add(variant, format!("{name}: {variant}"), docs));
                }
                TypeKind::Newtype(..) | TypeKind::External(_) => {}
            }
        }
    }

    fn add_entity(&mut self, id: EntityId) {
        let entity = self.system.entity(id);
        let name = &entity.name;
        self.add(name, format!("entity {name} {{ key {} }}", self.printer.field(&entity.key)), &entity.docs);
        self.add_fields(std::slice::from_ref(&entity.key), &format!("the key of {name}"));
        self.add_fields(&entity.fields, &format!("of {name}"));

        for (state, facts) in entity.states.iter().zip(&entity.facts) {
            let facts = facts.as_ref().map(|facts| self.printer.clone().on(id).facts(facts)).unwrap_or_default();
            let facts = if facts.is_empty() { facts } else { format!("\n// facts: {facts}") };
            self.add(&state.name, format!("state {} of {name}{facts}", state.name), &state.docs);
        }
        for group in &entity.groups {
            let states: Vec<&str> = group.states.iter().map(|id| entity.state(*id).name.as_str()).collect();
            self.add(&group.name, format!("group {}: {{{}}};", group.name, states.join(", ")), &group.docs);
        }
        for mv in &entity.moves {
            let from: Vec<&str> = mv.from.iter().map(|id| entity.state(*id).name.as_str()).collect();
            let to = &entity.state(mv.to).name;
            self.add(&mv.name, format!("move {}: {{{}}} -> {to};", mv.name, from.join(", ")), &mv.docs);
        }
    }

    /// Adds an error or an event.
    fn add_payload(&mut self, keyword: &str, payload: &Payload) {
        let name = &payload.name;
        self.add(name, format!("{keyword} {name} {{ {} }}", self.field_list(&payload.fields)), &payload.docs);
        self.add_fields(&payload.fields, &format!("of the {keyword} {name}"));
    }

    fn add_command(&mut self, command: &Command) {
        let name = &command.name;
        let entity = &self.system.entity(command.entity).name;
        let key = command.inputs.get(command.key_input).map_or("", |input| input.name.as_str());
        let inputs = self.field_list(&command.inputs);
        let printer = self.printer.clone().in_command(command);
        let trigger = match (printer.sender(command), &command.due) {
            (Some(sender), _) => format!(" {sender}"),
            (None, Some(due)) => format!(" {}", printer.due(due)),
            (None, None) => String::new(),
        };
        self.add(name, format!("command {name}({inputs}) on {entity}[{key}]{trigger}"), &command.docs);
        self.add_fields(&command.declared_inputs(), &format!("an input of {name}"));

        for outcome in &command.outcomes {
            let guard =
                outcome.guard.as_ref().map_or("otherwise".to_owned(), |guard| format!("when {}", printer.expr(guard)));
            let effects = printer.effects_in_full(outcome).join(", ");
            self.add(&outcome.name, format!("{name}.{} {guard} => {effects};", outcome.name), &outcome.docs);
        }
    }

    fn add_views(&mut self) {
        for view in &self.system.views {
            self.add(&view.name, self.printer.view_head(view), &view.docs);
            if let Some(query) = &view.query {
                self.add_fields(&query.parameters, &format!("of the view {}", view.name));
            }
        }
    }

    fn add_bounds_and_rules(&mut self) {
        for bound in &self.system.bounds {
            self.add(&bound.name, format!("bound {}", bound.name), &bound.docs);
        }
        for rule in &self.system.rules {
            let claims = self.printer.rule(&rule.body);
            self.add(&rule.name, format!("{} {}: {claims}", rule.kind.keyword(), rule.name), &rule.docs);
        }
    }

    /// Adds the rows and the elements that conditions bind to names.
    fn add_variables(&mut self, uses: &References) {
        for (row, entity) in &uses.rows {
            self.add(row, format!("{row} in {}", self.system.entity(*entity).name), "");
        }
        for (element, list) in &uses.elements {
            self.add(element, format!("{element} in {list}"), "");
        }
    }
}
