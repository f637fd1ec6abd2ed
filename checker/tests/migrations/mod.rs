//! `selvedge migrate` and the rules of the new version.

mod brute_force;
mod cases;
mod guards;
mod inherited;
mod limited;
mod mended;
mod pairs;
mod random;
mod runs;
mod time;
mod unproved;

use selvedge_checker::__private::migrate::{JudgedMigration, MigrateOptions, judge_migration};
use selvedge_engine::Options;
use selvedge_engine::declaration::Declaration;
use selvedge_report::verdict::Exit;
use selvedge_sql_schema::{Dialect, MigrationOptions};

fn declare(text: &str) -> Declaration {
    Declaration::parse("test.life", text, false).unwrap_or_else(|error| panic!("{}\n{text}", error.message))
}

/// Reads options such as `offline` and `default Show.sold=0`.
fn options(words: &[impl AsRef<str>]) -> MigrateOptions {
    let given =
        |name: &str| words.iter().filter_map(|it| Some(it.as_ref().strip_prefix(name)?.trim().to_owned())).collect();
    let has = |name: &str| words.iter().any(|it| it.as_ref() == name);
    let migration = MigrationOptions {
        renames: given("rename"),
        defaults: given("default"),
        drops: given("drop"),
        offline: has("offline"),
    };
    let check = Options { bound: Vec::pop(&mut given("bound")), threads: Some(1), ..Options::default() };
    MigrateOptions {
        migration,
        dialect: Dialect::Postgres,
        hold_back: has("hold back"),
        backfill: has("backfill"),
        recomputed: given("recompute"),
        unproved: has("unproved"),
        skipped_rules: given("skip"),
        skipped_events: given("leave out event"),
        check,
    }
}

fn judge(old: &str, new: &str, options: &MigrateOptions) -> JudgedMigration {
    judge_migration(&declare(old), &declare(new), options).unwrap_or_else(|error| panic!("{}", error.message))
}

/// The two versions of a context in which `‹old¬new›` marks their differences.
fn versions(both: &str) -> [String; 2] {
    [0, 1].map(|version| {
        let body: String = both.split(['‹', '›']).map(|part| part.split('¬').nth(version).unwrap_or(part)).collect();
        format!("context test.pair @ \"{}\" {{\n{body}}}", version + 1)
    })
}

/// Judges two such versions, and tests the exit code and some words of the output.
#[track_caller]
fn expect_of(both: &str, options: &MigrateOptions, exit: Exit, words: &[&str]) {
    let [old, new] = versions(both);
    cases::expect(&old, &new, options, exit, words);
}

fn printed(judged: &JudgedMigration) -> String {
    format!("{}\n{}", judged.headline(), judged.details())
}
