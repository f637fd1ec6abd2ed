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
    /// The results of all possible next steps; empty if the path ended early.
    pub(super) offered: Vec<(StepReport, StepPreview)>,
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

    /// The rows of the first world, and the steps from there. The choice of a first world is no step.
    pub(super) fn saved(&self, system: &System) -> (Vec<FirstRowReport>, &[StepReport]) {
        let is_chosen = self.path.first().is_some_and(|act| act.way == Delivery::Start);
        let first = if is_chosen { self.previews[0].rows_after() } else { self.first.rows.as_ref().ok() };
        let start = first.map_or_else(Vec::new, |rows| FirstRowReport::all(system, rows));
        (start, &self.steps[usize::from(is_chosen).min(self.steps.len())..])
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
        let (index, found) = declaration.bound(bound)?;
        let count = interpret::command_count(&declaration.system, found);
        if count > MAX_COMMANDS {
            let message = format!("the bound `{}` has {count} commands, more than the {MAX_COMMANDS}", found.name);
            return Err(CommandError::usage(format!("{message} that a page can show: choose another with `--bound`")));
        }

        let first = interpret::first_worlds(&declaration.system, found);
        if first.len() as u128 > MAX_COMMANDS {
            let message = format!("the bound `{}` has {} first worlds, more than the", found.name, first.len());
            let limit = format!("{MAX_COMMANDS} that a page can show: choose another with `--bound`");
            return Err(CommandError::usage(format!("{message} {limit}")));
        }

        let input = SessionInput {
            system: Arc::clone(&declaration.system),
            commands: interpret::commands(&declaration.system, found).collect(),
            late: found.late.as_slice().into(),
            first: if found.start.is_empty() { [].into() } else { first.into() },
            bound: Some(index),
        };
        let exploration = start_session(&input).map_err(|fault| CommandError {
            message: format!("error: {fault}"),
            exit: selvedge_engine::verdict::Exit::Violated,
        })?;

        let bound = found.name.text.clone();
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
    pub(super) fn path(&self, named: &str) -> Result<Vec<Action>, LinkError> {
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

    /// Parses a step: `7` executes command 7, `7i` issues it, `7l0` delivers it from the first position among the
    /// commands in flight, and `7s` starts in the first world with this number. `0w60000` waits a minute, and `7k-3`
    /// executes the command with a clock that is 3 ms behind.
    fn parse_step(&self, index: usize, step: &str) -> Result<Action, LinkError> {
        let invalid = |why: String| Err(LinkError::NoPath(format!("Its step {} is {why}.", index + 1)));
        let (number, way) = match step.split_once(['i', 'l', 's', 'w', 'k']) {
            None => (step, Some(Delivery::AtOnce)),
            Some((number, "")) if step.ends_with('s') => (number, Some(Delivery::Start)),
            Some((number, "")) => (number, Some(Delivery::Issued)),
            Some((_, time)) if step.contains('w') => ("0", time.parse().ok().map(Delivery::Wait)),
            Some((number, ahead)) if step.contains('k') => (number, ahead.parse().ok().map(Delivery::Skewed)),
            Some((number, position)) => (number, position.parse().ok().map(Delivery::Late)),
        };
        let (Ok(command), Some(way)) = (number.parse::<u32>(), way) else {
            return invalid(format!("`{step}`, which is not the number of a command"));
        };
        let act = Action { command, way };
        let is_start = way == Delivery::Start;
        let count = if is_start { self.input.first.len() } else { self.input.commands.len() };
        // The parsing above is lenient, and takes `7w` for `7i`. Only the spelling that `step_name` writes is valid.
        if step_name(act) != step {
            invalid(format!("`{step}`, which is not the number of a command"))
        } else if command as usize >= count {
            let what = if is_start { "first world" } else { "command" };
            invalid(format!(
                "{what} {command}, and this bound has {count} {what}s, from 0 to {}",
                count.saturating_sub(1)
            ))
        } else {
            Ok(act)
        }
    }

    /// Executes a path and computes the possible next steps.
    pub(super) fn position(&self, path: Vec<Action>) -> Result<PathPosition, LinkError> {
        let (first, previews) = self.exploration.along(&path);
        let breaks_off = previews.last().is_some_and(|preview| preview.answered.is_err());
        if previews.len() < path.len() && !breaks_off {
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
            position.offered =
                offered.filter_map(|preview| Some((self.describe_step(rows, &preview, now)?, preview))).collect();
        }
        Ok(position)
    }

    fn describe_step(&self, before: &Arc<World>, preview: &StepPreview, now: i64) -> Option<StepReport> {
        let path_step = PathStep { before: Arc::clone(before), act: preview.act, after: preview.rows_after().cloned() };
        describe_path_from(&self.declaration, &self.input.commands, &[path_step], now).pop()
    }

    /// Searches for the nearest world that satisfies a condition.
    pub(super) fn search(
        &self,
        condition: &str,
    ) -> Result<selvedge_engine::interactive::SearchResult, Vec<selvedge_spec::Diagnostic>> {
        let text = &self.declaration.text;
        // A Rust file has the declaration in its `lifecycle!`; any other text is the declaration itself.
        let lexed = source::tokens(text).map(|tokens| vec![tokens]);
        let declarations = match source::lifecycles(text) {
            Ok(found) if !found.is_empty() => Ok(found),
            _ => lexed,
        };
        let declaration = declarations.ok().and_then(|mut found| found.pop()).unwrap_or_default();
        let condition = selvedge_spec::parse_search_condition(
            declaration,
            self.in_state(condition).as_deref().unwrap_or(condition),
        )?;
        Ok(self.exploration.nearest(&condition))
    }

    /// The condition that some row is in a state, if the text is the name of one.
    fn in_state(&self, text: &str) -> Option<String> {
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

/// A step as a link names it.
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
