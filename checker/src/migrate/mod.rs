//! Judges a migration: lists all that has to be established about it, and examines each entry.
//!
//! `selvedge-sql-schema` writes the steps and proves that each row stays legal. This module adds the rules. It builds one
//! system that executes the old commands, the step and the new commands, and gives it to the engine.
//!
//! The *first* step runs before the new code starts. Unless the migration is offline, a *second* one runs after the old
//! code has stopped. In a run, *the step* is the conversion of the stored rows.
//!
//! Suppose that the new version adds `Order.paid`, and the rule that every shipped order is paid. With
//! `--default Order.paid=false`, this run refutes the rule, although no run in a new database need do so:
//!
//! ```text
//! old Place, old Ship, the step (paid = false)
//! ```
//!
//! | modules | job |
//! |---|---|
//! | `step_findings` | the findings that the proofs about single rows and messages give |
//! | `union`, `renumber`, `analysis` | one system with the rows and commands of both versions |
//! | `legal`, `conversion`, `phases` | the constraints, the step, and the order of events |
//! | `backfill` | the conversion of rows while the old code runs |
//! | `namesakes` | the old steps that a rule about one command judges |
//! | `time`, `timer_changes` | the assumptions about timers, and the text on those that change |
//! | `senders`, `by_hand` | commands with `from` or `reads`, and rows that no command creates |
//! | `outside`, `events`, `mixed`, `with_messages` | both versions at once with their messages, for the rules that need these |
//! | `samples`, `bounds`, `bound_results` | the bound of a search, and its result |
//! | `spliced` | runs across the migration, from the paths of both versions |
//! | `influence`, `inputs`, `untouched` | rules that the migration cannot affect |
//! | `engine`, `induction`, `lemmas`, `claim`, `rules` | the searches and the induction, and the finding for each rule |
//! | `version_check` | the check of one version alone |
//! | `evidence` | the only ways to establish a claim |
//! | `premises`, `old_rows` | what the findings assume of the stored rows, which the first step tests |
//! | `counterexample`, `render` | the text of a run, and that of the verdict |

mod analysis;
mod backfill;
mod bound_results;
mod bounds;
mod by_hand;
mod claim;
mod conversion;
mod counterexample;
mod engine;
mod events;
mod evidence;
mod induction;
mod influence;
mod inputs;
mod legal;
mod lemmas;
mod mixed;
mod namesakes;
mod old_rows;
mod outside;
mod phases;
mod premises;
mod render;
mod renumber;
mod rules;
mod samples;
mod senders;
mod spliced;
mod step_findings;
mod time;
mod timer_changes;
mod union;
mod untouched;
mod version_check;
mod with_messages;

use engine::MethodObserver;
use premises::RowPremises;
use rules::{RuleClaims, RuleFindings};
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::checklist::{Checklist, Finding};
use selvedge_report::verdict::Verdict;
use selvedge_sql_schema::{Dialect, Migration, MigrationOptions, MigrationRequest, plan_migration};
use step_findings::{StepEntries, StepFindings};

// The names of the entries of the checklist, other than the rules.
const DATA: &str = "the steps keep all data";
const ROWS: &str = "old rows are legal in the new version";
const OVERLAP: &str = "old and new code can run at once";
const MEANING: &str = "stored values keep their meaning";
const VALUES: &str = "Rust types accept their values";
const SETTLED: &str = "the triggers keep what new code writes";
const TENANTS: &str = "tenants stay apart";
const MESSAGES: &str = "waiting messages can be decoded";
const WRITES: &str = "no value that is still written is lost";
const PREMISES: &str = "the step tests what the proofs assume";

/// The options of `selvedge migrate`.
#[derive(Clone, Debug)]
pub struct MigrateOptions {
    /// The changes that the declarations do not show.
    pub migration: MigrationOptions,
    /// The database.
    pub dialect: Dialect,
    /// Lets the schema refuse, until the second step, the rows that old code cannot read.
    pub hold_back: bool,
    /// Converts the rows while the old code runs.
    pub backfill: bool,
    /// The new fields that a backfill keeps equal to their defaults, as `Entity.field`.
    pub recomputed: Vec<String>,
    /// Accepts rows that may be illegal, and rules that are neither established nor refuted.
    pub unproved: bool,
    /// The names of rules to leave out.
    pub skipped_rules: Vec<String>,
    /// The names of events whose messages need not be decodable.
    pub skipped_events: Vec<String>,
    /// The limits and the solver. With a bound, a complete search within it is enough for every rule.
    pub check: Options,
}

/// The steps of a migration, and the verdict on them.
#[derive(Clone, Debug)]
pub struct JudgedMigration {
    /// The steps. Run them only if the checklist holds.
    pub steps: Migration,
    /// The data, the rows, the overlap of both versions, and each rule of the new version.
    pub checklist: Checklist,
    /// True if some rule is established only within a bound.
    pub is_bounded: bool,
    /// A line for each timer that is new, changed or removed.
    pub timers: Vec<String>,
    /// The premises that no step can test.
    assumed: Vec<String>,
    /// The limits on rows with which the sums of the proofs are exact.
    row_limits: Vec<String>,
    /// The reason why the first step tests only declared rules, although a search assumes more.
    without_inference: Option<String>,
    /// True if a rule breaks without any old row, so that no default or rename can help.
    is_new_version_faulty: bool,
    /// The things to do about the rules that are not established.
    advice: Vec<String>,
}

/// Writes the steps from one declaration to the next, and judges them.
///
/// # Errors
/// If the declarations are not two versions of one system, or an option does not fit them.
pub fn judge_migration(
    old: &Declaration,
    new: &Declaration,
    options: &MigrateOptions,
) -> Result<JudgedMigration, CommandError> {
    judge_observed(old, new, options, &|_, _| ())
}

/// Works like [`judge_migration`], and reports its progress.
pub(crate) fn judge_observed(
    old: &Declaration,
    new: &Declaration,
    options: &MigrateOptions,
    observer: MethodObserver<'_>,
) -> Result<JudgedMigration, CommandError> {
    let old = &old.service();
    let new = &new.service();
    let request = MigrationRequest {
        options: &options.migration,
        old_text: Some(&old.text),
        hold_back: options.hold_back,
        backfill: options.backfill,
        recomputed: &options.recomputed,
        skipped_events: &options.skipped_events,
        premises: &[],
        converted_premises: &[],
    };
    let mut steps = plan_migration(&old.system, &new.system, request, options.dialect)?;

    let mut checklist = Checklist::default();
    let entries = StepEntries::add_to(&mut checklist, options);
    let mut claims = RuleClaims::list(new, options, &mut checklist)?;
    // A backfill has triggers that convert what old code writes. They fire for new code too, and must then do nothing.
    if steps.conversions.iter().any(|conversion| conversion.is_backfilled) {
        claims.add_settled(checklist.add(SETTLED));
    }

    StepFindings::new([old, new], &steps, options).record(entries, &mut checklist, &mut claims);
    let are_steps_refuted = checklist.verdict() == Verdict::Violated;
    let RuleFindings { is_bounded, is_new_version_faulty, premises, advice } =
        if are_steps_refuted { RuleFindings::default() } else { claims.examine(old, &steps, &mut checklist, observer) };

    let RowPremises { tested, tested_when_converted, assumed, row_limits, obstacles, without_inference } = premises;
    if !obstacles.is_empty() {
        let cause = obstacles.join("\n");
        let entry = checklist.add(PREMISES);
        checklist.record(entry, incomplete(options, cause));
    }
    // The premises of the proofs are known only now, so the steps are written again with their tests.
    if !tested.is_empty() || !tested_when_converted.is_empty() {
        let request = MigrationRequest { premises: &tested, converted_premises: &tested_when_converted, ..request };
        steps = plan_migration(&old.system, &new.system, request, options.dialect)?;
    }

    let timers = timer_changes::changed_timers(&old.system, &new.system, options.migration.offline);
    Ok(JudgedMigration {
        steps,
        checklist,
        is_bounded,
        timers,
        assumed,
        row_limits: Vec::from_iter(row_limits),
        without_inference,
        is_new_version_faulty,
        advice,
    })
}

/// The finding for a claim that is neither established nor refuted, which only `--unproved` accepts.
fn incomplete(options: &MigrateOptions, cause: String) -> Finding {
    if options.unproved { Finding::LeftOut { cause } } else { Finding::NotExamined { cause } }
}
