//! The migration from one declaration to the next.

mod backfill;
mod converted;
mod data;
mod mapping;
mod messages;
mod new_data;
mod option_values;
mod premises;
mod privileges;
mod proof;
mod row_steps;
mod rows;
mod rust_values;
mod steps;
mod storage;
mod tenants;
mod values;

pub use premises::Premise;
pub use rows::{DefaultValue, FieldDefault, RowConversion, StateSplit};
pub use rust_values::unknown_values;

use crate::control_characters::escaped;
use crate::ddl::version;
use crate::dialect::Dialect;
use crate::table::{tables, unenforced};
use mapping::Mapping;
use messages::Messages;
use premises::{DataTests, queries};
use selvedge_spec::export::Unexportable;
use selvedge_spec::ir::{Rule, System};
use selvedge_spec::print::Printer;
use serde_json::Value;
use std::fmt;
use tenants::Isolation;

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

/// The options of a migration, with what only [`plan_migration`] takes.
#[derive(Clone, Copy, Debug)]
pub struct MigrationRequest<'a> {
    /// The options.
    pub options: &'a MigrationOptions,
    /// The text of the old declaration. Conditions and computed values need it.
    pub old_text: Option<&'a str>,
    /// Keeps the old constraints until the second step. New code may then have states, variants and values that old code
    /// cannot read, and a command that writes one too early fails.
    pub hold_back: bool,
    /// Converts the rows while the old code runs, by triggers and [`Migration::backfill`]. Only `selvedge migrate` shows
    /// that the triggers leave the writes of new code as they are. `hold_back` and an offline migration override this.
    pub backfill: bool,
    /// `Entity.field`: new fields that the triggers keep equal to their defaults, instead of filling them once.
    pub recomputed: &'a [String],
    /// The events whose messages need not be decodable.
    pub skipped_events: &'a [String],
    /// Conditions on the old rows that the first step tests. Old commands must keep them true.
    #[doc(hidden)]
    pub premises: &'a [Premise],
    /// Conditions on the converted rows that an offline step tests while no command runs.
    #[doc(hidden)]
    pub converted_premises: &'a [Premise],
}

impl<'a> MigrationRequest<'a> {
    /// A request with nothing but the options.
    #[must_use]
    pub fn new(options: &'a MigrationOptions) -> Self {
        Self {
            options,
            old_text: None,
            hold_back: false,
            backfill: false,
            recomputed: &[],
            skipped_events: &[],
            premises: &[],
            converted_premises: &[],
        }
    }
}

/// The steps of a migration, and the reasons not to run them.
#[derive(Clone, Debug)]
pub struct Migration {
    /// The script to run before the new code starts.
    pub before: String,
    /// The script to run next, outside a transaction, if the rows of `PostgreSQL` need a backfill.
    pub backfill: Option<String>,
    /// The script to run next, statement by statement, if a table of `PostgreSQL` needs an index for a new or changed timer.
    pub indexes: Option<String>,
    /// The script to run after the old code has stopped. An offline migration has none.
    pub after: Option<String>,
    /// The script that takes `before` back, as long as `after` has not run. It fails while a new table or column holds
    /// data, or a message waits that old code cannot take. An offline migration has none.
    pub undo: Option<String>,
    /// The script that does the same as `undo` without that test, and so deletes the data. It exists only if `undo` has
    /// something to test.
    pub undo_and_discard: Option<String>,
    /// The rows that new code cannot write until `after` has run, if the request holds them back.
    pub held_back: Vec<Problem>,
    /// The conversion of the rows of each entity that both declarations have.
    pub conversions: Vec<RowConversion>,
    /// The problems. Without any, every row that the old schema allows is proved legal after the migration.
    pub problems: Vec<Problem>,
    /// A description of each thing that makes `before` fail if the stored data breaks it.
    pub tested: Vec<String>,
    /// Ways to make a refused migration online.
    pub advice: Vec<String>,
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
    /// The solver could neither exclude such a row nor find one, or a Rust type may refuse a value.
    Undecided,
    /// The steps would lose data, or cannot convert it.
    Data,
    /// Old and new code may not run at once.
    Overlap,
    /// `SQLite` may compute a new constraint inexactly for a legal row. The first script fails if that refuses a row.
    Overflow,
    /// A row can get the data of another tenant.
    Tenant,
    /// One version cannot decode a message that the other emits.
    Message,
    /// Old code can write a value that the last step drops.
    LostWrite,
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message)?;
        self.row.iter().try_for_each(|row| write!(f, "\n    row: {row}"))
    }
}

/// Returns true if the schema of a system enforces one of its rules.
#[must_use]
pub fn is_constraint(system: &System, rule: &Rule) -> bool {
    tables(system).is_ok_and(|tables| tables.iter().any(|table| table.rule(rule).is_some()))
}

/// Writes the steps from one declaration to the next, and tries to prove that each row stays legal. Options with
/// conditions or computed values need [`plan_migration`].
///
/// # Errors
/// If the declarations are not two versions of one system, or an option does not fit them.
pub fn migration(
    old: &System,
    new: &System,
    options: &MigrationOptions,
    dialect: Dialect,
) -> Result<Migration, Unexportable> {
    plan_migration(old, new, MigrationRequest::new(options), dialect)
}

/// Does the same as [`migration`], with all that `selvedge migrate` can ask for.
///
/// # Errors
/// As [`migration`].
pub fn plan_migration(
    old: &System,
    new: &System,
    request: MigrationRequest<'_>,
    dialect: Dialect,
) -> Result<Migration, Unexportable> {
    let MigrationRequest { options, old_text, hold_back, backfill, recomputed, skipped_events, premises, .. } = request;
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
    let is_event = |name: &&String| old.events.iter().chain(&new.events).any(|event| event.name.text == **name);
    if let Some(unknown) = skipped_events.iter().find(|name| !is_event(name)) {
        let words = "neither version of the service has such an event".to_owned();
        return Err(Unexportable { place: format!("--skip-event {unknown}"), words });
    }

    let (old_tables, new_tables) = (tables(old)?, tables(new)?);
    let mut mapping = Mapping::new(&old_tables, &new_tables, options, old_text, dialect)?;
    // New code does not write a removed field at all, so the old constraints could refuse each of its rows.
    for table in mapping.kept.iter_mut().filter(|_| hold_back && !options.offline) {
        table.holds_back = table.removed().count() == 0;
    }
    for table in mapping.kept.iter_mut().filter(|_| backfill && !hold_back && !options.offline) {
        table.backfills = table.converts_rows();
    }
    for text in recomputed {
        mapping.recompute(text).map_err(|words| Unexportable { place: format!("--recompute {text}"), words })?;
    }
    storage::check(&mapping, dialect)?;

    let messages = Messages { old, new, skipped: skipped_events };
    let isolation = Isolation::new(&mapping, options.offline, dialect);
    let undelivered = messages.must_be_delivered();
    let converted_premises = [request.converted_premises, &isolation.premises].concat();
    let mut tests = DataTests {
        before_lock: queries(premises, old, &old_tables, dialect)?,
        under_lock: Vec::new(),
        after_conversion: queries(&converted_premises, new, &new_tables, dialect)?,
        new_messages: messages.waiting_for_new_code(),
    };
    // Offline, old code may emit such a message until the step has its lock.
    let of_messages = if options.offline { &mut tests.under_lock } else { &mut tests.before_lock };
    of_messages.extend(undelivered.iter().map(|event| messages.waiting(event, "new")));
    let mut tested: Vec<_> = premises.iter().chain(&converted_premises).map(|it| it.words.clone()).collect();
    tested.extend(undelivered.iter().map(|event| format!("that no message `{event}` waits")));

    let steps::Scripts { before, backfill, indexes, after, undo, undo_and_discard } =
        steps::scripts([old, new], &mapping, &tests, options.offline, dialect)?;
    let before = escaped(&before, dialect);
    let [backfill, indexes, after, undo, undo_and_discard] =
        [backfill, indexes, after, undo, undo_and_discard].map(|script| Some(escaped(&script?, dialect)));

    let meaning = |system, rule: &Rule| (rule.kind, Printer::new(system).rule(&rule.body));
    let uncovered = unenforced(new, &new_tables)
        .into_iter()
        .filter(|rule| old.rules.iter().all(|it| meaning(old, it) != meaning(new, rule)));
    let uncovered_rules = uncovered.map(|rule| rule.name.to_string()).collect();

    let (mut problems, proved) = proof::problems(&mapping, options, dialect);
    problems.extend(isolation.problems);
    if !options.offline {
        problems.extend(messages.overlap_problems());
        problems.extend(mapping.kept.iter().flat_map(|table| backfill::lost_writes(&mapping, table)));
    }

    let conversions: Vec<_> = mapping.kept.iter().map(|it| it.conversion(proved.contains(&it.new.id))).collect();
    problems.extend(unknown_values([old, new], &conversions, options.offline));

    let held_back = mapping.kept.iter().filter(|table| table.holds_back).flat_map(proof::unreadable_rows).collect();
    let advice = mapping.kept.iter().flat_map(|table| proof::advice(table, &problems)).collect();
    Ok(Migration {
        before,
        backfill,
        indexes,
        after,
        undo,
        undo_and_discard,
        held_back,
        conversions,
        problems,
        tested,
        advice,
        uncovered_rules,
    })
}
