//! Records the paths of a liveness rule: a run to its premise, and a *hang*, which is its counterexample.

use super::executed_path::{ExecutedPath, Settled};
use super::{Evidence, PathGoal, Setting};
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{RuleId, RuleResult};
use crate::simulation::Run;
use crate::support::numbers::plural;
use crate::waiting::DeadEnd;
use selvedge_spec::ir::{FieldId, StateId};
use selvedge_spec::spelling::enumeration;
use std::collections::BTreeSet;

/// The origin that the report prints for a hang.
const FOUND_BY_SEARCH: &str = "a search for hangs found the path, so a shorter one may exist";

/// The maximum number of steps that are tried to rid a long run to a dead end of its detours.
const MAX_DETOUR_WORK: usize = 100_000;

/// The beginning of a fair run in which a row waits forever.
pub(crate) struct Hang {
    /// Each of its steps has an effect.
    pub(crate) run: Run,
    /// The number of steps before the cycle.
    pub(crate) stem: usize,
    pub(crate) end: HangEnd,
}

/// The reason why the run can go on like that.
pub(crate) enum HangEnd {
    /// The steps after the stem, if there are any, lead back to the same world.
    Cycle,
    /// No fair command, timer or message can change what the rule waits for, although they may change something else.
    DeadEnd,
    /// The steps after the stem lead back to the same row apart from these fields, which neither those steps nor the
    /// fair commands depend on.
    CycleApartFrom(BTreeSet<FieldId>),
    /// The row is among waiting rows in these states, which no fair command and no timer leaves.
    Trap(BTreeSet<StateId>),
}

impl<'a> Evidence<'a> {
    /// Lists the open rules whose premise no run has reached.
    pub(super) fn liveness_without_premise(&self) -> Vec<RowLiveness<'a>> {
        let mut rules = self.open_row_liveness();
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

    /// Lists the goals of the dead ends whose rules are open.
    pub(super) fn dead_end_goals(&self) -> Vec<PathGoal> {
        let mut goals = Vec::new();
        for dead_end in self.open_dead_ends() {
            let times = dead_end.premise_times().into_iter();
            goals.extend(times.map(|time| PathGoal::DeadEnd(dead_end.rule.index, time)));
        }
        goals
    }

    pub(crate) fn seeks_dead_end(&self) -> bool {
        !self.dead_end_goals().is_empty() && self.stop().is_none()
    }

    fn open_dead_ends(&self) -> impl Iterator<Item = &DeadEnd<'a>> {
        self.dead_ends.iter().filter(|dead_end| self.is_open_liveness(dead_end.rule.index))
    }

    /// Records a hang for each open rule to whose dead end a run leads.
    pub(super) fn record_dead_ends(&mut self, run: &Run) {
        let hang_of = |it: &DeadEnd<'a>| Some((it.rule.index, hang_in_dead_end(self.setting, it, run)?));
        for (index, hang) in self.open_dead_ends().filter_map(hang_of).collect::<Vec<_>>() {
            self.set_hang(RuleId::declared(index), &hang);
        }
    }

    /// Executes a hang on the system under check, and records it for a rule if no step fails.
    pub(crate) fn record_hang(&mut self, id: RuleId, hang: &Hang) {
        // Like any run, it adds to the coverage and may decide other rules.
        self.follow(hang.run.clone(), FOUND_BY_SEARCH);

        // `follow` may cut the run short and returns no steps, so the counterexample needs an execution of its own.
        self.set_hang(id, hang);
    }

    /// Executes a hang and records it, unless it is too long, the system cannot be started, or a step fails.
    fn set_hang(&mut self, id: RuleId, hang: &Hang) {
        if hang.run.steps.len() > self.setting.max_depth() {
            return;
        }
        let Some(executed) = self.execute_run(&hang.run) else { return };
        let Some(steps) = executed.all_steps() else { return };
        let Some(stem) = actions_in(&executed, hang.stem) else { return };
        let Some(detail) = describe(self.setting.row_liveness(id), hang, stem) else { return };

        let start_of_exact_cycle = if matches!(hang.end, HangEnd::Cycle) { Some(stem) } else { None };
        let rule_result = RuleResult {
            exercised: 1,
            decided: Some(steps),
            first: executed.graph.rows(0),
            again: start_of_exact_cycle,
            unevaluable: None,
            detail,
        };
        self.set_result(id, rule_result, &executed.path.commands);
        self.rules[id.0].path_origin = Some(FOUND_BY_SEARCH);
    }
}

/// Returns a short hang, if a run leads to a dead end.
fn hang_in_dead_end<'a>(setting: &Setting<'a>, dead_end: &DeadEnd<'a>, run: &Run) -> Option<Hang> {
    let to_dead_end = |run: &Run| {
        let steps = dead_end.steps_to(setting.simulation(run.first), &run.steps)?;
        Some(Run { first: run.first, steps })
    };
    let is_enough = |shorter: &Run| to_dead_end(shorter).is_some();
    let run = to_dead_end(&to_dead_end(run)?.without_detours(MAX_DETOUR_WORK, is_enough).shortened(is_enough))?;

    let end = if dead_end.is_standstill(&setting.end_of(&run)) { HangEnd::Cycle } else { HangEnd::DeadEnd };
    Some(Hang { stem: run.steps.len(), run, end })
}

/// Returns the number of actions in the first steps of an executed run. A transaction is one step with several actions.
fn actions_in(executed: &ExecutedPath, steps: usize) -> Option<usize> {
    match &executed.path.settled {
        Settled::All => Some(steps),
        Settled::Only(worlds) => worlds.keys().nth(steps).copied(),
    }
}

/// Says how a run goes on after `stem` actions. Every format has its own words for an exact cycle. An end that names
/// fields or states needs the rule about one row to which they belong.
fn describe(of_row: Option<RowLiveness<'_>>, hang: &Hang, stem: usize) -> Option<String> {
    let rest = match &hang.end {
        HangEnd::Cycle => return Some(String::new()),
        HangEnd::DeadEnd => "no fair command, timer or message can change what it waits for.".to_owned(),
        HangEnd::CycleApartFrom(fields) => describe_cycle(of_row?, hang, fields),
        HangEnd::Trap(states) => describe_trap(of_row?, states),
    };
    Some(format!("This fair run never satisfies the rule: after {}, {rest}", plural(stem, "step")))
}

fn describe_cycle(rule: RowLiveness<'_>, hang: &Hang, differing: &BTreeSet<FieldId>) -> String {
    let entity = rule.system.entity(rule.entity);
    let fields = listed(differing.iter().map(|field| entity.field(*field).name.as_str()), "and");
    let first = hang.stem + 1;
    let last = hang.run.steps.len();
    match last - hang.stem {
        0 => format!("the fair commands change nothing but {fields}."),
        1 => format!("step {first} repeats forever, and only {fields} can differ."),
        _ => format!("steps {first} to {last} repeat forever, and only {fields} can differ."),
    }
}

fn describe_trap(rule: RowLiveness<'_>, states: &BTreeSet<StateId>) -> String {
    let entity = rule.system.entity(rule.entity);
    let commands = &rule.fair_commands() | &rule.timers().collect();
    let (leave, reach) = if commands.len() == 1 { ("leaves", "reaches") } else { ("leave", "reach") };
    let commands = listed(commands.iter().map(|id| rule.system.command(*id).name.as_str()), "and");
    let states = listed(states.iter().map(|state| entity.state(*state).name.as_str()), "or");
    format!("{commands} never {leave} {states}, and never {reach} the goal. Z3 proved that.")
}

/// Joins names as in "`a`, `b` and `c`".
fn listed<'n>(names: impl Iterator<Item = &'n str>, conjunction: &str) -> String {
    let names: Vec<_> = names.map(|name| format!("`{name}`")).collect();
    enumeration(&names, conjunction)
}
