//! Symbolic execution of commands, for the inputs and fields that a log does not show.
//!
//! Such a value is a variable. The evaluator turns guards and effects into terms over variables, and the solver decides
//! whether some values satisfy a term.

mod compare;
mod evaluate;
mod row;
mod solve;
mod term;
mod time;

pub(super) use evaluate::Evaluator;
pub(super) use row::{Possibility, RowRef, Variables};
pub(super) use solve::{Satisfiable, Solver};
pub(super) use term::Term;
pub(super) use time::Window;
