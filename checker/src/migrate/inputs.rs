//! Describes the inputs of a command: their values, and where they come from.
//!
//! No user sees these descriptions. They are compared between the old and the new version, to find the commands that a
//! migration leaves unchanged. So they contain no id of a single version: `amount: Cents` and `amount: Money` get the
//! same description if both types are `Int in 1..=100`.
//!
//! Equal descriptions must have equal meanings. A needless difference is harmless: the command then counts as changed.
//!
//! `index` is that of a command in the [`Union`] of both versions.

#![deny(clippy::wildcard_enum_match_arm)]

use super::union::Union;
use selvedge_spec::ir::{
    Command, Field, FieldId, Step, System, Trigger, Type, TypeKind, declared_paths, key_sources, range,
};
use std::collections::{BTreeMap, BTreeSet};

/// When a command comes, and with which inputs.
#[derive(PartialEq, Eq)]
pub(super) struct Sending<'a> {
    /// The timing of the command as text: timer or not, and the delays and errors of clocks that the bounds assume.
    timing: String,
    inputs: Vec<SentInput<'a>>,
}

#[derive(PartialEq, Eq)]
struct SentInput<'a> {
    name: &'a str,
    wire: &'a str,
    values: String,
    origin: InputOrigin<'a>,
}

/// The source of the value of an input.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum InputOrigin<'a> {
    /// A client chooses it.
    Client,
    /// The sender copies this field of the addressed row (`reads`). The id is one of the union, where a kept field has
    /// the same id for both versions.
    Row(FieldId),
    /// A message brings it (`from`).
    Event {
        name: &'a str,
        /// The wire names of the event's fields that make up the input. A built key has several.
        fields: Vec<Option<&'a str>>,
        /// For each field of a built key, the declared input that gives it.
        key_sources: BTreeMap<&'a str, &'a str>,
        rank_among_receivers: Option<usize>,
        is_unordered: bool,
    },
}

impl<'a> Union<'a> {
    pub(super) fn sending(&self, index: usize) -> Sending<'a> {
        let (version, command) = self.declared(index);
        let inputs = command.inputs.iter().enumerate().map(|(position, input)| SentInput {
            name: input.name.as_str(),
            wire: input.wire.as_str(),
            values: values(version, input),
            origin: self.origin(index, position),
        });
        Sending { timing: self.timing(index), inputs: inputs.collect() }
    }

    /// Describes where the input at a position comes from.
    pub(super) fn origin(&self, index: usize, position: usize) -> InputOrigin<'a> {
        let (version, command) = self.declared(index);
        let Some(trigger) = &command.from else {
            let read = self.system.commands[index].reads.iter().find(|(input, _)| *input == position);
            return read.map_or(InputOrigin::Client, |(_, field)| InputOrigin::Row(*field));
        };

        InputOrigin::Event {
            name: trigger.name.as_str(),
            fields: event_fields(version, command, trigger, position),
            key_sources: key_sources(version, command),
            rank_among_receivers: rank_among_receivers(version, command, trigger),
            is_unordered: trigger.event.is_some_and(|event| version.events[event.0].is_unordered),
        }
    }
}

/// The wire names of the fields of an event that go into the input at a position. Each is `None` if the event is
/// declared outside, and `version` is only the service.
fn event_fields<'s>(
    version: &'s System,
    command: &Command,
    trigger: &Trigger,
    position: usize,
) -> Vec<Option<&'s str>> {
    let mut names = Vec::new();
    for (field, target) in trigger.fields.iter().zip(declared_paths(command)) {
        if target.steps[0] == Step::Input(position) {
            names.push(trigger.event.map(|event| version.events[event.0].fields[*field].wire.as_str()));
        }
    }
    names
}

/// The position of a command among those that come from its event. They run in the order of the declaration.
fn rank_among_receivers(version: &System, command: &Command, trigger: &Trigger) -> Option<usize> {
    let is_receiver = |other: &&Command| other.from.as_ref().is_some_and(|from| from.name.text == trigger.name.text);
    version.commands.iter().filter(is_receiver).position(|receiver| receiver.name.text == command.name.text)
}

/// Describes the values of a field, whatever its types are called.
pub(super) fn values(system: &System, field: &Field) -> String {
    describe_values(system, field, &mut Vec::new())
}

/// `visited` has the records that are described already.
fn describe_values<'s>(system: &'s System, field: &'s Field, visited: &mut Vec<&'s Type>) -> String {
    let mut ty = &field.ty;
    let mut text = format!("{} ", field.optional);
    while let list @ (Type::List(item) | Type::Set(item)) = system.underlying_type(ty) {
        text += if matches!(list, Type::Set(_)) { "set of " } else { "list of " };
        ty = item;
    }
    let of_item = match system.underlying_kind(ty) {
        Some(TypeKind::Enum(variants)) => {
            let names: BTreeSet<_> = variants.iter().map(|(name, _)| name.as_str()).collect();
            format!("one of {names:?}")
        }
        Some(TypeKind::Record(fields)) => describe_record(system, system.underlying_type(ty), fields, visited),
        // All external types have the same values.
        Some(TypeKind::External(_)) => "any JSON".to_owned(),
        Some(TypeKind::Newtype(..)) => unreachable!("`underlying_kind` resolves newtypes"),
        None if let Some(length) = system.text_length(ty) => format!("text {length:?}"),
        None => format!("{:?} {:?}", system.underlying_type(ty), range(system, ty)),
    };
    format!("{text}{of_item}")
}

/// Describes each record once, and from then on by its position in `visited`. That ends the recursion for a record that
/// contains itself, and keeps the text short if many fields share a record.
fn describe_record<'s>(
    system: &'s System,
    record: &'s Type,
    fields: &'s [Field],
    visited: &mut Vec<&'s Type>,
) -> String {
    if let Some(number) = visited.iter().position(|known| *known == record) {
        return format!("record {number}");
    }
    visited.push(record);

    // The numbers must not depend on the order in which the fields are declared.
    let by_name: BTreeMap<_, _> = fields.iter().map(|field| (&field.wire, field)).collect();
    let parts = by_name.iter().map(|(name, field)| format!("{name:?}: {}", describe_values(system, field, visited)));
    // Quoting the parts would double their backslashes at each level.
    format!("({})", parts.collect::<Vec<_>>().join(", "))
}
