//! No lint refuses a declaration of the past, which nobody may be able to edit. Errors do.

use super::support::{ROOT, Scratch, run_in};
use selvedge_spec::{Code, examine, examine_without_lints, source};
use std::process::Command;

/// `Purge` escapes the rule, nothing reports `Lost`, and the attribute suppresses nothing.
const OLD: &str = r#"context shop @ "1" {
    #[allow(unused_type, reason = "it was unused once")]
    newtype Cents(Int in 0..=9);
    error Lost {}
    entity Bill { key id: Int; total: Cents; states initial Open, final Paid; move pay: Open -> Paid; }
    command Pay(id: Int, total: Cents) on Bill[id] { made when absent => create, set { total }; paid when in Open => move pay; stays otherwise => keep; }
    command Purge(id: Int) on Bill[id] { purged when present => delete; stays otherwise => keep; }
    always stays_paid: step of Bill: before in Paid implies after in Paid;
}"#;

fn without_lints(text: &str) -> String {
    let text = text.replace("#[allow(unused_type, reason = \"it was unused once\")]", "").replace("error Lost {}", "");
    text.replace("always stays_paid", "#[allow(skipped_deletion, reason = \"bills are purged\")] always stays_paid")
}

fn exit(scratch: &Scratch, line: &str) -> i32 {
    run_in(scratch.directory(), &line.split(' ').collect::<Vec<_>>()).exit
}

#[test]
fn lints_refuse_only_the_new_version() {
    let scratch = Scratch::new("old-version");
    scratch.file("old.life", OLD);
    scratch.file("old.rs", format!("lifecycle! {{ {OLD} }}"));
    scratch.file("including.rs", "lifecycle!(file = \"old.life\");");
    scratch.file("wrong.life", OLD.replace("move pay;", "move buy;"));
    scratch.file("new.life", without_lints(OLD).replace("\"1\"", "\"2\""));
    for arguments in ["init -q", "add .", "-c user.name=test -c user.email=test@example.com commit -qm old"] {
        let status = Command::new("git").args(arguments.split(' ')).current_dir(scratch.directory()).status();
        assert!(status.expect("git runs").success());
    }

    for command in ["diff", "migrate"] {
        for old in ["old.life", "old.rs", "including.rs", "HEAD:old.life", "HEAD:old.rs"] {
            assert_eq!(exit(&scratch, &format!("{command} {old} new.life --solver absent")), 0, "{command} {old}");
            assert_eq!(exit(&scratch, &format!("{command} new.life {old} --solver absent")), 3, "{command} {old}");
        }
        for wrong in ["wrong.life", "HEAD:wrong.life"] {
            assert_eq!(exit(&scratch, &format!("{command} {wrong} new.life")), 3, "{command} {wrong}");
        }
    }

    // The expression of a default is read in the old declaration.
    let copied = scratch.read("new.life").replace("total: Cents;", "total: Cents; first: Cents;");
    scratch.file("copied.life", copied.replace("set { total }", "set { total, first = input.total }"));
    let options = "--offline --default Bill.first=self.total --solver absent";
    assert_eq!(exit(&scratch, &format!("migrate HEAD:old.life copied.life {options}")), 0);
}

#[test]
fn a_saved_path_is_replayed_despite_lints() {
    let scratch = Scratch::new("old-report");
    let faulty = OLD.replace("always stays_paid", "never paid: some b in Bill: b in Paid; always stays_paid");
    scratch.file("shop.life", without_lints(&faulty));
    assert_eq!(exit(&scratch, "check shop.life --solver absent --report json=report.json"), 1);

    scratch.file("shop.life", &faulty);
    assert_eq!(exit(&scratch, "lint shop.life"), 3);
    for arguments in [&["replay", "report.json"][..], &["replay", "report.json", "--against", "shop.life"]] {
        let ran = run_in(scratch.directory(), arguments);
        assert!(ran.exit == 0 && ran.out.contains("violates") && ran.out.contains("shop.life:"), "{}", ran.text());
    }
}

/// The reference has a declaration for each code.
#[test]
fn each_lint_is_ignored_and_no_error() {
    let reference = std::fs::read_to_string(format!("{ROOT}/docs/reference/errors.md")).expect("the page exists");
    let mut ignored = Vec::new();
    for block in reference.split("```selvedge refused ").skip(1) {
        let (text, _) = block.split_once('\n').and_then(|(_, rest)| rest.split_once("```")).expect("a block");
        let Ok(tokens) = source::tokens(text) else { continue };
        let problem = examine(tokens.clone(), true).diagnostics.remove(0);

        let is_lint = problem.code.is_allowable()
            || problem.code.name() == "two_readings"
            || problem.message.ends_with("does not occur here");
        assert_eq!(examine_without_lints(tokens, true).diagnostics.is_empty(), is_lint, "{text}");
        ignored.push(problem.code);
    }
    assert!(Code::ALL.iter().copied().filter(|code| code.is_allowable()).all(|code| ignored.contains(&code)));
}
