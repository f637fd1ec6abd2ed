//! The migration from one declaration to the next.

mod converted;
mod data;
mod mapping;
mod option_values;
mod proof;
mod rows;
mod steps;
mod storage;
mod values;

pub use rows::{DefaultValue, FieldDefault, RowConversion, StateSplit};

use crate::ddl::version;
use crate::dialect::Dialect;
use crate::table::{tables, unenforced};
use mapping::Mapping;
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Rule, System};
use selvedge_spec::print::Printer;
use serde_json::Value;
use std::fmt;

/// The intentions that two declarations do not show. They have the syntax of `selvedge migrate`.
#[derive(Clone, Debug, Default)]
pub struct MigrationOptions {
    /// `Entity.old=new`, for a field or a state; `Entity.Old=New if CONDITION` for some rows in a state.
    pub renames: Vec<String>,
    /// `Entity.field=VALUE` or `Entity.State.field=VALUE`, with the new names: the value for rows that have none. It
    /// can be computed from the old rows, and be followed by `if CONDITION`.
    pub defaults: Vec<String>,
    /// `Entity` or `Entity.field`: data to delete.
    pub drops: Vec<String>,
    /// True if old and new code never run at once.
    pub offline: bool,
}

/// The steps of a migration, and the reasons not to run them.
#[derive(Clone, Debug)]
pub struct Migration {
    /// The script to run before the new code starts.
    pub before: String,
    /// The script to run after the old code has stopped. An offline migration has none.
    pub after: Option<String>,
    /// The script that takes `before` back, as long as `after` has not run. An offline migration has none.
    pub undo: Option<String>,
    /// The conversion of the rows of each entity that both declarations have.
    pub conversions: Vec<RowConversion>,
    /// The problems. Without any, every row that the old schema allows is proved legal after the migration.
    pub problems: Vec<Problem>,
    /// The names of new or changed rules that no constraint enforces. The proof about single rows does not cover
    /// them; `selvedge migrate` judges every rule.
    pub uncovered_rules: Vec<String>,
}

/// A reason not to run a migration.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Problem {
    /// The kind.
    pub kind: ProblemKind,
    /// The description, with the entity, state and field.
    pub message: String,
    /// A row that shows the problem, in the wire format.
    pub row: Option<Value>,
}

/// The kind of a [`Problem`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProblemKind {
    /// The old schema allows a row that the new constraints refuse. The first script fails if one exists.
    IllegalRow,
    /// The solver could neither exclude such a row nor find one.
    Undecided,
    /// The steps would lose data, or cannot convert it.
    Data,
    /// Old and new code may not run at once.
    Overlap,
    /// `SQLite` may compute a new constraint inexactly for a legal row. The first script fails if that refuses a row.
    Overflow,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)?;
        self.row.iter().try_for_each(|row| write!(f, "\n    row: {row}"))
    }
}

/// Writes the steps from one declaration to the next, and tries to prove that each row stays legal. Options with
/// conditions or computed values need [`migration_from_text`].
///
/// # Errors
/// If the declarations are not two versions of one system, or an option does not fit them.
pub fn migration(
    old: &System,
    new: &System,
    options: &MigrationOptions,
    dialect: Dialect,
) -> Result<Migration, Unexportable> {
    plan((old, None), new, options, dialect)
}

/// Does the same as [`migration`]. The text of the old declaration resolves the expressions in the options.
///
/// # Errors
/// As [`migration`].
pub fn migration_from_text(
    (old, old_text): (&System, &str),
    new: &System,
    options: &MigrationOptions,
    dialect: Dialect,
) -> Result<Migration, Unexportable> {
    plan((old, Some(old_text)), new, options, dialect)
}

fn plan(
    (old, old_text): (&System, Option<&str>),
    new: &System,
    options: &MigrationOptions,
    dialect: Dialect,
) -> Result<Migration, Unexportable> {
    let refuse = |words| Err(Unexportable { place: format!("context {}", new.name), words });
    if old.name.text != new.name.text {
        return refuse(format!("the old context is `{}`: keep this name, which identifies the schema", old.name));
    }
    if version(old) == version(new) {
        return refuse(format!(
            "both declarations have the version {:?}: give the new one another after `@`",
            version(old)
        ));
    }
    let (old_tables, new_tables) = (tables(old)?, tables(new)?);
    let mapping = Mapping::new(&old_tables, &new_tables, options, old_text, dialect)?;
    storage::check(&mapping, dialect)?;
    let steps::Scripts { before, after, undo } = steps::scripts([old, new], &mapping, options.offline, dialect)?;
    let meaning = |system, rule: &Rule| (rule.kind, Printer::new(system).rule(&rule.body));
    let uncovered = unenforced(new, &new_tables)
        .into_iter()
        .filter(|rule| old.rules.iter().all(|it| meaning(old, it) != meaning(new, rule)));
    let uncovered_rules = uncovered.map(|rule| rule.name.to_string()).collect();
    let (problems, proved) = proof::problems(&mapping, options, dialect);
    let conversions = mapping.kept.iter().map(|table| table.conversion(proved.contains(&table.new.id))).collect();
    Ok(Migration { before, after, undo, conversions, problems, uncovered_rules })
}
