//! Guesses the auxiliary invariants of a proof. No guess need be true: the engine tests and then proves each.
//!
//! | module | job |
//! |---|---|
//! | `terms`, `links`, `bound_row` | the values of a row, the rows that it names, and the conditions under which they can be read |
//! | `flow`, `flow_analysis` | the values that have to do with each other |
//! | `restated`, `templates`, `aggregates`, `limits`, `lists`, `equations` | guess conditions: from the declaration's own, from templates, and from worlds |
//! | `rings`, `updates` | guess how the counters of a row keep in step if they wrap around |
//! | `extremes`, `hull` | guess limits from the rows that runs have reached |
//! | `linear` | writes a linear sum as an expression |
//! | `nonlinear` | guesses products and alignments |
//! | `instants` | guesses that an instant has no fraction of a millisecond |
//! | `clauses` | the premises and conclusions from which the engine builds invariants over one to three rows |
//! | `preconditions`, `substitution` | further such parts, from a claim and the step that may break it |
//! | `candidates`, `merging` | the invariants over one row that a migration tests, joined into few |
//! | `horn` | the commands on one row as Horn clauses, from which invariants are derived |
//! | `progress`, `enabling` | the ranks and facts for a proof of liveness, and when a fair command is enabled |
//! | `units` | makes guesses valid text where they read a duration |

mod aggregates;
pub mod bound_row;
pub mod candidates;
pub mod clauses;
pub mod enabling;
pub mod equations;
mod extremes;
pub mod flow;
mod flow_analysis;
pub mod horn;
mod hull;
pub mod instants;
mod limits;
pub mod linear;
mod links;
mod lists;
pub mod merging;
mod nonlinear;
pub mod preconditions;
pub mod progress;
pub mod restated;
pub mod rings;
mod substitution;
pub mod templates;
pub mod terms;
pub mod units;
mod updates;
