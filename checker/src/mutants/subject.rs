//! A mutant as the system under check: an interpreter that executes a changed declaration, or executes it with a fault.
//!
//! A step has three parts:
//!
//! 1. The environment, which has no fault, delivers messages and executes the commands of outside systems.
//! 2. The mutant's declaration executes the command.
//! 3. An [`InterpreterFault`], if the mutant has one, changes the result.

use super::bounds::SurveyBound;
use super::fault::{FaultMemory, FaultlessStep, InterpreterFault};
use super::{FaultKind, Mutant};
use selvedge_engine::__private::subject::{Fault, Observed, Opaque, Subject, ViewRows};
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, Input, Row, RowChange, StepResult, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, LoweredSystem, System};
use std::borrow::Cow;
use std::fmt::Debug;
use std::sync::Arc;

/// The steps in which a mutant may differ from the system, if its fault remembers nothing of earlier steps.
pub(super) enum Suspects<'a> {
    /// Any step, but its result depends only on the data that the command reads in this declaration, the mutant's own.
    AnyCommandOf(&'a System),
    /// The steps of this command, which may depend on any row.
    Command(CommandId),
}

/// A world of a mutant. It includes the fault's memory, so a search tells apart equal rows with different memories.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MutantWorld {
    pub(super) rows: World,
    memory: FaultMemory,
}

impl MutantWorld {
    /// The world with these rows, in which the fault remembers nothing.
    pub(super) fn new(rows: World) -> Self {
        Self { rows, memory: FaultMemory::Nothing }
    }
}

/// The result of the part of a step that lies outside the service.
enum EnvironmentStep {
    /// The service has no part in the step.
    Finished(Reply),
    /// The mutated service has yet to execute the command.
    ServiceFollows,
}

/// A mutant that executes the commands of a bound.
#[derive(Debug)]
pub(crate) struct MutatedSystem {
    /// The declaration with the mutant's change. It executes the commands of the service.
    pub(super) system: Arc<LoweredSystem>,
    /// The unchanged declaration with its messages. It delivers them, and executes the commands of other systems.
    unchanged: Arc<LoweredSystem>,
    commands: Arc<[(CommandId, Input)]>,
    fault: Option<InterpreterFault>,
}

/// The same declaration, in which any client can send the commands with `from`.
pub(super) fn without_message_rows(system: &Arc<LoweredSystem>) -> Arc<LoweredSystem> {
    if system.has_hidden_entities() {
        Arc::new(LoweredSystem::without_messages(system.as_declared().clone()))
    } else {
        Arc::clone(system)
    }
}

impl MutatedSystem {
    /// The unchanged system, which is called *sound* because it has no fault.
    pub(super) fn sound(within: &SurveyBound) -> Self {
        Self::for_commands(&within.system, Arc::clone(&within.commands))
    }

    /// The unchanged system, for commands that no bound lists.
    pub(super) fn for_commands(unchanged: &Arc<LoweredSystem>, commands: Arc<[(CommandId, Input)]>) -> Self {
        Self { system: without_message_rows(unchanged), unchanged: Arc::clone(unchanged), commands, fault: None }
    }

    /// The system with the mutant's fault.
    pub(super) fn new(within: &SurveyBound, mutant: &Mutant) -> Self {
        Self::sound(within).with_fault_of(mutant)
    }

    /// The same system for other commands.
    fn with_commands(&self, commands: &[(CommandId, Input)]) -> Self {
        Self {
            system: Arc::clone(&self.system),
            unchanged: Arc::clone(&self.unchanged),
            commands: commands.into(),
            ..*self
        }
    }

    pub(super) fn with_fault_of(self, mutant: &Mutant) -> Self {
        match &mutant.seed {
            FaultKind::Interpreter(fault) => Self { fault: Some(*fault), ..self },
            FaultKind::Declaration(change) => {
                let mut changed = LoweredSystem::clone(&self.system);
                change(&mut changed);
                Self { system: Arc::new(changed), ..self }
            }
        }
    }

    /// Returns the steps in which the mutant may differ; `None` if its fault remembers something of earlier steps.
    pub(super) fn suspects(&self) -> Option<Suspects<'_>> {
        use InterpreterFault::{
            AnswerForAnother, DeletionRemembered, EventRepeated, IdentitySkipped, OthersWritten, RejectionDeletes,
            StateKept, ViewKeepsDeleted, ViewLate,
        };
        match self.fault {
            // These two faults read only the addressed row and the outcome.
            None | Some(StateKept(_) | RejectionDeletes(_)) => Some(Suspects::AnyCommandOf(&self.system)),
            Some(OthersWritten((command, _)) | IdentitySkipped(command) | AnswerForAnother(command)) => {
                Some(Suspects::Command(command))
            }
            Some(EventRepeated(_) | ViewLate(_) | ViewKeepsDeleted(_) | DeletionRemembered(_)) => None,
        }
    }

    /// Lists the commands whose declaration the mutant has changed.
    pub(super) fn changed_commands(&self) -> Vec<CommandId> {
        let commands = (0..self.system.commands.len()).map(CommandId);
        commands.filter(|id| !are_alike(self.system.command(*id), self.unchanged.as_declared().command(*id))).collect()
    }

    /// Returns a function that creates this system for the commands of a run.
    pub(super) fn for_runs(&self) -> impl Fn(&Arc<LoweredSystem>, &[(CommandId, Input)]) -> Result<Opaque, String> {
        |_, commands| Ok(Opaque::new(self.with_commands(commands)))
    }

    /// Returns true if both declare the same views.
    pub(super) fn has_views_of(&self, other: &Self) -> bool {
        are_alike(&self.system.views, &other.system.views)
    }

    fn interpreted(&self, rows: &World, command: CommandId, input: &Input, now: i64) -> Result<StepResult, Fault> {
        interpret::step_at(&self.system, rows, command, input, now).map_err(|error| Fault::NoAnswer(error.to_string()))
    }

    /// The same input with the identity of the first row that `chosen` accepts; unchanged if there is none.
    fn redirected(&self, rows: &World, command: CommandId, input: &Input, chosen: impl Fn(&Row) -> bool) -> Input {
        let command = self.system.command(command);
        let mut input = input.clone();
        if let Some(row) = rows.rows(command.entity).find(|row| chosen(row)) {
            input.0[command.key_input] = Some(row.key.clone());
        }
        input
    }

    /// Computes the step and its reply. A fault that confuses identities takes one of them from another row.
    fn step_and_reply(
        &self,
        rows: &World,
        command: CommandId,
        input: &Input,
        now: i64,
    ) -> Result<(StepResult, Reply), Fault> {
        let executed_input = match self.fault {
            Some(InterpreterFault::IdentitySkipped(id)) if id == command => {
                self.redirected(rows, command, input, |_| true)
            }
            _ => input.clone(),
        };
        let step = self.interpreted(rows, command, &executed_input, now)?;
        let reply = match self.fault {
            Some(InterpreterFault::AnswerForAnother(id)) if id == command => {
                let other = self.redirected(rows, command, input, |row| row.key != step.key);
                Reply::from_step(command, &self.interpreted(rows, command, &other, now)?)
            }
            _ => Reply::from_step(command, &step),
        };
        Ok((step, reply))
    }

    /// Executes the part of a step that has no fault: the commands of outside systems, and the hidden rows that hold
    /// messages. It writes their changes to `rows`.
    fn step_environment(
        &self,
        rows: &mut World,
        id: CommandId,
        input: &Input,
        now: i64,
    ) -> Result<EnvironmentStep, Fault> {
        let command = self.unchanged.command(id);
        let is_outside = self.unchanged.is_outside(command.entity);
        let has_hidden_rows = self.unchanged.has_hidden_entities();
        if !has_hidden_rows && !is_outside {
            return Ok(EnvironmentStep::ServiceFollows);
        }

        let step = interpret::step_at(&self.unchanged, rows, id, input, now);
        let mut step = step.map_err(|error| Fault::NoAnswer(error.to_string()))?;
        // `lacks_message` marks a step that stands for no real command, as when no message waits for it.
        if is_outside || command.lacks_message(step.outcome) {
            interpret::apply(rows, &step);
            return Ok(EnvironmentStep::Finished(Reply::from_step(id, &step)));
        }

        // Only the changes of hidden rows are kept. Those of the service's rows are the mutant's to make.
        step.change = RowChange::Unchanged;
        step.others.retain(|other| self.unchanged.is_hidden(other.entity));
        interpret::apply(rows, &step);
        Ok(EnvironmentStep::ServiceFollows)
    }

    /// The rows of the view with this index.
    fn view_rows(&self, world: &MutantWorld, index: usize, now: i64) -> Result<ViewRows, Fault> {
        let seen = match self.fault {
            Some(fault) => fault.rows_seen_by_view(index, &world.memory, &world.rows, &self.unchanged),
            None => Cow::Borrowed(&world.rows),
        };

        let shown = interpret::view_rows_at(&self.system, &self.system.views[index], &seen, now);
        let mut shown = shown.map_err(|error| Fault::Wire(error.to_string()))?;
        shown.sort();
        Ok(shown)
    }
}

/// Compares two parts of declarations, which do not implement `PartialEq`.
fn are_alike<T: Debug>(one: &T, other: &T) -> bool {
    format!("{one:?}") == format!("{other:?}")
}

impl Subject for MutatedSystem {
    type World = MutantWorld;

    fn first(&self) -> MutantWorld {
        MutantWorld::new(World::empty(&self.unchanged))
    }

    fn restore(&self, rows: &World) -> Option<MutantWorld> {
        Some(MutantWorld::new(rows.clone()))
    }

    fn step(&self, world: &MutantWorld, command: usize) -> Result<(MutantWorld, Reply), Fault> {
        self.step_at(world, command, CLOCK_START)
    }

    fn step_at(&self, world: &MutantWorld, index: usize, now: i64) -> Result<(MutantWorld, Reply), Fault> {
        let (command, input) = &self.commands[index];
        let mut rows = world.rows.clone();
        if let EnvironmentStep::Finished(reply) = self.step_environment(&mut rows, *command, input, now)? {
            return Ok((MutantWorld { rows, memory: world.memory.clone() }, reply));
        }

        // The mutant reads the rows before the step, `world.rows`, and adds its changes to those of the environment in
        // `rows`. If the step delivers a message, the input is that of the stored message.
        let input = interpret::declared_input(self.unchanged.command(*command), &world.rows, input);
        let (step, mut reply) = self.step_and_reply(&world.rows, *command, &input, now)?;
        interpret::apply(&mut rows, &step);

        let Some(fault) = self.fault else { return Ok((MutantWorld::new(rows), reply)) };
        let executed =
            FaultlessStep { command: *command, result: &step, rows_before: &world.rows, memory_before: &world.memory };
        fault.corrupt_rows(&executed, &mut rows);
        let memory = fault.memory_after(&executed, &reply, &self.unchanged);
        // Only the fault `EventRepeated` remembers an event. It puts that into the next reply which has none.
        if reply.event.is_none() {
            reply.event = world.memory.event_to_repeat().cloned();
        }
        Ok((MutantWorld { rows, memory }, reply))
    }

    fn observe(&self, world: &MutantWorld) -> Result<Observed, Fault> {
        self.observe_at(world, CLOCK_START)
    }

    fn observe_at(&self, world: &MutantWorld, now: i64) -> Result<Observed, Fault> {
        let views =
            (0..self.system.views.len()).map(|index| self.view_rows(world, index, now)).collect::<Result<_, _>>()?;
        Ok(Observed { rows: world.rows.clone(), views })
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::MutantInBound
    }
}
