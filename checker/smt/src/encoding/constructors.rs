//! Starts a script by declaring its world: the functions that describe all rows before the step.
//!
//! A *finite* script has rows only for a few keys, and its lists hold only a few values. It has a term for each of these,
//! so they are called *named*. Any other script speaks of worlds of all sizes. The *laws of lists* are axioms that hold
//! for every real list, such as that no value occurs more often than the list is long.
//!
//! | constructor | rows | assumes their types | a month has |
//! |---|---|---|---|
//! | [`SmtScript::untyped`] | any, or a few | no | 28 to 31 days |
//! | [`SmtScript::new`] | any, or a few | yes | 28 to 31 days |
//! | [`SmtScript::for_example`] | a few | yes | 31 days |
//! | [`SmtScript::with_crowd`] | a few, and others that are only counted | yes | 31 days |
//!
//! Only the first two can prove something. All assert the laws of lists. A path of several steps starts with
//! [`SmtScript::small`] instead.

use super::formula::Moment;
use super::instants::Months;
use super::lists::FIRST;
use super::record_elements::RECORD_FUNCTIONS;
use super::script::{SmtScript, is_among};
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::ValuePlaces;

/// The functions of the world before the step have their plain names.
const NO_SUFFIX: &str = "";

impl<'a> SmtScript<'a> {
    /// Declares a world without any assumption about the values of its rows. With `rows`, the script is finite, and each
    /// entity has at most that number of rows.
    pub fn untyped(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        let script = match rows {
            Some(rows) => Self::finite(places, rows),
            None => Self::blank(places).with_declarations(),
        };
        script.with_list_laws()
    }

    /// Declares a world whose rows have their types: any, or one with at most these numbers of rows.
    pub fn new(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        Self::untyped(places, rows).with_types()
    }

    /// Declares a world with few rows that have their types, for a question whose answer only suggests something.
    pub fn for_example(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        let mut script = Self::new(places, Some(rows));
        script.months = Months::Longest;
        script
    }

    /// Declares a world with few rows and a *crowd*: any number of unseen rows and elements, which show only in counts,
    /// sums and lengths. Its models are no real worlds.
    pub fn with_crowd(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        let mut script = Self::finite(places, rows);
        let crowd = script.constant();
        script.assert(&format!("(>= {crowd} 0)"));
        script.crowd = Some(crowd);
        script.months = Months::Longest;
        script.with_list_laws().with_types()
    }

    /// Declares the sorts, the functions and the clock of a world. It names no key and no element.
    pub(super) fn with_declarations(mut self) -> Self {
        self.declare_tuples();
        self.declare_functions(NO_SUFFIX);
        if self.has_lists {
            // An integer identifies each list. This function gives its first element.
            self.text += &format!("(declare-fun {FIRST} (Int) Int)\n");
            self.text += RECORD_FUNCTIONS;
        }
        if self.has_clock {
            self.declare_clock();
        }
        self
    }

    /// Declares a world with this many named keys for each entity.
    fn finite(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        let mut script = Self::blank_finite(places).with_declarations();
        for entity in (0..places.entities.len()).map(EntityId) {
            (0..rows[entity.0]).for_each(|_| script.name_new_key(entity));
        }
        // A list can then hold all keys of an entity, and one value that is none of them.
        script.name_new_elements(rows.iter().max().map_or(0, |rows| rows + 1));
        script
    }

    fn with_list_laws(mut self) -> Self {
        self.assert_list_laws();
        // `is_read` has to show the entities whose rows a condition or an effect reads, by which proofs skip questions.
        // Encoding the laws has marked entities too.
        self.is_read.fill(false);
        self
    }

    fn with_types(mut self) -> Self {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let typed = self.types(entity, Moment::Before);
            self.assert(&typed);
        }
        self
    }

    /// Adds a key that can have a row to a finite script.
    pub(crate) fn name_new_key(&mut self, entity: EntityId) {
        let key = self.new_key(entity);
        self.assert(&format!("(not {})", is_among(&key, &self.named[entity.0])));
        self.named[entity.0].push(key);
    }

    /// Adds this many values that lists can contain to a finite script, if it encodes lists.
    pub(super) fn name_new_elements(&mut self, count: usize) {
        if self.has_lists {
            for _ in 0..count {
                self.name_new_element();
            }
        }
    }

    /// Adds and returns an unknown value that lists can contain. It differs from all that are named already.
    pub(super) fn name_new_element(&mut self) -> String {
        let element = self.constant();
        self.assert(&format!("(not {})", is_among(&element, &self.elements)));
        self.elements.push(element.clone());
        element
    }
}
