//! `export audit` and `export adoption`, and the commands that read the wire names of states.

use crate::commands::support::{Scratch, run_in, transcript_in};
use selvedge_tests::need;

const DOOR: &str = r#"context example.door @ "1" {
    wire { states: "kebab-case" }
    entity Door { key id: Int; knocks: List<Timestamp>; states initial FullyShut, final Open as "ajar"; move push: FullyShut -> Open; }
    table Door as "doors" {}
    command Push(id: Int) on Door[id] {
        hung when absent => create, set { knocks = [] };
        pushed when in FullyShut => move push;
        kept otherwise => keep;
    }
    bound one { Door: {1}; }
}"#;

#[test]
fn the_transcript_of_both_exports_is_current() {
    let scratch = Scratch::new("existing_tables");
    scratch.file("door.life", DOOR.replace("Timestamp", "Bool"));
    let runs = ["audit", "adoption"].map(|format| ["export", format, "door.life", "--dialect", "postgres"]);
    transcript_in(scratch.directory(), "existing_tables.txt", &[&runs[0], &runs[1]]);
}

#[test]
fn a_rule_that_sql_cannot_check_is_named_and_changes_the_exit_code() {
    let scratch = Scratch::new("unchecked_rule");
    let rule = r#"always late: all d in Door: all k in d.knocks: k > "2026-01-01T00:00:00Z"; bound one"#;
    scratch.file("plain.life", DOOR);
    scratch.file("ruled.life", DOOR.replace("bound one", rule));
    for format in ["audit", "adoption"] {
        let export = |file| run_in(scratch.directory(), &["export", format, file, "--dialect", "postgres"]);
        let (plain, ruled) = (export("plain.life"), export("ruled.life"));
        assert_eq!((plain.exit, plain.err.as_str()), (0, ""));
        assert_eq!(ruled.exit, 4);
        assert!(ruled.err.contains("not checked: the rule `late`") && ruled.out.contains("checked: the rule `late`"));
    }
}

#[test]
fn an_adoption_needs_a_table_to_adopt() {
    let scratch = Scratch::new("nothing_to_adopt");
    scratch.file("door.life", DOOR);
    for (entity, words) in [("Door", "no table to adopt"), ("Dor", "no such entity")] {
        let ran = run_in(
            scratch.directory(),
            &["export", "adoption", "door.life", "--dialect", "sqlite", "--create", entity],
        );
        assert!(ran.exit == 2 && ran.err.contains(words), "{}", ran.err);
    }
}

#[test]
fn logs_and_differences_use_the_wire_names_of_states() {
    need!(Z3);
    let scratch = Scratch::new("state_wire_names");
    scratch.file("door.life", DOOR);
    let row = |state| format!("{{\"row\": {{\"id\": 1, \"knocks\": [], \"state\": \"{state}\"}}}}\n");
    let exit = |arguments: &[&str]| run_in(scratch.directory(), arguments).exit;
    for (states, expected) in [(["fully-shut", "ajar"], 0), (["ajar", "fully-shut"], 1)] {
        scratch.file("log.jsonl", states.map(row).concat());
        assert_eq!(exit(&["trace", "door.life", "log.jsonl"]), expected, "{states:?}");
    }
    for (from, to, expected) in [("Open", "Ajar", 0), ("\"doors\"", "\"gates\"", 0), ("\"ajar\"", "\"open\"", 1)] {
        scratch.file("new.life", DOOR.replace(from, to));
        assert_eq!(exit(&["diff", "door.life", "new.life"]), expected, "{to}");
    }
}
