//! Writes the induction hypothesis into a script: the claims hold in the world before the step.
//!
//! If a rule reads `basis`, the script also has the earlier world in which the command was issued, and the claims hold
//! there too. A claim without an encoding is left out. That only admits more worlds, so it cannot give a false proof.
//!
//! A *switch* is a numbered Boolean on which an assumption depends. So one script serves many questions, each of which
//! turns on other switches.

use super::claims::InductiveClaim;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::sum_laws::RestDomains;

/// A claim to assume.
struct Hypothesis<'c, 'a> {
    claim: &'c InductiveClaim<'a>,
    /// The number of its switch; `None` if it is always assumed.
    switch: Option<usize>,
}

/// Asserts that the world before the step satisfies some claims. Call it after encoding the step and the violation,
/// because the claims are instantiated with the keys that the script has named so far. It ends with the laws of sums,
/// and returns what the further laws need.
pub(super) fn assume<'c>(
    script: &mut SmtScript<'_>,
    claims: impl IntoIterator<Item = &'c InductiveClaim<'c>>,
) -> RestDomains {
    write_hypotheses(script, claims.into_iter().map(|claim| Hypothesis { claim, switch: None }).collect())
}

/// Asserts numbered claims like [`assume`], each under a new switch with its number.
pub(super) fn assume_if<'c, 'a: 'c>(
    script: &mut SmtScript<'_>,
    claims: impl IntoIterator<Item = (usize, &'c InductiveClaim<'a>)>,
) -> RestDomains {
    let mut hypotheses = Vec::new();
    for (number, claim) in claims {
        declare_switch(script, number);
        hypotheses.push(Hypothesis { claim, switch: Some(number) });
    }
    write_hypotheses(script, hypotheses)
}

fn write_hypotheses(script: &mut SmtScript<'_>, mut waiting: Vec<Hypothesis<'_, '_>>) -> RestDomains {
    let moments: &[_] = if script.worlds.has_basis { &[Moment::Before, Moment::Issued] } else { &[Moment::Before] };

    // An assumption can read further entities, so the claims that were passed over are tested again.
    while let Some(next) = waiting.iter().position(|hypothesis| can_help(hypothesis.claim, script)) {
        let Hypothesis { claim, switch } = waiting.remove(next);
        for moment in moments {
            // The claim is left out if it has a construct without an encoding, or no formula for this moment.
            let Some(formula) = script.attempt(|script| claim.assumption_at(script, *moment)).flatten() else {
                continue;
            };
            match switch {
                Some(number) => script.assert(&under_switch(number, &formula)),
                None => script.assert(&formula),
            }
        }
    }

    // The laws of sums come last, because no key may be named after them.
    script.relate_sums()
}

/// Returns false for a claim about all rows of an entity that nothing reads, since it is true if there are no such
/// rows. But a script in which just a few named keys can have rows (`is_finite`) gets every claim.
fn can_help(claim: &InductiveClaim<'_>, script: &SmtScript<'_>) -> bool {
    let Some(quantified_entity) = claim.subject() else { return true };
    script.worlds.domain.is_finite || script.worlds.is_read[quantified_entity.0]
}

/// Asserts a formula under a new switch.
pub(super) fn assert_if(script: &mut SmtScript<'_>, number: usize, formula: &str) {
    declare_switch(script, number);
    script.text += &format!("(assert {})\n", under_switch(number, formula));
}

/// Names a switch. Its only digits are the number, by which a session finds it in an unsat core.
pub(super) fn switch_name(number: usize) -> String {
    format!("a{number}")
}

pub(super) fn declare_switch(script: &mut SmtScript<'_>, number: usize) {
    script.text += &format!("(declare-const {} Bool)\n", switch_name(number));
}

/// States that a formula holds if a switch is on.
pub(super) fn under_switch(number: usize, formula: &str) -> String {
    format!("(=> {} {formula})", switch_name(number))
}
