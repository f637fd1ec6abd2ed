//! Guesses the auxiliary invariants of a proof. No guess need be true: the engine tests and then proves each.
//!
//! | module | job |
//! |---|---|
//! | `terms` | the values and links of a row, and the conditions under which they can be read |
//! | `restated`, `templates`, `equations` | guess conditions: from the declaration's own, from templates, and from worlds |
//! | `candidates` | the guesses that the engine has kept |
//! | `merging` | join them into fewer and stronger invariants |
//! | `units` | make them valid text where they read a duration |

pub mod candidates;
pub mod equations;
pub mod merging;
pub mod restated;
pub mod templates;
pub mod terms;
pub mod units;
