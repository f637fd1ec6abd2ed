//! Records the findings that need no search and no induction.
//!
//! `selvedge-sql-schema` writes the *steps*, the SQL of a migration. It also makes proofs about single rows and
//! messages, and lists what they leave as *problems*. Each kind of problem belongs to one entry of the checklist.

use super::evidence::{ClaimEvidence, Conclusion};
use super::rules::RuleClaims;
use super::{DATA, MEANING, MESSAGES, MigrateOptions, OVERLAP, ROWS, TENANTS, VALUES, WRITES, incomplete};
use crate::diff::{meaning_mismatch, owner_in};
use selvedge_engine::declaration::Declaration;
use selvedge_report::checklist::{Checklist, EntryId, Finding};
use selvedge_report::verdict::Verdict;
use selvedge_spec::ir::{Entity, Field, System};
use selvedge_sql_schema::__private::unknown_values;
use selvedge_sql_schema::{Migration, Problem, ProblemKind};

/// The entries with which each checklist begins.
#[derive(Clone, Copy)]
pub(super) struct StepEntries {
    data: EntryId,
    rows: EntryId,
    /// `None` in an offline migration, in which the versions never run at once.
    overlap: Option<EntryId>,
}

impl StepEntries {
    pub(super) fn add_to(checklist: &mut Checklist, options: &MigrateOptions) -> Self {
        let data = checklist.add(DATA);
        let rows = checklist.add(ROWS);
        let overlap = if options.migration.offline { None } else { Some(checklist.add(OVERLAP)) };
        Self { data, rows, overlap }
    }
}

pub(super) struct StepFindings<'a> {
    old: &'a System,
    new: &'a System,
    steps: &'a Migration,
    options: &'a MigrateOptions,
    /// The values that a Rust type may refuse. They get an entry of their own, because the induction that takes over
    /// the other undecided problems knows nothing about Rust types.
    of_rust_types: Vec<Problem>,
}

impl<'a> StepFindings<'a> {
    pub(super) fn new([old, new]: [&'a Declaration; 2], steps: &'a Migration, options: &'a MigrateOptions) -> Self {
        let of_rust_types = unknown_values([&old.system, &new.system], &steps.conversions, options.migration.offline);
        Self { old: &old.system, new: &new.system, steps, options, of_rust_types }
    }

    /// Records all findings. If the legality of the rows stays undecided, it is added to `claims` instead.
    pub(super) fn record(&self, entries: StepEntries, checklist: &mut Checklist, claims: &mut RuleClaims<'_>) {
        // The data, the rows and the overlap are judged in this order, up to the first refutation. Later problems would
        // mostly repeat the earlier ones.
        checklist.record(entries.data, self.finding(ProblemKind::Data));
        if checklist.verdict() != Verdict::Violated {
            self.record_rows(entries.rows, checklist, claims);
            self.add_doubts_about_values(checklist);
        }
        if let Some(overlap) = entries.overlap
            && checklist.verdict() != Verdict::Violated
        {
            checklist.record(overlap, self.finding(ProblemKind::Overlap));
        }

        if self.new.tenant().is_some() {
            add_entry(checklist, TENANTS, self.finding(ProblemKind::Tenant));
        }
        if !self.old.events.is_empty() || !self.new.events.is_empty() {
            add_entry(checklist, MESSAGES, self.finding(ProblemKind::Message));
        }
        if self.options.backfill {
            add_entry(checklist, WRITES, self.finding(ProblemKind::LostWrite));
        }
        for event in &self.options.skipped_events {
            let skipped = Finding::LeftOut { cause: "`--skip-event` names them".to_owned() };
            add_entry(checklist, &format!("messages of `{event}`"), skipped);
        }
    }

    fn record_rows(&self, rows: EntryId, checklist: &mut Checklist, claims: &mut RuleClaims<'_>) {
        if let Some(example) = self.describe(ProblemKind::IllegalRow) {
            let finding =
                if self.options.unproved { Finding::LeftOut { cause: example } } else { Finding::Refuted { example } };
            checklist.record(rows, finding);
        } else if let Some(cause) = self.describe(ProblemKind::Overflow) {
            checklist.record(rows, incomplete(self.options, cause));
        } else if let Some(cause) = self.describe(ProblemKind::Undecided) {
            // The proof about single rows is not enough, so this becomes a claim for the induction, like a rule.
            claims.add_legal_rows(rows, cause);
        } else {
            // No problem about the rows is left, so this finding establishes that they are legal.
            checklist.record(rows, self.finding(ProblemKind::IllegalRow));
        }
    }

    /// Adds an incomplete entry if a Rust type may refuse a stored value, and one if a value changes its meaning.
    fn add_doubts_about_values(&self, checklist: &mut Checklist) {
        if !self.of_rust_types.is_empty() {
            let cause = self.of_rust_types.iter().map(Problem::to_string).collect::<Vec<_>>().join("\n");
            add_entry(checklist, VALUES, incomplete(self.options, cause));
        }
        if let Some(cause) = self.first_changed_meaning() {
            add_entry(checklist, MEANING, incomplete(self.options, cause));
        }
    }

    /// A line for each problem of a kind; `None` if there is none.
    fn describe(&self, kind: ProblemKind) -> Option<String> {
        let of_kind = self.steps.problems.iter().filter(|problem| problem.kind == kind);
        let listed = of_kind.filter(|problem| !self.of_rust_types.contains(problem));
        let text = listed.map(Problem::to_string).collect::<Vec<_>>().join("\n");
        if text.is_empty() { None } else { Some(text) }
    }

    /// The finding for the claim that there is no problem of a kind: established if the steps have none, and else
    /// refuted by those that they have.
    fn finding(&self, kind: ProblemKind) -> Finding {
        match ClaimEvidence::of_steps(self.steps, kind) {
            Some(evidence) => Conclusion::Established(evidence).into(),
            None => Finding::Refuted { example: self.describe(kind).unwrap_or_default() },
        }
    }

    fn first_changed_meaning(&self) -> Option<String> {
        self.steps.conversions.iter().find_map(|conversion| {
            let before = self.old.entity(conversion.old);
            let after = self.new.entity(conversion.new);

            let sources = conversion.sources.iter().zip(&after.fields);
            let kept_fields = sources.filter_map(|(source, field)| Some((before.field((*source)?), field)));
            let mut kept_columns = kept_fields.chain([(&before.key, &after.key)]);
            kept_columns.find_map(|(old_field, new_field)| self.changed_meaning(after, old_field, new_field))
        })
    }

    /// Describes a kept column if its values would name the rows of another entity, have another external type, or stop
    /// naming the owner of their row.
    ///
    /// A field names the *owner* if it has the name of a value that the server supplies, such as `user`, other than the
    /// tenant. Only a caller with that value can read the row.
    fn changed_meaning(&self, new_entity: &Entity, old_field: &Field, new_field: &Field) -> Option<String> {
        let column = format!("`{}.{}`", new_entity.name, new_field.name);
        // `owner_in` goes by the name of a field alone, so this asks whether the old name is still supplied.
        let is_still_supplied = owner_in(self.new, old_field).is_some();
        if let Some(owner) = owner_in(self.old, old_field)
            && is_still_supplied
            && owner_in(self.new, new_field) != Some(owner)
        {
            return Some(format!("{column} no longer hides its row from another `{owner}`; keep its name"));
        }

        let (stored, read) = meaning_mismatch((self.old, &old_field.ty), (self.new, &new_field.ty))?;
        Some(format!("{column} was stored as {stored} and is read as {read}; add a new field"))
    }
}

fn add_entry(checklist: &mut Checklist, subject: &str, finding: Finding) {
    let entry = checklist.add(subject);
    checklist.record(entry, finding);
}
