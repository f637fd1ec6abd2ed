//! A mutant as the system under check: an interpreter that executes a changed declaration, or executes it with a fault.
//!
//! A step is interpreted as usual. Then the fault may change its rows or its reply, and update a memory of its own. For
//! example, `event-repeated` on `Pay.paid` remembers the event of that outcome, and adds it to the next reply that has
//! none. The memory is a part of the world, so a search tells apart equal rows with different memories.

use super::bounds::SurveyBound;
use super::{FaultKind, Mutant};
use selvedge_engine::subject::{Fault, Observed, Opaque, Subject, ViewRows};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, Input, Row, RowChange, StepResult, Value, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, EventId, OutcomeId, System};
use std::sync::Arc;

/// A fault in the execution of a declaration.
#[derive(Clone, Copy, Debug)]
pub(crate) enum InterpreterFault {
    /// The outcome does not change the state.
    StateKept((CommandId, OutcomeId)),
    /// The rejection deletes the row.
    RejectionDeletes((CommandId, OutcomeId)),
    /// The outcome's event is emitted again with the next reply that has no event.
    EventRepeated((CommandId, OutcomeId)),
    /// The change of the addressed row is also made to every other row of the entity.
    OthersWritten((CommandId, OutcomeId)),
    /// The command changes the first row instead of the addressed one.
    IdentitySkipped(CommandId),
    /// The command changes the addressed row and returns the reply for another row.
    AnswerForAnother(CommandId),
    /// The view with this index shows the rows before the last command.
    ViewLate(usize),
    /// The view with this index still shows deleted rows.
    ViewKeepsDeleted(usize),
    /// A created row keeps the fields of the deleted row of the same identity.
    DeletionRemembered(EntityId),
}

impl InterpreterFault {
    /// Returns true if a command affects rows of other identities.
    pub(super) fn crosses_rows(self) -> bool {
        matches!(self, Self::OthersWritten(_) | Self::IdentitySkipped(_) | Self::AnswerForAnother(_))
    }
}

/// The steps in which a mutant without a state of its own may differ from the system.
pub(super) enum Suspects<'a> {
    /// Any step, but its result depends only on the data that the command reads in this declaration, the mutant's own.
    Declared(&'a System),
    /// The steps of this command, which may depend on any row.
    Command(CommandId),
}

/// An event with its payload.
type RepeatedEvent = (EventId, Vec<Option<Value>>);

/// A world of a mutant: its rows, and the state that only the fault has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MutantWorld {
    pub(super) rows: World,
    memory: FaultMemory,
}

/// The state of a fault between commands.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum FaultMemory {
    Nothing,
    /// The rows as they were before the last command.
    Before(World),
    /// The last deleted row of each identity.
    Deleted(World),
    /// The event to emit again.
    Event(RepeatedEvent),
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
    pub(super) system: Arc<System>,
    /// The unchanged declaration with its messages. It delivers them, and executes the commands of other systems.
    whole: Arc<System>,
    commands: Arc<[(CommandId, Input)]>,
    fault: Option<InterpreterFault>,
}

impl MutatedSystem {
    /// The unchanged system, which is called *sound* because it has no fault.
    pub(super) fn sound(within: &SurveyBound) -> Self {
        Self::for_commands(&within.system, Arc::clone(&within.commands))
    }

    /// The unchanged system, for commands that no bound lists.
    pub(super) fn for_commands(whole: &Arc<System>, commands: Arc<[(CommandId, Input)]>) -> Self {
        let system = Arc::clone(whole.declared.as_ref().unwrap_or(whole));
        Self { system, whole: Arc::clone(whole), commands, fault: None }
    }

    /// The system with the mutant's fault.
    pub(super) fn new(within: &SurveyBound, mutant: &Mutant) -> Self {
        Self::sound(within).with_fault_of(mutant)
    }

    /// The same system for other commands.
    fn with_commands(&self, commands: &[(CommandId, Input)]) -> Self {
        Self { system: Arc::clone(&self.system), whole: Arc::clone(&self.whole), commands: commands.into(), ..*self }
    }

    pub(super) fn with_fault_of(self, mutant: &Mutant) -> Self {
        match &mutant.seed {
            FaultKind::Interpreter(fault) => Self { fault: Some(*fault), ..self },
            FaultKind::Declaration(change) => {
                let mut changed = System::clone(&self.system);
                change(&mut changed);
                Self { system: Arc::new(changed), ..self }
            }
        }
    }

    /// Returns the steps in which the mutant may differ; `None` if its fault has a state.
    pub(super) fn suspects(&self) -> Option<Suspects<'_>> {
        use InterpreterFault::{
            AnswerForAnother, DeletionRemembered, EventRepeated, IdentitySkipped, OthersWritten, RejectionDeletes,
            StateKept, ViewKeepsDeleted, ViewLate,
        };
        match self.fault {
            // These two faults read only the addressed row and the outcome.
            None | Some(StateKept(_) | RejectionDeletes(_)) => Some(Suspects::Declared(&self.system)),
            Some(OthersWritten((command, _)) | IdentitySkipped(command) | AnswerForAnother(command)) => {
                Some(Suspects::Command(command))
            }
            Some(EventRepeated(_) | ViewLate(_) | ViewKeepsDeleted(_) | DeletionRemembered(_)) => None,
        }
    }

    /// Lists the commands whose declaration the mutant has changed.
    pub(super) fn changed_commands(&self) -> Vec<CommandId> {
        let text = |system: &System, id| format!("{:?}", system.command(id));
        let commands = (0..self.system.commands.len()).map(CommandId);
        commands.filter(|id| text(&self.system, *id) != text(self.whole.as_declared(), *id)).collect()
    }

    /// Returns a function that creates this system for the commands of a run.
    pub(super) fn for_runs(&self) -> impl Fn(&Arc<System>, &[(CommandId, Input)]) -> Result<Opaque, String> {
        |_, commands| Ok(Opaque::new(self.with_commands(commands)))
    }

    /// Returns true if both declare the same views.
    pub(super) fn has_views_of(&self, other: &Self) -> bool {
        format!("{:?}", self.system.views) == format!("{:?}", other.system.views)
    }

    /// Returns the world with these rows, in which the fault remembers nothing.
    pub(super) fn world(rows: World) -> MutantWorld {
        MutantWorld { rows, memory: FaultMemory::Nothing }
    }

    /// Returns true if the fault has to remember this deleted row. Forgetting the others spares many pairs of worlds.
    fn must_remember(&self, entity: EntityId, row: &Row) -> bool {
        // The other fault that remembers rows is `ViewKeepsDeleted`. It keeps them all.
        let Some(InterpreterFault::DeletionRemembered(remembered)) = self.fault else { return true };
        // An old value shows only in a field that the created row leaves absent, and such a field is optional.
        let mut fields = self.system.entity(entity).fields.iter().zip(&row.fields);
        remembered == entity && fields.any(|(field, value)| field.optional && value.is_some())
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
        let command = self.whole.command(id);
        let is_outside = self.whole.is_outside(command.entity);
        // A system that has got rows for its messages keeps the written declaration in `declared`.
        let has_hidden_rows = self.whole.declared.is_some();
        if !has_hidden_rows && !is_outside {
            return Ok(EnvironmentStep::ServiceFollows);
        }

        let step = interpret::step_at(&self.whole, rows, id, input, now);
        let mut step = step.map_err(|error| Fault::NoAnswer(error.to_string()))?;
        // `lacks_message` marks a step that stands for no real command, as when no message waits for it.
        if is_outside || command.lacks_message(step.outcome) {
            interpret::apply(rows, &step);
            return Ok(EnvironmentStep::Finished(Reply::from_step(id, &step)));
        }

        // Only the changes of hidden rows are kept. Those of the service's rows are the mutant's to make.
        step.change = RowChange::Unchanged;
        step.others.retain(|other| self.whole.is_hidden(other.entity));
        interpret::apply(rows, &step);
        Ok(EnvironmentStep::ServiceFollows)
    }

    /// Applies the fault to the rows after a step.
    fn apply_fault(&self, previous: &MutantWorld, command: CommandId, step: &StepResult, rows: &mut World) {
        let is_here = |at: (CommandId, OutcomeId)| at == (command, step.outcome);
        let before = previous.rows.row(step.entity, &step.key);
        let after = rows.row(step.entity, &step.key).cloned();

        match self.fault {
            Some(InterpreterFault::StateKept(at)) if is_here(at) => {
                if let (Some(before), Some(after)) = (before, after) {
                    rows.put(step.entity, Row { state: before.state, ..after });
                }
            }
            Some(InterpreterFault::RejectionDeletes(at)) if is_here(at) => rows.remove(step.entity, &step.key),
            Some(InterpreterFault::OthersWritten(at)) if is_here(at) => {
                let keys: Vec<Value> = rows.rows(step.entity).map(|row| row.key.clone()).collect();
                for key in keys {
                    match &after {
                        Some(row) => rows.put(step.entity, Row { key, ..row.clone() }),
                        None => rows.remove(step.entity, &key),
                    }
                }
            }
            Some(InterpreterFault::DeletionRemembered(entity)) if entity == step.entity => {
                if let (FaultMemory::Deleted(deleted), RowChange::Created(row)) = (&previous.memory, &step.change)
                    && let Some(old) = deleted.row(entity, &step.key)
                {
                    let fields = row.fields.iter().zip(&old.fields).map(|(new, old)| new.clone().or(old.clone()));
                    rows.put(entity, Row { fields: fields.collect(), ..row.clone() });
                }
            }
            _ => {}
        }
    }

    /// Returns the memory of the fault after a step. `EventRepeated` gives its event up by moving it into `reply`.
    fn advance_memory(&self, previous: &MutantWorld, step: &StepResult, reply: &mut Reply) -> FaultMemory {
        match self.fault {
            Some(InterpreterFault::ViewLate(_)) => FaultMemory::Before(previous.rows.clone()),
            Some(InterpreterFault::ViewKeepsDeleted(_) | InterpreterFault::DeletionRemembered(_)) => {
                let mut deleted = match &previous.memory {
                    FaultMemory::Deleted(deleted) => deleted.clone(),
                    _ => World::empty(&self.whole),
                };
                match (&step.change, previous.rows.row(step.entity, &step.key)) {
                    (RowChange::Deleted, Some(row)) if self.must_remember(step.entity, row) => {
                        deleted.put(step.entity, row.clone());
                    }
                    (RowChange::Created(_) | RowChange::Deleted, _) => deleted.remove(step.entity, &step.key),
                    _ => {}
                }
                FaultMemory::Deleted(deleted)
            }
            Some(InterpreterFault::EventRepeated(at)) => match (&reply.event, &previous.memory) {
                (Some(event), _) if at == (reply.command, reply.outcome) => FaultMemory::Event(event.clone()),
                (None, FaultMemory::Event(event)) => {
                    reply.event = Some(event.clone());
                    FaultMemory::Nothing
                }
                (_, memory) => memory.clone(),
            },
            _ => FaultMemory::Nothing,
        }
    }

    /// The rows of the view with this index.
    fn view_rows(&self, world: &MutantWorld, index: usize, now: i64) -> Result<ViewRows, Fault> {
        let with_deleted;
        let rows = match (self.fault, &world.memory) {
            (Some(InterpreterFault::ViewLate(late)), FaultMemory::Before(before)) if late == index => before,
            (Some(InterpreterFault::ViewKeepsDeleted(keeping)), FaultMemory::Deleted(deleted)) if keeping == index => {
                with_deleted = World::merge(&self.whole, [deleted, &world.rows]);
                &with_deleted
            }
            _ => &world.rows,
        };
        let shown = interpret::view_rows_at(&self.system, &self.system.views[index], rows, now);
        let mut shown = shown.map_err(|error| Fault::Wire(error.to_string()))?;
        shown.sort();
        Ok(shown)
    }
}

impl Subject for MutatedSystem {
    type World = MutantWorld;

    fn first(&self) -> MutantWorld {
        Self::world(World::empty(&self.whole))
    }

    fn restore(&self, rows: &World) -> Option<MutantWorld> {
        Some(Self::world(rows.clone()))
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

        let input = interpret::declared_input(self.whole.command(*command), &world.rows, input);
        let (step, mut reply) = self.step_and_reply(&world.rows, *command, &input, now)?;
        interpret::apply(&mut rows, &step);
        self.apply_fault(world, *command, &step, &mut rows);
        let memory = self.advance_memory(world, &step, &mut reply);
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

    fn describe(&self) -> &'static str {
        "an interpreted mutant"
    }
}
