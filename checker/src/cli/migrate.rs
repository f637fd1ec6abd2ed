//! `selvedge migrate`.

use super::diff::read_declaration;
use super::output;
use super::target::Targets;
use clap::{Args, ValueEnum};
use selvedge_engine::declaration::CommandError;
use selvedge_engine::verdict::Exit;
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, Problem, ProblemKind, migration_from_text};
use std::path::{Path, PathBuf};

#[derive(Debug, Args)]
pub(super) struct MigrateArgs {
    /// The old declaration: a file, a compiled system, or a file in a git revision, such as `HEAD:src/order.life`
    old: String,
    /// The new declaration, given in the same ways
    new: String,
    /// The database
    #[arg(long, value_enum, default_value_t = DialectChoice::Postgres)]
    dialect: DialectChoice,
    /// The value for rows that lack a field; `ENTITY.STATE.FIELD` for the rows in one state; repeatable
    #[arg(long, value_name = "ENTITY.FIELD=VALUE")]
    default: Vec<String>,
    /// A renamed field or state; several states can become one; repeatable
    #[arg(long, value_name = "ENTITY.OLD=NEW")]
    rename: Vec<String>,
    /// Delete the data of a removed field or entity; repeatable
    #[arg(long, value_name = "ENTITY[.FIELD]")]
    drop: Vec<String>,
    /// Write one step, after which the database refuses old code
    #[arg(long)]
    offline: bool,
    /// Write the step although some old row could be illegal; it fails if such a row exists
    #[arg(long, requires = "offline")]
    unproved: bool,
    /// Write the steps to this new or empty folder [default: only prove]
    #[arg(long, short, value_name = "FOLDER")]
    output: Option<PathBuf>,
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

/// Proves a migration and writes its steps.
pub(super) fn migrate(args: MigrateArgs, targets: Targets<'_>) -> Result<Exit, CommandError> {
    let (old, new) = (read_declaration(&args.old, targets)?, read_declaration(&args.new, targets)?);
    let options =
        MigrationOptions { renames: args.rename, defaults: args.default, drops: args.drop, offline: args.offline };
    let planned = migration_from_text((&old.system, &old.text), &new.system, &options, args.dialect.into())?;
    let (exit, verdict) = verdict(&planned.problems, args.offline, args.unproved);
    let mut text = format!("{}: {verdict}\n", new.system.name);
    // Problems of the overlap mostly repeat those of the rows, so they wait until these are solved.
    let (overlap, rows): (Vec<_>, Vec<_>) = planned.problems.iter().partition(|it| it.kind == ProblemKind::Overlap);
    text.extend(if rows.is_empty() { overlap } else { rows }.iter().map(|problem| format!("  {problem}\n")));
    for rule in &planned.uncovered_rules {
        text +=
            &format!("  not covered: no constraint enforces the new rule `{rule}`, and stored rows may violate it\n");
    }
    if exit == Exit::Holds {
        text += &args
            .output
            .map_or(Ok("  `--output FOLDER` writes the steps\n".into()), |folder| write(&planned, &folder))?;
    }
    output::print(&text)?;
    Ok(exit)
}

fn verdict(problems: &[Problem], offline: bool, unproved: bool) -> (Exit, &'static str) {
    let has = |kind| problems.iter().any(|problem| problem.kind == kind);
    match problems {
        [] if offline => (Exit::Holds, "proved: every old row is legal in the new version"),
        [] => (Exit::Holds, "proved: every row is legal in both versions, and they can run at once"),
        _ if has(ProblemKind::Data) => (Exit::Violated, "refused: the steps cannot keep all data"),
        _ if unproved => (Exit::Holds, "not proved: the step fails if the database has an illegal row"),
        _ if has(ProblemKind::IllegalRow) => {
            (Exit::Violated, "refused: old rows can be illegal; see `--default`, `--rename` and `--unproved`")
        }
        _ if has(ProblemKind::Undecided) || has(ProblemKind::Overflow) => {
            (Exit::Inconclusive, "undecided: see `--unproved`")
        }
        _ => (Exit::Violated, "refused: old and new code cannot run at once; pass `--offline`"),
    }
}

fn write(planned: &Migration, folder: &Path) -> Result<String, CommandError> {
    let refuse = |reason: &str| CommandError::usage(format!("cannot write to `{}`: {reason}", folder.display()));
    let entries = std::fs::create_dir_all(folder).and_then(|()| folder.read_dir());
    if entries.map_err(|error| refuse(&error.to_string()))?.next().is_some() {
        return Err(refuse("it is not empty; give each migration a folder of its own"));
    }
    let after = planned.after.iter().map(|sql| ("after.sql", sql, "after the old code has stopped"));
    let steps = [("before.sql", &planned.before, "before the new code starts")].into_iter().chain(after);
    let written = steps.map(|(file, sql, when)| {
        let path = folder.join(file);
        output::write(&path, sql).map(|()| format!("  run {} {when}\n", path.display()))
    });
    written.collect()
}
