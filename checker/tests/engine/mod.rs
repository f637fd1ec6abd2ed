//! Tests of the checker: it detects every seeded fault, and reports "holds" only for proved rules.

mod changed_rows;
mod classes;
pub(crate) mod cli;
mod cli_files;
mod comparison;
mod declared;
mod doors;
mod expansions;
mod fail_fast;
mod faults;
mod groups;
mod interrupt;
mod language;
mod limits;
mod lists;
mod model;
mod planted;
mod related;
mod several;
mod short_bounds;
mod stale_values;
mod stores;
mod support;
mod symmetry;
mod systems;
mod two_phase;
mod verdicts;
