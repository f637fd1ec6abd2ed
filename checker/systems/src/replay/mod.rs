//! Replays a saved path with the current code, and compares the results with the saved ones.
//!
//! The replay decodes the commands, turns them into actions, executes those, and checks the order and the delays of
//! messages. Each stage gets only the steps that the stage before has accepted. So a later stage that cuts the path
//! short has found an earlier fault, and its reason replaces the previous one.
//!
//! A *session* is the engine's executor for steps that the caller chooses, and a *preview* is its result for one step.
//! A command is *in flight* between the step that issues it and the step in which it *lands*, or is executed.

mod assumptions;
mod comparison;
mod cycle;
mod promote;
mod render;
mod saved;

pub use promote::promoted;
pub use render::render;
pub use saved::{SavedLoop, SavedPath, SavedStep, saved, saved_from};

pub(crate) use comparison::departure;

use assumptions::{Pending, PendingStep, Request};
use comparison::compare_step;
use cycle::broken_cycle;
use selvedge_engine::__private::interactive::{DynSession, SessionInput, StateView, StepPreview};
use selvedge_engine::__private::state_graph::{Action, Delivery, PathStep};
use selvedge_engine::declaration::Declaration;
use selvedge_report::report::explanation::{ExecutedSteps, Explanation};
use selvedge_report::report::{FirstRowReport, Late, StepReport, describe_path_from};
use selvedge_spec::interpret::{Input, World, wire};
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, System};
use std::collections::BTreeSet;
use std::slice;
use std::sync::Arc;

/// The result of a replay.
#[derive(Debug)]
pub struct Replayed {
    /// The executed steps.
    pub steps: Vec<ReplayedStep>,
    /// The reason why the path ended early, if it did.
    pub ends: Option<String>,
    /// The rows after the last step, if they can be read.
    pub rows: Option<Arc<World>>,
    /// The reason why these steps break the saved rule in the current declaration, if they do.
    pub explanation: Option<Explanation>,
    /// The subject's name in reports.
    pub subject: &'static str,
}

/// A replayed step.
#[derive(Debug)]
pub struct ReplayedStep {
    /// The step with its current result.
    pub told: StepReport,
    /// The differences from the saved step.
    pub departures: Vec<String>,
    /// The rules that the step, or the world after it, violates.
    pub breaks: Vec<String>,
}

impl Replayed {
    /// Returns true if any result differs from the saved one.
    #[must_use]
    pub fn departs(&self) -> bool {
        self.ends.is_some() || self.steps.iter().any(|step| !step.departures.is_empty())
    }
}

/// Replays a saved path on a session that `start_session` creates.
pub fn replay(
    declaration: &Declaration,
    saved: &SavedPath,
    start_session: impl FnOnce(&SessionInput) -> Result<Box<dyn DynSession>, String>,
) -> Replayed {
    // The path chooses each delivery itself, so the messages need no rows, and no bound that limits them.
    let mut declaration = declaration.clone();
    declaration.lowered = Arc::new(LoweredSystem::without_messages(System::clone(&declaration.system)));
    let system = &declaration.lowered;
    let DecodedPath { commands, undecodable } = decode_commands(system, saved);

    let started = session_input(system, saved, &commands).and_then(|input| Ok((start_session(&input)?, input)));
    let (session, input) = match started {
        Ok(started) => started,
        Err(fault) => {
            return Replayed {
                steps: Vec::new(),
                ends: Some(fault),
                rows: None,
                explanation: None,
                subject: "nothing",
            };
        }
    };

    let path = actions(&*session, &input, &commands, saved);
    let not_in_flight = if path.len() < commands.len() {
        Some(format!("the command of step {} is not in flight there", path.len() + 1))
    } else {
        None
    };

    let (first, previews) = session.along(&path);
    let impossible_time = if stopped_at_impossible_time(&path, &previews) {
        Some(format!("the time of step {} is not possible in this declaration", previews.len() + 1))
    } else {
        None
    };

    let mut follower = Follower::new(&declaration, &input, &first);
    let mut steps_to_follow = previews.iter().zip(&commands).zip(&saved.steps);
    let refused = steps_to_follow
        .try_for_each(|((preview, command), step)| follower.follow(preview, command.as_ref(), step))
        .err();

    let ends = refused.or(impossible_time).or(not_in_flight).or(undecodable);
    let ends = ends.or_else(|| broken_cycle(system, saved, &first, &previews));
    let explanation = if ends.is_none() { follower.explain(saved, &first) } else { None };
    Replayed { steps: follower.steps, ends, rows: follower.rows.cloned(), explanation, subject: session.describe() }
}

/// Follows the executed steps, checks that each can come where it does, and compares it with the saved one.
struct Follower<'a> {
    declaration: &'a Declaration,
    input: &'a SessionInput,
    pending: Pending<'a>,
    /// The steps that have been followed.
    steps: Vec<ReplayedStep>,
    /// The same steps with their worlds.
    executed: Vec<PathStep>,
    /// The instant after them.
    now: i64,
    /// The rows after them; `None` if they cannot be read.
    rows: Option<&'a Arc<World>>,
}

impl<'a> Follower<'a> {
    fn new(declaration: &'a Declaration, input: &'a SessionInput, first: &'a StateView) -> Self {
        let pending = Pending::new(&declaration.lowered);
        let rows = first.rows.as_ref().ok();
        Self { declaration, input, pending, steps: Vec::new(), executed: Vec::new(), now: first.now, rows }
    }

    /// Explains why the steps so far break the saved rule.
    fn explain(&self, saved: &SavedPath, first: &StateView) -> Option<Explanation> {
        let path = ExecutedSteps {
            commands: &self.input.commands,
            first: first.rows.as_ref().ok()?,
            start_time: first.now,
            steps: &self.executed,
            loop_from: saved.loop_from,
        };
        Explanation::of(&self.declaration.lowered, saved.rule.as_ref()?, path)
    }

    /// Adds the next step, or returns the reason why the path ends before it.
    fn follow(&mut self, preview: &'a StepPreview, command: Option<&Request>, saved: &SavedStep) -> Result<(), String> {
        let number = self.steps.len() + 1;
        let rows = self.rows.ok_or_else(|| format!("the rows before step {number} cannot be read"))?;
        let until = preview.action.time_after(self.now);

        let reply = preview.answered.as_ref().ok().and_then(|(reply, _)| reply.as_ref());
        let step = PendingStep { rows, now: self.now, until, request: command, reply };
        self.pending.advance(&step).map_err(|refusal| format!("step {number} {refusal}"))?;

        let path_step =
            PathStep { before: Arc::clone(rows), action: preview.action, after: preview.rows_after().cloned() };
        // A path of one step has one description.
        for current in describe_path_from(self.declaration, &self.input.commands, slice::from_ref(&path_step), self.now)
        {
            self.steps.push(compare_step(&self.declaration.lowered, current, preview, saved));
        }

        self.executed.push(path_step);
        self.now = until;
        self.rows = preview.rows_after();
        Ok(())
    }
}

/// Describes a session in which the commands of a path can be executed.
fn session_input(system: &System, saved: &SavedPath, commands: &[SavedCommand]) -> Result<SessionInput, String> {
    Ok(SessionInput {
        first: first_world(system, saved)?,
        // The waits of the path count from its own start, whichever instants the declaration names.
        system: Arc::new(LoweredSystem::without_messages(System { clock_start: saved.clock_start, ..system.clone() })),
        commands: distinct(commands),
        // The saved path determines the number of commands in flight, so no smaller limit applies.
        late: vec![commands.len(); system.entities.len()].into(),
        bound: None,
    })
}

/// Returns true if the session has refused a wait or a skew, rather than stopped after a failed step.
fn stopped_at_impossible_time(path: &[Action], executed: &[StepPreview]) -> bool {
    path.get(executed.len()).is_some_and(|action| matches!(action.way, Delivery::Wait(_) | Delivery::Skewed(_)))
        && executed.last().is_none_or(|last| last.answered.is_ok())
}

/// The command of a step; `None` if time passes in it.
type SavedCommand = Option<Request>;

/// The commands of a path, up to the first invalid one.
struct DecodedPath {
    commands: Vec<SavedCommand>,
    /// The error for that command.
    undecodable: Option<String>,
}

/// Lists the one world in which the path starts. The list is empty if that world has no rows.
fn first_world(system: &System, saved: &SavedPath) -> Result<Arc<[World]>, String> {
    if saved.start.is_empty() {
        return Ok([].into());
    }
    let mut world = World::empty(system);
    for FirstRowReport { entity, row } in &saved.start {
        let found = system.entities.iter().position(|declared| declared.name.text == *entity);
        let id =
            EntityId(found.ok_or_else(|| format!("the path starts with a row of an undeclared entity `{entity}`"))?);
        let decoded = wire::decode_row(system, id, row)
            .map_err(|error| format!("the declaration cannot decode a first row of `{entity}`: {error}, in {row}"))?;
        world.put(id, decoded);
    }
    Ok([world].into())
}

/// The distinct commands of a path. A command that is issued and later delivered counts once.
fn distinct(commands: &[SavedCommand]) -> Arc<[(CommandId, Input)]> {
    let distinct: BTreeSet<&(CommandId, Input)> = commands.iter().flatten().collect();
    distinct.into_iter().cloned().collect()
}

/// The steps of the path, up to the first delivery of a command that is not in flight.
fn actions(
    session: &dyn DynSession,
    input: &SessionInput,
    commands: &[SavedCommand],
    saved: &SavedPath,
) -> Vec<Action> {
    let mut path: Vec<Action> = Vec::new();
    for (command, step) in commands.iter().zip(&saved.steps) {
        let Some(command) = command else {
            path.extend(step.passes_ms.map(Action::wait));
            continue;
        };
        // An action names its command by the index in `input.commands`, which has every command of the path.
        let number = input.commands.iter().position(|other| other == command).unwrap_or_default();
        let command = u32::try_from(number).unwrap_or(u32::MAX);
        let action = match step.late {
            None => Some(Action { command, way: Delivery::with_skew(step.skew_ms.unwrap_or(0)) }),
            Some(Late::Issued) => Some(Action { command, way: Delivery::Issued }),
            Some(Late::Lands) => session.landing(&path, command),
        };
        let Some(action) = action else { break };
        path.push(action);
    }
    path
}

fn decode_commands(system: &System, saved: &SavedPath) -> DecodedPath {
    let mut commands = Vec::new();
    for (index, step) in saved.steps.iter().enumerate() {
        if step.passes_ms.is_some() {
            commands.push(None);
            continue;
        }
        match wire::decode_command(system, &step.wire) {
            Ok(command) => commands.push(Some(command)),
            Err(error) => {
                let ends = format!(
                    "the declaration cannot decode the command of step {}: {error}, in {}",
                    index + 1,
                    step.wire
                );
                return DecodedPath { commands, undecodable: Some(ends) };
            }
        }
    }
    DecodedPath { commands, undecodable: None }
}
