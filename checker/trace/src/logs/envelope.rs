//! Finds the record in a line as loggers, container runtimes and databases write it: behind a prefix, inside a wrapper,
//! or as a bare row. A line without a record is *ordinary*.

use super::lenient::{PassedOver, Reading};
use super::line::{LogLine, LogRecord, RowId};
use super::mapping::Mapping;
use super::members::{Member, Members};
use super::parse::{Decoder, EXPECTED, Shape};
use super::precision::ComputedInstants;
use super::spelling::is_same_name;
use super::{plain, table};
use jiff::Timestamp;
use selvedge_spec::ir::{Entity, EntityId, Expr, Step, System};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The keys under which loggers put the program's own output: Docker, `tracing`, structlog, journald, and most others.
pub(super) const WRAPPERS: [&str; 6] = ["log", "fields", "event", "MESSAGE", "message", "msg"];

/// The greatest number of wrappers around a record.
const MOST_WRAPPERS: usize = 4;

/// The keys that describe a record, but are no part of it.
const ABOUT_RECORD: [&str; 3] = ["at", "uid", "entity"];

/// The reason why a line is invalid, and the row that it is about, if that much is clear.
pub(super) struct Problem {
    pub(super) words: String,
    pub(super) row: Option<RowId>,
}

impl From<String> for Problem {
    fn from(words: String) -> Self {
        Self { words, row: None }
    }
}

/// The record of a line, or `None` for an ordinary one.
pub(super) type LineRecord = Result<Option<LogLine>, Problem>;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Json,
    Logfmt,
    Csv,
}

/// The columns of an entity in which a log of bare rows or of activities may be misread.
#[derive(Default)]
pub(super) struct Doubts {
    /// A column such as `order_id` that differs from `id`. In a history table, it is the key.
    pub(super) other_key: Option<String>,
    /// The optional fields for which a CSV file has no column.
    pub(super) lacking: Vec<String>,
    /// An optional input for which it has none, and which a guard of a command in it tests.
    pub(super) lacking_input: Option<String>,
}

/// Reads the lines of one log.
pub(super) struct LineReader<'a> {
    reading: Reading<'a>,
    computed: ComputedInstants,
    pub(super) passed_over: PassedOver,
    pub(super) doubts: BTreeMap<EntityId, Doubts>,
    /// The number of lines that `--where` has not selected.
    pub(super) unselected: u64,
    /// True if a line had the key `row` or `command`. Then a bare row is more likely a quotation than a record.
    has_keyed_records: bool,
    has_bare_rows: bool,
}

impl<'a> LineReader<'a> {
    pub(super) fn new(reading: Reading<'a>) -> Self {
        Self {
            reading,
            computed: ComputedInstants::new(reading.system),
            passed_over: PassedOver::default(),
            doubts: BTreeMap::new(),
            unselected: 0,
            has_keyed_records: false,
            has_bare_rows: false,
        }
    }

    /// Reads a line of a file without a header.
    pub(super) fn read(&mut self, number: u64, text: &str) -> LineRecord {
        let Some((record, at)) = plain::read(self.reading, text) else {
            return self.read_within(number, text, 0, &Members::default());
        };

        self.has_keyed_records = true;
        Ok(Some(self.line(number, record, at)))
    }

    /// Reads the cells of a line of CSV.
    pub(super) fn read_cells<'m>(&mut self, number: u64, mut members: Members<'m>) -> LineRecord
    where
        'a: 'm,
    {
        if !self.selects(&members) {
            return Ok(None);
        }
        self.reading.mapping.rename(self.reading.system, &mut members, false);

        match self.shape(&members, Form::Csv) {
            Some(shape) => self.decode(number, members, shape, Form::Csv),
            None => Err("the header has no column for the key of a row".to_owned().into()),
        }
    }

    fn selects(&mut self, members: &Members) -> bool {
        let is_selected = self.reading.mapping.selects(members);
        self.unselected += u64::from(!is_selected);
        is_selected
    }

    /// `outer` has what the user has named in the wrappers around the text.
    fn read_within<'m>(&mut self, number: u64, text: &'m str, wrappers: usize, outer: &Members<'m>) -> LineRecord
    where
        'a: 'm,
    {
        let Reading { system, mapping, .. } = self.reading;
        let split = if wrappers <= MOST_WRAPPERS { split(self.reading, text, wrappers)? } else { None };
        let Some((mut members, form)) = split else { return ordinary(self.reading, text) };
        if wrappers == 0 && !self.selects(&members) {
            return Ok(None);
        }

        // In logfmt, `at` is often the level.
        if form == Form::Logfmt && members.get("at").is_some_and(|at| at.text().chars().all(char::is_alphabetic)) {
            members.take("at");
        }
        mapping.rename(system, &mut members, false);
        let inherited: Vec<_> = outer.0.iter().filter(|(key, _)| members.get(key).is_none()).cloned().collect();
        members.0.extend(inherited);

        if let Some(shape) = self.shape(&members, form) {
            return self.decode(number, members, shape, form);
        }
        if let Some(line) = self.unwrap(number, &members, wrappers)? {
            return Ok(Some(line));
        }

        let has_field = |entity: &Entity| entity.fields.iter().any(|field| table::has(system, field, &members));
        let lacks_state = |entity: &Entity| table::has(system, &entity.key, &members) && has_field(entity);
        if self.has_bare_rows && system.entities.iter().any(lacks_state) {
            return Err("it has the key and a field of a row, but no `state`".to_owned().into());
        }

        // A number under `deleted`, for one, is harmless once the user has said what that key is.
        let is_settled = |key: &str| mapping.column(key) == Some("");
        if is_settled("deleted") && !shows_row(self.reading, text) && !is_suspect(system, &text.replace("deleted", ""))
        {
            return Ok(None);
        }
        ordinary(self.reading, text)
    }

    /// The place of the record, if the line itself has one.
    fn shape(&self, members: &Members, form: Form) -> Option<Shape> {
        let system = self.reading.system;
        let command = members.get("command");
        let is_object = |member: Option<&Member>| member.is_some_and(|member| member.object().is_some());
        if is_object(command) || is_object(members.get("row")) {
            return Some(Shape::Keyed);
        }
        if system.entities.iter().any(|entity| self.is_bare_row(entity, members, form)) {
            return Some(Shape::BareRow);
        }

        // Other programs log commands too, but not with the key of a row.
        let has_key = || {
            let mut inputs = system.commands.iter().map(|command| &command.inputs[command.key_input]);
            system.entities.iter().any(|entity| table::has(system, &entity.key, members))
                || inputs.any(|input| table::has(system, input, members))
        };
        if let Some(name) = command.filter(|name| name.is_text() && !name.is_null())
            && (self.reading.command(&name.text()).is_some() || form == Form::Csv || has_key())
        {
            return Some(Shape::Activity);
        }

        let has_part = members.get("deleted").is_some()
            || is_object(members.get("reply"))
            || ["command", "row"].iter().any(|key| members.get(key).is_some_and(Member::is_null))
            || members.get("effect").is_some_and(|effect| effect.text() == "unknown");
        (has_part && form != Form::Logfmt).then_some(Shape::Keyed)
    }

    fn is_bare_row(&self, entity: &Entity, members: &Members, form: Form) -> bool {
        let system = self.reading.system;
        let Some(state) = table::state(entity, members) else { return false };
        if !table::has(system, &entity.key, members) {
            return false;
        }
        if form == Form::Csv || (form == Form::Json && members.get("state").is_some()) {
            return true;
        }

        // Many messages have an `id` and a `status`.
        let has_fields = entity.fields.iter().all(|field| field.optional || table::has(system, field, members));
        self.reading.state(entity, &state.text()).is_some() || (has_fields && !self.has_keyed_records)
    }

    fn decode(&mut self, number: u64, members: Members, shape: Shape, form: Form) -> LineRecord {
        let is_bare = shape == Shape::BareRow;
        if is_bare && self.has_keyed_records {
            return Err("it has a row outside `row`, unlike the lines before it".to_owned().into());
        }
        if is_bare {
            self.note_doubts(&members, form);
        }
        if shape == Shape::Activity && form == Form::Csv {
            self.note_lacking_input(&members);
        }

        let has_row_or_command =
            ["row", "command"].iter().any(|key| members.get(key).is_some_and(|it| it.object().is_some()));
        self.has_keyed_records |= has_row_or_command;
        let may_be_count = self.may_count_deletions(&members);

        let mut decoder = Decoder::new(self.reading);
        let (record, at) = decoder.line(members, shape).map_err(|words| Problem { words, row: decoder.row.take() })?;
        self.has_bare_rows |= is_bare;
        self.passed_over.add(&decoder.passed_over);

        let may_be_count = may_be_count && matches!(&record, LogRecord::Row(seen) if seen.row.is_none());
        Ok(Some(LogLine { may_be_count, ..self.line(number, record, at) }))
    }

    fn line(&self, number: u64, mut record: LogRecord, at: Option<Timestamp>) -> LogLine {
        self.computed.round(&mut record);
        let lag = self.reading.mapping.tolerance.unwrap_or(0);
        LogLine { at, lag, ..LogLine::new(number, record) }
    }

    /// Returns true if a number under `deleted` stands beside a logger's message, and nothing says whose key it is.
    fn may_count_deletions(&self, members: &Members) -> bool {
        members.get("deleted").is_some_and(|deleted| !deleted.is_text())
            && WRAPPERS.iter().any(|key| members.get(key).is_some())
            && members.get("entity").is_none()
            && self.reading.mapping.column("deleted").is_none()
    }

    fn note_doubts(&mut self, members: &Members, form: Form) {
        let Reading { system, mapping, .. } = self.reading;
        let Ok(id) = self.reading.entity(members.get("entity").map(Member::text).as_deref()) else { return };
        let entity = system.entity(id);

        let doubts = self.doubts.entry(id).or_insert_with(|| {
            let fields = entity.fields.iter().filter(|field| field.optional && form == Form::Csv);
            let lacking = fields.filter(|field| !table::has(system, field, members) && !mapping.names_column_of(field));
            Doubts { lacking: lacking.map(|field| field.name.text.clone()).collect(), ..Doubts::default() }
        });

        let is_settled = mapping.names_column_of(&entity.key) || table::column(&entity.key).is_some();
        if doubts.other_key.is_none() && !is_settled {
            let name = format!("{}{}", entity.name, entity.key.name);
            let key = members.get(&entity.key.wire).map(Member::text);
            let other =
                members.0.iter().find(|(column, member)| is_same_name(column, &name) && Some(member.text()) != key);
            let other = other.filter(|_| entity.fields.iter().all(|field| !is_same_name(&field.wire, &name)));
            doubts.other_key = other.map(|(column, _)| column.to_string());
        }
    }

    fn note_lacking_input(&mut self, members: &Members) {
        let Reading { system, mapping, .. } = self.reading;
        let Some(command) = members.get("command").and_then(|name| self.reading.command(&name.text())) else { return };

        let is_tested = |index: usize| {
            let tests = |part: &Expr| matches!(part, Expr::Is(path, _) if path.steps == [Step::Input(index)]);
            command.outcomes.iter().flat_map(|outcome| &outcome.guard).any(|guard| guard.contains(tests))
        };
        let tested = command.inputs.iter().enumerate().filter(|(index, input)| input.optional && is_tested(*index));
        let mut optional = tested.map(|(_, input)| input);
        if let Some(input) = optional.find(|it| !table::has(system, it, members) && !mapping.names_column_of(it)) {
            let doubts = self.doubts.entry(command.entity).or_default();
            doubts.lacking_input.get_or_insert_with(|| input.name.text.clone());
        }
    }

    /// Reads the one record among the values of wrappers.
    fn unwrap(&mut self, number: u64, members: &Members, wrappers: usize) -> LineRecord {
        let mapping = self.reading.mapping;
        let about = members.0.iter().filter(|(key, _)| ABOUT_RECORD.iter().any(|own| is_same_name(key, own)));
        let (named, others): (Vec<_>, Vec<_>) = about.cloned().partition(|(key, _)| mapping.column(key).is_some());
        let named = Members(named);

        let mut found = None;
        for (key, member) in members.0.iter().filter(|(key, _)| WRAPPERS.contains(&&**key)) {
            if let Some(line) = self.read_within(number, &content(key, member)?, wrappers + 1, &named)?
                && found.replace(line).is_some()
            {
                return Err("it has several records".to_owned().into());
            }
        }

        // A logger may use these keys for its own purposes, so they are listed and not read.
        if found.is_some() {
            others.iter().for_each(|(key, _)| self.passed_over.key(key));
        }
        Ok(found)
    }
}

/// The members of a line in JSON or logfmt, for a look at its columns.
pub(super) fn members_of<'t>(system: &System, text: &'t str) -> Option<Members<'t>> {
    split(Reading::new(system, &Mapping::default()), text, 0).ok().flatten().map(|(members, _)| members)
}

/// Splits a text that has a JSON object, or is in logfmt.
fn split<'t>(reading: Reading, text: &'t str, wrappers: usize) -> Result<Option<(Members<'t>, Form)>, String> {
    let system = reading.system;
    let Some(start) = start_of_object(text) else {
        return Ok(Members::of_logfmt(text).filter(|_| !text.contains('\0')).map(|members| (members, Form::Logfmt)));
    };
    let (prefix, object) = text.split_at(start);
    if is_suspect(system, prefix) {
        return Err("it begins with the remains of another line".to_owned());
    }

    // A message may quote JSON. But a line that starts or ends inside an object is damaged.
    let is_record = || start + wrappers == 0 || is_suspect(system, text);
    // Without its line end, an object that is cut inside a string is recognised as cut.
    match Members::of_json(object.trim_ascii_end()) {
        Ok((members, rest)) if !rest.contains(['{', '}', '"', '\0']) && !shows_row(reading, rest) => {
            Ok(Some((members, Form::Json)))
        }
        Ok(_) if is_record() => Err("it is not JSON: the object is followed by the remains of another".to_owned()),
        Err(error) if error.is_eof() || is_record() => Err(format!("it is not JSON: {error}")),
        _ => Ok(None),
    }
}

/// The text under a wrapper. journald writes a message as an array of bytes if it has control characters, such as colours.
fn content<'m>(key: &str, member: &Member<'m>) -> Result<Cow<'m, str>, String> {
    if let ("MESSAGE", Member::Json(raw)) = (key, member)
        && let Ok(bytes) = serde_json::from_str(raw.get())
    {
        return String::from_utf8(bytes).map(Cow::Owned).map_err(|_| "its `MESSAGE` is not UTF-8".to_owned());
    }
    Ok(member.text())
}

/// The position of the first `{` that starts the line or precedes a key.
fn start_of_object(text: &str) -> Option<usize> {
    let mut braces = text.match_indices('{').map(|(position, _)| position);
    braces.find(|position| {
        *position == 0 || text[position + 1..].trim_start().chars().next().is_none_or(|next| next == '"')
    })
}

/// Accepts a line in which no record was found, unless it seems to have one.
fn ordinary(reading: Reading, text: &str) -> LineRecord {
    if is_suspect(reading.system, text) || shows_row(reading, text) {
        Err(format!("it seems to have a record in another form: {EXPECTED}").into())
    } else {
        Ok(None)
    }
}

fn is_quote(character: char) -> bool {
    matches!(character, '"' | '\'' | '\\')
}

fn is_letter(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// Returns true if a text gives both the key and a state of one entity, as in `id=1 state=Paid`, in any notation.
/// One of them alone is common in other messages.
fn shows_row(reading: Reading, text: &str) -> bool {
    let Reading { system, mapping, .. } = reading;
    let named = |name: &str| mapping.column(name).and_then(|path| path.rsplit('.').next()).filter(|it| !it.is_empty());

    let pairs = text.match_indices([':', '=']).map(|(position, _)| {
        let name = text[..position].trim_end().trim_end_matches(is_quote).rsplit(|own| !is_letter(own)).next();
        let rest = text[position + 1..].trim_start_matches(|own| is_quote(own) || own == ' ');
        let word = rest.split(|own| !is_letter(own) && own != '-').next();
        (name.unwrap_or_default(), word.unwrap_or_default())
    });
    system.entities.iter().any(|entity| {
        let is_state = |(name, word): (&str, &str)| {
            let columns = [Some("state"), Some("status"), named("state"), table::state_column(entity)];
            columns.into_iter().flatten().any(|it| is_same_name(name, it)) && reading.state(entity, word).is_some()
        };
        let is_key = |(name, _): (&str, &str)| {
            let key = &entity.key;
            let declared = [key.wire.as_str(), key.name.as_str()];
            let mut columns =
                declared.into_iter().chain(declared.into_iter().filter_map(named)).chain(table::column(key));
            columns.any(|it| is_same_name(name, it))
        };
        pairs.clone().any(is_state) && pairs.clone().any(is_key)
    })
}

/// Returns true if a text has parts of a record, or shows that output was lost.
fn is_suspect(system: &System, text: &str) -> bool {
    let is_member = |(colon, _): (usize, &str)| {
        let quoted = text[..colon].trim_end();
        let unquoted = quoted.trim_end_matches(is_quote);
        let (before, key) = unquoted.split_at(unquoted.trim_end_matches(is_letter).len());
        if quoted.len() == unquoted.len() && !before.trim_end().ends_with('{') {
            return false;
        }
        let value = text[colon + 1..].trim_start().trim_start_matches(is_quote);
        let word = value.split(|own| !is_letter(own)).next().unwrap_or_default();
        let mut states = system.entities.iter().flat_map(|entity| &entity.states);
        let mut records =
            ["row", "command", "reply"].into_iter().chain(system.commands.iter().map(|own| own.name.as_str()));
        is_same_name(key, "deleted")
            || (value.starts_with('{') && records.any(|name| is_same_name(key, name)))
            || (is_same_name(key, "state") && states.any(|state| is_same_name(word, &state.wire)))
    };
    let has_lost_start = || {
        text.trim_end().ends_with('}')
            && !text.starts_with('{')
            && text.matches('}').count() > text.matches('{').count()
    };
    text.contains('\0') || has_lost_start() || text.match_indices(':').any(is_member)
}
