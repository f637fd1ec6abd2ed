//! The transitions of each row. Each is executed once, by the generated dispatcher and by the interpreter, and then
//! cached.
//!
//! A command reads and writes only the row that it addresses; `Explorer::new` refuses other declarations. So it is
//! executed on a store with that row alone, and a world is one number for each row.
//!
//! `row` is the index of an identity, such as the container `a`. A *code* numbers the contents that this row has had.
//! A *kind* numbers contents without their key, so two containers that differ only in their ids have the same kind.
//! A controller sees only the *listed* rows: those that the system's first view shows.

use super::identity::{Answer, Content, Identity, NO_KIND};
use super::world::{ABSENT, Code, Codes, CommandNumber, MAX_ROWS};
use selvedge::{Store, wire};
use selvedge_spec::interpret::wire as interpreter_wire;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{CommandId, EntityId, LoweredSystem, OutcomeId, StateId};
use std::collections::BTreeMap;
use std::sync::Arc;

/// A decoded command and the row that it addresses.
pub(super) struct DecodedCommand<K> {
    pub(super) id: CommandId,
    pub(super) input: Input,
    pub(super) row: usize,
    pub(super) typed: K,
}

/// A covered cell: command, state (`None` if absent), outcome.
pub(super) type Cell = (CommandId, Option<StateId>, OutcomeId);

/// The rows that the commands of a controller and of its environment have addressed so far.
pub(super) struct Rows<S: Store> {
    system: Arc<LoweredSystem>,
    identities: Vec<Identity<S>>,
    commands: Vec<DecodedCommand<S::Command>>,
    /// The index in `commands`, by the JSON of the command.
    numbers: BTreeMap<String, CommandNumber>,
    /// The kinds, by the entity and the JSON of a row without its key.
    kinds: BTreeMap<String, u16>,
}

impl<S: Store> Rows<S> {
    pub(super) fn new(system: Arc<LoweredSystem>) -> Self {
        Self { system, identities: Vec::new(), commands: Vec::new(), numbers: BTreeMap::new(), kinds: BTreeMap::new() }
    }

    /// Returns the number of a command. A new command gets the next number.
    ///
    /// # Errors
    /// If it does not fit the declaration, or there are too many commands or rows.
    pub(super) fn intern_command(&mut self, typed: &S::Command) -> Result<CommandNumber, String> {
        let json = wire::to_value(typed).map_err(|error| format!("a command cannot be encoded: {error}"))?;
        let text = json.to_string();
        if let Some(number) = self.numbers.get(&text) {
            return Ok(*number);
        }

        let (id, input) = interpreter_wire::decode_command(&self.system, &json)
            .map_err(|error| format!("a command is not as declared: {error}, in {json}"))?;
        let row = self.intern_identity(id, &input)?;
        let number =
            CommandNumber::try_from(self.commands.len()).map_err(|_| "more than 65,536 commands".to_owned())?;
        self.commands.push(DecodedCommand { id, input, row, typed: typed.clone() });
        self.numbers.insert(text, number);
        Ok(number)
    }

    /// The row that a command addresses.
    fn intern_identity(&mut self, id: CommandId, input: &Input) -> Result<usize, String> {
        let command = self.system.command(id);
        let key = input.0[command.key_input].as_ref().ok_or("a command names no row")?;
        let json = interpreter_wire::encode_value(&self.system, &command.inputs[command.key_input].ty, key);
        let text = json.as_str().map_or_else(|| json.to_string(), str::to_owned);

        let is_addressed = |identity: &Identity<S>| identity.entity == command.entity && identity.text == text;
        if let Some(row) = self.identities.iter().position(is_addressed) {
            return Ok(row);
        }

        if self.identities.len() == MAX_ROWS {
            return Err(format!("the loop has more than {MAX_ROWS} rows: `{text}` is one too many"));
        }
        self.identities.push(Identity::new(command.entity, text));
        Ok(self.identities.len() - 1)
    }

    pub(super) fn command(&self, number: CommandNumber) -> &DecodedCommand<S::Command> {
        &self.commands[usize::from(number)]
    }

    /// The actor that issues a command, if the declaration names one.
    pub(super) fn actor(&self, number: CommandNumber) -> Option<String> {
        let command = self.system.command(self.command(number).id);
        self.system.actor_list(&command.by)
    }

    /// The number of different commands.
    pub(super) fn commands(&self) -> usize {
        self.commands.len()
    }

    /// The row whose key is this text, if some command addresses it.
    pub(super) fn row(&self, text: &str) -> Option<usize> {
        self.identities.iter().position(|identity| identity.text == text)
    }

    /// The number of identities.
    pub(super) fn count(&self) -> usize {
        self.identities.len()
    }

    /// The key of a row as people write it.
    pub(super) fn text(&self, row: usize) -> &str {
        &self.identities[row].text
    }

    /// Executes a command. Returns the rows after it and its outcome.
    ///
    /// # Errors
    /// If the generated code and the interpreter differ.
    pub(super) fn step(&mut self, codes: &Codes, number: CommandNumber) -> Result<(Codes, Answer), String> {
        let row = self.command(number).row;
        let answer = match self.identities[row].answers.get(&(codes[row], number)) {
            Some(answer) => *answer,
            None => self.execute_and_cache(row, codes[row], number)?,
        };
        let mut after = *codes;
        after[row] = answer.after;
        Ok((after, answer))
    }

    /// Executes a command, and returns only the rows after it.
    pub(super) fn after(&mut self, codes: &Codes, number: CommandNumber) -> Result<Codes, String> {
        let (after, _) = self.step(codes, number)?;
        Ok(after)
    }

    fn execute_and_cache(&mut self, row: usize, before: Code, number: CommandNumber) -> Result<Answer, String> {
        let command = self.command(number);
        let mut store = self.alone(row, before).clone();
        let outcome = self.execute_in_lock_step(command, &mut store)?;
        let accepted = !self.system.command(command.id).outcome(outcome).is_rejection();

        let answer = Answer { after: self.intern_content(row, store)?, outcome, accepted };
        self.identities[row].answers.insert((before, number), answer);
        Ok(answer)
    }

    /// Executes a command on a store, and checks its outcome and its rows against the interpreter.
    fn execute_in_lock_step(&self, command: &DecodedCommand<S::Command>, store: &mut S) -> Result<OutcomeId, String> {
        let DecodedCommand { id, input, typed, .. } = command;
        let mut expected = self.decoded(store)?;
        let step = interpret::step(&self.system, &expected, *id, input).map_err(|error| error.to_string())?;
        interpret::apply(&mut expected, &step);

        let reply = wire::to_value(&store.execute(typed.clone())).map_err(|error| error.to_string())?;
        let reply = interpreter_wire::decode_reply(&self.system, &reply).map_err(|error| error.to_string())?;

        if reply.outcome != step.outcome || self.decoded(store)? != expected {
            let command = interpreter_wire::encode_command(&self.system, *id, input);
            return Err(format!("the generated code and the interpreter differ: {command}"));
        }
        Ok(step.outcome)
    }

    /// Returns the code of the row that this store holds.
    fn intern_content(&mut self, row: usize, store: S) -> Result<Code, String> {
        if let Some(code) = self.identities[row].code_of(&store) {
            return Ok(code);
        }

        let state = self.decoded(&store)?.rows(self.identities[row].entity).next().map(|row| row.state);
        let kind = self.intern_kind(&store);
        let is_listed = store.views().first().is_some_and(|(_, rows)| !rows.is_empty());
        self.identities[row].add(Content { store, is_listed, state, kind })
    }

    /// The number of a row's content without its identity.
    fn intern_kind(&mut self, store: &S) -> u16 {
        let mut kind = String::new();
        for (name, mut json) in store.rows() {
            let entity = self.system.entities.iter().find(|entity| entity.name.text == name);
            if let (Some(entity), Some(fields)) = (entity, json.as_object_mut()) {
                fields.remove(&entity.key.wire);
            }
            kind.push_str(&format!("{name} {json}"));
        }
        // Kinds count from 1, because `NO_KIND` is 0.
        let next = u16::try_from(self.kinds.len() + 1).unwrap_or(u16::MAX);
        *self.kinds.entry(kind).or_insert(next)
    }

    fn decoded(&self, store: &S) -> Result<World, String> {
        let mut world = World::empty(&self.system);
        for (name, json) in store.rows() {
            let entity = self.system.entities.iter().position(|entity| entity.name.text == name);
            let entity = EntityId(entity.ok_or_else(|| format!("a row of an undeclared entity `{name}`"))?);
            let row = interpreter_wire::decode_row(&self.system, entity, &json).map_err(|error| error.to_string())?;
            world.put(entity, row);
        }
        Ok(world)
    }

    /// A store that holds only this row.
    pub(super) fn alone(&self, row: usize, code: Code) -> &S {
        &self.identities[row].content(code).store
    }

    /// The listed rows; all others become absent.
    pub(super) fn listed(&self, codes: &Codes) -> Codes {
        let mut listed = [ABSENT; MAX_ROWS];
        for (row, identity) in self.identities.iter().enumerate() {
            if identity.content(codes[row]).is_listed {
                listed[row] = codes[row];
            }
        }
        listed
    }

    /// A store that holds those of these rows that are listed.
    pub(super) fn listed_store(&self, codes: &Codes) -> Result<S, String> {
        self.store(&self.listed(codes))
    }

    /// A store that holds all these rows.
    pub(super) fn store(&self, codes: &Codes) -> Result<S, String> {
        let mut store = S::default();
        for (identity, code) in self.identities.iter().zip(codes) {
            for (name, json) in identity.content(*code).store.rows() {
                store.load_unchecked(name, &json).map_err(|error| format!("a row cannot be read back: {error}"))?;
            }
        }
        Ok(store)
    }

    /// The rows as a world of the interpreter.
    pub(super) fn world(&self, codes: &Codes) -> Result<World, String> {
        self.decoded(&self.store(codes)?)
    }

    /// The contents of the listed rows without their identities, sorted.
    pub(super) fn kinds(&self, codes: &Codes) -> [u16; MAX_ROWS] {
        let mut kinds = [NO_KIND; MAX_ROWS];
        for (row, identity) in self.identities.iter().enumerate() {
            let content = identity.content(codes[row]);
            kinds[row] = if content.is_listed { content.kind } else { NO_KIND };
        }
        kinds.sort_unstable();
        kinds
    }

    /// The covered cells.
    pub(super) fn cells(&self) -> impl Iterator<Item = Cell> + '_ {
        self.identities.iter().flat_map(move |identity| {
            identity.answers.iter().map(move |((before, number), answer)| {
                (self.command(*number).id, identity.content(*before).state, answer.outcome)
            })
        })
    }

    /// The states that rows reached.
    pub(super) fn states(&self) -> impl Iterator<Item = (EntityId, StateId)> + '_ {
        self.identities.iter().flat_map(|identity| identity.states().map(|state| (identity.entity, state)))
    }
}
