//! Writes proved invariants into the report, as rules that a user can copy into the declaration.
//!
//! They are inferred, or come from the *proof file*, which keeps the user's lemmas and the invariants of earlier checks.

use crate::evidence::Evidence;
use crate::induction::claims::InductiveClaim;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, System};
use selvedge_spec::print::Printer;

/// Records the proofs of those claims that come from the proof file.
pub(in crate::induction) fn report_kept(evidence: &mut Evidence<'_>, proved: &[InductiveClaim<'_>]) {
    for claim in proved {
        if let Some(kept) = evidence.kept.invariants.iter_mut().find(|kept| kept.name == claim.name) {
            kept.is_proved = true;
            if !kept.is_lemma {
                report_invariant(evidence, claim);
            }
        }
    }
}

/// Adds an invariant to the report, to the certificate, and to those that the proof file may keep. A claim about
/// types, facts or steps has no condition to write, and is left out.
pub(super) fn report_invariant(evidence: &mut Evidence<'_>, claim: &InductiveClaim<'_>) {
    let system = evidence.setting.system_with_logs;
    let Some(condition) = claim.condition() else { return };
    let condition = without_constant_comparisons(system, &condition);
    let text = Printer::new(system).with_least_divisors().expr(&condition);

    // Hidden entities log the emitted messages. A declaration cannot speak of them, so such a rule is a comment.
    let read_entities = claim.entities().unwrap_or_default();
    let reads_messages = read_entities.into_iter().any(|entity| system.is_hidden(entity));
    let rule = format!("{}always {}: {text};", if reads_messages { "// " } else { "" }, claim.name);
    if evidence.setting.options.unbounded.certificate {
        evidence.ledger.certificate += &format!("; {rule}\n");
    }
    evidence.ledger.attempt_mut().invariants.push(rule);
    evidence.kept.inferred.push(text);
}

/// Replaces each comparison of two constants by `true` or `false`, because a declaration must not contain one.
fn without_constant_comparisons(system: &System, condition: &Expr) -> Expr {
    let varies =
        |part: &Expr| !matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_));
    if matches!(condition, Expr::Compare(..))
        && !condition.contains(varies)
        && let Ok(value) = Scope::world(system, &World::empty(system)).holds(condition)
    {
        // The empty conjunction is `true`, and the empty disjunction `false`.
        return if value { Expr::ALWAYS } else { Expr::NEVER };
    }
    condition.map_children(|child, _| without_constant_comparisons(system, child))
}
