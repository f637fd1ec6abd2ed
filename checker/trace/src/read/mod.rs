//! Turns the bytes of a log into lines: commands with their replies, observed rows, and deletions.
//!
//! | stage | modules |
//! |---|---|
//! | get the bytes, and split them into lines | `tail`, `gzip`, `records` |
//! | split a line into keys and values | `members`, `forms`, `csv`, `cells` |
//! | decide which key is what | `line_key`, `mapping`, `option_names`, `table`, `keyless` |
//! | decide which lines and columns count | `selection`, `relevance`, `ignored_times` |
//! | find the command or the row in a line | `envelope`, `shape`, `style`, `suspect` |
//! | decode it, or say what is wrong | `parse`, `results`, `lenient`, `passed_over`, `unread`, `flaw`, `quoting` |
//!
//! `plain` and `columns` are short cuts for the most common lines.
//!
//! `reading`, `spelling`, `times`, `zone` and `precision` recognise names, instants and integers as other
//! programs write them.

mod cells;
mod columns;
pub(crate) mod csv;
pub(crate) mod envelope;
pub(crate) mod flaw;
pub(crate) mod forms;
mod gzip;
pub(crate) mod ignored_times;
pub(crate) mod keyless;
mod lenient;
mod line_key;
pub(crate) mod mapping;
pub(crate) mod members;
mod option_names;
pub(crate) mod parse;
pub(crate) mod passed_over;
mod plain;
mod precision;
pub(crate) mod quoting;
pub(crate) mod reading;
pub(crate) mod records;
pub(crate) mod relevance;
pub(crate) mod results;
pub(crate) mod selection;
mod shape;
pub(crate) mod spelling;
mod style;
mod suspect;
pub(crate) mod table;
pub(crate) mod tail;
pub(crate) mod times;
mod unread;
mod zone;
