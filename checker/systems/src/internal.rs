//! Items for the other crates of Selvedge. They may change in any release.

use crate::systems::NamedSystem;
use std::path::Path;

/// Returns true if commands without a target use the system. An example is used only inside the repository that
/// declares it, so that elsewhere nobody takes its report for that of their own system.
#[must_use]
pub fn is_default(system: &NamedSystem) -> bool {
    let is_declared_below = |directory: &Path| directory.join(system.path()).is_file();
    !system.is_example || std::env::current_dir().is_ok_and(|here| here.ancestors().any(is_declared_below))
}

/// Returns true if the system is declared in the repository of Selvedge.
#[must_use]
pub fn is_example(system: &NamedSystem) -> bool {
    system.is_example
}

/// The bounds for a check without a target, if the first declared one is not enough.
#[must_use]
pub fn main_bounds(system: &NamedSystem) -> &'static [&'static str] {
    system.main_bounds
}
