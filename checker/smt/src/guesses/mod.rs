//! Guesses the auxiliary invariants of a proof. No guess need be true: the engine tests and then proves each.
//!
//! | module | job |
//! |---|---|
//! | `terms`, `links` | the values of a row, the rows that it names, and the conditions under which they can be read |
//! | `flow` | the values that have to do with each other |
//! | `restated`, `templates`, `limits`, `lists`, `equations` | guess conditions: from the declaration's own, from templates, and from worlds |
//! | `counters`, `strides`, `rings`, `linear` | guess how the counters of a row keep in step, also if they wrap around |
//! | `clauses` | the premises and conclusions from which the engine builds invariants over one to three rows |
//! | `candidates`, `merging` | the invariants over one row that a migration tests, joined into few |
//! | `horn` | the invariants over one row that Spacer derives |
//! | `progress`, `enabling` | the ranks and facts for a proof of liveness, and when a fair command is enabled |
//! | `units` | make them valid text where they read a duration |

pub mod candidates;
pub mod clauses;
pub mod counters;
pub mod enabling;
pub mod equations;
pub mod flow;
pub mod horn;
mod limits;
mod linear;
mod links;
mod lists;
pub mod merging;
pub mod progress;
pub mod restated;
mod rings;
mod strides;
pub mod templates;
pub mod terms;
pub mod units;
