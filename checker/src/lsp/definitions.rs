//! The definitions of a declaration, by the position of their names.

use selvedge_spec::References;
use selvedge_spec::internal::{RustType, declared_actors};
use selvedge_spec::ir::{Command, Entity, EntityId, Field, Name, SpanId, System, TypeKind};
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
    let mut found = DefinitionCollector { printer: Printer::new(system), definitions: BTreeMap::new() };
    let version = system.version.as_ref().map_or(String::new(), |version| format!(" @ {version:?}"));
    found.add(&system.name, format!("context {}{version}", system.name), &system.docs);
    declared_actors(system).for_each(|(_, actor)| found.add(&actor.name, format!("actor {}", actor.name), &actor.docs));
    for value in &system.supplied {
        found.add(&value.field.name, found.printer.supplied(value), &value.field.docs);
    }
    for (name, value, docs) in &uses.constants {
        let keyword = if name.text.starts_with(char::is_uppercase) { "const" } else { "let" };
        found.add(name, format!("{keyword} {name} = {value};"), docs);
    }

    found.types(system);
    (0..system.entities.len()).for_each(|id| found.entity(system, EntityId(id)));
    for (word, payloads) in [("error", &system.errors), ("event", &system.events)] {
        for payload in payloads {
            let fields = found.list(&payload.fields);
            found.add(&payload.name, format!("{word} {} {{ {fields} }}", payload.name), &payload.docs);
            found.fields(&payload.fields, &format!("of the {word} {}", payload.name));
        }
    }

    system.commands.iter().for_each(|command| found.command(system, command));
    for view in &system.views {
        found.add(&view.name, found.printer.view_head(view), &view.docs);
        view.query.iter().for_each(|query| found.fields(&query.parameters, &format!("of the view {}", view.name)));
    }
    system.bounds.iter().for_each(|bound| found.add(&bound.name, format!("bound {}", bound.name), &bound.docs));
    for rule in &system.rules {
        let claims = found.printer.rule(&rule.body);
        found.add(&rule.name, format!("{} {}: {claims}", rule.kind.keyword(), rule.name), &rule.docs);
    }

    for (row, entity) in &uses.rows {
        found.add(row, format!("{row} in {}", system.entity(*entity).name), "");
    }
    uses.elements.iter().for_each(|(element, list)| found.add(element, format!("{element} in {list}"), ""));

    found.definitions
}

struct DefinitionCollector<'a> {
    printer: Printer<'a>,
    definitions: BTreeMap<SpanId, Definition>,
}

impl DefinitionCollector<'_> {
    fn add(&mut self, name: &Name, signature: String, docs: &str) {
        // A name that the language adds has the position of a declared one, which takes precedence.
        self.definitions.entry(name.at).or_insert_with(|| Definition { signature, docs: docs.trim().to_owned() });
    }

    fn list(&self, fields: &[Field]) -> String {
        fields.iter().map(|field| self.printer.field(field)).collect::<Vec<_>>().join(", ")
    }

    fn fields(&mut self, fields: &[Field], of: &str) {
        for field in fields {
            let signature = format!("{}   // {of}, on the wire {:?}", self.printer.field(field), field.wire);
            self.add(&field.name, signature, &field.docs);
        }
    }

    fn types(&mut self, system: &System) {
        for def in system.types.iter().filter(|def| !def.is_built_in() && def.states_of.is_none()) {
            let name = &def.name;
            let signature = match &def.kind {
                _ if let Some(rust) = RustType::of_def(def) => format!("type {name} = {};", rust.path),
                TypeKind::Newtype(base, range) => {
                    format!("newtype {name}({});", self.printer.base_of(def, base, *range))
                }
                TypeKind::Enum(variants) => {
                    let names: Vec<&str> = variants.iter().map(|(variant, _)| variant.as_str()).collect();
                    format!("enum {name} {{ {} }}", names.join(", "))
                }
                TypeKind::Record(fields) => format!("record {name} {{ {} }}", self.list(fields)),
                TypeKind::External(of) => format!("external {name} = {of:?};"),
            };
            self.add(name, signature, &def.docs);
            match &def.kind {
                TypeKind::Record(fields) => self.fields(fields, &format!("of the record {name}")),
                TypeKind::Enum(variants) => {
                    variants.iter().for_each(|(variant, docs)| self.add(variant, format!("{name}: {variant}"), docs));
                }
                TypeKind::Newtype(..) | TypeKind::External(_) => {}
            }
        }
    }

    fn entity(&mut self, system: &System, id: EntityId) {
        let entity: &Entity = system.entity(id);
        let name = &entity.name;
        self.add(name, format!("entity {name} {{ key {} }}", self.printer.field(&entity.key)), &entity.docs);
        self.fields(std::slice::from_ref(&entity.key), &format!("the key of {name}"));
        self.fields(&entity.fields, &format!("of {name}"));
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

    fn command(&mut self, system: &System, command: &Command) {
        let (name, entity) = (&command.name, &system.entity(command.entity).name);
        let key = command.inputs.get(command.key_input).map_or("", |input| input.name.as_str());
        let inputs = self.list(&command.inputs);
        let printer = self.printer.clone().in_command(command);
        let timer = command.due.as_ref().map_or(String::new(), |due| format!(" {}", printer.due(due)));
        let timer = printer.sender(command).map_or(timer, |sender| format!(" {sender}"));
        self.add(name, format!("command {name}({inputs}) on {entity}[{key}]{timer}"), &command.docs);
        self.fields(&command.declared_inputs(), &format!("an input of {name}"));
        for outcome in &command.outcomes {
            let guard =
                outcome.guard.as_ref().map_or("otherwise".to_owned(), |guard| format!("when {}", printer.expr(guard)));
            let effects = printer.effects_in_full(outcome).join(", ");
            self.add(&outcome.name, format!("{name}.{} {guard} => {effects};", outcome.name), &outcome.docs);
        }
    }
}
