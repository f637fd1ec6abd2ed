//! Proves rules with an SMT solver, and asks it for paths. Four methods live here: induction, inference, ranks and paths.
//!
//! Take `always covered: all a in Account: a.balance >= 0`. The rule holds in the first worlds. For each outcome that
//! changes an account, the solver is asked for a world that satisfies the rule, and a step from it that breaks the rule.
//! If there is none, the rule is proved by induction. If there is one, its world may be unreachable, and the inference
//! seeks an invariant that excludes it.
//!
//! | term | meaning |
//! |---|---|
//! | claim | a statement that an induction proves, and assumes before each step: a rule, or an auxiliary one such as "each reference leads to a row" |
//! | lemma | an auxiliary claim that the user has written into the proof file |
//! | failing step | a step that breaks a claim from a world that satisfies all claims (a counterexample to induction) |
//! | script | the declarations and assertions of one question, which `selvedge_smt::encoding` writes |
//!
//! Claims are about `setting.system_with_logs`: the declared system, with further entities that log its messages.
//!
//! | modules | job |
//! |---|---|
//! | `prover` | carries out what the plan asks, and notes if the solver fails |
//! | `stages` | runs the induction over all claims, or pauses it |
//! | `claims`, `assumptions`, `proof`, `refutation` | the statements of an induction, and their proof |
//! | `inference` | finds the invariants that a rule needs |
//! | `explanations`, `counterexample` | show the failing step of a claim |
//! | `ranks` | decides the liveness rules |
//! | `paths`, `path_sizes`, `pattern`, `path_goals` | ask for paths |
//! | `solver`, `session`, `model` | talk to the solver |
//! | `condition` | single questions, for `selvedge diff` |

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
mod prover;
mod ranks;
mod refutation;
mod session;
pub(crate) mod solver;
mod stages;

pub use condition::{ConditionSolver, Satisfiability};
pub(crate) use inference::{Guesses, needed_invariants, prove_guesses};
pub(crate) use paths::{PathEffort, PathProgress, PathTarget};
pub(crate) use prover::Prover;
pub(crate) use ranks::RankEffort;
