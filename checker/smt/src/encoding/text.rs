//! The text of a script, with the names and the strings that it has used.

use super::{LOGIC, TRUE, integer};
use selvedge_spec::interpret::Value;
use selvedge_spec::places::number;
use std::ops::AddAssign;

/// SMT-LIB commands under construction. `+=` adds a command.
#[derive(Clone)]
pub struct SmtText {
    commands: String,
    /// The number of names that [`Self::new_name`] has made.
    name_count: usize,
    /// The strings that occur. Each is encoded as its index, so no text of a user enters the script.
    strings: Vec<Value>,
    /// The declarations that [`Self::include`] has added.
    included: Vec<&'static str>,
}

impl AddAssign<&str> for SmtText {
    fn add_assign(&mut self, commands: &str) {
        self.commands += commands;
    }
}

impl SmtText {
    pub(super) fn new() -> Self {
        Self { commands: LOGIC.to_owned(), name_count: 0, strings: Vec::new(), included: Vec::new() }
    }

    /// Returns the commands since the last [`Self::take`].
    pub fn as_str(&self) -> &str {
        &self.commands
    }

    /// Removes the commands so far, for a caller that sends them in parts. What they declare stays declared.
    pub fn take(&mut self) -> String {
        std::mem::take(&mut self.commands)
    }

    /// Undoes [`Self::take`]: puts its result before the commands that were added since.
    pub(super) fn put_back(&mut self, earlier: String) {
        self.commands = earlier + &self.commands;
    }

    /// Adds fixed declarations on their first use. Returns true if they are new.
    pub(super) fn include(&mut self, declarations: &'static str) -> bool {
        let is_new = !self.includes(declarations);
        if is_new {
            self.included.push(declarations);
            self.commands += declarations;
        }
        is_new
    }

    pub(super) fn includes(&self, declarations: &str) -> bool {
        self.included.contains(&declarations)
    }

    /// Exchanges included declarations for others of the same functions.
    pub(super) fn replace(&mut self, declarations: &str, others: &str) {
        self.commands = self.commands.replacen(declarations, others, 1);
    }

    pub fn assert(&mut self, formula: &str) {
        self.commands += &format!("(assert {formula})\n");
    }

    /// Asserts a formula for the case that an outcome is taken.
    pub(super) fn assert_if_taken(&mut self, is_taken: &str, formula: &str) {
        if is_taken == TRUE {
            self.assert(formula);
        } else {
            self.assert(&format!("(=> {is_taken} {formula})"));
        }
    }

    pub(super) fn new_name(&mut self) -> String {
        self.name_count += 1;
        format!("c{}", self.name_count)
    }

    /// Declares a new integer.
    pub fn constant(&mut self) -> String {
        let name = self.new_name();
        self.commands += &format!("(declare-const {name} Int)\n");
        name
    }

    /// Declares a new Boolean that implies a formula.
    pub fn implying(&mut self, formula: &str) -> String {
        let name = self.new_name();
        self.commands += &format!("(declare-const {name} Bool)\n(assert (=> {name} {formula}))\n");
        name
    }

    /// Defines a short name for a formula.
    pub fn named_formula(&mut self, formula: &str) -> String {
        let name = self.new_name();
        self.commands += &format!("(define-fun {name} () Bool {formula})\n");
        name
    }

    /// Defines a short name for a term.
    pub fn named_number(&mut self, term: &str) -> String {
        let name = self.new_name();
        self.commands += &format!("(define-fun {name} () Int {term})\n");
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

    /// Lists the strings that occur, in the order of the integers that encode them.
    pub fn strings(&self) -> &[Value] {
        &self.strings
    }
}
