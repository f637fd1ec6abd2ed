//! Detects declared names that result in equal Rust names.
//!
//! The macro also generates items of its own. This module lists those at the top of the module, next to the states of
//! an entity, and among the methods of a typed row or a store, so that a collision is reported in terms of the
//! declaration and not by rustc. The states of a single entity are at the top of the module; if there are several
//! entities, each has a module for its states.

use super::scope::GlobalScope;
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{CommandId, Entity, Name, SpanId, System, TypeKind};
use crate::name_map::NameMap;
use crate::spelling::{pascal, snake};

/// Generated items at the top of the module, including type parameters of typed rows.
const ITEMS: [&str; 7] = ["Command", "Event", "Error", "Outcome", "Reply", "S", "R"];

/// Generated items next to the states of an entity.
const STATE_ITEMS: [&str; 2] = ["State", "MayBecome"];

/// Generated modules next to the states of an entity.
const MODULES: [&str; 3] = ["absent", "__sealed", "__illegal"];

/// Generated methods of typed rows, of row structs and of the enum over all states.
const ROW_METHODS: [&str; 5] = ["of", "row", "into_row", "into_any", "satisfies"];

/// Generated methods of a store.
const STORE_METHODS: [&str; 4] = ["new", "execute", "len", "is_empty"];

/// Generated methods of a store for the rows of one entity. With several entities, their name follows after `_`.
const TABLE_METHODS: [&str; 6] = ["get", "insert", "remove", "iter", "slot", "at"];

/// Variables of the derived traits. Rust would take them for patterns if a newtype had their name.
const VARIABLES: [&str; 3] = ["f", "other", "state"];

/// A Rust namespace: the origin of each name, and its location if it is declared.
struct Namespace<'a> {
    scope: &'a GlobalScope<'a>,
    names: NameMap<(String, Option<SpanId>)>,
}

impl<'a> Namespace<'a> {
    /// Creates a namespace with generated items.
    fn new(scope: &'a GlobalScope<'a>, added: &[&str], what: &str) -> Self {
        let mut space = Self { scope, names: NameMap::default() };
        space.reserve(added, what);
        space
    }

    /// Adds generated items.
    fn reserve(&mut self, added: &[&str], what: &str) {
        for name in added {
            self.names.insert(*name, (format!("{what} `{name}`"), None));
        }
    }

    /// Adds an item that is generated from a declared name, and reports a collision.
    fn add(&mut self, rust: String, what: &str, name: &Name) {
        let rust = escaped(rust);
        let what = format!("the {what} `{name}`");
        let Some((other, at)) = self.names.get(&rust) else {
            self.names.insert(rust, (what, Some(name.at)));
            return;
        };
        // A duplicate declaration has been reported already.
        if *other == what {
            return;
        }
        let message = format!("{what} and {other} are both `{rust}` in Rust");
        let problem = Diagnostic::new(Code::NameCollision, name.at, message);
        self.scope.report(match at {
            Some(at) => problem.related(*at, "the other one").help("rename one of them"),
            None if rust == "Error" => problem.help("rename the declared one, for example to `Failed`"),
            None => problem.help("rename the declared one"),
        });
    }
}

/// Adds the `_` with which the macro makes an identifier of a name that has no raw form.
fn escaped(name: String) -> String {
    match name.as_str() {
        "self" | "Self" | "super" | "crate" => name + "_",
        _ if name.starts_with(char::is_numeric) => format!("_{name}"),
        _ => name,
    }
}

/// Reports all collisions.
pub(super) fn check(system: &System, by_entity: &[Vec<CommandId>], scope: &GlobalScope<'_>) {
    if let (true, [machine]) = (scope.is_machine(), &system.entities[..]) {
        machine_items(system, machine, &by_entity[0], scope);
    } else {
        items(system, by_entity, scope);
        for (entity, commands) in system.entities.iter().zip(by_entity) {
            row_methods(entity, commands.iter().map(|id| &system.command(*id).name), scope);
        }
    }
    store_methods(system, scope);
    outcomes(system, scope);
    constructors(system, scope);
}

/// The constructors of newtypes and of the wrappers of other types, which share the namespace of variables.
fn constructors(system: &System, scope: &GlobalScope<'_>) {
    let mut space = Namespace::new(scope, &VARIABLES, "the expansion's own variable");
    for def in system.types.iter().filter(|def| matches!(def.kind, TypeKind::Newtype(..) | TypeKind::External(_))) {
        space.add(def.name.text.clone(), "type", &def.name);
    }
}

/// Items at the top of the module. Modules share their namespace.
fn items(system: &System, by_entity: &[Vec<CommandId>], scope: &GlobalScope<'_>) {
    let mut space = Namespace::new(scope, &ITEMS, "the expansion's own");
    if system.has_more_events() {
        space.reserve(&["RowKey"], "the expansion's own");
    }
    if !system.supplied.is_empty() {
        space.reserve(&["Caller"], "the expansion's own");
    }
    for entity in &system.entities {
        entity_items(entity, &mut space);
    }
    if let [only] = system.entities.as_slice() {
        state_items(system, only, &by_entity[0], &mut space);
        if system.views.is_empty() {
            space.add(format!("{}Store", only.name), "entity", &only.name);
        }
    } else {
        for (entity, commands) in system.entities.iter().zip(by_entity) {
            space.add(snake(&entity.name.text), "module of the entity", &entity.name);
            state_items(system, entity, commands, &mut Namespace::new(scope, &[], ""));
        }
        space.add(format!("{}Store", pascal(system.last_segment())), "context", &system.name);
    }
    for def in system.types.iter().filter(|def| def.states_of.is_none()) {
        space.add(def.name.text.clone(), "type", &def.name);
    }
    for event in &system.events {
        space.add(event.name.text.clone(), "event", &event.name);
    }
    for error in &system.errors {
        space.add(error.name.text.clone(), "error", &error.name);
    }
    for command in &system.commands {
        space.add(command.name.text.clone(), "command", &command.name);
    }
    view_items(system, &mut space);
}

/// The items and methods of a machine whose names cannot give way. The macro finds free names for all others.
fn machine_items(system: &System, machine: &Entity, commands: &[CommandId], scope: &GlobalScope<'_>) {
    let mut space = Namespace::new(scope, &["S", "R"], "the expansion's own");
    entity_items(machine, &mut space);
    for state in &machine.states {
        space.add(state.name.text.clone(), "state", &state.name);
    }
    if system.views.is_empty() {
        space.add(format!("{}Store", machine.name), "machine", &machine.name);
    }
    for def in system.types.iter().filter(|def| def.states_of.is_none()) {
        space.add(def.name.text.clone(), "type", &def.name);
    }
    view_items(system, &mut space);
    state_items(system, machine, commands, &mut Namespace::new(scope, &[], ""));

    let mut methods = Namespace::new(scope, &ROW_METHODS, "the expansion's own method");
    methods.add(machine.key.name.text.clone(), "key", &machine.key.name);
    for command in &system.commands {
        methods.add(snake(&command.name.text), "transition", &command.written);
    }
    for field in machine.fields.iter().filter(|field| field.name.text == "satisfies") {
        methods.add(field.name.text.clone(), "field", &field.name);
    }
}

fn view_items(system: &System, space: &mut Namespace<'_>) {
    for view in &system.views {
        // The store of a single entity has the name of its first view.
        space.add(view.name.text.clone(), "view", &view.name);
        space.add(format!("{}Row", view.name), "view", &view.name);
        if view.query.is_some() {
            space.add(format!("{}Query", view.name), "view", &view.name);
        }
    }
}

fn entity_items(entity: &Entity, space: &mut Namespace<'_>) {
    let name = &entity.name;
    space.add(name.text.clone(), "entity", name);
    for suffix in ["State", "Row", "Mut"] {
        space.add(format!("{name}{suffix}"), "entity", name);
    }
    for suffix in ["", "Mut"] {
        space.add(format!("Any{name}{suffix}"), "entity", name);
    }
}

/// Items next to the states of an entity.
fn state_items(system: &System, entity: &Entity, commands: &[CommandId], space: &mut Namespace<'_>) {
    space.reserve(&STATE_ITEMS, "the expansion's own");
    space.reserve(&MODULES, "the expansion's own module");
    for command in commands.iter().map(|id| &system.command(*id).name) {
        space.add(format!("Accepts{command}"), "command", command);
    }
    for state in &entity.states {
        space.add(state.name.text.clone(), "state", &state.name);
        // The module with the outcomes in this state.
        space.add(snake(&state.name.text), "module of the state", &state.name);
    }
}

/// Methods of a typed row: getters and commands.
fn row_methods<'n>(entity: &Entity, commands: impl Iterator<Item = &'n Name>, scope: &GlobalScope<'_>) {
    let mut rows = Namespace::new(scope, &ROW_METHODS, "the expansion's own method");
    // A field with the name `state` has been reported already.
    let fields = std::iter::once(&entity.key).chain(&entity.fields).filter(|field| field.name.text != "state");
    for field in fields {
        rows.add(field.name.text.clone(), "field", &field.name);
    }
    for command in commands {
        rows.add(snake(&command.text), "command", command);
    }
}

/// Methods of the store: for the rows of each entity, for commands and for views.
fn store_methods(system: &System, scope: &GlobalScope<'_>) {
    let mut store = Namespace::new(scope, &STORE_METHODS, "the expansion's own method");
    let is_only = system.entities.len() == 1;
    if is_only {
        store.reserve(&TABLE_METHODS, "the expansion's own method");
        store.reserve(&["view", "get_mut", "at_mut"], "the expansion's own method");
    } else {
        for name in system.entities.iter().map(|entity| &entity.name) {
            let rows = TABLE_METHODS.iter().map(|verb| format!("{verb}_{}", snake(&name.text)));
            let changing = ["get", "at"].map(|verb| format!("{verb}_{}_mut", snake(&name.text)));
            rows.chain(changing).for_each(|method| store.add(method, "entity", name));
        }
    }
    for command in &system.commands {
        store.add(format!("execute_{}", snake(&command.name.text)), "command", &command.name);
    }
    // The first view of a single entity is the store itself.
    for view in system.views.iter().skip(usize::from(is_only)) {
        store.add(snake(&view.name.text), "view", &view.name);
    }
}

/// Variants of `Outcome`: each command with each of its outcomes.
fn outcomes(system: &System, scope: &GlobalScope<'_>) {
    let mut space = Namespace { scope, names: NameMap::default() };
    for command in &system.commands {
        for outcome in &command.outcomes {
            let rust = format!("{}{}", command.name, pascal(&outcome.name.text));
            space.add(rust, &format!("outcome of `{}`", command.name), &outcome.name);
        }
    }
}
