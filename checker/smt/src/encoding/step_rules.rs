//! States that a step, whose changes the script has recorded, breaks a rule.
//!
//! Take a step on the order `k`, and a rule over steps that demands `after.total >= before.total` of each order. The step
//! breaks it if there is a key `x` such that:
//!
//! 1. a change of the step selects `x`, which here means `x == k`,
//! 2. `x` has a row before and after the step, and
//! 3. `total_after(x) >= total(x)` is false.
//!
//! A rule with `every step of` also covers the creation and the deletion of a row, so it omits the second part. A function
//! that "states" something returns a formula as SMT-LIB text.

use super::formula::{Moment, TermScope};
use super::quantifiers::Quantifier;
use super::script::{KEY, RowFunction, SmtScript};
use super::{and, or};
use selvedge_spec::internal::PathRoots;
use selvedge_spec::ir::{CommandId, EntityId, Expr, OutcomeId, Rule, RuleBody, RuleKind, StepBody};

impl SmtScript<'_> {
    /// States that the step breaks a rule over steps; `None` if the rule does not apply to the step.
    ///
    /// A rule can read `basis`: the addressed row as it was when the command was sent, which may be many steps ago. If
    /// the script encodes that earlier world (`has_basis`), this also asserts what is known of the row there.
    pub fn breaks(&mut self, rule: &Rule, outcome: OutcomeId, scope: &TermScope) -> Option<String> {
        let RuleBody::Step(body) = &rule.body else { return None };
        let is_changed = self.changed_rows_seen_by(body, scope.roots.command, outcome)?;
        if self.has_basis {
            let known = self.known_basis(scope);
            self.assert(&known);
        }

        // A false condition breaks `always`. Every other kind of rule is about the steps at which it is true.
        let breaking_value = rule.kind != RuleKind::Always;
        let breaks_at = |script: &mut Self, key: &str| {
            let mut parts = vec![format!("(let (({KEY} {key})) {is_changed})")];
            if !body.covers_absent_rows() {
                parts.push(script.read(body.entity, RowFunction::Exists, key, Moment::Before));
            }
            parts.push(script.step_condition(body, breaking_value, key));
            and(&parts)
        };
        Some(if body.covers_absent_rows() {
            self.quantify_keys(body.entity, Quantifier::Some, &breaks_at)
        } else {
            // This adds that the row exists after the step.
            self.quantify(body.entity, Quantifier::Some, Moment::After, &breaks_at)
        })
    }

    /// States that an outcome changes the row [`KEY`], and that a rule judges this change; `None` if it judges none.
    fn changed_rows_seen_by(&self, body: &StepBody, command: CommandId, outcome: OutcomeId) -> Option<String> {
        if body.command.is_some_and(|only| only != command) || body.outcome.is_some_and(|only| only != outcome) {
            return None;
        }

        // `add_changes` records the change of the addressed row, and then those of each `also`.
        let mut changes = self.changes.iter().filter(|change| change.answer == (command, outcome));
        let mut seen = vec![changes.next()?];
        let is_about_addressed_row = body.command.is_some() || body.reads_basis();
        if !is_about_addressed_row {
            seen.extend(changes);
        }
        seen.retain(|change| change.entity == body.entity);

        let selects: Vec<String> = seen.iter().map(|change| change.selects.clone()).collect();
        if selects.is_empty() { None } else { Some(or(&selects)) }
    }

    /// States that the condition of a rule has a value for the row with a key. It reads the world after the step, except
    /// through `before` and `basis`. Its `now` is the true time, whatever the clock of the command shows.
    fn step_condition(&mut self, body: &StepBody, value: bool, key: &str) -> String {
        let roots = PathRoots::new(Some(body.entity), body.command);
        let clock = Self::time_of_step(self.position.step());
        let scope = TermScope { roots, key: key.to_owned(), clock, ..TermScope::world(Moment::After) };
        self.condition(&body.condition, value, &scope)
    }

    /// States that a condition has a value for some row that the step changes. Returns `None` if the step can change
    /// any number of rows of the entity.
    pub fn in_changed_row(&mut self, entity: EntityId, condition: &Expr, value: bool) -> Option<String> {
        let changes = self.changes_of(entity).filter(|change| !change.writes.is_empty());
        let keys: Vec<String> = changes.map(|change| change.only_key.clone()).collect::<Option<_>>()?;

        let mut cases = Vec::new();
        for key in keys {
            let exists = self.read(entity, RowFunction::Exists, &key, Moment::After);
            let scope = TermScope::world(Moment::After).bind(entity, &key);
            cases.push(and(&[exists, self.condition(condition, value, &scope)]));
        }
        Some(or(&cases))
    }
}
