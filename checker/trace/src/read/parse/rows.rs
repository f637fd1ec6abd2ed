//! Decodes a line that shows a row, or its deletion.
//!
//! The columns of a row get their declared names in two steps. `Mapping::rename_in_row` applies the user's `--column`
//! to a row inside an object; the line's own keys have had that already. Then `table::rename` applies the names of
//! columns that the declaration's `table` item states.

use super::wire_errors::flaw_of_row;
use super::{Decoder, Problem};
use crate::line::{LogRecord, ObservedRow};
use crate::read::flaw::Flaw;
use crate::read::line_key::LineKey;
use crate::read::members::{Member, Members, Quotes};
use crate::read::reading::Reading;
use crate::read::spelling::is_same_name;
use crate::read::{table, unread};
use selvedge_spec::interpret::{Row, Value, wire};
use selvedge_spec::ir::EntityId;
use std::rc::Rc;

impl<'a> Decoder<'a> {
    /// Decodes a line such as `{"row": {"id": 7, "state": "Paid"}}`. `text` is the object under `row`.
    pub(super) fn labelled_row(&mut self, text: &str) -> Result<LogRecord, Problem> {
        let id = self.take_entity()?;
        let row = self.row_of_object(id, text)?;
        // If a key such as `after` has another state, then `row` is the row before the change.
        unread::refuse_later_state(self.reading.system.entity(id), row.state, &self.parts.others)
            .map_err(|words| Problem::about(Some((id, row.key.clone())), words))?;
        self.observation(id, row.key.clone(), Some(row))
    }

    /// Decodes a line such as `id=7 state=Paid`, whose own keys are the fields.
    pub(super) fn bare_row(&mut self) -> Result<LogRecord, Problem> {
        self.refuse_deletion_or_reply()?;
        self.pass_over_labels();

        let id = self.take_entity()?;
        let members = std::mem::take(&mut self.parts.others);
        let row = self.row_of_members(id, members)?;
        self.observation(id, row.key.clone(), Some(row))
    }

    /// Takes `deleted` and `reply` from a bare row, and fails if one has a value: to ignore it could hide a deletion or
    /// an outcome.
    ///
    /// A column that `--deletion` names has been read already. With `--deletion deleted=true`, the line
    /// `id=7 state=Paid deleted=false` is known to be no deletion, so it passes.
    fn refuse_deletion_or_reply(&mut self) -> Result<(), Problem> {
        for key in [LineKey::Deleted, LineKey::Reply] {
            let name = key.name();
            let has_value = self.parts.take_unless_null(key, &mut self.passed_over).is_some();
            let is_read_already = self.reading.mapping.deletions.iter().any(|mark| is_same_name(&mark.name, name));
            if has_value && !is_read_already {
                let help = format!("put the row under `row`, or pass over the key with `--column {name}=`");
                return Err(format!("it is a bare row with the key `{name}`: {help}").into());
            }
        }
        Ok(())
    }

    /// Takes the keys that mean nothing in a bare row, and notes them for the report.
    fn pass_over_labels(&mut self) {
        for key in [LineKey::Command, LineKey::Row, LineKey::Effect] {
            if self.parts.take(key).is_some() {
                self.passed_over.note_key(key.name());
            }
        }
    }

    /// Decodes a line such as `{"deleted": 7}`. `key` is the value under `deleted`.
    pub(super) fn labelled_deletion(&mut self, key: &Member) -> Result<LogRecord, Problem> {
        let system = self.reading.system;
        let id = self.take_entity()?;
        let entity = system.entity(id);

        let json = key.json(system, Some(&entity.key)).map_err(Flaw::from);
        let key = json.and_then(|json| self.field_value(&entity.key, json));
        let key = key.map_err(|flaw| flaw.within(format_args!("it is not an identity of {}", entity.name)))?;
        self.observation(id, key, None)
    }

    /// Decodes a line such as `op=D id=7` with `--deletion op=D`. `before` is the column that `--before` names.
    pub(super) fn marked_deletion(&mut self, before: Option<&Member<'a>>) -> Result<LogRecord, Problem> {
        let Reading { system, mapping, .. } = self.reading;
        let id = self.take_entity()?;
        let entity = system.entity(id);

        // The key is sought in the row, in the old row, and last in the line, whose `id` may only number the lines.
        let row = self.parts.take(LineKey::Row).and_then(|row| row.object());
        let old_row = before.and_then(Member::object);
        let mut places = Vec::new();
        for text in row.iter().chain(&old_row) {
            // Only the key is needed. If this object is not valid JSON, a later place may still have it.
            let Ok((mut members, _)) = Members::of_json(text) else { continue };
            mapping.rename_in_row(system, &mut members);
            places.push(members);
        }
        places.push(self.parts.others.clone());

        for mut members in places {
            table::rename(entity, &mut members, mapping);
            if let Some((_, key)) = self.row_id(id, &entity.key, &members) {
                return self.observation(id, key, None);
            }
        }
        Err(format!("it marks a deletion, and has no key of {}", entity.name).into())
    }

    fn take_entity(&mut self) -> Result<EntityId, Flaw> {
        let name = self.parts.take_text(LineKey::Entity)?;
        Ok(self.reading.entity(name.as_deref())?)
    }

    /// Decodes the text of a JSON object, such as `{"id": 7, "state": "Paid"}`.
    pub(super) fn row_of_object(&mut self, id: EntityId, text: &str) -> Result<Row, Problem> {
        let Reading { system, mapping, .. } = self.reading;
        // A row in the exact wire format takes one pass. Any other is split into its members, and decoded leniently.
        if let Some(row) = self.decode_strictly(text, |json| wire::decode_row(system, id, json)) {
            return Ok(row);
        }

        let mut members: Members =
            serde_json::from_str(text).map_err(|error| format!("its row is not JSON: {error}"))?;
        mapping.rename_in_row(system, &mut members);

        // `--column` can name a value that the line has outside the object. With `--column id=name`, the line
        // `{"name": 7, "row": {"state": "Paid"}}` has a member that is called `id` by now, and the row gets it.
        for (key, member) in &self.parts.others.0 {
            let is_named_by_option = mapping.column(key).is_some();
            if is_named_by_option && members.get(key).is_none() {
                members.0.push((key.clone(), member.clone()));
            }
        }
        self.row_of_members(id, members)
    }

    /// Decodes a row from its key, its state and its fields, in any spelling. `--column` has been applied to them.
    fn row_of_members<'m>(&mut self, id: EntityId, mut members: Members<'m>) -> Result<Row, Problem>
    where
        'a: 'm,
    {
        let Reading { system, mapping, .. } = self.reading;
        let entity = system.entity(id);
        table::rename(entity, &mut members, mapping);
        mark_needless_quotes(&mut members);

        self.checked_row(id, &members).map_err(|flaw| Problem::about(self.row_id(id, &entity.key, &members), flaw))
    }

    /// Decodes members that have their declared names, and checks that they show the row after its change.
    fn checked_row(&mut self, id: EntityId, members: &Members) -> Result<Row, Flaw> {
        let entity = self.reading.system.entity(id);
        let row =
            self.lenient_row(id, members).map_err(|flaw| self.with_unknown_keys(flaw.not_a("row", &entity.name)))?;

        // If a column such as `new_state` has another state, then this is the row before the change.
        unread::refuse_later_state(entity, row.state, members)?;
        Ok(row)
    }

    /// Converts the members to the wire format, and decodes that.
    fn lenient_row(&mut self, id: EntityId, members: &Members) -> Result<Row, Flaw> {
        let system = self.reading.system;
        let entity = system.entity(id);
        let fields: Vec<_> = entity.fields.iter().chain([&entity.key]).collect();

        let mut json = self.json_object(members.clone(), &fields)?;
        self.passed_over.convert_row(self.reading, entity, &mut json)?;
        wire::decode_row(system, id, &json).map_err(|error| flaw_of_row(&error, &json))
    }

    /// Makes the record of a valid row, or of a deletion if `row` is `None`.
    fn observation(&mut self, entity: EntityId, key: Value, row: Option<Row>) -> Result<LogRecord, Problem> {
        let about_row = |flaw: Flaw| Problem::about(Some((entity, key.clone())), flaw);
        // The key `effect` belongs only in the line of a command.
        self.refuse_effect().map_err(about_row)?;
        let uid = self.parts.take_text(LineKey::Uid).map_err(about_row)?.map(|uid| Rc::from(&*uid));
        Ok(LogRecord::Row(ObservedRow { entity, key, row, uid }))
    }
}

/// Marks the quotes of all cells as meaningless if the state has quotes, since such an export quotes every text.
///
/// In `7,Paid,""`, the quotes show that the optional text at the end is empty. In `7,"Paid",""` it may also be absent,
/// so that cell is refused when it is decoded.
fn mark_needless_quotes(members: &mut Members) {
    if !matches!(members.get("state"), Some(Member::Cell(_, Quotes::Own))) {
        return;
    }
    for (_, member) in &mut members.0 {
        if let Member::Cell(_, quotes @ Quotes::Own) = member {
            *quotes = Quotes::Everywhere;
        }
    }
}
