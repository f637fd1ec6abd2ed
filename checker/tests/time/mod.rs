//! Declarations with time, which the checker decides with zones.

mod brute_force;
mod designs;
mod hidden_bounds;
mod limits;
mod logs;
pub(crate) mod paths;
mod proofs;
pub(crate) mod random;
mod tools;

use crate::unbounded::support::checked;
use selvedge_engine::check::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::report::Report;

/// Reads a file of `examples/time`.
fn example(name: &str) -> String {
    let path = format!("{}/../examples/time/{name}.life", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(path).expect("the example exists")
}

/// Returns a text in which a part that occurs in it is replaced.
pub(crate) fn edited(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "no `{from}` in {text}");
    text.replace(from, to)
}

fn parsed(text: &str) -> Declaration {
    Declaration::parse("timed.life", text, false).unwrap_or_else(|error| panic!("{}", error.message))
}

fn report(text: &str) -> Report {
    checked(&parsed(text), &Options::default())
}
