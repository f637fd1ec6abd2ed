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

#[test]
fn other_encodings_are_named() {
    let scratch = Scratch::new("encodings");
    let wide = |text: &str, bytes: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(bytes).collect::<Vec<u8>>();
    for (bytes, words) in [
        (wide("\u{feff}{ }", u16::to_le_bytes), "but UTF-16"),
        (wide("{ }", u16::to_le_bytes), "but UTF-16"),
        (wide("{ }", u16::to_be_bytes), "but UTF-16"),
        (b"\n\n// f\xfcr".to_vec(), "in line 3 is invalid"),
    ] {
        scratch.file("a.life", bytes);
        for command in ["lint", "fmt", "replay"] {
            let ran = run_in(scratch.directory(), &[command, "a.life"]);
            assert!(ran.exit == 2 && ran.err.contains(words), "{command}: {}", ran.err);
        }
    }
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
