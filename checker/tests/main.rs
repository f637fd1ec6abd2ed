//! Tests of the model checker and of the command `selvedge`.

mod commands;
mod diff;
mod engine;
mod explorer;
mod known_answers;
mod liveness;
mod lsp;
mod manual;
mod migrations;
mod mutants;
mod outside;
mod plan;
mod random;
mod reports;
mod repository;
mod soundness;
mod time;
mod unbounded;
mod verdicts;
mod witnesses;
mod worker_deployment;
