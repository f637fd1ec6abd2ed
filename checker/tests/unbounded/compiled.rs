//! Compiles random declarations: their generated code gets the verdicts and the paths of the interpreter.

use crate::random::programs::{checking, programs};
use crate::unbounded::random::{ARRANGEMENTS, without_bound};
use selvedge_tests::generator::{Construct, Generator};
use selvedge_tests::scaled;

#[test]
#[ignore = "slow: compiles other crates"]
fn paths_replay_on_generated_code() {
    let generator = Generator::all()
        .with(Construct::WideNumbers)
        .without(Construct::FirstRows, "they need a bound")
        .without(Construct::Time, "`time::random` compiles it")
        .without(Construct::Messages, "`outside::random` compiles them")
        .without(Construct::Reads, "`outside::random` compiles it");
    let declarations = generator.declarations().map(|drawn| without_bound(&drawn));

    let programs = programs("unbounded", |batch| checking(batch, ARRANGEMENTS));
    let count = scaled(10);
    let paths = programs.run(declarations, count);
    println!("replayed: {paths} paths");
    assert!(paths >= count);
}
