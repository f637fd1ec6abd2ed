//! Asks the solver whether a step keeps a claim, and which assumptions that takes.
//!
//! For example, does `Ship` keep the claim "shipped orders are paid"? The solver seeks a world in which it does not,
//! and finds a packed order that is unpaid. The guess "packed orders are paid" is false there, so it excludes that
//! world. Once it is assumed, the solver finds no world, which is the proof. The *core* is the assumptions that it
//! used.
//!
//! Claims and guesses are both indices into [`Selection::claims`].

use super::pool::ClaimSet;
use super::selection::Selection;
use crate::induction::assumptions::assume_if;
use crate::induction::claims::StepId;
use crate::induction::session::SmtSession;
use crate::induction::solver::{SolverAnswer, SolverError};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::sum_laws::RestDomains;
use selvedge_spec::places::PlaceId;
use std::collections::BTreeSet;

/// The work that Z3 may spend on one question, in its own units.
pub(super) const WORK: u64 = 300_000;

/// The question whether a step keeps a claim.
pub(super) struct Question<'a> {
    pub(super) claim: usize,
    pub(super) step: StepId,
    /// Asks for the step among any number of rows.
    pub(super) script: SmtScript<'a>,
    /// The parts of rows, such as fields, on which the answer depends.
    pub(super) read: BTreeSet<PlaceId>,
    /// The accepted claims that are always assumed: the cheap ones, and `claim` itself.
    pub(super) always_assumed: Vec<usize>,
    /// The other accepted claims. One joins `guesses` when it excludes a world.
    pub(super) accepted_costly: Vec<usize>,
    /// The claims that have excluded a world. The list only grows.
    pub(super) guesses: Vec<RankedGuess>,
}

/// A claim that excludes a world. The best one sorts first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RankedGuess {
    pub(super) rank: usize,
    pub(super) claim: usize,
}

/// The axioms about counts and sums over rows that a question may use.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum SumLaws {
    Basic,
    /// Also those that few proofs need (`relate_sums_further`), if the basic ones give no proof.
    All,
}

impl Question<'_> {
    /// Lists the claims of the guesses that pass a test, the lowest rank first.
    pub(super) fn guesses_by_rank(&self, is_wanted: impl Fn(usize) -> bool) -> Vec<usize> {
        let sorted = BTreeSet::from_iter(&self.guesses);
        sorted.into_iter().map(|guess| guess.claim).filter(|claim| is_wanted(*claim)).collect()
    }

    /// Lists all guesses, the best first.
    pub(super) fn all_guesses(&self) -> Vec<usize> {
        self.guesses_by_rank(|_| true)
    }
}

impl Selection<'_, '_> {
    /// Tries to prove a question with some guesses. Returns the claims that the proof uses, with as few and as early
    /// guesses as possible.
    pub(super) fn prove_with_guesses(
        &self,
        session: &mut SmtSession<'_>,
        question: &Question<'_>,
        guesses: &[usize],
        laws: SumLaws,
    ) -> Result<Option<ClaimSet>, SolverError> {
        self.core(session, &question.script, &question.always_assumed, guesses, laws)
    }

    /// Tries to refute a script with the `assumed` claims and the basic laws. Returns the claims that the proof uses.
    pub(super) fn prove_without_guesses(
        &self,
        session: &mut SmtSession<'_>,
        script: &SmtScript<'_>,
        assumed: &[usize],
    ) -> Result<Option<ClaimSet>, SolverError> {
        self.core(session, script, assumed, &[], SumLaws::Basic)
    }

    /// Asks about any number of rows, and returns the [best core](best_core).
    fn core(
        &self,
        session: &mut SmtSession<'_>,
        script: &SmtScript<'_>,
        always_assumed: &[usize],
        guesses: &[usize],
        laws: SumLaws,
    ) -> Result<Option<ClaimSet>, SolverError> {
        let mut script = script.clone();
        let domains = self.assume(&mut script, &[always_assumed, guesses].concat());
        script.assume_exact_sums();

        // A script appends to its text. So once that is taken, the text has only the further laws, which `session.add`
        // sends if they are needed.
        let with_basic_laws = script.text.take();
        script.relate_sums_further(&domains);
        let has_further_laws = laws == SumLaws::All && !script.text.as_str().is_empty();

        session.with(&with_basic_laws, |session| {
            let core = best_core(session, always_assumed, guesses)?;
            if core.is_some() || !has_further_laws {
                return Ok(core);
            }
            session.add(&mut script)?;
            best_core(session, always_assumed, guesses)
        })
    }

    /// Writes claims into a script. Each counts only in the checks that list its index.
    pub(super) fn assume(&self, script: &mut SmtScript<'_>, claims: &[usize]) -> RestDomains {
        assume_if(script, claims.iter().map(|index| (*index, &self.claims[*index])))
    }
}

/// Returns the claims that a proof uses; `None` if there is no proof. It uses a guess only if the earlier ones
/// are not enough.
///
/// Say the guesses are 1, 2, 3 and 4, and the first core has 1 and 3. The next question has only 1 and 2. If it gives no
/// proof, 3 is required, and the last question has 3 without 1.
pub(super) fn best_core(
    session: &mut SmtSession<'_>,
    always_assumed: &[usize],
    guesses: &[usize],
) -> Result<Option<ClaimSet>, SolverError> {
    let Some(mut core) = any_core(session, &[always_assumed, guesses].concat())? else { return Ok(None) };

    let mut required = always_assumed.to_vec();
    let mut undecided = guesses;
    while let Some(worst) = undecided.iter().rposition(|guess| core.contains(guess)) {
        let better_guesses = &undecided[..worst];
        match any_core(session, &[&required, better_guesses].concat())? {
            Some(better) => core = better,
            None => required.push(undecided[worst]),
        }
        undecided = better_guesses;
    }
    Ok(Some(core))
}

/// Returns those of some claims that the solver's proof happens to use; `None` if there is no proof.
fn any_core(session: &mut SmtSession<'_>, claims: &[usize]) -> Result<Option<ClaimSet>, SolverError> {
    match session.check_numbered(claims, WORK)? {
        SolverAnswer::Unsat => Ok(Some(session.core()?.into_iter().collect())),
        SolverAnswer::Sat | SolverAnswer::Unknown => Ok(None),
    }
}
