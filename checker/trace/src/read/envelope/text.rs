//! Finds the record in a line of JSON or logfmt: a command, a row or a deletion.
//!
//! A *wrapper* is a key under which a logger puts the program's output. A line without a record is *ordinary*. It is
//! skipped. That must not happen to a damaged record, so a line that only seems to have one is refused.
//!
//! Each of these lines has the same record:
//!
//! ```text
//! {"row": {"id": 1, "state": "Paid"}}                   plain
//! INFO {"row": {"id": 1, "state": "Paid"}}              behind a prefix
//! {"fields": {"row": {"id": 1, "state": "Paid"}}}       inside a wrapper
//! id=1 state=Paid                                       a bare row
//! ```

use super::{LineReader, LineRecord, WRAPPERS};
use crate::read::forms::{Form, content, split, without_colours};
use crate::read::members::Members;
use crate::read::parse::EXPECTED;
use crate::read::plain;
use crate::read::reading::Reading;
use crate::read::shape::has_key_and_field;
use crate::read::spelling::is_same_name;
use crate::read::suspect::{has_remains, shows_row, stated_state, stated_step};

/// The greatest number of wrappers around a record.
const MAX_WRAPPERS: usize = 4;

/// The keys that describe a record, but are no part of it.
const ABOUT_RECORD: [&str; 3] = ["at", "uid", "entity"];

/// The wrappers around a text. The line itself has none.
#[derive(Default)]
struct Wrapping<'m> {
    depth: usize,
    /// The `at`, `uid` and `entity` next to the wrappers, as far as the user has named these with `--column`.
    about_record: Members<'m>,
}

impl<'a> LineReader<'a> {
    /// Reads a line of a file without a header.
    pub(crate) fn read(&mut self, number: u64, text: &str) -> LineRecord {
        // This is a short cut for a line that is exactly in the wire format, as most are.
        let Some((record, at)) = plain::read(self.reading, text) else {
            return self.read_within(number, text, &Wrapping::default());
        };

        self.style.note_labelled_record();
        self.style.note_own_key()?;
        Ok(Some(self.line(number, record, at)))
    }

    /// Reads a line, or the text in one of its wrappers. Its *members* are its keys with their values.
    fn read_within(&mut self, number: u64, text: &str, wrapping: &Wrapping) -> LineRecord {
        let text = &*without_colours(text);
        let depth = wrapping.depth;
        let parts = if depth <= MAX_WRAPPERS { split(self.reading, text, depth)? } else { None };
        let Some((mut members, form)) = parts else {
            check_ordinary_text(self.reading, text)?;
            return Ok(None);
        };
        if depth == 0 && !self.selection.admit(&members)? {
            return Ok(None);
        }
        // The marks are the columns of `--deletion` and `--before`. These options name them as the log does, so they
        // are taken before any key is renamed.
        let marks = self.take_marks(&mut members);
        self.normalise(&mut members, form, &wrapping.about_record);

        // The record is among the members themselves, or else inside a wrapper, or there is none.
        if let Some(shape) = self.shape_with_key(&mut members, form, &marks)? {
            return self.decode(number, members, shape, &marks);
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
        // In logfmt, `at` is often the level, as in `at=info`. It is dropped first, because `--column` may give its
        // name to another key.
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
        if mapping.denies_column("deleted") {
            return check_ordinary_text(self.reading, &text.replace("\"deleted\"", "\"\""));
        }
        check_ordinary_text(self.reading, text)
    }

    /// Reads the one record among the values of wrappers.
    fn read_wrapped(&mut self, number: u64, members: &Members, depth: usize) -> LineRecord {
        let mapping = self.reading.mapping;
        let about = members.0.iter().filter(|(key, _)| ABOUT_RECORD.iter().any(|name| is_same_name(key, name)));
        let (named, unnamed): (Vec<_>, Vec<_>) = about.cloned().partition(|(key, _)| mapping.column(key).is_some());
        let wrapping = Wrapping { depth: depth + 1, about_record: Members(named) };

        let mut found = None;
        for (key, member) in members.0.iter().filter(|(key, _)| WRAPPERS.contains(&&**key)) {
            let text = content(key, member)?;
            let Some(line) = self.read_within(number, &text, &wrapping)? else { continue };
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
    let state = stated_state(reading, text);
    if has_remains(reading.system, text) || (state.is_some() && shows_row(reading, text)) {
        return Err(format!("it seems to have a record in another form: {EXPECTED}"));
    }

    match (state, stated_step(reading, text)) {
        _ if reading.mapping.skip_keyless => Ok(()),
        (Some(state), _) => Err(format!(
            "it has the state `{}`, but no key of a row: if it is a record, name its key as the others do; if it is other output of the program, add `--skip-keyless`",
            state.name
        )),
        (None, Some(step)) => Err(format!(
            "it has a key and `{step}`, but no `state` or `command`: if it is a record, name that as the others do; if it is other output of the program, add `--skip-keyless`"
        )),
        (None, None) => Ok(()),
    }
}
