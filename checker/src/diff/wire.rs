//! Compares wire formats: samples that one declaration encodes are decoded by the other.
//!
//! Decoders are strict. The new system must decode the commands of old clients and the rows that the old system has
//! stored. Old clients must decode the replies, events, errors and rows of the new system.
//!
//! Suppose that a type of the numbers from 1 to 100 now ends at 50. The old samples are 1 and 100, and the new decoder
//! refuses the second. That breaks clients if an input has the type. If only an event has it, the new system is the
//! writer, and old clients decode both 1 and 50.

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
    note_unreadable(notes, &format!("the input of `{name}`"), (old, inputs), (new, &after.inputs));
    note_wider_reader(notes, &format!("the input of `{name}` accepts more"), (old, inputs), (new, &after.inputs));
    if !(key_parts.is_empty() && after.key_parts.is_empty()) {
        let requests = [command.item(), after].map(Command::declared_inputs);
        note_unreadable(notes, &format!("a request for `{name}`"), (old, &requests[0]), (new, &requests[1]));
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
            note_unreadable(notes, &subject, (new, &after.fields), (old, fields));
            note_wider_reader(notes, &format!("{subject} has fewer"), (new, &after.fields), (old, fields));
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
    let old_columns = columns(before);
    let new_columns = columns(after);
    note_unreadable(notes, &format!("a stored row of `{name}`"), (old, &old_columns), (new, &new_columns));
    note_unreadable(
        notes,
        &format!("a row of `{name}`, as its clients read it,"),
        (new, &new_columns),
        (old, &old_columns),
    );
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
fn note_unreadable(
    notes: &mut Notes,
    subject: &str,
    (writer, written): (&System, &[Field]),
    (reader, read): (&System, &[Field]),
) {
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
        if let Some((written_as, read_as)) = exchanged_meaning((writer, ty), (reader, &read.ty)) {
            notes.gap = Some(format!("`{wire}` is written as {written_as} and read as {read_as}; compare these types"));
        }
    }
}

/// Notes the fields of which a reader accepts all values of the writer, and more.
fn note_wider_reader(
    notes: &mut Notes,
    words: &str,
    (writer, written): (&System, &[Field]),
    (reader, read): (&System, &[Field]),
) {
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
    let limits: Vec<_> = reader.types.iter().filter_map(|def| def.length).collect();
    let samples = samples(writer, &limits, &written.ty, written.optional);
    let mut refused = Vec::new();
    for value in &samples {
        let json = wire::encode_value(writer, &written.ty, value);
        if let Some(error) = decoding_error(reader, read, &json) {
            refused.push((json, error));
        }
    }

    // One text shows a limit, however many lengths were tried.
    refused.dedup_by(|(_, later), (_, first)| !limits.is_empty() && later == first);
    refused
}

/// The reason why a field of the reader does not accept some JSON, if there is one.
fn decoding_error(reader: &System, field: &Field, json: &Json) -> Option<String> {
    match wire::decode_value(reader, &field.ty, json) {
        Err(error) => Some(error.to_string()),
        Ok(_) if field.optional && json.is_null() => Some("an optional field cannot be `null`".to_owned()),
        Ok(value) => {
            let illegal = doubts(reader, &field.ty, &value).into_iter().find(|it| it.legality == Legality::Illegal)?;
            Some(format!("a value of `{}` is expected", illegal.path))
        }
    }
}

/// Finds a place at which two types can have equal values with different meanings: references to different entities,
/// different external or Rust types, a number and a duration, or a record that contains itself in only one of them.
/// Returns both types in words.
pub(crate) fn exchanged_meaning(written: (&System, &Type), read: (&System, &Type)) -> Option<(String, String)> {
    exchanged_meaning_within(&[], written, read)
}

/// `records` are the pairs of records around the two types.
fn exchanged_meaning_within(
    records: &[[&Type; 2]],
    (writer, written): (&System, &Type),
    (reader, read): (&System, &Type),
) -> Option<(String, String)> {
    if let (Type::Ref(written), Type::Ref(read)) = (written, read) {
        let names = [&writer.entity(*written).name.text, &reader.entity(*read).name.text];
        if names[0] != names[1] {
            return Some(names.map(|name| format!("`ref {name}`")).into());
        }
    }

    if let (Type::List(written) | Type::Set(written), Type::List(read) | Type::Set(read)) =
        (writer.underlying_type(written), reader.underlying_type(read))
    {
        return exchanged_meaning_within(records, (writer, written), (reader, read));
    }

    // Only a Rust type knows its values, so no sample can show that another type has the same.
    let types = [RustType::of(writer, written), RustType::of(reader, read)];
    if !is_read_by(types[0].as_ref(), types[1].as_ref()) || !is_read_by(types[1].as_ref(), types[0].as_ref()) {
        if let [Some(written), Some(read)] = &types
            && written.path == read.path
        {
            return Some([written, read].map(with_spelling).into());
        }
        return Some(types.map(|it| it.map_or("a declared type".to_owned(), |it| format!("`{}`", it.path))).into());
    }

    let units = [writer.is_duration(written), reader.is_duration(read)];
    if units[0] != units[1] && [writer.underlying_type(written), reader.underlying_type(read)] == [&Type::Int; 2] {
        return Some(units.map(|is_duration| if is_duration { "milliseconds" } else { "a number" }.to_owned()).into());
    }

    match (writer.underlying_kind(written)?, reader.underlying_kind(read)?) {
        (TypeKind::External(written), TypeKind::External(read)) if written != read => {
            Some((format!("`{written}`"), format!("`{read}`")))
        }
        (TypeKind::Record(written_fields), TypeKind::Record(read_fields)) => {
            let pair = [writer.underlying_type(written), reader.underlying_type(read)];
            if records.contains(&pair) {
                return None;
            }
            // The samples do not vary an inner record that repeats an outer one.
            if records.iter().any(|outer| outer[0] == pair[0]) {
                let names = [Printer::new(writer).ty(written), Printer::new(reader).ty(read)];
                return Some(names.map(|name| format!("`{name}`")).into());
            }

            let records = [records, &[pair]].concat();
            let mut fields =
                paired(written_fields, read_fields, |field| field.wire.as_str()).into_iter().filter_map(Paired::both);
            fields.find_map(|(written, read)| {
                exchanged_meaning_within(&records, (writer, &written.ty), (reader, &read.ty))
            })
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
