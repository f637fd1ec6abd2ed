//! Chooses the few invariants that the open rules need.
//!
//! For each rule and each outcome, the solver names the assumptions that its proof uses (an unsatisfiable core). An
//! invariant among them needs a proof in turn. These questions are about any number of rows.

use crate::unbounded::fixed_rows::EntityReads;
use crate::unbounded::smt::induction::{InductiveClaim, steps_of};
use crate::unbounded::smt::session::SmtSession;
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::guesses::terms::is_aggregate;
use selvedge_spec::internal::places::ValuePlaces;
use selvedge_spec::internal::sort_by_key;
use selvedge_spec::ir::{Comparison, EntityId, Expr};
use std::collections::{BTreeMap, BTreeSet};

/// The work for one question.
const WORK: u64 = 300_000;

/// The invariants with counts or sums that one question adds. The laws for sums grow with the square of their number.
const AGGREGATES: usize = 4;

/// The most such invariants that get a question of their own first, and the most plain ones in that question.
const ALONE: (usize, usize) = (8, 24);

/// Indices of claims.
type ClaimSet = BTreeSet<usize>;

struct Selection<'s, 'a> {
    places: &'a ValuePlaces<'a>,
    /// The claims of the declaration, followed by the invariants.
    claims: &'s [InductiveClaim<'a>],
    /// The number of the former.
    own: usize,
    /// The claims that have no proof.
    failed: ClaimSet,
    /// For each claim with a proof, those that it assumes.
    uses: BTreeMap<usize, ClaimSet>,
}

/// Returns the invariants that prove some of the open rules among the claims, and removes the other open rules.
pub(super) fn select<'a>(
    session: &mut SmtSession<'_>,
    places: &'a ValuePlaces<'a>,
    claims: &mut Vec<InductiveClaim<'a>>,
    invariants: &[Expr],
) -> Result<Vec<Expr>, String> {
    let own = claims.len();
    let inferred = invariants.iter().map(|it| InductiveClaim::invariant(String::new(), it.clone()));
    let all: Vec<_> = claims.drain(..).chain(inferred).collect();
    let mut selection = Selection { places, claims: &all, own, failed: ClaimSet::new(), uses: BTreeMap::new() };
    while let Some(claim) = selection.needed().into_iter().find(|claim| !selection.uses.contains_key(claim)) {
        let mut batches = batches(invariants, &all[claim]);
        batches.iter_mut().flatten().for_each(|index| *index += own);

        if let Some(used) = selection.support(session, claim, &batches)? {
            selection.uses.insert(claim, used);
        } else {
            selection.failed.insert(claim);
            selection.uses.retain(|_, used| !used.contains(&claim));
        }
    }
    for invariant in selection.needed().range(own..).rev() {
        selection.try_without(session, *invariant)?;
    }
    claims.extend((0..own).filter(|claim| !selection.failed.contains(claim)).map(|claim| all[claim].clone()));
    Ok(selection.needed().range(own..).map(|claim| invariants[claim - own].clone()).collect())
}

/// Divides the invariants into sets for one question each about a claim, cheap ones first: none; all without counts and
/// sums; each of the likeliest others, with a few of those about its entities; and then all of those with a few others.
fn batches(invariants: &[Expr], claim: &InductiveClaim<'_>) -> Vec<Vec<usize>> {
    let is_equation = |part: &Expr| matches!(part, Expr::Compare(Comparison::Eq, ..)) && part.contains(is_aggregate);
    let asks_for_row = |part: &Expr| matches!(part, Expr::Quantified { all: false, .. });
    let (plain, mut others): (Vec<_>, Vec<_>) = (0..invariants.len())
        .partition(|it| !invariants[*it].contains(|part| is_aggregate(part) || asks_for_row(part)));
    let entities: Vec<_> = invariants.iter().map(entities_of).collect();

    // An equation about the rows in one state is mostly an accident, or follows from one about all.
    let is_conditional = |it: &Expr| matches!(it, Expr::Quantified { body, .. } if matches!(**body, Expr::Implies(..)));
    let read = claim.condition().as_ref().map(entities_of);
    sort_by_key(&mut others, |index| {
        let invariant = &invariants[*index];
        (Some(&entities[*index]) != read.as_ref(), is_conditional(invariant), !invariant.contains(is_equation))
    });

    let mut batches = vec![Vec::new(), plain.clone()];
    for other in others.iter().take(ALONE.0) {
        let near = plain.iter().filter(|it| entities[**it].is_subset(&entities[*other])).take(ALONE.1);
        batches.push(near.chain([other]).copied().collect());
    }

    let first = &others[..others.len().min(AGGREGATES)];
    for (index, chunk) in others.chunks(AGGREGATES).enumerate() {
        batches.push([plain.as_slice(), if index == 0 { &[] } else { first }, chunk].concat());
    }
    batches
}

fn entities_of(condition: &Expr) -> BTreeSet<EntityId> {
    let mut reads = EntityReads::default();
    reads.expr(condition);
    reads.0
}

impl Selection<'_, '_> {
    /// Returns the open rules that have not failed, and everything that their proofs use so far.
    fn needed(&self) -> ClaimSet {
        let is_goal = |index: &usize| self.claims[*index].rule.is_some() && !self.claims[*index].is_proved;
        let mut waiting: Vec<_> = (0..self.own).filter(is_goal).filter(|it| !self.failed.contains(it)).collect();
        let mut needed = ClaimSet::new();
        while let Some(claim) = waiting.pop() {
            if needed.insert(claim) {
                waiting.extend(self.uses.get(&claim).into_iter().flatten());
            }
        }
        needed
    }

    /// Gives up an invariant if those that were chosen after it do its work too.
    fn try_without(&mut self, session: &mut SmtSession<'_>, invariant: usize) -> Result<(), String> {
        let needed = self.needed();
        let users = needed.iter().filter(|claim| **claim != invariant && self.uses[*claim].contains(&invariant));
        let users: Vec<_> = users.copied().collect();
        let mut uses = self.uses.clone();
        self.failed.insert(invariant);
        for user in users {
            match self.support(session, user, &[Vec::new()])? {
                Some(used) if used.is_subset(&needed) => uses.insert(user, used),
                _ => {
                    self.failed.remove(&invariant);
                    return Ok(());
                }
            };
        }
        self.uses = uses;
        Ok(())
    }

    /// Returns the claims with which every step keeps a claim; `None` if no batch has enough.
    fn support(
        &self,
        session: &mut SmtSession<'_>,
        index: usize,
        batches: &[Vec<usize>],
    ) -> Result<Option<ClaimSet>, String> {
        let claim = &self.claims[index];
        let mut used = ClaimSet::new();
        if claim.is_proved {
            return Ok(Some(used));
        }
        // These cost the user no further line.
        let mut free: ClaimSet = (0..self.own).chain(self.needed()).filter(|it| !self.failed.contains(it)).collect();
        let world = SmtScript::untyped(self.places, None);
        'steps: for step in steps_of(self.places.system) {
            let Some(script) = claim.broken_by(world.clone(), step) else { continue };
            if script.unsupported.is_some() || session.is_exhausted() {
                return Ok(None);
            }
            for (number, batch) in batches.iter().enumerate() {
                let extra: Vec<_> =
                    batch.iter().copied().filter(|it| !free.contains(it) && !self.failed.contains(it)).collect();
                if number > 0 && extra.is_empty() || session.is_exhausted() {
                    continue;
                }
                let text = self.with_assumptions(script.clone(), &free.iter().chain(&extra).copied().collect());
                if let Some(core) = session.with(&text, |session| smallest_core(session, &free, extra))? {
                    free.extend(&core);
                    used.extend(core);
                    continue 'steps;
                }
            }
            return Ok(None);
        }
        Ok(Some(used))
    }

    /// Completes a question in which `a7` stands for "claim 7 is assumed".
    fn with_assumptions(&self, mut script: SmtScript<'_>, assumed: &ClaimSet) -> String {
        for index in assumed {
            script.text += &format!("(declare-const a{index} Bool)\n");
            if let Some(formula) = script.attempt(|script| self.claims[*index].assumption(script)).flatten() {
                script.assert(&format!("(=> a{index} {formula})"));
            }
        }
        script.relate_sums();
        script.text
    }
}

/// Returns the claims that a proof uses, with no `extra` one that it can do without; `None` if there is no proof.
fn smallest_core(
    session: &mut SmtSession<'_>,
    free: &ClaimSet,
    mut extra: Vec<usize>,
) -> Result<Option<ClaimSet>, String> {
    let mut core_with = |extra: &[usize]| {
        let literals: Vec<_> = free.iter().chain(extra).map(|index| format!("a{index}")).collect();
        let is_proof = session.check(&literals, WORK)? == Some(false);
        is_proof.then(|| session.core().map(ClaimSet::from_iter)).transpose()
    };
    let Some(mut core) = core_with(&extra)? else { return Ok(None) };
    extra.retain(|claim| core.contains(claim));
    // Later invariants are the less natural ones, so they go first.
    for claim in extra.clone().into_iter().rev() {
        let fewer: Vec<_> = extra.iter().copied().filter(|other| *other != claim).collect();
        if fewer.len() < extra.len()
            && let Some(smaller) = core_with(&fewer)?
        {
            core = smaller;
            extra.retain(|claim| core.contains(claim));
        }
    }
    Ok(Some(core))
}
