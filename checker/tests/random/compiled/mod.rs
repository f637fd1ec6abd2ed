//! Compiles random declarations: every expansion compiles, and its code agrees with the interpreter.
//!
//! Each program consists of `driver.rs`, of some declarations, and of the calls that `typed_calls` writes for them.

mod transitions;
mod typed_calls;

// Only the programs call it. As a module it is formatted and linted.
#[cfg(clippy)]
#[allow(dead_code)]
mod driver;

use crate::random::programs::programs;
use selvedge_tests::compiled::{Programs, store_of};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::{first_seed, scaled};

/// They ask for no feature that the engine lacks, so that all compiled tests share one build of it.
const DEPENDENCIES: &str = "
fastrand = '2'
bincode = '1'
ciborium = '0.2'
rmp-serde = '1'
serde = { version = '1', default-features = false }
postcard = { version = '2', default-features = false, features = ['alloc'] }
serde_json = { version = '1', default-features = false, features = ['std'] }
selvedge-spec = { path = 'WORKSPACE/spec', default-features = false }
";

const DRIVER: &str = include_str!("driver.rs");
const FORMATS: &str = include_str!("../../../../tests/generated/formats/round_trip.rs");

/// An observer that reads a command, its reply and all lamps that keep their rules back from five formats.
const ROUND_TRIPS: &str = r#"
fn round_trips<S: selvedge::Store, Lamp: selvedge::wire::Decode>(store: &S, command: &S::Command, reply: &S::Reply)
where
    (S::Command, S::Reply, Vec<Lamp>): serde::Serialize + serde::de::DeserializeOwned + PartialEq + std::fmt::Debug,
{
    let rows = store.rows().into_iter().filter(|row| row.0 == "Lamp");
    let lamps: Vec<Lamp> = rows.filter_map(|row| selvedge::wire::from_value(&row.1).ok()).collect();
    formats::assert_round_trips(&(command.clone(), reply.clone(), lamps));
}
"#;

/// The offset of the seeds of machines, which would otherwise repeat the contexts.
const MACHINE_SEEDS: u64 = 1 << 32;

#[test]
#[ignore = "slow: compiles other crates"]
fn compiled_declarations_answer_as_declared() {
    use Construct::{Also, AnswersWithoutRow, ConditionalAlso, Documents, Impossible, Timers};

    let generator = Generator::all().without(Construct::Outside, "no code is generated for it; see `outside::random`");
    let machines = generator.declarations_from(MACHINE_SEEDS + first_seed()).filter_map(|drawn| drawn.as_machine());
    let machines = machines.filter_map(|it| if it.seed % 3 == 0 { Some(it) } else { it.with_machine_forms() });
    let sets: [&[Construct]; 5] =
        [&[], &[AnswersWithoutRow, Also], &[AnswersWithoutRow, Documents], &[ConditionalAlso, Impossible], &[Timers]];
    let mut contexts = generator.declarations_with_each(&sets);
    let declarations =
        machines.flat_map(|machine| contexts.by_ref().take(sets.len()).chain([machine]).collect::<Vec<_>>());
    let declarations = declarations.map(Drawn::for_compiler);

    let count = scaled(40);
    let typed_calls = Programs { dependencies: DEPENDENCIES, ..programs("random", source) }.run(declarations, count);
    println!("compiled: {count} declarations, {typed_calls} typed calls");
    assert!(typed_calls > 100 * count, "too few commands have a typed call");
}

/// One in a few of the other declarations has such a form. This test is for long runs over them alone.
#[test]
#[ignore = "slow: compiles other crates"]
fn compiled_forms_of_rust_answer_as_declared() {
    let generator = Generator::all().without(Construct::Outside, "no code is generated for it; see `outside::random`");
    let sets: [&[Construct]; 3] = [&[Construct::RustExpressions], &[Construct::Composites], &[Construct::ListOrder]];
    let declarations = generator.declarations_with_each(&sets).map(Drawn::for_compiler);

    let count = scaled(6);
    let typed_calls = Programs { dependencies: DEPENDENCIES, ..programs("forms", source) }.run(declarations, count);
    println!("compiled: {count} declarations with forms of Rust, {typed_calls} typed calls");
    assert!(typed_calls > 0, "no command has a typed call");
}

fn source(declarations: &[Drawn]) -> String {
    let mut program =
        format!("#![allow(warnings)]\nmod driver {{\n{DRIVER}}}\nmod formats {{\n{FORMATS}}}\n{ROUND_TRIPS}");
    let mut comparisons = String::new();
    for (index, drawn) in declarations.iter().enumerate() {
        let Drawn { seed, text, .. } = drawn;
        let calls = typed_calls::source(drawn);
        program += &format!("\nmod drawn{index} {{\n    selvedge::lifecycle! {{\n{text}\n    }}\n{calls}}}\n");

        // Each format compiles an encoder for each type, so one declaration in four takes the round trips.
        let observe =
            if index % 4 == 0 { format!("round_trips::<_, drawn{index}::AnyLamp>") } else { "|_, _, _| ()".into() };
        let store = store_of(drawn);
        comparisons += &format!(
            "    driver::compare::<drawn{index}::{store}>({seed}, {text:?}, drawn{index}::call, {observe}),\n"
        );
    }
    program + &format!("fn main() {{ print!(\"{{}}\", [\n{comparisons}].iter().sum::<usize>()); }}\n")
}
