//! Every construct of time.

selvedge::lifecycle!(file = "src/systems/plans.life");

/// The text of the declaration.
pub const SOURCE: &str = include_str!("plans.life");
