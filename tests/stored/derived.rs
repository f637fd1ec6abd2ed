//! Pins the values that are derived from a declaration and then stored, or shared between processes.
//!
//! `derived.tsv` has a line for each declaration. A line may change only together with its declaration, or with a migration.
//!
//! | column | a change would |
//! | --- | --- |
//! | fingerprints | make a program refuse its database |
//! | SQL views | make it look for views that its database lacks |
//! | hash of the locks | let processes of two releases run conflicting commands at once |
//! | hash of the orders | refuse the cursors that clients hold |
//! | hash of the printed conditions | detach the `rank` lines of proof files from their measures |

use crate::ROOT;
use selvedge_spec::ir::{Command, EntityId, Slot, System, View};
use selvedge_spec::print::Printer;
use selvedge_spec::storage::{self, ReadValue};
use selvedge_tests::assert_expected;
use std::fs;
use std::path::{Path, PathBuf};

const FOLDERS: [&str; 4] = ["checker/tests/corpus", "examples", "sql/testing", "tests/stored/samples"];

#[test]
fn derived_values_do_not_change() {
    let mut files: Vec<_> = FOLDERS.iter().flat_map(|folder| declarations(Path::new(folder))).collect();
    files.sort();
    assert!(files.len() > 450, "there are only {} declarations", files.len());

    let table: String = files.iter().map(|file| line(file)).collect();
    assert_expected(concat!(env!("CARGO_MANIFEST_DIR"), "/derived.tsv"), &table);
}

/// Lists the `.life` files below a folder of the repository.
fn declarations(folder: &Path) -> Vec<PathBuf> {
    let mut files = Vec::new();
    for entry in fs::read_dir(Path::new(ROOT).join(folder)).unwrap().map(Result::unwrap) {
        let path = folder.join(entry.file_name());
        if path.extension().is_some_and(|extension| extension == "life") {
            files.push(path);
        } else if entry.path().is_dir() && !path.ends_with("target") && !path.ends_with("node_modules") {
            files.extend(declarations(&path));
        }
    }
    files
}

fn line(file: &Path) -> String {
    let text = fs::read_to_string(Path::new(ROOT).join(file)).unwrap();
    let analysis = selvedge_spec::declare_model(selvedge_spec::source::tokens(&text).unwrap());
    let (system, _) = analysis.into_valid().unwrap_or_else(|_| panic!("{} is not valid", file.display()));
    let system = system.service();

    let fingerprints: Vec<_> =
        (0..system.entities.len()).map(|index| storage::fingerprint(&system, EntityId(index))).collect();
    let timers = system.commands.iter().filter_map(|command| storage::timer_view(&system, command));
    let queries = system.views.iter().filter_map(|view| Some(storage::query(&system, view)?.name));
    let views: Vec<_> = timers.chain(queries).collect();

    let locks = hash(system.commands.iter().flat_map(|command| locks(&system, command)));
    let orders = hash(system.views.iter().filter_map(|view| order(&system, view)));
    let conditions = hash(conditions(&system));
    format!("{}\t{}\t{}\t{locks}\t{orders}\t{conditions}\n", file.display(), fingerprints.join(" "), views.join(" "))
}

fn hash(texts: impl Iterator<Item = String>) -> String {
    let texts: Vec<_> = texts.collect();
    format!("{:08x}", storage::hash(texts.iter().map(String::as_str)) >> 32)
}

/// Describes each read of a command by all that the number and the mode of its lock depend on.
fn locks(system: &System, command: &Command) -> Vec<String> {
    let describe = |read: storage::RowRead| {
        let entity = system.entity(read.entity);
        let filter = match &read.filter {
            None => "all".to_owned(),
            Some((Slot::Key, selected)) => format!("key {}", value(system, selected)),
            Some((Slot::State, selected)) => format!("state {}", value(system, selected)),
            Some((Slot::Field(field), selected)) => {
                format!("{} {}", storage::column_name(entity.field(*field)), value(system, selected))
            }
        };
        format!("{} {filter} {}", storage::table_name(entity), read.may_change)
    };
    storage::reads(system, command).into_iter().map(describe).collect()
}

fn value(system: &System, selected: &ReadValue) -> String {
    match selected {
        ReadValue::Input(path) => format!("input.{}", path.join(".")),
        ReadValue::Row(read, path) => format!("{read}.{}", path.join(".")),
        ReadValue::Constant(literal) => Printer::new(system).literal(literal),
        ReadValue::Computed(operation, left, right) => {
            format!("({} {} {})", value(system, left), operation.symbol(), value(system, right))
        }
        ReadValue::Record(fields) => {
            fields.iter().map(|(name, field)| format!("{name}=({})", value(system, field))).collect()
        }
    }
}

/// Describes the order of a view's pages, which is part of the checksum of its cursors.
fn order(system: &System, view: &View) -> Option<String> {
    let stored = storage::query(system, view)?;
    let wire = |column| stored.values.iter().find(|value| value.path == column).unwrap().wire.join(".");
    let keys: Vec<_> =
        stored.query.order.iter().map(|key| format!("{} {}", wire(&key.column), key.is_descending)).collect();
    Some(format!("{} {}", view.name, keys.join(" ")))
}

fn conditions(system: &System) -> impl Iterator<Item = String> {
    let guards = system.commands.iter().flat_map(move |command| {
        let printer = Printer::new(system).in_command(command);
        command.outcomes.iter().map(move |outcome| printer.guard(outcome.guard.as_ref()))
    });
    guards.chain(system.rules.iter().map(|rule| Printer::new(system).rule(&rule.body)))
}
