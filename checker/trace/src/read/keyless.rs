//! Gives a key to the lines of a log that is about one machine, and so has none.
//!
//! For example, the line `state=Open` is read as `id=0 state=Open`.

use super::forms::Form;
use super::members::{Member, Members, Quotes, parsed};
use super::reading::Reading;
use super::spelling::is_field;
use super::table;
use selvedge_spec::internal::{has_added_key, is_machine};
use selvedge_spec::ir::{Field, Type};

/// The key of the only machine.
pub(crate) struct ImpliedKey<'a> {
    reading: Reading<'a>,
    field: &'a Field,
    /// The value that every line gets, as JSON.
    json: &'static str,
    /// True if the machine declares a key, and no `--column KEY=` says that the log lacks it. Outside CSV, a line
    /// without the key is then some other message.
    is_declared: bool,
}

impl<'a> ImpliedKey<'a> {
    /// Returns `None` if every line needs its own key.
    pub(crate) fn of(reading: Reading<'a>) -> Option<Self> {
        let Reading { system, mapping, .. } = reading;
        let field = &system.entities.first()?.key;
        let is_waived = mapping.denies_column(field.name.as_str());
        if !is_machine(system) || (mapping.names_column_of(field) && !is_waived) {
            return None;
        }

        let json = match system.underlying_type(&field.ty) {
            Type::Int => "0",
            Type::String => "\"0\"",
            _ => return None,
        };
        Some(Self { reading, field, json, is_declared: !is_waived && !has_added_key(system) })
    }

    /// Adds the key to a line that has a record without one, and returns true then.
    pub(crate) fn supply(&self, members: &mut Members, form: Form, follows_keyless_lines: bool) -> bool {
        let reading @ Reading { system, .. } = self.reading;
        if (self.is_declared && form != Form::Csv) || table::has(system, self.field, members) {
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

        // Other messages have a `state` or a `command` too. But among records, an undeclared one must not be skipped.
        let takes_any = follows_keyless_lines || form == Form::Csv;
        let entity = &system.entities[0];
        let has_record = table::state(entity, members)
            .is_some_and(|name| takes_any || reading.state(entity, &name.text()).is_some())
            || members.get("command").is_some_and(|name| takes_any || reading.command(&name.text()).is_some());
        if has_record && let Ok(raw) = serde_json::from_str(self.json) {
            members.0.push((self.field.wire.clone().into(), Member::Json(raw)));
        }
        has_record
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
