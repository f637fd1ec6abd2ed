//! Declarations that the checker derives from that of the user.

use super::Declaration;
use selvedge_spec::BoundSketch;
use selvedge_spec::ir::LoweredSystem;
use selvedge_spec::ir::{Bound, Rule, System};
use std::sync::Arc;

/// Wraps a system for a caller that prints no report.
#[must_use]
pub fn without_text(system: LoweredSystem) -> Declaration {
    Declaration {
        system: Arc::new(system.as_declared().clone()),
        lowered: Arc::new(system),
        path: String::new(),
        text: "".into(),
        positions: [].into(),
        narrow: None,
        proof_text: Ok("".into()),
    }
}

/// The same text with a system that is derived from its own.
#[must_use]
pub fn with_system(declaration: &Declaration, system: LoweredSystem) -> Declaration {
    Declaration { system: Arc::new(system.as_declared().clone()), lowered: Arc::new(system), ..declaration.clone() }
}

/// The same declaration with only some of its rules.
#[must_use]
pub fn with_rules(declaration: &Declaration, is_kept: &dyn Fn(&Rule) -> bool) -> Declaration {
    if declaration.lowered.rules.iter().all(is_kept) {
        return declaration.clone();
    }

    let mut system = System::clone(&declaration.system);
    system.rules.retain(is_kept);
    with_system(declaration, system.with_messages())
}

/// Appends a bound, with the delays and skews of `timing`. Returns `None` if the analysis refuses it.
#[must_use]
pub fn with_bound(
    declaration: &Declaration,
    name: &str,
    sketch: &BoundSketch,
    timing: Option<&Bound>,
) -> Option<Declaration> {
    let mut system = sketch.added_to(&declaration.system, name)?;
    if let Some((added, timing)) = system.bounds.last_mut().zip(timing) {
        added.delay.clone_from(&timing.delay);
        added.skew.clone_from(&timing.skew);
    }
    Some(with_system(declaration, system.with_messages()))
}
