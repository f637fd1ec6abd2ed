//! The transitions of each row. Each is executed once, by the generated dispatcher and by the interpreter, and then
//! cached.
//!
//! A command reads and writes only the row that it addresses; `Explorer::new` refuses other declarations. So it is
//! executed on a store with that row alone, and a world is one number for each row.
//!
//! `row` is the index of an identity, such as the container `a`. A *code* numbers the contents that this row has had.
//! A *kind* numbers contents without their key, so two containers that differ only in their ids have the same kind.

use super::world::{ABSENT, Codes, MAX_ROWS};
use selvedge::{Store, wire};
use selvedge_engine::support::fast_map::Map;
use selvedge_spec::interpret::wire as oracle;
use selvedge_spec::interpret::{self, Input, World};
use selvedge_spec::ir::{CommandId, EntityId, OutcomeId, StateId, System};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The kind of a row that is absent or not listed. The kinds of contents count from 1.
const NO_KIND: u16 = 0;

/// A decoded command and the row that it addresses.
pub(super) struct DecodedCommand<K> {
    pub(super) id: CommandId,
    pub(super) input: Input,
    pub(super) row: usize,
    pub(super) typed: K,
}

/// The effect of a command on a row.
#[derive(Clone, Copy, Debug)]
pub(super) struct Answer {
    /// The code of the row afterwards.
    pub(super) after: u8,
    pub(super) outcome: OutcomeId,
    pub(super) accepted: bool,
}

/// A covered cell: command, state (`None` if absent), outcome.
pub(super) type Cell = (CommandId, Option<StateId>, OutcomeId);

/// Everything known about one identity.
struct Identity<S> {
    entity: EntityId,
    /// The identity as people write it.
    text: String,
    /// By code, a store that holds only this row.
    stores: Vec<S>,
    codes: Map<S, u8>,
    /// By code.
    properties: Vec<RowProperties>,
    /// By code and the number of the command.
    answers: Map<(u8, u16), Answer>,
}

/// The properties of a row that searches compare: whether the first view shows it, its state, and a number for its
/// content without the identity.
#[derive(Clone, Copy)]
struct RowProperties {
    is_shown: bool,
    state: Option<StateId>,
    kind: u16,
}

/// The rows of a loop.
pub(super) struct Rows<S: Store> {
    system: Arc<System>,
    identities: Vec<Identity<S>>,
    commands: Vec<DecodedCommand<S::Command>>,
    /// The index in `commands`, by the JSON of the command.
    numbers: BTreeMap<String, u16>,
    /// The kinds, by the entity and the JSON of a row without its key.
    kinds: BTreeMap<String, u16>,
}

impl<S: Store> Rows<S> {
    pub(super) fn new(system: Arc<System>) -> Self {
        Self { system, identities: Vec::new(), commands: Vec::new(), numbers: BTreeMap::new(), kinds: BTreeMap::new() }
    }

    /// Returns the number of a command. A new command gets the next number.
    ///
    /// # Errors
    /// If it does not fit the declaration, or there are too many commands or rows.
    pub(super) fn name(&mut self, typed: &S::Command) -> Result<u16, String> {
        let json = wire::to_value(typed).map_err(|error| format!("a command cannot be encoded: {error}"))?;
        let text = json.to_string();
        if let Some(number) = self.numbers.get(&text) {
            return Ok(*number);
        }
        let (id, input) = oracle::decode_command(&self.system, &json)
            .map_err(|error| format!("a command is not as declared: {error}, in {json}"))?;
        let row = self.intern_identity(id, &input)?;
        let number = u16::try_from(self.commands.len()).map_err(|_| "more than 65,536 commands".to_owned())?;
        self.commands.push(DecodedCommand { id, input, row, typed: typed.clone() });
        self.numbers.insert(text, number);
        Ok(number)
    }

    /// The row that a command addresses.
    fn intern_identity(&mut self, id: CommandId, input: &Input) -> Result<usize, String> {
        let command = self.system.command(id);
        let (entity, ty) = (command.entity, &command.inputs[command.key_input].ty);
        let key = input.0[command.key_input].as_ref().ok_or("a command names no row")?;
        let json = oracle::encode_value(&self.system, ty, key);
        let text = json.as_str().map_or_else(|| json.to_string(), str::to_owned);
        if let Some(row) =
            self.identities.iter().position(|identity| identity.entity == entity && identity.text == text)
        {
            return Ok(row);
        }
        if self.identities.len() == MAX_ROWS {
            return Err(format!("the loop has more than {MAX_ROWS} rows: `{text}` is one too many"));
        }
        let absent = RowProperties { is_shown: false, state: None, kind: NO_KIND };
        let stores = vec![S::default()];
        let codes = Map::from_iter([(S::default(), ABSENT)]);
        self.identities.push(Identity {
            entity,
            text,
            stores,
            codes,
            properties: vec![absent],
            answers: Map::default(),
        });
        Ok(self.identities.len() - 1)
    }

    pub(super) fn command(&self, number: u16) -> &DecodedCommand<S::Command> {
        &self.commands[usize::from(number)]
    }

    /// The actor that issues a command, if the declaration names one.
    pub(super) fn actor(&self, number: u16) -> Option<&str> {
        let command = self.system.command(self.command(number).id);
        self.system.actor_of(command).map(|actor| actor.name.as_str())
    }

    /// The number of different commands.
    pub(super) fn commands(&self) -> usize {
        self.commands.len()
    }

    /// The row with this identity, if some command addresses it.
    pub(super) fn row(&self, text: &str) -> Option<usize> {
        self.identities.iter().position(|identity| identity.text == text)
    }

    /// The number of identities.
    pub(super) fn count(&self) -> usize {
        self.identities.len()
    }

    /// The identity of a row as people write it.
    pub(super) fn text(&self, row: usize) -> &str {
        &self.identities[row].text
    }

    /// Executes a command. Returns the rows after it and its outcome.
    ///
    /// # Errors
    /// If the generated code and the interpreter differ.
    pub(super) fn step(&mut self, rows: &Codes, number: u16) -> Result<(Codes, Answer), String> {
        let row = self.command(number).row;
        let answer = match self.identities[row].answers.get(&(rows[row], number)) {
            Some(answer) => *answer,
            None => self.execute_and_cache(row, rows[row], number)?,
        };
        let mut after = *rows;
        after[row] = answer.after;
        Ok((after, answer))
    }

    fn execute_and_cache(&mut self, row: usize, before: u8, number: u16) -> Result<Answer, String> {
        let DecodedCommand { id, input, typed, .. } = &self.commands[usize::from(number)];
        let mut store = self.identities[row].stores[usize::from(before)].clone();
        let mut expected = self.decoded(&store)?;
        let step = interpret::step(&self.system, &expected, *id, input).map_err(|error| error.to_string())?;
        let reply = wire::to_value(&store.execute(typed.clone())).map_err(|error| error.to_string())?;
        let reply = oracle::decode_reply(&self.system, &reply).map_err(|error| error.to_string())?;
        interpret::apply(&mut expected, &step);
        if reply.outcome != step.outcome || self.decoded(&store)? != expected {
            let command = oracle::encode_command(&self.system, *id, input);
            return Err(format!("the generated code and the interpreter differ: {command}"));
        }
        let (outcome, accepted) = (step.outcome, !self.system.command(*id).outcome(step.outcome).is_rejection());
        let answer = Answer { after: self.intern_content(row, store)?, outcome, accepted };
        self.identities[row].answers.insert((before, number), answer);
        Ok(answer)
    }

    /// Returns the code of the row that this store holds.
    fn intern_content(&mut self, row: usize, store: S) -> Result<u8, String> {
        if let Some(number) = self.identities[row].codes.get(&store) {
            return Ok(*number);
        }
        let world = self.decoded(&store)?;
        let kind = self.intern_kind(&store);
        let identity = &mut self.identities[row];
        let number =
            u8::try_from(identity.stores.len()).map_err(|_| format!("`{}` is more than 256 rows", identity.text))?;
        let is_shown = store.views().first().is_some_and(|(_, rows)| !rows.is_empty());
        let state = world.rows(identity.entity).next().map(|row| row.state);
        identity.properties.push(RowProperties { is_shown, state, kind });
        identity.stores.push(store.clone());
        identity.codes.insert(store, number);
        Ok(number)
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
        let next = u16::try_from(self.kinds.len() + 1).unwrap_or(u16::MAX);
        *self.kinds.entry(kind).or_insert(next)
    }

    fn decoded(&self, store: &S) -> Result<World, String> {
        let mut world = World::empty(&self.system);
        for (name, json) in store.rows() {
            let entity = self.system.entities.iter().position(|entity| entity.name.text == name);
            let entity = EntityId(entity.ok_or_else(|| format!("a row of an undeclared entity `{name}`"))?);
            let row = oracle::decode_row(&self.system, entity, &json).map_err(|error| error.to_string())?;
            world.put(entity, row);
        }
        Ok(world)
    }

    /// A store that holds only this row.
    pub(super) fn alone(&self, row: usize, code: u8) -> &S {
        &self.identities[row].stores[usize::from(code)]
    }

    /// The rows that the first view shows; all others become absent.
    pub(super) fn listed(&self, rows: &Codes) -> Codes {
        let mut listed = [ABSENT; MAX_ROWS];
        for (row, identity) in self.identities.iter().enumerate() {
            if identity.properties[usize::from(rows[row])].is_shown {
                listed[row] = rows[row];
            }
        }
        listed
    }

    /// A store that holds all these rows.
    pub(super) fn store(&self, rows: &Codes) -> Result<S, String> {
        let mut store = S::default();
        for (identity, code) in self.identities.iter().zip(rows) {
            for (name, json) in identity.stores[usize::from(*code)].rows() {
                store.load(name, &json).map_err(|error| format!("a row cannot be read back: {error}"))?;
            }
        }
        Ok(store)
    }

    /// The rows as a world of the interpreter.
    pub(super) fn world(&self, rows: &Codes) -> Result<World, String> {
        self.decoded(&self.store(rows)?)
    }

    /// The contents of the listed rows without their identities, sorted.
    pub(super) fn kinds(&self, rows: &Codes) -> [u16; MAX_ROWS] {
        let mut kinds = [NO_KIND; MAX_ROWS];
        for (row, identity) in self.identities.iter().enumerate() {
            let properties = identity.properties[usize::from(rows[row])];
            kinds[row] = if properties.is_shown { properties.kind } else { NO_KIND };
        }
        kinds.sort_unstable();
        kinds
    }

    /// The covered cells.
    pub(super) fn cells(&self) -> impl Iterator<Item = Cell> + '_ {
        self.identities.iter().flat_map(move |identity| {
            identity.answers.iter().map(move |((before, number), answer)| {
                (self.command(*number).id, identity.properties[usize::from(*before)].state, answer.outcome)
            })
        })
    }

    /// The states that rows reached.
    pub(super) fn states(&self) -> impl Iterator<Item = (EntityId, StateId)> + '_ {
        self.identities.iter().flat_map(|identity| {
            identity
                .properties
                .iter()
                .filter_map(move |properties| properties.state.map(|state| (identity.entity, state)))
        })
    }
}
