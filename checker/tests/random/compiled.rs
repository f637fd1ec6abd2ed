//! Compiles random declarations: every expansion compiles, and its code agrees with the interpreter.
//! Its commands, replies and rows are read back from five formats.

use crate::random::programs::{Programs, store_of};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use std::fmt::Write;

/// They ask for no feature that the engine lacks, so that all compiled tests share one build of it.
const DEPENDENCIES: &str = concat!(
    "fastrand = '2'\nbincode = '1'\nciborium = '0.2'\nrmp-serde = '1'\nserde = { version = '1', default-features = false }\n",
    "postcard = { version = '1', default-features = false, features = ['alloc'] }\n",
    "serde_json = { version = '1', default-features = false, features = ['std'] }\n",
    concat!("selvedge-spec = { path = '", env!("CARGO_MANIFEST_DIR"), "/../spec', default-features = false }\n"),
);

/// The first seed of machines, which would otherwise repeat the contexts.
const MACHINE_SEEDS: u64 = 1 << 32;

#[test]
#[ignore = "slow: compiles other crates"]
fn compiled_declarations_answer_as_declared() {
    use Construct::{Also, AnswersWithoutRow, ConditionalAlso, Impossible};

    let generator = Generator::all()
        .without(Construct::Time, "the driver of footprints has no clock; see `time::random`")
        .without(Construct::Outside, "no code is generated for it; see `outside::random`");

    let machines = generator.declarations_from(MACHINE_SEEDS).filter_map(|drawn| drawn.as_machine());
    let sets: [&[Construct]; 4] =
        [&[], &[AnswersWithoutRow, Also], &[AnswersWithoutRow], &[ConditionalAlso, Impossible]];
    let mut contexts = generator.declarations_with_each(&sets);

    let declarations =
        machines.flat_map(|machine| contexts.by_ref().take(sets.len()).chain([machine]).collect::<Vec<_>>());
    let (count, agreeing) = Programs { name: "random", dependencies: DEPENDENCIES, source }.run(declarations, 40);
    assert_eq!(agreeing, count);
}

fn source(declarations: &[Drawn]) -> String {
    let mut program =
        "#![allow(dead_code, unused_imports)]\n\nuse selvedge_engine::random_testing as drive;\n".to_owned();
    let mut calls = String::new();
    for (index, drawn) in declarations.iter().enumerate() {
        let Drawn { seed: number, text, .. } = drawn;
        let store = store_of(drawn);
        write!(program, "\nmod drawn{index} {{\n    selvedge::lifecycle! {{\n{text}\n    }}\n}}\n").expect("a text");
        // Each format compiles an encoder for each type, so one declaration in four takes the round trips.
        let observe =
            if index % 4 == 0 { format!("round_trips::<_, drawn{index}::AnyLamp>") } else { "|_, _, _| ()".to_owned() };
        writeln!(calls, "    compare::<drawn{index}::{store}>({number}, {text:?}, |store, command| execute(store, command, {observe})),").expect("a text");
    }
    let round_trip = include_str!("../../../tests/generated/formats/round_trip.rs");
    write!(program, "mod formats {{\n{round_trip}}}\n{DRIVER}").expect("a text");
    program + &format!("fn main() {{ print!(\"{{}}\", [{calls}].len()); }}\n")
}

const DRIVER: &str = r#"
use selvedge::storage::{Execution, Persistent, RowChange, Selection, StorageLayout};
type Rows = Vec<(&'static str, serde_json::Value)>;

fn select(layout: &StorageLayout, rows: &Rows, selection: &Selection) -> Rows {
    let (table, states) = (&layout.tables[selection.read.table], selection.read.states);
    let rows = rows.iter().filter(|(entity, row)| *entity == table.entity && (states.is_empty() || states.iter().any(|it| row["state"] == *it)));
    rows.filter(|(_, row)| selection.equal.iter().all(|(column, value)| row[table.columns[*column].wire] == *value)).cloned().collect()
}

fn assert_changes(layout: &StorageLayout, mut rows: Rows, changes: Vec<RowChange>, after: Rows) {
    for change in changes {
        let entity = layout.tables[change.table].entity;
        rows.retain(|it| (it.0, Some(&it.1)) != (entity, change.before.as_ref()));
        rows.extend(change.after.map(|row| (entity, row)));
    }
    assert!(rows.len() == after.len() && after.iter().all(|row| rows.contains(row)), "{rows:?} instead of {after:?}");
}

fn round_trips<S: Persistent, Lamp>(store: &S, command: &S::Command, reply: &S::Reply)
where
    (S::Command, S::Reply, Vec<Lamp>): serde::Serialize + serde::de::DeserializeOwned + PartialEq + std::fmt::Debug,
    Lamp: selvedge::wire::Decode,
{
    let rows = store.rows().into_iter().filter(|row| row.0 == "Lamp");
    let lamps: Vec<Lamp> = rows.map(|row| selvedge::wire::from_value(&row.1).expect("a lamp")).collect();
    formats::assert_round_trips(&(command.clone(), reply.clone(), lamps));
}

/// Executes one command in ten a second time, on only the rows of its footprint.
fn execute<S: Persistent>(store: &mut S, command: S::Command, observe: fn(&S, &S::Command, &S::Reply)) -> S::Reply {
    if fastrand::u8(..10) > 0 {
        return store.execute(command);
    }
    let (rows, mut execution) = (store.rows(), Execution::<S>::new(command.clone()));
    while let Some(selections) = execution.next_selections() {
        for selection in &selections {
            for (_, row) in select(S::LAYOUT, &rows, selection) {
                execution.supply(selection, row).expect("a legal row");
            }
        }
    }
    let (reply, changes) = execution.finish();
    assert!(store.execute(command.clone()) == reply, "the footprint lacks a row in {}", std::any::type_name::<S>());
    assert_changes(S::LAYOUT, rows, changes, store.rows());
    observe(store, &command, &reply);
    reply
}

fn compare<S: Persistent>(number: u64, text: &str, execute: fn(&mut S, S::Command) -> S::Reply) {
    let tokens = selvedge_spec::source::tokens(text).expect("tokens");
    let (system, _) = selvedge_spec::declare(tokens).into_valid().expect("it is sound");
    let how = drive::Drive { commands: 2_000, life: 100, seed: number, bound: Some(system.bounds[0].name.text.clone()) };
    fastrand::seed(number);
    if let Err(difference) = drive::drive_by::<S>(&system, &how, execute) {
        panic!("declaration {number}:\n{text}\n{difference}");
    }
}
"#;
