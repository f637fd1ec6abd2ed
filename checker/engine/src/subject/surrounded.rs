//! A generated service among outside items and messages, which the interpreter executes.
//!
//! For example, a shop declares its payment provider as `outside`. The macro generates code for the shop only. So the
//! generated store executes the commands of the shop, and the interpreter keeps the rows of the provider and the hidden
//! rows of the messages between the two.

use crate::subject::{Fault, Generated, Interpreted, Observed, Subject};
use selvedge::Store;
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Input, World, declared_input};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, LoweredSystem, System};
use std::sync::Arc;

/// A system under check whose worlds are rows. Each step of the service loads its rows into the generated store.
pub(crate) struct Surrounded<S: Store> {
    /// The declaration with its outside items and hidden rows.
    whole: Arc<LoweredSystem>,
    /// The part of it from which the store was generated. Its items come first in `whole`, so their ids agree.
    service: Arc<LoweredSystem>,
    commands: Arc<[(CommandId, Input)]>,
    interpreted: Interpreted,
    generated: Generated<S>,
}

impl<S: Store + 'static> Surrounded<S> {
    /// Returns true if a system has more than its generated store.
    pub(crate) fn is_needed(system: &System) -> bool {
        system.boundary.is_some() || system.commands.iter().any(|command| command.inbox.is_some())
    }

    pub(crate) fn new(whole: &Arc<LoweredSystem>, commands: &[(CommandId, Input)]) -> Result<Self, String> {
        if S::LAGS {
            return Err("a store whose views lag cannot be checked with `outside` or `from`".to_owned());
        }
        let service = Arc::new(LoweredSystem::without_messages(whole.service().into_owned()));
        let commands: Arc<[_]> = commands.into();
        let interpreted = Interpreted::new(Arc::clone(whole), Arc::clone(&commands));
        let generated = Generated::new(Arc::clone(&service), &[])?;
        Ok(Self { whole: Arc::clone(whole), service, commands, interpreted, generated })
    }

    fn is_in_service(&self, entity: EntityId) -> bool {
        entity.0 < self.service.entities.len()
    }

    /// Loads the rows of the service into a new generated store.
    fn load_store(&self, world: &World) -> Result<S, Fault> {
        let mut rows = world.shared_rows().filter(|(entity, _)| self.is_in_service(*entity));
        let store = self.generated.restore_shared(&self.service, &mut rows);
        store.ok_or_else(|| Fault::Wire("the store refuses its own rows".to_owned()))
    }
}

impl<S: Store + 'static> Subject for Surrounded<S> {
    type World = World;

    fn first(&self) -> World {
        self.interpreted.first()
    }

    fn step(&self, world: &World, command: usize) -> Result<(World, Reply), Fault> {
        self.step_at(world, command, CLOCK_START)
    }

    fn step_at(&self, world: &World, command: usize, now: i64) -> Result<(World, Reply), Fault> {
        let (expected, reply) = self.interpreted.step_at(world, command, now)?;
        let (id, input) = &self.commands[command];
        let command = self.whole.command(*id);
        // The generated code has no outside commands, and a delivery without a waiting message is no real command.
        if !self.is_in_service(command.entity) || command.lacks_message(reply.outcome) {
            return Ok((expected, reply));
        }

        // The rows of the service come from the generated code, and all others from the interpreter.
        let input = declared_input(command, world, input);
        let typed = Generated::<S>::typed(&self.service, *id, &input).map_err(Fault::Wire)?;
        let (store, reply) = self.generated.execute(&self.load_store(world)?, typed, now)?;
        let service_rows = self.generated.observe_at(&store, now)?.rows;
        let outside_rows = expected.shared_rows().filter(|(entity, _)| !self.is_in_service(*entity));
        let mut after = self.first();
        for (entity, row) in service_rows.shared_rows().chain(outside_rows) {
            after.put_shared(entity, Arc::clone(row));
        }
        Ok((after, reply))
    }

    fn restore(&self, rows: &World) -> Option<World> {
        if self.load_store(rows).is_ok() { Some(rows.clone()) } else { None }
    }

    fn observe(&self, world: &World) -> Result<Observed, Fault> {
        self.observe_at(world, CLOCK_START)
    }

    fn observe_at(&self, world: &World, now: i64) -> Result<Observed, Fault> {
        Ok(Observed { rows: world.clone(), views: self.generated.observe_at(&self.load_store(world)?, now)?.views })
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::Surrounded
    }
}
