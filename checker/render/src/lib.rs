//! The formats of a check's report, apart from the text that a failing test prints too.

mod format;
mod github;
mod html;
mod json;
mod junit;
mod markdown;
mod refused;
mod repository;
mod sarif;

pub use format::Format;
pub use github::github;
pub use html::{THEME, html, rule_condition, sequence_diagram};
pub use json::json;
pub use junit::junit;
pub use markdown::markdown;
pub use sarif::sarif;
