//! Helpers that the engine shares with the command line. They are not part of the public interface.

pub mod fast_map;
pub(crate) mod sync;

pub use selvedge_report::numbers;
