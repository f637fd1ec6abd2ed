//! Records the paths of a liveness rule about one row: a run to its premise, and a *hang*, which is its counterexample.

use super::Evidence;
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{RuleId, RuleResult};
use crate::simulation::Run;
use crate::support::numbers::plural;
use selvedge_spec::ir::{FieldId, StateId};
use selvedge_spec::spelling::enumeration;
use std::collections::BTreeSet;

/// The origin that the report prints for a hang.
const FOUND_BY_SEARCH: &str = "a search for hangs found the path, so a shorter one may exist";

/// The beginning of a fair run in which a row waits forever.
pub(crate) struct Hang {
    /// Each of its steps changes the row or the time.
    pub(crate) run: Run,
    /// The number of steps before the cycle.
    pub(crate) stem: usize,
    pub(crate) end: HangEnd,
}

/// The reason why the run can go on like that.
pub(crate) enum HangEnd {
    /// The steps after the stem lead back to the same row.
    Cycle,
    /// The steps after the stem lead back to the same row apart from these fields, which neither those steps nor the
    /// fair commands depend on.
    CycleApartFrom(BTreeSet<FieldId>),
    /// The row is among waiting rows in these states, which no fair command and no timer leaves.
    Trap(BTreeSet<StateId>),
}

impl<'a> Evidence<'a> {
    /// Lists the open rules whose premise no run has reached.
    pub(super) fn liveness_without_premise(&self) -> Vec<RowLiveness<'a>> {
        let mut rules = self.open_leads_to();
        rules.retain(|rule| !self.runs_to_premises.contains_key(&rule.index));
        rules
    }

    /// Keeps the prefix of an executed run up to each premise that no earlier run has reached.
    pub(super) fn keep_runs_to_premises(&mut self, run: &Run) {
        for rule in self.liveness_without_premise() {
            if let Some(beginning) = self.setting.up_to(run, &[rule.premise_of_some_row()]) {
                self.found.rule_results[RuleId::declared(rule.index).0].exercised += 1;
                self.runs_to_premises.insert(rule.index, beginning);
            }
        }
    }

    /// Executes a hang on the system under check, and records it for a rule if no step fails.
    pub(crate) fn record_hang(&mut self, id: RuleId, hang: &Hang) {
        // Like any run, it adds to the coverage and may decide other rules.
        self.follow(hang.run.clone(), FOUND_BY_SEARCH);

        // `follow` may cut the run short and returns no steps, so the counterexample needs an execution of its own.
        // Nothing is recorded if the system cannot be started, a step fails, or the rule is not about one row.
        let Some(executed) = self.execute_run(&hang.run) else { return };
        let Some(steps) = executed.all_steps() else { return };
        let Some(rule) = self.setting.row_liveness(id) else { return };

        let start_of_exact_cycle = if matches!(hang.end, HangEnd::Cycle) { Some(hang.stem) } else { None };
        let rule_result = RuleResult {
            exercised: 1,
            decided: Some(steps),
            first: executed.graph.rows(0),
            again: start_of_exact_cycle,
            unevaluable: None,
            detail: describe(rule, hang),
        };
        self.set_result(id, rule_result, &executed.path.commands);
        self.rules[id.0].path_origin = Some(FOUND_BY_SEARCH);
    }
}

/// Says how a run goes on. Every format has its own words for an exact cycle.
fn describe(rule: RowLiveness<'_>, hang: &Hang) -> String {
    let entity = rule.system.entity(rule.entity);
    let after = format!("This fair run never satisfies the rule: after {}", plural(hang.stem, "step"));
    match &hang.end {
        HangEnd::Cycle => String::new(),
        HangEnd::CycleApartFrom(fields) => {
            let fields = listed(fields.iter().map(|field| entity.field(*field).name.as_str()), "and");
            match hang.run.steps.len() - hang.stem {
                0 => format!("{after}, the fair commands change nothing but {fields}."),
                1 => format!("{after}, step {} repeats forever, and only {fields} can differ.", hang.stem + 1),
                _ => format!(
                    "{after}, steps {} to {} repeat forever, and only {fields} can differ.",
                    hang.stem + 1,
                    hang.run.steps.len()
                ),
            }
        }
        HangEnd::Trap(states) => {
            let commands = &rule.fair_commands() | &rule.timers().collect();
            let (leave, reach) = if commands.len() == 1 { ("leaves", "reaches") } else { ("leave", "reach") };
            let commands = listed(commands.iter().map(|id| rule.system.command(*id).name.as_str()), "and");
            let states = listed(states.iter().map(|state| entity.state(*state).name.as_str()), "or");
            format!("{after}, {commands} never {leave} {states}, and never {reach} the goal. Z3 proved that.")
        }
    }
}

/// Joins names as in "`a`, `b` and `c`".
fn listed<'n>(names: impl Iterator<Item = &'n str>, conjunction: &str) -> String {
    let names: Vec<_> = names.map(|name| format!("`{name}`")).collect();
    enumeration(&names, conjunction)
}
