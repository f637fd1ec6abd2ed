//! Generated code as the system under check.
//!
//! Each distinct command, reply, row and row of a view passes through the generated encoder and decoder, so every check
//! covers the wire format.

use crate::subject::known_rows::KnownRows;
use crate::subject::pages::PageCheck;
use crate::subject::{Fault, Observed, SharedRows, Subject, ViewRows};
use crate::support::fast_map::Map;
use crate::support::sync::RwLock;
use selvedge::{Store, Timestamp, wire};
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire as reference;
use selvedge_spec::interpret::{Input, World};
use selvedge_spec::ir::{CLOCK_START, CommandId, EntityId, LoweredSystem, System};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::{Arc, PoisonError};

/// A generated store as the system under check.
#[derive(Debug)]
pub struct Generated<S: Store> {
    system: Arc<LoweredSystem>,
    commands: Vec<S::Command>,
    /// The replies decoded so far. Equal replies have equal encodings, so each is encoded and decoded once.
    decoded: RwLock<Map<S::Reply, reference::Reply>>,
    known: RwLock<KnownRows>,
    pages: PageCheck,
}

impl<S: Store> Generated<S> {
    /// Creates a subject that dispatches `commands` to the generated store.
    ///
    /// # Errors
    /// If the generated code cannot decode a command of the bound, or encodes it differently.
    pub fn new(system: Arc<LoweredSystem>, commands: &[(CommandId, Input)]) -> Result<Self, String> {
        let typed = commands.iter().map(|(command, input)| Self::typed(&system, *command, input));
        let commands = typed.collect::<Result<_, _>>()?;
        Ok(Self { system, commands, decoded: RwLock::default(), known: RwLock::default(), pages: PageCheck::default() })
    }

    /// Returns the commands of the bound.
    #[cfg(feature = "stateright")]
    pub(crate) fn commands(&self) -> &[S::Command] {
        &self.commands
    }

    /// Decodes a command with the generated code.
    pub(super) fn typed(system: &System, command: CommandId, input: &Input) -> Result<S::Command, String> {
        let json = reference::encode_command(system, command, input);
        let typed: S::Command =
            wire::from_value(&json).map_err(|error| format!("the decoder refuses the command {json}: {error}"))?;
        let back = wire::to_value(&typed).map_err(|error| format!("the command {json} cannot be encoded: {error}"))?;
        if back == json { Ok(typed) } else { Err(format!("the command {json} is encoded as {back}")) }
    }

    /// Executes a command on a copy of a store.
    pub(super) fn execute(&self, world: &S, command: S::Command, now: i64) -> Result<(S, reference::Reply), Fault> {
        let mut after = world.clone();
        if S::READS_CLOCK {
            after.set_clock(Timestamp::from_millis(now));
        }
        let reply = catch_panic(|| after.execute(command)).map_err(Fault::NoAnswer)?;
        self.check_routes(&reply)?;
        Ok((after, self.decode(reply)?))
    }

    /// Checks that the events of a reply lead to the commands that the declaration names.
    fn check_routes(&self, reply: &S::Reply) -> Result<(), Fault> {
        let system = &*self.system;
        if system.commands.iter().all(|command| command.from.is_none()) {
            return Ok(());
        }
        let decoded = self.decode(reply.clone())?;
        let mut expected = Vec::new();
        for (event, values) in decoded.event.iter().chain(decoded.more_events.iter().map(|more| &more.event)) {
            for (id, command) in system.commands.iter().enumerate().filter(|(_, it)| it.comes_from(*event)) {
                let input = Input::from_event(command, values);
                expected.push(Some(reference::encode_command(system, CommandId(id), &input)));
            }
        }
        let found = S::commands_after(reply);
        // A command that cannot be encoded gives `None`, and so differs from every expected one.
        if found.iter().map(|command| wire::to_value(command).ok()).eq(expected) {
            Ok(())
        } else {
            Err(Fault::Wire(format!("the events of {reply:?} lead to other commands than declared: {found:?}")))
        }
    }

    /// Encodes a reply with the generated code and decodes it with the interpreter.
    fn decode(&self, reply: S::Reply) -> Result<reference::Reply, Fault> {
        if let Some(decoded) = self.decoded.read().unwrap_or_else(PoisonError::into_inner).get(&reply) {
            return Ok(decoded.clone());
        }
        let json = catch_panic(|| wire::to_value(&reply)).map_err(Fault::Wire)?;
        let json = json.map_err(|error| Fault::Wire(format!("a reply cannot be encoded: {error}")))?;
        let decoded = reference::decode_reply(&self.system, &json)
            .map_err(|error| Fault::Wire(format!("a reply is not as declared: {error}, in {json}")))?;
        self.decoded.write().unwrap_or_else(PoisonError::into_inner).insert(reply, decoded.clone());
        Ok(decoded)
    }

    /// Reads a store. It takes the way through JSON, which checks the wire format, unless all its rows are known.
    fn rows_and_views(&self, store: &S) -> Result<Observed, String> {
        let known = self.known.read().unwrap_or_else(PoisonError::into_inner).observe(&self.system, store);
        if let Some(observed) = known {
            return Ok(observed);
        }

        let observed = Observed { rows: self.rows(store)?, views: self.views(store)? };
        self.known.write().unwrap_or_else(PoisonError::into_inner).learn(&self.system, store);
        Ok(observed)
    }

    /// Decodes all rows, and checks that the generated decoder restores the same store from them.
    fn rows(&self, store: &S) -> Result<World, String> {
        let mut world = World::empty(&self.system);
        let mut loaded = S::default();
        for (name, json) in store.rows() {
            let entity = self.system.entities.iter().position(|entity| entity.name.text == name);
            let entity = EntityId(entity.ok_or_else(|| format!("a row of an undeclared entity `{name}`"))?);
            let row = reference::decode_row(&self.system, entity, &json)
                .map_err(|error| format!("a row is not as declared: {error}, in {json}"))?;
            if world.row(entity, &row.key).is_some() {
                return Err(format!("two rows of `{name}` have one identity, one of them {json}"));
            }
            loaded
                .load_unchecked(name, &json)
                .map_err(|error| format!("a row cannot be read back: {error}, in {json}"))?;
            world.put(entity, row);
        }
        // Restored views never lag, so a store whose views lag can differ from its restored copy. Then only rows are
        // compared.
        if loaded == *store || (S::LAGS && loaded.rows() == store.rows()) {
            Ok(world)
        } else {
            Err("the rows on the wire are not the rows in the store".to_owned())
        }
    }

    /// Decodes all views and sorts their rows.
    fn views(&self, store: &S) -> Result<Vec<ViewRows>, String> {
        let encoded = store.views();
        if encoded.len() != self.system.views.len() {
            return Err(format!("{} views are declared, {} are there", self.system.views.len(), encoded.len()));
        }
        let mut views = Vec::new();
        for (view, (name, rows)) in self.system.views.iter().zip(encoded) {
            if view.name.text != name {
                return Err(format!("the view `{}` is called `{name}`", view.name));
            }
            let rows = rows.iter().map(|json| reference::decode_view_row(&self.system, view, json));
            let mut rows = rows
                .collect::<Result<ViewRows, _>>()
                .map_err(|error| format!("a row of the view `{name}` is not as declared: {error}"))?;
            rows.sort();
            views.push(rows);
        }
        Ok(views)
    }
}

impl<S: Store + 'static> Subject for Generated<S> {
    type World = S;

    fn first(&self) -> S {
        S::default()
    }

    fn step(&self, world: &S, command: usize) -> Result<(S, reference::Reply), Fault> {
        self.step_at(world, command, CLOCK_START)
    }

    fn step_at(&self, world: &S, command: usize, now: i64) -> Result<(S, reference::Reply), Fault> {
        self.execute(world, self.commands[command].clone(), now)
    }

    fn restore(&self, rows: &World) -> Option<S> {
        self.restore_shared(&self.system, &mut rows.shared_rows())
    }

    fn restore_shared(&self, _: &System, rows: SharedRows<'_, '_>) -> Option<S> {
        let known = self.known.read().unwrap_or_else(PoisonError::into_inner);
        let mut store = S::default();
        for (entity, row) in rows {
            let is_inserted = known.typed(entity, row).is_some_and(|typed| store.insert_typed(typed));
            if !is_inserted {
                let json = reference::encode_row(&self.system, entity, row);
                let loaded =
                    catch_panic(|| store.load_unchecked(self.system.entity(entity).name.as_str(), &json)).ok()?;
                loaded.ok()?;
            }
        }
        Some(store)
    }

    fn observe(&self, world: &S) -> Result<Observed, Fault> {
        self.observe_at(world, CLOCK_START)
    }

    fn observe_at(&self, world: &S, now: i64) -> Result<Observed, Fault> {
        let mut at_instant;
        let world = if S::READS_CLOCK {
            at_instant = world.clone();
            at_instant.set_clock(Timestamp::from_millis(now));
            &at_instant
        } else {
            world
        };

        let observed = catch_panic(|| self.rows_and_views(world)).map_err(Fault::Wire)?;
        let observed = observed.map_err(Fault::Wire)?;
        self.pages.compare(&self.system, &observed, S::LAGS, &|view, parameters, limit, cursor| {
            catch_panic(|| super::pages::read(world, view, parameters, limit, cursor))?
        })?;
        Ok(observed)
    }

    fn lags(&self) -> bool {
        S::LAGS
    }

    fn project(&self, world: &S, view: usize) -> Result<Option<S>, Fault> {
        let mut after = world.clone();
        let name = self.system.views[view].name.as_str();
        let has_changed = catch_panic(|| after.project(name)).map_err(Fault::NoAnswer)?;
        Ok(if has_changed { Some(after) } else { None })
    }

    fn kind(&self) -> SubjectKind {
        SubjectKind::Generated
    }
}

/// Calls generated code; a panic becomes an error with its message.
pub(crate) fn catch_panic<T>(call: impl FnOnce() -> T) -> Result<T, String> {
    catch_unwind(AssertUnwindSafe(call))
        .map_err(|panic| format!("the generated code panicked: {}", panic_text(&*panic)))
}

fn panic_text(panic: &(dyn std::any::Any + Send)) -> &str {
    panic
        .downcast_ref::<&str>()
        .copied()
        .or_else(|| panic.downcast_ref::<String>().map(String::as_str))
        .unwrap_or("without a message")
}
