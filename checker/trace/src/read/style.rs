//! Remembers how a log has written its records so far. A log keeps to one style, so that decides doubtful lines.
//!
//! | after a line with | this is an error |
//! |---|---|
//! | a labelled record | a bare row, which is more likely a quotation |
//! | a bare row | a key and a field without a state |
//! | a record without a key | a record with one |

use super::forms::Form;
use super::keyless::ImpliedKey;
use super::members::Members;
use super::reading::Reading;

/// The source of the keys of the records. Those in the log of a single machine may all lack them.
#[derive(Clone, Copy)]
enum RowKeys<'a> {
    /// No record was read yet, and the first may lack its key.
    Undecided(ImpliedKey<'a>),
    /// Every record so far has lacked its key, and was given this one.
    Implied(ImpliedKey<'a>),
    /// Every record needs its own key.
    Own,
    /// A record with a key has followed some without. That was reported, and every further record needs its own.
    Mixed,
}

/// The facts that the lines so far have shown about a log.
pub(crate) struct LogStyle<'a> {
    keys: RowKeys<'a>,
    has_labelled_records: bool,
    has_bare_rows: bool,
}

impl<'a> LogStyle<'a> {
    pub(super) fn new(reading: Reading<'a>) -> Self {
        let keys = ImpliedKey::of(reading).map_or(RowKeys::Own, RowKeys::Undecided);
        Self { keys, has_labelled_records: false, has_bare_rows: false }
    }

    /// Returns true if some line had a labelled record, whether or not that was valid.
    pub(super) fn has_labelled_records(&self) -> bool {
        self.has_labelled_records
    }

    pub(super) fn note_labelled_record(&mut self) {
        self.has_labelled_records = true;
    }

    /// Returns true if some line was a valid bare row.
    pub(crate) fn has_bare_rows(&self) -> bool {
        self.has_bare_rows
    }

    pub(super) fn note_bare_row(&mut self) {
        self.has_bare_rows = true;
    }

    /// Returns true if some record lacked its key, and was given one.
    pub(crate) fn is_keyless(&self) -> bool {
        matches!(self.keys, RowKeys::Implied(_) | RowKeys::Mixed)
    }

    /// Adds a key to a line that lacks one and may do so. Returns true then.
    pub(super) fn supply_key(&self, members: &mut Members, form: Form) -> bool {
        match &self.keys {
            RowKeys::Undecided(key) | RowKeys::Implied(key) => key.supply(members, form, self.is_keyless()),
            RowKeys::Own | RowKeys::Mixed => false,
        }
    }

    /// Notes a record whose key came from [`Self::supply_key`].
    pub(super) fn note_supplied_key(&mut self) {
        if let RowKeys::Undecided(key) = self.keys {
            self.keys = RowKeys::Implied(key);
        }
    }

    /// Notes any other record. Fails for the first one that follows records without a key.
    pub(super) fn note_own_key(&mut self) -> Result<(), String> {
        match self.keys {
            RowKeys::Undecided(_) => self.keys = RowKeys::Own,
            RowKeys::Implied(_) => {
                self.keys = RowKeys::Mixed;
                return Err("it has a key, unlike the lines before it: give every line one".to_owned());
            }
            RowKeys::Own | RowKeys::Mixed => {}
        }
        Ok(())
    }
}
