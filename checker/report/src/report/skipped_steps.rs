//! The outcomes that a rule over steps passes over, because it needs the row before and after the step.

use crate::report::{Report, RuleReport};
use selvedge_spec::ir::{Command, CommandId, Effect, EntityId, Outcome, RuleBody};

impl Report {
    /// Warns of each rule that would be violated if it did not skip an outcome.
    pub(super) fn warnings_of_skipped_steps(&self) -> Vec<String> {
        let mut warnings = Vec::new();
        for rule in self.rules.iter().filter(|rule| rule.path.is_none()) {
            if let Some(outcome) = self.declaration.omissions.false_where_skipped.get(&rule.name) {
                let remedy = "write `every step of` to cover creations, deletions and steps without a row";
                warnings.push(format!("`{outcome}` would break `{}`, but is skipped: {remedy}.", rule.name));
            }
        }
        warnings
    }

    /// Names the outcomes that a rule selects, but in which its row is created or deleted. For a rule about one
    /// command, also those that can answer without a row.
    pub(super) fn skipped_outcomes(&self, rule: &RuleReport) -> Vec<String> {
        let Some(RuleBody::Step(body)) = self.declared(rule).map(|rule| &rule.body) else { return Vec::new() };
        if body.covers_absent_rows() {
            return Vec::new();
        }

        let mut names = Vec::new();
        for (id, command) in (0..).map(CommandId).zip(&self.declaration.system.as_declared().commands) {
            if body.command.is_some_and(|only| only != id) {
                continue;
            }

            for outcome_id in command.outcome_ids().filter(|id| body.outcome.is_none_or(|only| only == *id)) {
                let outcome = command.outcome(outcome_id);
                if creates_or_deletes(command, outcome, body.entity) {
                    names.push(format!("{}.{}", command.name, outcome.name));
                } else if body.command.is_some() && command.answers.absent.contains(&outcome_id) {
                    names.push(format!("{}.{} without a row", command.name, outcome.name));
                }
            }
        }
        names
    }
}

/// Returns true if an outcome of a command creates or deletes a row of an entity.
fn creates_or_deletes(command: &Command, outcome: &Outcome, entity: EntityId) -> bool {
    let mut changes = outcome.changes(command.entity).filter(|change| change.entity == entity);
    changes.any(|change| change.effect.creates() || matches!(change.effect, Effect::Delete))
}
