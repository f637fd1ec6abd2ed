//! Two random migrations in a row, on a database that the commands and workers of both versions use meanwhile.
//!
//! Whatever `selvedge migrate` has established must be true of the stored rows: they are legal, keep the rules and belong
//! to one tenant each, and every worker can take every message.

use super::Counts;
use super::store::Interpreted;
use crate::premises::options;
use crate::support::check_narrowly;
use crate::support::{declare, dialect, in_memory, sql};
use fastrand::Rng;
use selvedge::{Json, Store, Timestamp};
use selvedge_checker::__private::migrate::{JudgedMigration, judge_migration};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::checklist::Finding;
use selvedge_report::verdict::Verdict;
use selvedge_spec::interpret::{self, RowChange, Scope, World, wire};
use selvedge_spec::ir::{RuleBody, RuleKind, System};
use selvedge_sql::{Backend, Database, Error, Message, backfill, build_indexes, migrate};
use selvedge_sql_schema::{Dialect, MigrationOptions, audit, schema};
use selvedge_sql_testing::Server;
use selvedge_tests::generator::{Construct, Drawn, Generator, Version};
use selvedge_tests::{first_seed, need, scaled};
use serde_json::Value as JsonValue;
use sqlx::Pool;
use sqlx::postgres::PgPoolOptions;
use std::collections::BTreeSet;
use std::time::Duration;

/// The random actions before, between and after the steps.
const ACTIONS: usize = 10;

#[tokio::test]
#[ignore = "slow: needs Z3"]
async fn migrated_rows_are_as_the_verdicts_say_on_sqlite() {
    need!(Z3);
    let counts = run_chains(scaled(4), 0, in_memory).await;
    println!("chains on SQLite: {counts}");
}

#[tokio::test]
#[ignore = "slow: needs Z3"]
async fn migrated_rows_are_as_the_verdicts_say_on_postgres() {
    need!(Z3);
    let Some(server) = Server::start() else { return };
    let url = server.url();
    let empty_database = async || {
        let pool = PgPoolOptions::new().max_connections(1).connect(&url).await.unwrap();
        sql(&pool, "DROP SCHEMA public CASCADE; CREATE SCHEMA public").await;
        pool
    };

    let counts = Box::pin(run_chains(scaled(4) / 2, 1 << 20, empty_database)).await;
    println!("chains on PostgreSQL: {counts}");
}

/// The kinds of declarations, which take turns. Each has all other constructs by chance.
fn generators() -> [Generator; 4] {
    let all = super::storable()
        .without(Construct::Outside, "no other system answers here")
        .without(Construct::TimerDelays, "a migration assumes no delay")
        .without(Construct::MessageDelays, "a migration assumes no delay")
        .without(Construct::Resettable, "no audit can refute it");
    [
        all.clone().with(Construct::Messages).with(Construct::Timers),
        all.clone().with(Construct::Tenants).with(Construct::References),
        all.clone().with(Construct::Totals),
        all,
    ]
}

async fn run_chains<B: Backend>(chains: usize, offset: u64, empty_database: impl AsyncFn() -> Pool<B>) -> Counts {
    let first = offset + first_seed();
    let mut counts = Counts::default();
    for seed in (first..).take(chains) {
        let mut random = Rng::with_seed(seed);
        let generator = &generators()[usize::try_from(seed % 4).unwrap()];
        // Most drawn rules are false, and a chain without rules or tenants leaves little to audit.
        let is_useful = |last: &Drawn| last.has(Construct::Tenants) || !Release::new(last).service.rules.is_empty();
        let mut drawn = generator.declarations_from(seed * 1_000).filter_map(|it| it.versions(&mut random));
        let versions = drawn.find(|versions| is_useful(&versions[2].drawn)).unwrap();

        let pool = empty_database().await;
        let finishes_rows = random.u8(..4) == 0;
        let mut chain = Chain { pool, now: 0, random, finishes_rows, story: String::new(), counts: &mut counts };
        if let Err(fault) = Box::pin(chain.run(&versions)).await {
            panic!("chain {seed}: {fault}\n{}", chain.story);
        }
    }
    counts
}

/// The code of one version.
struct Release {
    declaration: Declaration,
    service: System,
    /// The rules that the stored rows must keep: a check or a migration has established them.
    trusted: BTreeSet<String>,
}

impl Release {
    /// Takes the rules about worlds that a short check does not refute, and trusts those that hold in it.
    fn new(drawn: &Drawn) -> Self {
        let declared = |drawn: &Drawn| declare(&drawn.text.replace("random.drawn", Interpreted::SYSTEM));
        let is_about_worlds = |rule: &str| rule.starts_with(['a', 'n']) && !rule.contains("step of");
        let drawn = drawn.edited(|outline| outline.rules.retain(|rule| is_about_worlds(rule))).unwrap();

        let limits = Limits { worlds: Some(300), ..Limits::default() };
        let endless = declared(&super::without_end(&drawn));
        let report = check_narrowly(&endless, &Options { limits, threads: Some(1), ..Options::default() });
        let rules = report.unwrap().rules;
        let named = |verdict| rules.iter().filter(move |it| it.verdict == verdict).map(|it| it.name.clone());

        let is_refuted = |rule: &str| named(Verdict::Violated).any(|name| rule.contains(&format!(" {name}:")));
        let declaration = declared(&drawn.edited(|outline| outline.rules.retain(|rule| !is_refuted(rule))).unwrap());
        let service = declaration.system.service().into_owned();
        Self { declaration, service, trusted: named(Verdict::Holds).collect() }
    }

    /// The name of a trusted rule that some rows break.
    fn broken_rule(&self, world: &World, now: i64) -> Option<&str> {
        let scope = Scope::world(&self.service, world).at(now);
        let mut trusted = self.service.rules.iter().filter(|rule| self.trusted.contains(rule.name.as_str()));
        let broken = trusted.find(|rule| {
            matches!(&rule.body, RuleBody::World(it) if scope.holds(it).unwrap() == (rule.kind == RuleKind::Never))
        });
        broken.map(|rule| rule.name.as_str())
    }

    /// Trusts only the rules that a migration has established.
    fn trust(&mut self, judged: &JudgedMigration, old: &Self) {
        let rules = judged.checklist.entries().iter().filter_map(|entry| {
            let name = entry.subject.strip_prefix("rule `")?.trim_end_matches('`');
            let Finding::Established { scope } = &entry.finding else { return None };
            let is_kept = scope.starts_with("as in the old") && old.trusted.contains(name);
            (is_kept || scope.starts_with("proved")).then(|| name.to_owned())
        });
        self.trusted = rules.collect();
    }
}

/// Judges the least disruptive migration for which all holds, apart from the rules.
fn judge(
    old: &Release,
    new: &Release,
    version: &Version,
    dialect: Dialect,
    random: &mut Rng,
) -> Option<JudgedMigration> {
    let modes = ["online", "recompute", "backfill", "offline"];
    modes.into_iter().skip(random.usize(..6).saturating_sub(2)).find_map(|mode| {
        let Version { defaults, renames, drops, .. } = version.clone();
        let mut options = options(MigrationOptions { renames, defaults, drops, offline: mode == "offline" }, dialect);
        options.backfill = mode == "recompute" || mode == "backfill";
        options.recomputed.extend((mode == "recompute").then(|| "Lamp.used".to_owned()));
        options.check.limits.worlds = Some(300);

        let judged = judge_migration(&old.declaration, &new.declaration, &options).ok()?;
        let mut others = judged.checklist.entries().iter().filter(|entry| !entry.subject.starts_with("rule `"));
        others.all(|entry| matches!(entry.finding, Finding::Established { .. })).then_some(judged)
    })
}

struct Chain<'a, B: Backend> {
    pool: Pool<B>,
    now: i64,
    random: Rng,
    /// False if clients lead no row to a final state, so that old rows still matter after both migrations.
    finishes_rows: bool,
    /// What has happened, for the message of a failed test.
    story: String,
    counts: &'a mut Counts,
}

type Fault = Box<dyn std::error::Error>;

impl<B: Backend> Chain<'_, B> {
    async fn run(&mut self, versions: &[Version; 3]) -> Result<(), Fault> {
        // A migration has to prove the rules that the first version lacks. That of totals would take too long.
        let keeps_rules = self.random.bool();
        let is_kept = |rule: &String| keeps_rules || rule.starts_with("always within");
        let mut old = Release::new(&versions[0].drawn.edited(|outline| outline.rules.retain(is_kept)).unwrap());
        self.story += &old.declaration.text;
        self.now = old.service.clock_start;

        let first = self.random.choice(interpret::first_worlds(&old.service, &old.service.bounds[0])).unwrap();
        sql(&self.pool, &schema(&old.service, dialect::<B>())?).await;
        let database = self.open(&old).await?;
        if database.run(Interpreted::insertion(&first)).await.is_err() || mixed_row(&old.service, &first).is_some() {
            // The first rows break a constraint or mix tenants, so no verdict speaks about them.
            return Ok(());
        }
        self.work(&[&old]).await?;

        for (index, version) in versions.iter().enumerate().skip(1) {
            let mut new = Release::new(&version.drawn);
            let Some(judged) = judge(&old, &new, version, dialect::<B>(), &mut self.random) else {
                self.counts.add("migrations refused", true);
                return Ok(());
            };
            new.trust(&judged, &old);
            let Version { defaults, renames, drops, .. } = version;
            self.story += &format!("{}{defaults:?} {renames:?} {drops:?}\n", new.declaration.text);
            self.story += &format!("{}\n{}", judged.headline(), judged.details());

            if !self.start(&judged, &old, index == 1).await? {
                return Ok(());
            }
            // The old rules are not judged for rows that a backfill has converted.
            old.trusted.clear();
            self.finish(&judged, &old, &new).await?;
            self.counts.add(if index == 1 { "first migrations" } else { "second migrations" }, true);
            self.counts.add("rules audited", new.trusted.len());
            old = new;
        }
        Ok(())
    }

    /// Runs the first step. Returns false if that refuses the stored rows.
    async fn start(&mut self, judged: &JudgedMigration, old: &Release, is_new_database: bool) -> Result<bool, Fault> {
        // The test has its own clock.
        let step = judged.steps.before.replace("(SELECT now FROM selvedge_clock)", &self.now.to_string());
        let rows = self.open(old).await?.snapshot().await?.world;
        self.counts.add("tests in steps", judged.steps.tested.len());

        let mut result = migrate(&self.pool, &step).await;
        if result.as_ref().is_err_and(|error| error.to_string().contains("deliver or discard")) {
            self.counts.add("steps that refuse a message", true);
            sql(&self.pool, "DELETE FROM selvedge_outbox").await;
            result = migrate(&self.pool, &step).await;
        }
        let Err(error) = result else {
            self.story += "before.sql\n";
            return Ok(true);
        };

        // The invariants of the old version are true of a database that only this version has written. The tests for
        // new tenants and for mended guards are about the new version.
        let words = error.to_string();
        let may_fail = words.contains("isolation of tenants") || judged.details().contains("the tests of before.sql");
        if !words.contains("nothing was migrated") || is_new_database && !may_fail {
            return Err(error.into());
        }
        if self.open(old).await?.snapshot().await?.world != rows {
            return Err("a step that failed has changed rows".into());
        }
        self.counts.add("steps that refuse rows", true);
        Ok(false)
    }

    /// Runs the other steps, with work between them.
    async fn finish(&mut self, judged: &JudgedMigration, old: &Release, new: &Release) -> Result<(), Fault> {
        let steps = &judged.steps;
        if let Some(step) = &steps.backfill {
            self.work(&[old]).await?;
            backfill(&self.pool, step).await?;
            self.story += "backfill.sql\n";
        }
        if let Some(step) = &steps.indexes {
            build_indexes(&self.pool, step).await?;
        }
        self.audit(new).await?;

        if let Some(step) = &steps.after {
            self.work(&[old, new]).await?;
            migrate(&self.pool, step).await?;
            self.story += "after.sql\n";
            self.counts.add("online", true);
            self.counts.add("backfills", steps.conversions.iter().any(|it| it.is_backfilled));
        }
        self.work(&[new]).await?;

        let mut service = new.service.clone();
        service.rules.retain(|rule| new.trusted.contains(rule.name.as_str()));
        let query = audit(&service, dialect::<B>())?.sql;
        let problems =
            format!("FROM ({}) AS audit WHERE problem NOT LIKE 'not checked%'", query.trim_end().trim_end_matches(';'));
        let table = "CREATE TABLE audited (problem text CONSTRAINT the_audit_is_empty CHECK (problem IS NULL))";
        Ok(migrate(&self.pool, &format!("{table}; INSERT INTO audited SELECT problem {problems}; DROP TABLE audited"))
            .await?)
    }

    async fn open(&self, release: &Release) -> Result<Database<Interpreted, B>, Error> {
        Interpreted::install(release.service.clone());
        let now = Timestamp::from_millis(self.now);
        Ok(Database::open(self.pool.clone()).await?.with_clock(move || now))
    }

    /// Lets the clients and the workers of some releases act. The last release is the newest.
    async fn work(&mut self, releases: &[&Release]) -> Result<(), Fault> {
        let newest = releases[releases.len() - 1];
        for _ in 0..ACTIONS {
            let release = releases[self.random.usize(..releases.len())];
            self.now += i64::from(self.random.u8(..4) == 0);

            for error in self.act(release).await? {
                // A rejected message waits, and a constraint enforces a rule that was not proved.
                let words = error.to_string();
                let is_proved = newest.trusted.iter().any(|rule| words.contains(&format!("rule_{rule}")));
                if !matches!(error, Error::Delivery(_)) && (is_proved || !words.contains("rule_")) {
                    return Err(error.into());
                }
            }
            self.audit(newest).await?;
        }
        Ok(())
    }

    /// Returns the errors of one random action.
    async fn act(&mut self, release: &Release) -> Result<Vec<Error>, Fault> {
        let database = self.open(release).await?;
        self.story += &format!("version {:?} at {}: ", release.service.version, self.now);

        match self.random.u8(..8) {
            0 => {
                let round = database.timers().run_due().await?;
                self.story += &format!("{} timers fire\n", round.fired);
                self.counts.add("timers fired", round.fired);
                Ok(round.failures.into_iter().map(|failure| failure.error).collect())
            }
            1 => {
                let mut outbox = database.outbox().with_concurrency(1).with_first_pause(Duration::ZERO);
                let round = Box::pin(outbox.send_due(|_: Message, _: Json| async { Ok::<_, String>(()) })).await?;
                self.story += &format!("{} messages are sent\n", round.sent);
                self.counts.add("messages sent", round.sent);
                Ok(round.failures.into_iter().map(|failure| failure.error).collect())
            }
            _ => {
                let command = self.draw_command(release, &database.snapshot().await?.world);
                self.story += &format!("{command:?}\n");
                let Some(command) = command else { return Ok(Vec::new()) };
                self.counts.add("commands", true);
                Ok(database.run(Json(command.parse()?)).await.err().into_iter().collect())
            }
        }
    }

    /// Draws a command of the bound that a client can send, and that changes a row. One that would break a rule comes first.
    fn draw_command(&mut self, release: &Release, world: &World) -> Option<String> {
        let system = &release.service;
        let mut commands: Vec<_> = interpret::commands(system, &system.bounds[0]).collect();
        self.random.shuffle(&mut commands);

        let useful = commands.into_iter().filter_map(|(id, input)| {
            let command = system.command(id);
            if command.from.is_some() || command.due.is_some() || !interpret::can_be_sent(command, world, &input) {
                return None;
            }
            let step = interpret::step_at(system, world, id, &input, self.now).unwrap();
            let is_wanted = match &step.change {
                RowChange::Unchanged => false,
                RowChange::Created(_) => true,
                RowChange::Replaced(row) => self.finishes_rows || !system.entity(step.entity).state(row.state).is_final,
                RowChange::Deleted => self.finishes_rows,
            };
            let json = wire::encode_command(system, id, &input);
            if !is_wanted || mixes_tenants(system, &json) {
                return None;
            }

            let mut after = world.clone();
            interpret::apply(&mut after, &step);
            Some((json.to_string(), release.broken_rule(&after, self.now).is_none()))
        });
        useful.min_by_key(|(_, keeps_rules)| *keeps_rules).map(|(command, _)| command)
    }

    /// Fails unless a release can read all rows, and they keep its trusted rules and its isolation.
    async fn audit(&self, release: &Release) -> Result<(), Fault> {
        let system = &release.service;
        let world = self.open(release).await?.snapshot().await?.world;
        if let Some(row) = mixed_row(system, &world) {
            return Err(format!("a row has two tenants: {row}").into());
        }

        match release.broken_rule(&world, self.now) {
            Some(rule) => Err(format!("the rows break the rule `{rule}`: {world:?}").into()),
            None => Ok(()),
        }
    }
}

fn mixed_row(system: &System, world: &World) -> Option<JsonValue> {
    world.all_rows().map(|(entity, row)| wire::encode_row(system, entity, row)).find(|row| mixes_tenants(system, row))
}

/// Returns true if a system isolates tenants, and a value names two. The generator has only these.
fn mixes_tenants(system: &System, value: &JsonValue) -> bool {
    let text = value.to_string();
    system.tenant().is_some() && ["a", "b"].iter().all(|tenant| text.contains(&format!(r#""tenant":"{tenant}""#)))
}
