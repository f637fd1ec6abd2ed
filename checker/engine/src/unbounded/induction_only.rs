//! Induction without the searches, for callers that search in their own way.

use super::{UnboundedCheck, with_check};
use crate::declaration::Declaration;
use crate::options::Options;
use crate::rules::RuleId;
use crate::subject::{Interpreted, Opaque};
use std::sync::Arc;

/// The result of an induction for one rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Induction {
    /// The rule holds for every value and any number of rows.
    Proved,
    /// The rule is not proved. It may still hold.
    Failed {
        /// The obstacle, if the rule is of a kind that induction can prove.
        reason: String,
        /// The integers of a step that breaks the rule, from a world that may be unreachable.
        numbers: Vec<i64>,
    },
}

/// Tries to prove each declared rule by induction, from the first worlds of the bound that the options name. It infers
/// the invariants that the rules need.
///
/// # Errors
/// If the solver is missing or fails, or a limit ends the work. Nothing is proved then.
pub fn prove_by_induction(declaration: &Declaration, options: &Options) -> Result<Vec<Induction>, String> {
    let interpreter =
        |system: &Arc<_>, commands: &[_]| Ok(Opaque::new(Interpreted::new(Arc::clone(system), commands.into())));
    with_check(declaration, options, &interpreter, results).unwrap_or_else(|refusal| {
        let failed = Induction::Failed { reason: refusal.message, numbers: Vec::new() };
        Ok(vec![failed; declaration.system.rules.len()])
    })
}

fn results(mut check: UnboundedCheck<'_>) -> Result<Vec<Induction>, String> {
    check.has_report = false;
    let hints = check.prove_alone()?;
    let result = |rule: usize| {
        let evidence = &check.evidence[RuleId::declared(rule).0];
        if evidence.is_proof() {
            return Induction::Proved;
        }
        let numbers = hints.iter().filter(|(of, _)| *of == rule).flat_map(|(_, numbers)| numbers);
        let numbers = numbers.filter_map(|number| i64::try_from(*number).ok()).collect();
        Induction::Failed { reason: evidence.describe(), numbers }
    };
    Ok((0..check.places.system.rules.len()).map(result).collect())
}
