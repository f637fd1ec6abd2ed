//! Makes a real run of a [`Route`]: executes its steps at the instants that a [`Schedule`] chooses.

use super::chooser::Chooser;
use super::input::ModelInput;
use super::model::TimedModel;
use super::route::Route;
use super::schedule::Schedule;
use crate::state_graph::{Action, ActionExt, Delivery, PathStep, StateGraph, SystemState, WorldId};
use crate::step::Lockstep;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::OutcomeId;
use std::ops::Range;
use std::sync::Arc;

/// The world in which a run starts, in the graph of that run.
const ORIGIN: WorldId = 0;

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
    steps: Vec<RealStep>,
}

struct RealStep {
    action: Action,
    /// The world in which the step ends.
    after: WorldId,
    /// `None` for a wait, and for a command that is only put in flight.
    outcome: Option<OutcomeId>,
}

impl RealStep {
    fn fires_timer(&self, input: &ModelInput<'_>) -> bool {
        self.outcome.is_some_and(|outcome| input.command(self.action.command as usize).fires(outcome))
    }
}

impl RealRun {
    /// Executes steps from the first world with this index. The run ends early at a step that fails or that the
    /// assumptions exclude.
    pub(super) fn execute(input: &ModelInput<'_>, first: usize, actions: &[Action]) -> Self {
        let lockstep = input.lockstep();
        let mut world = Arc::new(SystemState::first(input.task.first[first].clone(), &input.task.system));
        lockstep.start_at(&world);

        let mut steps = Vec::new();
        let mut before = ORIGIN;
        for &action in actions {
            if !is_offered(&lockstep, &world, action) || !lockstep.assumptions_allow(&world, action) {
                break;
            }

            let Some(after) = lockstep.step_from(before, &world, action) else { break };
            steps.push(RealStep { action, after: after.number, outcome: after.answer.map(|(_, outcome)| outcome) });
            before = after.number;
            world = after.world;
        }

        let (graph, _) = lockstep.finish();
        Self { graph, steps }
    }

    /// Executes a route with the schedule of one attempt; `None` if that attempt finds no instants, or if the run ends
    /// too early for the goal.
    pub(super) fn along(model: &TimedModel<'_>, route: &Route, attempt: u64, goal: ReplayGoal) -> Option<Self> {
        let mut schedule = Schedule::new(model, route.first, &route.legs, attempt)?;
        schedule.follow(&route.legs)?;

        let mut chooser = match goal {
            ReplayGoal::WholeRoute => Chooser::earliest(),
            ReplayGoal::FaultOfCode => Chooser::new(attempt),
        };
        let point = schedule.solver.solutions().point(|low, high| chooser.choose(low, high));
        let actions = schedule.steps_at(&point)?.actions;

        let run = Self::execute(model.input, route.first, &actions);
        let has_ended_early = run.length() < actions.len();
        if has_ended_early && goal == ReplayGoal::WholeRoute { None } else { Some(run) }
    }

    /// Iterates over the attempts that execute a whole route.
    pub(super) fn all_along(model: &TimedModel<'_>, route: &Route) -> impl Iterator<Item = Self> {
        (0..route.attempts()).filter_map(move |attempt| Self::along(model, route, attempt, ReplayGoal::WholeRoute))
    }

    /// Returns the steps of a cycle that stops time, because only timers without delay fire in it. Only the part of the
    /// run after the last step of another kind is examined.
    pub(super) fn standstill(&self, input: &ModelInput<'_>) -> Option<Range<usize>> {
        let prompt_steps = self.steps.iter().rev().take_while(|step| is_prompt_timer(input, step.action)).count();
        let first_prompt = self.length() - prompt_steps;

        for end in first_prompt..=self.length() {
            // Worlds have their instant, so a world that comes again does so without time passing.
            let same_world = (first_prompt..end).find(|start| self.world_after(*start) == self.world_after(end));
            if let Some(start) = same_world
                && self.steps[start..end].iter().all(|step| step.fires_timer(input))
            {
                return Some(start..end);
            }
        }
        None
    }

    /// Returns the world after this number of steps.
    fn world_after(&self, count: usize) -> WorldId {
        self.steps[..count].last().map_or(ORIGIN, |step| step.after)
    }

    /// Returns the worlds of the run, with what the evaluation of the rules has recorded in them.
    pub(super) fn graph(&self) -> &StateGraph {
        &self.graph
    }

    /// Returns the number of steps.
    pub(super) fn length(&self) -> usize {
        self.steps.len()
    }

    /// Iterates over the outcomes of the steps that have one.
    pub(super) fn outcomes(&self) -> impl Iterator<Item = OutcomeId> {
        self.steps.iter().filter_map(|step| step.outcome)
    }

    pub(super) fn first_rows(&self) -> Option<Arc<World>> {
        self.graph.rows(ORIGIN)
    }

    /// Returns the first steps, as far as their rows can be read.
    pub(super) fn path(&self, length: usize) -> Vec<PathStep> {
        let steps = self.steps.iter().enumerate().take(length).map_while(|(index, step)| {
            let before = self.graph.rows(self.world_after(index))?;
            Some(PathStep { before, action: step.action, after: self.graph.rows(step.after) })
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
    action.way == Delivery::AtOnce && input.is_prompt_timer(action.command as usize)
}
