//! Records a *hang*: the counterexample to a liveness rule.

use super::executed_path::{ExecutedPath, Settled};
use super::shortening::shortened_hang;
use super::{Evidence, Setting};
use crate::ledger::Origin;
use crate::rules::row_liveness::RowLiveness;
use crate::rules::{RuleId, RuleResult};
use crate::simulation::Run;
use crate::support::numbers::plural;
use crate::waiting::DeadEnd;
use selvedge_spec::ir::{FieldId, StateId};
use selvedge_spec::spelling::enumeration;
use std::collections::BTreeSet;

/// The maximum number of steps that are tried to rid a long run to a dead end of its detours.
const MAX_DETOUR_WORK: usize = 100_000;

/// The beginning of a fair run in which a row waits forever.
#[derive(Clone)]
pub(crate) struct Hang {
    /// Each of its steps has an effect.
    pub(crate) run: Run,
    /// The number of steps before the cycle.
    pub(crate) stem: usize,
    pub(crate) end: HangEnd,
}

/// The reason why the run can go on like that.
#[derive(Clone)]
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

/// Records a hang for each open rule to whose dead end a run leads.
pub(super) fn record_dead_ends<'a>(evidence: &mut Evidence<'a>, run: &Run) {
    let hang_of = |it: &DeadEnd<'a>| Some((it.rule.index, hang_in_dead_end(evidence.setting, it, run)?));
    for (index, hang) in evidence.goals().dead_ends().filter_map(hang_of).collect::<Vec<_>>() {
        set_hang(evidence, RuleId::declared(index), &hang);
    }
}

/// Executes a hang on the system under check, and records it for a rule if no step fails.
pub(crate) fn record_hang(evidence: &mut Evidence<'_>, id: RuleId, hang: &Hang) {
    // Like any run, it adds to the coverage and may decide other rules.
    evidence.follow(hang.run.clone(), Origin::HangSearch);

    // `follow` may cut the run short and returns no steps, so the counterexample needs an execution of its own.
    set_hang(evidence, id, &shortened_hang(evidence.setting, id, hang.clone()));
}

/// Executes a hang and records it, unless it is too long, the system cannot be started, or a step fails.
fn set_hang(evidence: &mut Evidence<'_>, id: RuleId, hang: &Hang) {
    if hang.run.steps.len() > evidence.setting.max_depth() {
        return;
    }
    let Some(executed) = evidence.executor().run(&hang.run) else { return };
    let Some(steps) = executed.all_steps() else { return };
    let Some(stem) = actions_in(&executed, hang.stem) else { return };
    let Some(detail) = describe(evidence.setting.row_liveness(id), hang, stem) else { return };

    let start_of_exact_cycle = if matches!(hang.end, HangEnd::Cycle) { Some(stem) } else { None };
    let result = RuleResult {
        exercised: 1,
        decided: Some(steps),
        first: executed.graph.rows(0),
        again: start_of_exact_cycle,
        unevaluable: None,
        detail,
    };
    evidence.set_path(id, result, &executed, Origin::HangSearch);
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
