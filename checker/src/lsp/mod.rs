//! A language server for `.life` files and for `lifecycle!` in Rust files, with diagnostics, quick fixes, hover, go to
//! definition, references, an outline, rename, completion and formatting.
//!
//! ```text
//! editor -> messages (lsp-server) -> document (text, parsed again after each change) -> names, definitions -> answer
//! ```
//!
//! All of it uses the parser and the analysis of `selvedge-spec`; nothing here knows the grammar.

mod complete;
mod definitions;
mod document;
mod edits;
mod outline;
mod protocol;
mod rename;
mod serve;
mod server;
mod text;

pub(crate) use serve::{SessionEnd, run};
