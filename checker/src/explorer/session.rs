//! The session behind the pages: one declaration within one bound, and the mapping between links and paths.
//!
//! The server keeps no current world. A link such as `/w/FINGERPRINT/3.7` names a whole path, here the commands 3 and 7
//! of the bound, and each request follows that path from the start.

use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::interactive::{DynSession, SessionInput, StateView, StepPreview};
use selvedge_engine::report::{FirstRowReport, Report, StepReport, describe_path_from};
use selvedge_engine::rules::{RuleInfo, rules_of};
use selvedge_engine::state_graph::{Action, Delivery, PathStep};
use selvedge_spec::interpret::{self, World};
use selvedge_spec::ir::System;
use selvedge_spec::source;
use std::sync::{Arc, OnceLock};

/// The greatest number of commands that a page can list.
const MAX_COMMANDS: u128 = 3_000;

/// The greatest length of a path.
const MAX_STEPS: usize = 200;

/// An interactive session with one declaration within one bound.
pub struct WebSession {
    pub(super) declaration: Declaration,
    pub(super) bound: String,
    pub(super) input: SessionInput,
    pub(super) rules: Vec<RuleInfo>,
    pub(super) exploration: Box<dyn DynSession>,
    /// The report of a check within the bound, once it has ended.
    pub(super) report: OnceLock<Report>,
    fingerprint: String,
}

/// The reason why a link is invalid.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum LinkError {
    /// The link was made for another declaration or bound; the text is the path that it names.
    Stale(String),
    /// The link names no path, for this reason.
    NoPath(String),
}

/// The end of a path, with the steps that led there and the possible next ones.
pub(super) struct PathPosition {
    pub(super) path: Vec<Action>,
    /// The world before the first step.
    pub(super) first: StateView,
    /// The result of each step of `path`, up to the first that fails.
    pub(super) previews: Vec<StepPreview>,
    /// The descriptions of these steps.
    pub(super) steps: Vec<StepReport>,
    /// All possible next steps; empty if the path ended early or has the greatest length.
    pub(super) offered: Vec<OfferedStep>,
}

/// A possible next step: its description, and the result of trying it.
pub(super) struct OfferedStep {
    pub(super) report: StepReport,
    pub(super) preview: StepPreview,
}

impl PathPosition {
    /// The current world; the error if the path ended early.
    pub(super) fn here(&self) -> Result<&StateView, &str> {
        match self.previews.last() {
            None => Ok(&self.first),
            Some(preview) => preview.answered.as_ref().map(|(_, view)| view).map_err(String::as_str),
        }
    }

    /// The current rows, if they can be read.
    pub(super) fn rows(&self) -> Option<&Arc<World>> {
        self.here().ok()?.rows.as_ref().ok()
    }

    /// The path as a saved file has it: the rows of the first world, and the steps from there.
    ///
    /// If a bound has several first worlds, a path begins with a step that chooses one. The file has the chosen rows
    /// instead of that step.
    pub(super) fn start_and_steps(&self, system: &System) -> (Vec<FirstRowReport>, &[StepReport]) {
        let begins_with_choice = self.path.first().is_some_and(|act| act.way == Delivery::Start);
        let (first_rows, steps) = if begins_with_choice {
            (self.previews[0].rows_after(), self.steps.get(1..).unwrap_or_default())
        } else {
            (self.first.rows.as_ref().ok(), self.steps.as_slice())
        };
        (first_rows.map_or_else(Vec::new, |rows| FirstRowReport::all(system, rows)), steps)
    }

    /// The rows before the last step.
    pub(super) fn rows_before(&self) -> Option<&Arc<World>> {
        match self.previews.len() {
            0 => None,
            1 => self.first.rows.as_ref().ok(),
            more => self.previews[more - 2].rows_after(),
        }
    }
}

impl WebSession {
    /// Starts a session within the bound of this name, or the first one; `start_session` creates it.
    ///
    /// # Errors
    /// If the bound is unknown or has more commands than a page can list, or if the system cannot decode them.
    pub fn new(
        declaration: Declaration,
        bound: Option<&str>,
        start_session: impl FnOnce(&SessionInput) -> Result<Box<dyn DynSession>, String>,
    ) -> Result<Self, CommandError> {
        let (index, chosen) = declaration.bound(bound)?;
        let count = interpret::command_count(&declaration.system, chosen);
        if count > MAX_COMMANDS {
            let message = format!("the bound `{}` has {count} commands, more than the {MAX_COMMANDS}", chosen.name);
            return Err(CommandError::usage(format!("{message} that a page can show: choose another with `--bound`")));
        }

        let first = interpret::first_worlds(&declaration.system, chosen);
        if first.len() as u128 > MAX_COMMANDS {
            let message = format!("the bound `{}` has {} first worlds, more than the", chosen.name, first.len());
            let limit = format!("{MAX_COMMANDS} that a page can show: choose another with `--bound`");
            return Err(CommandError::usage(format!("{message} {limit}")));
        }

        let input = SessionInput {
            system: Arc::clone(&declaration.system),
            commands: interpret::commands(&declaration.system, chosen).collect(),
            late: chosen.late.as_slice().into(),
            first: if chosen.start.is_empty() { [].into() } else { first.into() },
            bound: Some(index),
        };
        let exploration = start_session(&input).map_err(|fault| CommandError {
            message: format!("error: {fault}"),
            exit: selvedge_engine::verdict::Exit::Violated,
        })?;

        let bound = chosen.name.text.clone();
        let fingerprint = fingerprint(&declaration, &bound);
        let rules = rules_of(&declaration.system);
        Ok(Self { rules, bound, input, exploration, report: OnceLock::new(), fingerprint, declaration })
    }

    pub(super) fn system(&self) -> &System {
        &self.declaration.system
    }

    /// The link to the world at the end of a path.
    pub(super) fn link(&self, path: &[Action]) -> String {
        format!("/w/{}", self.path_name(path))
    }

    /// The link to the path as a file for `selvedge replay`.
    pub(super) fn saved_link(&self, path: &[Action]) -> String {
        format!("/saved/{}", self.path_name(path))
    }

    fn path_name(&self, path: &[Action]) -> String {
        let steps: Vec<String> = path.iter().map(|act| step_name(*act)).collect();
        format!("{}/{}", self.fingerprint, steps.join("."))
    }

    /// The path that a link names, given without `/w/`.
    pub(super) fn parse_path(&self, named: &str) -> Result<Vec<Action>, LinkError> {
        let (fingerprint, steps) = named.split_once('/').unwrap_or((named, ""));
        let is_fingerprint =
            fingerprint.len() == self.fingerprint.len() && fingerprint.bytes().all(|b| b.is_ascii_hexdigit());
        if !is_fingerprint {
            return Err(LinkError::NoPath("It does not begin with the fingerprint of a declaration.".to_owned()));
        }
        if fingerprint != self.fingerprint {
            return Err(LinkError::Stale(steps.to_owned()));
        }
        if steps.is_empty() {
            return Ok(Vec::new());
        }
        let path = steps.split('.').enumerate().map(|(index, step)| self.parse_step(index, step));
        let path = path.collect::<Result<Vec<Action>, LinkError>>()?;
        if path.len() > MAX_STEPS {
            return Err(LinkError::NoPath(format!("It has {} steps, more than the limit of {MAX_STEPS}.", path.len())));
        }
        Ok(path)
    }

    /// Parses the step at this index of a path, and checks that the bound has its command or first world.
    fn parse_step(&self, index: usize, step: &str) -> Result<Action, LinkError> {
        let invalid = |why: String| Err(LinkError::NoPath(format!("Its step {} is {why}.", index + 1)));
        let Some(act) = step_named(step) else {
            return invalid(format!("`{step}`, which is not the number of a command"));
        };

        let (what, count) = match act.way {
            Delivery::Start => ("first world", self.input.first.len()),
            _ => ("command", self.input.commands.len()),
        };
        if act.command as usize >= count {
            let last = count.saturating_sub(1);
            return invalid(format!("{what} {}, and this bound has {count} {what}s, from 0 to {last}", act.command));
        }
        Ok(act)
    }

    /// Executes a path and computes the possible next steps.
    pub(super) fn position(&self, path: Vec<Action>) -> Result<PathPosition, LinkError> {
        let (first, previews) = self.exploration.along(&path);
        // A step that fails ends the path and is shown. A step that is impossible has no preview, and spoils the link.
        let last_step_failed = previews.last().is_some_and(|preview| preview.answered.is_err());
        if previews.len() < path.len() && !last_step_failed {
            let why = match path[previews.len()].way {
                Delivery::Wait(_) | Delivery::Skewed(_) => "breaks what the bound assumes about time",
                _ => "delivers a command that is not in flight",
            };
            return Err(LinkError::NoPath(format!("Its step {} {why}.", previews.len() + 1)));
        }
        let mut before = first.rows.as_ref().ok();
        let mut steps = Vec::new();
        let mut now = self.system().clock_start;
        for preview in &previews {
            let Some(rows) = before else { break };
            steps.extend(self.describe_step(rows, preview, now));
            now = preview.act.time_after(now);
            before = preview.rows_after();
        }
        let mut position = PathPosition { first, previews, steps, offered: Vec::new(), path };
        if let Some(rows) = position.rows()
            && position.path.len() < MAX_STEPS
        {
            let offered = self.exploration.offered(&position.path).into_iter();
            position.offered = offered
                .filter_map(|preview| Some(OfferedStep { report: self.describe_step(rows, &preview, now)?, preview }))
                .collect();
        }
        Ok(position)
    }

    fn describe_step(&self, before: &Arc<World>, preview: &StepPreview, now: i64) -> Option<StepReport> {
        let path_step = PathStep { before: Arc::clone(before), act: preview.act, after: preview.rows_after().cloned() };
        describe_path_from(&self.declaration, &self.input.commands, &[path_step], now).pop()
    }

    /// Searches for the nearest world that satisfies a condition. The name of a state stands for "some row is in it".
    pub(super) fn search(
        &self,
        condition: &str,
    ) -> Result<selvedge_engine::interactive::SearchResult, Vec<selvedge_spec::Diagnostic>> {
        let text = &self.declaration.text;
        // A Rust file has the declaration in its `lifecycle!`; any other text is the declaration itself.
        let in_macro = source::lifecycles(text).ok().and_then(|mut found| found.pop());
        let tokens = in_macro.or_else(|| source::tokens(text).ok()).unwrap_or_default();

        let expanded = self.condition_for_state(condition);
        let condition = selvedge_spec::parse_search_condition(tokens, expanded.as_deref().unwrap_or(condition))?;
        Ok(self.exploration.nearest(&condition))
    }

    /// The condition that some row is in a state, if the text is the name of one.
    fn condition_for_state(&self, text: &str) -> Option<String> {
        let conditions = self.system().entities.iter().filter_map(|entity| {
            let state = entity.states.iter().find(|state| state.name.text.eq_ignore_ascii_case(text.trim()))?;
            Some(format!("(some row in r#{}: row in r#{})", entity.name, state.name))
        });
        conditions.reduce(|all, next| format!("{all} || {next}"))
    }
}

/// A short hash of everything that determines the numbering of commands: the tokens of the declaration, without spaces
/// and comments, and the bound.
fn fingerprint(declaration: &Declaration, bound: &str) -> String {
    let text =
        source::tokens(&declaration.text).map_or_else(|_| declaration.text.to_string(), |tokens| tokens.to_string());
    let words = text.split_whitespace().chain([bound]);
    let bytes = words.flat_map(|word| word.bytes().chain([b' ']));
    // FNV-1a is enough: nobody gains from two declarations with one fingerprint.
    let hash =
        bytes.fold(0xcbf2_9ce4_8422_2325_u64, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3));
    format!("{:012x}", hash >> 16)
}

/// A step as a link names it. The update of a view is written too, as `7p`, but `step_named` does not read it.
///
/// | name | step |
/// | --- | --- |
/// | `7` | executes command 7 |
/// | `7i` | issues it |
/// | `7l0` | delivers it from the first position among the commands in flight |
/// | `7k-3` | executes it with a clock that is 3 ms behind |
/// | `7s` | starts in first world 7 |
/// | `0w60000` | waits a minute |
fn step_name(act: Action) -> String {
    match act.way {
        Delivery::AtOnce => act.command.to_string(),
        Delivery::Issued => format!("{}i", act.command),
        Delivery::Projected => format!("{}p", act.command),
        Delivery::Start => format!("{}s", act.command),
        Delivery::Wait(time) => format!("0w{time}"),
        Delivery::Skewed(ahead) => format!("{}k{ahead}", act.command),
        Delivery::Late(position) => format!("{}l{position}", act.command),
    }
}

/// The step with this name. Only the spelling that [`step_name`] writes is valid.
fn step_named(name: &str) -> Option<Action> {
    let (number, kind) = name.split_at(name.find(['i', 'l', 's', 'w', 'k']).unwrap_or(name.len()));
    let way = match kind.split_at_checked(1) {
        None => Delivery::AtOnce,
        Some(("i", "")) => Delivery::Issued,
        Some(("s", "")) => Delivery::Start,
        Some(("l", position)) => Delivery::Late(position.parse().ok()?),
        Some(("w", time)) => Delivery::Wait(time.parse().ok()?),
        Some(("k", ahead)) => Delivery::Skewed(ahead.parse().ok()?),
        Some(_) => return None,
    };
    let act = Action { command: number.parse().ok()?, way };

    // This refuses other spellings of a step, such as `+7`, `07` and `7w5`.
    (step_name(act) == name).then_some(act)
}
