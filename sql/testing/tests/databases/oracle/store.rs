//! A store that interprets a declaration, so that `selvedge-sql` runs it without a compiler.
//!
//! It replaces only the generated dispatcher, which `checker/tests/random` compares with the interpreter. The schema,
//! the reads, the transactions and the workers are the real ones.

use super::layout::{layout, timer_views, totals};
use super::totals::with_values;
use selvedge::__private::Total;
use selvedge::storage::{Persistent, StorageLayout, TimerView};
use selvedge::wire::WireError;
use selvedge::{Json, Store, Timer, Timestamp};
use selvedge_spec::interpret::wire::{self, Reply};
use selvedge_spec::interpret::{self, Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, EventId, System};
use serde_json::{Value as JsonValue, json};
use std::cell::RefCell;
use std::sync::Arc;

/// The key beside a command under which it carries rows to insert.
const FIRST_ROWS: &str = "first rows";

#[derive(Clone)]
struct Installed {
    service: Arc<System>,
    layout: &'static StorageLayout,
    timer_views: &'static [TimerView],
    totals: &'static [&'static [Total]],
    unordered_events: &'static [&'static str],
}

thread_local! {
    static INSTALLED: RefCell<Option<Installed>> = const { RefCell::new(None) };
}

fn installed() -> Installed {
    INSTALLED.with_borrow(|installed| installed.clone().expect("`install` comes first"))
}

/// The rows of the service that is installed in this thread. Commands and replies are in their wire format.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Interpreted {
    pub(super) world: World,
    now: i64,
}

impl Interpreted {
    /// Makes a service that of all stores in this thread. Returns it under the name [`Store::SYSTEM`].
    pub(super) fn install(mut service: System) -> Arc<System> {
        Self::SYSTEM.clone_into(&mut service.name.text);
        // Or else the schema would be that of the whole declaration, with its name and all its rules.
        service.whole = None;

        let unordered = service.events.iter().filter(|event| event.is_unordered);
        let unordered: Vec<_> = unordered.map(|event| &*event.name.text.clone().leak()).collect();

        let service = Arc::new(service);
        INSTALLED.set(Some(Installed {
            service: Arc::clone(&service),
            layout: Box::leak(Box::new(layout(&service))),
            timer_views: timer_views(&service).leak(),
            totals: totals(&service),
            unordered_events: unordered.leak(),
        }));
        service
    }

    /// A command that only inserts the service's rows of a world into an empty database. It has the form of a
    /// declared one, because `selvedge-sql` looks for the reads of every command.
    pub(super) fn insertion(world: &World) -> Json {
        let service = installed().service;
        let (command, input) = interpret::commands(&service, &service.bounds[0]).next().expect("a command");

        let mut insertion = wire::encode_command(&service, command, &input);
        insertion[FIRST_ROWS] = json!(encode_rows(world));
        Json(insertion)
    }
}

impl Default for Interpreted {
    fn default() -> Self {
        Self { world: World::empty(&installed().service), now: i64::MIN }
    }
}

impl Store for Interpreted {
    type Command = Json;
    type Reply = Json;

    const SYSTEM: &'static str = "oracle.interpreted";
    const READS_CLOCK: bool = true;

    fn execute(&mut self, command: Json) -> Json {
        self.dispatch_with_unchecked_totals(command, &[])
    }

    fn advance_clock(&mut self, now: Timestamp) {
        self.now = self.now.max(now.millis());
    }

    fn timers(&self) -> Vec<Timer<Json>> {
        let service = installed().service;
        let encode = |(at, command, input)| Timer {
            at: Timestamp::from_millis(at),
            command: Json(wire::encode_command(&service, command, &input)),
        };
        timers(&service, &self.world).into_iter().map(encode).collect()
    }

    fn commands_from(event: &JsonValue) -> Result<Vec<Json>, WireError> {
        let service = installed().service;
        let encode = |(command, input)| Json(wire::encode_command(&service, command, &input));
        Ok(receivers(&service, &decode_event(&service, event)).into_iter().map(encode).collect())
    }

    fn rows(&self) -> Vec<(&'static str, JsonValue)> {
        encode_rows(&self.world)
    }

    fn views(&self) -> Vec<(&'static str, Vec<JsonValue>)> {
        unreachable!("`selvedge-sql` reads no views from a store")
    }

    fn load(&mut self, entity: &str, row: &JsonValue) -> Result<(), WireError> {
        let service = installed().service;
        let entity = EntityId(service.entities.iter().position(|it| it.name.as_str() == entity).expect("an entity"));
        let row = wire::decode_row(&service, entity, row).map_err(|error| WireError::new(error.to_string()))?;
        self.world.put(entity, row);
        Ok(())
    }
}

impl Persistent for Interpreted {
    const LAYOUT: &'static StorageLayout = panic!("`selvedge-sql` must call `S::layout()`");
    const TIMERS: &'static [TimerView] = panic!("`selvedge-sql` must call `S::timer_views()`");

    fn layout() -> &'static StorageLayout {
        installed().layout
    }

    fn timer_views() -> &'static [TimerView] {
        installed().timer_views
    }

    fn totals(command: usize) -> &'static [Total] {
        installed().totals[command]
    }

    fn dispatch_with_unchecked_totals(&mut self, Json(command): Json, totals: &[Option<i64>]) -> Json {
        if let Some(rows) = command[FIRST_ROWS].as_array() {
            for row in rows {
                self.load(row[0].as_str().unwrap(), &row[1]).unwrap();
            }
            return Json(json!({}));
        }

        let service = installed().service;
        let (command, input) = wire::decode_command(&service, &command).unwrap();
        let step = interpret::step_at(&with_values(&service, command, totals), &self.world, command, &input, self.now)
            .unwrap();
        interpret::apply(&mut self.world, &step);
        Json(wire::encode_reply(&service, &Reply::from_step(command, &step)))
    }

    fn unordered_events() -> &'static [&'static str] {
        installed().unordered_events
    }
}

/// The service's rows of a world, each with the name of its entity.
pub(super) fn encode_rows(world: &World) -> Vec<(&'static str, JsonValue)> {
    let Installed { service, layout, .. } = installed();
    let own = world.all_rows().filter(|(entity, _)| entity.0 < layout.tables.len());
    own.map(|(entity, row)| (layout.tables[entity.0].entity, wire::encode_row(&service, entity, row))).collect()
}

/// An event with the values of its fields.
pub(super) type Event = (EventId, Vec<Option<Value>>);

pub(super) fn decode_event(system: &System, event: &JsonValue) -> Event {
    // The interpreter decodes events only within replies, and does not ask whether the outcome emits them.
    let command = &system.commands[0];
    let reply = json!({ "command": command.name.as_str(), "outcome": command.outcomes[0].wire, "event": event });
    wire::decode_reply(system, &reply).unwrap().event.unwrap()
}

/// The commands that come from an event, in declared order.
pub(super) fn receivers(system: &System, (event, values): &Event) -> Vec<(CommandId, Input)> {
    let mut receivers = Vec::new();
    for (index, command) in system.commands.iter().enumerate().filter(|(_, it)| it.comes_from(*event)) {
        receivers.push((CommandId(index), Input::from_event(command, values)));
    }
    receivers
}

/// The timers of all rows, the earliest first.
pub(super) fn timers(system: &System, world: &World) -> Vec<(i64, CommandId, Input)> {
    let mut timers = Vec::new();
    for (entity, row) in world.all_rows() {
        for (command, _) in system.commands_on(entity) {
            if let Some(at) = interpret::due_at(system, command, row).unwrap() {
                timers.push((at, command, Input(vec![Some(row.key.clone())])));
            }
        }
    }
    timers.sort();
    timers
}
