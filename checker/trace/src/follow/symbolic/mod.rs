//! Symbolic execution of commands, for the inputs and fields that a log does not show.
//!
//! Such a value is a variable. The evaluator turns guards and effects into terms over variables, and the solver decides
//! whether some values satisfy a term.
//!
//! The solver is our own, because an external one would be too slow for each line. If the log has shown all rows that a
//! command reads, the interpreter executes it instead, unless an index answers its guards faster.

mod bindings;
mod candidates;
mod compare;
mod evaluate;
mod junction;
mod limits;
mod period;
mod row;
mod solve;
mod term;
mod time;
mod variables;

pub(crate) use evaluate::{Selection, TermEvaluator};
pub(crate) use row::{Possibility, RowRef};
pub(crate) use solve::{Satisfiable, Solver, UnknownParts};
pub(crate) use term::Term;
pub(crate) use variables::Variables;
