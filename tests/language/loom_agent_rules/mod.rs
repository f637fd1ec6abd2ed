//! The rules of `LoomAgent`, tested with the interpreter on the model's declaration.
//!
//! The name of each test contains the number of its rule. If a rule is about every state, the test covers every row
//! that is reachable in the bound `s`, not only one example for each state.

mod apply;
mod declared;
mod delete;
mod facts;
mod lifecycle;
mod observe_deployment;
mod observe_run;
mod observe_scheduled_run;
mod promises;
mod record_check;
mod sizes;
mod support;
mod wire_names;
