//! Declarations with `outside` items, messages and `reads`.

mod comparison;
mod delivery;
mod designs;
mod outbox;
mod queues;
mod random;
mod replay;
mod tools;

use crate::unbounded::support::checked;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;

fn example_path(name: &str) -> String {
    format!("{}/../examples/outside/{name}.life", env!("CARGO_MANIFEST_DIR"))
}

/// Reads a file of `examples/outside`.
fn example(name: &str) -> String {
    std::fs::read_to_string(example_path(name)).expect("the example exists")
}

fn report(text: &str) -> Report {
    let declaration = Declaration::parse("outside.life", text, false).unwrap_or_else(|no| panic!("{}", no.message));
    checked(&declaration, &Options::default())
}
