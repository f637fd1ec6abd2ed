//! Tries the rules over steps where they do not apply: at a row that is created or deleted, or does not exist.
//!
//! A failure there is no violation. But the author of `after.size <= 8` has probably meant new rows too.

use super::RandomRuns;
use crate::evidence::Evidence;
use crate::simulation::{Run, Simulation, TakenStep};
use selvedge_spec::interpret::{Scope, World};
use selvedge_spec::ir::{Expr, Root, Rule, RuleBody, RuleKind, StepBody};

/// The number of random runs.
const RUNS: usize = 30;

impl RandomRuns<'_, '_> {
    /// Records, for each of the [`one_sided_rules`], an outcome that would break it if the rule did not skip that step.
    pub(crate) fn try_skipped_steps(&mut self) {
        let rules = one_sided_rules(self.evidence);
        let mut inputs = self.random_inputs();
        let first_worlds = 0..self.setting.first.len();
        for first in first_worlds.cycle().take(RUNS) {
            if self.evidence.stop().is_some() {
                break;
            }

            let mut simulation = self.setting.simulation(first);
            let random_run = self.extended(Run { first, steps: Vec::new() }, &mut inputs);
            for step in random_run.steps {
                let before = simulation.world.clone();
                let Some(taken) = simulation.take(&step) else { continue };
                for (rule, body) in &rules {
                    if let Some(outcome) = self.breaking_outcome(rule.kind, body, &before, &taken, &simulation) {
                        self.evidence.false_where_skipped.entry(rule.name.text.clone()).or_insert(outcome);
                    }
                }
            }
        }
    }

    /// Names the outcome of a step if a rule skips a row of it, and would fail there.
    fn breaking_outcome(
        &self,
        kind: RuleKind,
        body: &StepBody,
        before: &World,
        taken: &TakenStep,
        after: &Simulation<'_>,
    ) -> Option<String> {
        // `cells` has an entry for each command that has answered. A step with several is passed over, because the
        // worlds between the commands of one transaction are not at hand.
        let [(id, _state, outcome)] = taken.cells[..] else { return None };
        let (_, input) = taken.commands.first()?;
        if body.command.is_some_and(|only| only != id) || body.outcome.is_some_and(|only| only != outcome) {
            return None;
        }

        let command = self.setting.declared_system.command(id);
        // A rule that names a command is about the row which that addresses. Any other is tried on all rows.
        let keys: Vec<_> = match body.command {
            Some(_) => input.0[command.key_input].iter().collect(),
            None => before.rows(body.entity).chain(after.world.rows(body.entity)).map(|row| &row.key).collect(),
        };
        let violating_value = kind == RuleKind::Never;
        for key in keys {
            let old = before.row(body.entity, key);
            let new = after.world.row(body.entity, key);
            let is_skipped = old.is_none() || new.is_none();
            let reads_absent_row =
                (old.is_none() && reads(body, &Root::Before)) || (new.is_none() && reads(body, &Root::After));
            if !is_skipped || reads_absent_row {
                continue;
            }

            let scope = Scope::step(self.setting.declared_system, &after.world, body.entity, old, new)
                .with_command(command, input)
                .at(after.now);
            if scope.holds(&body.condition).ok() == Some(violating_value) {
                return Some(format!("{}.{}", command.name, command.outcome(outcome).name));
            }
        }
        None
    }
}

/// Returns true if a rule reads the row on one side of the step.
fn reads(body: &StepBody, side: &Root) -> bool {
    let mut is_read =
        body.condition.contains(|part| matches!(part, Expr::In(root, _) | Expr::Exists(root, _) if root == side));
    body.condition.visit_paths(&mut |path| is_read |= path.root == *side);
    is_read
}

/// Lists the unbroken safety rules over steps that skip absent rows, although they do not read both `before` and
/// `after`. It leaves out those that read `basis`, the row as it was when the command was sent.
pub(crate) fn one_sided_rules<'a>(evidence: &Evidence<'a>) -> Vec<(&'a Rule, &'a StepBody)> {
    let mut rules = Vec::new();
    for (index, rule) in evidence.setting.declared_system.rules.iter().enumerate() {
        if let RuleBody::Step(body) = &rule.body
            && evidence.is_unbroken(index)
            && !body.reads_basis()
            && !body.covers_absent_rows()
            && !(reads(body, &Root::Before) && reads(body, &Root::After))
        {
            rules.push((rule, body));
        }
    }
    rules
}
