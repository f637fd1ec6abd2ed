//! The work of `selvedge trace`. Use it as `selvedge_checker::logs`: only that path is stable.

pub mod logs;

/// Items for the other crates of Selvedge. They may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::logs::follow::Follower;
    pub use crate::logs::mapping::{Mapping, Pair};
    pub use crate::logs::reader::{TraceRequest, trace_stream};
    pub use crate::logs::render::{csv, html};
    pub use crate::logs::selection::Condition;
    pub use crate::logs::spelling::DateOrder;
    pub use crate::logs::summary::LogSummary;
    pub use crate::logs::zone::time_zone;
}
