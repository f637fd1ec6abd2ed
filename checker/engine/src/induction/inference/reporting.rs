//! Writes proved invariants into the report, as rules that a user can copy into the declaration.
//!
//! They are inferred, or come from the *proof file*, which keeps the user's lemmas and the invariants of earlier checks.

use crate::induction::Prover;
use crate::induction::claims::InductiveClaim;
use selvedge_spec::internal::compute;
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Arithmetic, Expr, Literal, System};
use selvedge_spec::print::Printer;

impl<'a> Prover<'_, 'a> {
    /// Records the proofs of those claims that come from the proof file.
    pub(in crate::induction) fn report_kept(&mut self, proved: &[InductiveClaim<'a>]) {
        for claim in proved {
            if let Some(kept) = self.evidence.kept.invariants.iter_mut().find(|kept| kept.name == claim.name) {
                kept.is_proved = true;
                if !kept.is_lemma {
                    self.report_invariant(claim);
                }
            }
        }
    }

    /// Adds an invariant to the report, to the certificate, and to those that the proof file may keep.
    pub(super) fn report_invariant(&mut self, claim: &InductiveClaim<'a>) {
        let system = self.setting.system_with_logs;
        let Some(condition) = claim.condition() else { return };
        let text = Printer::new(system).expr(&with_written_limits(&folded(system, &condition)));

        // A declaration cannot speak of the messages that have been emitted.
        let reads_messages = claim.entities().into_iter().flatten().any(|entity| system.is_hidden(entity));
        let rule = format!("{}always {}: {text};", if reads_messages { "// " } else { "" }, claim.name);
        if self.setting.options.unbounded.certificate {
            self.evidence.report.certificate += &format!("; {rule}\n");
        }
        self.evidence.report.invariants.push(rule);
        self.evidence.kept.inferred.push(text);
    }
}

/// Replaces each comparison of two constants by `true` or `false`, because a declaration must not contain one.
fn folded(system: &System, condition: &Expr) -> Expr {
    let varies =
        |part: &Expr| !matches!(part, Expr::Compare(..) | Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Literal(_));
    if matches!(condition, Expr::Compare(..))
        && !condition.contains(varies)
        && let Ok(value) = Scope::world(system, &World::empty(system)).holds(condition)
    {
        return if value { Expr::All(Vec::new()) } else { Expr::Any(Vec::new()) };
    }
    condition.map_children(|child, _| folded(system, child))
}

/// Makes the printer write the `max(divisor, 1)` of each division, since a guess may lack the guard that keeps its divisor
/// positive. The printer hides one such `max`: it writes `x / max(d, 1)` as `x / d`. So this adds a second one.
fn with_written_limits(expr: &Expr) -> Expr {
    match expr.map_children(|child, _| with_written_limits(child)) {
        Expr::Arithmetic(operation @ (Arithmetic::Div | Arithmetic::Rem), dividend, divisor)
            if matches!(*divisor, Expr::Arithmetic(Arithmetic::Max, ..)) =>
        {
            compute(operation, *dividend, compute(Arithmetic::Max, *divisor, Expr::Literal(Literal::Int(1))))
        }
        other => other,
    }
}
