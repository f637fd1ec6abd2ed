//! The commands as a user runs them, each with a transcript of its output and exit code.

mod advice;
mod answer_first;
mod conform;
mod diff;
mod disclosures;
mod drawn;
mod every;
mod examples;
mod existing_tables;
mod fmt;
mod init;
mod live_logs;
mod log_cases;
mod log_exports;
mod log_forms;
pub(crate) mod log_histories;
mod log_rules;
mod machines;
mod migrate;
mod no_target;
mod released;
mod rust_values;
mod shell;
pub(crate) mod support;
mod trace;
mod trace_time;
mod whole_tables;
