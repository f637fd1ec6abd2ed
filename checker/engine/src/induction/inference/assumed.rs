//! The invariants that a migration assumes of the stored rows, and therefore has to test.
//!
//! A proof of a migration starts from the rows in a database, so the invariants that it uses must hold there. Here
//! the caller says which invariants count as costly, and the proofs do without those where they can.
//!
//! [`needed_invariants`] shortens the list of invariants for proofs that exist. [`prove_guesses`] finds all invariants of
//! a declaration that it can, without any goal.

use super::ROUND_WORK;
use super::candidates::Candidates;
use super::screening::screen;
use super::selection::Selection;
use crate::evidence::Evidence;
use crate::induction::Prover;
use crate::induction::claims::{InductiveClaim, claims_of};
use crate::induction::proof::Houdini;
use crate::induction::session::SmtSession;
use crate::induction::solver::{SmtSolver, SolverError};
use crate::rules::RuleId;
use selvedge_smt::guesses::candidates::Breadth;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::ir::Expr;

/// The maximum number of candidates that are screened, that is, tested by the solver in small worlds before the proof.
const MAX_CANDIDATES: usize = 1_500;

/// Returns invariants from which the proved goals follow, with as few costly ones as the solver finds.
pub(crate) fn needed_invariants<'a>(
    evidence: &mut Evidence<'a>,
    prover: &Prover<'a>,
    is_costly: &dyn Fn(&Expr) -> bool,
) -> Vec<Expr> {
    let all = prover.induction().map(|state| conditions_of(&state.proved)).unwrap_or_default();
    // If none can be spared, or a limit ends the attempt, the proofs stand with all invariants that were proved.
    fewer_invariants(evidence, &all, is_costly).ok().flatten().unwrap_or(all)
}

/// Proves the proved goals again, with few of the costly `invariants`. Returns the invariants of the new proof; `None` if
/// that fails, or no invariant is costly.
fn fewer_invariants(
    evidence: &mut Evidence<'_>,
    invariants: &[Expr],
    is_costly: &dyn Fn(&Expr) -> bool,
) -> Result<Option<Vec<Expr>>, SolverError> {
    let (costly, free): (Vec<_>, Vec<_>) = invariants.iter().cloned().partition(is_costly);
    if costly.is_empty() {
        return Ok(None);
    }

    let claims = claims_to_prove_again(evidence, free);
    // The goals and the types must be proved. The facts and the free invariants are proved only if these need them.
    let is_required = |index: &usize| claims[*index].is_rule() || claims[*index].is_about_types();
    let required: Vec<_> = (0..claims.len()).filter(is_required).collect();

    // A selection takes a candidate only if a proof needs it. So the costly invariants are its only candidates.
    let setting = evidence.setting;
    let mut session = SmtSession::start(setting.options, setting.started, ROUND_WORK)?;
    let flow = ValueFlow::new(setting.places);
    let mut selection = Selection::new(claims, Candidates::only(&flow, costly));
    let Some(needed) = selection.prove(evidence, &mut session, &required)? else { return Ok(None) };

    // The selection only suggests claims. They count if the induction proves every one of them.
    let suggested = needed.iter().map(|index| selection.claims[*index].clone()).collect();
    let mut solver = SmtSolver::start(setting.options, setting.started)?;
    let proved = Houdini::new(evidence, &mut solver).prove_all(suggested)?.proved;
    Ok(if proved.len() == needed.len() { Some(conditions_of(&proved)) } else { None })
}

/// Lists the proved goals, the types and the facts, and then the `free` invariants, which are not costly. All count as
/// unproved, since their proofs may have used a costly invariant.
fn claims_to_prove_again<'a>(evidence: &Evidence<'a>, free: Vec<Expr>) -> Vec<InductiveClaim<'a>> {
    let mut claims = claims_of(evidence);
    claims.retain(|claim| match claim.rule() {
        Some(rule) => claim.is_proved && evidence.ledger[RuleId::declared(rule)].is_selected,
        // A proved invariant comes back among the free or the costly ones. That leaves the types and the facts.
        None => claim.condition().is_none(),
    });
    claims.iter_mut().for_each(|claim| claim.is_proved = false);

    let of_goals = conditions_of(&claims);
    claims.extend(free.into_iter().filter(|it| !of_goals.contains(it)).map(InductiveClaim::guess));
    claims
}

/// Returns each wanted rule and guess that is an invariant, whether or not a rule needs it. The runs should have begun,
/// because their rows refute most guesses cheaply.
pub(crate) fn prove_guesses(
    evidence: &mut Evidence<'_>,
    is_wanted: &dyn Fn(&Expr) -> bool,
) -> Result<Vec<Expr>, String> {
    proved_guesses(evidence, is_wanted).map_err(|error| error.to_string())
}

fn proved_guesses(evidence: &mut Evidence<'_>, is_wanted: &dyn Fn(&Expr) -> bool) -> Result<Vec<Expr>, SolverError> {
    let setting = evidence.setting;
    let mut solver = SmtSolver::start(setting.options, setting.started)?;
    let mut session = SmtSession::start(setting.options, setting.started, ROUND_WORK)?;

    let mut candidates = Candidates::new(evidence, &ValueFlow::new(setting.places), Breadth::Plain).all();
    candidates.retain(|candidate| is_wanted(&candidate.invariant(setting.system_with_logs)));
    // Those with a premise go last, so they are the first to be cut off.
    candidates.sort_by_key(|candidate| candidate.rows.as_ref().is_some_and(|rows| rows.premise.is_some()));
    candidates.truncate(MAX_CANDIDATES);

    let mut claims = claims_of(evidence);
    claims.retain(|claim| claim.condition().is_none_or(|condition| is_wanted(&condition)));
    let survivors = screen(setting, &mut session, claims, &candidates)?;
    Ok(conditions_of(&Houdini::new(evidence, &mut solver).prove_all(survivors)?.proved))
}

/// Lists the conditions that some claims state of every world, each once.
fn conditions_of(claims: &[InductiveClaim<'_>]) -> Vec<Expr> {
    let mut conditions = Vec::new();
    for condition in claims.iter().filter_map(InductiveClaim::condition) {
        if !conditions.contains(&condition) {
            conditions.push(condition);
        }
    }
    conditions
}
