//! Judges a migration: lists all that has to be established about it, and examines each entry.
//!
//! `selvedge-sql-schema` writes the steps and proves that each row stays legal. This module adds the rules. It builds one
//! system that executes the old commands, the step and the new commands, and gives it to the engine.
//!
//! | modules | job |
//! |---|---|
//! | `union`, `renumber`, `analysis` | one system with the rows and commands of both versions |
//! | `legal`, `conversion`, `phases` | the constraints, the step, and the order of events |
//! | `backfill` | the conversion of rows while the old code runs |
//! | `namesakes` | the old steps that a rule about one command judges |
//! | `time` | timers, and the assumptions about them |
//! | `senders`, `by_hand` | commands with `from` or `reads`, and rows that no command creates |
//! | `events`, `mixed`, `with_messages` | both versions at once with their messages, for the rules that need these |
//! | `samples`, `bounds` | the bound of a search |
//! | `spliced` | runs across the migration, from the paths of both versions |
//! | `influence`, `inputs`, `untouched` | rules that the migration cannot affect |
//! | `engine`, `lemmas`, `claim`, `rules` | the searches and the induction, and the finding for each rule |
//! | `evidence` | the only ways to establish a claim |
//! | `premises`, `old_rows` | what the findings assume of the stored rows, which the first step tests |

mod analysis;
mod backfill;
mod bounds;
mod by_hand;
mod claim;
mod conversion;
mod engine;
mod events;
mod evidence;
mod influence;
mod inputs;
mod legal;
mod lemmas;
mod mixed;
mod namesakes;
mod old_rows;
mod phases;
mod premises;
mod renumber;
mod rules;
mod samples;
mod senders;
mod spliced;
mod time;
mod union;
mod untouched;
mod with_messages;

use crate::diff::{exchanged_meaning, owner_in};
use engine::MethodObserver;
use evidence::{Conclusion, Evidence};
use premises::Premises;
use selvedge_engine::check::Options;
use selvedge_engine::checklist::{Checklist, Finding};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::verdict::Verdict;
use selvedge_sql_schema::internal::unknown_values;
use selvedge_sql_schema::{
    Dialect, Migration, MigrationOptions, MigrationRequest, Problem, ProblemKind, plan_migration,
};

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
/// The claims that are printed only if they are not established. One that is refuted ends the work.
const STAGES: [&str; 7] = [DATA, ROWS, OVERLAP, TENANTS, MESSAGES, WRITES, PREMISES];
/// The most tests of the first step that are printed.
const MAX_TESTS: usize = 8;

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

/// Does the same, and reports its progress.
pub(crate) fn judge_observed(
    old: &Declaration,
    new: &Declaration,
    options: &MigrateOptions,
    observer: MethodObserver<'_>,
) -> Result<JudgedMigration, CommandError> {
    let (old, new) = (&old.service(), &new.service());
    let request = MigrationRequest {
        options: &options.migration,
        old_text: Some(&old.text),
        hold_back: options.hold_back,
        backfill: options.backfill,
        recomputed: &options.recomputed,
        skipped_events: &options.skipped_events,
        premises: &[],
    };
    let mut steps = plan_migration(&old.system, &new.system, request, options.dialect)?;
    let mut checklist = Checklist::default();
    let data = checklist.add(DATA);
    let rows = checklist.add(ROWS);
    let overlap = (!options.migration.offline).then(|| checklist.add(OVERLAP));
    let mut claims = rules::RuleClaims::list(new, options, &mut checklist)?;

    if steps.conversions.iter().any(|conversion| conversion.is_backfilled) {
        claims.add_settled(checklist.add(SETTLED));
    }

    // The induction takes over the other undecided problems. It knows nothing about Rust types, so it must not get these.
    let unknown = unknown_values([&old.system, &new.system], &steps.conversions, options.migration.offline);
    let describe = |kind| {
        let problems = steps.problems.iter().filter(|problem| problem.kind == kind && !unknown.contains(problem));
        Some(problems.map(Problem::to_string).collect::<Vec<_>>().join("\n")).filter(|text| !text.is_empty())
    };
    let refuted_by = |kind| match Evidence::of_steps(&steps, kind) {
        Some(evidence) => Conclusion::Established(evidence).into(),
        None => Finding::Refuted { example: describe(kind).unwrap_or_default() },
    };
    let unproved = |cause, finding| if options.unproved { Finding::LeftOut { cause } } else { finding };
    // Each stage needs those before it, and the problems of the later ones would mostly repeat theirs.
    checklist.record(data, refuted_by(ProblemKind::Data));
    if checklist.verdict() != Verdict::Violated {
        match (describe(ProblemKind::IllegalRow), describe(ProblemKind::Overflow), describe(ProblemKind::Undecided)) {
            (Some(example), ..) => checklist.record(rows, unproved(example.clone(), Finding::Refuted { example })),
            (_, Some(cause), _) => checklist.record(rows, unproved(cause.clone(), Finding::NotExamined { cause })),
            (.., Some(cause)) => claims.add_legal_rows(rows, cause),
            (None, None, None) => checklist.record(rows, refuted_by(ProblemKind::IllegalRow)),
        }
        if !unknown.is_empty() {
            let cause = unknown.iter().map(Problem::to_string).collect::<Vec<_>>().join("\n");
            let entry = checklist.add(VALUES);
            checklist.record(entry, unproved(cause.clone(), Finding::NotExamined { cause }));
        }
        if let Some(cause) = changed_meaning(old, new, &steps) {
            let entry = checklist.add(MEANING);
            checklist.record(entry, unproved(cause.clone(), Finding::NotExamined { cause }));
        }
    }
    if let Some(overlap) = overlap.filter(|_| checklist.verdict() != Verdict::Violated) {
        checklist.record(overlap, refuted_by(ProblemKind::Overlap));
    }

    let has_events = !old.system.events.is_empty() || !new.system.events.is_empty();
    for (subject, kind, applies) in [
        (TENANTS, ProblemKind::Tenant, new.system.tenant().is_some()),
        (MESSAGES, ProblemKind::Message, has_events),
        (WRITES, ProblemKind::LostWrite, options.backfill),
    ] {
        if applies {
            let entry = checklist.add(subject);
            checklist.record(entry, refuted_by(kind));
        }
    }
    for event in &options.skipped_events {
        let entry = checklist.add(format!("messages of `{event}`"));
        checklist.record(entry, Finding::LeftOut { cause: "`--skip-event` names them".to_owned() });
    }

    let is_bounded = checklist.verdict() != Verdict::Violated && claims.examine(old, &steps, &mut checklist, observer);
    let Premises { tested, assumed, row_limits, obstacles, without_inference } = claims.premises;
    if !obstacles.is_empty() {
        let cause = obstacles.join("\n");
        let entry = checklist.add(PREMISES);
        checklist.record(entry, unproved(cause.clone(), Finding::NotExamined { cause }));
    }
    if !tested.is_empty() {
        let request = MigrationRequest { premises: &tested, ..request };
        steps = plan_migration(&old.system, &new.system, request, options.dialect)?;
    }

    let timers = time::changed_timers(&old.system, &new.system, options.migration.offline);
    Ok(JudgedMigration {
        steps,
        checklist,
        is_bounded,
        timers,
        assumed,
        row_limits: Vec::from_iter(row_limits),
        without_inference,
    })
}

/// Describes a column whose values would name the rows of another entity, have another external type, or no longer
/// name the owner of their row after the step.
fn changed_meaning(old: &Declaration, new: &Declaration, steps: &Migration) -> Option<String> {
    steps.conversions.iter().find_map(|conversion| {
        let before = old.system.entity(conversion.old);
        let after = new.system.entity(conversion.new);
        let sources = conversion.sources.iter().zip(&after.fields);
        let kept = sources.filter_map(|(source, field)| Some((before.field((*source)?), field)));
        kept.chain([(&before.key, &after.key)]).find_map(|(source, field)| {
            if let Some(owner) = owner_in(&old.system, source)
                && owner_in(&new.system, source).is_some()
                && owner_in(&new.system, field) != Some(owner)
            {
                return Some(format!(
                    "`{}.{}` no longer hides its row from another `{owner}`; keep its name",
                    after.name, field.name
                ));
            }

            let (one, other) = exchanged_meaning((&old.system, &source.ty), (&new.system, &field.ty))?;
            Some(format!("`{}.{}` was stored as {one} and is read as {other}; add a new field", after.name, field.name))
        })
    })
}

impl JudgedMigration {
    fn finding(&self, subject: &str) -> Option<&Finding> {
        self.checklist.entries().iter().find(|entry| entry.subject == subject).map(|entry| &entry.finding)
    }

    /// Returns true if a rule breaks without any old row, so that no default or rename can help.
    fn is_new_version_faulty(&self) -> bool {
        let mut findings = self.checklist.entries().iter().map(|entry| &entry.finding);
        findings.any(
            |finding| matches!(finding, Finding::Refuted { example } if example.starts_with(rules::VIOLATED_ALONE)),
        )
    }

    /// Returns the verdict in a line.
    #[must_use]
    pub fn headline(&self) -> String {
        let is_refuted = |subject| matches!(self.finding(subject), Some(Finding::Refuted { .. }));
        let gaps = self.checklist.gaps();

        let words = match self.checklist.verdict() {
            Verdict::Violated if is_refuted(DATA) => "refused: the steps cannot keep all data",
            Verdict::Violated if is_refuted(ROWS) => {
                "refused: old rows can be illegal; see `--default`, `--rename` and `--unproved`"
            }
            Verdict::Violated if is_refuted(OVERLAP) => {
                "refused: old and new code cannot run at once; pass `--offline`"
            }
            Verdict::Violated if is_refuted(TENANTS) => "refused: a row can get the data of another tenant",
            Verdict::Violated if is_refuted(MESSAGES) => {
                "refused: a worker cannot handle the other version's messages; see `--offline` and `--skip-event`"
            }
            Verdict::Violated if is_refuted(WRITES) => "refused: a write of the old code can be lost",
            Verdict::Violated if is_refuted(SETTLED) => {
                "refused: the triggers would change what new code writes; pass `--offline`"
            }
            Verdict::Violated if self.is_new_version_faulty() => {
                "refused: the new version breaks a rule by itself; mend it, or see `--skip-rule`"
            }
            Verdict::Violated => "refused: a rule can break; see `--default`, `--rename` and `--skip-rule`",
            Verdict::Incomplete | Verdict::Vacuous => "undecided: see `--bound`, `--skip-rule` and `--unproved`",
            Verdict::Holds if self.finding(VALUES).is_some() => {
                "not proved: a Rust type may refuse a stored value, and no step tests that"
            }
            Verdict::Holds if matches!(self.finding(ROWS), Some(Finding::LeftOut { .. })) => {
                "not proved: the step fails if the database has an illegal row"
            }
            Verdict::Holds if gaps.is_some() => "not proved: every old row is legal, but rules were left out",
            Verdict::Holds if self.is_bounded => {
                "holds within a bound: every old row is legal, and no rule breaks there"
            }
            Verdict::Holds if self.finding(OVERLAP).is_none() => "proved: every old row is legal in the new version",
            Verdict::Holds => "proved: every row is legal in both versions, and they can run at once",
        };

        let mut headline = gaps.map_or_else(|| words.to_owned(), |gaps| format!("{words} ({gaps})"));
        if self.checklist.verdict() == Verdict::Holds && !self.assumed.is_empty() {
            headline += "; with untested premises about messages or outside systems";
        }
        headline
    }

    /// Returns the problems of the rows, and the finding for each rule. Each line is indented.
    #[must_use]
    pub fn details(&self) -> String {
        let has_ended = STAGES.iter().any(|stage| matches!(self.finding(stage), Some(Finding::Refuted { .. })));
        let mut text = String::new();
        for entry in self.checklist.entries() {
            let (subject, detail) = (&entry.subject, entry.finding.detail());
            let lines = match (&entry.finding, STAGES.contains(&subject.as_str())) {
                (Finding::Established { .. }, true) => continue,
                (Finding::NotExamined { cause }, _) if has_ended || cause == rules::REFUSED_ALREADY => continue,
                (_, true) => detail.replace("\n    ", "\n  "),
                (Finding::Established { .. } | Finding::Refuted { .. }, false) => format!("{subject}: {detail}"),
                (Finding::LeftOut { .. }, false) => format!("{subject}: left out: {detail}"),
                (Finding::NotExamined { .. } | Finding::Vacuous { .. }, false) => {
                    format!("{subject}: undecided: {detail}")
                }
            };
            text.extend(lines.lines().map(|line| format!("  {line}\n")));
        }
        if self.checklist.verdict() == Verdict::Holds {
            text += &self.tests();
        }
        text.extend(self.timers.iter().filter(|_| !has_ended).map(|timer| format!("  {timer}\n")));
        text.extend(self.steps.advice.iter().filter(|_| has_ended).map(|advice| format!("  help: {advice}\n")));
        text.extend(
            self.steps.held_back.iter().filter(|_| !has_ended).map(|it| format!("  refused until after.sql: {it}\n")),
        );
        text
    }

    /// Describes the tests of the first step, and the premises without one.
    fn tests(&self) -> String {
        let tested = &self.steps.tested;
        let mut lines: Vec<_> = tested.iter().take(MAX_TESTS).map(|it| format!("before.sql tests {it}")).collect();
        if tested.len() > MAX_TESTS {
            lines.push(format!("before.sql has {} more tests", tested.len() - MAX_TESTS));
        }
        if let Some(reason) = &self.without_inference {
            lines.push(format!("before.sql tests no inferred invariant, although the search assumes them: {reason}"));
        }
        lines.extend(self.row_limits.iter().map(|limits| format!("assumed, so that sums are exact: {limits}")));
        lines.extend(self.assumed.iter().map(|premise| format!("assumed, because no step can test it: {premise}")));
        lines.iter().map(|line| format!("  {line}\n")).collect()
    }
}
