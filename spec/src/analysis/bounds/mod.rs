//! Bounds: a finite domain for every input of every command.

mod comparisons;
mod constants;
mod derived;
mod domains;
mod left_out;
mod records;
#[cfg(feature = "checks")]
mod sketch;
mod start;
mod time;

#[cfg(feature = "checks")]
pub use sketch::{BoundSketch, SketchedKeys};

use super::conditions::LocalScope;
use super::members::Members;
use super::scope::{BASES, GlobalScope};
use crate::ast::{BoundDecl, BoundEntry, Context};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Bound, Command, CommandId, Field, Literal, Name, Oversize, SpanId, Start, System, Type, TypeKind};
use crate::name_map::{NameMap, NameSet};
use crate::print::Printer;
use comparisons::Comparisons;
use std::cell::{Cell, RefCell};

/// The most [single values](crate::ir::single_values) in the lists or the records that are generated for one input.
const MAX_GENERATED: u128 = 1_000_000;

/// The values of an input or entity. `None` is an absent value.
type Values = Vec<Option<Literal>>;

/// The bounds, in declared order, and the earliest instant that they name without `now`. Derived values are
/// provisional until [`complete`].
pub(super) fn bounds(
    context: &Context,
    scope: &GlobalScope<'_>,
    system: &System,
    members: &Members,
) -> (Vec<Bound>, Option<i64>) {
    resolve(context, scope, system, members, &Comparisons::default())
}

fn resolve(
    context: &Context,
    scope: &GlobalScope<'_>,
    system: &System,
    members: &Members,
    comparisons: &Comparisons,
) -> (Vec<Bound>, Option<i64>) {
    scope.check_distinct("bound", &mut context.bounds.iter().map(|decl| &decl.name));
    let resolved: NameSet = system.commands.iter().filter(|it| it.from.is_some()).map(|it| it.name.as_str()).collect();
    let declared = context.commands.iter().filter(|decl| decl.from.is_some()).map(|decl| decl.name.as_str());
    let bad_triggers = declared.filter(|name| !resolved.contains(name)).collect();
    let totals = Totals::default();
    let bounds = context
        .bounds
        .iter()
        .map(|decl| bound(decl, scope, system, members, &bad_triggers, &totals, comparisons))
        .collect();
    (bounds, totals.earliest.get())
}

/// Does what needs the rules and a system without errors: derives values from its comparisons, sets the start of
/// the clock, given the earliest instant in the bounds, and tests their sizes. `now` in a bound moves with the clock.
pub(super) fn complete(
    context: &Context,
    scope: &GlobalScope<'_>,
    system: &mut System,
    members: &Members,
    earliest: Option<i64>,
) {
    let start = system.start_before_constants(earliest);
    let has_derived = system.bounds.iter().any(|bound| !bound.derived.is_empty());
    let has_left_out = context.bounds.iter().any(|decl| !decl.without.is_empty());

    if start != system.clock_start || has_derived || has_left_out {
        system.clock_start = start;
        let comparisons = Comparisons::of(system);
        system.bounds = scope.resolve_again(|| resolve(context, scope, system, members, &comparisons).0);
    }
    system.bounds.iter().for_each(|bound| refuse_oversize(bound, scope));
}

/// Reports a bound that is too large to be listed, so that no tool tries it.
fn refuse_oversize(bound: &Bound, scope: &GlobalScope<'_>) {
    let Some(size) = Oversize::of(bound) else { return };
    let message = format!("the bound `{}` has {size}", bound.name);
    scope.report(Diagnostic::new(Code::BadBound, bound.name.at, message).help(Oversize::HELP));
}

/// The findings about all bounds so far.
#[derive(Default)]
struct Totals {
    /// The earliest instant that a bound has named without `now`.
    earliest: Cell<Option<i64>>,
    /// The single values in the domains.
    listed: Cell<u128>,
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
    comparisons: &'a Comparisons,
    /// The keys so far, and their parts.
    key_parts: RefCell<Vec<Literal>>,
    /// The numbers, texts and instants of the keys, the entries and the first rows, each with its field.
    named_values: RefCell<Vec<(&'a Field, Literal)>>,
    /// True if every entry could be parsed and has a known subject.
    whole: Cell<bool>,
    totals: &'a Totals,
}

fn bound(
    decl: &BoundDecl,
    scope: &GlobalScope<'_>,
    system: &System,
    members: &Members,
    bad_triggers: &NameSet,
    totals: &Totals,
    comparisons: &Comparisons,
) -> Bound {
    let subjects: Vec<Name> =
        decl.entries.iter().map(|entry| Name { text: subject(entry), at: entry.subject[0].at }).collect();
    scope.check_distinct("domain of", &mut subjects.iter());
    let mut entries = NameMap::default();
    for (entry, subject) in decl.entries.iter().zip(subjects) {
        entries.or_insert(subject.text, entry);
    }

    let local = LocalScope::world(system, scope, members);
    let resolver = BoundResolver {
        decl,
        system,
        local,
        bad_triggers,
        entries,
        read: RefCell::default(),
        comparisons,
        key_parts: RefCell::default(),
        named_values: RefCell::default(),
        whole: Cell::new(decl.whole),
        totals,
    };
    resolver.check_subjects();

    let mut derived = Vec::new();
    let keys = resolver.keys(&mut derived);
    let late = system.entities.iter().map(|entity| resolver.late(entity)).collect();
    let start = resolver.starts(&keys);
    let mut inputs = resolver.inputs(&keys, &start, &mut derived);
    resolver.add_timers_of_created_rows(&mut inputs);
    let delay = system.commands.iter().map(|command| resolver.delay(command)).collect();
    let skew = resolver.skews();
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
        derived,
    }
}

/// Adds absence to the values of an optional field.
fn with_absence(field: &Field, values: impl IntoIterator<Item = Literal>) -> Values {
    field.optional.then_some(None).into_iter().chain(values.into_iter().map(Some)).collect()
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

    /// The index of the bound, once the system has its bounds.
    fn index(&self) -> Option<usize> {
        self.system.bounds.iter().position(|bound| bound.name.text == self.decl.name.text)
    }

    /// The keys of each entity. Adds an entry to `derived` for each that has none.
    fn keys(&self, derived: &mut Vec<String>) -> Vec<Vec<Literal>> {
        let entities = self.system.entities.iter().enumerate();
        let (named, others): (Vec<_>, Vec<_>) = entities.partition(|(_, it)| self.entry(&it.name.text).is_some());
        let mut keys = vec![Vec::new(); self.system.entities.len()];

        for (index, entity) in named.into_iter().chain(others) {
            if let Some(entry) = self.entry(&entity.name.text) {
                keys[index] = self.identities(entry, &entity.key, &entity.name);
            } else if self.whole.get() {
                keys[index] = self.derived_keys(&entity.key, &keys);
                let values = Printer::new(self.system).domain(keys[index].iter().map(Some));
                derived.push(format!("{}: {{{values}}};", entity.name));
            }
            keys[index].iter().for_each(|key| self.note_value(&entity.key, key, true));
        }
        keys
    }

    /// The domain of each input of each command. Adds an entry to `derived` for each that needs one.
    fn inputs(&self, keys: &[Vec<Literal>], starts: &[Start], derived: &mut Vec<String>) -> Vec<Vec<Values>> {
        let system = self.system;
        let mut inputs = vec![Vec::new(); system.commands.len()];
        let mut missing = Vec::new();
        for (id, command) in system.commands.iter().enumerate() {
            for (index, input) in command.inputs.iter().enumerate() {
                let values = self.input(command, index, input, keys);
                if values.is_none() && self.whole.get() {
                    missing.push((CommandId(id), index));
                }
                inputs[id].push(values.unwrap_or_default());
            }
        }
        self.leave_out_commands(&mut inputs);
        if missing.is_empty() {
            return inputs;
        }

        let of_commands = system.commands.iter().map(|command| &command.inputs).zip(&inputs);
        let of_rows = starts.iter().flat_map(|it| &it.rows).map(|row| (&system.entity(row.entity).fields, &row.fields));
        for (field, values) in of_commands.chain(of_rows).flat_map(|(fields, domains)| fields.iter().zip(domains)) {
            values.iter().flatten().for_each(|value| self.note_value(field, value, false));
        }
        for &(id, index) in &missing {
            inputs[id.0][index] = self.derived_values(&system.command(id).inputs[index], keys);
        }

        let printer = Printer::new(system);
        derived.extend(printer.input_entries(&|id, index| {
            let is_listed = missing.binary_search(&(id, index)).is_ok() && !inputs[id.0].iter().any(Vec::is_empty);
            is_listed.then(|| printer.domain(inputs[id.0][index].iter().map(Option::as_ref)))
        }));
        inputs
    }

    /// The domain of an input. The most specific entry applies: that of the command's input, of the input's name, or
    /// of its type. Without an entry, small types take all their values. A reference, and the input that addresses the
    /// row, take the keys of the entity; an entry for the command's input can restrict the latter.
    /// `None` if the values have to be derived.
    fn input(&self, command: &Command, index: usize, input: &Field, keys: &[Vec<Literal>]) -> Option<Values> {
        let name = &input.name.text;
        let own = self.entry(&format!("{}.{name}", command.name));
        if index == command.key_input {
            let keys = &keys[command.entity.0];
            let all = || keys.iter().cloned().map(Some).collect();
            return Some(own.map_or_else(all, |entry| self.some_of(keys, entry, input)));
        }
        if let Some(entry) = own.or_else(|| self.entry(name)) {
            return Some(self.values(entry, input));
        }

        // Events give the values. After an error in the command, it is unknown whether they do.
        let needs_none = command.from.is_some() || self.has_bad_trigger(command);
        self.values_of_type(input, keys).or_else(|| needs_none.then(Vec::new))
    }

    /// The values of the entry for a field's type, or all of a small type. An optional field can also be absent.
    fn values_of_type(&self, field: &Field, keys: &[Vec<Literal>]) -> Option<Values> {
        Some(match self.entry(&self.type_name(&field.ty)) {
            Some(entry) => with_absence(field, self.values(entry, field).into_iter().flatten()),
            None => self.listed(|| Some(with_absence(field, self.every_value(&field.ty, keys)?)))?,
        })
    }

    /// The values of an entry that restricts the keys of an entity. Other values are reported.
    fn some_of(&self, keys: &[Literal], entry: &BoundEntry, input: &Field) -> Values {
        let values = self.values(entry, input);
        let unknown_key = values.iter().flatten().find(|value| !keys.contains(value));
        if let Some(unknown_key) = unknown_key.filter(|_| self.whole.get()) {
            let strange = Printer::new(self.system).literal(unknown_key);
            let message = format!("{strange} is not a key of the bound `{}`", self.decl.name);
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
