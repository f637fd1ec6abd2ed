//! The errors of a declaration reach programs, from `lint` and from `check`.

use crate::commands::support::{Scratch, run_in};
use crate::reports::schema::faults;
use serde_json::{Value, json};

/// Two unknown names in line 2, after a character of several bytes.
const UNKNOWN: &str = "context a {\n    /* é */ record Pair { a: Strng, b: Nothing }\n}\n";

fn parsed(text: &str) -> Value {
    serde_json::from_str(text).unwrap_or_else(|error| panic!("{error}: {text}"))
}

#[test]
fn every_format_has_each_error_with_its_place() {
    let scratch = Scratch::new("refused");
    scratch.file("a.life", UNKNOWN);
    scratch.file("b.life", "context b {\n  const A = “<x>”;\n}");
    for command in ["lint", "check"] {
        let out = |format: &str| {
            let ran = run_in(scratch.directory(), &[command, "a.life", "b.life", "--format", format]);
            assert!(
                ran.exit == 3 && ran.err.contains("error[unknown_name]") && ran.err.contains("b.life:2"),
                "{}",
                ran.err
            );
            ran.out
        };
        let errors = parsed(&out("json"))["errors"].take();
        let place = |at: usize| json!(["path", "line", "column", "end_column", "code"].map(|key| &errors[at][key]));
        assert_eq!(place(0), json!(["a.life", 2, 30, 35, "unknown_name"]));
        assert_eq!(place(2), json!(["b.life", 2, 13, 14, "syntax"]));
        assert_eq!(errors[0]["help"], "did you mean `String`?");
        let run = parsed(&out("sarif"))["runs"][0].take();
        let results = run["results"].as_array().expect("results");
        assert_eq!(results.len(), 3);
        for (result, error) in results.iter().zip(errors.as_array().expect("errors")) {
            let index = result["ruleIndex"].as_u64().and_then(|index| usize::try_from(index).ok()).expect("an index");
            assert_eq!(run["tool"]["driver"]["rules"][index]["id"], result["ruleId"]);
            assert_eq!(result["locations"][0]["physicalLocation"]["region"]["startColumn"], error["column"]);
        }
        let annotations = out("github");
        assert_eq!(annotations.matches("a.life,line=2,title=unknown_name::").count(), 2, "{annotations}");
        let tests = out("junit");
        let tests = roxmltree::Document::parse(&tests).expect("XML");
        assert_eq!(tests.descendants().filter(|node| node.has_tag_name("error")).count(), 3);
        assert!(out("markdown").contains("    b.life:2:13: error[syntax]") && out("html").contains("b.life:2:13"));
    }
}

/// A report of an earlier run must not stay in place and say that everything holds.
#[test]
fn a_refused_check_replaces_its_reports_and_is_never_a_pass() {
    let scratch = Scratch::new("refused-stale");
    scratch.file("a.life", UNKNOWN);
    scratch.file("r.json", "earlier");
    assert_eq!(run_in(scratch.directory(), &["check", "typo.life", "--report", "json=r.json"]).exit, 2);
    let report = parsed(&scratch.read("r.json"));
    assert_eq!(json!([report["verdict"], report["errors"][0]["code"]]), json!(["incomplete", "unreadable"]));
    assert_eq!(run_in(scratch.directory(), &["check", "a.life", "--report", "json=r.json"]).exit, 3);
    let report = parsed(&scratch.read("r.json"));
    assert_eq!(faults(&parsed(include_str!("../../schema/report.schema.json")), &report), [""; 0]);
    assert_eq!(json!([report["verdict"], report["errors"][0]["code"]]), json!(["incomplete", "unknown_name"]));
    let lint = |name| parsed(&run_in(scratch.directory(), &["lint", name, "--format", "json"]).out)["errors"].take();
    assert_eq!(lint("typo.life")[0]["code"], "unreadable");
    assert_eq!(lint("container"), json!([]));
}

fn wide(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn bytes_that_are_not_text_are_refused_at_their_place() {
    let scratch = Scratch::new("encodings");
    let lone_surrogate = [wide("\u{feff}\n//", u16::to_le_bytes), vec![0, 0xd8, b'a', 0]].concat();
    for (bytes, words) in [
        (wide("{ }", u16::to_le_bytes), "line 1 has an invalid byte in column 2"),
        (wide("{ }", u16::to_be_bytes), "line 1 has an invalid byte in column 1"),
        (lone_surrogate, "line 2 has an invalid byte in column 3"),
        (b"\n\n// f\xfcr".to_vec(), "line 3 has an invalid byte in column 5; save the file as UTF-8"),
        (b"// f\xc3".to_vec(), "line 1 has an invalid byte in column 5"),
    ] {
        scratch.file("a.life", bytes);
        for command in ["lint", "fmt", "replay"] {
            let ran = run_in(scratch.directory(), &[command, "a.life"]);
            assert!(ran.exit == 2 && ran.err.contains(words), "{command}: {}", ran.err);
        }
    }
}

#[test]
fn a_byte_order_mark_changes_no_message() {
    let scratch = Scratch::new("marks");
    let lint = |bytes: Vec<u8>| {
        scratch.file("a.life", bytes);
        let ran = run_in(scratch.directory(), &["lint", "a.life"]);
        (ran.exit, ran.err)
    };

    let clean = lint(UNKNOWN.into());
    let marked = format!("\u{feff}{UNKNOWN}");
    for bytes in [wide(&marked, u16::to_le_bytes), wide(&marked, u16::to_be_bytes), marked.into_bytes()] {
        assert_eq!(lint(bytes), clean);
    }
}

#[test]
fn formatting_keeps_the_encoding_or_refuses() {
    let scratch = Scratch::new("formatted-marks");
    let fmt = |options: &[&str]| run_in(scratch.directory(), &[&["fmt", "a.life"], options].concat());
    let untidy = "\u{feff}context   a { enum A { B } }";

    scratch.file("a.life", untidy);
    assert_eq!(fmt(&[]).exit, 0);
    let tidy = scratch.read("a.life");
    assert!(tidy.starts_with("\u{feff}context a {"), "{tidy}");

    scratch.file("a.life", wide(&tidy, u16::to_le_bytes));
    assert_eq!(fmt(&[]).exit, 0);

    let path = scratch.file("a.life", wide(untidy, u16::to_le_bytes));
    assert_eq!(fmt(&["--check"]).exit, 1);
    let refused = fmt(&[]);
    assert!(refused.exit == 2 && refused.err.contains("save it as UTF-8"), "{}", refused.err);
    assert_eq!(std::fs::read(path).expect("it exists"), wide(untidy, u16::to_le_bytes));
}

#[test]
fn a_rust_file_stands_for_the_file_that_it_includes() {
    let scratch = Scratch::new("included");
    std::fs::create_dir_all(scratch.directory().join("src")).expect("a folder");
    scratch.file("Cargo.toml", "");
    scratch.file("src/a.life", UNKNOWN);
    scratch.file("src/lib.rs", "selvedge::lifecycle!(file = \"src/a.life\");");
    scratch.file("src/two.rs", "lifecycle!(file = \"a.life\"); mod b { lifecycle![file = \"b.life\"]; }");
    for (folder, file) in [("", "src/lib.rs"), ("src", "lib.rs")] {
        let ran = run_in(&scratch.directory().join(folder), &["lint", file]);
        assert!(ran.exit == 3 && ran.err.contains("src/a.life:2:30"), "{}", ran.err);
    }
    assert!(run_in(scratch.directory(), &["lint", "src/two.rs"]).err.contains("from `a.life`, `b.life`: name one"));
}
