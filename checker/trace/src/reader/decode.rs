//! Decodes each record of a log, and passes it on as a line.
//!
//! An unreadable line is passed on too, so that the searches forget what it may have changed. For example, after
//! `{"row": {"id": 7, "state": "Nonsense"}}`, row 7 is unknown. All rows are if the key is unreadable too, or if a
//! command can change further rows.

use super::LogReader;
use crate::follow::LogFinding;
use crate::line::{LogLine, LogRecord, RowId};
use crate::read::envelope::LineRecord;
use crate::read::parse::Problem;
use crate::read::records::{LONGEST, RecordEnd};
use selvedge_spec::ir::{Effect, System};

impl LogReader<'_> {
    /// Decodes a record and hands it on, or notes that it is unreadable or *ordinary*: other output of the program,
    /// such as `server started`.
    pub(super) fn take_record(&mut self, number: u64, bytes: &[u8], end: RecordEnd) {
        let decoded: LineRecord = if end == RecordEnd::TooLong {
            Err(format!("it is longer than {LONGEST} bytes").into())
        } else if let Some(decoded) = self.decode(number, bytes) {
            decoded
        } else {
            // A repeated header of a table, for example, does not count as a line.
            return;
        };
        self.traced.lines += 1;

        match decoded {
            Ok(Some(line)) => match self.refuse_count(line) {
                Ok(line) => self.enqueue(line),
                Err(problem) => self.take_unreadable(number, problem, end),
            },
            Ok(None) => {
                self.traced.ordinary += 1;
                self.coverage.first_ordinary.get_or_insert(number);
            }
            Err(problem) => self.take_unreadable(number, problem, end),
        }
    }

    /// Reports an unreadable line, and hands it on with the row that it is about.
    fn take_unreadable(&mut self, number: u64, Problem { flaw, row, at }: Problem, end: RecordEnd) {
        let is_cut = end == RecordEnd::Cut;
        let flaw = if is_cut { flaw.within("the log ends in the middle of a line") } else { flaw };
        self.search.findings.push(LogFinding::Unchecked(number, flaw));

        // A line without its end may have lost the end of its key.
        let row = if is_cut { None } else { row.map(|row| *row) };
        let hides_all = row.is_none() || !self.setup.loses_only_its_row();
        // The count is for a warning about the lines that follow, and a cut line is the last of the file.
        self.counter.summary.lines_that_hide_all_rows += u64::from(hides_all && !is_cut);
        self.enqueue(self.lines.line(number, LogRecord::Unreadable(row), at));
    }

    /// Decodes a line. Returns `None` for one that only lays out a table, or repeats its header.
    fn decode(&mut self, number: u64, bytes: &[u8]) -> Option<LineRecord> {
        // The strict conversion is ten times as fast.
        if let Ok(text) = str::from_utf8(bytes) {
            let decoded = self.decode_text(number, text);
            if let Some(Ok(Some(line))) = &decoded {
                self.ignored_times.add(line, text, self.header.as_ref());
            }
            return decoded;
        }

        // The line is decoded only to learn its row.
        let decoded = self.decode_text(number, &String::from_utf8_lossy(bytes))?;
        let words = "it is not UTF-8 text: convert the log, for example with `iconv`";
        Some(Err(Problem::about(row_of(self.setup.system, decoded), words.to_owned())))
    }

    /// Decodes a line by itself, or as the cells of a table if the log has a header, as CSV does.
    fn decode_text(&mut self, number: u64, text: &str) -> Option<LineRecord> {
        let Some(header) = &self.header else { return Some(self.lines.read(number, text)) };
        match header.members(text) {
            Ok(None) => None,
            Ok(Some(cells)) => Some(self.lines.read_cells(number, cells)),
            Err(words) => {
                // Without its quotes, a line may still show its row. Then all others stay known.
                let unquoted = text.replace('"', "");
                let cells = header.members(&unquoted).ok().flatten();
                let row = cells.and_then(|cells| row_of(self.setup.system, self.lines.read_cells(number, cells)));
                Some(Err(Problem::about(row, words)))
            }
        }
    }

    /// Refuses a line such as `{"msg": "done", "deleted": 3}` if row 3 may exist and no command can delete it.
    /// The number is then more likely a count than a key.
    fn refuse_count(&mut self, line: LogLine) -> Result<LogLine, Problem> {
        let system = self.setup.system;
        if !line.may_be_count {
            return Ok(line);
        }
        let Some((entity, key)) = line.record.row(system) else { return Ok(line) };

        // The held lines are checked first, so that the rows are up to date.
        self.end_tie();
        let is_deletable =
            system.changes().any(|change| change.entity == entity && matches!(change.effect, Effect::Delete));
        // Without certain rows, as when the lines so far have several explanations, the line is not refused either.
        if is_deletable || self.search.certain().is_none_or(|rows| rows.is_absent(entity, key)) {
            return Ok(line);
        }

        let words = "no command deletes such a row: if `deleted` is a count, add `--column deleted=`; if it is a key, `--column deleted=deleted`";
        Err(Problem::about(Some((entity, key.clone())), words.to_owned()))
    }
}

/// The row that a line is about, whether or not it is valid.
fn row_of(system: &System, decoded: LineRecord) -> Option<RowId> {
    match decoded {
        Ok(line) => line?.row_id(system),
        Err(problem) => problem.row.map(|row| *row),
    }
}
