//! Reads the lines of one log, and remembers what they show about its style.
//!
//! The general way is to split a line into its members, to find its [`RecordShape`], and to decode it with `parse`.
//! This file does so for CSV, and `text` for JSON and logfmt. `plain` and `columns` are short cuts, which must give the
//! same record.

mod text;

use super::columns::RowColumns;
use super::forms::Form;
use super::mapping::Ties;
use super::members::{Member, Members};
use super::parse::{self, Decoded, Problem};
use super::passed_over::PassedOver;
use super::precision::ComputedInstants;
use super::reading::Reading;
use super::selection::LineSelection;
use super::shape::{RecordShape, has_labelled_object};
use super::style::LogStyle;
use crate::line::{ClaimedBefore, LineTime, LogLine, LogRecord};
use selvedge_spec::ir::EntityId;
use std::cell::OnceCell;

/// The keys under which loggers put the program's own output: Docker, `tracing`, structlog, journald, and most others.
pub(crate) const WRAPPERS: [&str; 6] = ["log", "fields", "event", "MESSAGE", "message", "msg"];

/// The record of a line, or `None` for an ordinary one.
pub(crate) type LineRecord = Result<Option<LogLine>, Problem>;

/// The content of the columns that `--deletion` and `--before` name.
struct ChangeMarks<'m> {
    is_deletion: bool,
    before: Option<Member<'m>>,
}

/// Reads the lines of one log.
pub(crate) struct LineReader<'a> {
    reading: Reading<'a>,
    /// The instants that the declaration computes, for example from `now`. They are rounded down to milliseconds.
    computed: ComputedInstants,
    /// The deviations from the wire format in all valid lines so far.
    pub(crate) passed_over: PassedOver,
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
            selection: LineSelection::new(&reading.mapping.conditions),
            has_before: false,
            columns: OnceCell::new(),
            style: LogStyle::new(reading),
        }
    }

    /// Reads the cells of a line of CSV.
    pub(crate) fn read_cells<'m>(&mut self, number: u64, mut members: Members<'m>) -> LineRecord
    where
        'a: 'm,
    {
        if !self.selection.admit(&members)? {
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
            // The message proposes the key of the entity that `--entity` names, or else of the first.
            let entity = self.reading.entity(None).unwrap_or(EntityId(0));
            let key = &self.reading.system.entity(entity).key.name;
            return Err(
                format!("the header has no column for the key of a row: name it with `--column {key}=COLUMN`").into()
            );
        };
        self.decode(number, members, shape, &marks)
    }

    /// Reads the marks of a line, and removes the column of `--before` unless it is nested.
    fn take_marks<'m>(&self, members: &mut Members<'m>) -> ChangeMarks<'m> {
        let mapping = self.reading.mapping;
        let is_deletion = mapping.marks_deletion(members);
        let before =
            mapping.before_column().and_then(|column| members.take(column).or_else(|| members.at_path(column)));
        ChangeMarks { is_deletion, before }
    }

    /// Adds the content of the column of `--before` to a line with a row.
    fn with_before(&mut self, mut line: LogLine, marks: &ChangeMarks) -> LineRecord {
        if let LogRecord::Row(seen) = &line.record
            && let Some(member) = &marks.before
        {
            let at = line.at.map(|last| LineTime { last, span: line.span });
            let problem = |words: String| Problem {
                flaw: words.into(),
                row: Some(Box::new((seen.entity, seen.key.clone()))),
                at,
            };
            line.before = parse::claimed_before(self.reading, seen.entity, member).map_err(problem)?;
            if let Some(ClaimedBefore::Row(row)) = &mut line.before {
                self.computed.round_row(seen.entity, row);
            }
            self.has_before |= line.before.is_some();
        }
        Ok(Some(line))
    }

    /// Finds the shape of the record, if the line itself has one. The log of a single `machine` needs no keys, so this
    /// may add one: `state=Open` becomes `id=0 state=Open`. Fails if a record has a key and the earlier ones had none.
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
    fn decode(&mut self, number: u64, members: Members, shape: RecordShape, marks: &ChangeMarks) -> LineRecord {
        let is_bare = shape == RecordShape::BareRow;
        if is_bare && self.style.has_labelled_records() {
            return Err("it has a row outside `row`, unlike the lines before it".to_owned().into());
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

    /// Returns true if a number under `deleted` stands next to a logger's message, and nothing says whose key it is.
    ///
    /// For example, `{"msg": "cleanup", "deleted": 3}` may report three deletions instead of that of row 3. The line is
    /// read as a deletion, but refused later if row 3 may exist and no command can delete it.
    fn deleted_may_be_count(&self, members: &Members) -> bool {
        members.get("deleted").is_some_and(|deleted| !deleted.is_text())
            && WRAPPERS.iter().any(|key| members.get(key).is_some())
            && members.get("entity").is_none()
            && self.reading.mapping.column("deleted").is_none()
    }
}
