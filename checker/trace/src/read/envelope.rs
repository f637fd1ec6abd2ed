//! Finds the record in a line as loggers, container runtimes and databases write it: behind a prefix, inside a wrapper,
//! or as a bare row. A line without a record is *ordinary*.
//!
//! A *record* is a command, a row or a deletion. A *wrapper* is a key under which a logger puts the program's output,
//! and a *bare row* is a line whose own keys are the fields. Ordinary lines are skipped, so a line that only seems to
//! have a record must be a [`Problem`] instead.
//!
//! The general way is to split a line into its members, to find its [`RecordShape`], and to decode it with `parse`.
//! `plain` and `columns` are short cuts, which must give the same record.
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
use super::forms::{Form, content, split};
use super::lenient::PassedOver;
use super::mapping::Ties;
use super::members::{Member, Members};
use super::parse::{self, Decoded, EXPECTED, Problem};
use super::plain;
use super::precision::ComputedInstants;
use super::reading::Reading;
use super::selection::LineSelection;
use super::shape::{RecordShape, has_key_and_field, has_labelled_object};
use super::spelling::is_same_name;
use super::style::LogStyle;
use super::suspect::{has_remains, shows_row};
use crate::line::{ClaimedBefore, LineTime, LogLine, LogRecord};
use doubts::Doubts;
use selvedge_spec::ir::EntityId;
use std::cell::OnceCell;
use std::collections::BTreeMap;

/// The keys under which loggers put the program's own output: Docker, `tracing`, structlog, journald, and most others.
pub(crate) const WRAPPERS: [&str; 6] = ["log", "fields", "event", "MESSAGE", "message", "msg"];

/// The greatest number of wrappers around a record.
const MAX_WRAPPERS: usize = 4;

/// The keys that describe a record, but are no part of it.
const ABOUT_RECORD: [&str; 3] = ["at", "uid", "entity"];

/// The record of a line, or `None` for an ordinary one.
pub(crate) type LineRecord = Result<Option<LogLine>, Problem>;

/// What the columns that `--deletion` and `--before` name say in a line.
struct ChangeMarks<'m> {
    is_deletion: bool,
    before: Option<Member<'m>>,
}

/// Reads the lines of one log.
pub(crate) struct LineReader<'a> {
    reading: Reading<'a>,
    computed: ComputedInstants,
    /// The deviations from the wire format in all valid lines so far.
    pub(crate) passed_over: PassedOver,
    /// The columns of each entity that may be misread.
    pub(crate) doubts: BTreeMap<EntityId, Doubts>,
    pub(crate) selection: LineSelection<'a>,
    /// True if the column of `--before` was read in some line.
    pub(crate) has_before: bool,
    /// The places of a row among the cells, once a line has been read in the general way.
    columns: OnceCell<Option<RowColumns<'a>>>,
    /// The style of the lines so far. It decides how a doubtful line is read. Each record is tested against the style
    /// of the earlier lines, then noted in it, and only then made a line, so that `line` sees its own record too.
    pub(crate) style: LogStyle<'a>,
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
            style: LogStyle::new(reading),
        }
    }

    /// Reads a line of a file without a header.
    pub(crate) fn read(&mut self, number: u64, text: &str) -> LineRecord {
        let Some((record, at)) = plain::read(self.reading, text) else {
            return self.read_within(number, text, 0, &Members::default());
        };

        self.style.note_labelled_record();
        self.style.note_own_key()?;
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

        // The short cut is tried only after the general way has accepted a row.
        if self.style.has_bare_rows()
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
            let problem =
                |words: String| Problem { flaw: words.into(), row: Some((seen.entity, seen.key.clone())), at };
            line.before = parse::claimed_before(self.reading, seen.entity, member).map_err(problem)?;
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
        let parts = if depth <= MAX_WRAPPERS { split(self.reading, text, depth)? } else { None };
        let Some((mut members, form)) = parts else {
            check_ordinary_text(self.reading, text)?;
            return Ok(None);
        };
        if depth == 0 && !self.selection.selects(&members)? {
            return Ok(None);
        }
        // The options name the marks as the log does, so they are taken before any key is renamed.
        let marks = self.take_marks(&mut members);
        self.normalise(&mut members, form, outer);

        if let Some(shape) = self.shape_with_key(&mut members, form, &marks)? {
            return self.decode(number, members, shape, form, &marks);
        }
        if let Some(line) = self.read_wrapped(number, &members, depth)? {
            return self.with_before(line, &marks);
        }

        self.check_ordinary(text, &members)?;
        Ok(None)
    }

    /// Gives the members of a line their declared names, and adds those of `outer` that it lacks.
    fn normalise<'m>(&self, members: &mut Members<'m>, form: Form, outer: &Members<'m>)
    where
        'a: 'm,
    {
        // In logfmt, `at` is often the level. It goes first, because `--column` may give its name to another key.
        if form == Form::Logfmt && members.get("at").is_some_and(|at| at.text().chars().all(char::is_alphabetic)) {
            members.take("at");
        }
        self.reading.mapping.rename_in_line(self.reading.system, members);

        // These come last, because they are renamed already.
        let inherited: Vec<_> = outer.0.iter().filter(|(key, _)| members.get(key).is_none()).cloned().collect();
        members.0.extend(inherited);
    }

    /// Refuses a line in which no record was found, if it seems to have one. `members` are those of its `text`.
    fn check_ordinary(&self, text: &str, members: &Members) -> Result<(), String> {
        let Reading { system, mapping, .. } = self.reading;
        // Among bare rows, `id=1 total=5` is a row that has lost its state.
        if self.style.has_bare_rows() && has_key_and_field(system, members) {
            return Err("it has the key and a field of a row, but no `state`".to_owned());
        }

        // The key in `{"deleted": 3}` counts as the remains of a record. But `--column deleted=` says that it has
        // another meaning, so the line passes if nothing else in it is suspect.
        if mapping.denies_column("deleted")
            && !shows_row(self.reading, text)
            && !has_remains(system, &text.replace("deleted", ""))
        {
            return Ok(());
        }
        check_ordinary_text(self.reading, text)
    }

    /// Finds the place of the record, if the line itself has one. Adds a key if the log is that of one machine.
    fn shape_with_key(
        &mut self,
        members: &mut Members,
        form: Form,
        marks: &ChangeMarks,
    ) -> Result<Option<RecordShape>, String> {
        let is_key_supplied = self.style.supply_key(members, form);
        let shape = if marks.is_deletion {
            Some(RecordShape::Deletion)
        } else {
            RecordShape::of(self.reading, members, form, &self.style)
        };

        match shape {
            Some(_) if is_key_supplied => self.style.note_supplied_key(),
            Some(_) => self.style.note_own_key()?,
            None => {}
        }
        Ok(shape)
    }

    /// Decodes a line whose shape is known, and notes what it shows about the log.
    fn decode(
        &mut self,
        number: u64,
        members: Members,
        shape: RecordShape,
        form: Form,
        marks: &ChangeMarks,
    ) -> LineRecord {
        let is_bare = shape == RecordShape::BareRow;
        if is_bare && self.style.has_labelled_records() {
            return Err("it has a row outside `row`, unlike the lines before it".to_owned().into());
        }

        // The module `doubts` notes the columns that may be misread, in case a line turns out to be unexplained.
        if is_bare {
            self.note_doubts(&members, form);
        }
        if shape == RecordShape::Activity && form == Form::Csv {
            self.note_lacking_input(&members);
        }

        // A labelled record shows the style even if it is invalid. A bare row does not, since any line may resemble
        // one.
        if has_labelled_object(&members) {
            self.style.note_labelled_record();
        }
        let has_doubtful_deleted = self.deleted_may_be_count(&members);

        let Decoded { record, at, passed_over } = parse::decode(self.reading, members, shape, marks.before.as_ref())?;
        self.passed_over.add(&passed_over);
        if is_bare {
            self.style.note_bare_row();
        }

        let may_be_count = has_doubtful_deleted && matches!(&record, LogRecord::Row(seen) if seen.row.is_none());
        self.with_before(LogLine { may_be_count, ..self.line(number, record, at) }, marks)
    }

    /// Returns true unless the records have the form in which a service writes them, one after another.
    pub(crate) fn is_export(&self) -> bool {
        !self.style.has_labelled_records() || self.reading.mapping.column("row").is_some()
    }

    /// Makes a line of a record: rounds its computed instants, and decides whether it may *tie*, which means that it
    /// may have happened in any order among the adjacent lines with its instant. Without `--ties`, only the lines of an
    /// export may, so the record must have been noted in `style` before this call.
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
        // The step may be earlier than `last` by `--tolerance`, and by the `span` of a day if the line has only a date.
        let lag = mapping.tolerance.unwrap_or(0) + span;
        LogLine { at: Some(last), lag, span, may_tie, ..LogLine::new(number, record) }
    }

    /// Returns true if a number under `deleted` stands beside a logger's message, and nothing says whose key it is.
    ///
    /// For example, `{"msg": "cleanup", "deleted": 3}` may report three deletions instead of that of row 3. The line is
    /// read as a deletion, but refused later if row 3 may exist and no command can delete it.
    fn deleted_may_be_count(&self, members: &Members) -> bool {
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

/// Refuses a text in which no record was found, if it has signs of one.
fn check_ordinary_text(reading: Reading, text: &str) -> Result<(), String> {
    if has_remains(reading.system, text) || shows_row(reading, text) {
        return Err(format!("it seems to have a record in another form: {EXPECTED}"));
    }
    Ok(())
}
