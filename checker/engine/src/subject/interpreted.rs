//! The interpreter as the system under check. `selvedge check FILE` uses it, because no code was generated from the
//! file.

use crate::subject::{Fault, Observed, Subject};
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, LoweredSystem, System};
use std::sync::Arc;

/// A system under check that interprets its declaration.
#[derive(Debug)]
pub struct Interpreted {
    system: Arc<LoweredSystem>,
    commands: Arc<[(CommandId, Input)]>,
}

impl Interpreted {
    /// Creates a subject that interprets `system`.
    #[must_use]
    pub fn new(system: Arc<LoweredSystem>, commands: Arc<[(CommandId, Input)]>) -> Self {
        Self { system, commands }
    }

    /// Creates a subject that interprets `system`, but that a search tests as thoroughly as generated code.
    pub(crate) fn posing_as_code(system: &LoweredSystem, commands: Arc<[(CommandId, Input)]>) -> Self {
        // `interprets` recognises a system by its address, so it is false for the original of this copy.
        Self::new(Arc::new(system.clone()), commands)
    }
}

impl Subject for Interpreted {
    type World = World;

    fn first(&self) -> World {
        World::empty(&self.system)
    }

    fn step(&self, world: &World, command: usize) -> Result<(World, Reply), Fault> {
        self.step_at(world, command, CLOCK_START)
    }

    fn step_at(&self, world: &World, command: usize, now: i64) -> Result<(World, Reply), Fault> {
        let (command, input) = &self.commands[command];
        let step = interpret::step_at(&self.system, world, *command, input, now)
            .map_err(|error| Fault::NoAnswer(error.to_string()))?;
        let mut after = world.clone();
        interpret::apply(&mut after, &step);
        Ok((after, Reply::from_step(*command, &step)))
    }

    fn restore(&self, rows: &World) -> Option<World> {
        Some(rows.clone())
    }

    fn interprets(&self, system: &System) -> bool {
        let own: &System = &self.system;
        std::ptr::eq(own, system)
    }

    fn observe(&self, world: &World) -> Result<Observed, Fault> {
        self.observe_at(world, CLOCK_START)
    }

    fn observe_at(&self, world: &World, now: i64) -> Result<Observed, Fault> {
        let views = self.system.views.iter().map(|view| interpret::view_rows_at(&self.system, view, world, now));
        let mut views = views.collect::<Result<Vec<_>, _>>().map_err(|error| Fault::Wire(error.to_string()))?;
        for rows in &mut views {
            rows.sort();
        }
        Ok(Observed { rows: world.clone(), views })
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::Interpreter
    }
}
