//! Replays a saved path with the current code, and compares the results with the saved ones.
//!
//! The replay decodes the commands, turns them into actions, executes those, and checks the order and the delays of
//! messages. Each stage gets only the steps that the stage before has accepted. So a later stage that cuts the path
//! short has found an earlier fault, and its reason replaces the previous one.
//!
//! A *session* is the engine's executor for steps that the caller chooses, and a *preview* is its result for one step.
//! A command is *in flight* between the step that issues it and the step in which it *lands*, or is executed.

mod assumptions;
mod promote;
mod render;
mod saved;

pub use promote::promoted;
#[doc(hidden)]
pub use render::render as told;
pub use render::render;
pub use saved::{SavedPath, SavedStep, saved, saved_from};

use assumptions::Pending;
use selvedge_engine::declaration::Declaration;
use selvedge_engine::interactive::{DynSession, RuleStatus, SessionInput, StateView, StepPreview};
use selvedge_engine::report::{FirstRowReport, Late, StepReport, describe_path_from};
use selvedge_engine::rules::rules_of;
use selvedge_engine::state_graph::{Action, Delivery, PathStep};
use selvedge_engine::support::numbers::plural;
use selvedge_spec::interpret::{Input, Value, World, wire};
use selvedge_spec::ir::{CommandId, EntityId, System};
use std::collections::BTreeSet;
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
    declaration.system = Arc::new(declaration.system.as_declared().clone());
    let system = &declaration.system;
    let (commands, mut ends) = decode_commands(system, saved);
    let count = commands.len();

    // The saved path determines the number of commands in flight, so no smaller limit applies.
    let late = vec![count; system.entities.len()].into();
    let session = first_world(system, saved).and_then(|first| {
        // The waits of the path count from its own start, whichever instants the declaration names by now.
        let system = Arc::new(System { clock_start: saved.clock_start, ..System::clone(system) });
        let input = SessionInput { system, commands: distinct(&commands), late, first, bound: None };
        start_session(&input).map(|session| (input, session))
    });
    let (input, session) = match session {
        Ok(started) => started,
        Err(fault) => return Replayed { steps: Vec::new(), ends: Some(fault), rows: None, subject: "nothing" },
    };

    let path = actions(&*session, &input, &commands, saved);
    if path.len() < count {
        ends = Some(format!("the command of step {} is not in flight there", path.len() + 1));
    }

    let (first, previews) = session.along(&path);
    if stopped_at_impossible_time(&path, &previews) {
        ends = Some(format!("the time of step {} is not possible in this declaration", previews.len() + 1));
    }

    let mut now = first.now;
    let mut before = first.rows.as_ref().ok();
    let mut steps = Vec::new();
    let mut pending = Pending::new(system);
    for (index, preview) in previews.iter().enumerate() {
        let Some(rows) = before else {
            ends = Some(format!("the rows before step {} cannot be read", index + 1));
            break;
        };
        let request = commands[index].as_ref();
        if let Some(refusal) =
            pending.wait(rows, now, preview.act.time_after(now)).or_else(|| pending.refusal(request?))
        {
            ends = Some(format!("step {} {refusal}", index + 1));
            break;
        }
        if let (Some(request), Ok((Some(reply), _))) = (request, &preview.answered) {
            pending.execute(request, reply, now);
        }

        let path_step = PathStep { before: Arc::clone(rows), act: preview.act, after: preview.rows_after().cloned() };
        let reports = describe_path_from(&declaration, &input.commands, &[path_step], now);
        now = preview.act.time_after(now);
        steps.extend(reports.into_iter().map(|current| compare_step(system, current, preview, &saved.steps[index])));
        before = preview.rows_after();
    }

    ends = ends.or_else(|| broken_cycle(system, saved, &first, &previews));
    Replayed { steps, ends, rows: before.cloned(), subject: session.describe() }
}

/// Returns true if the session has refused a wait or a skew, rather than stopped after a failed step.
fn stopped_at_impossible_time(path: &[Action], executed: &[StepPreview]) -> bool {
    path.get(executed.len()).is_some_and(|act| matches!(act.way, Delivery::Wait(_) | Delivery::Skewed(_)))
        && executed.last().is_none_or(|last| last.answered.is_ok())
}

/// The reason why the last steps of an infinite run are no cycle; `None` if they are one.
fn broken_cycle(system: &System, saved: &SavedPath, first: &StateView, previews: &[StepPreview]) -> Option<String> {
    let start = saved.loop_from?;
    let worlds: Vec<&StateView> = std::iter::once(first).chain(previews.iter().map_while(StepPreview::after)).collect();
    let both_ends = worlds.get(start).zip(worlds.get(saved.steps.len()));
    let is_cycle = both_ends.is_some_and(|(begins, ends)| {
        let is_same = if begins.now == ends.now {
            begins.rows == ends.rows
        } else {
            without_time(system, begins) == without_time(system, ends)
        };
        is_same && begins.flights == ends.flights
    });
    (!is_cycle).then(|| {
        let start = plural(start, "step");
        format!("the last steps are no cycle: the world after them differs from the world after {start}")
    })
}

/// The rows of a world without their instants and durations, which a cycle in time may move.
fn without_time(system: &System, world: &StateView) -> Option<World> {
    fn timeless(value: &Value) -> Value {
        match value {
            Value::Timestamp(_) => Value::instant(0),
            Value::Record(fields) => Value::Record(fields.iter().map(|field| field.as_ref().map(timeless)).collect()),
            Value::List(items) => Value::List(items.iter().map(timeless).collect()),
            other => other.clone(),
        }
    }
    let mut rows = World::empty(system);
    for (entity, row) in world.rows.as_ref().ok()?.all_rows() {
        let mut row = row.clone();
        for (value, field) in row.fields.iter_mut().zip(&system.entity(entity).fields) {
            *value = value.as_ref().filter(|_| !system.is_duration(&field.ty)).map(timeless);
        }
        rows.put(entity, row);
    }
    Some(rows)
}

/// The command of a step; `None` if time passes in it.
type SavedCommand = Option<(CommandId, Input)>;

/// The world in which the path starts; none if it has no rows.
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
        let number = input.commands.iter().position(|other| other == command).unwrap_or_default();
        let command = u32::try_from(number).unwrap_or(u32::MAX);
        let act = match step.late {
            None => Some(Action { command, way: Delivery::with_skew(step.skew_ms.unwrap_or(0)) }),
            Some(Late::Issued) => Some(Action { command, way: Delivery::Issued }),
            Some(Late::Lands) => session.landing(&path, command),
        };
        let Some(act) = act else { break };
        path.push(act);
    }
    path
}

/// Decodes the commands up to the first invalid one. Also returns the error for that command.
fn decode_commands(system: &System, saved: &SavedPath) -> (Vec<SavedCommand>, Option<String>) {
    let mut commands = Vec::new();
    for (index, step) in saved.steps.iter().enumerate() {
        match wire::decode_command(system, &step.wire) {
            _ if step.passes_ms.is_some() => commands.push(None),
            Ok(command) => commands.push(Some(command)),
            Err(error) => {
                let ends = format!(
                    "the declaration cannot decode the command of step {}: {error}, in {}",
                    index + 1,
                    step.wire
                );
                return (commands, Some(ends));
            }
        }
    }
    (commands, None)
}

fn compare_step(system: &System, mut current: StepReport, preview: &StepPreview, saved: &SavedStep) -> ReplayedStep {
    let mut departures = Vec::new();
    match &preview.answered {
        Err(fault) => departures.push(fault.clone()),
        // A command that is only issued has no outcome yet.
        Ok((None, _)) => {}
        Ok((Some(reply), _)) => {
            let answered = &system.command(reply.command).outcome(reply.outcome).wire;
            if *answered != saved.outcome {
                departures.push(format!("the saved outcome is `{}`, the current one is `{answered}`", saved.outcome));
            }
            if *answered != current.outcome {
                departures
                    .push(format!("the outcome is `{answered}`, but the declaration requires `{}`", current.outcome));
            }
        }
    }
    departures.extend(difference_in_rows(&current, saved));

    // Only the saved text of a delivery says that it is a repeat.
    if saved.command.starts_with(&current.command) {
        current.command.clone_from(&saved.command);
    }
    ReplayedStep { told: current, departures, breaks: violated_rules(system, preview) }
}

/// The difference between a step and the saved one; `None` if there is none. For paths of a controller's loop.
pub(crate) fn departure(current: &StepReport, saved: &SavedStep) -> Option<String> {
    if current.outcome != saved.outcome {
        return Some(format!("the saved outcome is `{}`, the current one is `{}`", saved.outcome, current.outcome));
    }
    difference_in_rows(current, saved)
}

/// The difference between the changes of rows.
fn difference_in_rows(current: &StepReport, saved: &SavedStep) -> Option<String> {
    if (&current.from, &current.to) != (&saved.from, &saved.to) {
        let (old, new) = (state_change(&saved.from, &saved.to), state_change(&current.from, &current.to));
        return Some(format!("the saved step is {old}, the current one {new}"));
    }
    let is_same = serde_json::to_value(&current.changes).ok().as_ref() == Some(&saved.changes);
    if !is_same {
        return Some("the changed fields differ from the saved ones".to_owned());
    }
    let differ = saved.others.is_some() && serde_json::to_value(&current.others).ok() != saved.others;
    differ.then(|| "the changes of other rows differ from the saved ones".to_owned())
}

/// The change of state. A step that is no command has no states.
fn state_change(from: &str, to: &str) -> String {
    if from.is_empty() {
        "no row changes".to_owned()
    } else if from == to {
        format!("stays {to}")
    } else {
        format!("{from} → {to}")
    }
}

/// Names the rules that a step, or the world after it, violates. The `lights` of each have the status of every rule, in
/// the order of `rules_of`.
fn violated_rules(system: &System, preview: &StepPreview) -> Vec<String> {
    let rules = rules_of(system);
    let after = preview.after().map(|view| &view.lights);
    let lights = [Some(&preview.lights), after].into_iter().flatten().flat_map(|lights| rules.iter().zip(lights));
    let broken = lights.filter_map(|(rule, status)| match status {
        RuleStatus::Broken(detail) if detail.is_empty() => Some(rule.name.clone()),
        RuleStatus::Broken(detail) => Some(format!("{}: {detail}", rule.name)),
        _ => None,
    });
    broken.collect()
}
