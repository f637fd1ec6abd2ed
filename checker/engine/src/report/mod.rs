//! The report of a check, and its formats.

mod build;
mod incomplete;
mod messages;
mod method;
mod verdicts;

pub(crate) use build::CheckRun;
pub(crate) use messages::{is_merged, is_overflow};
pub(crate) use selvedge_report::report::*;
