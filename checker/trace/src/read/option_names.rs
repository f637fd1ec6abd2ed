//! Checks the declared names in the options `--entity`, `--column` and `--value`.
//!
//! In each [`Pair`] of the last two, the `name` is the declaration's, and the `text` is the log's.

use super::line_key::LineKey;
use super::mapping::{Mapping, Pair, fields};
use super::results::{REFUSAL, SUCCESS};
use super::spelling::is_same_name;
use selvedge_spec::ir::{System, TypeKind};
use selvedge_spec::spelling::nearest;
use selvedge_spec::storage::record_fields;

impl Mapping {
    /// Checks that the declaration has all names, and gives them their spelling on the wire.
    ///
    /// # Errors
    /// If it lacks one, with the remedy.
    pub fn resolved(mut self, system: &System) -> Result<Self, String> {
        if let Some(name) = &self.entity {
            check_entity(system, name)?;
        }
        check_columns(system, &self.columns)?;
        self.values = values_on_wire(system, &self.values)?;
        Ok(self)
    }
}

fn check_entity(system: &System, name: &str) -> Result<(), String> {
    let entities: Vec<_> = system.entities.iter().map(|entity| entity.name.as_str()).collect();
    if !entities.contains(&name) {
        return Err(format!("no entity is called `{name}`: `--entity` takes one of {}", entities.join(", ")));
    }
    Ok(())
}

fn check_columns(system: &System, columns: &[Pair]) -> Result<(), String> {
    let parts = record_parts(system);
    let names = column_names(system, &parts);
    for (index, pair) in columns.iter().enumerate() {
        resolve_name(&names, pair, "--column", "key, field or input")?;
        if columns[..index].iter().any(|earlier| is_same_name(&earlier.name, &pair.name)) {
            return Err(format!("`--column` names `{}` twice: leave one out", pair.name));
        }
    }
    Ok(())
}

/// Replaces each argument of `--value` by one for each item of its name, with the spelling of that item on the wire.
fn values_on_wire(system: &System, values: &[Pair]) -> Result<Vec<Pair>, String> {
    let names = value_names(system);
    let mut on_wire = Vec::new();
    for pair in values {
        let wires = resolve_name(&names, pair, "--value", "state, variant, command, outcome or entity")?;
        on_wire.extend(wires.into_iter().map(|wire| Pair { name: wire.to_owned(), text: pair.text.clone() }));
    }
    Ok(on_wire)
}

/// A name that an option accepts, in both its spellings.
struct AcceptedName<'n> {
    declared: &'n str,
    wire: &'n str,
}

impl<'n> AcceptedName<'n> {
    fn new(declared: &'n str, wire: &'n str) -> Self {
        Self { declared, wire }
    }

    /// A name that is the same on the wire.
    fn plain(name: &'n str) -> Self {
        Self::new(name, name)
    }
}

/// The paths of the fields within records, such as `address.city`.
fn record_parts(system: &System) -> Vec<String> {
    let mut parts = Vec::new();
    for field in fields(system) {
        parts.extend(record_fields(system, &field.ty).iter().map(|part| format!("{}.{}", field.name, part.name)));
    }
    parts
}

/// The names that `--column` accepts.
fn column_names<'n>(system: &'n System, record_parts: &'n [String]) -> Vec<AcceptedName<'n>> {
    let line_keys = LineKey::ALL.map(LineKey::name);
    let keys = line_keys.into_iter().chain(["state"]).chain(record_parts.iter().map(String::as_str));
    let fields = fields(system).map(|field| AcceptedName::new(field.name.as_str(), &field.wire));
    keys.map(AcceptedName::plain).chain(fields).collect()
}

/// The names that `--value` accepts.
fn value_names(system: &System) -> Vec<AcceptedName<'_>> {
    let mut names = Vec::from(["true", "false", SUCCESS, REFUSAL].map(AcceptedName::plain));
    for entity in &system.entities {
        names.push(AcceptedName::plain(entity.name.as_str()));
        names.extend(entity.states.iter().map(|state| AcceptedName::new(state.name.as_str(), &state.wire)));
    }
    for command in &system.commands {
        names.push(AcceptedName::plain(command.name.as_str()));
        names.extend(command.outcomes.iter().map(|outcome| AcceptedName::new(outcome.name.as_str(), &outcome.wire)));
    }
    for ty in &system.types {
        if let TypeKind::Enum(variants) = &ty.kind {
            names.extend(variants.iter().map(|(name, _)| AcceptedName::plain(name.as_str())));
        }
    }
    names
}

fn wire_spellings<'n>(names: &[AcceptedName<'n>], wanted: &str) -> Vec<&'n str> {
    let fitting = names.iter().filter(|name| is_same_name(name.declared, wanted) || is_same_name(name.wire, wanted));
    fitting.map(|name| name.wire).collect()
}

/// The spellings on the wire of the name in an argument. `option` and `kinds` are words for the error, if it has none.
fn resolve_name<'n>(
    names: &[AcceptedName<'n>],
    pair: &Pair,
    option: &str,
    kinds: &str,
) -> Result<Vec<&'n str>, String> {
    let wires = wire_spellings(names, &pair.name);
    if !wires.is_empty() {
        return Ok(wires);
    }

    let help = if !wire_spellings(names, &pair.text).is_empty() {
        format!("the declared name comes first: `{option} {}={}`", pair.text, pair.name)
    } else if let Some(near) = nearest(&pair.name, names.iter().map(|name| name.declared)) {
        format!("did you mean `{near}`?")
    } else {
        format!("`{option}` takes the declared name, `=`, and the text of the log")
    };
    Err(format!("no {kinds} is called `{}`: {help}", pair.name))
}
