//! Compiles random declarations: every expansion compiles, and its code agrees with the interpreter.

use crate::random::programs::{Programs, store_of};
use selvedge_tests::generator::{Construct, Drawn, Generator};
use std::fmt::Write;

/// They ask for no feature that the engine lacks, so that all compiled tests share one build of it.
const DEPENDENCIES: &str = concat!(
    "fastrand = '2'\n",
    "serde_json = { version = '1', default-features = false, features = ['std'] }\n",
    concat!("selvedge-spec = { path = '", env!("CARGO_MANIFEST_DIR"), "/../spec', default-features = false }\n"),
);

#[test]
#[ignore = "slow: compiles other crates"]
fn compiled_declarations_answer_as_declared() {
    let generator = Generator::all()
        .without(Construct::Time, "the driver of footprints has no clock; see `time::random`")
        .without(Construct::Outside, "no code is generated for it; see `outside::random`");

    let declarations = generator.declarations();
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
        writeln!(calls, "    compare::<drawn{index}::{store}>({number}, {text:?}),").expect("a text");
    }
    program.push_str(DRIVER);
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

/// Executes one command in ten a second time, on only the rows of its footprint.
fn execute<S: Persistent>(store: &mut S, command: S::Command) -> S::Reply {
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
    assert!(store.execute(command) == reply, "the footprint lacks a row in {}", std::any::type_name::<S>());
    assert_changes(S::LAYOUT, rows, changes, store.rows());
    reply
}

fn compare<S: Persistent>(number: u64, text: &str) {
    let tokens = selvedge_spec::source::tokens(text).expect("tokens");
    let (system, _) = selvedge_spec::declare(tokens).sound().expect("it is sound");
    let how = drive::Drive { commands: 2_000, life: 100, seed: number, bound: Some(system.bounds[0].name.text.clone()) };
    fastrand::seed(number);
    if let Err(difference) = drive::drive_by::<S>(&system, &how, execute::<S>) {
        panic!("declaration {number}:\n{text}\n{difference}");
    }
}
"#;
