//! Each command of `selvedge` handles outside items, or refuses them in words.

use super::example_path;
use crate::commands::support::run;
use selvedge_tests::need;

/// Runs the program with `FILE` as the charge. Returns its exit code and everything that it prints.
fn selvedge(arguments: &str) -> (Option<i32>, String) {
    let file = example_path("charge");
    let arguments = arguments.split(' ').map(|word| if word == "FILE" { &file } else { word });
    let ran = run(&arguments.collect::<Vec<_>>());
    (Some(ran.exit), ran.text())
}

#[test]
fn exports_of_the_service_contain_nothing_outside() {
    for format in ["schema", "openapi", "sql --dialect postgres", "audit --dialect sqlite"] {
        let (exit, text) = selvedge(&format!("export {format} FILE"));
        assert_eq!(exit, Some(0), "{text}");
        for word in ["Execute", "Charge", "\"charge\"", " charge ", "the message", "/commands/Confirm"] {
            assert!(!text.contains(word), "`{word}` in {format}: {text}");
        }
    }
    for (name, words) in
        [("webhooks", ["Remote", "Change"]), ("early-webhook", ["Charge", "Pay\""]), ("refunds", ["PayBack", "Refund"])]
    {
        for format in ["schema", "openapi"] {
            let (exit, text) = selvedge(&format!("export {format} {}", example_path(name)));
            assert!(exit == Some(0) && !words.iter().any(|word| text.contains(word)), "{format} of {name}: {text}");
        }
    }
}

#[test]
fn documents_show_the_declaration_as_written() {
    need!(Z3);
    for command in ["doc FILE", "export json FILE", "graph FILE --entity Renewal"] {
        let (exit, text) = selvedge(command);
        assert!(exit == Some(0) && text.contains("from Charged") && !text.contains("Confirm message"), "{text}");
    }
    for command in ["check FILE --format html", "diff FILE FILE"] {
        let (exit, text) = selvedge(command);
        assert!(exit == Some(0) && !text.contains("Confirm message"), "{text}");
    }
}

#[test]
fn diff_passes_no_weaker_rule_about_outside_items() {
    let old = "context post {
        entity Letter { key id: Int; states initial final Sent; }
        event Posted { id: Int }
        command Send(id: Int) on Letter[id] { sent when absent => create, emit Posted; again otherwise => keep; }
        command Burn(id: Int) on Letter[id] { burnt when present => delete; unknown when absent => keep; }
        outside office {
            entity Copy { key id: Int; states initial final Filed; }
            command File(id: Int) on Copy[id] from Posted { filed when absent => create; again otherwise => keep; }
        }
        bound two { Letter: 2; Copy: 2; }
        always few within two: count(c in Copy) <= 3;
        eventually filed: all l in Letter: l in Sent leads to Copy[l.id] is some;
    }";
    let folder = selvedge_tests::Scratch::new("outside");
    for (from, to, passes) in [
        ("eventually filed", "eventually filed under fair Send", false),
        ("Copy: 2;", "Copy: 2; without Burn;", false),
        ("Letter: 2;", "Letter: 1;", false),
        ("Copy: 2;", "Copy: 3;", true),
    ] {
        let ran = run(&["diff", &folder.file("old.life", old), &folder.file("new.life", old.replace(from, to))]);
        assert_eq!((ran.exit == 0, ran.text().contains("error")), (passes, false), "{to}: {}", ran.text());
    }
}
