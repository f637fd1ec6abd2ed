//! Decides whether the keys of a line make it a record, and where it has that record.
//!
//! A line without a record is skipped. So a line that is probably a faulty record gets a shape too, and the decoder
//! then reports what is wrong with it.

use super::forms::Form;
use super::members::{Member, Members};
use super::reading::Reading;
use super::style::LogStyle;
use super::table;
use selvedge_spec::ir::{Entity, System};

/// The place at which a line has its record.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecordShape {
    /// It stands under the label `command`, `row` or `deleted`: `{"row": {"id": 1, "state": "Paid"}}`.
    Labelled,
    /// The line itself is a row: `id=1 state=Paid`.
    BareRow,
    /// The line has the name of a command, and its inputs as other members: `command=Pay id=1`.
    Activity,
    /// The line has the mark that `--deletion` names, and the key in any place: `op=D id=1`.
    Deletion,
}

impl RecordShape {
    /// The shape of a line without the mark of a deletion, or `None` if it has no record. `style` is that of the lines
    /// before it.
    ///
    /// The first shape that fits wins. An object under `command` or `row` is the surest sign. The other labels are the
    /// weakest, and do not count in logfmt, where a line with just `deleted=3` is skipped.
    pub(crate) fn of(reading: Reading, members: &Members, form: Form, style: &LogStyle) -> Option<Self> {
        if has_labelled_object(members) {
            Some(Self::Labelled)
        } else if reading.system.entities.iter().any(|entity| is_bare_row(reading, entity, members, form, style)) {
            Some(Self::BareRow)
        } else if is_activity(reading, members, form) {
            Some(Self::Activity)
        } else if has_other_label(members) && form != Form::Logfmt {
            Some(Self::Labelled)
        } else {
            None
        }
    }
}

pub(crate) fn has_labelled_object(members: &Members) -> bool {
    members.has_object("command") || members.has_object("row")
}

fn is_bare_row(reading: Reading, entity: &Entity, members: &Members, form: Form, style: &LogStyle) -> bool {
    let system = reading.system;
    let Some(state) = table::state(entity, members) else { return false };
    if !table::has_field(system, &entity.key, members) {
        return false;
    }
    // The line is a row even if its state is undeclared, so that the decoder reports it.
    if form == Form::Csv || (form == Form::Json && members.get("state").is_some()) {
        return true;
    }

    // Many messages have an `id` and a `status`, so a row needs a declared state, or all its required fields.
    let has_fields = entity.fields.iter().all(|field| field.optional || table::has_field(system, field, members));
    // The fields do not suffice in a log that has shown labelled records.
    reading.state(entity, &state.text()).is_some() || (has_fields && !style.has_labelled_records())
}

fn is_activity(reading: Reading, members: &Members, form: Form) -> bool {
    let Some(name) = members.get("command").filter(|name| name.is_text() && !name.is_null()) else { return false };
    // Other programs log commands too, but not with the key of a row.
    reading.command(&name.text()).is_some() || form == Form::Csv || has_any_key(reading.system, members)
}

/// Returns true if a line has `deleted`, or a fragment of a record: a reply without its command, a label with `null`,
/// or `"effect": "unknown"`, which marks a command that was sent and got no reply.
fn has_other_label(members: &Members) -> bool {
    members.get("deleted").is_some()
        || members.has_object("reply")
        || ["command", "row"].iter().any(|key| members.get(key).is_some_and(Member::is_null))
        || members.get("effect").is_some_and(|effect| effect.text() == "unknown")
}

/// Returns true if a line has the key of some row, under its name in an entity or in a command.
fn has_any_key(system: &System, members: &Members) -> bool {
    let mut inputs = system.commands.iter().map(|command| &command.inputs[command.key_input]);
    system.entities.iter().any(|entity| table::has_field(system, &entity.key, members))
        || inputs.any(|input| table::has_field(system, input, members))
}

/// Returns true if a line has the key and a field of some entity.
pub(crate) fn has_key_and_field(system: &System, members: &Members) -> bool {
    let has = |field| table::has_field(system, field, members);
    system.entities.iter().any(|entity| has(&entity.key) && entity.fields.iter().any(has))
}
