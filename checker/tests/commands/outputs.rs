//! No output replaces an input, another output, or a source file.

use crate::commands::support::{Ran, Scratch, run_in, selvedge};
use clap::{Arg, ValueHint};
use selvedge_checker::__private::cli;
use selvedge_systems::EXAMPLES;
use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File};
use std::os::unix::fs::symlink;
use std::path::{Path, PathBuf};

const DOOR: &str = "machine Door { states initial Shut, final Open; open: Shut -> Open; }\n";

/// An argument that names an output.
struct OutputArgument {
    /// The argument, as [`name_of`] gives it.
    name: &'static str,
    /// A command line with `OUT` in place of the output.
    line: &'static str,
    /// The files that this line reads, besides those of [`TARGET`].
    inputs: &'static [&'static str],
}

const fn output(name: &'static str, line: &'static str, inputs: &'static [&'static str]) -> OutputArgument {
    OutputArgument { name, line, inputs }
}

/// The files of the target `lib.rs`. Nothing but its use tells that the second is a declaration.
const TARGET: [&str; 3] = ["lib.rs", "door.txt", "door.proof"];

/// Source files that no line reads.
const BYSTANDERS: [&str; 4] = ["other.life", "other.proof", "other.rs", "UPPER.LIFE"];

const OUTPUTS: [OutputArgument; 13] = [
    output("selvedge --report", "lib.rs --report json=OUT", &[]),
    output("selvedge --certificate", "--certificate OUT lib.rs", &[]),
    output("check --report", "check lib.rs second.txt --solver ./z3 --report json=OUT", &["second.txt", "z3"]),
    output("check --report", "check lib.rs broken.txt --report json=OUT", &["broken.txt"]),
    output("check --certificate", "check --keep-proofs --certificate OUT lib.rs", &[]),
    output("doc --output", "doc lib.rs -o OUT", &[]),
    output("graph --output", "graph lib.rs -o OUT", &[]),
    output("export --output", "export crd lib.rs --group a.example --spec-rules rules.json -o OUT", &["rules.json"]),
    output("trace --report", "trace lib.rs log.csv --report csv=OUT", &["log.csv"]),
    output("replay --promote", "replay path.json --against lib.rs --promote OUT", &["path.json"]),
    output("migrate --output", "migrate second.txt lib.rs -o OUT", &["second.txt"]),
    output("man --output", "man -o OUT", &[]),
    output("init directory", "init OUT", &[]),
];

/// The arguments that name a path which is only read.
const INPUTS: [&str; 7] = [
    "selvedge --solver",
    "check --solver",
    "diff --solver",
    "migrate --solver",
    "export --spec-rules",
    "replay file",
    "init --selvedge",
];

/// A folder with every file that the lines name.
fn project() -> Scratch {
    let scratch = Scratch::new("outputs");
    fs::create_dir(scratch.path("sub")).expect("a folder");
    for name in ["door.txt", "second.txt", "other.life", "UPPER.LIFE"] {
        scratch.file(name, DOOR);
    }
    for (name, text) in [
        ("Cargo.toml", ""),
        ("lib.rs", r#"lifecycle!(file = "door.txt");"#),
        ("other.rs", &format!("lifecycle! {{ {DOOR} }}")),
        ("door.proof", "// A lemma comes here.\n"),
        ("other.proof", "// A lemma comes here.\n"),
        ("broken.txt", "machine Door {"),
        ("rules.json", "{}"),
        ("log.csv", "id,state\n1,Shut\n1,Open\n"),
        ("path.json", "{}"),
        ("z3", "a program"),
    ] {
        scratch.file(name, text);
    }
    scratch
}

/// The content of each file below a folder, and `None` for each folder and each link to nothing.
fn contents(folder: &Path) -> BTreeMap<PathBuf, Option<String>> {
    let mut found = BTreeMap::new();
    for entry in fs::read_dir(folder).expect("a folder") {
        let path = entry.expect("an entry").path();
        if path.is_dir() && !path.is_symlink() {
            found.extend(contents(&path));
        }
        found.insert(path.clone(), fs::read_to_string(path).ok());
    }
    found
}

fn run(scratch: &Scratch, line: &str) -> Ran {
    run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>())
}

/// Asserts that a line changes nothing, prints no result, and gives an error with these words and a remedy.
#[track_caller]
fn assert_refused(scratch: &Scratch, line: &str, words: &str) {
    let before = contents(scratch.directory());
    let Ran { exit, out, err } = run(scratch, line);
    assert_eq!(contents(scratch.directory()), before, "{line}");
    assert_eq!((exit, out.as_str()), (2, ""), "{line}: {err}");
    assert!(err.starts_with("error: ") && err.contains(words) && err.contains("\n  help: "), "{line}: {err}");
}

/// Other paths to a file of the folder, which need not exist.
fn other_paths(scratch: &Scratch, file: &str) -> Vec<String> {
    let link = format!("{file}.link");
    if !scratch.directory().join(&link).is_symlink() {
        symlink(file, scratch.path(&link)).expect("a link");
    }
    vec![format!("./sub/../{file}"), scratch.path(file), link]
}

fn name_of(command: &clap::Command, argument: &Arg) -> String {
    let name = argument.get_long().map_or(argument.get_id().to_string(), |long| format!("--{long}"));
    format!("{} {name}", command.get_name())
}

#[test]
fn every_argument_that_takes_a_path_is_listed() {
    let takes_path = |argument: &&Arg| {
        let value = argument.get_value_names().unwrap_or_default().join(" ");
        let is_named_so = ["PATH", "FILE", "DIR", "FOLDER"].iter().any(|word| value.contains(word));
        argument.get_value_hint() == ValueHint::AnyPath || (is_named_so && !argument.is_positional())
    };
    let program = cli::command(&EXAMPLES);
    let found: BTreeSet<String> = (program.get_subcommands().chain([&program]))
        .flat_map(|command| command.get_arguments().filter(takes_path).map(|argument| name_of(command, argument)))
        .collect();
    let listed = OUTPUTS.iter().map(|output| output.name).chain(INPUTS).map(str::to_owned).collect();
    assert_eq!(found, listed, "add a new argument to `OUTPUTS` or to `INPUTS`");
}

#[test]
fn no_output_replaces_an_input_or_a_source_file() {
    for OutputArgument { name, line, inputs } in OUTPUTS {
        let scratch = project();
        let option = name.split(' ').find(|word| word.starts_with("--")).unwrap_or("init");
        for file in TARGET.iter().chain(inputs).chain(&BYSTANDERS) {
            let mut paths = other_paths(&scratch, file);
            paths.push((*file).to_owned());
            // Nothing tells that a hard link leads to a file which the command does not know.
            if !BYSTANDERS.contains(file) {
                let link = format!("{file}.hard");
                fs::hard_link(scratch.path(file), scratch.path(&link)).expect("a link");
                paths.push(link);
            }
            for path in paths {
                assert_refused(&scratch, &line.replace("OUT", &path), &format!("`{option}` cannot"));
            }
        }
    }
}

#[test]
fn a_hard_link_to_an_unknown_declaration_is_replaced_without_it() {
    let scratch = project();
    fs::hard_link(scratch.path("other.life"), scratch.path("page.md")).expect("a link");
    assert_eq!(run(&scratch, "doc lib.rs -o page.md").exit, 0);
    assert_eq!(scratch.read("other.life"), DOOR);
}

#[test]
fn no_output_replaces_another() {
    for (line, first) in [
        ("check lib.rs --report json=out --report html=OUT", "--report"),
        ("check lib.rs --certificate out --report html=OUT", "--certificate"),
        ("trace lib.rs log.csv --report json=out --report csv=OUT", "--report"),
    ] {
        let scratch = project();
        let words = format!("`{first}` already writes `out`");
        let mut paths = other_paths(&scratch, "out");
        paths.push("out".to_owned());
        for path in &paths {
            assert_refused(&scratch, &line.replace("OUT", path), &words);
        }

        scratch.file("out", "an earlier report");
        fs::hard_link(scratch.path("out"), scratch.path("hard")).expect("a link");
        paths.push("hard".to_owned());
        for path in &paths {
            assert_refused(&scratch, &line.replace("OUT", path), &words);
        }
    }
}

#[test]
fn a_device_takes_several_outputs() {
    assert_eq!(run(&project(), "check lib.rs --report json=/dev/null --report html=/dev/null").exit, 0);
}

#[test]
fn no_output_becomes_a_source_file() {
    let scratch = project();
    assert_refused(&scratch, "check second.txt --certificate second.proof", "the input `second.proof`");
    assert_refused(&scratch, "doc lib.rs -o new.life", "is for a declaration");
}

#[test]
fn kept_proofs_replace_only_their_own_file() {
    let scratch = project();
    assert_refused(&scratch, "check --keep-proofs other.life other.rs", "already writes `other.proof`");
    for target in ["second.txt", "other.life"] {
        symlink(target, scratch.path("second.proof")).expect("a link");
        assert_refused(&scratch, "check --keep-proofs second.txt", "`--keep-proofs` cannot write `second.proof`");
        fs::remove_file(scratch.path("second.proof")).expect("the link is there");
    }
}

#[test]
fn no_report_replaces_the_file_of_a_standard_stream() {
    let scratch = project();
    let before = contents(scratch.directory());
    let log = || File::options().read(true).append(true).open(scratch.path("log.csv")).expect("the log");
    let mut reading = selvedge(scratch.directory(), &["trace", "lib.rs", "-", "--report", "csv=log.csv"]);
    let mut printing = selvedge(scratch.directory(), &["check", "lib.rs", "--report", "json=log.csv"]);
    for (command, words) in [(reading.stdin(log()), "also stdin"), (printing.stdout(log()), "also stdout")] {
        let ended = command.output().expect("the command runs");
        let err = String::from_utf8_lossy(&ended.stderr);
        assert!(ended.status.code() == Some(2) && err.contains(words), "{err}");
        assert_eq!(contents(scratch.directory()), before);
    }
}

#[test]
fn no_file_in_an_output_folder_is_lost() {
    let scratch = project();
    scratch.file("sub/before.sql", "an earlier step");
    symlink("sub", scratch.path("link")).expect("a link");
    for folder in [".", "sub", "link", "link/", "sub/../sub", "missing/../sub"] {
        assert_refused(&scratch, &format!("migrate second.txt lib.rs -o {folder}"), "`--output` cannot write");
        assert_refused(&scratch, &format!("init {folder}"), "`init` cannot write");
    }

    symlink("../other.life", scratch.path("sub/selvedge.1")).expect("a link");
    assert_refused(&scratch, "man -o sub", "is for a declaration");
}

#[test]
fn a_dash_is_stdout() {
    let scratch = project();
    let before = contents(scratch.directory());
    for line in ["doc lib.rs", "graph lib.rs", "export json lib.rs", "export vectors lib.rs", "man"] {
        let Ran { exit, out, err } = run(&scratch, &format!("{line} -o -"));
        assert!(exit == 0 && !out.is_empty(), "{line}: {err}");
        assert_eq!(out, run(&scratch, line).out, "{line}");
    }
    assert_eq!(contents(scratch.directory()), before);

    for line in [
        "check lib.rs --report json=-",
        "check lib.rs --certificate -",
        "trace lib.rs log.csv --report csv=-",
        "migrate second.txt lib.rs -o -",
        "init -",
    ] {
        assert_refused(&scratch, line, "`./-`");
    }
    assert_eq!(run(&scratch, "doc lib.rs -o ./-").exit, 0);
    assert_eq!(scratch.read("-"), run(&scratch, "doc lib.rs").out);
}
