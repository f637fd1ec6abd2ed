//! Makes the probes of one command at random: with new values, with values that equal others, and with other rows.

use super::branches::ProbeAnswer;
use super::probe::{Probe, ProbeSite, related_entities};
use crate::rules::facts::fitted;
use crate::runs::inputs::RandomInputs;
use selvedge_spec::interpret::{Input, Row, Value, World, admits};
use selvedge_spec::ir::{
    CommandId, EntityId, Field, RustType, StateId, System, Type, constants_in, outcome_conditions,
};

/// The maximum number of changes between a probe and its variant.
const MAX_CHANGES: usize = 3;

#[derive(Clone, Copy)]
enum Change {
    /// A site gets a random value.
    Draw,
    /// A site gets a value that the probe or a guard has.
    Copy,
    /// A row is created, or put into another state.
    PutRow,
    RemoveRow,
}

const CHANGES: [Change; 7] =
    [Change::Draw, Change::Draw, Change::Copy, Change::Copy, Change::PutRow, Change::PutRow, Change::RemoveRow];

pub(super) struct Mutator<'a> {
    system: &'a System,
    command: CommandId,
    inputs: RandomInputs<'a>,
    entities: Vec<EntityId>,
    /// The texts in the guards.
    texts: Vec<Value>,
}

impl<'a> Mutator<'a> {
    pub(super) fn new(system: &'a System, id: CommandId, mut inputs: RandomInputs<'a>) -> Self {
        let command = system.command(id);
        let conditions: Vec<_> = command.outcomes.iter().flat_map(outcome_conditions).collect();
        let mut texts: Vec<_> = constants_in(&conditions, &[]).iter().map(Value::from).collect();
        texts.retain(|constant| matches!(constant, Value::Text(_)));

        inputs.change_style();
        Self { system, command: id, inputs, entities: Vec::from_iter(related_entities(command)), texts }
    }

    /// Returns a probe without rows, and one for each state of the addressed row.
    pub(super) fn for_each_state(&mut self) -> Vec<Probe> {
        let command = self.system.command(self.command);
        let mut probes = vec![self.without_rows()];
        for state in self.system.entity(command.entity).state_ids() {
            let mut probe = self.without_rows();
            let key = probe.input.0[command.key_input].clone().expect("a key is not optional");
            self.put_row(&mut probe, command.entity, key, state);
            probes.push(probe);
        }
        probes
    }

    /// Returns one of some probes after a few changes.
    pub(super) fn variant_of_any(&mut self, probes: &[(Probe, ProbeAnswer)]) -> Probe {
        self.inputs.change_style();
        let Some((probe, _)) = self.inputs.random.choice(probes) else { return self.without_rows() };
        let changes = self.inputs.random.usize(1..=MAX_CHANGES);
        (0..changes).fold(probe.clone(), |probe, _| self.changed(&probe).unwrap_or(probe))
    }

    fn without_rows(&mut self) -> Probe {
        let system = self.system;
        let world = World::empty(system);
        let input = Input(self.fields(&system.command(self.command).inputs, &world, system.clock_start));
        Probe { world, now: system.clock_start, command: self.command, input }
    }

    /// Makes one change; `None` if the probe has nothing to which the chosen one applies.
    fn changed(&mut self, probe: &Probe) -> Option<Probe> {
        let system = self.system;
        let sites = probe.sites(system);
        let site = self.inputs.random.choice(&sites)?;
        let mut changed = probe.clone();

        match self.inputs.one_of(&CHANGES) {
            Change::Draw => {
                let value = self.value(site.ty, site.is_optional, &probe.world, probe.now);
                changed = probe.with(system, site, value);
            }
            Change::Copy => changed = probe.with(system, site, Some(self.known_value(site.ty, probe, &sites)?)),
            Change::PutRow => {
                let entity = self.inputs.one_of(&self.entities);
                let ty = system.identity(entity);
                let known = if self.inputs.one_in(4) { None } else { self.known_value(ty, probe, &sites) };
                let key = known.unwrap_or_else(|| self.inputs.value(ty, &probe.world, probe.now));
                let state = StateId(self.inputs.random.usize(..system.entity(entity).states.len()));
                self.put_row(&mut changed, entity, key, state);
            }
            Change::RemoveRow => {
                let (entity, row) = self.inputs.random.choice(probe.world.all_rows().collect::<Vec<_>>())?;
                changed.world.remove(entity, &row.key);
            }
        }
        Some(changed)
    }

    /// Puts the row with a key into a state. A new row mostly resembles another, so that a `count` can select both.
    fn put_row(&mut self, probe: &mut Probe, entity: EntityId, key: Value, state: StateId) {
        let declared = self.system.entity(entity);
        let other = if self.inputs.one_in(3) { None } else { self.inputs.random.choice(probe.world.rows(entity)) };
        let fields = match probe.world.row(entity, &key).or(other) {
            Some(row) => row.fields.clone(),
            None => self.fields(&declared.fields, &probe.world, probe.now),
        };
        probe.world.put(entity, fitted(self.system, declared, Row { key, state, fields }));
    }

    /// Chooses a value of a type among those at the sites, the keys of the rows, and the texts of the guards.
    fn known_value(&mut self, ty: &Type, probe: &Probe, sites: &[ProbeSite<'_>]) -> Option<Value> {
        let system = self.system;
        let keys = probe.world.all_rows().map(|(entity, row)| (system.identity(entity), &row.key));
        let values = sites.iter().filter_map(|site| Some((site.ty, site.value.as_ref()?))).chain(keys);

        // Another text need not be legal for a Rust type.
        let is_rust = RustType::of(system, ty).is_some();
        let fits =
            |other: &Type| other == ty || !is_rust && system.underlying_type(other) == system.underlying_type(ty);
        let mut known: Vec<_> = values.filter(|(other, _)| fits(other)).map(|(_, value)| value).collect();
        if fits(&Type::String) {
            known.extend(&self.texts);
        }
        known.retain(|value| admits(system, ty, value));
        self.inputs.random.choice(known).cloned()
    }

    fn fields(&mut self, fields: &'a [Field], world: &World, now: i64) -> Vec<Option<Value>> {
        fields.iter().map(|field| self.value(&field.ty, field.optional, world, now)).collect()
    }

    fn value(&mut self, ty: &'a Type, is_optional: bool, world: &World, now: i64) -> Option<Value> {
        if is_optional && self.inputs.one_in(3) { None } else { Some(self.inputs.value(ty, world, now)) }
    }
}
