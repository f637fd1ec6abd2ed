//! Guesses the auxiliary invariants of a proof.
//!
//! A *guess* is a condition that may be an invariant. The engine tests each guess on the worlds that runs have reached,
//! and proves it before relying on it. So a wrong or missing guess can only lose a proof, and no module here has to be
//! right. The exception is `enabling`, which proofs of liveness trust.
//!
//! # An example
//!
//! A hotel has the entities `Room` and `Booking`. `Book` has the guard `input.guests <= Room[input.room].beds`, and
//! stores both inputs in the new booking. Guesses about bookings have the form `all a in Booking: ...`, where the row
//! `a` is `ROW` in the code. These are three of them:
//!
//! | guess | how it comes about |
//! |---|---|
//! | `a.guests <= Room[a.room].beds` | the guard is *restated*: rewritten to read only the row `a` |
//! | `Room[a.room] is some` | a *template*, which is a fixed pattern, is filled in |
//! | `a in Held && a.is_paid implies a.price > 0` | a clause is put together from parts |
//!
//! # Terms
//!
//! A row *names* another if it has the key of that row, as a booking names a room. The lookup `Room[a.room]` is a
//! *link*. A *log* is the hidden entity whose rows are the emitted messages.
//!
//! A *place* is a key, a field or an input, with records taken apart into their fields. Places form a *class* if the
//! declaration copies, adds or compares their values, as with `guests` and `beds`. The declaration then *suggests* a
//! comparison of them.
//!
//! A *clause* says that all rows in some states that satisfy a few *premises* satisfy a *conclusion*. Above,
//! `a.is_paid` is a premise, and `a.price > 0` the conclusion. There are too many clauses to list. So a *space* lists
//! the possible premises and conclusions for one to three rows, and the engine picks the combinations that hold in the
//! observed rows. A *candidate* is a guess that has passed these tests.
//!
//! The *Horn clauses* of `horn` are no such guesses: they describe what the commands do.
//!
//! # Modules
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
