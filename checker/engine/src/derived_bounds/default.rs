//! The bound for tools that cannot work without one, such as the explorer, if the user has declared none.

use super::exhaustive::is_about_any_row;
use super::{DerivedBound, MAX_SMALL_ROWS, small_bound};
use crate::declaration::Declaration;
use crate::evidence::{Evidence, Purpose, interpreter, with_evidence};
use crate::options::Options;
use selvedge_spec::interpret::command_count;
use selvedge_spec::ir::{RuleKind, System};

/// The maximum number of commands of a bound with several rows. In the explorer, a person chooses among them.
const MAX_COMMANDS: u128 = 200;

/// Adds a small bound to a declaration that has none, and returns it with the text of that bound. Returns `None` if it
/// has a bound, or if none can be derived.
#[must_use]
pub fn with_derived_bound(declaration: &Declaration) -> Option<(Declaration, String)> {
    if !declaration.lowered.bounds.is_empty() {
        return None;
    }

    let options = Options::default();
    let chosen = with_evidence(declaration, &options, &interpreter, Purpose::Inspection, |evidence| choose(evidence));
    // If no check of the declaration can begin, there is no bound to derive either.
    let Ok(Some(derived)) = chosen else { return None };

    let text = derived.text();
    Some((derived.declaration, text))
}

/// Chooses the bound with the most rows that has few enough commands, or else that with one row.
fn choose(evidence: &Evidence<'_>) -> Option<DerivedBound> {
    let max_rows = if needs_several_rows(evidence.setting.declared_system) { MAX_SMALL_ROWS } else { 1 };
    (2..=max_rows)
        .rev()
        .filter_map(|rows| small_bound(evidence, rows))
        .find(|derived| command_count(&derived.declaration.lowered, derived.bound()) <= MAX_COMMANDS)
        .or_else(|| small_bound(evidence, 1))
}

fn needs_several_rows(system: &System) -> bool {
    let mut safety_rules = system.rules.iter().filter(|rule| matches!(rule.kind, RuleKind::Always | RuleKind::Never));
    system.relates_rows() || safety_rules.any(|rule| !is_about_any_row(system, rule))
}
