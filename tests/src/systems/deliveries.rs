//! Commands that come from events.

selvedge::lifecycle!(file = "src/systems/deliveries.life");

/// The text of the declaration.
pub const SOURCE: &str = include_str!("deliveries.life");
