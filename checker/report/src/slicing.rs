//! Types of a removed optimisation. They have no effect and exist for programs that name them.

use serde::Serialize;
use std::collections::BTreeSet;

/// Has no effect: every step is evaluated.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Slicing {
    /// Has no effect.
    #[default]
    Many,
    /// Has no effect.
    Always,
    /// Has no effect.
    Never,
}

/// Never produced: every step is evaluated.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Sliced {
    /// Unused.
    pub fields: BTreeSet<String>,
    /// Unused.
    pub judged: u64,
    /// Unused.
    pub steps: u64,
}
