//! Finds the declared name or the instant for which a text of a log stands, given the user's options.

use super::flaw::Flaw;
use super::mapping::{Mapping, fields};
use super::results::RESULT_KEYS;
use super::spelling::{is_field, is_same_name};
use super::times::{TimeError, WrittenTime};
use crate::line::LineTime;
use jiff::tz::TimeZone;
use selvedge_spec::ir::{Command, Entity, EntityId, System};
use serde_json::Value as Json;
use std::borrow::Cow;

static UTC: TimeZone = TimeZone::UTC;

/// The knowledge with which values are read.
#[derive(Clone, Copy)]
pub(crate) struct Reading<'a> {
    pub(crate) system: &'a System,
    pub(crate) mapping: &'a Mapping,
    /// The time zone of instants that have none.
    zone: Option<&'a TimeZone>,
    /// True if the declaration reads `now`.
    pub(crate) reads_clock: bool,
    /// False if `--column reply` is given, or a field is called like one of the [`RESULT_KEYS`].
    pub(super) has_result_keys: bool,
}

impl<'a> Reading<'a> {
    pub(crate) fn new(system: &'a System, mapping: &'a Mapping) -> Self {
        let is_field_name = |key: &&str| fields(system).any(|field| is_field(key, field));
        let has_result_keys = mapping.column("reply").is_none() && !RESULT_KEYS.iter().any(is_field_name);
        Self { system, mapping, zone: mapping.zone.as_ref(), reads_clock: system.reads_clock(), has_result_keys }
    }

    /// The same reading, for a column whose instants are in UTC.
    pub(crate) fn in_utc(self) -> Self {
        Self { zone: Some(&UTC), ..self }
    }

    pub(crate) fn instant(self, json: &Json) -> Result<jiff::Timestamp, Flaw> {
        let text = text_of(json);
        self.time(&text).and_then(|time| time.instant(self.zone)).map_err(|error| error.flaw(&text))
    }

    /// Reads the `at` of a line.
    pub(crate) fn moment(self, text: &str) -> Result<LineTime, Flaw> {
        self.time(text).and_then(|time| time.of_line(self.zone, self.reads_clock)).map_err(|error| error.flaw(text))
    }

    pub(crate) fn time(self, text: &str) -> Result<WrittenTime, TimeError> {
        WrittenTime::read(text, &self.mapping.time_formats, self.mapping.date_order)
    }

    /// The position among `names` of the one for which a text stands. The first of these that exists counts:
    ///
    /// 1. the name to which `--value` maps the text;
    /// 2. the name that equals the text;
    /// 3. the name that a table stores as this text, for which `stored` has the same order as `names`;
    /// 4. the only name that differs from the text just in its spelling, as `Paid` does from `PAID`.
    pub(crate) fn position<'n>(
        self,
        text: &str,
        names: &(impl Iterator<Item = &'n str> + Clone),
        stored: &[String],
    ) -> Option<usize> {
        let meant = self.mapping.meaning(text, names.clone()).unwrap_or(text);
        let exact =
            names.clone().position(|name| name == meant).or_else(|| stored.iter().position(|name| name == text));

        exact.or_else(|| {
            let mut fitting = names.clone().enumerate().filter(|(_, name)| is_same_name(text, name));
            let (position, _) = fitting.next()?;
            fitting.next().is_none().then_some(position)
        })
    }

    pub(crate) fn state(self, entity: &Entity, text: &str) -> Option<usize> {
        self.position(text.trim(), &entity.states.iter().map(|state| state.wire.as_str()), stored_states(entity))
    }

    pub(crate) fn command(self, text: &str) -> Option<&'a Command> {
        let commands = &self.system.commands;
        Some(&commands[self.position(text.trim(), &commands.iter().map(|command| command.name.as_str()), &[])?])
    }

    /// The entity of a row: the one that its line or the user names, or the only one.
    pub(crate) fn entity(self, name: Option<&str>) -> Result<EntityId, String> {
        let names = self.system.entities.iter().map(|entity| entity.name.as_str());
        let listed = || names.clone().collect::<Vec<_>>().join(", ");

        match name.filter(|name| !matches!(*name, "" | "null")).or(self.mapping.entity.as_deref()) {
            None if self.system.entities.len() == 1 => Ok(EntityId(0)),
            None => Err(format!("`entity` is missing, and `--entity` is not given: one of {}", listed())),
            Some(name) => self.position(name, &names, &[]).map(EntityId).ok_or_else(|| {
                format!("no entity is called `{:.60}`: there is {}", name.escape_debug().to_string(), listed())
            }),
        }
    }
}

pub(crate) fn stored_states(entity: &Entity) -> &[String] {
    entity.table.as_ref().map_or(&[], |table| &table.state.spellings)
}

/// The content of a string, or the text of any other value.
pub(crate) fn text_of(json: &Json) -> Cow<'_, str> {
    json.as_str().map_or_else(|| json.to_string().into(), Cow::Borrowed)
}
