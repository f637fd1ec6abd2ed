//! Each command of `selvedge` handles outside items, or refuses them in words.

use super::example_path;
use crate::commands::support::run;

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
    for command in ["doc FILE", "export json FILE", "graph FILE --entity Renewal"] {
        let (exit, text) = selvedge(command);
        assert!(exit == Some(0) && text.contains("from Charged") && !text.contains("Confirm message"), "{text}");
    }
    for command in ["check FILE --format html", "diff FILE FILE"] {
        let (exit, text) = selvedge(command);
        assert!(exit == Some(0) && !text.contains("Confirm message"), "{text}");
    }
}
