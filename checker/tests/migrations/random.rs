//! Random migrations against brute force.

use super::brute_force::{Migration, TRIGGERS};
use super::{judge, options, printed};
use fastrand::Rng;
use selvedge_checker::__private::migrate::MigrateOptions;
use selvedge_report::checklist::Finding;
use selvedge_spec::ir::RuleBody;
use selvedge_sql_schema::{MigrationRequest, plan_migration};
use selvedge_tests::generator::{Construct, Drawn, Generator, Version};
use selvedge_tests::{first_seed, need, scaled};
use std::collections::BTreeMap;

/// The kinds of declarations, which take turns. Each has all other constructs by chance.
fn generators() -> Vec<Generator> {
    let reason = "the brute force judges only safety";
    let all = Generator::all().without(Construct::Liveness, reason).without(Construct::Resettable, reason);
    let kinds = [Construct::Messages, Construct::Timers, Construct::Tenants, Construct::Totals, Construct::Outside];
    [all.clone()].into_iter().chain(kinds.map(|kind| all.clone().with(kind))).collect()
}

fn with_safety_rules(drawn: &Drawn) -> Drawn {
    let is_safety = |rule: &String| rule.starts_with("always") || rule.starts_with("never");
    drawn.edited(|outline| outline.rules.retain(is_safety)).expect("a declaration needs no rule")
}

/// The options of the least disruptive migration whose rows are all legal, if there is one.
fn fitting_options(old: &Drawn, new: &Drawn, version: &Version, random: &mut Rng) -> Option<MigrateOptions> {
    let modes = [&[][..], &["backfill", "recompute Lamp.used"], &["backfill"], &["offline"]];
    modes.into_iter().skip(random.usize(..4)).find_map(|mode| {
        let mut options = options(mode);
        options.migration.defaults.clone_from(&version.defaults);
        options.migration.renames.clone_from(&version.renames);
        options.migration.drops.clone_from(&version.drops);
        options.check.limits.worlds = Some(2_000);

        let request = MigrationRequest {
            old_text: Some(&old.text),
            backfill: options.backfill,
            recomputed: &options.recomputed,
            ..MigrationRequest::new(&options.migration)
        };
        let steps = plan_migration(&old.system.service(), &new.system.service(), request, options.dialect).ok()?;
        steps.problems.is_empty().then_some(options)
    })
}

fn compare(old: &Drawn, new: &Drawn, options: &MigrateOptions, counts: &mut BTreeMap<&str, usize>) {
    let judged = judge(&old.text, &new.text, options);
    let context = format!("{:?} {}\n{old}\n{new}\n{}", options.migration, options.backfill, printed(&judged));
    let (conversions, offline) = (&judged.steps.conversions, options.migration.offline);
    let explored = Migration { systems: [&old.system, &new.system], conversions, offline }.explore();
    let [_, broken] = &explored.broken;

    // The brute force has no late commands, and its clock soon stops.
    let reads_basis = |rule: &RuleBody| matches!(rule, RuleBody::Step(step) if step.reads_basis());
    let is_exact = explored.is_complete
        && [old, new]
            .iter()
            .all(|it| !it.system.uses_time() && !it.system.rules.iter().any(|it| reads_basis(&it.body)));

    for entry in judged.checklist.entries() {
        // If the triggers change what new code writes, the system does not describe the database any more.
        let rule = entry.subject.strip_prefix("rule `").filter(|_| !broken.contains(TRIGGERS));
        let Some(name) = rule.map(|it| it.trim_end_matches('`')).or((entry.subject == TRIGGERS).then_some(TRIGGERS))
        else {
            continue;
        };

        let kind = match &entry.finding {
            Finding::Established { scope } if scope.starts_with("as in the old") => {
                assert!(!broken.contains(name), "{name} breaks; {context}");
                "rules as in the old version"
            }
            // The brute force has no tests in its step. Those of `sql/testing` run them.
            Finding::Established { scope } if scope.ends_with("the tests of before.sql") => {
                assert!(offline, "old code runs after the test of {name}; {context}");
                "proved for tested rows"
            }
            Finding::Established { scope } if scope.starts_with("proved") => {
                assert!(!broken.contains(name), "{name} breaks; {context}");
                "proved"
            }
            Finding::Refuted { example } if is_exact && example.contains("within the bound") => {
                assert!(broken.contains(name), "{name} holds; {context}");
                "refuted in the same bound"
            }
            Finding::Refuted { .. } => "refuted otherwise",
            _ => "incomplete or bounded",
        };
        *counts.entry(kind).or_default() += 1;
    }

    let has_backfill = conversions.iter().any(|conversion| conversion.is_backfilled);
    let mode = if has_backfill { "backfills" } else { ["online", "offline"][usize::from(offline)] };
    *counts.entry(mode).or_default() += 1;
}

#[test]
#[ignore = "slow: needs Z3"]
fn migrations_agree_with_brute_force() {
    need!(Z3);
    let first = first_seed();
    let mut counts = BTreeMap::new();

    let seeds = (first..first + scaled(18)).zip(generators().into_iter().cycle());
    for (seed, generator) in seeds {
        let mut random = Rng::with_seed(seed);
        let mut candidates = generator.declarations_from(seed * 1_000).filter_map(|drawn| {
            let versions = drawn.versions(&mut random)?;
            let index = random.usize(1..3);
            let [old, new] = [index - 1, index].map(|it| with_safety_rules(&versions[it].drawn));
            let options = fitting_options(&old, &new, &versions[index], &mut random)?;
            Some((old, new, options))
        });

        let (old, new, options) = candidates.next().expect("the declarations do not end");
        compare(&old, &new, &options, &mut counts);
    }
    println!("migrations: {counts:?}");
    assert!(counts.contains_key("proved") && counts.keys().any(|kind| kind.starts_with("refuted")), "{counts:?}");
}
