//! Decodes the *members* of a line, its keys with their values, into its *record*: a command with its reply, an
//! observed row, or a deletion. The *shape* says where the line has that record:
//!
//! | `RecordShape` | example |
//! |---|---|
//! | `Labelled` | `{"row": {"id": 1, "state": "Paid"}}` |
//! | `BareRow` | `id=1 state=Paid` |
//! | `Activity` | `command=Pay id=1` |
//! | `Deletion` | `op=D id=1`, where `--deletion` names the mark |
//!
//! | module | job |
//! |---|---|
//! | `parts` | separates keys such as `row` and `at` from the other members |
//! | `commands` | decodes a command with its reply |
//! | `rows` | decodes a row, or a deletion |
//! | `before` | decodes the column that `--before` names |
//! | `values` | has the steps that commands and rows have in common |
//! | `wire_errors` | makes a flaw of an error of the strict decoder |
//!
//! After an invalid line, the check forgets the row that the line is about, or all rows if that is unknown. So a
//! [`Problem`] names its row wherever the line has a valid key. For example, `{"row": {"id": 7, "state": "Nonsense"}}`
//! is a problem that concerns only row 7. Without a valid `id`, the line may have changed any row.

mod before;
mod commands;
mod parts;
mod rows;
mod values;
mod wire_errors;

use super::flaw::Flaw;
use super::line_key::LineKey;
use super::members::{Member, Members};
use super::passed_over::PassedOver;
use super::reading::{Reading, text_of};
use super::shape::RecordShape;
use super::spelling::is_field;
use crate::line::{LineTime, LogRecord, RowId};
pub(crate) use before::claimed_before;
use parts::Parts;

/// The description of a valid line, for error messages.
pub(crate) const EXPECTED: &str = r#"a line is {"command": ..., "reply": ...}, {"row": ...} or {"deleted": ...}, with "entity" in the last two if there are several"#;

const WRONG_EFFECT: &str = "`effect` can only be \"unknown\", for a command without a reply";

/// The content of a valid line.
pub(crate) struct Decoded {
    pub(crate) record: LogRecord,
    pub(crate) at: Option<LineTime>,
    /// The ways in which the line deviates from the wire format.
    pub(crate) passed_over: PassedOver,
}

/// The reason why a line is invalid, with its row and its time as far as these are clear.
pub(crate) struct Problem {
    pub(crate) flaw: Flaw,
    pub(crate) row: Option<Box<RowId>>,
    pub(crate) at: Option<LineTime>,
}

impl Problem {
    pub(crate) fn about(row: Option<RowId>, flaw: impl Into<Flaw>) -> Self {
        Self { flaw: flaw.into(), row: row.map(Box::new), at: None }
    }
}

/// Makes a problem whose row is unknown. So `?` on an error in words says that the line may have changed any row.
impl From<String> for Problem {
    fn from(words: String) -> Self {
        Self::about(None, words)
    }
}

impl From<Flaw> for Problem {
    fn from(flaw: Flaw) -> Self {
        Self::about(None, flaw)
    }
}

/// Decodes a line. `before` is the value of the column that `--before` names, where a deletion may have its key.
pub(crate) fn decode<'a>(
    reading: Reading<'a>,
    members: Members<'a>,
    shape: RecordShape,
    before: Option<&Member<'a>>,
) -> Result<Decoded, Problem> {
    let mut decoder = Decoder::new(reading);
    let record = decoder.record(members, shape, before);
    // An invalid line needs its time too, to get its place among the others.
    let at = decoder.take_time();

    match (record, at) {
        (Ok(record), Ok(at)) => Ok(Decoded { record, at, passed_over: decoder.passed_over }),
        (Ok(record), Err(flaw)) => {
            Err(Problem::about(record.row(reading.system).map(|(entity, key)| (entity, key.clone())), flaw))
        }
        (Err(problem), at) => Err(Problem { at: at.ok().flatten(), ..problem }),
    }
}

/// A line while it is decoded.
struct Decoder<'a> {
    reading: Reading<'a>,
    parts: Parts<'a>,
    /// The deviations from the wire format that were met so far.
    passed_over: PassedOver,
}

impl<'a> Decoder<'a> {
    fn new(reading: Reading<'a>) -> Self {
        Self { reading, parts: Parts::default(), passed_over: PassedOver::default() }
    }

    fn record(
        &mut self,
        members: Members<'a>,
        shape: RecordShape,
        before: Option<&Member<'a>>,
    ) -> Result<LogRecord, Problem> {
        self.fill_parts(members, shape)?;
        match shape {
            RecordShape::Labelled => self.labelled_record(),
            RecordShape::BareRow => self.bare_row(),
            RecordShape::Activity => self.activity(),
            RecordShape::Deletion => self.marked_deletion(before),
        }
    }

    /// Sets aside the members with a fixed meaning, such as `at`, as `parts`. Unless the line is labelled, a declared
    /// field or input wins over that meaning: a field called `at` stays a field.
    fn fill_parts(&mut self, members: Members<'a>, shape: RecordShape) -> Result<(), Flaw> {
        let Self { reading, parts, passed_over } = self;
        match shape {
            RecordShape::Labelled => parts.add(members, |_| false, passed_over),
            RecordShape::BareRow | RecordShape::Deletion => {
                // If the member `entity` names no declared entity, it may be a field of the default one.
                let named = reading.entity(members.get("entity").map(Member::text).as_deref());
                let entity = reading.system.entity(named.or_else(|problem| reading.entity(None).map_err(|_| problem))?);
                let is_declared =
                    |key: &str| is_field(key, &entity.key) || entity.fields.iter().any(|field| is_field(key, field));
                parts.add(members, is_declared, passed_over)
            }
            RecordShape::Activity => {
                let command = members.get("command").and_then(|name| reading.command(&name.text()));
                let inputs = command.map_or(&[][..], |command| &command.inputs);
                parts.add(members, |key| inputs.iter().any(|input| is_field(key, input)), passed_over)
            }
        }
    }

    /// Decodes a line that has its record under exactly one of the keys `command`, `row` and `deleted`.
    fn labelled_record(&mut self) -> Result<LogRecord, Problem> {
        let command = self.parts.take_object(LineKey::Command, &mut self.passed_over);
        let row = self.parts.take_object(LineKey::Row, &mut self.passed_over);
        let deleted = self.parts.take_unless_null(LineKey::Deleted, &mut self.passed_over);
        let reply = self.parts.take_unless_null(LineKey::Reply, &mut self.passed_over);
        for (key, _) in &self.parts.others.0 {
            // `--column` can fetch a field of the row from outside it.
            let is_part_of_row = row.is_some() && self.reading.mapping.column(key).is_some();
            if !is_part_of_row {
                self.passed_over.note_key(key);
            }
        }

        match (command, row, deleted, reply) {
            (Some(command), None, None, reply) => self.labelled_command(&command, reply),
            (None, Some(row), None, None) => self.labelled_row(&row),
            (None, None, Some(key), None) => self.labelled_deletion(&key),
            _ => {
                let flaw = self.with_unknown_keys("it does not contain exactly one record".to_owned().into());
                Err(flaw.followed_by(&format!(": {EXPECTED}")).into())
            }
        }
    }

    fn take_time(&mut self) -> Result<Option<LineTime>, Flaw> {
        let Some(at) = self.parts.take(LineKey::At).filter(|at| !at.is_null()) else { return Ok(None) };
        let json = at.json(self.reading.system, None).map_err(Flaw::from);
        let at = json.and_then(|json| self.reading.moment(&text_of(&json)));
        at.map(Some).map_err(|flaw| flaw.within("`at`"))
    }

    /// Returns true if a command without a reply has `"effect": "unknown"`.
    fn take_unknown_effect(&mut self) -> Result<bool, Flaw> {
        match self.parts.take_text(LineKey::Effect)?.as_deref() {
            None => Ok(false),
            Some("unknown") => Ok(true),
            Some(_) => Err(WRONG_EFFECT.to_owned().into()),
        }
    }

    /// Fails if a line with any other record has an `effect`.
    fn refuse_effect(&mut self) -> Result<(), Flaw> {
        match self.parts.take_text(LineKey::Effect)? {
            None => Ok(()),
            Some(_) => Err(WRONG_EFFECT.to_owned().into()),
        }
    }
}
