//! Executes routes through zones at real instants. Only what such a run shows counts as found.
//!
//! [`Confirmed::add`] reads its observations from the executed run, never from the route that suggested it. So a wrong
//! zone or schedule cannot make it report something that did not happen.
//!
//! A [`Route`] lists steps and waits without their instants, such as "place a hold, wait, pay where `now > expires`".
//! A *schedule* chooses the instants. An *observation* is something on which a verdict depends, such as a violated rule
//! or a reached state.

use super::branch::{Branch, BranchOf};
use super::chooser::Chooser;
use super::input::ModelInput;
use super::model::TimedModel;
use super::schedule::{Leg, Route, Schedule};
use crate::rules::{RuleId, RuleRef, Ruling, TimerRule};
use crate::search::Observation;
use crate::state_graph::{Action, ActionExt, Delivery, PathStep, StateGraph, SystemState, Witness, WorldId};
use crate::step::Lockstep;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::OutcomeId;
use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

/// The number of schedules that are tried for a route whose conditions zones do not solve exactly.
const ATTEMPTS: u64 = 40;

/// The purpose for which a route is executed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReplayGoal {
    /// All steps must be executed. They get the earliest instants that the schedule allows.
    WholeRoute,
    /// A fault of the code is sought. It may show at some instants only, so each attempt takes others. It may also end
    /// the run early.
    FaultOfCode,
}

/// Steps that the system under check and the interpreter have executed, within the assumptions of the bound.
pub(super) struct RealRun {
    graph: StateGraph,
    /// The world before each step, and then the last one if there is one.
    worlds: Vec<WorldId>,
    actions: Vec<Action>,
    /// The outcomes of the steps that are commands.
    pub(super) outcomes: Vec<OutcomeId>,
}

impl RealRun {
    /// Executes steps from the first world with this index. The run ends early at a step that fails or that the
    /// assumptions exclude.
    pub(super) fn execute(input: &ModelInput<'_>, first: usize, steps: &[Action]) -> Self {
        let lockstep = input.lockstep();
        let mut world = Arc::new(SystemState::first(input.task.first[first].clone(), &input.task.system));
        lockstep.start_at(&world);

        let mut worlds = vec![0];
        let mut actions = Vec::new();
        let mut outcomes = Vec::new();
        for action in steps {
            if !is_offered(&lockstep, &world, *action) || !lockstep.assumptions_allow(&world, *action) {
                break;
            }

            let Some(after) = lockstep.step_from(worlds[actions.len()], &world, *action) else { break };
            actions.push(*action);
            worlds.push(after.number);
            outcomes.extend(after.answer.map(|(_, outcome)| outcome));
            world = after.world;
        }

        let (graph, _) = lockstep.finish();
        Self { graph, worlds, actions, outcomes }
    }

    /// Executes a route with the schedule of one attempt; `None` if that attempt finds no instants, or if the run ends
    /// too early for the goal.
    pub(super) fn along(model: &TimedModel<'_>, route: &Route, attempt: u64, goal: ReplayGoal) -> Option<Self> {
        let mut schedule = Schedule::new(model, route.first, &route.legs, attempt)?;
        schedule.follow(&route.legs)?;
        let seeks_fault = goal == ReplayGoal::FaultOfCode;
        let mut chooser = Chooser::new(if seeks_fault { attempt } else { 0 });
        let point = schedule.solver.solutions().point(|low, high| chooser.choose(low, high));
        let actions = schedule.steps_at(&point)?.actions;

        let run = Self::execute(model.input, route.first, &actions);
        let is_complete = run.length() == actions.len();
        (seeks_fault || is_complete).then_some(run)
    }

    /// Returns the steps of a cycle that stops time, because only timers without delay fire in it. Only the part of the
    /// run after the last step of another kind is examined.
    fn standstill(&self, input: &ModelInput<'_>) -> Option<Range<usize>> {
        let prompt_steps = self.actions.iter().rev().take_while(|action| is_prompt_timer(input, **action)).count();
        let first_prompt = self.length() - prompt_steps;

        for end in first_prompt..=self.length() {
            // Worlds have their instant, so a world that comes again does so without time passing.
            let Some(start) = (first_prompt..end).find(|start| self.worlds[*start] == self.worlds[end]) else {
                continue;
            };

            if self.all_fire(input, start..end) {
                return Some(start..end);
            }
        }
        None
    }

    /// Returns true if each of these steps fires its timer. They and all later steps must be commands with an outcome.
    fn all_fire(&self, input: &ModelInput<'_>, steps: Range<usize>) -> bool {
        // Earlier steps may have no outcome, so steps and outcomes are paired from the end.
        let outcomes = self.outcomes.iter().rev().skip(self.length() - steps.end);
        let mut pairs = self.actions[steps].iter().rev().zip(outcomes);
        pairs.all(|(action, outcome)| input.command(action.command as usize).fires(*outcome))
    }

    /// Returns the number of steps.
    pub(super) fn length(&self) -> usize {
        self.actions.len()
    }

    pub(super) fn first_rows(&self) -> Option<Arc<World>> {
        self.graph.rows(0)
    }

    /// Returns the first steps, as far as their rows can be read.
    pub(super) fn path(&self, length: usize) -> Vec<PathStep> {
        let steps = self.actions.iter().zip(self.worlds.windows(2)).take(length).map_while(|(act, worlds)| {
            Some(PathStep { before: self.graph.rows(worlds[0])?, act: *act, after: self.graph.rows(worlds[1]) })
        });
        steps.collect()
    }
}

/// Returns true if a step is possible in a world, apart from the assumptions about time.
fn is_offered(lockstep: &Lockstep, world: &SystemState, action: Action) -> bool {
    let way = match action.way {
        Delivery::Wait(_) => return true,
        Delivery::Skewed(_) => Delivery::AtOnce,
        way => way,
    };
    let command = action.command_index();
    lockstep.actions(world, &[command.get()]).contains(&Action::send(command, way))
}

/// Returns true if a step executes a timer that the bound allows no delay.
fn is_prompt_timer(input: &ModelInput<'_>, action: Action) -> bool {
    let index = action.command as usize;
    action.way == Delivery::AtOnce && input.timers.iter().any(|timer| timer.limit == 0 && timer.index == index)
}

impl Route {
    fn branches(&self) -> impl Iterator<Item = &Branch> {
        self.legs.iter().filter_map(Leg::branch)
    }

    /// Returns the first item on the route that zones only approximate.
    pub(super) fn approximated(&self) -> Option<BranchOf> {
        self.branches().find(|branch| !branch.guard.is_exact()).map(|branch| branch.of)
    }

    /// Returns the number of schedules that are worth trying.
    pub(super) fn attempts(&self) -> u64 {
        if self.approximated().is_some() { ATTEMPTS } else { 1 }
    }

    /// Says why a route for which no instants were found leaves a claim open.
    pub(super) fn doubt(&self, input: &ModelInput<'_>, claim: &str) -> String {
        self.doubt_or(input, claim, "they forget distances far beyond the declared durations")
    }

    /// Says why a route leaves a claim open. The cause is a step that clamps or approximates a value, or else
    /// `otherwise`.
    pub(super) fn doubt_or(&self, input: &ModelInput<'_>, claim: &str, otherwise: &str) -> String {
        let clamped = self.branches().find(|branch| branch.result.is_clamped).map(|branch| branch.of);
        let cause = match (clamped, self.approximated()) {
            (Some(item), _) => format!(
                "{} may move an instant to an end of the range of `Timestamp`, where it stays; limit it with a guard, \
                 `min` or `max`",
                input.quote(item)
            ),
            (None, Some(item)) => format!("they only approximate {}", input.quote(item)),
            (None, None) => otherwise.to_owned(),
        };
        format!("zones allow {claim}, but no real instants were found for it: {cause}")
    }
}

/// Returns the length by which paths are compared: the number of steps in which no time passes.
pub(super) fn command_count(path: &[PathStep]) -> usize {
    path.iter().filter(|step| !matches!(step.act.way, Delivery::Wait(_))).count()
}

/// Everything that real runs have shown.
pub(super) struct Confirmed {
    pub(super) observations: BTreeSet<Observation>,
    /// The shortest paths, by [`RuleId`].
    pub(super) rulings: Vec<Ruling>,
    pub(super) event_faults: BTreeSet<String>,
}

impl Confirmed {
    pub(super) fn new(rules: usize) -> Self {
        Self { observations: BTreeSet::new(), rulings: vec![Ruling::default(); rules], event_faults: BTreeSet::new() }
    }

    /// Executes a route with one schedule after another, until a run shows an observation. Returns true if one does.
    /// Everything else that these runs show is recorded too.
    pub(super) fn confirm(&mut self, model: &TimedModel<'_>, route: &Route, observation: Observation) -> bool {
        let is_builtin = observation.rule().is_some_and(|rule| matches!(rule.rule(), RuleRef::Builtin(_)));
        let goal = if is_builtin { ReplayGoal::FaultOfCode } else { ReplayGoal::WholeRoute };
        let attempts = if is_builtin { ATTEMPTS } else { route.attempts() };
        let mut runs = (0..attempts).filter_map(|attempt| RealRun::along(model, route, attempt, goal));
        runs.any(|run| self.add(model.input, &run).contains(&observation))
    }

    /// Adds the observations of a run, and returns them.
    pub(super) fn add(&mut self, input: &ModelInput<'_>, run: &RealRun) -> BTreeSet<Observation> {
        let graph = &run.graph;
        let mut shown: BTreeSet<Observation> = Observation::coverage_of(graph).collect();
        for rule in (0..graph.rules()).map(RuleId) {
            let record = graph.record(rule);
            if record.exercised > 0 {
                shown.insert(Observation::Exercises(rule));
            }
            if record.decided.is_some() {
                shown.insert(Observation::Decides(rule));
            }
            if record.meaningless.is_some() {
                shown.insert(Observation::Fails(rule));
            }

            let path = |witness: Witness| graph.path_steps(witness);
            let ruling = Ruling {
                decided: record.decided.map(path),
                meaningless: record.meaningless.map(path),
                first: run.first_rows(),
                detail: record.detail.clone(),
                ..Ruling::default()
            };
            self.offer(rule, ruling);
        }

        if let Some(Range { start, end }) = run.standstill(input) {
            let rule = TimerRule::TimePasses.id(&input.task.system);
            let detail = "timers without a delay stay due forever at one instant".to_owned();
            let decided = Some(run.path(end));
            self.offer(
                rule,
                Ruling { decided, again: Some(start), first: run.first_rows(), detail, ..Ruling::default() },
            );
            shown.insert(Observation::Decides(rule));
        }

        self.event_faults.extend(graph.event_faults.iter().cloned());
        self.observations.extend(&shown);
        shown
    }

    /// Keeps a ruling if it is better than the known one.
    pub(super) fn offer(&mut self, rule: RuleId, ruling: Ruling) {
        if rank(&ruling) < rank(&self.rulings[rule.0]) {
            self.rulings[rule.0] = ruling;
        }
    }
}

/// Orders rulings, best first: a failed evaluation comes before a decision, and then the path with fewer commands.
fn rank(ruling: &Ruling) -> (bool, usize) {
    let path = ruling.meaningless.as_ref().or(ruling.decided.as_ref());
    (ruling.meaningless.is_none(), path.map_or(usize::MAX, |path| command_count(path)))
}
