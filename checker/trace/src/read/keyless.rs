//! Gives a key to the lines of a log that is about one machine, and so has none.
//!
//! A *machine* is a declaration in the short form, which has one entity and need not declare a key. For example, if
//! its key is `id`, the line `state=Open` is read as `id=0 state=Open`.

use super::forms::Form;
use super::members::{Member, Members, Quotes, parsed};
use super::reading::Reading;
use super::spelling::is_field;
use super::table;
use selvedge_spec::ir::{Field, Type};

/// The key of the only machine.
#[derive(Clone, Copy)]
pub(crate) struct ImpliedKey<'a> {
    reading: Reading<'a>,
    field: &'a Field,
    /// The value that every line gets, as JSON.
    json: &'static str,
    /// True if the machine declares no key, or the user says with `--column id=` that the log lacks it. Otherwise a
    /// line without it is some other message, unless the log is CSV.
    is_optional: bool,
}

impl<'a> ImpliedKey<'a> {
    /// Returns `None` if every line needs its own key.
    pub(crate) fn of(reading: Reading<'a>) -> Option<Self> {
        let system = reading.system;
        let field = &system.entities.first()?.key;
        let is_waived = reading.mapping.denies_column(field.name.as_str());
        if !system.is_machine() || (reading.mapping.names_column_of(field) && !is_waived) {
            return None;
        }

        let json = match system.underlying_type(&field.ty) {
            Type::Int => "0",
            Type::String => "\"0\"",
            _ => return None,
        };
        Some(Self { reading, field, json, is_optional: is_waived || system.has_added_key() })
    }

    /// Adds the key to a line that has a record without one, and returns true then. `follows_keyless_lines` is true if
    /// an earlier record of the log has been given the key.
    pub(crate) fn supply(&self, members: &mut Members, form: Form, follows_keyless_lines: bool) -> bool {
        let may_lack_key = self.is_optional || form == Form::Csv;
        if !may_lack_key || table::has_field(self.reading.system, self.field, members) {
            return false;
        }

        // A record under `row` or `command` gets the key inside that object.
        for (name, member) in &mut members.0 {
            if matches!(&**name, "row" | "command")
                && let Some(object) = member.object()
            {
                let Some(text) = self.with_key(&object, name == "command") else { return false };
                *member = Member::Cell(text.into(), Quotes::None);
                return true;
            }
        }

        // Any other record has its state or its command among the line's own keys, and gets the key among them.
        let is_record = self.is_flat_record(members, follows_keyless_lines || form == Form::Csv);
        if is_record && let Ok(raw) = serde_json::from_str(self.json) {
            members.0.push((self.field.wire.clone().into(), Member::Json(raw)));
        }
        is_record
    }

    /// Returns true if a line names a state or a command of the machine.
    ///
    /// Other messages have the keys `state` and `command` too, so `state=Bogus` is skipped as a first line. But among
    /// records, as after `state=Open`, any name counts, so that a wrong one is reported.
    fn is_flat_record(&self, members: &Members, is_among_records: bool) -> bool {
        let reading = self.reading;
        let entity = &reading.system.entities[0];
        table::state(entity, members)
            .is_some_and(|name| is_among_records || reading.state(entity, &name.text()).is_some())
            || members.get("command").is_some_and(|name| is_among_records || reading.command(&name.text()).is_some())
    }

    /// Adds the key to the JSON of a row or a command. Returns `None` if it has one already, or is no such object.
    fn with_key(&self, text: &str, is_command: bool) -> Option<String> {
        let mut json = parsed(self.reading.system, text).ok()?;
        let mut object = json.as_object_mut()?;
        // A command has its inputs under its name.
        if is_command {
            object = object.values_mut().next()?.as_object_mut()?;
        }
        if object.keys().any(|key| is_field(key, self.field)) {
            return None;
        }
        object.insert(self.field.wire.clone(), self.json.parse().ok()?);
        Some(json.to_string())
    }
}
