//! A script under construction, and its encoding of a world.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys: `(|Order exists| k)`, `(|Order state| k)`, and some for each place. A key is *named* if the script has a
//! term for it, such as the key in the input of the command.
//!
//! A function that "states" something returns a formula as SMT-LIB text, and one that "asserts" it adds it to the
//! script.

use super::basis::ISSUED;
use super::built_lists::{BuiltList, ListFunction};
use super::clock::Months;
use super::formula::Moment;
use super::lists::ELEMENT;
use super::position::{PathPosition, name_in_step};
use super::records::key_sort;
use super::step::EncodedChange;
use super::sums::{EncodedSum, SUMMED};
use super::{TRUE, and, between, integer, or};
use selvedge_spec::internal::has_list_operations;
use selvedge_spec::internal::places::PlaceId;
use selvedge_spec::internal::places::{ValuePlaces, ValueSort, number};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Comparison, EntityId, FieldId};
use std::collections::BTreeSet;

/// A function from the keys of an entity.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum RowFunction {
    Exists,
    State,
    /// The presence of the value at a place.
    Has(PlaceId),
    /// The value at a place. It is arbitrary if the value is absent.
    At(PlaceId),
    /// The length of the list at a place.
    Length(PlaceId),
    /// The number of times that a value occurs in that list. This function has the value as a second argument.
    Occurrences(PlaceId),
}

impl RowFunction {
    pub fn sort(self) -> &'static str {
        if matches!(self, Self::Exists | Self::Has(_)) { "Bool" } else { "Int" }
    }
}

/// The variable for the key in definitions of functions.
pub(crate) const KEY: &str = "key";

/// An SMT-LIB script under construction.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the encoding")]
pub struct SmtScript<'a> {
    pub places: &'a ValuePlaces<'a>,
    /// The commands so far. A caller that sends them in parts takes this text, and the script goes on with an empty
    /// one.
    pub text: String,
    /// True if only the `named` keys can have rows. Every formula is then exact and without quantifiers.
    pub is_finite: bool,
    /// For each entity, the terms for keys that the script speaks about.
    pub named: Vec<Vec<String>>,
    /// The strings that occur. Each is encoded as its index, so no text of a user enters the script.
    pub strings: Vec<Value>,
    /// For each entity, true if a condition or an effect reads its rows. `read` sets it.
    pub is_read: Vec<bool>,
    pub(crate) sums: Vec<EncodedSum>,
    /// The limits with which the script compares counts, each with the counted entity. They choose instances of a law.
    pub(crate) count_limits: BTreeSet<(EntityId, i128)>,
    /// Set only during `term_of_unnamed_key`: the entity whose summed row `read` takes from before the step.
    pub(crate) unchanged_rest: Option<EntityId>,
    /// Set by `with_crowd`: the term that stands for the unseen rows. It is added to each count and sum.
    pub(crate) crowd: Option<String>,
    pub(crate) months: Months,
    pub(crate) built_lists: Vec<BuiltList>,
    /// True if the script has the laws for the first elements of `built_lists`.
    pub(crate) reads_first_elements: bool,
    /// The number of variables in scope.
    pub depth: usize,
    /// Set when a formula is encoded that may depend on the changes of the step. A caller clears it before the formula
    /// of interest.
    pub reads_changes: bool,
    /// A construct that the script cannot express. The script is then meaningless.
    pub unsupported: Option<&'static str>,
    /// A construct for which the script admits too many values. Only `unsat` has a meaning then.
    pub approximated: Option<&'static str>,
    /// True if the script encodes the contents of lists.
    pub has_lists: bool,
    /// True if it encodes the world in which the command was issued.
    pub has_basis: bool,
    /// True if it multiplies two numbers of which neither is a constant.
    pub has_products: bool,
    /// True if it has defined the remainder of a counter that wraps around.
    pub(crate) has_wrapping: bool,
    /// The term for the time that the command of the step reads; `None` if the script encodes no time.
    pub clock: Option<String>,
    /// With finitely many rows, the only values that lists can contain.
    pub elements: Vec<String>,
    /// The questions about lists that are encoded as functions of the list alone.
    pub(crate) list_queries: Vec<ListFunction>,
    /// The limits of elements that the script has stated before it had a sum of them. A later sum gets a law for each.
    pub(crate) element_limits: BTreeSet<(Comparison, i128)>,
    /// Only `advance` moves it on.
    pub(crate) position: PathPosition,
    /// The fields whose assignments a path leaves out, since nothing that it asks for depends on them.
    pub ignored: BTreeSet<(EntityId, FieldId)>,
    /// The condition under which the outcome that is being encoded answers. `under_condition` and `step_on_row` set
    /// it for each of their outcomes. At all other times it is `true`.
    pub taken: String,
    /// The changes of the current step. `add_changes` appends to them, and `advance` clears them.
    pub(crate) changes: Vec<EncodedChange>,
    /// The number of names that `new_name` has made.
    constants: usize,
}

impl<'a> SmtScript<'a> {
    /// Declares a world whose rows have their types: any, or one with at most these numbers of rows.
    pub fn new(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        Self::untyped(places, rows).with_types()
    }

    fn with_types(mut self) -> Self {
        for entity in (0..self.places.entities.len()).map(EntityId) {
            let typed = self.types(entity, Moment::Before);
            self.assert(&typed);
        }
        self
    }

    /// Declares a world with few rows that have their types, for a question whose answer only suggests something.
    pub fn for_example(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        Self { months: Months::Longest, ..Self::new(places, Some(rows)) }
    }

    /// Declares a world with few rows and a *crowd*: any number of unseen rows and elements, which show only in counts,
    /// sums and lengths. Its models are no real worlds.
    pub fn with_crowd(places: &'a ValuePlaces<'a>, rows: &[usize]) -> Self {
        let mut script = Self::without_laws(places, Some(rows));
        let crowd = script.constant();
        script.assert(&format!("(>= {crowd} 0)"));
        Self { months: Months::Longest, crowd: Some(crowd), ..script }.with_list_laws().with_types()
    }

    /// Declares a world without any assumption about the values of its rows.
    pub fn untyped(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        Self::without_laws(places, rows).with_list_laws()
    }

    fn with_list_laws(mut self) -> Self {
        self.assert_list_laws();
        // The laws read every list, but only conditions and effects count as readers.
        self.is_read.fill(false);
        self
    }

    fn without_laws(places: &'a ValuePlaces<'a>, rows: Option<&[usize]>) -> Self {
        let mut script = Self {
            places,
            text: super::LOGIC.to_owned(),
            is_finite: rows.is_some(),
            named: vec![Vec::new(); places.entities.len()],
            strings: Vec::new(),
            is_read: vec![false; places.entities.len()],
            sums: Vec::new(),
            unchanged_rest: None,
            crowd: None,
            months: Months::Undeclared,
            built_lists: Vec::new(),
            reads_first_elements: false,
            depth: 0,
            reads_changes: false,
            unsupported: None,
            approximated: None,
            has_lists: has_list_operations(places.system),
            has_basis: false,
            has_products: false,
            has_wrapping: false,
            clock: None,
            elements: Vec::new(),
            list_queries: Vec::new(),
            element_limits: BTreeSet::new(),
            count_limits: BTreeSet::new(),
            position: PathPosition::default(),
            ignored: BTreeSet::new(),
            taken: TRUE.to_owned(),
            changes: Vec::new(),
            constants: 0,
        };

        script.declare_tuples();
        script.declare_functions("");
        if script.has_lists {
            script.text += &format!("(declare-fun {} (Int) Int)\n", super::lists::FIRST);
            script.text += super::record_elements::RECORD_FUNCTIONS;
        }
        if places.system.uses_time() {
            script.declare_clock();
        }

        for entity in (0..places.entities.len()).map(EntityId) {
            (0..rows.map_or(0, |rows| rows[entity.0])).for_each(|_| script.name_new_key(entity));
        }
        script.name_elements(rows.and_then(|rows| rows.iter().max()).map_or(0, |rows| rows + 1));
        script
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

    /// Adds a key that can have a row, to a script with finitely many.
    pub(crate) fn name_new_key(&mut self, entity: EntityId) {
        let key = self.new_key(entity);
        self.assert(&format!("(not {})", is_among(&key, &self.named[entity.0])));
        self.named[entity.0].push(key);
    }

    /// Adds to the script what `encode` does, unless that needs a construct without an encoding.
    pub fn attempt<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> Option<T> {
        let mut text = std::mem::take(&mut self.text);
        let mut attempt = self.clone();
        let result = encode(&mut attempt);
        let is_supported = attempt.unsupported.is_none();
        if is_supported {
            text += &attempt.text;
            *self = attempt;
        }
        self.text = text;
        is_supported.then_some(result)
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

    pub fn assert(&mut self, formula: &str) {
        self.text += &format!("(assert {formula})\n");
    }

    /// Returns true inside a quantifier, a sum or an `also each`. A term can then depend on a variable, so it can neither
    /// be replaced by a constant nor occur in an assertion of its own.
    pub(crate) fn has_bound_variable(&self) -> bool {
        self.depth > 0
    }

    pub(crate) fn new_name(&mut self) -> String {
        self.constants += 1;
        format!("c{}", self.constants)
    }

    /// Declares a new integer.
    pub fn constant(&mut self) -> String {
        let name = self.new_name();
        self.text += &format!("(declare-const {name} Int)\n");
        name
    }

    /// Declares a new Boolean that implies a formula.
    pub fn implying(&mut self, formula: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(declare-const {name} Bool)\n(assert (=> {name} {formula}))\n");
        name
    }

    pub fn literal(&mut self, value: &Value) -> String {
        if let Some(number) = number(value) {
            return integer(number);
        }
        let index = self.strings.iter().position(|known| known == value).unwrap_or(self.strings.len());
        if index == self.strings.len() {
            self.strings.push(value.clone());
        }
        index.to_string()
    }

    /// Lists the functions that describe the rows of an entity, beyond what their keys say.
    pub fn functions(&self, entity: EntityId) -> Vec<RowFunction> {
        let mut functions = vec![RowFunction::Exists, RowFunction::State];
        let key = self.places.with_fields(self.places.key(entity));
        for place in self.places.entities[entity.0].iter() {
            if !key.contains(place) {
                functions.extend(self.places.all[place].optional.then_some(RowFunction::Has(place)));
                functions.extend((!self.places.is_record(place)).then_some(RowFunction::At(place)));
            }
            if self.is_list(place) {
                functions.extend([RowFunction::Length(place), RowFunction::Occurrences(place)]);
            }
        }
        functions
    }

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

    pub(crate) fn input_name(&self, place: PlaceId, step: usize) -> String {
        name_in_step(format!("input {}", self.places.all[place].name), step)
    }

    /// Returns true if the step may change a function.
    pub(crate) fn is_written(&self, entity: EntityId, function: RowFunction) -> bool {
        let changes = self.changes.iter().filter(|change| change.entity == entity);
        changes.flat_map(|change| &change.writes).any(|(written, _)| *written == function)
    }

    /// Applies a function to a key, before or after the step.
    pub fn read(&mut self, entity: EntityId, function: RowFunction, key: &str, moment: Moment) -> String {
        if let Some(part) = self.part_of_key(entity, function, key) {
            return part;
        }

        self.is_read[entity.0] = true;
        // The rows in the rest of a sum may be known to stay as they are: see `term_of_unnamed_key`.
        let is_unchanged = self.unchanged_rest == Some(entity) && key == SUMMED;
        let name = self.name(entity, function);
        let element =
            if matches!(function, RowFunction::Occurrences(_)) { format!(" {ELEMENT}") } else { String::new() };
        match function {
            // The fields of a record have places of their own.
            RowFunction::At(place) if self.places.is_record(place) => integer(1),
            RowFunction::Has(place) if !self.places.all[place].optional => TRUE.to_owned(),
            _ if moment == Moment::Issued => format!("(|{name}{ISSUED}| {key}{element})"),
            _ if moment == Moment::After && !is_unchanged && self.is_written(entity, function) => {
                self.reads_changes = true;
                format!("(|{name} after| {key}{element})")
            }
            RowFunction::Exists if self.is_finite => {
                and(&[is_among(key, &self.named[entity.0]), format!("(|{name}| {key})")])
            }
            RowFunction::Occurrences(_) => self.occurrences(format!("(|{name}| {key}{element})")),
            _ => format!("(|{name}| {key})"),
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

    /// Remembers a key, so that quantifiers and sums treat its row on its own.
    pub(crate) fn name_key(&mut self, entity: EntityId, key: &str) {
        if !self.is_finite && !self.has_bound_variable() && !self.named[entity.0].iter().any(|known| known == key) {
            self.named[entity.0].push(key.to_owned());
        }
    }
}

/// States that a key is one of some keys.
pub fn is_among(key: &str, keys: &[String]) -> String {
    // This case would be much of the text of a script with finitely many rows, and Z3 reads slowly.
    if keys.iter().any(|other| other == key) {
        return TRUE.to_owned();
    }
    or(&keys.iter().map(|other| format!("(= {key} {other})")).collect::<Vec<_>>())
}
