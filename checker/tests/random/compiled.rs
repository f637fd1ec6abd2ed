//! Compiles random declarations: every expansion compiles, and its code agrees with the interpreter.
//!
//! `SELVEDGE_COMPILED=10000` sets the number of declarations, and `4000..10000` continues an interrupted run.
//! `benches/long.sh` uses it, and its result is committed.

use super::{KINDS, sound};
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, thread};

/// The default number of declarations.
const FEW: usize = 200;

/// The number of declarations in one program. Several programs are compiled and run in parallel.
const IN_ONE: usize = 50;

/// The settings of a long run. They pay off only there, because other tests cannot share the dependencies then.
const LONG_PROFILE: &str =
    "panic = \"abort\"\ndebug-assertions = false\ncodegen-units = 1\npackage.\"*\".opt-level = 1\n";

#[test]
fn compiled_declarations_answer_as_declared() {
    let asked = env::var("SELVEDGE_COMPILED").unwrap_or_else(|_| FEW.to_string());
    let ends: [&str; 2] = asked.split_once("..").unwrap_or(("0", &asked)).into();
    let [mut done, end]: [usize; 2] = ends.map(|end| end.parse().expect("SELVEDGE_COMPILED is a number or a range"));
    let drawn = (0..).flat_map(|number| KINDS.map(|kind| (number, kind)));
    let declarations = drawn.filter_map(|(number, kind)| sound(number, kind).map(|(text, _)| (number, text)));
    let mut declarations = declarations.take(end).skip(done);
    let side_by_side = thread::available_parallelism().map_or(1, Into::into);
    while done < end {
        let batch: Vec<_> = declarations.by_ref().take(2 * side_by_side * IN_ONE).collect();
        let programs: Vec<_> = batch.chunks(IN_ONE).collect();
        let built = &build(&package(&programs, if end > 1_000 { LONG_PROFILE } else { "" }));
        thread::scope(|scope| {
            for (index, some) in programs.iter().enumerate() {
                scope.spawn(move || run(&built.join(program(index)), some.len()));
            }
        });
        done += batch.len();
        println!("{done} declarations agree");
    }
}

fn program(index: usize) -> String {
    format!("drawn{index}")
}

/// Writes a crate with one program for each group of declarations.
fn package(programs: &[&[(u64, String)]], profile: &str) -> PathBuf {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("random");
    // Cargo would also build the programs of an earlier, longer run.
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(folder.join("src/bin")).expect("a folder");
    // The dependency versions of this workspace, so that nothing is downloaded.
    fs::copy(root.join("Cargo.lock"), folder.join("Cargo.lock")).expect("the workspace has a lock file");
    let path = |of: &str| root.join(of).canonicalize().expect("it is there").display().to_string();
    let (runtime, spec, engine) = (path("runtime"), path("spec"), path("checker/engine"));
    let manifest = format!(
        "[package]\nname = \"random-declarations\"\nversion = \"0.1.0\"\nedition = \"2024\"\n\n[workspace]\n\n\
         [profile.dev]\ndebug = false\n{profile}\n[dependencies]\nfastrand = \"2\"\nselvedge = {{ path = {runtime:?} }}\n\
         selvedge-engine = {{ path = {engine:?} }}\n\
         selvedge-spec = {{ path = {spec:?}, features = [\"tools\"] }}\n\
         serde_json = {{ version = \"1\", default-features = false, features = [\"std\"] }}\n"
    );
    fs::write(folder.join("Cargo.toml"), manifest).expect("it can be written");
    for (index, declarations) in programs.iter().enumerate() {
        let path = folder.join(format!("src/bin/{}.rs", program(index)));
        fs::write(path, text(declarations)).expect("it can be written");
    }
    folder
}

fn text(declarations: &[(u64, String)]) -> String {
    let mut program =
        "#![allow(dead_code, unused_imports)]\n\nuse selvedge_engine::random_testing as drive;\n".to_owned();
    let mut calls = String::new();
    for (index, (number, text)) in declarations.iter().enumerate() {
        let store = if text.contains("entity Room") { "DrawnStore" } else { "LampStore" };
        write!(program, "\nmod drawn{index} {{\n    selvedge::lifecycle! {{\n{text}\n    }}\n}}\n").expect("a text");
        writeln!(calls, "    agreeing += usize::from(agrees::<drawn{index}::{store}>({number}, {text:?}));")
            .expect("a text");
    }
    program.push_str(DRIVER);
    write!(program, "\nfn main() {{\n    let mut agreeing = 0;\n{calls}    println!(\"{{agreeing}} agree\");\n}}\n")
        .expect("a text");
    program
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

fn agrees<S: Persistent>(number: u64, text: &str) -> bool {
    let tokens = selvedge_spec::source::tokens(text).expect("tokens");
    let (system, _) = selvedge_spec::declare(tokens).sound().expect("it is sound");
    let how = drive::Drive { commands: 2_000, life: 100, seed: number, bound: Some(system.bounds[0].name.text.clone()) };
    fastrand::seed(number);
    match drive::drive_by::<S>(&system, &how, execute::<S>) {
        Ok(_) => true,
        Err(difference) => {
            eprintln!("declaration {number}:\n{text}\n{difference}");
            false
        }
    }
}
"#;

/// Builds the programs, and returns their directory.
fn build(folder: &Path) -> PathBuf {
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).join("downstream");
    let output = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()))
        .args(["build", "--offline", "--quiet", "--color=never"])
        .current_dir(folder)
        .env("CARGO_TARGET_DIR", &target)
        .env_remove("RUSTFLAGS")
        .output()
        .expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    target.join("debug")
}

fn run(program: &Path, count: usize) {
    let output = Command::new(program).output().expect("it was built");
    let agreeing = String::from_utf8_lossy(&output.stdout);
    assert!(agreeing.trim_end() == format!("{count} agree"), "{agreeing}\n{}", String::from_utf8_lossy(&output.stderr));
}
