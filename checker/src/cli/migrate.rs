//! `selvedge migrate`.

use super::ProgressArgs;
use super::destination::require_unused_directory;
use super::diff::read_version;
use super::output;
use super::progress::ProgressReporter;
use super::signals::CaughtSignals;
use super::target::Targets;
use super::watchdog::guarded;
use crate::migrate::{MigrateOptions, judge_observed};
use clap::{Args, ValueEnum};
use selvedge_engine::__private::limits::{Limits, Stop};
use selvedge_engine::__private::unbounded::UnboundedOptions;
use selvedge_engine::Options;
use selvedge_engine::declaration::CommandError;
use selvedge_report::verdict::Exit;
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions};
use std::path::{Path, PathBuf};
use std::time::Duration;

#[derive(Debug, Args)]
#[expect(clippy::struct_excessive_bools, reason = "flags")]
pub(super) struct MigrateArgs {
    /// The old declaration: a file, a compiled system, or a file in a git revision, such as `HEAD:src/order.life`
    old: String,
    /// The new declaration, given in the same ways
    new: String,
    /// The database
    #[arg(long, value_enum, default_value_t = DialectChoice::Postgres)]
    dialect: DialectChoice,
    /// The value for rows that lack a field: a constant, or an expression over the old row `self`; may end in
    /// `if CONDITION`; `ENTITY.STATE.FIELD` for the rows in one state; repeatable
    #[arg(long, value_name = "ENTITY.FIELD=VALUE")]
    default: Vec<String>,
    /// A renamed field or state; several states can become one, and `if CONDITION` splits a state; repeatable
    #[arg(long, value_name = "ENTITY.OLD=NEW")]
    rename: Vec<String>,
    /// Delete the data of a removed field or entity; repeatable
    #[arg(long, value_name = "ENTITY[.FIELD]")]
    drop: Vec<String>,
    /// Write one step, after which the database refuses old code
    #[arg(long)]
    offline: bool,
    /// Stay online with a new state, variant or range: the schema refuses such rows until the old code has stopped
    #[arg(long, conflicts_with = "offline")]
    hold_back: bool,
    /// Stay online with computed defaults and split or merged states: convert the rows while the old code runs
    #[arg(long, conflicts_with_all = ["offline", "hold_back"])]
    backfill: bool,
    /// Keep this new field equal to its default until the old code has stopped, instead of filling it once; repeatable
    #[arg(long, value_name = "ENTITY.FIELD", requires = "backfill")]
    recompute: Vec<String>,
    /// Write the step although a rule is incomplete or some old row could be illegal; it fails if such a row exists
    #[arg(long, requires = "offline", conflicts_with_all = ["hold_back", "backfill"])]
    unproved: bool,
    /// Do not judge this rule; repeatable
    #[arg(long, value_name = "RULE")]
    skip_rule: Vec<String>,
    /// Do not require that both versions can handle the messages of this event; repeatable
    #[arg(long, value_name = "EVENT")]
    skip_event: Vec<String>,
    /// Search within this bound of the new declaration, and accept that for rules without a proof
    #[arg(long, value_name = "NAME")]
    bound: Option<String>,
    /// The program Z3, for proofs by induction [default: z3]
    #[arg(long, value_name = "PROGRAM")]
    solver: Option<PathBuf>,
    /// End searches and proofs after this many seconds
    #[arg(long, value_name = "SECONDS")]
    timeout: Option<u64>,
    /// End a search when its worlds take this many mebibytes
    #[arg(long, value_name = "MIB")]
    memory: Option<u64>,
    /// Write the steps to this new or empty folder [default: only prove]
    #[arg(long, short, value_name = "FOLDER")]
    output: Option<PathBuf>,
    #[command(flatten)]
    progress: ProgressArgs,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(super) enum DialectChoice {
    Postgres,
    Sqlite,
}

impl From<DialectChoice> for Dialect {
    fn from(choice: DialectChoice) -> Self {
        match choice {
            DialectChoice::Postgres => Self::Postgres,
            DialectChoice::Sqlite => Self::Sqlite,
        }
    }
}

/// Judges a migration and writes its steps.
pub(super) fn migrate(args: MigrateArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    if let Some(folder) = &args.output {
        require_unused_directory("--output", folder)?;
    }
    let old = read_version(&args.old, targets.of_the_past())?;
    let new = read_version(&args.new, targets)?;

    let signals = CaughtSignals::new()?;
    let limits = Limits {
        time: args.timeout.map(Duration::from_secs),
        bytes: args.memory.map(|mebibytes| mebibytes.saturating_mul(1 << 20)),
        fail_fast: false,
        ..Limits::default()
    };
    let unbounded = UnboundedOptions { solver: args.solver, ..UnboundedOptions::default() };
    let options = MigrateOptions {
        migration: MigrationOptions {
            renames: args.rename,
            defaults: args.default,
            drops: args.drop,
            offline: args.offline,
        },
        dialect: args.dialect.into(),
        hold_back: args.hold_back,
        backfill: args.backfill,
        recomputed: args.recompute,
        unproved: args.unproved,
        skipped_rules: args.skip_rule,
        skipped_events: args.skip_event,
        check: Options { bound: args.bound, limits, watch: signals.watch(), unbounded, ..Options::default() },
    };

    let progress = ProgressReporter::start(&new.system.name.text, &options.check.watch, &args.progress);
    let judge = || judge_observed(&old, &new, &options, &|method, rules| progress.show_method(method, rules));
    let judged = guarded(limits, &options.check.watch, judge, |stop| give_up(&new.system.name.text, stop))?;
    drop(progress);
    drop(signals);

    let exit = if options.check.watch.is_interrupted() { Exit::Interrupted } else { judged.checklist.exit() };
    let mut text = format!("{}: {}\n{}", new.system.name, judged.headline(), judged.details());
    if exit == Exit::Holds {
        match &args.output {
            Some(folder) => text += &write_steps(&judged.steps, folder)?,
            None => text += "  `--output FOLDER` writes the steps\n",
        }
    }
    output::print(&text)?;
    Ok(exit)
}

/// Ends the process, because a search has overrun its limit.
fn give_up(system: &str, stop: Stop) -> ! {
    let reason = format!("{}, and a search did not end by itself, so there are no results", stop.reason());
    // The process ends anyway, and its exit code says the same.
    let _ = output::print(&format!("{system}: incomplete: {reason}\n"));
    std::process::exit(if stop == Stop::Interrupted { Exit::Interrupted } else { Exit::Inconclusive } as i32)
}

/// Writes a file for each step, and returns the instructions to run them.
fn write_steps(planned: &Migration, folder: &Path) -> Result<String, CommandError> {
    // The proofs can take minutes, in which the folder may have been filled.
    require_unused_directory("--output", folder)?;
    std::fs::create_dir_all(folder)
        .map_err(|error| CommandError::usage(format!("cannot create `{}`: {error}", folder.display())))?;

    let steps = [
        ("before.sql", Some(&planned.before), "before the new code starts"),
        ("backfill.sql", planned.backfill.as_ref(), "next, outside a transaction"),
        ("indexes.sql", planned.indexes.as_ref(), "next, outside a transaction"),
        ("after.sql", planned.after.as_ref(), "after the old code has stopped"),
        ("undo.sql", planned.undo.as_ref(), "instead, to withdraw the new code"),
        ("undo_and_discard.sql", planned.undo_and_discard.as_ref(), "only to withdraw it and delete its data"),
    ];
    let mut instructions = String::new();
    for (file, sql, when) in steps {
        let Some(sql) = sql else { continue };
        let path = folder.join(file);
        output::write(&path, sql)?;
        instructions += &format!("  run {} {when}\n", path.display());
    }
    Ok(instructions)
}
