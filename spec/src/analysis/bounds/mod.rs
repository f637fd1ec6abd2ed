//! Bounds: a finite domain for every input of every command.

mod constants;
mod domains;
mod records;
mod start;
mod time;

use super::conditions::LocalScope;
use super::members::Members;
use super::scope::{BASES, GlobalScope};
use crate::ast::{BoundDecl, BoundEntry, Context};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Bound, Command, Entity, Field, Literal, Name, SpanId, System, Type, TypeKind};
use crate::name_map::{NameMap, NameSet};
use crate::print::Printer;
use std::cell::{Cell, RefCell};

/// The values of an input or entity. `None` is an absent value.
type Values = Vec<Option<Literal>>;

/// The bounds, in declared order, and the earliest instant that they name without `now`.
pub(super) fn bounds(
    context: &Context,
    scope: &GlobalScope<'_>,
    system: &System,
    members: &Members,
) -> (Vec<Bound>, Option<i64>) {
    scope.check_distinct("bound", &mut context.bounds.iter().map(|decl| &decl.name));
    let resolved: NameSet = system.commands.iter().filter(|it| it.from.is_some()).map(|it| it.name.as_str()).collect();
    let declared = context.commands.iter().filter(|decl| decl.from.is_some()).map(|decl| decl.name.as_str());
    let bad_triggers = declared.filter(|name| !resolved.contains(name)).collect();
    let earliest = Cell::new(None);
    let bounds =
        context.bounds.iter().map(|decl| bound(decl, scope, system, members, &bad_triggers, &earliest)).collect();
    (bounds, earliest.get())
}

/// Sets the start of the clock, given the earliest instant in the bounds. `now` in a bound moves with it.
pub(super) fn start_clock(
    context: &Context,
    scope: &GlobalScope<'_>,
    system: &mut System,
    members: &Members,
    earliest: Option<i64>,
) {
    let start = system.start_before_constants(earliest);
    if start != system.clock_start {
        system.clock_start = start;
        system.bounds = scope.resolve_again(|| bounds(context, scope, system, members).0);
    }
}

/// Resolves one bound.
struct BoundResolver<'a> {
    decl: &'a BoundDecl,
    system: &'a System,
    local: LocalScope<'a>,
    /// The commands whose `from` has an error.
    bad_triggers: &'a NameSet,
    /// The entries by subject, as written.
    entries: NameMap<&'a BoundEntry>,
    /// The values of an entry for one field type, by subject and type. Errors in an entry are thereby reported once.
    read: RefCell<NameMap<Values>>,
    /// Inputs without values, by name and type.
    missing: RefCell<NameMap<MissingInput<'a>>>,
    /// True if every entry could be parsed and has a known subject. Only then are missing entries reported.
    whole: Cell<bool>,
    /// The earliest instant that a bound has named without `now`.
    earliest: &'a Cell<Option<i64>>,
}

/// An input without values.
struct MissingInput<'a> {
    name: &'a str,
    ty: String,
    /// The commands that have this input.
    commands: Vec<&'a str>,
}

fn bound(
    decl: &BoundDecl,
    scope: &GlobalScope<'_>,
    system: &System,
    members: &Members,
    bad_triggers: &NameSet,
    earliest: &Cell<Option<i64>>,
) -> Bound {
    let subjects: Vec<Name> =
        decl.entries.iter().map(|entry| Name { text: subject(entry), at: entry.subject[0].at }).collect();
    scope.check_distinct("domain of", &mut subjects.iter());
    let mut entries = NameMap::default();
    for (entry, subject) in decl.entries.iter().zip(subjects) {
        entries.or_insert(subject.text, entry);
    }

    let local = LocalScope::world(system, scope, members);
    let (read, missing) = (RefCell::default(), RefCell::default());
    let resolver = BoundResolver {
        decl,
        system,
        local,
        bad_triggers,
        entries,
        read,
        missing,
        whole: Cell::new(decl.whole),
        earliest,
    };
    resolver.check_subjects();

    let keys: Vec<Vec<Literal>> = system.entities.iter().map(|entity| resolver.keys(entity)).collect();
    let late = system.entities.iter().map(|entity| resolver.late(entity)).collect();
    let mut inputs: Vec<_> = system.commands.iter().map(|command| resolver.inputs(command, &keys)).collect();
    resolver.add_timers_of_created_rows(&mut inputs);
    resolver.report_missing();
    let start = resolver.starts(&keys);
    let delay = system.commands.iter().map(|command| resolver.delay(command)).collect();
    let skew = system.actors.iter().map(|actor| resolver.skew(actor)).collect();
    let messages = system.commands.iter().map(|command| resolver.messages(command, &keys)).collect();

    Bound {
        name: decl.name.clone(),
        docs: decl.attributes.docs.clone(),
        keys,
        inputs,
        late,
        messages,
        delay,
        skew,
        start,
    }
}

/// The subject of an entry, as written.
fn subject(entry: &BoundEntry) -> String {
    entry.subject.iter().map(Name::as_str).collect::<Vec<_>>().join(".")
}

impl<'a> BoundResolver<'a> {
    fn report(&self, at: SpanId, message: String, help: &str) {
        self.local.scope.report(Diagnostic::new(Code::BadBound, at, message).help(help));
    }

    fn type_name(&self, ty: &Type) -> String {
        Printer::new(self.system).ty(ty)
    }

    fn entry(&self, subject: &str) -> Option<&'a BoundEntry> {
        self.entries.get(subject).copied()
    }

    /// The keys of an entity.
    fn keys(&self, entity: &Entity) -> Vec<Literal> {
        let name = &entity.name;
        if let Some(entry) = self.entry(&name.text) {
            return self.identities(entry, &entity.key, name);
        }
        if self.whole.get() {
            let message = format!("the bound `{}` does not say how many rows of `{name}` there may be", self.decl.name);
            self.report(self.decl.name.at, message, "add an entry with the entity's name: `Entity: 1;`");
        }
        Vec::new()
    }

    /// The domain of each input of a command.
    fn inputs(&self, command: &'a Command, keys: &[Vec<Literal>]) -> Vec<Values> {
        command.inputs.iter().enumerate().map(|(index, input)| self.input(command, index, input, keys)).collect()
    }

    /// The domain of an input. The most specific entry applies: that of the command's input, of the input's name, or
    /// of its type. Without an entry, small types take all their values. A reference, and the input that addresses the
    /// row, take the keys of the entity; an entry for the command's input can restrict the latter.
    fn input(&self, command: &'a Command, index: usize, input: &'a Field, keys: &[Vec<Literal>]) -> Values {
        let name = &input.name.text;
        let own = self.entry(&format!("{}.{name}", command.name));
        if index == command.key_input {
            let keys = &keys[command.entity.0];
            return own
                .map_or_else(|| keys.iter().cloned().map(Some).collect(), |entry| self.some_of(keys, entry, input));
        }
        if let Some(entry) = own.or_else(|| self.entry(name)) {
            return self.values(entry, input);
        }
        let ty = self.type_name(&input.ty);
        let values = match (self.entry(&ty), self.every_value(&input.ty, keys)) {
            (Some(entry), _) => self.values(entry, input),
            (None, Some(all)) => all.into_iter().map(Some).collect(),
            // Events give the values. After an error in the command, it is unknown whether they do.
            (None, None) if command.from.is_some() || self.has_bad_trigger(command) => return Vec::new(),
            (None, None) => {
                let mut missing = self.missing.borrow_mut();
                let input = missing.or_insert(format!("{name} {ty}"), MissingInput { name, ty, commands: Vec::new() });
                input.commands.push(command.name.as_str());
                return Vec::new();
            }
        };
        // An entry for a type does not list absence, so an optional input can be absent in addition.
        let absent = input.optional.then_some(None);
        absent.into_iter().chain(values.into_iter().flatten().map(Some)).collect()
    }

    /// The values of an entry that restricts the keys of an entity. Other values are reported.
    fn some_of(&self, keys: &[Literal], entry: &BoundEntry, input: &Field) -> Values {
        let values = self.values(entry, input);
        let unknown_key = values.iter().flatten().find(|value| !keys.contains(value));
        if let Some(unknown_key) = unknown_key.filter(|_| self.whole.get()) {
            let strange = Printer::new(self.system).literal(unknown_key);
            let message = format!("{strange} is no key of the bound `{}` has", self.decl.name);
            self.report(entry.subject[0].at, message, "name some of them, or give the entity more");
        }
        values
    }

    fn every_value(&self, ty: &Type, keys: &[Vec<Literal>]) -> Option<Vec<Literal>> {
        match ty {
            Type::Ref(entity) => Some(keys[entity.0].clone()),
            Type::Bool => Some(vec![Literal::Bool(false), Literal::Bool(true)]),
            Type::Named(id) => match &self.system.type_def(*id).kind {
                TypeKind::Enum(variants) => {
                    Some((0..variants.len()).map(|index| Literal::Variant(*id, index)).collect())
                }
                TypeKind::Record(_) => self.records(ty, keys),
                _ => None,
            },
            _ => None,
        }
    }

    /// Reports inputs without values, once for each name and type.
    fn report_missing(&self) {
        if !self.whole.get() {
            return;
        }
        for MissingInput { name, ty, commands } in self.missing.borrow().things() {
            let of: Vec<String> = commands.iter().map(|command| format!("`{command}`")).collect();
            let message =
                format!("the bound `{}` gives the input `{name}` of {} no values", self.decl.name, of.join(", "));
            let own = commands.first().map_or(String::new(), |command| format!("`{command}.{name}: {{...}};` or "));
            let fields = self.fields_without_values(ty);
            let fields = if fields.is_empty() { String::new() } else { format!(", or to its fields: {fields}") };
            // An entry cannot name the type of a list.
            let help = if ty.ends_with('>') {
                format!("add `{name}: {{[], [...]}};` or `{name}: up to 2 of {{...}};`")
            } else {
                format!("add `{name}: {{...}};`, {own}`{ty}: {{...}};`{fields}")
            };
            self.report(self.decl.name.at, message, &help);
        }
    }

    /// Reports entries with an unknown subject. An entry that is unused because of more specific ones is valid.
    fn check_subjects(&self) {
        let mut subjects: NameSet = BASES.iter().map(|(base, _)| *base).collect();
        for input in self.system.commands.iter().flat_map(|command| &command.inputs) {
            subjects.insert(input.name.as_str());
            subjects.insert(self.type_name(&input.ty));
        }
        for entity in &self.system.entities {
            subjects.insert(entity.name.as_str());
        }
        for field in self.fields_of_inputs() {
            subjects.insert(field.name.as_str());
            subjects.insert(self.type_name(&field.ty));
        }

        let commands: NameMap<&Command> =
            self.system.commands.iter().map(|command| (command.name.as_str(), command)).collect();
        let meant = self.meant();

        for entry in self.entries.things() {
            let known = match entry.subject.as_slice() {
                [entity, late] if late.text == "late" && self.local.scope.entities.contains(&entity.text) => {
                    self.add_references(entity, &meant);
                    true
                }
                [owner, word] if let Some(declared) = self.assumption_about(owner, word) => {
                    self.local.scope.add_reference(owner, declared);
                    true
                }
                [record, field] if self.record(&record.text).is_some() => self.record_field(record, field),
                [command, input] => self.command_input(&commands, command, input),
                [name, ..] if !subjects.contains(&name.text) => {
                    self.local.scope.report_unknown("entity, input or type of an input", name, &mut subjects.iter());
                    false
                }
                [name] => {
                    self.add_references(name, &meant);
                    true
                }
                _ => true,
            };
            self.whole.set(self.whole.get() && known);
        }
    }

    /// The declarations to which a subject can refer: an entity, all inputs of the name, or a type.
    fn meant(&self) -> NameMap<Vec<SpanId>> {
        let entities = self.system.entities.iter().map(|entity| &entity.name);
        let types = self.system.types.iter().filter(|def| !def.is_built_in()).map(|def| &def.name);
        let inputs = self.system.commands.iter().flat_map(|command| &command.inputs).map(|input| &input.name);
        let mut meant: NameMap<Vec<SpanId>> = NameMap::default();
        for declared in entities.chain(types).chain(inputs) {
            meant.or_insert(declared.as_str(), Vec::new()).push(declared.at);
        }
        meant
    }

    /// Records the declarations to which a subject refers.
    fn add_references(&self, name: &Name, meant: &NameMap<Vec<SpanId>>) {
        meant.get(name.as_str()).into_iter().flatten().for_each(|at| self.local.scope.add_reference(name, *at));
    }

    /// Returns true if the command has this input, and reports an error otherwise.
    fn command_input(&self, commands: &NameMap<&Command>, command: &Name, input: &Name) -> bool {
        let Some(declared) = commands.get(command.as_str()) else {
            self.local.scope.report_unknown("command", command, &mut commands.names());
            return false;
        };
        let mut inputs = declared.inputs.iter().map(|input| input.name.as_str());
        let known = inputs.clone().any(|declared| declared == input.text);
        if !known {
            self.local.scope.report_unknown("input", input, &mut inputs);
        }
        self.local.scope.add_reference(command, declared.name.at);
        let meant = declared.inputs.iter().filter(|declared| declared.name.text == input.text);
        meant.for_each(|declared| self.local.scope.add_reference(input, declared.name.at));
        known
    }
}
