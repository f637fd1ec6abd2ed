//! What a formula is about: one of the worlds of a step, and the rows and elements that its paths start at.

use super::TRUE;
use super::clock::NOW;
use selvedge_spec::ir::{EntityId, PathRoots};

/// One of the worlds of a step.
#[derive(Clone, Copy, PartialEq)]
pub enum Moment {
    /// The world in which the command was issued.
    Issued,
    Before,
    After,
}

/// The terms for the value at a place, which may be absent.
pub(super) struct PlaceTerms {
    pub(super) is_present: String,
    /// It is arbitrary if the value is absent.
    pub(super) value: String,
}

impl PlaceTerms {
    pub(super) fn present(value: String) -> Self {
        Self { is_present: TRUE.to_owned(), value }
    }
}

/// The terms for the rows that a condition can read.
#[derive(Clone)]
pub struct TermScope {
    pub roots: PathRoots,
    /// The key of the row that a command addresses or a rule about steps speaks of: `self`, `before` and `after`.
    pub key: String,
    /// The keys of the rows that the enclosing quantifiers, sums and `also each` bind, the outermost first.
    pub keys: Vec<String>,
    /// The values of the bound elements of lists.
    pub elements: Vec<String>,
    /// Their indices, where the condition reads them.
    pub positions: Vec<Option<String>>,
    /// The world that the condition reads.
    pub moment: Moment,
    /// The term for `now`.
    pub clock: String,
    /// A row that the step is known to leave as it is, by its entity and the variable for its key. `sums.rs` sets it
    /// for the rows of a sum that the step cannot change. They then contribute the same term before and after the step,
    /// so the solver sees that this part of the sum stays the same.
    pub unchanged_row: Option<(EntityId, &'static str)>,
}

impl TermScope {
    /// Returns the scope of a condition on a whole world, which has no command and no addressed row.
    pub fn world(moment: Moment) -> Self {
        Self {
            roots: PathRoots::new(None, None),
            key: String::new(),
            keys: Vec::new(),
            elements: Vec::new(),
            positions: Vec::new(),
            moment,
            clock: NOW.to_owned(),
            unchanged_row: None,
        }
    }

    /// Returns the scope inside one more quantifier, whose row has this key.
    pub fn bind(&self, entity: EntityId, key: &str) -> Self {
        let mut inner = Self { roots: self.roots.bind(entity), ..self.clone() };
        inner.keys.push(key.to_owned());
        inner
    }

    /// Returns the scope inside one more condition on elements.
    pub(super) fn with_element(&self, element: &str, position: Option<&str>) -> Self {
        let mut inner = self.clone();
        inner.elements.push(element.to_owned());
        inner.positions.push(position.map(str::to_owned));
        inner
    }

    /// Returns the world in which to read a row: that of the scope, except that the unchanged row is read before the step.
    pub(super) fn moment_of(&self, entity: EntityId, key: &str) -> Moment {
        let is_unchanged = self.unchanged_row == Some((entity, key));
        if is_unchanged && self.moment == Moment::After { Moment::Before } else { self.moment }
    }
}
