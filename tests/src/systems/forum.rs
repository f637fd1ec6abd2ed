//! Several initial states, limited texts, keys that are built after `on`, and views by state and through references.

selvedge::lifecycle!(file = "src/systems/forum.life");

/// The text of the declaration.
pub const SOURCE: &str = include_str!("forum.life");
