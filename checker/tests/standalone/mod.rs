//! Standalone machines: their code does what is declared, and their exported files compile alone.

mod compilers;
mod random;

use crate::commands::support::{Ran, Scratch, run, run_in};
use selvedge_engine::{GeneratedSystem, machine};
use selvedge_tests::{assert_expected, need};
use std::panic::{UnwindSafe, catch_unwind};

const TEMPLATE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/templates/machine");

const FRAMES: GeneratedSystem = machine!("templates/machine/lifecycle.life");

fn message_of(test: impl FnOnce() + UnwindSafe) -> String {
    *catch_unwind(test).expect_err("the test fails").downcast().expect("it has a message")
}

#[test]
fn the_code_does_what_is_declared() {
    let machines = [
        FRAMES,
        machine!("../tests/generated/tunnel.life"),
        machine!("../tests/generated/utf8.life"),
        machine!("../tests/generated/ws.life"),
        machine!("../examples/library/src/parser.life"),
        machine!("../examples/library/src/tcp.life"),
    ];
    for machine in machines {
        assert_eq!(machine.assert_matches_declaration(), [""; 0]);
    }
}

#[test]
fn the_file_of_the_template_is_current() {
    let Ran { exit, out, err } = run(&["export", "rust", &format!("{TEMPLATE}/lifecycle.life")]);
    assert_eq!((exit, err.as_str()), (0, ""));
    assert_expected(format!("{TEMPLATE}/machine.rs"), &out);
}

#[test]
fn the_template_is_proved() {
    need!(Z3);
    FRAMES.exported_to("templates/machine/machine.rs").assert_all_hold();
}

#[test]
fn a_file_that_is_edited_or_missing_fails_with_the_remedy() {
    let scratch = Scratch::new("standalone-edited");
    let exported = std::fs::read_to_string(format!("{TEMPLATE}/machine.rs")).expect("the template has it");
    let _ = FRAMES.exported_to(&scratch.file("windows.rs", exported.replace('\n', "\r\n")));

    let line = exported.lines().position(|line| line.contains("16384")).expect("it has the limit") + 1;
    let lines = exported.lines().count();
    for (text, place) in [
        (exported.replace("16384", "16385"), format!(":{line}: ")),
        (format!("{exported}impl Drop for Fields {{}}\n"), format!(":{}: ", lines + 1)),
        (String::new(), ":1: ".to_owned()),
    ] {
        let file = scratch.file("edited.rs", text);
        let message = message_of(|| _ = FRAMES.exported_to(&file));
        assert!(message.starts_with(&format!("{file}{place}")), "{message}");
        assert!(
            message.ends_with(&format!("export rust templates/machine/lifecycle.life --output {file}")),
            "{message}"
        );
    }
    assert!(message_of(|| _ = FRAMES.exported_to("missing.rs")).starts_with("cannot read `missing.rs`"));
}

/// The code is that of the file, and the declaration has an edit.
#[test]
fn each_kind_of_difference_is_found() {
    #[allow(warnings, unused, clippy::all, clippy::pedantic)]
    mod tunnel {
        selvedge_engine::__private::probe::expand! { [selvedge_engine::__private::probe] file = "../tests/generated/tunnel.life" }
    }

    for (written, planted, words) in [
        ("when left > 0", "when left > 1", "in place"),
        ("saturating_add(1)", "wrapping_add(1)", "in place"),
        ("frames: u32 = 0", "frames: u32 = 1", "`new`"),
        ("&bytes[end + 1..]", "&bytes[end..]", "in place"),
        ("Header { key };", "Header { key }; secure(key: Key): Header => set { key };", "in place"),
        ("+ 5s", "+ 6s", "the next timer"),
    ] {
        let text = include_str!("../../../tests/generated/tunnel.life");
        assert!(text.contains(written), "{written}");
        let system = GeneratedSystem::of_probe::<tunnel::__Probe>("tunnel.life", text.replace(written, planted).leak());
        let message = message_of(|| _ = system.assert_matches_declaration());
        assert!(message.contains("does not do what") && message.contains(words), "{planted}: {message}");
    }
}

#[test]
fn an_export_replaces_only_an_earlier_one() {
    let scratch = Scratch::new("standalone-output");
    scratch.file("mine.rs", "fn main() {}");
    let declaration = format!("{TEMPLATE}/lifecycle.life");
    let export = |file| run_in(scratch.directory(), &["export", "rust", &declaration, "--output", file]).exit;
    assert_eq!(["new.rs", "new.rs", "mine.rs"].map(export), [0, 0, 2]);
    assert_eq!(scratch.read("mine.rs"), "fn main() {}");
}

#[test]
fn a_declaration_that_needs_the_runtime_is_refused_with_its_line() {
    let scratch = Scratch::new("standalone-refused");
    for (text, words) in [
        ("machine M {\n    note: Json;\n    states initial final A;\n}", "m.life:2:5"),
        ("machine M {\n    type Id = uuid::Uuid;\n    id: Id;\n    states initial final A;\n}", "`#[standalone]`"),
        (include_str!("../../templates/order/lifecycle.life"), "a `context` needs the store"),
    ] {
        scratch.file("m.life", text);
        let Ran { exit, out, err } = run_in(scratch.directory(), &["export", "rust", "m.life", "--output", "m.rs"]);
        assert!(exit != 0 && out.is_empty() && err.contains(words), "{err}");
        assert_eq!(scratch.names(), ["m.life"]);
    }
}
