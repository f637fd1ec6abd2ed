//! Collects what was found in a log: a finding for the lines and for each rule, and the totals.

pub(crate) mod advice;
pub(crate) mod claims;
pub(crate) mod counter;
pub(crate) mod coverage;
mod evidence;
mod lines_entry;
mod rule_gaps;
pub(crate) mod summary;
mod traced;

pub use traced::Traced;
