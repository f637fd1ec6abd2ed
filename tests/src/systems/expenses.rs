//! Keys that commands build, values that guards make sure of, and stored conditions.

selvedge::lifecycle!(file = "src/systems/expenses.life");

/// The text of the declaration.
pub const SOURCE: &str = include_str!("expenses.life");
