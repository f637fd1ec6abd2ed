//! The rules of the container agent. The name of each test contains the number of its rule.

mod apply;
mod available;
mod cases;
mod diff;
mod docker;
mod everywhere;
mod failures;
mod file;
mod in_memory;
mod judged;
mod promises;
mod redaction;
mod rules;
mod steady;
mod support;
mod trace;
