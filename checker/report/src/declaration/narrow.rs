//! A declaration on a target whose `usize` has 32 bits.

use super::Declaration;
use selvedge_spec::ir::{Command, Expr, Outcome, Rule, RuleKind, System};
use selvedge_spec::print::Printer;
use std::sync::Arc;

/// The second reading of a declaration.
#[derive(Debug)]
pub(super) struct NarrowReading {
    /// The system with 64 bits. A declaration that is derived from it has another.
    wide: Arc<System>,
    narrow: Declaration,
}

impl NarrowReading {
    /// Returns `None` if a check with 64 bits covers it. That is so if it has only rules of safety, and differs only in
    /// the range of the type: the analysis has shown that no step leaves this range, so each of its runs is one with 64 bits.
    pub(super) fn new(wide: &Declaration, narrow: Declaration) -> Option<Self> {
        let [first, second] = [&wide.system, &narrow.system];
        let is_covered = first.rules.iter().zip(&second.rules).all(|(first, second)| {
            matches!(first.kind, RuleKind::Always | RuleKind::Never)
                && claim(&wide.system, first) == claim(&narrow.system, second)
        }) && outcomes(first)
            .zip(outcomes(second))
            .all(|(first, second)| have_one_meaning(first, second))
            && first.commands.iter().zip(&second.commands).all(|(first, second)| deadline(first) == deadline(second));
        if is_covered { None } else { Some(Self { wide: wide.system.clone(), narrow }) }
    }
}

/// Returns the text of the claim of a rule, in which `usize::MAX` is a number.
fn claim(system: &System, rule: &Rule) -> String {
    Printer::new(system).rule(&rule.body)
}

fn have_one_meaning(first: &Outcome, second: &Outcome) -> bool {
    let have_one_target = first.also.iter().zip(&second.also).all(|(first, second)| first.target == second.target);
    first.guard == second.guard && first.sources().eq(second.sources()) && have_one_target
}

fn deadline(command: &Command) -> Option<[&Expr; 2]> {
    command.due.as_ref().map(|due| [&due.instant, &due.condition])
}

fn outcomes(system: &System) -> impl Iterator<Item = &Outcome> {
    system.commands.iter().flat_map(|command| &command.outcomes)
}

/// Returns the reading of a declaration where a `usize` has 32 bits, if a check with 64 bits does not cover it.
#[must_use]
pub fn on_32_bits(declaration: &Declaration) -> Option<Declaration> {
    let reading = declaration.narrow.as_ref().filter(|reading| Arc::ptr_eq(&reading.wide, &declaration.system))?;
    Some(Declaration { proof_text: declaration.proof_text.clone(), ..reading.narrow.clone() })
}
