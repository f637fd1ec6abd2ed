//! Shows that one step cannot break one claim, by asking the solver in several ways.
//!
//! A *claim* is a rule or an auxiliary invariant, and all claims hold before the step. Each try assumes some of them
//! and some laws, so `unsat` for any try is a proof; `unknown` is none. The cheap tries come first, because a needless
//! assumption can make Z3 give up.

use super::assumptions::assume;
use super::claims::{InductiveClaim, assume_invariants_after};
use super::solver::{SmtSolver, SolverError, Tactic};
use selvedge_smt::encoding::products::{drop_laws_of_products, has_products};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::sum_laws::RestDomains;
use selvedge_smt::encoding::sums::{RowLimits, limit_rows};

/// A question that the solver has answered with `unsat`.
pub(super) struct Refutation {
    script: String,
    tactic: Tactic,
    /// The numbers of rows up to which the assumptions of the script are true.
    row_limits: RowLimits,
}

/// The evidence that every step keeps a claim.
#[derive(Default)]
pub(super) struct ClaimProof {
    /// The questions, for a certificate.
    pub(super) text: String,
    pub(super) row_limits: RowLimits,
}

impl ClaimProof {
    pub(super) fn add(&mut self, refutation: Refutation, title: &str) {
        self.text += &refutation.tactic.certificate(&refutation.script, title);
        for (entity, rows) in refutation.row_limits {
            limit_rows(&mut self.row_limits, entity, rows);
        }
    }
}

/// The claims that a question assumes before the step.
#[derive(Clone, Copy)]
enum Assumed {
    /// The claim to prove, and those that neither count, add nor ask for rows.
    CheapClaims,
    AllClaims,
}

/// The *laws* that a question has. They are axioms about counts and sums over rows.
#[derive(Clone, Copy, PartialEq)]
enum Laws {
    Basic,
    /// Also those that few proofs need.
    Further,
}

/// The assumption that a question makes about the size of sums.
#[derive(Clone, Copy, PartialEq)]
enum Sums {
    MayOverflow,
    /// No sum overflows. That holds up to a number of rows, which the proof reports.
    Exact,
}

/// The questions that follow if the cheap claims with the basic laws give no proof, in their order.
const LATER_TRIES: [(Assumed, Laws, Sums); 7] = [
    (Assumed::AllClaims, Laws::Basic, Sums::MayOverflow),
    (Assumed::CheapClaims, Laws::Basic, Sums::Exact),
    (Assumed::AllClaims, Laws::Basic, Sums::Exact),
    (Assumed::CheapClaims, Laws::Further, Sums::MayOverflow),
    (Assumed::AllClaims, Laws::Further, Sums::MayOverflow),
    (Assumed::CheapClaims, Laws::Further, Sums::Exact),
    (Assumed::AllClaims, Laws::Further, Sums::Exact),
];

/// Refutes a script that says that a step breaks `all[index]`; `None` if no try succeeds.
pub(super) fn refute(
    solver: &mut SmtSolver<'_>,
    broken: &SmtScript<'_>,
    all: &[InductiveClaim<'_>],
    index: usize,
) -> Result<Option<Refutation>, SolverError> {
    let mut tries = Tries { solver, asked: Vec::new() };

    let cheap_claims = all.iter().enumerate().filter(|(other, claim)| *other == index || !claim.is_costly());
    let mut with_cheap_claims = broken.clone();
    let cheap_domains = assume(&mut with_cheap_claims, cheap_claims.map(|(_, claim)| claim));
    if let Some(refutation) = tries.ask(&with_cheap_claims, Tactic::Triggers)? {
        return Ok(Some(refutation));
    }

    let mut with_all_claims = broken.clone();
    let all_domains = assume(&mut with_all_claims, all);

    let may_assume_exact_sums = has_all_claims_about_types(broken, all);
    for (assumed, laws, sums) in LATER_TRIES {
        if sums == Sums::Exact && !may_assume_exact_sums {
            continue;
        }
        let (script, domains) = match assumed {
            Assumed::CheapClaims => (with_cheap_claims.clone(), &cheap_domains),
            Assumed::AllClaims => (with_all_claims.clone(), &all_domains),
        };
        if let Some(refutation) = tries.ask_with_laws(script, domains, laws, sums)? {
            return Ok(Some(refutation));
        }
    }

    // So far, Z3 has instantiated quantifiers only with terms that occur. Now it may use the values of its models too,
    // and its own arithmetic for products.
    drop_laws_of_products(&mut with_all_claims.text);
    if let Some(refutation) = tries.ask(&with_all_claims, Tactic::Models)? {
        return Ok(Some(refutation));
    }
    if !has_products(&with_cheap_claims.text) {
        return Ok(None);
    }

    // Take the invariant `heat + dose * shots <= 100`, and the rule `heat <= 100`. Z3 hardly finds that the invariant
    // before the step leaves room for one more dose. But it sees that the invariant after the step implies the rule.
    if all[index].is_rule() {
        assume_invariants_after(&mut with_cheap_claims, all);
    }
    tries.ask(&with_cheap_claims, Tactic::Products)
}

/// Returns true if each entity still has its claim that the values of its rows lie within their types.
///
/// The number of rows up to which sums are exact follows from the types of the summands. So a proof may assume exact
/// sums only if none of these claims has been dropped.
fn has_all_claims_about_types(script: &SmtScript<'_>, all: &[InductiveClaim<'_>]) -> bool {
    // `named` has one list of keys for each entity.
    let entity_count = script.worlds.domain.named.len();
    all.iter().filter(|claim| claim.is_about_types()).count() == entity_count
}

/// The tries for one step.
struct Tries<'s, 'a> {
    solver: &'s mut SmtSolver<'a>,
    /// The questions so far. Two tries can have the same script, for example if no claim is costly.
    asked: Vec<(Tactic, String)>,
}

impl Tries<'_, '_> {
    fn ask(&mut self, script: &SmtScript<'_>, tactic: Tactic) -> Result<Option<Refutation>, SolverError> {
        let question = (tactic, script.text.as_str().to_owned());
        if self.asked.contains(&question) {
            return Ok(None);
        }
        if !self.solver.refutes(script.text.as_str(), tactic)? {
            self.asked.push(question);
            return Ok(None);
        }

        let (tactic, script) = question;
        Ok(Some(Refutation { script, tactic, row_limits: RowLimits::new() }))
    }

    fn ask_with_laws(
        &mut self,
        mut script: SmtScript<'_>,
        domains: &RestDomains,
        laws: Laws,
        sums: Sums,
    ) -> Result<Option<Refutation>, SolverError> {
        if laws == Laws::Further {
            script.relate_sums_further(domains);
        }
        let row_limits = match sums {
            Sums::MayOverflow => RowLimits::new(),
            Sums::Exact => script.assume_exact_sums(),
        };

        let refutation = self.ask(&script, Tactic::Triggers)?;
        Ok(refutation.map(|refutation| Refutation { row_limits, ..refutation }))
    }
}
