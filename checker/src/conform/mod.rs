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

pub use evaluate::{Conformance, Ended, Failure, conform};
pub use render::{json, text};
pub use vectors::{Missing, Vector, Vectors, lines, vectors};
