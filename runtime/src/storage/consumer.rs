//! The commands that come from the events of a service.

use core::time::Duration;

/// A command that comes `from` an event of the service.
#[derive(Debug)]
pub struct Consumer {
    /// Its name.
    pub command: &'static str,
    /// True if the service executes it, and not an outside system.
    pub is_own: bool,
    /// The greatest `delay` that a bound gives it.
    pub delay: Option<Duration>,
}
