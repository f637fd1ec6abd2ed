//! Facts about a declaration for which [`crate::ir`] has no field.
//!
//! The types of `ir` are released with public fields, so they cannot grow. A new fact is added here.

use crate::ir::Name;

/// The facts about a declaration that its [`System`](crate::ir::System) does not have.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Extras {
    /// True after `#[no_bare_moves]`, and for a machine.
    pub no_bare_moves: bool,
    /// Present if the declaration has the short form.
    pub machine: Option<ShortForm>,
    /// Each path in a `#[derive(...)]`, after the name of the generated type that gets it.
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
    /// The names of the `eventually` rules without a written premise, which start when a machine is created.
    pub(crate) rules_from_creation: Vec<String>,
}
