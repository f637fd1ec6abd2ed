//! Facts about a declaration for which [`crate::ir`] has no field.
//!
//! The types of `ir` are released with public fields, so they cannot grow. A new fact is added here.

use crate::ir::Name;
use crate::spelling::pascal;

/// The facts about a declaration that its [`System`](crate::ir::System) does not have.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Extras {
    /// Present if the declaration has the short form.
    pub machine: Option<ShortForm>,
    /// Each path in a `#[derive(...)]`, after the name of the generated type that gets it, or after `event Name`,
    /// `error Name` or `command Name`.
    pub derives: Vec<(String, Name)>,
    /// The newtypes that stand for the Rust integers of the same names, such as `u8`.
    pub rust_integers: Vec<String>,
    /// The declared Rust types of which every value is known to have JSON.
    pub infallible_types: Vec<String>,
}

impl Extras {
    /// Returns true if the type of this name stands for a Rust integer.
    #[must_use]
    pub fn is_rust_integer(&self, name: &Name) -> bool {
        self.rust_integers.contains(&name.text)
    }
}

/// A declaration in the short form. Its first command creates the row, and the others are its transitions.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ShortForm {
    /// False if the parser has added the key.
    pub declares_key: bool,
    /// The names of the transitions as written. Those of their commands are in Pascal case.
    pub transitions: Vec<String>,
    /// The fields of states that are never absent there, each with these states.
    pub state_fields: Vec<(String, Vec<String>)>,
    /// Present after `#[sealed]`.
    pub seal: Option<Seal>,
    /// The names of the `eventually` rules without a written premise, which start when a machine is created.
    pub(crate) rules_from_creation: Vec<String>,
    /// The variable that stands for `self` in the rules.
    pub(crate) name_of_self: String,
}

impl ShortForm {
    /// Returns the name of the transitions that a command stands for, or `new`.
    #[must_use]
    pub fn written_name(&self, command: &Name) -> &str {
        self.transitions.iter().find(|name| pascal(name) == command.text).map_or("new", String::as_str)
    }

    /// Puts `self` back into the code that a message quotes.
    pub(crate) fn with_self(&self, message: &str) -> String {
        let ends_word = |letter: char| !letter.is_alphanumeric() && letter != '_';
        let mut restored = String::new();
        let mut is_code = false;
        for word in message.split_inclusive(ends_word) {
            match word.strip_prefix(&self.name_of_self) {
                Some(end) if is_code && end.starts_with(ends_word) => restored.extend(["self", end]),
                _ => restored.push_str(word),
            }
            is_code ^= word.ends_with('`');
        }
        restored
    }

    /// Returns the states that have a field, if it is one that is never absent there.
    #[must_use]
    pub fn owners(&self, field: &str) -> Option<&[String]> {
        self.state_fields.iter().find(|(name, _)| name == field).map(|(_, states)| &states[..])
    }
}

/// The parts of a sealed machine that other crates may use.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Seal {
    /// True after `#[sealed(serde)]`.
    pub has_wire_form: bool,
    /// The transitions that are marked `pub`, and `new` after `pub new;`.
    pub public_transitions: Vec<String>,
    /// The same for fields.
    pub public_fields: Vec<String>,
    /// The same for types.
    pub public_types: Vec<String>,
    /// The same for events.
    pub public_events: Vec<String>,
    /// The same for errors.
    pub public_errors: Vec<String>,
}
