//! Defines the world after a step of a path.
//!
//! The script of a path is finite, so each function that the step changes is defined anew as a *table*, with one
//! constant for each key. If the first step may move the order 7 to the state 2, and the other key is 8, this writes:
//!
//! ```text
//! (declare-const c5 Int)
//! (assert (= c5 (let ((key 7)) (ite (and c4 (= key 7)) 2 (|Order state| key)))))
//! (declare-const c6 Int)
//! (assert (= c6 (let ((key 8)) (ite (and c4 (= key 7)) 2 (|Order state| key)))))
//! (define-fun |Order state 1| ((key Int)) Int (ite (= key 7) c5 c6))
//! ```
//!
//! Here `c4` is true if the step is taken. The step itself must stand in no `define-fun`. Z3 4.8 can take minutes to read
//! one that nests these tables, and no limit ends that.

#![deny(clippy::wildcard_enum_match_arm)]

use super::changes::Changes;
use super::list_laws::ListLaws;
use super::lists::ELEMENT;
use super::signature::RowFunction;
use super::text::SmtText;
use super::world::Worlds;
use super::{FALSE, KEY, for_key, integer};
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::ValueSort;

/// One case of a table.
struct TableEntry {
    /// The formula that the arguments of the function are those of this entry.
    test: String,
    /// The constant for its result.
    value: String,
}

/// Turns the changes of a step into tables.
pub(super) struct NextWorld<'s, 'a> {
    pub(super) text: &'s mut SmtText,
    pub(super) worlds: &'s mut Worlds<'a>,
}

impl NextWorld<'_, '_> {
    /// Makes the world after the step the one before the next. From then on, the name of each changed function is a new
    /// one, like `|Order state 1|`.
    pub(super) fn advance(&mut self) {
        // Each table reads the old names, so all are made before the position moves.
        let changed = self.worlds.written_functions();
        let tables: Vec<_> = changed.iter().map(|(entity, function)| self.table_after(*entity, *function)).collect();

        self.worlds.position.advance(changed.iter().copied());
        self.worlds.changes = Changes::default();
        for ((entity, function), table) in changed.iter().copied().zip(tables) {
            self.worlds.define_function(self.text, &self.worlds.name(entity, function), entity, function, &table);
        }

        // The axioms of lists, such as that a length is the number of all occurrences, still hold after an edit. A list
        // of records is the exception: the solver chooses the integer that encodes the element, so they must constrain it.
        if changed.iter().any(|(_, function)| self.is_length_of_records(*function)) {
            ListLaws { text: self.text, worlds: self.worlds }.assert_for_stored_lists();
        }
    }

    /// Defines the world after the last step, with names like `|Order state after|`. The script stays at that step, so
    /// the plain names still mean the world before it.
    pub(super) fn define_last_world(&mut self) {
        for (entity, function) in self.worlds.written_functions() {
            let table = self.table_after(entity, function);
            self.worlds.define_function(self.text, &self.worlds.name_after(entity, function), entity, function, &table);
        }
    }

    fn is_length_of_records(&self, function: RowFunction) -> bool {
        matches!(function, RowFunction::Length(place) if self.worlds.signature.element_sort(place) == ValueSort::Record)
    }

    /// Declares the values of a function after the step, and returns the term that selects among them.
    fn table_after(&mut self, entity: EntityId, function: RowFunction) -> String {
        let mut entries = self.declare_entries(entity, function);
        let otherwise = match function {
            // Any other key has no row, and any other element does not occur.
            RowFunction::Exists => FALSE.to_owned(),
            RowFunction::Occurrences(_) => integer(0),
            // The values of a key without a row do not matter, so the last entry needs no test.
            RowFunction::State | RowFunction::Has(_) | RowFunction::At(_) | RowFunction::Length(_) => {
                entries.pop().expect("a path has a key for each entity").value
            }
        };
        entries
            .into_iter()
            .rfold(otherwise, |others, TableEntry { test, value }| format!("(ite {test} {value} {others})"))
    }

    /// Lists the entries of a table. The occurrences of values in a list have an entry for each pair of a key and an
    /// element, and any other function has one for each key.
    fn declare_entries(&mut self, entity: EntityId, function: RowFunction) -> Vec<TableEntry> {
        let after = self.worlds.term_after(entity, function);
        let mut entries = Vec::new();
        for key in self.worlds.domain.named[entity.0].clone() {
            let of_key = for_key(&key, &after);
            if matches!(function, RowFunction::Occurrences(_)) {
                for element in self.worlds.domain.elements.clone() {
                    let value = self.named_value(function, &format!("(let (({ELEMENT} {element})) {of_key})"));
                    entries.push(TableEntry { test: format!("(and (= {KEY} {key}) (= {ELEMENT} {element}))"), value });
                }
            } else {
                entries
                    .push(TableEntry { test: format!("(= {KEY} {key})"), value: self.named_value(function, &of_key) });
            }
        }
        entries
    }

    fn named_value(&mut self, function: RowFunction, term: &str) -> String {
        let name = self.text.new_name();
        *self.text += &format!("(declare-const {name} {})\n(assert (= {name} {term}))\n", function.sort());
        name
    }
}
