//! Executes the commands of a random test with a store and with the interpreter, and compares the results.

use super::draw::Draw;
use super::driven_store::{DrivenStore, StoreContents};
use super::{Difference, Drive, Driven};
use selvedge::Timestamp;
use selvedge_spec::interpret::wire::{self as oracle, Reply};
use selvedge_spec::interpret::{Input, World, apply, commands, due_at, first_worlds, step_at, view_rows_at};
use selvedge_spec::ir::{Bound, CommandId, System};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fmt;

/// The number of commands between two comparisons of all rows, views and timers.
const COMPARE_EVERY: usize = 20;

/// The numbers of rows in a page with which each view is read.
const PAGE_SIZES: [usize; 1] = [2];

/// Does the same as [`drive`](super::drive) with any kind of store.
///
/// # Errors
/// The first difference.
pub fn drive_store(system: &System, how: &Drive, store: &mut dyn DrivenStore) -> Result<Driven, Difference> {
    let system = &*system.service();
    let bound = how.bound.as_ref().map(|name| bound_of(system, name));
    let commands_of_bound: Vec<(CommandId, Input)> =
        bound.map_or_else(Vec::new, |bound| commands(system, bound).collect());
    let first = bound.map_or_else(|| vec![World::empty(system)], |bound| first_worlds(system, bound));
    let declared_outcomes = system.commands.iter().map(|command| command.outcomes.len()).sum();
    let reads_clock = system.reads_clock();

    let mut draw = Draw::new(how.seed);
    let mut driven = Driven { outcomes: BTreeMap::new(), declared: declared_outcomes };
    let mut compared = ComparedStore::new(system, store, &first[0])?;
    for count in 0..how.commands {
        // The store starts again from a first world after each *life* of `how.life` commands.
        if count.is_multiple_of(how.life) {
            compared = ComparedStore::new(system, store, draw.first_world(&first))?;
        }
        if reads_clock {
            compared.now += draw.pause(compared.time_to_next_timer());
        }
        let (id, input) = draw.command(system, &commands_of_bound);
        let outcome = compared.execute_both(id, &input)?;
        *driven.outcomes.entry(outcome).or_default() += 1;
        let is_last_of_life = (count + 1).is_multiple_of(how.life) || count + 1 == how.commands;
        if is_last_of_life || count.is_multiple_of(COMPARE_EVERY) {
            compared.compare_contents()?;
        }
    }
    Ok(driven)
}

fn bound_of<'s>(system: &'s System, name: &str) -> &'s Bound {
    let bound = system.bounds.iter().find(|bound| bound.name.text == name);
    bound.unwrap_or_else(|| panic!("`{}` has no bound called `{name}`", system.name))
}

/// A generated store, and the interpreter's world after the same commands.
struct ComparedStore<'s> {
    system: &'s System,
    store: &'s mut dyn DrivenStore,
    world: World,
    /// The instant of the next command, in milliseconds.
    now: i64,
    /// The first rows and the commands since then, as a [`Difference`] shows them.
    start: Vec<String>,
    commands: Vec<String>,
}

impl<'s> ComparedStore<'s> {
    /// Replaces the rows of the store by those of a first world.
    fn new(system: &'s System, store: &'s mut dyn DrivenStore, first: &World) -> Result<Self, Difference> {
        store.clear();
        let mut compared = Self {
            system,
            store,
            world: first.clone(),
            now: system.clock_start,
            start: Vec::new(),
            commands: Vec::new(),
        };
        for (entity, row) in first.all_rows() {
            let json = oracle::encode_row(system, entity, row);
            compared.start.push(json.to_string());
            let loaded = compared.store.load(system.entity(entity).name.as_str(), &json);
            loaded.map_err(|error| compared.difference("the code cannot load a first row", &error, &"a valid row"))?;
        }
        Ok(compared)
    }

    /// Executes a command with both; returns the names of the command and of its outcome.
    fn execute_both(&mut self, id: CommandId, input: &Input) -> Result<(String, String), Difference> {
        let text = oracle::encode_command(self.system, id, input).to_string();
        let now = Timestamp::from_millis(self.now);
        let executed = self.store.execute(&text, now);
        self.commands.push(if self.system.reads_clock() { format!("{text} at {now}") } else { text });

        // The store can fail twice: when it decodes the command, and when it encodes the reply.
        let encoding_result = executed
            .map_err(|error| self.difference("the code cannot decode the command", &error, &"a valid command"))?;
        let expected = step_at(self.system, &self.world, id, input, self.now).map_err(|error| {
            self.difference("no outcome answers", &format!("{encoding_result:?}"), &format!("{error:?}"))
        })?;
        let reply = encoding_result
            .map_err(|error| self.difference("the code cannot encode its reply", &error, &"a valid reply"))?;

        let expected_reply = oracle::encode_reply(self.system, &Reply::from_step(id, &expected));
        if reply != expected_reply {
            return Err(self.difference("the replies differ", &reply, &expected_reply));
        }

        apply(&mut self.world, &expected);
        let [command, outcome] = ["command", "outcome"].map(|key| reply[key].as_str().unwrap_or_default().to_owned());
        Ok((command, outcome))
    }

    /// Lists the declared timers, each with its instant. One that reads an absent value is left out.
    fn timers(&self) -> Vec<(i64, CommandId, Input)> {
        let mut timers = Vec::new();
        for (entity, row) in self.world.all_rows() {
            for (id, _) in self.system.commands_on(entity) {
                if let Ok(Some(at)) = due_at(self.system, id, row) {
                    timers.push((at, id, Input(vec![Some(row.key.clone())])));
                }
            }
        }
        timers
    }

    fn time_to_next_timer(&self) -> Option<i64> {
        self.timers().iter().map(|(at, ..)| at - self.now).filter(|wait| *wait > 0).min()
    }

    /// Returns the contents that the interpreter expects. A view that it cannot evaluate counts as empty.
    fn declared_contents(&self) -> StoreContents {
        let system = self.system;
        let mut contents = StoreContents::default();
        for (entity, row) in self.world.all_rows() {
            contents.add_row(system.entity(entity).name.as_str(), &oracle::encode_row(system, entity, row));
        }
        for view in &system.views {
            for row in view_rows_at(system, view, &self.world, self.now).unwrap_or_default() {
                contents.add_view_row(view.name.as_str(), &oracle::encode_view_row(system, view, &row));
            }
        }
        for (at, id, input) in self.timers() {
            contents.add_timer(Timestamp::from_millis(at), &oracle::encode_command(system, id, &input));
        }
        contents
    }

    /// Compares all rows, views and timers.
    fn compare_contents(&self) -> Result<(), Difference> {
        let found = self.store.contents().into_sorted_lines();
        let expected = self.declared_contents().into_sorted_lines();
        if found != expected {
            return Err(self.difference("the rows or views differ", &format!("{found:#?}"), &format!("{expected:#?}")));
        }
        let read = |view: &str, parameters: &Value, limit, cursor: Option<&str>| {
            self.store.page(view, parameters, limit, cursor)
        };
        for view in &self.system.views {
            crate::subject::pages::compare_view(self.system, view, &self.world, &PAGE_SIZES, &read)
                .map_err(|words| self.difference("the pages differ", &words, &"the rows of the view, in its order"))?;
        }
        Ok(())
    }

    fn difference(&self, what: &str, code: &dyn fmt::Display, declaration: &dyn fmt::Display) -> Difference {
        let what = format!("{what}\n  the code: {code}\n  the declaration: {declaration}");
        Difference { start: self.start.clone(), commands: self.commands.clone(), what }
    }
}
