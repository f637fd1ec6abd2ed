//! Facts about a declaration for which [`crate::ir`] has no field.
//!
//! The types of `ir` are released with public fields, so they cannot grow. A new fact is added here.

/// The facts about a declaration that its [`System`](crate::ir::System) does not have.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Extras {
    /// True after `#[no_bare_moves]`.
    pub no_bare_moves: bool,
}
