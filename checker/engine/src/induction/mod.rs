//! Proves rules with an SMT solver, safety by induction and liveness by ranks, and asks it for paths.
//!
//! Take `always covered: all a in Account: a.balance >= 0`. For each outcome that changes an account, the solver is asked
//! for a world that satisfies the rule, and a step from it that breaks the rule. If there is none, the rule is proved. If
//! there is one, its world may be unreachable, and the inference seeks an invariant that excludes it.
//!
//! | modules | job |
//! |---|---|
//! | `strategy` | carries out the tasks that the plan gives |
//! | `stages` | runs the induction over all claims, or postpones a part of it |
//! | `claims`, `assumptions`, `proof`, `refutation` | the statements of an induction, and their proof |
//! | `inference` | finds the invariants that a rule needs |
//! | `explanations`, `counterexample` | show the step at which an induction fails |
//! | `ranks` | decides the rules `P leads to Q` about each row |
//! | `paths`, `path_sizes`, `pattern`, `path_goals` | ask for paths |
//! | `solver`, `session`, `model` | talk to the solver; `selvedge_smt::encoding` writes the formulas |
//! | `alone`, `condition` | the induction and single questions, for `selvedge migrate` and `selvedge diff` |

pub(crate) mod alone;
mod assumptions;
mod claims;
mod condition;
mod counterexample;
mod explanations;
mod inference;
mod model;
mod path_goals;
mod path_sizes;
mod paths;
mod pattern;
mod proof;
mod ranks;
mod refutation;
mod session;
pub(crate) mod solver;
mod stages;
mod strategy;

pub use condition::{ConditionSolver, Satisfiability};
pub(crate) use strategy::SolverTask;

use crate::evidence::{Evidence, Setting};
use crate::runs::{RandomRuns, RunCorpus};
use selvedge_spec::ir::Expr;
use stages::InductionStage;
use strategy::LastRankSearch;

/// The state that the tasks of the solver share.
#[derive(Default)]
pub(crate) struct ProverState<'a> {
    stage: InductionStage<'a>,
    /// True if the solver is missing or has failed, or a limit has ended it.
    has_ended: bool,
    /// The conditions about worlds that the inductions have assumed and proved.
    invariants: Vec<Expr>,
    last_rank_search: LastRankSearch,
    /// True if `prove_alone` has proved the built-in rule `timers_advance`.
    timers_advance: bool,
}

/// The solver, at work on the evidence of a check.
pub(crate) struct Prover<'e, 'a> {
    setting: &'a Setting<'a>,
    evidence: &'e mut Evidence<'a>,
    corpus: &'e mut RunCorpus,
    state: &'e mut ProverState<'a>,
    /// True for the conditions about worlds that the proofs must neither claim nor assume. A check forbids none.
    is_forbidden: &'e dyn Fn(&Expr) -> bool,
}

impl<'e, 'a> Prover<'e, 'a> {
    pub(crate) fn new(
        evidence: &'e mut Evidence<'a>,
        corpus: &'e mut RunCorpus,
        state: &'e mut ProverState<'a>,
    ) -> Self {
        Self { setting: evidence.setting, evidence, corpus, state, is_forbidden: &|_| false }
    }

    /// The random runs, which continue the solver's paths and refute its guesses.
    fn runs(&mut self) -> RandomRuns<'_, 'a> {
        RandomRuns::new(self.evidence, self.corpus)
    }
}
