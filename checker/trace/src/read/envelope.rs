//! Finds the record in a line as loggers, container runtimes and databases write it: behind a prefix, inside a wrapper,
//! or as a bare row. A line without a record is *ordinary*.
//!
//! A *wrapper* is a key under which a logger puts the program's output, and a *bare row* is a line whose own keys are
//! the fields. Ordinary lines are skipped, so a line that only seems to have a record must be a [`Problem`] instead.
//! `plain` and `columns` are short cuts, which must give the same record as the general way through `parse`.
//!
//! Each of these lines has the same record:
//!
//! ```text
//! {"row": {"id": 1, "state": "Paid"}}                   plain
//! INFO {"row": {"id": 1, "state": "Paid"}}              behind a prefix
//! {"fields": {"row": {"id": 1, "state": "Paid"}}}       inside a wrapper
//! id=1 state=Paid                                       a bare row
//! ```

mod doubts;

use super::columns::RowColumns;
use super::forms::{Form, content, is_suspect, ordinary, shows_row, split};
use super::keyless::ImpliedKey;
use super::lenient::PassedOver;
use super::mapping::Ties;
use super::members::{Member, Members};
use super::parse::{Decoder, RecordShape};
use super::precision::ComputedInstants;
use super::reading::Reading;
use super::selection::LineSelection;
use super::spelling::is_same_name;
use super::{plain, table};
use crate::line::{ClaimedBefore, LineTime, LogLine, LogRecord, RowId};
use doubts::Doubts;
use selvedge_spec::ir::{Entity, EntityId, System};
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// The keys under which loggers put the program's own output: Docker, `tracing`, structlog, journald, and most others.
pub(crate) const WRAPPERS: [&str; 6] = ["log", "fields", "event", "MESSAGE", "message", "msg"];

/// The greatest number of wrappers around a record.
const MAX_WRAPPERS: usize = 4;

/// The keys that describe a record, but are no part of it.
const ABOUT_RECORD: [&str; 3] = ["at", "uid", "entity"];

/// The reason why a line is invalid, and the row that it is about, if that much is clear.
pub(crate) struct Problem {
    pub(crate) words: String,
    pub(crate) row: Option<RowId>,
    pub(crate) at: Option<LineTime>,
}

impl From<String> for Problem {
    fn from(words: String) -> Self {
        Self { words, row: None, at: None }
    }
}

/// The record of a line, or `None` for an ordinary one.
pub(crate) type LineRecord = Result<Option<LogLine>, Problem>;

/// What the columns that `--deletion` and `--before` name say in a line.
struct ChangeMarks<'m> {
    is_deletion: bool,
    before: Option<Member<'m>>,
}

/// Reads the lines of one log.
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about a log")]
pub(crate) struct LineReader<'a> {
    reading: Reading<'a>,
    computed: ComputedInstants,
    pub(crate) passed_over: PassedOver,
    pub(crate) doubts: BTreeMap<EntityId, Doubts>,
    pub(crate) selection: LineSelection<'a>,
    /// True if the column of `--before` was read in some line.
    pub(crate) has_before: bool,
    /// The places of a row among the cells, once a line has been read in the general way.
    columns: OnceCell<Option<RowColumns<'a>>>,
    /// True if a line had the key `row` or `command`. Then a bare row is more likely a quotation than a record.
    has_keyed_records: bool,
    /// True once a bare row was decoded. From then on, CSV lines try the short cut `columns`.
    pub(crate) has_bare_rows: bool,
    /// The key of lines that have none, until a line has its own.
    implied_key: Option<ImpliedKey<'a>>,
    /// True once a line has been given `implied_key`.
    pub(crate) is_keyless: bool,
}

impl<'a> LineReader<'a> {
    pub(crate) fn new(reading: Reading<'a>) -> Self {
        Self {
            reading,
            computed: ComputedInstants::new(reading.system),
            passed_over: PassedOver::default(),
            doubts: BTreeMap::new(),
            selection: LineSelection::new(&reading.mapping.conditions),
            has_before: false,
            columns: OnceCell::new(),
            has_keyed_records: false,
            has_bare_rows: false,
            implied_key: ImpliedKey::of(reading),
            is_keyless: false,
        }
    }

    /// Reads a line of a file without a header.
    pub(crate) fn read(&mut self, number: u64, text: &str) -> LineRecord {
        let Some((record, at)) = plain::read(self.reading, text) else {
            return self.read_within(number, text, 0, &Members::default());
        };

        self.has_keyed_records = true;
        self.demand_keys()?;
        Ok(Some(self.line(number, record, at)))
    }

    /// Reads the cells of a line of CSV.
    pub(crate) fn read_cells<'m>(&mut self, number: u64, mut members: Members<'m>) -> LineRecord
    where
        'a: 'm,
    {
        if !self.selection.selects(&members)? {
            return Ok(None);
        }
        let marks = self.take_marks(&mut members);

        if self.has_bare_rows
            && !marks.is_deletion
            && let Some(columns) = self.columns.get_or_init(|| RowColumns::of(self.reading, &members))
            && let Some((record, at)) = columns.decode(&members, &mut self.passed_over)
        {
            return self.with_before(self.line(number, record, at), &marks);
        }

        self.reading.mapping.rename_in_line(self.reading.system, &mut members);
        let Some(shape) = self.shape_with_key(&mut members, Form::Csv, &marks)? else {
            let key = &self.reading.system.entity(self.reading.entity(None).unwrap_or(EntityId(0))).key.name;
            return Err(
                format!("the header has no column for the key of a row: name it with `--column {key}=COLUMN`").into()
            );
        };
        self.decode(number, members, shape, Form::Csv, &marks)
    }

    /// Reads the marks of a line, and removes the column of `--before` unless it is nested.
    fn take_marks<'m>(&self, members: &mut Members<'m>) -> ChangeMarks<'m> {
        let mapping = self.reading.mapping;
        let is_deletion = mapping.marks_deletion(members);
        let before =
            mapping.before.as_ref().and_then(|column| members.take(column).or_else(|| members.at_path(column)));
        ChangeMarks { is_deletion, before }
    }

    /// Adds the content of the column of `--before` to a line with a row.
    fn with_before(&mut self, mut line: LogLine, marks: &ChangeMarks) -> LineRecord {
        if let LogRecord::Row(seen) = &line.record
            && let Some(member) = &marks.before
        {
            let at = line.at.map(|last| LineTime { last, span: line.span });
            let problem = |words| Problem { words, row: Some((seen.entity, seen.key.clone())), at };
            line.before = Decoder::earlier(self.reading, seen.entity, member).map_err(problem)?;
            if let Some(ClaimedBefore::Row(row)) = &mut line.before {
                self.computed.round_row(seen.entity, row);
            }
            self.has_before |= line.before.is_some();
        }
        Ok(Some(line))
    }

    /// Reads a text that stands inside `depth` wrappers. `outer` has the `at`, `uid` and `entity` next to them, as far
    /// as the user has named these with `--column`.
    fn read_within<'m>(&mut self, number: u64, text: &'m str, depth: usize, outer: &Members<'m>) -> LineRecord
    where
        'a: 'm,
    {
        let Reading { system, mapping, .. } = self.reading;
        let parts = if depth <= MAX_WRAPPERS { split(self.reading, text, depth)? } else { None };
        let Some((mut members, form)) = parts else { return ordinary(self.reading, text) };
        if depth == 0 && !self.selection.selects(&members)? {
            return Ok(None);
        }
        let marks = self.take_marks(&mut members);

        // In logfmt, `at` is often the level.
        if form == Form::Logfmt && members.get("at").is_some_and(|at| at.text().chars().all(char::is_alphabetic)) {
            members.take("at");
        }
        mapping.rename_in_line(system, &mut members);
        let inherited: Vec<_> = outer.0.iter().filter(|(key, _)| members.get(key).is_none()).cloned().collect();
        members.0.extend(inherited);

        if let Some(shape) = self.shape_with_key(&mut members, form, &marks)? {
            return self.decode(number, members, shape, form, &marks);
        }
        if let Some(line) = self.read_wrapped(number, &members, depth)? {
            return self.with_before(line, &marks);
        }

        if self.has_bare_rows && system.entities.iter().any(|entity| has_key_and_field(system, entity, &members)) {
            return Err("it has the key and a field of a row, but no `state`".to_owned().into());
        }

        // With `--column deleted=`, the key `deleted` is no trace of a record, so the line is judged without it.
        let ignores_deleted = mapping.denies_column("deleted");
        if ignores_deleted && !shows_row(self.reading, text) && !is_suspect(system, &text.replace("deleted", "")) {
            return Ok(None);
        }
        ordinary(self.reading, text)
    }

    /// Finds the place of the record, and gives it a key if the log is that of one machine.
    fn shape_with_key(
        &mut self,
        members: &mut Members,
        form: Form,
        marks: &ChangeMarks,
    ) -> Result<Option<RecordShape>, String> {
        let is_supplied = self.implied_key.as_ref().is_some_and(|key| key.supply(members, form, self.is_keyless));
        let shape = self.shape(members, form, marks);
        match shape {
            Some(_) if is_supplied => self.is_keyless = true,
            Some(_) => self.demand_keys()?,
            None => {}
        }
        Ok(shape)
    }

    /// Notes a line with a key of its own. All later lines need one too.
    fn demand_keys(&mut self) -> Result<(), String> {
        if self.implied_key.take().is_some() && self.is_keyless {
            return Err("it has a key, unlike the lines before it: give every line one".to_owned());
        }
        Ok(())
    }

    /// The place of the record, if the line itself has one.
    fn shape(&self, members: &Members, form: Form, marks: &ChangeMarks) -> Option<RecordShape> {
        if marks.is_deletion {
            return Some(RecordShape::Deletion);
        }

        let system = self.reading.system;
        if members.has_object("command") || members.has_object("row") {
            return Some(RecordShape::Keyed);
        }
        if system.entities.iter().any(|entity| self.is_bare_row(entity, members, form)) {
            return Some(RecordShape::BareRow);
        }

        // Other programs log commands too, but not with the key of a row.
        if let Some(name) = members.get("command").filter(|name| name.is_text() && !name.is_null())
            && (self.reading.command(&name.text()).is_some() || form == Form::Csv || has_any_key(system, members))
        {
            return Some(RecordShape::Activity);
        }

        // A fragment of a record counts too, so that the decoder reports it and the line is not skipped.
        let has_part = members.get("deleted").is_some()
            || members.has_object("reply")
            || ["command", "row"].iter().any(|key| members.get(key).is_some_and(Member::is_null))
            || members.get("effect").is_some_and(|effect| effect.text() == "unknown");
        (has_part && form != Form::Logfmt).then_some(RecordShape::Keyed)
    }

    fn is_bare_row(&self, entity: &Entity, members: &Members, form: Form) -> bool {
        let system = self.reading.system;
        let Some(state) = table::state(entity, members) else { return false };
        if !table::has(system, &entity.key, members) {
            return false;
        }
        // The line is a row even if its state is undeclared, so that the decoder reports it.
        if form == Form::Csv || (form == Form::Json && members.get("state").is_some()) {
            return true;
        }

        // Many messages have an `id` and a `status`.
        let has_fields = entity.fields.iter().all(|field| field.optional || table::has(system, field, members));
        self.reading.state(entity, &state.text()).is_some() || (has_fields && !self.has_keyed_records)
    }

    fn decode(
        &mut self,
        number: u64,
        members: Members,
        shape: RecordShape,
        form: Form,
        marks: &ChangeMarks,
    ) -> LineRecord {
        let is_bare = shape == RecordShape::BareRow;
        if is_bare && self.has_keyed_records {
            return Err("it has a row outside `row`, unlike the lines before it".to_owned().into());
        }
        if is_bare {
            self.note_doubts(&members, form);
        }
        if shape == RecordShape::Activity && form == Form::Csv {
            self.note_lacking_input(&members);
        }

        self.has_keyed_records |= members.has_object("row") || members.has_object("command");
        let may_be_count = self.may_count_deletions(&members);

        let mut decoder = Decoder::new(self.reading);
        decoder.before.clone_from(&marks.before);
        let (record, at) = decoder.line(members, shape).map_err(|words| Problem {
            words,
            row: decoder.row.take(),
            at: decoder.moment().ok().flatten(),
        })?;
        self.has_bare_rows |= is_bare;
        self.passed_over.add(&decoder.passed_over);

        let may_be_count = may_be_count && matches!(&record, LogRecord::Row(seen) if seen.row.is_none());
        self.with_before(LogLine { may_be_count, ..self.line(number, record, at) }, marks)
    }

    /// Returns true unless the records have the form in which a service writes them, one after another.
    pub(crate) fn is_export(&self) -> bool {
        !self.has_keyed_records || self.reading.mapping.column("row").is_some()
    }

    /// Makes a line of a record: rounds its computed instants, and decides whether it may be part of a tie.
    pub(crate) fn line(&self, number: u64, mut record: LogRecord, at: Option<LineTime>) -> LogLine {
        let mapping = self.reading.mapping;
        self.computed.round(&mut record);
        let Some(LineTime { last, span }) = at else { return LogLine::new(number, record) };

        let may_tie = match &record {
            // The events of replies are followed in the order of the log.
            LogRecord::Command(exchange) if exchange.reply.is_some() => false,
            LogRecord::Unreadable(None) => false,
            _ => mapping.ties.map_or_else(|| self.is_export(), |ties| ties == Ties::Unordered),
        };
        let lag = mapping.tolerance.unwrap_or(0) + span;
        LogLine { at: Some(last), lag, span, may_tie, ..LogLine::new(number, record) }
    }

    /// Returns true if a number under `deleted` stands beside a logger's message, and nothing says whose key it is.
    fn may_count_deletions(&self, members: &Members) -> bool {
        members.get("deleted").is_some_and(|deleted| !deleted.is_text())
            && WRAPPERS.iter().any(|key| members.get(key).is_some())
            && members.get("entity").is_none()
            && self.reading.mapping.column("deleted").is_none()
    }

    /// Reads the one record among the values of wrappers.
    fn read_wrapped(&mut self, number: u64, members: &Members, depth: usize) -> LineRecord {
        let mapping = self.reading.mapping;
        let about = members.0.iter().filter(|(key, _)| ABOUT_RECORD.iter().any(|name| is_same_name(key, name)));
        let (named, unnamed): (Vec<_>, Vec<_>) = about.cloned().partition(|(key, _)| mapping.column(key).is_some());
        let named = Members(named);

        let mut found = None;
        for (key, member) in members.0.iter().filter(|(key, _)| WRAPPERS.contains(&&**key)) {
            let text = content(key, member)?;
            let Some(line) = self.read_within(number, &text, depth + 1, &named)? else { continue };
            if found.is_some() {
                return Err("it has several records".to_owned().into());
            }
            found = Some(line);
        }

        // A logger may use these keys for its own purposes, so they are listed and not read.
        if found.is_some() {
            unnamed.iter().for_each(|(key, _)| self.passed_over.note_key(key));
        }
        Ok(found)
    }
}

fn has_key_and_field(system: &System, entity: &Entity, members: &Members) -> bool {
    table::has(system, &entity.key, members) && entity.fields.iter().any(|field| table::has(system, field, members))
}

/// Returns true if a line has the key of some row, under its name in an entity or in a command.
fn has_any_key(system: &System, members: &Members) -> bool {
    let mut inputs = system.commands.iter().map(|command| &command.inputs[command.key_input]);
    system.entities.iter().any(|entity| table::has(system, &entity.key, members))
        || inputs.any(|input| table::has(system, input, members))
}
