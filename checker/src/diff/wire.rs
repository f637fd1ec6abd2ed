//! Compares wire formats: samples that one declaration encodes are decoded by the other.

use super::samples::samples;
use super::{Changes, Concern, paired};
use selvedge_spec::interpret::wire;
use selvedge_spec::ir::{Command, Entity, Field, Payload, System};
use serde_json::json;

/// Compares commands from old clients to the new system, replies, events, errors and rows from the new system to old
/// clients, and rows that the old system has stored.
pub(super) fn compare(old: &System, new: &System, changes: &mut Changes) {
    if old.name.text != new.name.text {
        let what = format!("the context `{}` is renamed to `{}`", old.name, new.name);
        changes.breaks(Concern::Wire, what, None);
    }
    let (commands, removed, added) = paired(&old.commands, &new.commands, |command| command.name.as_str());
    removed
        .iter()
        .for_each(|command| changes.breaks(Concern::Wire, format!("the command `{}` is removed", command.name), None));
    added
        .iter()
        .for_each(|command| changes.fits(Concern::Wire, format!("the command `{}` is new", command.name), None));
    for (before, after) in commands {
        let subject = format!("the input of `{}`", before.name);
        read(changes, &subject, (old, &before.inputs), (new, &after.inputs));
        outcomes(changes, before, after);
    }
    if new.has_more_events() && !old.has_more_events() {
        changes.breaks(
            Concern::Wire,
            "replies can have the key `more_events`, which clients do not know".to_owned(),
            None,
        );
    }
    payloads(changes, "event", (old, &old.events), (new, &new.events));
    payloads(changes, "error", (old, &old.errors), (new, &new.errors));
    let (entities, removed, added) = paired(&old.entities, &new.entities, |entity| entity.name.as_str());
    removed
        .iter()
        .for_each(|entity| changes.breaks(Concern::Wire, format!("the entity `{}` is removed", entity.name), None));
    added.iter().for_each(|entity| changes.fits(Concern::Wire, format!("the entity `{}` is new", entity.name), None));
    for (before, after) in entities {
        rows(changes, (old, before), (new, after));
    }
}

/// Compares outcomes. They are part of the reply, so a new one breaks old clients.
fn outcomes(changes: &mut Changes, old: &Command, new: &Command) {
    let (_, removed, added) = paired(&old.outcomes, &new.outcomes, |outcome| outcome.wire.as_str());
    for outcome in removed {
        changes.fits(Concern::Wire, format!("`{}` no longer has the outcome `{}`", old.name, outcome.wire), None);
    }
    for outcome in added {
        let reply = json!({ "command": new.name.text, "outcome": outcome.wire });
        let what = format!("`{}` has the new outcome `{}`, which its clients do not know", new.name, outcome.wire);
        changes.breaks(Concern::Wire, what, Some(reply.to_string()));
    }
}

fn payloads(
    changes: &mut Changes,
    noun: &str,
    (old, before): (&System, &[Payload]),
    (new, after): (&System, &[Payload]),
) {
    let (both, removed, added) = paired(before, after, |payload| payload.name.as_str());
    removed
        .iter()
        .for_each(|payload| changes.fits(Concern::Wire, format!("the {noun} `{}` is removed", payload.name), None));
    for payload in added {
        let what = format!("the {noun} `{}` is new, and its readers do not know it", payload.name);
        changes.breaks(Concern::Wire, what, None);
    }
    for (before, after) in both {
        let subject = format!("the {noun} `{}`", before.name);
        read(changes, &subject, (new, &after.fields), (old, &before.fields));
    }
}

/// Compares rows. The new system decodes rows that the old one stored; old clients decode rows from the new system.
fn rows(changes: &mut Changes, (old, before): (&System, &Entity), (new, after): (&System, &Entity)) {
    let columns =
        |entity: &Entity| std::iter::once(entity.key.clone()).chain(entity.fields.iter().cloned()).collect::<Vec<_>>();
    let (first, second) = (columns(before), columns(after));
    read(changes, &format!("a stored row of `{}`", before.name), (old, &first), (new, &second));
    read(changes, &format!("a row of `{}`, as its clients read it,", before.name), (new, &second), (old, &first));
    let (_, removed, added) = paired(&before.states, &after.states, |state| state.name.as_str());
    for state in removed {
        let what = format!("`{}` no longer has the state `{}`, and stored rows may be in it", before.name, state.name);
        changes.breaks(Concern::Wire, what, Some(json!({ "state": state.name.text }).to_string()));
    }
    for state in added {
        let what = format!("`{}` has the new state `{}`, which its readers do not know", after.name, state.name);
        changes.breaks(Concern::Wire, what, Some(json!({ "state": state.name.text }).to_string()));
    }
}

/// Decodes sample values of a writer's fields with a reader's fields.
fn read(
    changes: &mut Changes,
    subject: &str,
    (writer, written): (&System, &[Field]),
    (reader, read): (&System, &[Field]),
) {
    let (both, unread, unwritten) = paired(written, read, |field| field.wire.as_str());
    for field in unread {
        let value = samples(writer, &field.ty).first().map(|value| wire::encode_value(writer, &field.ty, value));
        let what = format!("{subject} contains `{}`, which its reader does not know", field.wire);
        changes.breaks(Concern::Wire, what, Some(json!({ &field.wire: value }).to_string()));
    }
    for field in unwritten {
        if field.optional {
            changes.fits(Concern::Wire, format!("{subject} may omit `{}`", field.wire), None);
        } else {
            changes.breaks(
                Concern::Wire,
                format!("{subject} lacks `{}`, which its reader requires", field.wire),
                Some("{}".to_owned()),
            );
        }
    }
    for (written, read) in both {
        if written.optional && !read.optional {
            let what = format!("{subject} may lack `{}`, which its reader requires", read.wire);
            changes.breaks(Concern::Wire, what, Some("{}".to_owned()));
        } else if read.optional && !written.optional {
            changes.fits(Concern::Wire, format!("{subject} may omit `{}`", read.wire), None);
        }
        for value in samples(writer, &written.ty) {
            let json = wire::encode_value(writer, &written.ty, &value);
            if let Err(error) = wire::decode_value(reader, &read.ty, &json) {
                let what = format!("{subject} has an incompatible `{}`: {error}", written.wire);
                changes.breaks(Concern::Wire, what, Some(json!({ &written.wire: json }).to_string()));
            }
        }
    }
}
