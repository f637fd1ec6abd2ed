//! Writes the induction hypothesis into a script: the claims hold in the world before the step.
//!
//! If a rule reads `basis`, the script also has the earlier world in which the command was issued, and the claims hold
//! there too. A claim without an encoding is left out. That only admits more worlds, so it cannot give a false proof.

use super::claims::InductiveClaim;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::script::SmtScript;

/// Asserts that the world before the step satisfies some claims. Call it after encoding the step and the violation,
/// because the claims are instantiated with the keys that the script has named so far.
pub(super) fn assume<'c>(script: &mut SmtScript<'_>, claims: impl IntoIterator<Item = &'c InductiveClaim<'c>>) {
    assume_if(script, claims.into_iter().map(|claim| (None, claim)).collect());
}

/// Asserts claims like [`assume`], but lets a question switch the numbered ones on and off: a claim with the number 7
/// is assumed only if the new Boolean `a7` is true.
pub(super) fn assume_if(script: &mut SmtScript<'_>, mut claims: Vec<(Option<usize>, &InductiveClaim<'_>)>) {
    let moments: &[_] = if script.has_basis { &[Moment::Before, Moment::Issued] } else { &[Moment::Before] };
    for number in claims.iter().filter_map(|(number, _)| *number) {
        script.text += &format!("(declare-const a{number} Bool)\n");
    }

    // A claim about all rows of an entity (its `subject`) that nothing reads cannot help: it is true if that entity has
    // no rows. Only a script in which just a few named keys can have rows (`is_finite`) gets every claim.
    let matters = |script: &SmtScript<'_>, claim: &InductiveClaim<'_>| {
        script.is_finite || claim.subject().is_none_or(|entity| script.is_read[entity.0])
    };
    // An assumption can read further entities, so the claims that were passed over are tested again.
    while let Some(next) = claims.iter().position(|(_, claim)| matters(script, claim)) {
        let (number, claim) = claims.remove(next);
        for moment in moments {
            let Some(formula) = script.attempt(|script| claim.assumption_at(script, *moment)).flatten() else {
                continue;
            };
            match number {
                Some(number) => script.assert(&format!("(=> a{number} {formula})")),
                None => script.assert(&formula),
            }
        }
    }
    script.relate_sums();
}

/// Asserts a formula that a question can switch on and off by its number, like a numbered claim of [`assume_if`].
pub(super) fn assert_if(script: &mut SmtScript<'_>, number: usize, formula: &str) {
    script.text += &format!("(declare-const a{number} Bool)\n(assert (=> a{number} {formula}))\n");
}
