//! The parts of a machine that its translation to a context does not have.

use crate::ir::{Standalone, Wording};

/// A declaration in the short form. Its first command creates the row, and the others are its transitions.
#[derive(Clone, Debug)]
pub(crate) struct MachineDecl {
    /// False if the parser has added the key.
    pub(crate) declares_key: bool,
    pub(crate) state_fields: Vec<StateFieldDecl>,
    pub(crate) standalone: Option<Standalone>,
    pub(crate) wording: Wording,
    /// Present after `#[sealed]`.
    pub(crate) seal: Option<SealDecl>,
    /// The names of the `eventually` rules without a written premise, which start when a machine is created.
    pub(crate) rules_from_creation: Vec<String>,
    /// The variable that stands for `self` in the rules.
    pub(crate) name_of_self: String,
    /// The events that stand for errors, each with its error.
    pub(crate) failures: Vec<(String, String)>,
}

/// A field that is declared in states.
#[derive(Clone, Debug)]
pub(crate) struct StateFieldDecl {
    pub(crate) name: String,
    pub(crate) owners: Vec<String>,
    /// True if it is never absent in these states.
    pub(crate) is_required: bool,
}

impl MachineDecl {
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
    pub(crate) fn owners(&self, field: &str) -> Option<&[String]> {
        self.state_fields.iter().find(|it| it.is_required && it.name == field).map(|it| &it.owners[..])
    }
}

/// The parts of a sealed machine that other crates may use.
#[derive(Clone, Debug, Default)]
pub(crate) struct SealDecl {
    /// True after `#[sealed(serde)]`.
    pub(crate) has_wire_form: bool,
    /// The transitions that are marked `pub`, and `new` after `pub new;`.
    pub(crate) public_transitions: Vec<String>,
    /// The same for fields.
    pub(crate) public_fields: Vec<String>,
    /// The same for types.
    pub(crate) public_types: Vec<String>,
    /// The same for events.
    pub(crate) public_events: Vec<String>,
    /// The same for errors.
    pub(crate) public_errors: Vec<String>,
}
