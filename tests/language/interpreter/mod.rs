//! Tests the interpreter with a manually built declaration. So the tests also cover cases that no valid declaration
//! contains: a guard that reads an absent field, outcomes without an answer for some input, an event that lacks data.

mod desk;
mod domain;
mod eval;
mod fold;
mod numbers;
mod step;
mod wire;
