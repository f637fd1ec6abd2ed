//! Compares wire formats: samples that one declaration encodes are decoded by the other.
//!
//! Decoders are strict. The new system must decode the commands of old clients and the rows that the old system has
//! stored. Old clients must decode the replies, events, errors and rows of the new system.
//!
//! Suppose that a type of the numbers from 1 to 100 now ends at 50. The old samples are 1 and 100, and the new decoder
//! refuses the second. That breaks clients if an input has the type. If only an event has it, the new system is the
//! writer, and old clients decode both 1 and 50.
//!
//! The samples are chosen so that a decoder which refuses some value of a type refuses one of them; `samples` has the
//! argument. `meaning_mismatch` finds the changes that samples cannot show, and these leave the comparison undecided.
//!
//! The results go into [`Notes`]: `breaks` adds an incompatible change and `fits` a compatible one, each with an
//! optional example. If nothing breaks or is undecided, the report gives `notes.grounds` as the reason.

use super::Versions;
use super::meaning::meaning_mismatch;
use super::notes::{Grounds, Notes};
use super::samples::samples;
use crate::pairing::{Named, Paired, kept, paired};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{Command, Entity, Field, Legality, Payload, System, TypeDef, key_sources};
use selvedge_spec::values::doubts;
use serde_json::{Value as Json, json};

/// Compares what concerns the whole declaration: its name, and the keys that a reply can have.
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
        written: _,
        derives: _,
        is_public: _,
        by: _,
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
    notes.grounds = Grounds::Decoders;
    note_unreadable(notes, &format!("the input of `{name}`"), (old, inputs), (new, &after.inputs));
    note_wider_reader(notes, &format!("the input of `{name}` accepts more"), (old, inputs), (new, &after.inputs));
    // If a key is built, clients send its parts, and `inputs` has the key instead. So both forms are compared.
    if !(key_parts.is_empty() && after.key_parts.is_empty()) {
        let [old_request, new_request] = [command.item(), after].map(Command::declared_inputs);
        note_unreadable(notes, &format!("a request for `{name}`"), (old, &old_request), (new, &new_request));
        if key_sources(old, command.item()) != key_sources(new, after) {
            notes.breaks(format!("`{name}` builds its key from other inputs"), None);
        }
    }
    for outcome in paired(outcomes, &after.outcomes) {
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

/// Compares an event or an error, as `noun` says. The new system writes it, and old clients read it.
pub(super) fn payload(Versions { old, new }: Versions<'_>, noun: &str, item: &Paired<'_, Payload>, notes: &mut Notes) {
    let Payload { name, fields, is_internal, is_unordered, docs: _, derives: _, is_public: _ } = item.item();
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
            notes.grounds = Grounds::Decoders;
            note_unreadable(notes, &subject, (new, &after.fields), (old, fields));
            note_wider_reader(notes, &format!("{subject} has fewer"), (new, &after.fields), (old, fields));
        }
    }
}

/// Compares the rows of an entity in both directions: the new system reads stored rows, and old clients read new ones.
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
    notes.grounds = Grounds::Decoders;
    note_unreadable(notes, &format!("a stored row of `{name}`"), (old, &old_columns), (new, &new_columns));
    note_unreadable(
        notes,
        &format!("a row of `{name}`, as its clients read it,"),
        (new, &new_columns),
        (old, &old_columns),
    );
    for state in paired(&before.states, &after.states) {
        let text = &state.item().wire;
        let what = match state {
            Paired::Both(..) => continue,
            Paired::Removed(_) => format!("`{name}` no longer has the state `{text}`, and stored rows may be in it"),
            Paired::Added(_) => format!("`{name}` has the new state `{text}`, which its readers do not know"),
        };
        notes.breaks(what, Some(json!({ "state": text }).to_string()));
    }
}

/// Notes all that a reader's fields cannot decode of a writer's fields. Either version can be the writer.
fn note_unreadable(
    notes: &mut Notes,
    subject: &str,
    (writer, written): (&System, &[Field]),
    (reader, read): (&System, &[Field]),
) {
    for field in written {
        match field.namesake_in(read) {
            Some(counterpart) => note_unreadable_values(notes, subject, (writer, field), (reader, counterpart)),
            None => note_unknown_field(notes, subject, writer, field),
        }
    }

    let never_written = read.iter().filter(|field| written.iter().all(|it| it.wire != field.wire));
    for field in never_written {
        let wire = &field.wire;
        if field.optional {
            notes.fits(format!("{subject} may omit `{wire}`"), None);
        } else {
            notes.breaks(format!("{subject} lacks `{wire}`, which its reader requires"), Some("{}".to_owned()));
        }
    }
}

/// Notes a field that only the writer has.
fn note_unknown_field(notes: &mut Notes, subject: &str, writer: &System, field: &Field) {
    let wire = &field.wire;
    let samples = samples(writer, &[], &field.ty, field.optional);
    let json = samples.first().map(|value| wire::encode_value(writer, &field.ty, value)).unwrap_or_default();
    let what = format!("{subject} contains `{wire}`, which its reader does not know");
    notes.breaks(what, Some(json!({ wire: json }).to_string()));
}

/// Compares a field that the writer and the reader both have.
fn note_unreadable_values(
    notes: &mut Notes,
    subject: &str,
    (writer, written): (&System, &Field),
    (reader, read): (&System, &Field),
) {
    // `bindings` compares what follows from the declared name.
    let Field { wire, ty, optional, name: _, column: _, docs: _ } = written;
    if *optional && !read.optional {
        notes.breaks(format!("{subject} may lack `{wire}`, which its reader requires"), Some("{}".to_owned()));
    } else if read.optional && !optional {
        notes.fits(format!("{subject} may omit `{wire}`"), None);
    }

    for (json, error) in refused((writer, written), (reader, read)) {
        let witness = json!({ wire: json }).to_string();
        notes.breaks(format!("{subject} has an incompatible `{wire}`: {error}"), Some(witness));
    }
    if let Some((written_as, read_as)) = meaning_mismatch((writer, ty), (reader, &read.ty)) {
        notes.undecided(format!("`{wire}` is written as {written_as} and read as {read_as}; compare these types"));
    }
}

/// Notes the fields of which a reader accepts all values of the writer, and more. `opening` begins the sentence, which
/// ends in "values of" and the field.
fn note_wider_reader(
    notes: &mut Notes,
    opening: &str,
    (writer, written_fields): (&System, &[Field]),
    (reader, read_fields): (&System, &[Field]),
) {
    for (written, read) in kept(written_fields, read_fields) {
        // With the roles exchanged, a refused sample is a value that only the reader has.
        if refused((writer, written), (reader, read)).is_empty()
            && let Some((json, _)) = refused((reader, read), (writer, written)).first()
        {
            notes.fits(format!("{opening} values of `{}`", read.wire), Some(json!({ &read.wire: json }).to_string()));
        }
    }
}

/// Lists the samples of a written field that a reader refuses, each with the error.
fn refused((writer, written): (&System, &Field), (reader, read): (&System, &Field)) -> Vec<(Json, String)> {
    // The samples must include texts that are just too short or too long for the reader.
    let length_limits: Vec<_> = reader.types.iter().filter_map(TypeDef::length).collect();
    let samples = samples(writer, &length_limits, &written.ty, written.optional);
    let mut refused = Vec::new();
    for value in &samples {
        let json = wire::encode_value(writer, &written.ty, value);
        if let Some(error) = decoding_error(reader, read, &json) {
            refused.push((json, error));
        }
    }

    // Texts of several lengths can fail on the same limit. One of them is enough as an example.
    refused.dedup_by(|(_, later), (_, first)| !length_limits.is_empty() && later == first);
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
