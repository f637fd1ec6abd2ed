//! Decodes rows: after a change, before it, and in a line that marks their deletion.

use super::{Decoder, with_value};
use crate::line::{ClaimedBefore, LogRecord};
use crate::read::members::{Member, Members, Quotes};
use crate::read::problems::not_a;
use crate::read::reading::Reading;
use crate::read::spelling::{LONGEST_VALUE, abridged};
use crate::read::{table, unread};
use selvedge_spec::interpret::{Row, wire};
use selvedge_spec::ir::{Entity, EntityId, StateId};

impl<'a> Decoder<'a> {
    pub(super) fn row_of_text(&mut self, entity: EntityId, text: &str) -> Result<Row, String> {
        let Reading { system, mapping, .. } = self.reading;
        if let Some(row) = self.strictly(text, |json| wire::decode_row(system, entity, json)) {
            return Ok(row);
        }

        let mut members: Members =
            serde_json::from_str(text).map_err(|error| format!("its row is not JSON: {error}"))?;
        mapping.rename_in_row(system, &mut members);

        // A key can stand outside the row, as in the metadata of Kubernetes.
        for (key, member) in &self.rest.0 {
            if mapping.column(key).is_some() && members.get(key).is_none() {
                members.0.push((key.clone(), member.clone()));
            }
        }
        self.row_of_members(entity, members)
    }

    pub(super) fn row_of_members<'m>(&mut self, id: EntityId, mut members: Members<'m>) -> Result<Row, String>
    where
        'a: 'm,
    {
        let Reading { system, mapping, .. } = self.reading;
        let entity = system.entity(id);
        table::rename(entity, &mut members, |name| mapping.column(name).is_some());

        // An export that puts a state in quotes does so with every text.
        if matches!(members.get("state"), Some(Member::Cell(_, Quotes::Own))) {
            for (_, member) in &mut members.0 {
                if let Member::Cell(_, quotes @ Quotes::Own) = member {
                    *quotes = Quotes::Everywhere;
                }
            }
        }

        let fields: Vec<_> = entity.fields.iter().chain([&entity.key]).collect();
        let row = self.object(members.clone(), &fields).and_then(|mut json| {
            self.passed_over.convert_row(self.reading, entity, &mut json)?;
            wire::decode_row(system, id, &json).map_err(|error| with_value(&error, &json))
        });
        let row = row.map_err(|problem| self.with_unknown_keys(&not_a("row", &entity.name, problem)));

        let row = row.and_then(|row| unread::refuse_later_state(entity, row.state, &members).map(|()| row));
        row.inspect_err(|_| self.note_row(id, &entity.key, &members))
    }

    pub(super) fn deletion(&mut self) -> Result<LogRecord, String> {
        let Reading { system, mapping, .. } = self.reading;
        let id = self.entity()?;
        let entity = system.entity(id);

        // The key is sought in the row, in the old row, and last in the line, whose `id` may only number the lines.
        let objects = [self.take("row"), self.before.clone()].map(|member| member?.object());
        let mut places = Vec::new();
        for text in objects.iter().flatten() {
            let Ok((mut members, _)) = Members::of_json(text) else { continue };
            mapping.rename_in_row(system, &mut members);
            places.push(members);
        }
        places.push(self.rest.clone());

        for mut members in places {
            table::rename(entity, &mut members, |name| mapping.column(name).is_some());
            self.note_row(id, &entity.key, &members);
            if let Some((_, key)) = self.row.clone() {
                return self.observation(id, key, None);
            }
        }
        Err(format!("it marks a deletion, and has no key of {}", entity.name))
    }

    /// Decodes the column of `--before`. An object that is no whole row gives only its state, or `None` if it has none.
    pub(crate) fn earlier(
        reading: Reading<'a>,
        id: EntityId,
        member: &Member,
    ) -> Result<Option<ClaimedBefore>, String> {
        if member.is_null() {
            return Ok(Some(ClaimedBefore::Empty));
        }
        let entity = reading.system.entity(id);

        let Some(object) = member.object() else { return earlier_state(reading, entity, &member.text()).map(Some) };
        if let Ok(row) = Self::new(reading).row_of_text(id, &object) {
            return Ok(Some(ClaimedBefore::Row(row.into())));
        }

        let (mut members, _) =
            Members::of_json(&object).map_err(|error| format!("`--before`: it is not JSON: {error}"))?;
        reading.mapping.rename_in_row(reading.system, &mut members);
        let state = table::state(entity, &members).filter(|state| !state.is_null());
        state.map(|state| earlier_state(reading, entity, &state.text())).transpose()
    }
}

fn earlier_state(reading: Reading, entity: &Entity, text: &str) -> Result<ClaimedBefore, String> {
    let Some(index) = reading.state(entity, text) else {
        let shown = abridged(&format!("{text:?}"), LONGEST_VALUE);
        return Err(format!("`--before`: {shown} is no state of {}", entity.name));
    };
    Ok(ClaimedBefore::State(StateId(index)))
}
