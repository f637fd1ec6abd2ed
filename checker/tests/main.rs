//! Tests of the model checker and of the command `selvedge`.

mod commands;
mod corpus;
mod diff;
mod engine;
mod explorer;
mod hazards;
mod known_answers;
mod laws;
mod liveness;
mod lsp;
mod manual;
mod migrations;
mod mutants;
mod outside;
mod plan;
mod progress;
mod random;
mod reports;
mod repository;
mod soundness;
mod standalone;
mod time;
mod unbounded;
mod verdicts;
mod witnesses;
mod worker_deployment;

// Most tests run the engine in this process, and it is faster with the allocator of the command.
use selvedge_allocator as _;

// A crate of procedural macros exports no function, and a law compares what the macro writes for two versions.
#[allow(dead_code, unused_imports)]
#[path = "../../macros/src/expand/mod.rs"]
mod expand;
