//! `migrate` against `check`.

use super::edits::{first_version, next_versions};
use super::{run, seeds};
use fastrand::Rng;
use selvedge_engine::check::{CheckPlan, Options};
use selvedge_engine::declaration::Declaration;
use selvedge_engine::report::{Extent, Report};
use selvedge_engine::verdict::Verdict;
use selvedge_tests::generator::Drawn;
use selvedge_tests::{Scratch, need};

fn check(drawn: &Drawn, bound: Option<&str>) -> Report {
    let declaration = Declaration::parse("drawn.life", &drawn.text, false).expect("it is valid");
    let mut options = Options { threads: Some(1), bound: bound.map(str::to_owned), ..Options::default() };
    options.limits.worlds = Some(300);
    let rules: Vec<_> = drawn.system.rules.iter().map(|rule| rule.name.to_string()).collect();
    CheckPlan::new().only_rules(&rules).check_interpreted(&declaration, &options).expect("it can be checked")
}

/// The rules that a short search refutes. Most edits lose no rule, and this spares them a proof.
fn refuted(drawn: &Drawn) -> Vec<String> {
    let rules = check(drawn, Some("drawn")).rules.into_iter();
    rules.filter(|rule| rule.verdict == Verdict::Violated).map(|rule| rule.name).collect()
}

fn is_proved(drawn: &Drawn, name: &str) -> bool {
    let report = check(drawn, None);
    report.rules.iter().any(|rule| rule.name == name && rule.verdict == Verdict::Holds)
        && report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded)
}

/// The declaration with one rule, so that no other is the reason for a refusal.
fn with_rule(drawn: &Drawn, name: &str) -> Drawn {
    drawn
        .edited(|outline| outline.rules.retain(|rule| rule.split([' ', ':']).nth(1) == Some(name)))
        .expect("a declaration needs no rule")
}

#[test]
#[ignore = "slow: needs Z3"]
fn no_migration_passes_that_loses_a_proved_rule() {
    need!(Z3);
    let scratch = Scratch::new("migration-law");
    let mut lost = 0;

    for seed in seeds(5) {
        let random = &mut Rng::with_seed(seed);
        let old = first_version(seed, random);
        let false_before = refuted(&old);

        for new in next_versions(&old, random) {
            for name in refuted(&new).iter().filter(|name| !false_before.contains(name)) {
                let [old, new] = [&old, &new].map(|drawn| with_rule(drawn, name));
                if old.system.rules.is_empty() || !is_proved(&old, name) {
                    continue;
                }

                scratch.file("old.life", &old.text);
                scratch.file("new.life", &new.text);
                let ran = run(&scratch, &["migrate", "old.life", "new.life", "--offline", "--memory", "8"]);
                assert!(matches!(ran.exit, 1 | 4), "case {seed} loses {name:?}: {old}\n{new}\n{}", ran.text());
                lost += 1;
            }
        }
    }
    println!("lost rules: {lost}");
    assert!(lost > 0);
}
