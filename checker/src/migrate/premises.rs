//! The verdicts' assumptions about stored rows, as conditions that the *first step* tests. That is the SQL script
//! which converts the rows.
//!
//! Proofs and searches start in a new database of the old version. A real one may have been migrated, adopted or
//! repaired, so its rows need not be reachable from there.
//!
//! - An induction needs only that its invariants hold in the world in which it starts. So a database that passes their
//!   test is as good as a new one. Old commands keep the invariants true, so the test needs no lock.
//! - A search assumes all that is true of the reachable worlds. The step tests as much of that as can be named: the old
//!   rules and the inferred invariants about the columns on which the rule depends.
//!
//! A proof that starts at the converted rows assumes nothing about the old commands. Only an offline step can test its
//! invariants, which it does while no command runs.
//!
//! For example, if a proof relies on the old rule `balance >= 0`, the first step fails on a negative balance.
//!
//! A `union_invariant` has the ids of the *union*, the system with the items of both versions. An `old_condition` has
//! those of the old version, whose tables the step reads. [`OldRows`] translates the first into the second, and
//! [`Renumber`] goes back.

use super::engine::MigrationEngine;
use super::induction::old_invariants;
use super::influence::Cone;
use super::legal::condition_of_rule;
use super::old_rows::{OldRows, TRUE};
use super::renumber::Renumber;
use super::union::Union;
use selvedge_engine::__private::unbounded::Proofs;
use selvedge_spec::ir::{EntityId, Expr, Rule, System};
use selvedge_spec::print::Printer;
use selvedge_sql_schema::{Premise, is_constraint};
use std::collections::BTreeSet;

/// The conditions that the first step tests.
#[derive(Default)]
pub(super) struct RowPremises {
    pub(super) tested: Vec<Premise>,
    /// The conditions of the new version that an offline step tests after the conversion.
    pub(super) tested_when_converted: Vec<Premise>,
    /// The premises about messages and outside rows, in words. The database has neither those rows nor the messages
    /// that can come again.
    pub(super) assumed: Vec<String>,
    /// The limits on rows with which the sums of the proofs are exact, in words.
    pub(super) row_limits: BTreeSet<String>,
    /// The reasons why the step cannot test an invariant of a proof.
    pub(super) obstacles: Vec<String>,
    /// The reason why no invariants were inferred for a search.
    pub(super) without_inference: Option<String>,
}

/// Returns true if an invariant of a proof says something about the rows before the first step.
pub(super) fn needs_test(union: &Union<'_>, union_invariant: &Expr) -> bool {
    OldRows::new(union).expr(union_invariant) != Some(TRUE)
}

/// Returns true for an invariant of a proof that is about the service's rows alone, and that no step can test.
///
/// This predicts that [`RowPremises::add_proof`] would record an obstacle, so that the prover can try to do without the
/// invariant. One about messages or outside rows is no obstacle: it is not tested but [assumed](RowPremises::assume).
pub(super) fn is_obstacle(union: &Union<'_>, union_invariant: &Expr) -> bool {
    if !Cone::of_condition(union, union_invariant).entities().all(|entity| union.is_stored(entity)) {
        return false;
    }
    match OldRows::new(union).expr(union_invariant) {
        Some(old_condition) => old_condition != TRUE && testable_premise(union, old_condition).is_err(),
        None => true,
    }
}

impl RowPremises {
    pub(super) fn assume(&mut self, words: String) {
        if !self.assumed.contains(&words) {
            self.assumed.push(words);
        }
    }

    /// Adds the invariants of an induction over both versions. The prover lists those about messages and outside rows
    /// separately, in `Proofs::beyond_service`, and they are left to the caller.
    pub(super) fn add_proof(&mut self, union: &Union<'_>, proofs: &Proofs) {
        self.row_limits.extend(proofs.row_limits.clone());
        for union_invariant in &proofs.invariants {
            let added = match OldRows::new(union).expr(union_invariant) {
                Some(old_condition) => self.add_test(union, old_condition),
                None => Err("a proof needs an invariant that the old version cannot express".to_owned()),
            };
            self.obstacles.extend(added.err());
        }
    }

    /// Adds the assumptions of an induction that starts at the converted rows.
    pub(super) fn add_converted(&mut self, tests: Vec<Premise>, row_limits: Option<String>) {
        self.row_limits.extend(row_limits);
        for test in tests {
            if !self.tested_when_converted.contains(&test) {
                self.tested_when_converted.push(test);
            }
        }
    }

    /// Adds what is known of the reachable worlds of the old version. `cone` has the columns on which the searched
    /// rules depend.
    pub(super) fn add_search(&mut self, engine: &MigrationEngine<'_>, cone: &Cone<'_>) {
        let union = engine.union;
        let is_wanted = |old_condition: &Expr| is_assumed_by_search(union, cone, old_condition);

        let mut old_conditions = stated_conditions(union, &is_wanted);
        match proved_conditions(engine, &is_wanted) {
            Ok(proved) => old_conditions.extend(proved),
            Err(reason) => self.without_inference = Some(reason),
        }

        // A condition that no step can test is dropped. The verdict of a search speaks only of reachable rows, so it
        // stands without the test.
        old_conditions.into_iter().for_each(|old_condition| _ = self.add_test(union, old_condition));
    }

    /// Adds a test unless it is trivial or known. Fails with the reason if no step can test the condition.
    fn add_test(&mut self, union: &Union<'_>, old_condition: Expr) -> Result<(), String> {
        if old_condition != TRUE && self.tested.iter().all(|known| known.condition != old_condition) {
            self.tested.push(testable_premise(union, old_condition)?);
        }
        Ok(())
    }
}

/// The wanted conditions that the old rules state, which count without a proof. A rule that reads the clock is not
/// among them, because it can be false while a timer is late.
fn stated_conditions(union: &Union<'_>, is_wanted: &dyn Fn(&Expr) -> bool) -> Vec<Expr> {
    let rules = union.old.rules.iter().filter(|rule| !is_left_out(union, rule));
    rules.filter_map(condition_of_rule).filter(|it| is_wanted(it) && !it.reads_clock()).collect()
}

/// The wanted conditions that induction proves for the old version, or the reason why Z3 did not answer.
///
/// The induction proves old rules as well as inferred invariants. So a rule that reads the clock can be among the
/// results, and the rules that get no test have to be removed from them.
fn proved_conditions(engine: &MigrationEngine<'_>, is_wanted: &dyn Fn(&Expr) -> bool) -> Result<Vec<Expr>, String> {
    let union = engine.union;
    let left_out_rules = union.old.rules.iter().filter(|rule| is_left_out(union, rule));
    let left_out: Vec<_> = left_out_rules.filter_map(condition_of_rule).collect();

    let mut proved = old_invariants(engine, is_wanted)?;
    proved.retain(|condition| !left_out.contains(condition));
    Ok(proved)
}

/// Returns a condition on the old rows with its words for the user, or the reason why no step can test it.
fn testable_premise(union: &Union<'_>, old_condition: Expr) -> Result<Premise, String> {
    let rule = union.old.rules.iter().find(|rule| states_condition(union, rule, &old_condition));
    premise(union, union.old, rule, old_condition)
}

/// Does the same for a condition of the new version.
pub(super) fn converted_premise(union: &Union<'_>, condition: Expr) -> Result<Premise, String> {
    let rule = union.new.rules.iter().find(|rule| condition_of_rule(rule).as_ref() == Some(&condition));
    premise(union, union.new, rule, condition)
}

/// `rule` is the rule of the `version` that states the condition, if there is one.
fn premise(union: &Union<'_>, version: &System, rule: Option<&Rule>, condition: Expr) -> Result<Premise, String> {
    let words = match rule {
        Some(rule) => format!("the rule `{}`", rule.name),
        None => format!("the invariant `{}`", Printer::new(version).expr(&condition)),
    };
    let premise = Premise { words, condition };
    match premise.obstacle(&version.service(), union.options.dialect) {
        Some(reason) => Err(format!("a proof needs {}, which no step can test, because {reason}", premise.words)),
        None => Ok(premise),
    }
}

/// Returns true if a condition reads only columns of the cone, and only rows that commands create. Rows that are
/// entered by hand can have any content.
fn is_assumed_by_search(union: &Union<'_>, cone: &Cone<'_>, old_condition: &Expr) -> bool {
    let read = Cone::of_condition(union, &Renumber::new(union).expr(old_condition));
    let is_read = |old_entity: &EntityId| read.has_rows(union.ids.entity_in_union(*old_entity));
    let mut read_entities = (0..union.old.entities.len()).map(EntityId).filter(is_read);
    cone.covers(&read) && read_entities.all(|old_entity| union.old.creates_rows(old_entity))
}

/// Returns true for an old rule that gets no test: the user skips it, the schema enforces it, or it has `within`.
fn is_left_out(union: &Union<'_>, rule: &Rule) -> bool {
    union.options.skipped_rules.contains(&rule.name.text) || is_constraint(union.old, rule) || !rule.within.is_empty()
}

/// Returns true if a condition is the claim of an old rule. The invariant of a proof has been to the union and back,
/// which can simplify it, so the claim is also compared after that round trip.
fn states_condition(union: &Union<'_>, old_rule: &Rule, old_condition: &Expr) -> bool {
    let Some(claim) = condition_of_rule(old_rule) else { return false };
    let after_round_trip = || OldRows::new(union).expr(&Renumber::new(union).expr(&claim));
    claim == *old_condition || after_round_trip().as_ref() == Some(old_condition)
}
