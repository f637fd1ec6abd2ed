//! What the verdicts assume of the stored rows, as conditions that the first step tests.
//!
//! Proofs and searches start in a new database of the old version. A real one may have been migrated, adopted or
//! repaired, so its rows need not be reachable from there.
//!
//! - An induction needs only that its invariants hold in the world in which it starts. So a database that passes their
//!   test is as good as a new one. Old commands keep the invariants true, so the test needs no lock.
//! - A search assumes all that is true of the reachable worlds. The step tests as much of that as can be named: the old
//!   rules and the inferred invariants about the columns on which the rule depends.
//!
//! For example, if a proof relies on the old rule `balance >= 0`, the first SQL step fails on a negative balance. The
//! invariants come with the ids of the *union* of both versions, and [`OldRows`] restates them for the old version.

use super::engine::MigrationEngine;
use super::influence::Cone;
use super::legal::invariant;
use super::old_rows::{OldRows, TRUE};
use super::renumber::Renumber;
use super::union::Union;
use selvedge_engine::unbounded::internal::Proofs;
use selvedge_spec::ir::{EntityId, Expr, Rule, Slot};
use selvedge_spec::print::Printer;
use selvedge_sql_schema::{Premise, is_constraint};
use std::collections::BTreeSet;

/// The conditions that the first step tests.
#[derive(Default)]
pub(super) struct RowPremises {
    pub(super) tested: Vec<Premise>,
    /// The premises about messages and outside rows, in words. The database has neither those rows nor the messages that
    /// can come again.
    pub(super) assumed: Vec<String>,
    /// The limits on rows with which the sums of the proofs are exact, in words.
    pub(super) row_limits: BTreeSet<String>,
    /// The reasons why the step cannot test an invariant of a proof.
    pub(super) obstacles: Vec<String>,
    /// The reason why no invariants were inferred for a search.
    pub(super) without_inference: Option<String>,
}

/// Returns true if an invariant of a phased system says something about the rows before the first step.
pub(super) fn needs_test(union: &Union<'_>, invariant: &Expr) -> bool {
    OldRows::new(union).expr(invariant) != Some(TRUE)
}

/// Returns true for an invariant of a mixed system that is about the service's rows alone, and that no step can test.
pub(super) fn is_obstacle(union: &Union<'_>, invariant: &Expr) -> bool {
    let is_stored = |entity: EntityId| entity.0 < union.new.entities.len() && !union.new.is_outside(entity);
    Cone::of_condition(union, invariant).entities().all(is_stored)
        && OldRows::new(union).expr(invariant).is_none_or(|it| RowPremises::default().add(union, it).is_err())
}

impl RowPremises {
    pub(super) fn assume(&mut self, words: String) {
        if !self.assumed.contains(&words) {
            self.assumed.push(words);
        }
    }

    /// Adds the invariants of an induction over a phased or a mixed system.
    pub(super) fn add_proof(&mut self, union: &Union<'_>, proofs: &Proofs) {
        self.row_limits.extend(proofs.row_limits.clone());
        for invariant in &proofs.invariants {
            let Some(condition) = OldRows::new(union).expr(invariant) else {
                self.obstacles.push("a proof needs an invariant that the old version cannot express".to_owned());
                continue;
            };
            let added = self.add(union, condition);
            self.obstacles.extend(added.err());
        }
    }

    /// Adds what is known of the reachable worlds of the old version, within the cone of the searched rules.
    pub(super) fn add_search(&mut self, engine: &MigrationEngine<'_>, cone: &Cone<'_>) {
        let union = engine.union;
        let is_wanted = |condition: &Expr| is_assumed_by_search(union, cone, condition);
        let (left_out, rules): (Vec<_>, Vec<_>) = union.old.rules.iter().partition(|rule| is_left_out(union, rule));
        let left_out: Vec<_> = left_out.into_iter().filter_map(invariant).collect();

        // A rule that reads the clock can be false while a timer is late. It counts only if induction proves it.
        let mut conditions: Vec<_> =
            rules.into_iter().filter_map(invariant).filter(|it| is_wanted(it) && !it.reads_clock()).collect();
        match engine.old_invariants(&is_wanted) {
            Ok(inferred) => conditions.extend(inferred.into_iter().filter(|it| !left_out.contains(it))),
            Err(reason) => self.without_inference = Some(reason),
        }

        // A condition that no step can test is dropped. The verdict of a search speaks only of reachable rows, so it
        // stands without the test.
        conditions.into_iter().for_each(|condition| _ = self.add(union, condition));
    }

    /// Adds a test of a condition of the old version. Fails with the reason if no step can test it.
    fn add(&mut self, union: &Union<'_>, condition: Expr) -> Result<(), String> {
        let words = match union.old.rules.iter().find(|rule| states_condition(union, rule, &condition)) {
            Some(rule) => format!("the rule `{}`", rule.name),
            None => format!("the invariant `{}`", Printer::new(union.old).expr(&condition)),
        };
        if condition == TRUE || self.tested.iter().any(|known| known.condition == condition) {
            return Ok(());
        }

        let premise = Premise { words, condition };
        if let Some(reason) = premise.obstacle(&union.old.service(), union.options.dialect) {
            return Err(format!("a proof needs {}, which no step can test, because {reason}", premise.words));
        }
        self.tested.push(premise);
        Ok(())
    }
}

/// Returns true if a condition of the old version reads only columns of the cone, and only rows that commands create.
/// Rows that are entered by hand can have any content.
fn is_assumed_by_search(union: &Union<'_>, cone: &Cone<'_>, condition: &Expr) -> bool {
    let read = Cone::of_condition(union, &Renumber::new(union).expr(condition));
    let mut old_entities = union.entities.iter().enumerate().filter(|(_, place)| read.has(place.id, Slot::Key));
    cone.covers(&read) && old_entities.all(|(index, _)| union.old.creates_rows(EntityId(index)))
}

/// Returns true for an old rule that gets no test: the user skips it, the schema enforces it, or it has `within`.
fn is_left_out(union: &Union<'_>, rule: &Rule) -> bool {
    union.options.skipped_rules.contains(&rule.name.text) || is_constraint(union.old, rule) || !rule.within.is_empty()
}

/// Returns true if a condition is the claim of an old rule, as declared or as it comes back from the union.
fn states_condition(union: &Union<'_>, rule: &Rule, condition: &Expr) -> bool {
    let Some(claim) = invariant(rule) else { return false };
    claim == *condition || OldRows::new(union).expr(&Renumber::new(union).expr(&claim)).as_ref() == Some(condition)
}
