//! The running system as the oracle: random declarations run on `selvedge-sql` with its real workers, and the tools
//! must agree with what happens.
//!
//! | module | does |
//! | --- | --- |
//! | `store`, `layout`, `totals` | let `selvedge-sql` run a declaration that is not compiled |
//! | `driver`, `outside`, `run` | make a random run, and record it |
//! | `steps` | each step of the run is one of the checker |
//! | `rules` | the run breaks no declared rule that holds |
//! | `proofs` | it breaks no rule that is proved without a bound |
//! | `refuted` | no rule holds that is written to be false in the run |
//! | `history` | `selvedge trace` accepts the history, and refuses it with a wrong reply |
//! | `migrations` | after two random migrations, the rows are as `selvedge migrate` has said |
//!
//! The interpreter replaces the generated dispatcher, and no clock has a skew.

mod driver;
mod history;
mod layout;
mod migrations;
mod outside;
mod proofs;
mod refuted;
mod rules;
mod run;
mod steps;
mod store;
mod totals;

use crate::support::check_narrowly;
use crate::support::{declare, in_memory, sql};
use driver::Driver;
use fastrand::Rng;
use run::Run;
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{Value, first_worlds};
use selvedge_spec::ir::{CLOCK_START, System};
use selvedge_sql::Backend;
use selvedge_sql_testing::Server;
use selvedge_tests::generator::{Construct, Drawn, Generator};
use selvedge_tests::scaled;
use sqlx::Pool;
use sqlx::postgres::PgPoolOptions;
use std::collections::BTreeMap;
use std::fmt::{self, Display};
use std::sync::Arc;
use store::Interpreted;

/// The number of runs of a declaration.
const RUNS: usize = 3;
/// The number of random actions in a run.
const ACTIONS: usize = 24;

#[tokio::test]
async fn the_tools_agree_with_runs_on_sqlite() {
    let counts = compare_all(declarations(), 500_000, in_memory).await;
    println!("runs on SQLite: {counts}");

    for what in
        ["totals", "timers fired", "messages sent", "failed sends", "refuted rules violated", "wrong replies refused"]
    {
        assert!(counts.0.get(what).is_some_and(|count| *count > 0), "no {what}: {counts}");
    }
}

#[tokio::test]
async fn the_tools_agree_with_runs_on_postgres() {
    let Some(server) = Server::start() else { return };
    let url = server.url();
    let empty_database = async || {
        let pool = PgPoolOptions::new().max_connections(1).test_before_acquire(false).connect(&url).await.unwrap();
        sql(&pool, "DROP SCHEMA public CASCADE; CREATE SCHEMA public").await;
        pool
    };

    let counts = compare_all(declarations() / 4, 0, empty_database).await;
    println!("runs on PostgreSQL: {counts}");
}

fn declarations() -> usize {
    scaled(16)
}

/// The declarations that have SQL tables.
fn storable() -> Generator {
    Generator::all().without(Construct::Composites, "SQL selects no rows by a part of one")
}

/// The kinds of declarations, which take turns. Each has other constructs by chance.
fn generators() -> [Generator; 8] {
    let reason = "with time, the checker explores nothing";
    let timed = storable().without(Construct::Reads, reason).without(Construct::CommandsInFlight, reason);
    [
        timed.clone().with(Construct::Outside).with(Construct::RejectedMessages),
        timed.clone().with(Construct::SeveralMessages).with(Construct::RejectedMessages),
        timed.clone().with(Construct::SeveralReceivers).with(Construct::RejectedMessages),
        timed.clone().with(Construct::ComputedKeys).with(Construct::Timers),
        timed.clone().with(Construct::MessageDelays).with(Construct::Timers),
        timed.clone().with(Construct::SearchesByTime),
        timed.with(Construct::PastDates),
        storable(),
    ]
}

async fn compare_all<B: Backend>(
    declarations: usize,
    first_seed: u64,
    empty_database: impl AsyncFn() -> Pool<B>,
) -> Counts {
    let first_seeds = (first_seed..).step_by(1_000_000);
    let mut kinds: Vec<_> = generators().iter().zip(first_seeds).map(|(it, seed)| it.declarations_from(seed)).collect();
    let mut counts = Counts::default();
    let mut disagreements = Vec::new();

    for (index, kind) in (0..kinds.len()).cycle().take(declarations).enumerate() {
        let drawn = with_rejected_repeats(kinds[kind].next().unwrap());
        if let Err(Disagreement(words)) = Box::pin(compare(&drawn, &empty_database, &mut counts)).await {
            disagreements.push(format!("declaration {index}: {words}\n{drawn}"));
        }
    }

    counts.add("totals", totals::SUPPLIED.take());
    assert!(disagreements.is_empty(), "{}\n{counts}", disagreements.join("\n"));
    counts
}

/// Lets an outside system reject the repeats that it would ignore. That blocks a row whose worker has missed an answer.
fn with_rejected_repeats(drawn: Drawn) -> Drawn {
    if !drawn.has(Construct::Outside) || !drawn.has(Construct::RejectedMessages) {
        return drawn;
    }
    let edited = drawn.edited(|outline| {
        let outcomes = outline.commands.iter_mut().filter(|it| it.name == "Serve").flat_map(|it| &mut it.outcomes);
        for outcome in outcomes.filter(|outcome| outcome.effects == ["keep"]) {
            outcome.effects = vec!["reject Refused".to_owned()];
        }
    });
    edited.unwrap_or(drawn)
}

/// Checks a declaration, runs it, and compares the results.
async fn compare<B: Backend>(
    drawn: &Drawn,
    empty_database: &impl AsyncFn() -> Pool<B>,
    counts: &mut Counts,
) -> Result<(), Disagreement> {
    let endless = without_end(drawn);
    let report = check(&declare(&endless.text));
    counts.add("declarations", true);

    // The schema enforces some rules, and would end a run that breaks one.
    let mut service = drawn.system.service().into_owned();
    service.rules.retain(|rule| holds(&report, rule.name.as_str()));
    let service = Interpreted::install(service);

    // Without time, the checker assumes no delay.
    let mut system = drawn.system.clone();
    if !system.uses_time() {
        system.bounds[0].delay.fill(None);
    }
    let system = Arc::new(system);

    let mut rng = Rng::with_seed(drawn.seed);
    let mut runs = Vec::new();
    for _ in 0..RUNS {
        let run = draw_start(&system, &mut rng);
        let mut driver =
            Driver::open(empty_database().await, &service, &system.bounds[0], run, &mut rng, counts).await?;
        let driven = driver.drive(ACTIONS).await;
        let run = driver.run;

        let judged = driven.and_then(|()| Ok(judge(&run, &report, counts)?));
        judged.map_err(|Disagreement(words)| format!("{words}\n{}", run.story))?;
        runs.push(run);
    }

    // An incomplete search claims nothing about the runs that it lacks.
    if report.incomplete.is_none() {
        refuted::check(&endless, &runs, &mut rng, counts)?;
    }
    Ok(())
}

/// The declaration without `until`. A service runs on beyond that end, where a verdict within the bound says nothing.
fn without_end(drawn: &Drawn) -> Drawn {
    drawn.edited(|outline| outline.bounds[0].until = None).expect("an end is optional")
}

/// Draws the first rows of a run, and the instant at which the service is deployed.
fn draw_start(system: &Arc<System>, rng: &mut Rng) -> Run {
    let first = rng.choice(first_worlds(system, &system.bounds[0])).unwrap();

    // The instants in first rows count from the start of the check.
    let has_instants =
        first.all_rows().flat_map(|(_, row)| &row.fields).any(|it| matches!(it, Some(Value::Timestamp(_))));
    let start =
        if has_instants { system.clock_start } else { CLOCK_START - rng.choice([0, 4, 10, 40_000_000_000]).unwrap() };
    Run::new(Arc::clone(system), first, start)
}

fn judge(run: &Run, report: &Report, counts: &mut Counts) -> Result<(), String> {
    counts.add("runs", true);
    counts.add("steps", run.steps.len());
    history::check(run, report, counts)?;

    for rule in run.system.rules.iter().filter(|rule| holds(report, rule.name.as_str())) {
        if rules::breaks(run, rule) {
            return Err(format!("the rule `{}` holds, and the run breaks it", rule.name));
        }
        counts.add("rules kept", true);
    }

    // Otherwise a message may not fit into the bound.
    if report.incomplete.is_none() {
        steps::follow(run, &report.declaration.lowered)?;
        counts.add("runs followed in the checker", true);
    }
    Ok(())
}

/// Checks a declaration, unless that takes long. A zone costs far more than a world without time.
fn check(declaration: &Declaration) -> Report {
    let worlds = if declaration.system.uses_time() { 250 } else { 2_000 };
    let limits = Limits { worlds: Some(worlds), ..Limits::default() };
    let report = check_narrowly(declaration, &Options { limits, threads: Some(1), ..Options::default() });
    report.unwrap_or_else(|error| panic!("{}\n{}", error.message, declaration.text))
}

fn verdict(report: &Report, rule: &str) -> Option<Verdict> {
    report.rules.iter().find(|it| it.name == rule).map(|it| it.verdict)
}

/// Returns true if a report says that no run breaks a rule. A vacuous rule says so too.
fn holds(report: &Report, rule: &str) -> bool {
    matches!(verdict(report, rule), Some(Verdict::Holds | Verdict::Vacuous))
}

/// A fault of the product, in words.
struct Disagreement(String);

impl<E: Display> From<E> for Disagreement {
    fn from(error: E) -> Self {
        Self(error.to_string())
    }
}

/// How often each thing has happened in all runs.
#[derive(Default)]
struct Counts(BTreeMap<&'static str, usize>);

impl Counts {
    fn add(&mut self, what: &'static str, count: impl Into<usize>) {
        *self.0.entry(what).or_default() += count.into();
    }
}

impl Display for Counts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let parts: Vec<_> = self.0.iter().map(|(what, count)| format!("{count} {what}")).collect();
        f.write_str(&parts.join(", "))
    }
}
