//! Conformance tests of other implementations: each test vector is sent to a process, and its answer is compared with
//! the declaration.
//!
//! ```text
//! declaration -> vectors -> process (a line out, a line back) -> evaluate -> passed, failed or unsupported
//! ```

mod evaluate;
mod guard_trace;
mod instants;
mod process;
mod related_rows;
mod render;
mod single_row;
mod vectors;

pub(crate) use evaluate::{Conformance, Ended, Failure, conform};
pub(crate) use render::{json, text};
pub(crate) use vectors::lines;
pub use vectors::vectors;
