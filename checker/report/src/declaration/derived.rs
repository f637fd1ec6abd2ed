//! Declarations that the checker derives from that of the user.

use super::statement::token_length;
use super::{Declaration, Lints};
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

/// Appends a bound, given as source text, with the delays and skews of `timing`. Returns `None` if the text is invalid.
#[must_use]
pub fn with_bound(declaration: &Declaration, bound: &str, timing: Option<&Bound>) -> Option<Declaration> {
    // A bound can only be analysed in its declaration. It is inserted after the opening brace, as the first bound.
    let mut rest = declaration.text_from(declaration.system.name.at);
    while !rest.starts_with('{') {
        rest = rest.get(token_length(rest).max(1)..)?;
    }
    let inside = declaration.text.len() - rest.len() + 1;
    let text = format!("{} {bound} {}", &declaration.text[..inside], &declaration.text[inside..]);
    let extended = Declaration::analyse(&declaration.path, &text, false, Lints::Ignore).ok()?;

    // Reports quote the text that the user has. So the extended text supplies only the bound, and the start of the
    // clock, which the instants in a bound can move.
    let mut system = System::clone(&declaration.system);
    let mut added = extended.system.bounds.first()?.clone();
    added.name.at = system.name.at;
    if let Some(timing) = timing {
        added.delay.clone_from(&timing.delay);
        added.skew.clone_from(&timing.skew);
    }
    system.bounds.push(added);
    system.clock_start = extended.system.clock_start;
    Some(with_system(declaration, system.with_messages()))
}
