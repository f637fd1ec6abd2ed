//! An SMT-LIB script under construction: its text, and what the encoding has declared and found so far.
//!
//! This file has the state of a script and the operations that write to it. `constructors.rs` starts a script, and each
//! other module adds the methods for one part of the language.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. A world is a set of functions
//! from keys: `(|Order exists| k)`, `(|Order state| k)`, and some for each place. A key is *named* if the script has a
//! term for it, such as the key in the input of the command. In a *finite* script, only named keys have rows.
//!
//! A function that "states" something returns a formula as SMT-LIB text, and one that "asserts" it adds it to the
//! script.

use super::built_lists::BuiltLists;
use super::changes::EncodedChange;
use super::clock::NOW;
use super::instants::Months;
use super::list_functions::ListFunctions;
use super::position::PathPosition;
use super::sums::EncodedSums;
use super::{TRUE, integer, or};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, FieldId};
use selvedge_spec::places::{PlaceId, ValuePlaces, number};
use selvedge_spec::proof_scope::has_list_operations;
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

/// Evaluates a term over [`KEY`] for one key.
pub(super) fn for_key(key: &str, term: &str) -> String {
    format!("(let (({KEY} {key})) {term})")
}

/// An SMT-LIB script under construction.
#[derive(Clone)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts about the encoding")]
pub struct SmtScript<'a> {
    /// The commands so far. A caller that sends them in parts takes this text, and the script goes on with an empty
    /// one.
    pub text: String,

    // The kind of script. These fields are set before any step or condition is encoded.
    pub places: &'a ValuePlaces<'a>,
    /// True if only the `named` keys can have rows. Formulas then need no quantifiers, but can still be `approximated`.
    pub is_finite: bool,
    /// True if the script encodes the contents of lists.
    pub has_lists: bool,
    /// True if it encodes time.
    pub has_clock: bool,
    /// True if it encodes the world in which the command was issued.
    pub has_basis: bool,
    /// An unknown that is added to each count and sum, to stand for rows that a finite script does not name. Only
    /// [`Self::with_crowd`] declares one.
    pub(super) crowd: Option<String>,
    /// The fields whose assignments a path leaves out, since nothing that it asks for depends on them.
    pub ignored: BTreeSet<(EntityId, FieldId)>,

    // The terms with which a caller reads a model.
    /// For each entity, the terms for keys that the script speaks about.
    pub named: Vec<Vec<String>>,
    /// In a finite script, the only values that lists can contain.
    pub elements: Vec<String>,
    /// The strings that occur. Each is encoded as its index, so no text of a user enters the script.
    pub strings: Vec<Value>,
    /// The term for the time that the command of the step reads.
    pub clock_reading: String,

    // Findings for the caller. Encoding a formula can set them.
    /// For each entity, true if a condition or an effect reads its rows.
    pub is_read: Vec<bool>,
    /// A construct that the script cannot express. The script is then meaningless.
    pub unsupported: Option<&'static str>,
    /// A construct for which the script admits too many values. Only `unsat` has a meaning then.
    pub approximated: Option<&'static str>,

    // Declarations that are made on first use. Each is managed by the module for its construct.
    pub(super) sums: EncodedSums,
    pub(super) list_functions: ListFunctions,
    pub(super) built_lists: BuiltLists,
    pub(super) months: Months,
    /// True if the script has declared the product of two numbers of which neither is a constant.
    pub has_products: bool,
    /// True if it has defined the remainder of a counter that wraps around.
    pub(super) has_wrapping: bool,

    // The step that is being encoded.
    /// Its position in a path of several steps.
    pub(super) position: PathPosition,
    /// Its changes of rows.
    pub(super) changes: Vec<EncodedChange>,

    enclosing: Enclosing,
    /// True if the formula inside [`Self::if_affected`] may depend on the changes of the step.
    reads_changes: bool,
    /// The number of names that [`Self::new_name`] has made.
    name_count: usize,
}

/// The constructs around the formula that is being encoded.
#[derive(Clone)]
struct Enclosing {
    /// The formula of [`SmtScript::under_condition`], or else `true`.
    taken: String,
    /// The number of calls of [`SmtScript::under_variable`].
    variables: usize,
}

/// The position of a term, which decides what may be asserted about it.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum TermSite {
    /// Inside a quantifier, a sum or an `also each`. The term may depend on the variable, so nothing may be asserted.
    UnderVariable,
    /// Outside these, in a finite script. An assertion may exclude the worlds that need more keys or elements.
    FiniteScript,
    /// Outside these, in a script for any number of rows. An assertion must be true of every real world.
    UnboundedScript,
}

impl<'a> SmtScript<'a> {
    /// Creates a finite script that has declared nothing.
    pub(super) fn blank_finite(places: &'a ValuePlaces<'a>) -> Self {
        Self { is_finite: true, ..Self::blank(places) }
    }

    /// Creates a script for any number of rows that has declared nothing.
    pub(super) fn blank(places: &'a ValuePlaces<'a>) -> Self {
        Self {
            text: super::LOGIC.to_owned(),
            places,
            is_finite: false,
            has_lists: has_list_operations(places.system),
            has_clock: places.system.uses_time(),
            has_basis: false,
            crowd: None,
            ignored: BTreeSet::new(),
            named: vec![Vec::new(); places.entities.len()],
            elements: Vec::new(),
            strings: Vec::new(),
            clock_reading: NOW.to_owned(),
            is_read: vec![false; places.entities.len()],
            unsupported: None,
            approximated: None,
            sums: EncodedSums::default(),
            list_functions: ListFunctions::default(),
            built_lists: BuiltLists::default(),
            months: Months::Undeclared,
            has_products: false,
            has_wrapping: false,
            position: PathPosition::default(),
            changes: Vec::new(),
            enclosing: Enclosing { taken: TRUE.to_owned(), variables: 0 },
            reads_changes: false,
            name_count: 0,
        }
    }

    pub fn assert(&mut self, formula: &str) {
        self.text += &format!("(assert {formula})\n");
    }

    pub(crate) fn new_name(&mut self) -> String {
        self.name_count += 1;
        format!("c{}", self.name_count)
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

    /// Defines a short name for a formula.
    pub fn named_formula(&mut self, formula: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(define-fun {name} () Bool {formula})\n");
        name
    }

    /// Defines a short name for a term.
    pub fn named_number(&mut self, term: &str) -> String {
        let name = self.new_name();
        self.text += &format!("(define-fun {name} () Int {term})\n");
        name
    }

    /// Returns the integer that encodes a value.
    pub fn literal(&mut self, value: &Value) -> String {
        if let Some(number) = number(value) {
            return integer(number);
        }
        let index = self.strings.iter().position(|known| known == value).unwrap_or_else(|| {
            self.strings.push(value.clone());
            self.strings.len() - 1
        });
        index.to_string()
    }

    /// Marks the script as meaningless. Encoding goes on, and the caller finds the mark in [`Self::unsupported`].
    pub(super) fn mark_unsupported(&mut self, construct: &'static str) {
        self.unsupported = Some(construct);
    }

    /// Marks the script as meaningless, and returns a placeholder with which encoding goes on.
    pub(crate) fn unsupported_term(&mut self, construct: &'static str) -> String {
        self.mark_unsupported(construct);
        String::new()
    }

    /// Marks the script as admitting too many values for a construct. Encoding goes on, and `unsat` is still a proof.
    pub(super) fn mark_approximated(&mut self, construct: &'static str) {
        self.approximated = Some(construct);
    }

    /// Returns the formula that `encode` writes about the world after the step; `None` if it reads nothing that the
    /// step writes, and so has the same value as before the step.
    pub fn if_affected(&mut self, encode: impl FnOnce(&mut Self) -> String) -> Option<String> {
        self.reads_changes = false;
        let formula = encode(self);

        // A construct without an encoding may read anything.
        if self.reads_changes || self.unsupported.is_some() { Some(formula) } else { None }
    }

    /// Makes [`Self::if_affected`] keep the formula that is being encoded. A missing call could hide a broken claim.
    pub(super) fn note_read_of_change(&mut self) {
        self.reads_changes = true;
    }

    /// Adds to the script what `encode` does, unless that needs a construct without an encoding.
    pub fn attempt<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> Option<T> {
        self.try_encoding(encode).ok()
    }

    /// Runs `encode` on a copy of the script, and keeps the copy if it is supported. Otherwise the script stays as it is,
    /// and the error is the construct without an encoding.
    pub(super) fn try_encoding<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> Result<T, &'static str> {
        // The text can be long, so the copy starts with an empty one.
        let earlier_text = std::mem::take(&mut self.text);
        let mut copy = self.clone();
        let result = encode(&mut copy);

        if let Some(construct) = copy.unsupported {
            self.text = earlier_text;
            return Err(construct);
        }
        copy.text = earlier_text + &copy.text;
        *self = copy;
        Ok(result)
    }

    /// Encodes one of several outcomes among which the solver chooses. Its guards and effects apply only if the formula
    /// `is_taken` holds, which replaces any enclosing condition.
    pub(super) fn under_condition(&mut self, is_taken: &str, encode: impl FnOnce(&mut Self)) {
        let outer = std::mem::replace(&mut self.enclosing.taken, is_taken.to_owned());
        encode(self);
        self.enclosing.taken = outer;
    }

    /// Returns the condition under which the outcome that is being encoded is taken.
    pub(super) fn taken(&self) -> &str {
        &self.enclosing.taken
    }

    /// Asserts a formula under that condition.
    pub(crate) fn assert_if_taken(&mut self, formula: &str) {
        if self.taken() == TRUE {
            self.assert(formula);
        } else {
            self.assert(&format!("(=> {} {formula})", self.taken()));
        }
    }

    /// Encodes the body of a quantifier, a sum or an `also each`, in which one more variable is bound.
    pub(super) fn under_variable<T>(&mut self, encode: impl FnOnce(&mut Self) -> T) -> T {
        self.enclosing.variables += 1;
        let result = encode(self);
        self.enclosing.variables -= 1;
        result
    }

    /// Returns true inside [`Self::under_variable`]. A term can then depend on a variable, so it can neither be replaced
    /// by a constant nor occur in an assertion of its own.
    pub(crate) fn has_bound_variable(&self) -> bool {
        self.enclosing.variables > 0
    }

    /// Returns the position of the term that is being encoded.
    pub(super) fn term_site(&self) -> TermSite {
        if self.has_bound_variable() {
            TermSite::UnderVariable
        } else if self.is_finite {
            TermSite::FiniteScript
        } else {
            TermSite::UnboundedScript
        }
    }

    /// Returns a name that no enclosing variable has: `k0` for the outermost one, then `k1`, and so on.
    pub(super) fn next_variable(&self) -> String {
        format!("k{}", self.enclosing.variables)
    }

    /// Remembers a key, so that quantifiers and sums treat its row on its own.
    pub(crate) fn name_key(&mut self, entity: EntityId, key: &str) {
        // The keys of a finite script are fixed, and a key under a variable may depend on it.
        if self.term_site() != TermSite::UnboundedScript {
            return;
        }
        if !self.named[entity.0].iter().any(|known| known == key) {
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
