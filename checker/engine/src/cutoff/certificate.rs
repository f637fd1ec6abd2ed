//! Writes the questions with which a solver can confirm a search of one row, as an inductive invariant.
//!
//! The invariant says that the row has one of the arrangements that the search reached. The questions show that the
//! empty world satisfies it, that every step keeps it, and that it implies the rules. They are only written here, each
//! with its expected answer: no verdict depends on them.

use super::classes::ValueClasses;
use super::invariant::{define_invariant, invariant_at, only_key};
use super::plan::SearchPlan;
use super::search::ReachedArrangement;
use crate::evidence::Evidence;
use selvedge_smt::encoding::formula::{Moment, TermScope};
use selvedge_smt::encoding::script::SmtScript;
use selvedge_smt::encoding::signature::RowFunction;
use selvedge_smt::encoding::{and, has_value, question};
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId, Rule, RuleBody, RuleKind};

/// Adds the certificate of a complete search, or a note that it has none.
pub(super) fn certify(
    evidence: &mut Evidence<'_>,
    plan: &SearchPlan,
    classes: &ValueClasses<'_>,
    reached: &[ReachedArrangement],
) {
    let proved = plan.rules.iter().filter(|rule| evidence.open().is_unbroken(**rule));
    let rules: Vec<&Rule> = proved.map(|rule| &evidence.setting.system_with_logs.rules[*rule]).collect();
    let decides_builtin_rules = plan.builtin;
    if rules.is_empty() && !decides_builtin_rules {
        return;
    }

    if let Some(text) = certificate(evidence, plan, classes, reached, &rules) {
        evidence.ledger.certificate += &format!("(reset)\n{text}");
        return;
    }
    for rule in rules {
        evidence.ledger.note(format!("The certificate does not cover `{}`.", rule.name));
    }
}

/// Writes the invariant and all questions; `None` if the search or one of its formulas cannot be encoded.
fn certificate(
    evidence: &Evidence<'_>,
    plan: &SearchPlan,
    classes: &ValueClasses<'_>,
    reached: &[ReachedArrangement],
    rules: &[&Rule],
) -> Option<String> {
    let mut script = SmtScript::new(evidence.setting.places, Some(&plan.rows));
    if script.gaps.unsupported.is_some() || script.worlds.signature.has_lists {
        return None;
    }
    let entity = certifiable_entity(evidence, plan, classes)?;

    define_invariant(&mut script, entity, classes, reached);
    ask_about_worlds(&mut script, entity, rules, plan.builtin);
    if script.gaps.unsupported.is_some() {
        return None;
    }

    // Each step continues from a copy of the script, which knows all declarations but must not repeat their text.
    let mut text = script.text.take();
    for (id, command) in evidence.setting.system_with_logs.commands_on(entity) {
        for outcome in command.outcome_ids() {
            let questions = questions_about_step(evidence, script.clone(), id, outcome, rules)?;
            text += &format!("(push 1)\n{questions}(pop 1)\n");
        }
    }
    Some(text)
}

/// Returns the entity of the only row of a search; `None` if an invariant about one row cannot describe the search.
fn certifiable_entity(evidence: &Evidence<'_>, plan: &SearchPlan, classes: &ValueClasses<'_>) -> Option<EntityId> {
    let has_one_row = plan.rows.iter().sum::<usize>() == 1;
    let has_command_in_flight = plan.basis.is_some();
    let starts_empty = evidence.setting.first_row_counts().iter().all(|rows| *rows == 0);
    if !has_one_row || has_command_in_flight || !starts_empty {
        return None;
    }

    let entity = plan.rows.iter().position(|rows| *rows == 1)?;
    has_enough_values(classes, entity).then_some(EntityId(entity))
}

/// Writes the questions about one outcome in a world of the invariant; `None` if it has no exact encoding.
fn questions_about_step(
    evidence: &Evidence<'_>,
    mut script: SmtScript<'_>,
    id: CommandId,
    outcome: OutcomeId,
    rules: &[&Rule],
) -> Option<String> {
    let system = evidence.setting.system_with_logs;
    let command = system.command(id);
    let name = format!("{}.{}", command.name, command.outcome(outcome).name);
    let scope = script.step((id, outcome));
    script.assert_answers(outcome, &scope);

    // Assertions that contradict each other would prove everything, so an outcome that the check has reached must be
    // possible. If rows read each other, it may have needed more rows than the one of this script.
    if evidence.ledger.attempt().reached.has_outcome(id, outcome) && !system.relates_rows() {
        script.text += &question("sat", &format!("{name} answers"));
    }

    let leaves = has_value(invariant_at(&mut script, command.entity, Moment::After), false);
    refute(&mut script, &leaves, &format!("{name} leaves the invariant"));
    // The script assumes the types, and only a computed number could leave them.
    if system.computes_numbers() {
        let broken = script.breaks_types(command.entity);
        refute(&mut script, &broken, &format!("{name} leaves the types"));
    }
    for rule in rules {
        if let Some(broken) = script.breaks(rule, outcome, &scope) {
            refute(&mut script, &broken, &format!("{name} breaks {}", rule.name));
        }
    }

    let is_exact = script.gaps.unsupported.is_none() && script.gaps.approximated.is_none();
    is_exact.then_some(script.text.take())
}

/// Adds the questions about the empty world and about each world of the invariant. The invariant stays asserted.
fn ask_about_worlds(script: &mut SmtScript<'_>, entity: EntityId, rules: &[&Rule], decides_builtin_rules: bool) {
    let key = only_key(script, entity);
    let invariant = invariant_at(script, entity, Moment::Before);
    let absent = has_value(script.read(entity, RowFunction::Exists, &key, Moment::Before), false);
    refute(script, &and(&[absent, has_value(invariant.clone(), false)]), "the first world is outside the invariant");

    script.assert(&invariant);
    if decides_builtin_rules {
        // The built-in rule `facts_hold` says that each row is as the static analysis expects it in its state.
        let breaking_value = false;
        let broken = script.facts(entity, breaking_value, Moment::Before);
        refute(script, &broken, "a world of the invariant breaks facts_hold");
    }
    for rule in rules {
        if let RuleBody::World(body) = &rule.body {
            // An `always` is broken where its condition is false, and a `never` where it is true.
            let breaking_value = rule.kind != RuleKind::Always;
            let broken = script.condition(body, breaking_value, &TermScope::world(Moment::Before));
            refute(script, &broken, &format!("a world of the invariant breaks {}", rule.name));
        }
    }
}

/// Returns false if two fields of the entity with this index share a class that has too few values. The invariant would
/// then lack the rows in which these fields differ.
fn has_enough_values(classes: &ValueClasses<'_>, entity: usize) -> bool {
    classes.all.iter().all(|class| !class.supply.has_run_out() || class.count_in(classes.places.entities[entity]) < 2)
}

/// Adds a question that a solver must answer with `unsat`. `text` says what a model of the formula would mean.
fn refute(script: &mut SmtScript<'_>, formula: &str, text: &str) {
    script.text += &format!("(push 1)\n(assert {formula})\n{}(pop 1)\n", question("unsat", text));
}
