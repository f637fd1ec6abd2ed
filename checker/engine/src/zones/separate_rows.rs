//! Checks a system one row at a time, if no command or rule relates its rows.
//!
//! For example, three holds that never read each other need three small searches, each with the commands of one hold,
//! in place of one search over all combinations of their states and deadlines.

use super::ZoneCheck;
use super::control::WorkLimit;
use super::drift::Drifts;
use super::input::{ModelInput, RunRule};
use super::model::TimedModel;
use super::probe::Prober;
use crate::liveness::is_about_single_rows;
use crate::rules::RuleId;
use crate::rules::compiled::CompiledRules;
use crate::search::{Observation, is_decided_by_single_rows};
use crate::task::Task;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Expr, Rule, RuleBody, RunBody};
use std::collections::BTreeMap;

/// Returns the commands of each row, if there are several rows and one at a time decides every rule.
///
/// The claim is that whatever a run of the system shows, a run of one row alone shows too. A run has a start and steps,
/// and rules judge it, so there are three conditions:
///
/// - The start has no rows (`starts_without_rows`). So each search has only the row that its own commands create.
/// - No command, view or rule over steps reads or changes a second row (`relates_rows`). So the steps of one row in a
///   run of the system are a run of that row alone. Other rows can only keep time from passing, so reading `now`
///   relates no rows.
/// - One row decides each other rule of the bound, whatever the other rows are (`needs_only_one_row`). The rules about
///   coverage need no test, because each outcome, move and state is reached by one row.
///
/// The converse can fail for fairness, which `recheck_unfair_violations` makes up for.
pub(super) fn independent_rows(task: &Task, rules: &CompiledRules) -> Option<Vec<Vec<usize>>> {
    let system = &task.system;
    let mut rules_of_bound =
        system.rules.iter().zip(&rules.premises).filter(|(it, _)| it.is_decided_within(task.bound));
    let are_independent = rules_of_bound.all(|(rule, premise)| needs_only_one_row(rule, premise))
        && !system.relates_rows()
        && task.starts_without_rows();
    if !are_independent {
        return None;
    }

    let mut rows: BTreeMap<_, Vec<usize>> = BTreeMap::new();
    for (index, (id, input)) in task.commands.iter().enumerate() {
        let command = system.command(*id);
        rows.entry((command.entity, &input.0[command.key_input])).or_default().push(index);
    }
    if rows.len() > 1 { Some(rows.into_values().collect()) } else { None }
}

fn needs_only_one_row(rule: &Rule, premise: &Expr) -> bool {
    match &rule.body {
        RuleBody::World(body) => is_decided_by_single_rows(rule.kind, body, premise),
        RuleBody::Run(body) => is_about_single_rows(body),
        RuleBody::Step(_) | RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => true,
    }
}

/// Returns true if a rule assumes fairness for a command that can create a row.
fn creates_rows(task: &Task, rule: &RunBody) -> bool {
    let commands = rule.fair.iter().flat_map(selvedge_spec::ir::Fairness::commands);
    commands.flat_map(|(id, _)| &task.system.command(id).outcomes).any(|outcome| outcome.effect.creates())
}

impl ZoneCheck<'_> {
    /// Searches the zones of each independent row alone, given its commands.
    pub(super) fn search_each_row(
        &mut self,
        whole: &ModelInput<'_>,
        first: &[World],
        commands_by_row: &[Vec<usize>],
    ) -> Result<(), String> {
        let about_runs = RunRule::all(self.task);
        self.summary.separate_rows = commands_by_row.len();

        // Each search gets a row from the search before it, to test that its commands leave other rows unchanged.
        let mut bystander = None;
        let mut all_drifts = Drifts::new();
        for commands in commands_by_row {
            let input = ModelInput::new(self.task, whole.rules, commands);
            let mut model = TimedModel::new(&input, first);
            let mut prober = Prober::new(&input, bystander);
            self.check_finite_runs(&mut model, &mut prober, &mut WorkLimit::none())?;
            bystander = prober.into_sample_row();

            self.check_runs(&mut model, &about_runs, &mut WorkLimit::none())?;
            all_drifts.extend(model.drifts());
        }
        self.recheck_unfair_violations(whole, first, &about_runs, &all_drifts)
    }

    /// Seeks each violation of a liveness rule again with all rows together, if its run may be unfair.
    ///
    /// A run of one row is a run of the system in which no other row is created. That is unfair if the rule assumes
    /// fairness for a command that creates rows.
    ///
    /// `drifts` has the commands that may move an instant to an end of the range of `Timestamp`. Only the check of
    /// finite runs finds them, and it is not repeated here, so they come from the single rows.
    fn recheck_unfair_violations(
        &mut self,
        whole: &ModelInput<'_>,
        first: &[World],
        about_runs: &[RunRule<'_>],
        drifts: &Drifts,
    ) -> Result<(), String> {
        let mut withdrawn = Vec::new();
        for &rule in about_runs {
            if creates_rows(self.task, rule.body) && self.withdraw(rule.id()) {
                withdrawn.push(rule);
            }
        }

        let mut model = TimedModel::new(whole, first);
        model.add_drifts(drifts);
        self.check_runs(&mut model, &withdrawn, &mut WorkLimit::none())
    }

    /// Forgets the endless run that violates a rule. Returns false if there is none.
    fn withdraw(&mut self, rule: RuleId) -> bool {
        let rule_result = &mut self.confirmed.rule_results[rule.0];
        rule_result.again = None;
        self.confirmed.observations.remove(&Observation::Decides(rule));
        rule_result.decided.take().is_some()
    }
}
