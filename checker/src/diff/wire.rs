//! Compares wire formats: samples that one declaration encodes are decoded by the other.
//!
//! Decoders are strict. The new system must decode the commands of old clients and the rows that the old system has
//! stored. Old clients must decode the replies, events, errors and rows of the new system.

use super::notes::{Grounds, Notes};
use super::samples::samples;
use super::{Paired, Versions, paired};
use selvedge_spec::internal::values::doubts;
use selvedge_spec::internal::{Entering, Legality, RustType, key_sources};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{Command, Entity, Field, Payload, System, Type, TypeKind};
use selvedge_spec::print::Printer;
use serde_json::{Value as Json, json};

pub(super) fn context(Versions { old, new }: Versions<'_>, notes: &mut Notes) {
    if old.name.text != new.name.text {
        notes.breaks(format!("the context `{}` is renamed to `{}`", old.name, new.name), None);
    }
    if new.has_more_events() && !old.has_more_events() {
        notes.breaks("replies can have the key `more_events`, which clients do not know".to_owned(), None);
    }
}

/// Compares the input of a command, and the names of its outcomes. These are part of the reply, so a new one breaks
/// old clients.
pub(super) fn messages(Versions { old, new }: Versions<'_>, command: &Paired<'_, Command>, notes: &mut Notes) {
    // `behaviour` compares the addressed row, and `promises` the actor. The answers follow from the guards.
    let Command {
        name,
        inputs,
        outcomes,
        entity: _,
        key_input: _,
        key_parts,
        actor: _,
        due: _,
        from: _,
        reads: _,
        inbox: _,
        answers: _,
        docs: _,
    } = command.item();
    let after = match command {
        Paired::Removed(_) => return notes.breaks(format!("the command `{name}` is removed"), None),
        Paired::Added(_) => return notes.fits(format!("the command `{name}` is new"), None),
        Paired::Both(_, after) => after,
    };
    read(notes, &format!("the input of `{name}`"), (old, inputs), (new, &after.inputs));
    wider(notes, &format!("the input of `{name}` accepts more"), (old, inputs), (new, &after.inputs));
    if !(key_parts.is_empty() && after.key_parts.is_empty()) {
        let requests = [command.item(), after].map(Command::declared_inputs);
        read(notes, &format!("a request for `{name}`"), (old, &requests[0]), (new, &requests[1]));
        if key_sources(old, command.item()) != key_sources(new, after) {
            notes.breaks(format!("`{name}` builds its key from other inputs"), None);
        }
    }
    for outcome in paired(outcomes, &after.outcomes, |outcome| outcome.wire.as_str()) {
        let wire = &outcome.item().wire;
        match outcome {
            Paired::Both(..) => {}
            Paired::Removed(_) => notes.fits(format!("`{name}` no longer has the outcome `{wire}`"), None),
            Paired::Added(_) => {
                let what = format!("`{name}` has the new outcome `{wire}`, which its clients do not know");
                notes.breaks(what, Some(json!({ "command": name.text, "outcome": wire }).to_string()));
            }
        }
    }
}

pub(super) fn payload(Versions { old, new }: Versions<'_>, noun: &str, item: &Paired<'_, Payload>, notes: &mut Notes) {
    let Payload { name, fields, is_internal, is_unordered, docs: _ } = item.item();
    let subject = format!("the {noun} `{name}`");
    match item {
        Paired::Removed(_) => notes.fits(format!("{subject} is removed"), None),
        Paired::Added(_) => notes.breaks(format!("{subject} is new, and its readers do not know it"), None),
        Paired::Both(_, after) => {
            if after.is_internal && !is_internal {
                notes.breaks(format!("{subject} is now internal, so responses lack it"), None);
            } else if *is_internal && !after.is_internal {
                notes.breaks(format!("{subject} is no longer internal, and clients do not know it"), None);
            }
            if after.is_unordered && !is_unordered {
                notes.breaks(format!("{subject} is now unordered, and its readers may rely on its order"), None);
            } else if *is_unordered && !after.is_unordered {
                notes.breaks(format!("{subject} is no longer unordered, so it can hold other messages back"), None);
            }
            read(notes, &subject, (new, &after.fields), (old, fields));
            wider(notes, &format!("{subject} has fewer"), (new, &after.fields), (old, fields));
        }
    }
}

pub(super) fn rows(Versions { old, new }: Versions<'_>, entity: &Paired<'_, Entity>, notes: &mut Notes) {
    let name = &entity.item().name;
    let (before, after) = match entity {
        Paired::Removed(_) => return notes.breaks(format!("the entity `{name}` is removed"), None),
        Paired::Added(_) => return notes.fits(format!("the entity `{name}` is new"), None),
        Paired::Both(before, after) => (before, after),
    };
    if before.key.wire != after.key.wire {
        notes.breaks(format!("the key of `{name}` was `{}` and is now `{}`", before.key.wire, after.key.wire), None);
    }
    let columns = |entity: &Entity| [std::slice::from_ref(&entity.key), &entity.fields].concat();
    let (first, second) = (columns(before), columns(after));
    read(notes, &format!("a stored row of `{name}`"), (old, &first), (new, &second));
    read(notes, &format!("a row of `{name}`, as its clients read it,"), (new, &second), (old, &first));
    for state in paired(&before.states, &after.states, |state| state.wire.as_str()) {
        let text = &state.item().wire;
        let what = match state {
            Paired::Both(..) => continue,
            Paired::Removed(_) => format!("`{name}` no longer has the state `{text}`, and stored rows may be in it"),
            Paired::Added(_) => format!("`{name}` has the new state `{text}`, which its readers do not know"),
        };
        notes.breaks(what, Some(json!({ "state": text }).to_string()));
    }
}

/// Decodes the samples of a writer's fields with a reader's fields.
fn read(notes: &mut Notes, subject: &str, (writer, written): (&System, &[Field]), (reader, read): (&System, &[Field])) {
    notes.scope = Grounds::Decoders;
    for field in paired(written, read, |field| field.wire.as_str()) {
        // `bindings` compares what follows from the declared name.
        let Field { wire, ty, optional, name: _, column: _, docs: _ } = field.item();
        let witness = |json: &Json| Some(json!({ wire: json }).to_string());
        let read = match field {
            Paired::Both(_, read) => read,
            Paired::Removed(_) => {
                let value =
                    samples(writer, &[], ty, *optional).first().map(|value| wire::encode_value(writer, ty, value));
                let what = format!("{subject} contains `{wire}`, which its reader does not know");
                notes.breaks(what, witness(&value.unwrap_or_default()));
                continue;
            }
            Paired::Added(_) if *optional => {
                notes.fits(format!("{subject} may omit `{wire}`"), None);
                continue;
            }
            Paired::Added(_) => {
                notes.breaks(format!("{subject} lacks `{wire}`, which its reader requires"), Some("{}".to_owned()));
                continue;
            }
        };
        if *optional && !read.optional {
            notes.breaks(format!("{subject} may lack `{wire}`, which its reader requires"), Some("{}".to_owned()));
        } else if read.optional && !optional {
            notes.fits(format!("{subject} may omit `{wire}`"), None);
        }
        for (json, error) in refused((writer, field.item()), (reader, read)) {
            notes.breaks(format!("{subject} has an incompatible `{wire}`: {error}"), witness(&json));
        }
        if let Some((one, other)) = exchanged_meaning((writer, ty), (reader, &read.ty)) {
            notes.gap = Some(format!("`{wire}` is written as {one} and read as {other}; compare these types"));
        }
    }
}

/// Notes the fields of which a reader accepts all values of the writer, and more.
fn wider(notes: &mut Notes, words: &str, (writer, written): (&System, &[Field]), (reader, read): (&System, &[Field])) {
    for (written, read) in paired(written, read, |field| field.wire.as_str()).into_iter().filter_map(Paired::both) {
        if refused((writer, written), (reader, read)).is_empty()
            && let Some((json, _)) = refused((reader, read), (writer, written)).first()
        {
            notes.fits(format!("{words} values of `{}`", read.wire), Some(json!({ &read.wire: json }).to_string()));
        }
    }
}

/// Lists the samples of a written field that a reader refuses, each with the error.
fn refused((writer, written): (&System, &Field), (reader, read): (&System, &Field)) -> Vec<(Json, String)> {
    let decode = |json: Json| match wire::decode_value(reader, &read.ty, &json) {
        Err(error) => Some((json, error.to_string())),
        Ok(_) if read.optional && json.is_null() => Some((json, "an optional field cannot be `null`".to_owned())),
        Ok(value) => {
            let illegal = doubts(reader, &read.ty, &value).into_iter().find(|it| it.legality == Legality::Illegal)?;
            Some((json, format!("a value of `{}` is expected", illegal.path)))
        }
    };
    let limits: Vec<_> = reader.types.iter().filter_map(|def| def.length).collect();
    let samples = samples(writer, &limits, &written.ty, written.optional);
    let mut refused: Vec<_> =
        samples.iter().map(|value| wire::encode_value(writer, &written.ty, value)).filter_map(decode).collect();

    // One text shows a limit, however many lengths were tried.
    refused.dedup_by(|(_, later), (_, first)| !limits.is_empty() && later == first);
    refused
}

/// Finds a place at which two types can have equal values with different meanings: references to different entities,
/// different external or Rust types, a number and a duration, or a record that contains itself in only one of them.
/// Returns both types in words.
pub(crate) fn exchanged_meaning(first: (&System, &Type), second: (&System, &Type)) -> Option<(String, String)> {
    exchanged_meaning_within(&[], first, second)
}

/// `records` are the pairs of records around the two types.
fn exchanged_meaning_within(
    records: &[[&Type; 2]],
    (one, first): (&System, &Type),
    (other, second): (&System, &Type),
) -> Option<(String, String)> {
    if let (Type::Ref(first), Type::Ref(second)) = (first, second) {
        let names = [&one.entity(*first).name.text, &other.entity(*second).name.text];
        if names[0] != names[1] {
            return Some(names.map(|name| format!("`ref {name}`")).into());
        }
    }

    if let (Type::List(first) | Type::Set(first), Type::List(second) | Type::Set(second)) =
        (one.underlying_type(first), other.underlying_type(second))
    {
        return exchanged_meaning_within(records, (one, first), (other, second));
    }

    // Only a Rust type knows its values, so no sample can show that another type has the same.
    let types = [RustType::of(one, first), RustType::of(other, second)];
    if !is_read_by(types[0].as_ref(), types[1].as_ref()) || !is_read_by(types[1].as_ref(), types[0].as_ref()) {
        if let [Some(written), Some(read)] = &types
            && written.path == read.path
        {
            return Some([written, read].map(with_spelling).into());
        }
        return Some(types.map(|it| it.map_or("a declared type".to_owned(), |it| format!("`{}`", it.path))).into());
    }

    let units = [one.is_duration(first), other.is_duration(second)];
    if units[0] != units[1] && [one.underlying_type(first), other.underlying_type(second)] == [&Type::Int; 2] {
        return Some(units.map(|is_duration| if is_duration { "milliseconds" } else { "a number" }.to_owned()).into());
    }

    match (one.underlying_kind(first)?, other.underlying_kind(second)?) {
        (TypeKind::External(first), TypeKind::External(second)) if first != second => {
            Some((format!("`{first}`"), format!("`{second}`")))
        }
        (TypeKind::Record(own), TypeKind::Record(its)) => {
            let pair = [one.underlying_type(first), other.underlying_type(second)];
            if records.contains(&pair) {
                return None;
            }
            // The samples do not vary an inner record that repeats an outer one.
            if records.iter().any(|outer| outer[0] == pair[0]) {
                let names = [Printer::new(one).ty(first), Printer::new(other).ty(second)];
                return Some(names.map(|name| format!("`{name}`")).into());
            }

            let records = [records, &[pair]].concat();
            let mut fields = paired(own, its, |field| field.wire.as_str()).into_iter().filter_map(Paired::both);
            fields.find_map(|(first, second)| exchanged_meaning_within(&records, (one, &first.ty), (other, &second.ty)))
        }
        _ => None,
    }
}

/// Names a Rust type with the spellings that the generated code accepts.
fn with_spelling(rust: &RustType<'_>) -> String {
    format!("`{}` in {} spelling", rust.path, if rust.is_comparable() { "one" } else { "any" })
}

/// Returns true if the reader has no Rust type, or one that accepts every value of the writer.
fn is_read_by(writer: Option<&RustType<'_>>, reader: Option<&RustType<'_>>) -> bool {
    reader.is_none_or(|reader| reader.legality(Entering::AnyOf(writer)) == Legality::Legal)
}
