//! A standalone machine as the system under check.
//!
//! Such code has no store and no wire format, and does not name its outcomes. So the interpreter takes each step, and a [`ProbedCode`]
//! that is compiled with the code repeats it there, and compares all that a program can see.

pub(crate) mod values;

use crate::rules::facts::contradiction;
use crate::subject::{Fault, Interpreted, Observed, Subject, catch_panic};
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, Row, Value, World, due_at};
use selvedge_spec::ir::{CLOCK_START, CommandId, LoweredSystem, System};
use std::fmt::Debug;
use std::sync::Arc;

/// An event or an error: its index in the declaration, and the values of its fields.
type ProbedMessage = (usize, Vec<Option<Value>>);

/// A step of the interpreter.
#[derive(Debug)]
pub struct ProbedStep<'a> {
    /// The index of the command.
    pub command: usize,
    /// Its inputs.
    pub input: &'a [Option<Value>],
    /// The milliseconds of the clock.
    pub now: i64,
    /// The machine before the step, unless this creates it.
    pub before: Option<&'a Row>,
    /// The machine after it, unless its creation has failed.
    pub after: Option<&'a Row>,
    /// The events, or the error. A refusal has the last error.
    pub result: Result<Vec<ProbedMessage>, ProbedMessage>,
    /// The earliest deadline afterwards, with the number of its timer.
    pub next_timer: Option<(i64, usize)>,
}

/// The generated comparison of a machine.
pub trait ProbedCode {
    /// Repeats a step with the generated code, and panics if that does something else.
    fn compare(step: &ProbedStep<'_>);
}

/// Compares a result of generated code with that of the interpreter.
///
/// # Panics
/// If they differ.
pub fn agree<T: PartialEq + Debug>(what: &str, found: T, expected: T) {
    let [found, expected] = &[found, expected];
    assert!(found == expected, "{what} gives {found:?}, where the declaration gives {expected:?}");
}

pub(crate) struct Probed {
    system: Arc<LoweredSystem>,
    commands: Arc<[(CommandId, Input)]>,
    interpreter: Interpreted,
    compare: fn(&ProbedStep<'_>),
}

impl Probed {
    pub(crate) fn new<P: ProbedCode>(system: &Arc<LoweredSystem>, commands: &[(CommandId, Input)]) -> Self {
        let commands: Arc<[_]> = commands.into();
        let interpreter = Interpreted::new(Arc::clone(system), Arc::clone(&commands));
        Self { system: Arc::clone(system), commands, interpreter, compare: P::compare }
    }
}

impl Subject for Probed {
    type World = World;

    fn first(&self) -> World {
        self.interpreter.first()
    }

    fn step(&self, world: &World, command: usize) -> Result<(World, Reply), Fault> {
        self.step_at(world, command, CLOCK_START)
    }

    fn step_at(&self, world: &World, index: usize, now: i64) -> Result<(World, Reply), Fault> {
        let (next, reply) = self.interpreter.step_at(world, index, now)?;
        let system = &*self.system;
        let (id, Input(input)) = &self.commands[index];
        let command = system.command(*id);
        let [before, after] = [world, &next]
            .map(|world| input[command.key_input].as_ref().and_then(|key| world.row(command.entity, key)));

        // A program cannot create a machine twice or call one that does not exist, and its instants are whole milliseconds.
        let has_fraction = |fields: &[Option<Value>]| fields.iter().flatten().any(values::has_fraction);
        let is_possible = before.is_none() == command.outcomes[0].effect.creates()
            && !has_fraction(input)
            && before.is_none_or(|row| !has_fraction(&row.fields));
        if is_possible {
            let next_timer = after.and_then(|row| next_timer(system, row));
            let step =
                ProbedStep { command: id.0, input, now, before, after, result: result(system, &reply), next_timer };
            catch_panic(|| (self.compare)(&step)).map_err(Fault::NoAnswer)?;
        }
        Ok((next, reply))
    }

    fn restore(&self, rows: &World) -> Option<World> {
        let is_possible = rows.all_rows().all(|(entity, row)| contradiction(self.system.entity(entity), row).is_none());
        if is_possible { Some(rows.clone()) } else { None }
    }

    fn observe(&self, world: &World) -> Result<Observed, Fault> {
        self.interpreter.observe(world)
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::Generated
    }
}

/// Translates a reply to what the method of a machine returns.
fn result(system: &System, reply: &Reply) -> Result<Vec<ProbedMessage>, ProbedMessage> {
    let outcome = system.command(reply.command).outcome(reply.outcome);
    if outcome.role.is_implicit() {
        return Err((system.errors.len() - 1, Vec::new()));
    }
    if let Some((error, values)) = &reply.error {
        return Err((error.0, values.clone()));
    }
    let events = reply.event.iter().chain(reply.more_events.iter().map(|more| &more.event));
    let mut events: Vec<_> = events.map(|(event, values)| (event.0, values.clone())).collect();
    match system.machine().and_then(|machine| machine.failure(outcome)) {
        Some(error) => Err((error.0, events.remove(0).1)),
        None => Ok(events),
    }
}

fn next_timer(system: &System, row: &Row) -> Option<(i64, usize)> {
    let timers = (0..system.commands.len()).map(CommandId).filter(|id| system.command(*id).due.is_some());
    timers.enumerate().filter_map(|(number, id)| Some((due_at(system, id, row).ok()??, number))).min()
}
