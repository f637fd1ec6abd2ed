//! The options of a check.

pub use selvedge_report::EngineChoice;

use crate::limits::Limits;
use crate::progress::Watch;
use crate::support::Instant;
use std::path::PathBuf;
use std::sync::Arc;

/// Options of a check.
#[derive(Clone, Debug, Default)]
pub struct Options {
    /// The name of the one bound to which all rules are limited. By default, every bound counts.
    pub bound: Option<String>,
    /// The engine.
    pub engine: EngineChoice,
    /// Limits that end the search early.
    pub limits: Limits,
    /// Symmetry reduction (exact engine): if worlds differ only by swapped identities, explore one of them. A large
    /// search does so by itself.
    pub symmetry: bool,
    /// Keeps a large search from using symmetry reduction by itself. It has no effect if `symmetry` is set.
    pub no_symmetry: bool,
    /// The number of threads; by default one for each processor.
    pub threads: Option<usize>,
    /// Reports progress, and ends the search early on request.
    pub watch: Arc<Watch>,
    /// Options of a check without a bound.
    pub unbounded: UnboundedOptions,
}

impl Options {
    /// Returns the options for a bound, with the time that is left of a limit that began at `started`.
    pub(crate) fn remaining_since(&self, started: Instant, bound: Option<&str>) -> Self {
        let mut options = Self { bound: bound.map(str::to_owned), ..self.clone() };
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(started.elapsed()));
        options
    }
}

/// Options of a check without a bound.
#[derive(Clone, Debug, Default)]
pub struct UnboundedOptions {
    /// Skips the bounds that no rule names. [`Options::bound`] then only gives the first rows, delays and skews.
    pub enabled: bool,
    /// The program Z3; by default `z3` on the `PATH`. Needs the feature `solver`.
    pub solver: Option<PathBuf>,
    /// Fills [`UnboundedReport::certificate`](crate::report::UnboundedReport::certificate). Needs the feature `solver`.
    pub certificate: bool,
    /// Allows a second attempt if more messages wait than the bound has room for, which leaves its check incomplete.
    /// The second attempt has no bound. Its result is reported if it holds.
    pub after_full_room: bool,
}

/// One thread for each processor.
#[must_use]
pub fn all_threads() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZero::get)
}
