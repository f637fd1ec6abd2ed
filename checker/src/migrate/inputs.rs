//! Describes the inputs of a command: their values, and where they come from. Equal texts have equal meanings.
//!
//! No user sees these texts. They are compared between the old and the new version, whose ids differ, to find the
//! commands that a migration leaves unchanged. `index` is that of a command in the [`Union`] of both versions.

#![deny(clippy::wildcard_enum_match_arm)]

use super::union::Union;
use selvedge_spec::internal::{declared_paths, key_sources, range};
use selvedge_spec::ir::{Field, Step, System, Type, TypeKind};
use std::collections::{BTreeMap, BTreeSet};

impl Union<'_> {
    /// Describes when a command comes, and with which inputs.
    pub(super) fn sending(&self, index: usize) -> (String, Vec<String>) {
        let (version, command) = self.declared(index);
        let inputs = command.inputs.iter().enumerate().map(|(position, input)| {
            format!("{} {}: {} {}", input.name, input.wire, values(version, input), self.origin(index, position))
        });
        (self.timing(index), inputs.collect())
    }

    /// Describes where an input comes from, unless a client chooses it.
    pub(super) fn origin(&self, index: usize, input: usize) -> String {
        let (version, command) = self.declared(index);
        let Some(from) = &command.from else {
            let read = self.system.commands[index].reads.iter().find(|(it, _)| *it == input);
            return format!("{:?}", read.map(|(_, field)| field));
        };

        // The commands of one event run in the order of the declaration.
        let mut receivers =
            version.commands.iter().filter(|it| it.from.iter().any(|it| it.name.text == from.name.text));
        let rank = receivers.position(|it| it.name.text == command.name.text);
        let sources =
            from.fields.iter().zip(declared_paths(command)).filter(|(_, path)| path.steps[0] == Step::Input(input));
        let field: Vec<_> =
            sources.map(|(field, _)| from.event.map(|event| &version.events[event.0].fields[*field].wire)).collect();
        let key = key_sources(version, command);
        let is_unordered = from.event.is_some_and(|event| version.events[event.0].is_unordered);
        format!("from {} {field:?} {key:?} {rank:?} {is_unordered}", from.name)
    }
}

/// Describes the values of a field, whatever its types are called.
pub(super) fn values(system: &System, field: &Field) -> String {
    describe_values(system, field, &mut Vec::new())
}

/// Describes each record once, and from then on by its position in `visited`. That ends the recursion for a record that
/// contains itself, and keeps the text short if many fields share a record.
fn describe_values<'s>(system: &'s System, field: &'s Field, visited: &mut Vec<&'s Type>) -> String {
    let mut ty = &field.ty;
    let mut text = format!("{} ", field.optional);
    while let list @ (Type::List(item) | Type::Set(item)) = system.underlying_type(ty) {
        text += if matches!(list, Type::Set(_)) { "set of " } else { "list of " };
        ty = item;
    }
    let members: BTreeSet<String> = match system.underlying_kind(ty) {
        Some(TypeKind::Enum(variants)) => variants.iter().map(|(name, _)| name.text.clone()).collect(),
        Some(TypeKind::Record(fields)) => {
            let record = system.underlying_type(ty);
            if let Some(number) = visited.iter().position(|it| *it == record) {
                return format!("{text}record {number}");
            }
            visited.push(record);

            // The numbers must not depend on the order in which the fields are declared.
            let by_name: BTreeMap<_, _> = fields.iter().map(|it| (&it.wire, it)).collect();
            let parts = by_name.iter().map(|(name, it)| format!("{name:?}: {}", describe_values(system, it, visited)));
            // Quoting the parts would double their backslashes at each level.
            return format!("{text}({})", parts.collect::<Vec<_>>().join(", "));
        }
        Some(_) => BTreeSet::new(),
        None if let Some(length) = system.text_length(ty) => [format!("text {length:?}")].into(),
        None => [format!("{:?} {:?}", system.underlying_type(ty), range(system, ty))].into(),
    };
    format!("{text}{members:?}")
}
