//! `migrate` against `check`.

use super::edits::{first_version, next_versions};
use super::{json, run, seeds};
use fastrand::Rng;
use selvedge_engine::__private::rules::rules_of;
use selvedge_tests::generator::Drawn;
use selvedge_tests::{Scratch, need};

/// Lists the rules that `check` refutes in a file, built-in ones too.
fn refuted(scratch: &Scratch, file: &str) -> Vec<String> {
    let report = json(&run(scratch, &["check", file, "--format", "json", "--threads", "1", "--max-worlds", "300"]));
    let rules = report["systems"][0]["rules"].as_array().unwrap_or_else(|| panic!("{report}"));
    let violated = rules.iter().filter(|rule| rule["verdict"] == "violated");
    violated.map(|rule| rule["name"].as_str().expect("a name").to_owned()).collect()
}

/// The declaration with at most one of its rules, so that no other is the reason for a refusal.
fn with_rule(drawn: &Drawn, name: &str) -> Drawn {
    drawn.edited(|outline| outline.rules.retain(|rule| declares(rule, name))).expect("a declaration needs no rule")
}

/// Returns true if a text declares the rule with a name. It can begin with a comment, or be `reach every move`.
fn declares(text: &str, name: &str) -> bool {
    let head = text.lines().map(str::trim).find(|line| !line.starts_with("//")).expect("it is more than a comment");
    let own = head.split([' ', ':']).nth(1);
    own == Some(name) || (own == Some("every") && head.contains(&name.replace('_', " ")))
}

/// Many of these rules are false in both versions and untouched. `--unproved` accepts all that is not refuted.
#[test]
#[ignore = "slow: needs Z3"]
fn no_migration_passes_to_a_version_that_a_check_refutes() {
    need!(Z3);
    let scratch = Scratch::new("migration-law");
    let mut refused = 0;

    for seed in seeds(3) {
        let random = &mut Rng::with_seed(seed);
        let old = first_version(seed, random);
        let versions = next_versions(&old, random);
        let Some(new) = random.choice(&versions) else { continue };
        scratch.file("whole.life", &new.text);

        let names = refuted(&scratch, "whole.life");
        for name in &names {
            let [old, new] = [&old, new].map(|drawn| with_rule(drawn, name));
            scratch.file("old.life", &old.text);
            scratch.file("new.life", &new.text);

            let mut arguments = vec!["migrate", "old.life", "new.life", "--offline", "--unproved", "--memory", "8"];
            let remaining = rules_of(&new.system);
            for other in remaining.iter().filter(|it| it.name != *name && names.contains(&it.name)) {
                arguments.extend(["--skip-rule", &other.name]);
            }
            let ran = run(&scratch, &arguments);
            assert_eq!(ran.exit, 1, "case {seed} breaks {name:?}: {old}\n{new}\n{}", ran.text());
            refused += usize::from(ran.out.contains(&format!("rule `{name}`: violated")));
        }
    }
    println!("refuted rules: {refused}");
    assert!(refused > 0);
}
