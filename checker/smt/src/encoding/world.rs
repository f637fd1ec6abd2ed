//! Declares, names and reads the functions that describe the rows of a world, and the inputs of a command.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys, a few for each place. A step has up to three worlds, whose functions differ in a suffix. Reading the field
//! `paid` of the order `k` gives these terms:
//!
//! | moment | term |
//! |---|---|
//! | before the step | `(\|Order.paid value\| k)` |
//! | after a step that may write the field | `(\|Order.paid value after\| k)` |
//! | after any other step | the same as before it |
//! | when the command was issued | `(\|Order.paid value when issued\| k)` |

use super::basis::ISSUED;
use super::formula::Moment;
use super::lists::ELEMENT;
use super::position::name_in_step;
use super::script::{RowFunction, SmtScript, is_among};
use super::tuples::key_sort;
use super::{TRUE, and, between, integer};
use selvedge_spec::ir::EntityId;
use selvedge_spec::places::{PlaceId, ValueSort};

impl SmtScript<'_> {
    /// Lists the functions that describe the rows of an entity, beyond what their keys say.
    pub fn functions(&self, entity: EntityId) -> Vec<RowFunction> {
        let mut functions = vec![RowFunction::Exists, RowFunction::State];
        let key = self.places.with_fields(self.places.key(entity));
        for place in self.places.entities[entity.0].iter() {
            if !key.contains(place) {
                if self.places.all[place].optional {
                    functions.push(RowFunction::Has(place));
                }
                if !self.places.is_record(place) {
                    functions.push(RowFunction::At(place));
                }
            }
            // A key gives the presence and the value of its places, but not the length or the elements of a list.
            if self.is_list(place) {
                functions.extend([RowFunction::Length(place), RowFunction::Occurrences(place)]);
            }
        }
        functions
    }

    /// Declares the functions of a world, with a suffix to their names.
    pub(crate) fn declare_functions(&mut self, suffix: &str) {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let key = key_sort(self.places, entity);
            for function in self.functions(entity) {
                let name = self.name(entity, function);
                let element = if matches!(function, RowFunction::Occurrences(_)) { " Int" } else { "" };
                self.text += &format!("(declare-fun |{name}{suffix}| ({key}{element}) {})\n", function.sort());
            }
        }
    }

    /// Returns the name of a function in the world before the step. In a path of several steps, it ends with the
    /// number of steps up to the last that changed the function: `Order.paid value 1` after a first step that sets it.
    pub fn name(&self, entity: EntityId, function: RowFunction) -> String {
        let name = match function {
            RowFunction::Exists => format!("{} exists", self.places.system.entity(entity).name),
            RowFunction::State => format!("{} state", self.places.system.entity(entity).name),
            RowFunction::Has(place) => format!("{} is some", self.places.all[place].name),
            RowFunction::At(place) => format!("{} value", self.places.all[place].name),
            RowFunction::Length(place) => format!("{} length", self.places.all[place].name),
            RowFunction::Occurrences(place) => format!("{} occurrences", self.places.all[place].name),
        };
        name_in_step(name, self.position.version(entity, function))
    }

    pub(crate) fn name_after(&self, entity: EntityId, function: RowFunction) -> String {
        format!("{} after", self.name(entity, function))
    }

    /// Applies a function to a key in one of the worlds of the step. The number of occurrences in a list has
    /// [`ELEMENT`] as its second argument, which the caller binds.
    ///
    /// This notes the reading in [`SmtScript::is_read`] and for [`SmtScript::if_affected`], by which proofs skip questions.
    pub fn read(&mut self, entity: EntityId, function: RowFunction, key: &str, moment: Moment) -> String {
        // The key, or a field of it, is read from the term `key` itself, and is the same in every world.
        if let Some(part) = self.part_of_key(entity, function, key) {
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
            Moment::After if self.is_written(entity, function) => {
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
        match function {
            // The fields of a record have places of their own, so any placeholder will do for the record itself.
            RowFunction::At(place) if self.places.is_record(place) => Some(integer(1)),
            RowFunction::Has(place) if !self.places.all[place].optional => Some(TRUE.to_owned()),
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
            RowFunction::Exists if self.is_finite => and(&[is_among(key, &self.named[entity.0]), term]),
            RowFunction::Occurrences(_) => self.zero_unless_named(term),
            _ => term,
        }
    }

    /// Returns the presence and the value of an input.
    pub fn input(&self, place: PlaceId) -> (String, String) {
        self.input_at(place, self.position.step())
    }

    /// Returns the presence and the value of an input in the step of a path that has this index.
    pub fn input_at(&self, place: PlaceId, step: usize) -> (String, String) {
        let name = self.input_name(place, step);
        let has = if self.places.all[place].optional { format!("|{name} is some|") } else { TRUE.to_owned() };
        (has, format!("|{name}|"))
    }

    pub(crate) fn input_name(&self, place: PlaceId, step: usize) -> String {
        name_in_step(format!("input {}", self.places.all[place].name), step)
    }

    /// States that a term is in the range of a place.
    pub(crate) fn typed(&self, place: PlaceId, term: &str) -> String {
        let place = &self.places.all[place];
        if matches!(place.sort, ValueSort::Unordered | ValueSort::Record) {
            TRUE.to_owned()
        } else {
            between(term, place.range)
        }
    }
}
