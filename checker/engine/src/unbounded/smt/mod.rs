//! Questions for an SMT solver: induction, inference of invariants, paths, and certificates of searches.

mod certificate;
mod condition;
mod counterexample;
mod induction;
mod inference;
mod paths;
mod session;
mod solver;
mod strategy;

pub use condition::{ConditionSolver, Satisfiability};
