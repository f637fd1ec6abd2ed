//! Declares, names and reads the functions that describe the rows of a world, and the inputs of a command.
//!
//! A step has up to three worlds, whose functions differ in a suffix. After `set { paid = true }` on the row `k`, the
//! new function is `if key == k { 1 } else { paid(key) }`. Reading the field `paid` of the order `k` gives these terms:
//!
//! | moment | term |
//! |---|---|
//! | before the step | `(\|Order.paid value\| k)` |
//! | after a step that may write the field | `(\|Order.paid value after\| k)` |
//! | after any other step | the same as before it |
//! | when the command was issued | `(\|Order.paid value when issued\| k)` |

use super::basis::GONE;
use super::changes::Changes;
use super::clock::declare_clock;
use super::domain::Domain;
use super::formula::Moment;
use super::lists::{ELEMENT, FIRST, ListTerm};
use super::position::{PathPosition, name_in_step};
use super::record_elements::RECORD_FUNCTIONS;
use super::signature::{RowFunction, Signature};
use super::text::SmtText;
use super::tuples::{declare_tuples, key_sort, part_of_key};
use super::{KEY, TRUE, and, integer, is_among};
use selvedge_spec::ir::{CommandId, EntityId};
use selvedge_spec::places::PlaceId;

/// The suffix of the functions of the world in which the command was issued.
const ISSUED: &str = " when issued";

/// The functions of the world before the step have their plain names.
const NO_SUFFIX: &str = "";

/// The worlds of the step that is being encoded, and what formulas have read of them.
#[derive(Clone)]
pub struct Worlds<'a> {
    pub signature: Signature<'a>,
    pub domain: Domain,
    /// True if the script encodes the world in which the command was issued.
    pub has_basis: bool,
    /// The position of the step in a path of several steps.
    pub(super) position: PathPosition,
    pub(super) changes: Changes,
    /// For each entity, true if a condition or an effect reads its rows.
    pub is_read: Vec<bool>,
    /// True if a formula may depend on the changes. `SmtScript::if_affected` resets and tests it.
    pub(super) reads_changes: bool,
}

impl<'a> Worlds<'a> {
    /// Declares the sorts, the functions and the clock of the world before the step.
    pub(super) fn declare(text: &mut SmtText, signature: Signature<'a>, domain: Domain) -> Self {
        let worlds = Self {
            signature,
            domain,
            has_basis: false,
            position: PathPosition::default(),
            changes: Changes::default(),
            is_read: vec![false; signature.places.entities.len()],
            reads_changes: false,
        };

        declare_tuples(text, signature.places);
        worlds.declare_functions(text, NO_SUFFIX);
        if signature.has_lists {
            *text += &format!("(declare-fun {FIRST} (Int) Int)\n");
            *text += RECORD_FUNCTIONS;
        }
        if signature.has_clock {
            declare_clock(text, signature.places.system);
        }
        worlds
    }

    /// Declares the world in which the command was issued.
    pub(super) fn declare_basis(&mut self, text: &mut SmtText) {
        self.has_basis = true;
        *text += &format!("(declare-const {GONE} Bool)\n");
        self.declare_functions(text, ISSUED);
    }

    /// Declares the functions of a world, with a suffix to their names.
    fn declare_functions(&self, text: &mut SmtText, suffix: &str) {
        for entity in (0..self.signature.places.entities.len()).map(EntityId) {
            let key = key_sort(self.signature.places, entity);
            for function in self.signature.functions(entity) {
                let name = self.name(entity, function);
                let element = if matches!(function, RowFunction::Occurrences(_)) { " Int" } else { "" };
                *text += &format!("(declare-fun |{name}{suffix}| ({key}{element}) {})\n", function.sort());
            }
        }
    }

    /// Returns the name of a function in the world before the step. In a path of several steps, it ends with the
    /// number of steps up to the last that changed the function: `Order.paid value 1` after a first step that sets it.
    pub fn name(&self, entity: EntityId, function: RowFunction) -> String {
        let places = self.signature.places;
        let name = match function {
            RowFunction::Exists => format!("{} exists", places.system.entity(entity).name),
            RowFunction::State => format!("{} state", places.system.entity(entity).name),
            RowFunction::Has(place) => format!("{} is some", places.all[place].name),
            RowFunction::At(place) => format!("{} value", places.all[place].name),
            RowFunction::Length(place) => format!("{} length", places.all[place].name),
            RowFunction::Occurrences(place) => format!("{} occurrences", places.all[place].name),
        };
        name_in_step(name, self.position.version(entity, function))
    }

    pub(super) fn name_after(&self, entity: EntityId, function: RowFunction) -> String {
        format!("{} after", self.name(entity, function))
    }

    /// Applies a function to a key in one of the worlds of the step. The number of occurrences in a list has
    /// [`ELEMENT`] as its second argument, which the caller binds.
    ///
    /// This notes the reading in [`Self::is_read`] and for `SmtScript::if_affected`, by which proofs skip questions.
    pub fn read(&mut self, entity: EntityId, function: RowFunction, key: &str, moment: Moment) -> String {
        // The key, or a field of it, is read from the term `key` itself, and is the same in every world.
        if let Some(part) = part_of_key(self.signature.places, entity, function, key) {
            return part;
        }

        self.is_read[entity.0] = true;
        if let Some(value) = self.fixed_value(function) {
            return value;
        }

        let name = self.name(entity, function);
        let arguments =
            if matches!(function, RowFunction::Occurrences(_)) { format!("{key} {ELEMENT}") } else { key.to_owned() };
        match moment {
            Moment::Issued => format!("(|{name}{ISSUED}| {arguments})"),
            Moment::After if self.changes.is_written(entity, function) => {
                self.note_read_of_change();
                format!("(|{name} after| {arguments})")
            }
            Moment::Before | Moment::After => {
                self.kept_finite(entity, function, key, format!("(|{name}| {arguments})"))
            }
        }
    }

    /// Returns the value of a function that is the same for all rows, and so is not declared.
    fn fixed_value(&self, function: RowFunction) -> Option<String> {
        let places = self.signature.places;
        match function {
            // The fields of a record have places of their own, so any placeholder will do for the record itself.
            RowFunction::At(place) if places.is_record(place) => Some(integer(1)),
            RowFunction::Has(place) if !places.all[place].optional => Some(TRUE.to_owned()),
            _ => None,
        }
    }

    /// Restricts a term that reads the world before the step. In a finite script, only the keys in `named` have rows, and
    /// only the values in `elements` occur in lists.
    ///
    /// The world after the step is defined from such terms, so it needs no restriction of its own. The world in which
    /// the command was issued has none, which only admits more worlds.
    fn kept_finite(&self, entity: EntityId, function: RowFunction, key: &str, term: String) -> String {
        match function {
            RowFunction::Exists if self.domain.is_finite => and(&[is_among(key, &self.domain.named[entity.0]), term]),
            RowFunction::Occurrences(_) => self.domain.zero_unless_named(term),
            _ => term,
        }
    }

    /// Makes `SmtScript::if_affected` keep the formula that is being encoded. A missing call could hide a broken claim.
    pub(super) fn note_read_of_change(&mut self) {
        self.reads_changes = true;
    }

    pub fn stored_list(&mut self, entity: EntityId, place: PlaceId, key: &str, moment: Moment) -> ListTerm {
        ListTerm {
            length: self.read(entity, RowFunction::Length(place), key, moment),
            occurrences: self.read(entity, RowFunction::Occurrences(place), key, moment),
        }
    }

    /// Lets the solver instantiate a formula with each key whose existence the script tests. That changes no meaning.
    /// Left to itself, Z3 picks triggers that miss a needed row, or that fire without end.
    pub(super) fn with_trigger(&self, formula: &str, entity: EntityId, key: &str) -> String {
        let name = self.name(entity, RowFunction::Exists);
        // `basis` reads a second world, in which the command was issued. A test of existence there is a trigger too.
        let issued = if self.has_basis { format!(" :pattern ((|{name}{ISSUED}| {key}))") } else { String::new() };
        format!("(! {formula} :pattern ((|{name}| {key})){issued})")
    }

    /// Returns the presence and the value of an input.
    pub fn input(&self, place: PlaceId) -> (String, String) {
        self.input_at(place, self.position.step())
    }

    /// Returns the presence and the value of an input in the step of a path that has this index.
    pub fn input_at(&self, place: PlaceId, step: usize) -> (String, String) {
        let name = self.input_name(place, step);
        let has = if self.signature.places.all[place].optional { format!("|{name} is some|") } else { TRUE.to_owned() };
        (has, format!("|{name}|"))
    }

    pub(super) fn input_name(&self, place: PlaceId, step: usize) -> String {
        name_in_step(format!("input {}", self.signature.places.all[place].name), step)
    }

    /// Lists the places in the input of a command, each with the term for its value.
    pub fn input_values(&self, command: CommandId) -> Vec<(PlaceId, String)> {
        self.signature.places.commands[command.0].iter().map(|place| (place, self.input(place).1)).collect()
    }

    pub(super) fn input_list(&self, place: PlaceId) -> ListTerm {
        self.input_list_at(place, self.position.step())
    }

    /// Returns a list in the input of the step of a path that has this index.
    pub fn input_list_at(&self, place: PlaceId, step: usize) -> ListTerm {
        let name = self.input_name(place, step);
        let occurrences = self.domain.zero_unless_named(format!("(|{name} occurrences| {ELEMENT})"));
        ListTerm { length: format!("|{name} length|"), occurrences }
    }

    /// Lists the functions that the step may change.
    pub(super) fn written_functions(&self) -> Vec<(EntityId, RowFunction)> {
        let mut written = Vec::new();
        for entity in (0..self.signature.places.entities.len()).map(EntityId) {
            let functions = self.signature.functions(entity).into_iter();
            written.extend(functions.filter(|it| self.changes.is_written(entity, *it)).map(|it| (entity, it)));
        }
        written
    }

    /// Defines a new function for each one that the changes write.
    pub(super) fn define_world_after(&mut self, text: &mut SmtText) {
        // Each definition mentions the old function, which must not count as a read by a condition or an effect.
        let is_read = self.is_read.clone();
        for (entity, function) in self.written_functions() {
            let after = self.term_after(entity, function);
            self.define_function(text, &self.name_after(entity, function), entity, function, &after);
        }
        self.is_read = is_read;
    }

    /// Returns the value of a function for [`KEY`] after the step. The last write of a change counts.
    ///
    /// The order of the changes does not matter: the static analysis lets no step change a row twice, and the
    /// interpreter refuses such a step.
    pub(super) fn term_after(&mut self, entity: EntityId, function: RowFunction) -> String {
        let mut after = self.read(entity, function, KEY, Moment::Before);
        for change in self.changes.of(entity) {
            if let Some((_, value)) = change.writes.iter().rfind(|(written, _)| *written == function) {
                let is_changed_row = &change.selects;
                after = format!("(ite {is_changed_row} {value} {after})");
            }
        }
        after
    }

    /// Defines a function from the keys of an entity. Its body reads the key as [`KEY`].
    pub(super) fn define_function(
        &self,
        text: &mut SmtText,
        name: &str,
        entity: EntityId,
        function: RowFunction,
        body: &str,
    ) {
        // The function that counts the occurrences of an element in a list has that element as a second parameter.
        let takes_element = matches!(function, RowFunction::Occurrences(_));
        let element = if takes_element { format!(" ({ELEMENT} Int)") } else { String::new() };
        let key = key_sort(self.signature.places, entity);
        *text += &format!("(define-fun |{name}| (({KEY} {key}){element}) {} {body})\n", function.sort());
    }
}
