//! The work of `selvedge trace`. Use it as `selvedge_checker::logs`: only that path is stable.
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

mod advice;
mod findings;
mod follow;
mod line;
pub mod logs;
mod options;
mod read;
mod reader;
mod render;

/// Items for the other crates of Selvedge. They may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::findings::summary::LogSummary;
    pub use crate::read::dates::DateOrder;
    pub use crate::read::mapping::{Mapping, Pair, Ties};
    pub use crate::read::selection::Condition;
    pub use crate::read::tail::Follower;
    pub use crate::read::zone::time_zone;
    pub use crate::reader::{TraceRequest, trace_stream};
    pub use crate::render::{csv, html};
}
