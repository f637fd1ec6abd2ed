//! Judges the rules that the old version may have broken, such as one whose guard the new version mends.
//!
//! No induction across the migration proves such a rule. But an offline step can test the converted rows while no
//! command runs, and from there on the proof of the new version applies. The step tests all invariants of that proof:
//! the old code may also have left rows that keep the rule now, and break it after a further command.
//!
//! Online no test helps, because the old commands go on after it.

use super::RuleClaims;
use crate::migrate::claim::RuleClaim;
use crate::migrate::engine::MigrationEngine;
use crate::migrate::evidence::{ClaimEvidence, Conclusion, RefutingRun};
use crate::migrate::induction::prove_from_any_rows;
use crate::migrate::influence::Cone;
use crate::migrate::premises::converted_premise;
use crate::migrate::union::Union;
use crate::migrate::untouched::{is_untouched, old_rule};
use selvedge_engine::__private::unbounded::Proofs;
use selvedge_spec::ir::{Rule, RuleBody};
use selvedge_sql_schema::Premise;

const MAY_BE_BROKEN: &str = "the check of the old version does not establish it";

/// A proof that the new version keeps a rule in each database that passes some tests.
struct TestedProof {
    evidence: ClaimEvidence,
    tests: Vec<Premise>,
    row_limits: Option<String>,
}

impl RuleClaims<'_> {
    /// Judges the claims that nothing establishes, also if a run through old commands has refuted them: an offline step
    /// with the tests fails in such a run. Online it only finds out for which claims `--offline` is the remedy.
    pub(super) fn judge_mended(&mut self, engine: &MigrationEngine<'_>) {
        let Some(union) = engine.with_outside else { return };
        let needs_advice = |claim: &RuleClaim<'_>| self.sufficient_search(claim).is_none();
        let candidates = self.select(|claim| (union.offline || needs_advice(claim)) && may_be_mended(union, claim));
        self.check_old_version(engine, union, &candidates);

        for index in candidates {
            let claim = &mut self.all[index];
            let (Some(rule), Some(false)) = (claim.rule(), claim.is_kept_by_old_version) else { continue };
            engine.announce("induction from the stored rows", [rule.name.as_str()].into_iter());

            match tested_proof(engine, rule) {
                Ok(None) => {}
                Ok(Some(TestedProof { evidence, tests, row_limits })) if union.offline => {
                    claim.finding = Some(Conclusion::Established(evidence));
                    self.premises.add_converted(tests, row_limits);
                }
                Ok(Some(_)) => {
                    claim.needs_offline = true;
                    claim.failures.old_version =
                        Some(format!("{MAY_BE_BROKEN}, and old code runs on after before.sql"));
                }
                Err(obstacle) => claim.failures.old_version = Some(format!("{MAY_BE_BROKEN}, and {obstacle}")),
            }
        }
    }
}

/// Returns true for a rule of safety that both versions have, and whose commands or first rows differ.
fn may_be_mended(union: &Union<'_>, claim: &RuleClaim<'_>) -> bool {
    let is_at_stake =
        matches!(claim.finding, None | Some(Conclusion::Refuted { run: RefutingRun::AcrossMigration, .. }));
    let Some(rule) = claim.rule() else { return false };
    if !is_at_stake || !claim.is_unbounded_safety() || claim.is_outside() {
        return false;
    }

    let cone = Cone::of_rule(union, rule).closed();
    // No test covers a command in flight, or the rows that somebody enters by hand later.
    let reads_basis = matches!(&rule.body, RuleBody::Step(step) if step.reads_basis());
    let is_testable = !reads_basis && cone.entities().all(|entity| union.new.creates_rows(entity));
    // If the step converts what the rule depends on, a wrong `--default` should show now, and not when the step fails.
    is_testable && cone.survives_step() && old_rule(union, rule).is_some() && !is_untouched(union, rule, &claim.limits)
}

/// Returns `None` if the new version has no proof. Fails if SQL cannot express a test.
fn tested_proof(engine: &MigrationEngine<'_>, rule: &Rule) -> Result<Option<TestedProof>, String> {
    // If Z3 does not answer, the induction across the migration says so.
    let Ok((result, Proofs { invariants, row_limits, .. })) = prove_from_any_rows(engine, rule) else {
        return Ok(None);
    };
    let Some(evidence) = ClaimEvidence::of_induction(&result) else { return Ok(None) };

    let tests = invariants.into_iter().map(|it| converted_premise(engine.union, it)).collect::<Result<_, _>>()?;
    Ok(Some(TestedProof { evidence: evidence.for_tested_rows(), tests, row_limits }))
}
