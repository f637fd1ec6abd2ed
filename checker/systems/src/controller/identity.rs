//! The contents that one row of a loop has had, such as the container `a`, and the commands that have led between them.
//!
//! A [`Code`] numbers the contents of this row. A *kind* numbers the contents of all rows without their keys, so two
//! containers that differ only in their ids have the same kind.

use super::world::{ABSENT, Code, CommandNumber};
use selvedge::Store;
use selvedge_engine::__private::support::fast_map::Map;
use selvedge_spec::ir::{EntityId, OutcomeId, StateId};

/// The kind of a row that is absent or not listed. The kinds of contents count from 1.
pub(super) const NO_KIND: u16 = 0;

/// The effect of a command on a row.
#[derive(Clone, Copy, Debug)]
pub(super) struct Answer {
    /// The content of the row afterwards.
    pub(super) after: Code,
    pub(super) outcome: OutcomeId,
    pub(super) accepted: bool,
}

/// One content of a row.
pub(super) struct Content<S> {
    /// A store that holds only this row.
    pub(super) store: S,
    /// True if the first view shows it, so that the controller sees it.
    pub(super) is_listed: bool,
    /// `None` if the row is absent.
    pub(super) state: Option<StateId>,
    pub(super) kind: u16,
}

/// Everything known about one row.
pub(super) struct Identity<S> {
    pub(super) entity: EntityId,
    /// Its key as people write it.
    pub(super) text: String,
    /// By the content before the command, and the command.
    pub(super) answers: Map<(Code, CommandNumber), Answer>,
    /// By code.
    contents: Vec<Content<S>>,
    codes: Map<S, Code>,
}

impl<S: Store> Identity<S> {
    /// Returns a row whose only content is [`ABSENT`].
    pub(super) fn new(entity: EntityId, text: String) -> Self {
        let absent = Content { store: S::default(), is_listed: false, state: None, kind: NO_KIND };
        let codes = Map::from_iter([(S::default(), ABSENT)]);
        Self { entity, text, answers: Map::default(), contents: vec![absent], codes }
    }

    pub(super) fn content(&self, code: Code) -> &Content<S> {
        &self.contents[usize::from(code)]
    }

    pub(super) fn code_of(&self, store: &S) -> Option<Code> {
        self.codes.get(store).copied()
    }

    /// Gives a new content the next code.
    pub(super) fn add(&mut self, content: Content<S>) -> Result<Code, String> {
        let code = Code::try_from(self.contents.len()).map_err(|_| format!("`{}` is more than 256 rows", self.text))?;
        self.codes.insert(content.store.clone(), code);
        self.contents.push(content);
        Ok(code)
    }

    /// The state of each content.
    pub(super) fn states(&self) -> impl Iterator<Item = StateId> {
        self.contents.iter().filter_map(|content| content.state)
    }
}
