//! The assumptions of `selvedge migrate`, as `checker/SOUNDNESS.md` lists them. `pairs.txt` describes its own format.

use super::runs::with_short_runs;
use super::{judge, options, printed, versions};
use crate::unbounded::support::pairs;
use selvedge_checker::__private::migrate::MigrateOptions;
use selvedge_report::verdict::Exit;
use selvedge_tests::need;

/// Returns the exit code and the output.
fn migrate(text: &str) -> (Exit, String) {
    migrate_with(text, std::convert::identity)
}

fn migrate_with(text: &str, adjust: fn(MigrateOptions) -> MigrateOptions) -> (Exit, String) {
    let [_, words, both] = text.splitn(3, '\n').collect::<Vec<_>>()[..] else { panic!("{text}") };
    let [old, new] = versions(both);
    let judged = judge(&old, &new, &adjust(options(&words.split("; ").collect::<Vec<_>>())));
    (judged.checklist.exit(), printed(&judged))
}

fn read_pairs() -> String {
    std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/migrations/pairs.txt"))
        .expect("the file exists")
}

#[test]
#[ignore = "slow: takes several seconds"]
fn each_assumption_is_made_only_where_it_is_true() {
    need!(Z3);
    let text = read_pairs();
    let mut failures = Vec::new();
    for (title, sides) in pairs(&text).skip(1) {
        let refusal = sides[0].lines().next().expect("a line");
        let [(first, broken), (second, kept)] = sides.each_ref().map(|side| migrate(side));
        let passes_without_run =
            refusal.ends_with("in this run") && migrate_with(&sides[0], with_short_runs).0 == Exit::Holds;
        if first == Exit::Holds || passes_without_run || !broken.contains(refusal) || second != Exit::Holds {
            failures.push(format!("{title}:\n{broken}{kept}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn known_paths_lead_through_outside_systems() {
    need!(Z3);
    let text = read_pairs();
    let (_, [broken, _]) =
        pairs(&text).find(|pair| pair.0 == "an outside system that answers otherwise").expect("the pair exists");
    let (_, printed) = migrate(&broken);
    assert!(printed.contains("violated in this run"), "{printed}");
}

#[test]
fn a_premise_that_no_step_can_test_is_printed() {
    need!(Z3);
    let expected = [
        ("an old message that breaks a rule about outside rows", "`all a in emitted Posted: "),
        ("an old message whose answer is ignored", "that the commands of the two versions can produce"),
    ];
    let text = read_pairs();
    for (title, premise) in expected {
        let (_, [_, kept]) = pairs(&text).find(|pair| pair.0 == title).expect("the pair exists");
        let (_, printed) = migrate(&kept);
        assert!(printed.lines().next().is_some_and(|headline| !headline.contains(['(', ';'])), "{printed}");
        assert!(printed.contains(&format!("assumed, because no step can test it: {premise}")), "{printed}");
    }
}
