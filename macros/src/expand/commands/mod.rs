//! Commands: their outcomes, the typed methods that execute them, and the errors for calls that do not compile.

pub(crate) mod command_in_state;
pub(crate) mod describe;
pub(crate) mod effects;
pub(crate) mod illegal_calls;
pub(crate) mod machine;
mod outcome_enums;
pub(crate) mod outcome_values;
pub(crate) mod replies;
pub(crate) mod signatures;
pub(crate) mod state_modules;
pub(crate) mod touched_rows;
pub(crate) mod typed_methods;
