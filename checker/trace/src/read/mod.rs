//! Turns the bytes of a log into lines: commands with their replies, observed rows, and deletions.
//!
//! ```text
//! tail, gzip -> records -> members (keys and values, from JSON, logfmt or csv)
//!            -> mapping, table, columns, keyless (which is what) -> selection, forms, envelope -> plain, parse, lenient
//! ```
//!
//! `reading`, `spelling`, `dates`, `zone` and `precision` recognise names, instants and integers as other programs write them.

mod columns;
pub(crate) mod csv;
pub(crate) mod dates;
pub(crate) mod envelope;
pub(crate) mod forms;
mod gzip;
pub(crate) mod keyless;
pub(crate) mod lenient;
pub(crate) mod mapping;
pub(crate) mod members;
pub(crate) mod parse;
mod plain;
mod precision;
pub(crate) mod problems;
pub(crate) mod reading;
pub(crate) mod records;
pub(crate) mod selection;
pub(crate) mod spelling;
pub(crate) mod table;
pub(crate) mod tail;
mod unread;
pub(crate) mod zone;
