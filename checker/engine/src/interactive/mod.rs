//! Interactive exploration: the caller chooses the steps, and every rule is evaluated at each world and step.
//!
//! The same [`Lockstep`] evaluates steps here and in an exhaustive search.
//!
//! A session has no current world. Each call gets a *path*, the steps from the initial world, and executes it anew. If
//! there are several first worlds, the first step of a path chooses one: its delivery is [`Delivery::Start`], and its
//! `command` is the index of that world.

mod rule_status;
mod search;
mod time;

pub use crate::search::related_rows::SearchResult;
use crate::subject::Interpreted;
use rule_status::RuleScope;
pub use rule_status::RuleStatus;

use crate::search::Goal;
use crate::state_graph::{Action, ActionExt, Delivery, InFlightCommand, SystemState, world_id};
use crate::step::Lockstep;
use crate::subject::{Fault, Opaque, Subject};
use crate::support::Instant;
use crate::task::Task;
use rule_status::rule_statuses;
use search::ReachableWorlds;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CommandId, Expr, LoweredSystem};
use std::sync::{Arc, OnceLock};

/// The input of a session: a declaration, its commands, and the number of commands that may be in flight.
#[derive(Clone, Debug)]
pub struct SessionInput {
    /// The declaration.
    pub system: Arc<LoweredSystem>,
    /// The commands, which steps name by their index.
    pub commands: Arc<[(CommandId, Input)]>,
    /// The greatest number of commands in flight for one row, by entity.
    pub late: Arc<[usize]>,
    /// The rows of each world in which a path can start. Without any, it starts without rows.
    pub first: Arc<[World]>,
    /// The index of the bound whose `delay` and `skew` limit the steps. With `None`, nothing limits them.
    pub bound: Option<usize>,
}

/// Starts a session with the declaration alone.
#[must_use]
pub fn start_interpreted_session(input: &SessionInput) -> Box<dyn DynSession> {
    let subject = Interpreted::new(Arc::clone(&input.system), Arc::clone(&input.commands));
    Box::new(Session::new(input, subject))
}

/// A world as a session shows it.
#[derive(Clone, Debug)]
pub struct StateView {
    /// Its rows, or the reason why they cannot be read.
    pub rows: Result<Arc<World>, String>,
    /// The commands in flight.
    pub in_flight: Vec<InFlightCommand>,
    /// The true time, in milliseconds since 1970.
    pub now: i64,
    /// The status of each rule in this world, in the order of [`rules_of`](crate::rules::rules_of).
    pub statuses: Vec<RuleStatus>,
}

/// The result of a step, which a session computes without committing to it.
#[derive(Clone, Debug)]
pub struct StepPreview {
    /// The step.
    pub action: Action,
    /// The reply, unless the command is only issued, and the world after the step; or the reason why there is none.
    pub answered: Result<(Option<Reply>, StateView), String>,
    /// The status of each rule on this step, in the order of [`rules_of`](crate::rules::rules_of).
    pub statuses: Vec<RuleStatus>,
}

impl StepPreview {
    /// The world after the step, if there is one.
    #[must_use]
    pub fn after(&self) -> Option<&StateView> {
        self.answered.as_ref().ok().map(|(_, view_state)| view_state)
    }

    /// The rows after the step, if they can be read.
    #[must_use]
    pub fn rows_after(&self) -> Option<&Arc<World>> {
        self.after()?.rows.as_ref().ok()
    }
}

/// A session over any subject, whatever the type of its worlds.
pub trait DynSession: Send + Sync {
    /// The initial world, and the result of each step of the path. A step that is impossible at its position, or that
    /// yields no world, ends the path, so there can be fewer results than steps.
    fn along(&self, path: &[Action]) -> (StateView, Vec<StepPreview>);

    /// The results of all possible steps at the end of the path; empty if the path ends early.
    fn offered(&self, path: &[Action]) -> Vec<StepPreview>;

    /// The step that delivers this command at the end of the path, if the command is in flight there.
    fn landing(&self, path: &[Action], command: u32) -> Option<Action>;

    /// The nearest world that satisfies the condition.
    fn nearest(&self, condition: &Expr) -> SearchResult;

    /// The shortest path that reaches the declared rule with this index, such as a hazard. `None` if the session cannot
    /// search for rules.
    fn nearest_example(&self, _rule: usize) -> Option<SearchResult> {
        None
    }

    /// The subject's name in reports.
    fn describe(&self) -> &'static str;
}

/// A step that a session has executed.
struct ExecutedStep {
    /// The world after it, if there is one.
    after: Option<SystemState>,
    preview: StepPreview,
}

/// A path that a session has executed as far as possible.
struct FollowedPath {
    /// The world at its end; `None` if it ends early.
    end: Option<SystemState>,
    previews: Vec<StepPreview>,
}

/// A session over one subject.
#[derive(Debug)]
pub struct Session {
    task: Task,
    /// The indices of all commands.
    all_commands: Vec<usize>,
    /// The worlds that a walk has listed, for each size in [`search::STAGES`]. Later searches reuse them.
    walks: [OnceLock<ReachableWorlds>; search::STAGES.len()],
}

impl Session {
    /// Starts a session.
    ///
    /// # Panics
    /// If the subject cannot load the first rows; [`Session::start`] returns that as an error.
    #[must_use]
    pub fn new(input: &SessionInput, subject: impl Subject) -> Self {
        Self::start(input, subject).unwrap_or_else(|fault| panic!("{fault}"))
    }

    /// Starts a session at the initial world. If there are several, it starts without rows, and the first step chooses
    /// one of them.
    ///
    /// # Errors
    /// If the subject cannot load the first rows.
    pub fn start(input: &SessionInput, subject: impl Subject) -> Result<Self, String> {
        let SessionInput { system, commands, late, first, bound } = input.clone();
        let subject = Opaque::new(subject);
        let first = subject.start_all(&first)?;
        let all_commands = (0..commands.len()).collect();
        // An index past the last bound stands for none.
        let bound = bound.unwrap_or(system.bounds.len());

        let task = Task {
            system,
            commands,
            subject,
            first,
            limits: search::LIMITS,
            bound,
            late,
            // Symmetry reduction is not requested, and a large search may not choose it by itself either.
            symmetry: false,
            no_symmetry: true,
            threads: 1,
            started: Instant::now(),
            watch: Arc::default(),
        };
        Ok(Self { task, all_commands, walks: Default::default() })
    }

    /// The only first world, or one without rows if the first step chooses among several.
    fn initial(&self) -> SystemState {
        match &*self.task.first {
            [first] => SystemState::first(first.clone(), &self.task.system),
            _ => SystemState::first(self.task.subject.first(), &self.task.system),
        }
    }

    /// True if the next step has to choose a first world, because the path is empty and there are several.
    fn must_choose_first_world(&self, steps_taken: usize) -> bool {
        steps_taken == 0 && self.task.first.len() > 1
    }

    /// The view of the initial world. No rule applies to it before a first world is chosen.
    fn view_initial(&self) -> StateView {
        let view = self.view_state(&self.initial());
        if !self.must_choose_first_world(0) {
            return view;
        }
        StateView { statuses: self.unevaluated_statuses(RuleScope::World), ..view }
    }

    /// The status of each rule where nothing is evaluated: [`RuleStatus::NotExercised`] for the rules of this scope,
    /// and [`RuleStatus::Elsewhere`] for the others.
    fn unevaluated_statuses(&self, scope: RuleScope) -> Vec<RuleStatus> {
        self.statuses_from(&Lockstep::new(&self.task), scope)
    }

    /// The status of each rule, from the world or the step that `lockstep` has evaluated.
    fn statuses_from(&self, lockstep: &Lockstep, scope: RuleScope) -> Vec<RuleStatus> {
        let (graph, _stop) = lockstep.finish();
        rule_statuses(&self.task.system, &graph, scope)
    }

    /// Executes the step that chooses a first world. No rule applies to that step.
    fn choose_first_world(&self, action: Action) -> ExecutedStep {
        let statuses = self.unevaluated_statuses(RuleScope::Step);
        let first = self.task.first_states().nth(action.command as usize);
        let answered = match &first {
            Some(world) => Ok((None, self.view_state(world))),
            None => Err("there is no such first world".to_owned()),
        };
        ExecutedStep { after: first, preview: StepPreview { action, answered, statuses } }
    }

    fn view_state(&self, world: &SystemState) -> StateView {
        let lockstep = Lockstep::new(&self.task);
        lockstep.start_at(world);
        let rows = self.task.subject.observe_at(&world.store, world.now());
        let rows = rows.map(|observed| Arc::new(observed.rows)).map_err(fault_text);
        let statuses = self.statuses_from(&lockstep, RuleScope::World);
        StateView { rows, in_flight: world.in_flight.clone(), now: world.now(), statuses }
    }

    fn execute(&self, world: &SystemState, action: Action) -> ExecutedStep {
        if action.way == Delivery::Start {
            return self.choose_first_world(action);
        }

        let lockstep = Lockstep::new(&self.task);
        lockstep.start_at(world);
        let after = lockstep.step(world, action);
        let statuses = self.statuses_from(&lockstep, RuleScope::Step);

        // `Lockstep` does not return the reply, so the subject executes the command once more.
        let reply = match action.way {
            Delivery::Issued | Delivery::Projected | Delivery::Start | Delivery::Wait(_) => Ok(None),
            Delivery::AtOnce | Delivery::Late(_) | Delivery::Skewed(_) => self
                .task
                .subject
                .step_at(&world.store, action.command as usize, action.reading(world.now()))
                .map(|(_, reply)| Some(reply))
                .map_err(fault_text),
        };

        let answered = match (reply, &after) {
            (Ok(reply), Some(after)) => Ok((reply, self.view_state(after))),
            (Ok(_), None) => Err("the rows before the step cannot be read".to_owned()),
            (Err(fault), _) => Err(fault),
        };
        ExecutedStep { after, preview: StepPreview { action, answered, statuses } }
    }

    /// The steps that are possible in the world after `steps_taken` steps, except the *timed* ones: waits, and commands
    /// that read a skewed clock. Those can have many durations, so `is_timed_step` tests one, and `timed_steps` offers
    /// a selection.
    fn possible_steps(&self, world: &SystemState, steps_taken: usize) -> Vec<Action> {
        if self.must_choose_first_world(steps_taken) {
            return (0..world_id(self.task.first.len())).map(Action::start_in).collect();
        }
        Lockstep::new(&self.task).actions(world, &self.all_commands)
    }

    fn follow(&self, path: &[Action]) -> FollowedPath {
        let mut world = self.initial();
        let mut previews = Vec::new();
        for (steps_taken, action) in path.iter().enumerate() {
            let is_possible = self.possible_steps(&world, steps_taken).contains(action)
                || self.is_timed_step(&world, steps_taken, *action);
            if !is_possible {
                return FollowedPath { end: None, previews };
            }

            let ExecutedStep { after, preview } = self.execute(&world, *action);
            previews.push(preview);
            let Some(after) = after else { return FollowedPath { end: None, previews } };
            world = after;
        }
        FollowedPath { end: Some(world), previews }
    }
}

impl DynSession for Session {
    fn along(&self, path: &[Action]) -> (StateView, Vec<StepPreview>) {
        (self.view_initial(), self.follow(path).previews)
    }

    fn offered(&self, path: &[Action]) -> Vec<StepPreview> {
        let Some(world) = self.follow(path).end else { return Vec::new() };
        let steps = self.possible_steps(&world, path.len()).into_iter().chain(self.timed_steps(&world, path.len()));
        steps.map(|action| self.execute(&world, action).preview).collect()
    }

    fn landing(&self, path: &[Action], command: u32) -> Option<Action> {
        let world = self.follow(path).end?;
        self.possible_steps(&world, path.len())
            .into_iter()
            .find(|action| action.command == command && matches!(action.way, Delivery::Late(_)))
    }

    fn nearest(&self, condition: &Expr) -> SearchResult {
        if self.task.system.uses_time() {
            return self.nearest_in_time(selvedge_spec::ir::RuleBody::World(condition.clone()));
        }
        self.search(Goal::World(condition))
    }

    fn nearest_example(&self, rule: usize) -> Option<SearchResult> {
        let declared = self.task.system.rules.get(rule)?;
        if self.task.system.uses_time() {
            return Some(self.nearest_in_time(declared.body.clone()));
        }
        Some(self.search(Goal::Rule(rule)))
    }

    fn describe(&self) -> &'static str {
        self.task.subject.kind().words()
    }
}

fn fault_text(fault: Fault) -> String {
    match fault {
        Fault::NoAnswer(words) | Fault::Wire(words) | Fault::Pages(_, words) => words,
    }
}
