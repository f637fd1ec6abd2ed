//! Helpers of the fuzz targets: mutations of declarations, initial inputs from committed files, and the kinds of documents.
//!
//! ```text
//! fuzz/run.sh declaration 1000000     # parses, formats, documents, exports and interprets any text
//! fuzz/run.sh expand 100000           # expands any text, and parses the expansion as Rust
//! fuzz/run.sh wire 10000000           # compares all decoders on any document
//! ```
//!
//! The stable toolchain can instrument code for coverage (`-Cpasses=sancov-module`), and `libfuzzer-sys` builds libFuzzer. Only
//! a memory sanitizer would need another toolchain, and there is no unsafe code for it to test.

#[cfg(feature = "systems")]
pub mod documents;
pub mod edits;
pub mod seeds;
#[cfg(feature = "systems")]
pub mod wire;

#[allow(dead_code, unreachable_pub, unused_imports, reason = "the tests use more of their generator")]
#[path = "../../tests/src/generator/mod.rs"]
mod generator;
#[allow(dead_code, unreachable_pub, reason = "the generator needs only the seed")]
#[path = "../../tests/src/variables.rs"]
mod variables;

use variables::first_seed;
