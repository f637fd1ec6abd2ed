//! The work of `selvedge trace`. It is a part of `selvedge-checker`, and its paths may change in any release.
//!
//! | stage | job |
//! |---|---|
//! | `read` | turns bytes into the lines of `line` |
//! | `follow` | finds the runs that explain the lines |
//! | `findings` | collects the results |
//! | `advice` | proposes the options that a log needs |
//! | `render` | writes the result |
//! | `reader` | drives all these |
//!
//! A stage imports only those before it.
//!
//! | term | meaning |
//! |---|---|
//! | *record* | the command, row or deletion in a line. A line without one is *ordinary* |
//! | *members* | the keys of a line with their values |
//! | *labelled* | a record under `command`, `row` or `deleted`. The keys of a *bare row* are the fields themselves |
//! | *tie* | consecutive lines with one instant, which may have happened in any order |
//! | *window* | the instants at which the step of a line may have read the clock |
//! | *explanation*, *history* | a sequence of steps that could have written the lines so far. A `Tracker` has its rows |
//! | *search* | follows all explanations. To *settle* a line is to finish its explanation and report its findings |
//! | *cause* | an outcome with one of its changes: of the row that its command *addresses*, or of an `also` |
//! | *deviate* | to be unexplained, or to break a rule. A *kind* groups the findings with the same words |

mod advice;
mod findings;
mod follow;
mod line;
pub mod logs;
mod options;
mod read;
mod reader;
mod render;

pub use findings::summary::LogSummary;
pub use read::mapping::{Mapping, Ties};
pub use read::tail::Follower;
pub use reader::{TraceRequest, trace_stream};
pub use render::{csv, html};
