//! What is proved without a bound, inferred invariants included, breaks neither within a bound nor on the database.

use super::driver::Driver;
use super::store::Interpreted;
use super::{ACTIONS, Counts, Disagreement, RUNS, check, draw_start, generators, rules, verdict};
use crate::support::check_narrowly;
use crate::support::{declare, in_memory};
use fastrand::Rng;
use selvedge_engine::Options;
use selvedge_report::report::Extent;
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Rule, RuleKind};
use selvedge_tests::generator::{Construct, Drawn};
use selvedge_tests::{first_seed, need, scaled};
use std::sync::Arc;

#[tokio::test]
#[ignore = "slow: needs Z3"]
async fn no_proved_rule_breaks_in_a_bound_or_on_the_database() {
    need!(Z3);

    let [outside, others @ ..] = generators();
    let own = [
        outside.with(Construct::Tenants).with(Construct::Timers),
        super::storable().with(Construct::Reads).with(Construct::CommandsInFlight),
        super::storable().with(Construct::Lists).with(Construct::Messages),
    ];
    let first_seeds = (first_seed()..).step_by(1_000_000);
    let mut kinds: Vec<_> =
        own.iter().chain(&others).zip(first_seeds).map(|(it, seed)| it.declarations_from(seed)).collect();

    let mut counts = Counts::default();
    for kind in (0..kinds.len()).cycle().take(scaled(3)) {
        let drawn = kinds[kind].next().unwrap();
        if let Err(Disagreement(words)) = Box::pin(compare(&drawn, &mut counts)).await {
            panic!("{words}\n{drawn}");
        }
    }

    println!("proofs: {counts}");
    assert!(counts.0["proved rules"] > 0, "{counts}");
}

/// Returns the declaration with its inferred invariants as further rules, and all proved rules.
fn prove(drawn: &Drawn) -> (Drawn, Vec<Rule>) {
    let mut options = Options { threads: Some(1), ..Options::default() };
    options.unbounded.enabled = true;
    options.limits.worlds = Some(100);
    let report = check_narrowly(&declare(&drawn.text), &options).unwrap_or_else(|no| panic!("{}", no.message));

    let invariants = &report.unbounded.as_ref().unwrap().invariants;
    let extended = drawn.edited(|outline| outline.rules.extend_from_slice(invariants));
    let extended = extended.unwrap_or_else(|| panic!("{invariants:?} are invalid in {drawn}"));

    let mut proved = extended.system.rules.clone();
    proved.retain(|rule| {
        let is_inferred = rule.name.text.starts_with("inferred_");
        let has_proof = report.scope(rule.name.as_str()).is_some_and(|scope| scope.extent == Extent::Unbounded);
        matches!(rule.kind, RuleKind::Always | RuleKind::Never) && (is_inferred || has_proof)
    });
    (extended, proved)
}

async fn compare(drawn: &Drawn, counts: &mut Counts) -> Result<(), Disagreement> {
    let (drawn, proved) = prove(drawn);
    counts.add("declarations", true);
    counts.add("proved rules", proved.len());

    let bounded = check(&declare(&drawn.text));
    if let Some(rule) = proved.iter().find(|rule| verdict(&bounded, rule.name.as_str()) == Some(Verdict::Violated)) {
        return Err(format!("the bound breaks the proved rule `{}`", rule.name).into());
    }
    counts.add("complete bounds", bounded.incomplete.is_none());

    // No constraint may help a rule, and a proof holds for any delay.
    let mut service = drawn.system.service().into_owned();
    service.rules.clear();
    let service = Interpreted::install(service);
    let mut system = drawn.system.clone();
    system.bounds[0].delay.fill(None);
    let system = Arc::new(system);

    let mut rng = Rng::with_seed(drawn.seed);
    for _ in 0..RUNS {
        let run = draw_start(&system, &mut rng);
        let mut driver = Driver::open(in_memory().await, &service, &system.bounds[0], run, &mut rng, counts).await?;
        driver.drive(ACTIONS).await?;

        let run = driver.run;
        if let Some(rule) = proved.iter().find(|rule| rules::breaks(&run, rule)) {
            return Err(format!("a run breaks the proved rule `{}`\n{}", rule.name, run.story).into());
        }
        counts.add("steps", run.steps.len());
    }
    Ok(())
}
