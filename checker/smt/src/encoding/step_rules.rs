//! States that a step, whose changes the script has recorded, breaks a rule or leaves its timer due.
//!
//! Take a step on the order `k`, and a rule over steps that demands `after.total >= before.total` of each order. The step
//! breaks it if there is a key `x` such that:
//!
//! 1. a change of the step selects `x`, which here means `x == k`,
//! 2. `x` has a row before and after the step, and
//! 3. `total_after(x) >= total(x)` is false.
//!
//! The second part names only the sides that the rule needs, so other rules also cover a creation or a deletion.
//!
//! A proof shows that the formula has no model. So the formula must be true of each real violation, and may be true of
//! more.

use super::basis::known_basis;
use super::changes::{Changes, EncodedChange, OutcomePart};
use super::clock::time_of_step;
use super::formula::{Moment, TermScope};
use super::instants::within_timestamps;
use super::quantifiers::Quantifier;
use super::signature::RowFunction;
use super::translator::Translator;
use super::{and, for_key, or};
use selvedge_spec::ir::{CommandId, Due, EntityId, Expr, OutcomeId, PathRoots, Rule, RuleBody, RuleKind, StepBody};

/// The violation of a rule that is sought among the rows of one step.
struct Violation<'r> {
    body: &'r StepBody,
    /// The value of the rule's condition that is sought.
    breaking_value: bool,
    /// The formula that the step changes a row, in a way that the rule judges. [`for_key`] applies it to a key.
    is_changed: String,
}

impl Violation<'_> {
    /// States a violation at a key. The caller states that its row exists after the step, if the rule needs that.
    fn is_broken_at(&self, translator: &mut Translator<'_, '_>, key: &str) -> String {
        let mut parts = vec![for_key(key, &self.is_changed)];
        if self.body.needs.before {
            parts.push(translator.worlds.read(self.body.entity, RowFunction::Exists, key, Moment::Before));
        }
        parts.push(self.has_breaking_value(translator, key));
        and(&parts)
    }

    /// States that the condition of the rule has the breaking value for the row with a key.
    fn has_breaking_value(&self, translator: &mut Translator<'_, '_>, key: &str) -> String {
        let body = self.body;
        // In a rule, `now` is the true time, whatever the clock of the command shows.
        let true_time = time_of_step(translator.worlds.position.step());
        // A rule reads the world after the step, except through `before` and `basis`.
        let scope = TermScope {
            roots: PathRoots::new(Some(body.entity), body.command),
            key: key.to_owned(),
            clock: true_time,
            ..TermScope::world(Moment::After)
        };
        translator.condition(&body.condition, self.breaking_value, &scope)
    }
}

/// States that an outcome of the command of `scope` breaks a rule over steps; `None` if the rule does not apply to it.
///
/// If the script has declared `basis`, the addressed row as it was when the command was sent, this also asserts what
/// is known of that row.
pub(super) fn breaks(
    translator: &mut Translator<'_, '_>,
    rule: &Rule,
    outcome: OutcomeId,
    scope: &TermScope,
) -> Option<String> {
    let RuleBody::Step(body) = &rule.body else { return None };
    let judged = changes_judged_by(&translator.worlds.changes, body, scope.roots.command, outcome);
    if judged.is_empty() {
        return None;
    }
    let selections: Vec<_> = judged.iter().map(|change| change.selects.clone()).collect();
    let violation = Violation { body, breaking_value: breaking_value(rule.kind), is_changed: or(&selections) };

    // These facts hold in each step to which the rule applies, and only such a step can break it.
    if translator.worlds.has_basis {
        let known = known_basis(translator.worlds, scope);
        translator.text.assert(&known);
    }

    let is_broken_at = |translator: &mut Translator<'_, '_>, key: &str| violation.is_broken_at(translator, key);
    Some(if body.needs.after {
        Quantifier::Some.over_rows(translator, body.entity, Moment::After, &is_broken_at)
    } else {
        Quantifier::Some.over_keys(translator, body.entity, &is_broken_at)
    })
}

/// Lists the changes of an outcome that a rule judges.
fn changes_judged_by<'c>(
    changes: &'c Changes,
    body: &StepBody,
    command: CommandId,
    outcome: OutcomeId,
) -> Vec<&'c EncodedChange> {
    let covers_command = body.command.is_none_or(|named| named == command);
    let covers_outcome = body.outcome.is_none_or(|named| named == outcome);
    if !covers_command || !covers_outcome {
        return Vec::new();
    }

    // A rule that names a command, or reads its `basis`, is about the row that the command addresses.
    let is_about_addressed_row = body.command.is_some() || body.reads_basis();
    let covers_part = |part| match part {
        OutcomePart::Addressed => true,
        OutcomePart::Also => !is_about_addressed_row,
    };
    changes
        .of(body.entity)
        .filter(|change| change.origin.command == command && change.origin.outcome == outcome)
        .filter(|change| covers_part(change.origin.part))
        .collect()
}

/// States that the condition of a rule about each row has a value after the step, for some row that the step changes.
/// Returns `None` if the step can change any number of rows of the entity.
pub(super) fn in_changed_row(
    translator: &mut Translator<'_, '_>,
    entity: EntityId,
    condition: &Expr,
    value: bool,
) -> Option<String> {
    let mut written_keys = Vec::new();
    for change in translator.worlds.changes.of(entity).filter(|change| !change.writes.is_empty()) {
        written_keys.push(change.only_key.clone()?);
    }

    let mut cases = Vec::new();
    for key in written_keys {
        let exists = translator.worlds.read(entity, RowFunction::Exists, &key, Moment::After);
        let scope = TermScope::world(Moment::After).bind(entity, &key);
        cases.push(and(&[exists, translator.condition(condition, value, &scope)]));
    }
    Some(or(&cases))
}

/// States that a timer is stuck: after its step the row still exists, satisfies the `when` of the timer, and is due
/// no later than before. Returns `None` if the command is no timer, or answers `not_due`.
pub(super) fn stays_due(translator: &mut Translator<'_, '_>, outcome: OutcomeId, before: &TermScope) -> Option<String> {
    let command = translator.places.system.command(before.roots.command);
    let due = command.due.as_ref()?;
    if outcome == Due::NOT_DUE {
        return None;
    }

    let after = &TermScope { moment: Moment::After, ..before.clone() };
    let exists = translator.worlds.read(command.entity, RowFunction::Exists, &before.key, Moment::After);
    let when_is_true = translator.condition(&due.condition, true, after);
    let new_deadline = within_timestamps(&translator.operand(&due.instant, after));
    let old_deadline = within_timestamps(&translator.operand(&due.instant, before));
    Some(and(&[exists, when_is_true, format!("(<= {new_deadline} {old_deadline})")]))
}

/// Returns the value of its condition at the steps that a rule forbids or asks for.
fn breaking_value(kind: RuleKind) -> bool {
    match kind {
        RuleKind::Always => false,
        RuleKind::Never | RuleKind::Reach | RuleKind::Eventually | RuleKind::Hazard => true,
    }
}
