//! The bound of a *phased system*, which executes old commands, converts the rows, and executes new commands. Its ids
//! are those of the [`Union`] of both versions, and one extra row holds the phase.
//!
//! A declared bound is joined with its old counterpart, so that each version meets the rows of the other:
//!
//! ```text
//!             keys of Order   amount of the old Pay   amount of the new Pay
//! old bound   1               5
//! new bound   2                                       7
//! joined      2, 1            5, 7                    7
//! ```
//!
//! The old command *borrows* the 7: the new rules are checked for the new values, so old rows must be able to have them.

use super::influence::{CommandInput, Cone};
use super::phases::{OLD, Purpose};
use super::renumber::Renumber;
use super::samples::{SampleValues, literal};
use super::senders::has_sender;
use super::union::{CodeVersion, Union};
use selvedge_spec::interpret::{Value, admits};
use selvedge_spec::ir::{
    Bound, CommandId, EntityId, Field, FirstRow, Literal, Name, RuleBody, SpanId, Start, System, Type,
};

/// The maximum number of values of one input in a small bound.
const MAX_VALUES: usize = 4;

/// The maximum number of combinations of the sampled inputs of one command.
const MAX_INPUTS: usize = 24;

/// The origin of a bound.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum BoundChoice {
    /// A bound of the new version. The old commands use the old bound of its name, or else the first, and the values of
    /// new inputs with their names.
    Declared(usize),
    /// This number of rows of each entity, and samples for the inputs.
    Small(usize),
}

impl BoundChoice {
    pub(super) fn describe(self, new: &System) -> String {
        match self {
            Self::Declared(index) => {
                let bound = &new.bounds[index];
                let left_out = (0..new.commands.len()).map(CommandId).filter(|id| bound.leaves_out(new, *id));
                let names: Vec<_> = left_out.map(|id| new.command(id).name.as_str()).collect();
                let without = if names.is_empty() { String::new() } else { format!(" (without {})", names.join(", ")) };
                format!("the bound `{}`{without}", bound.name)
            }
            Self::Small(1) => "a small bound (1 row of each entity, a few values)".to_owned(),
            Self::Small(rows) => format!("a small bound ({rows} rows of each entity, a few values)"),
        }
    }

    /// Finds a command that the bound of its version leaves out.
    pub(super) fn left_out_command<'u>(self, union: &'u Union<'_>) -> Option<&'u Name> {
        let Self::Declared(_) = self else { return None };
        let bounds = union.assuming_bounds(self);
        let is_left_out = |command: &usize| {
            let (version, id) = union.locate(*command);
            bounds.of(version).is_some_and(|bound| bound.leaves_out(union.version(version), id))
        };
        (0..union.system.commands.len()).find(is_left_out).map(|command| &union.declared_command(command).name)
    }
}

pub(super) struct BoundBuilder<'a> {
    pub(super) union: &'a Union<'a>,
    pub(super) choice: BoundChoice,
    pub(super) purpose: Purpose,
    /// The columns and inputs on which the rules depend. Only these inputs get several samples.
    pub(super) cone: &'a Cone<'a>,
    /// Numbers that the samples begin with.
    pub(super) numbers: &'a [i64],
}

/// The values of one input. `None` stands for an absent one.
type Domain = Vec<Option<Literal>>;

impl<'a> BoundBuilder<'a> {
    fn new_bound(&self) -> Option<&'a Bound> {
        if let BoundChoice::Declared(index) = self.choice { Some(&self.union.new.bounds[index]) } else { None }
    }

    fn old_bound(&self) -> Option<&'a Bound> {
        bound_or_first(self.union.old, self.new_bound().map(|bound| bound.name.as_str()))
    }

    /// The bound for a phased system of the union.
    pub(super) fn build(&self, phased: &System) -> Bound {
        let start = self.start(phased);
        let mut keys: Vec<_> =
            (0..self.union.system.entities.len()).map(|it| self.keys(EntityId(it), &start)).collect();
        let samples = SampleValues::new([self.union.new, self.union.old], self.numbers);
        let commands = 0..self.union.system.commands.len();
        let mut inputs: Vec<_> = commands.map(|command| self.inputs(command, &keys, &samples)).collect();

        // The entity of the phase has one row.
        keys.push(vec![Literal::Int(1)]);
        // In a search, the commands of the migration itself have no input but a key.
        for command in &phased.commands[inputs.len()..] {
            let mut domains = vec![Vec::new(); command.inputs.len()];
            domains[0] = keys[command.entity.0].iter().cloned().map(Some).collect();
            inputs.push(domains);
        }

        // Only a rule that reads the row on which a command was based needs commands in flight.
        let mut late = vec![0; keys.len()];
        for rule in &phased.rules {
            if let RuleBody::Step(step) = &rule.body
                && step.reads_basis()
            {
                late[step.entity.0] = self.new_bound().map_or(1, |bound| bound.late[step.entity.0]);
            }
        }
        let name = Name { text: self.choice.describe(self.union.new), at: SpanId::default() };
        Bound {
            name,
            docs: String::new(),
            keys,
            inputs,
            late,
            messages: Vec::new(),
            delay: Vec::new(),
            skew: self.union.skews(self.choice),
            start,
            derived: Vec::new(),
        }
    }

    /// The first worlds of the old version, in the phase `Old`.
    fn start(&self, phased: &System) -> Vec<Start> {
        let entity = EntityId(self.union.system.entities.len());
        let phase = FirstRow { entity, key: Literal::Int(1), states: vec![OLD], fields: Vec::new() };
        let mut old_starts: Vec<Vec<_>> = Vec::new();
        for start in self.old_bound().iter().flat_map(|bound| &bound.start) {
            old_starts.push(start.rows.iter().map(|row| self.renumbered_row(phased, row)).collect());
        }
        // Without a `start`, the old version begins with no rows.
        if old_starts.is_empty() {
            old_starts.push(Vec::new());
        }

        let mut starts = Vec::new();
        for added in self.added_rows() {
            for old_rows in &old_starts {
                let rows = old_rows.iter().chain(&added).chain([&phase]).cloned().collect();
                starts.push(Start { at: SpanId::default(), rows });
            }
        }
        starts
    }

    /// A first row of the old version as one of the union, in which the new fields are absent.
    fn renumbered_row(&self, phased: &System, old: &FirstRow) -> FirstRow {
        let renumber = Renumber::new(self.union);
        let place = &self.union.entities[old.entity.0];
        let entity = self.union.old.entity(old.entity);

        let mut fields = vec![vec![None]; phased.entity(place.id).fields.len()];
        for ((values, id), field) in old.fields.iter().zip(&place.fields).zip(&entity.fields) {
            fields[id.0] = values.iter().map(|value| Some(renumber.literal_of(&field.ty, value.as_ref()?))).collect();
        }
        let states = old.states.iter().map(|state| place.states[state.0]).collect();
        FirstRow { entity: place.id, key: renumber.literal_of(&entity.key.ty, &old.key), states, fields }
    }

    /// The choices of rows for the new entities that no command fills. Old code does not read them, so they can exist
    /// from the start.
    fn added_rows(&self) -> Vec<Vec<FirstRow>> {
        let added: Vec<_> = self.union.entered_by_hand().filter(|entity| !self.union.has_old_rows(*entity)).collect();

        let mut choices: Vec<Vec<_>> = Vec::new();
        if self.purpose != Purpose::Induction
            && let Some(bound) = self.union.assuming_bounds(self.choice).new
        {
            for start in &bound.start {
                choices.push(start.rows.iter().filter(|row| added.contains(&row.entity)).cloned().collect());
            }
        }
        choices.retain(|rows| !rows.is_empty());
        // The tables are empty right after the step. A rule about runs may wait until somebody has filled them.
        if choices.is_empty() || self.purpose == Purpose::Safety {
            choices.insert(0, Vec::new());
        }
        choices
    }

    /// The keys of both bounds, so that each version can address the rows of the other.
    fn keys(&self, entity: EntityId, start: &[Start]) -> Vec<Literal> {
        let system = &self.union.system;
        let ty = system.identity(entity);
        let mut keys: Vec<Literal> = self.new_bound().and_then(|it| it.keys.get(entity.0)).cloned().unwrap_or_default();
        if self.new_bound().is_some()
            && let Some(bound) = self.old_bound()
            && let Some(old) = self.union.entities.iter().position(|place| place.id == entity)
        {
            let old_type = self.union.old.identity(EntityId(old));
            keys.extend(bound.keys[old].iter().map(|key| Renumber::new(self.union).literal_of(old_type, key)));
        }
        // A small bound has no declared keys. A declared one lacks them for a removed entity if there is no old bound.
        if keys.is_empty() {
            let rows = if let BoundChoice::Small(rows) = self.choice { rows } else { 2 };
            keys.extend(SampleValues::default().of(system, ty, rows).iter().map(|key| literal(system, ty, key)));
        }
        keys.extend(start.iter().flat_map(|it| &it.rows).filter(|row| row.entity == entity).map(|row| row.key.clone()));
        let mut known = std::collections::BTreeSet::new();
        keys.retain(|key| known.insert(Value::from(key)));
        keys
    }

    /// The values of each input of a command of the union. A command with `from` or `reads` gets none, so no search
    /// sends it. [`senders`](super::senders) says why that is sound.
    fn inputs(&self, index: usize, keys: &[Vec<Literal>], samples: &SampleValues) -> Vec<Domain> {
        let command = &self.union.system.commands[index];
        let (version, declared) = self.union.declared(index);
        if has_sender(declared) {
            return vec![Vec::new(); command.inputs.len()];
        }

        let mut domains = Vec::new();
        let mut sampled = Vec::new();
        for (position, (input, field)) in command.inputs.iter().zip(&declared.inputs).enumerate() {
            let keyed_entity = match input.ty {
                Type::Ref(entity) => Some(entity),
                _ => (position == command.key_input).then_some(command.entity),
            };
            let given = self.declared_values(index, position, field);
            domains.push(match (given, keyed_entity) {
                (Some(values), None) => {
                    let borrowed = if self.union.is_old(index) { self.borrowed_values(field) } else { None };
                    self.joined_values(index, field, values, borrowed)
                }
                (Some(values), Some(_)) if self.restricts_keys(index, position) => {
                    self.joined_values(index, field, values, None)
                }
                // Any other key can name each row of the joined bound, also one that only the other version creates.
                (_, Some(entity)) => {
                    let may_be_absent = given.map_or(field.optional, |values| values.contains(&None));
                    let admitted = keys[entity.0].iter().filter(|key| fits(version, &field.ty, key));
                    admitted.cloned().map(Some).chain(may_be_absent.then_some(None)).collect()
                }
                (None, None) => {
                    sampled.push(position);
                    self.sampled_values(index, position, samples)
                }
            });
        }
        limit_combinations(&mut domains, &sampled);
        domains
    }

    /// The values of an input that no bound declares. One value is enough if no rule depends on the input.
    fn sampled_values(&self, command: usize, position: usize, samples: &SampleValues) -> Domain {
        let (version, declared) = self.union.declared(command);
        let Field { ty, optional, .. } = &declared.inputs[position];
        let is_relevant = self.cone.inputs.contains(&CommandInput { command, position });

        let mut domain = if *optional { vec![None] } else { Vec::new() };
        for value in samples.of(version, ty, if is_relevant { MAX_VALUES } else { 1 }) {
            domain.push(Some(self.in_union(command, ty, &literal(version, ty, &value))));
        }
        if !is_relevant {
            domain.truncate(1);
        }
        domain
    }

    /// The declared values of an input with the ids of the union. The `borrowed` values follow them.
    fn joined_values(&self, command: usize, field: &Field, declared: &Domain, borrowed: Option<&Domain>) -> Domain {
        // Without an old bound the values are borrowed ones, which have the ids of the union already.
        let mut values = if self.union.is_old(command) && self.old_bound().is_none() {
            declared.clone()
        } else {
            declared.iter().map(|value| Some(self.in_union(command, &field.ty, value.as_ref()?))).collect()
        };
        if let Some(borrowed) = borrowed {
            values.extend_from_slice(borrowed);
        }

        let mut known = std::collections::BTreeSet::new();
        values.retain(|value| known.insert(value.as_ref().map(Value::from)));
        values
    }

    /// A constant of a command's version, with the ids of the union.
    fn in_union(&self, command: usize, ty: &Type, value: &Literal) -> Literal {
        if self.union.is_old(command) { Renumber::new(self.union).literal_of(ty, value) } else { value.clone() }
    }

    /// The values that a declared bound gives an input, in the terms of its version.
    fn declared_values(&self, command: usize, position: usize, field: &Field) -> Option<&'a Domain> {
        let new_bound = self.new_bound()?;
        match (self.union.locate(command), self.old_bound()) {
            ((CodeVersion::New, id), _) => Some(&new_bound.inputs[id.0][position]),
            ((CodeVersion::Old, id), Some(old_bound)) => Some(&old_bound.inputs[id.0][position]),
            ((CodeVersion::Old, _), None) => self.borrowed_values(field),
        }
    }

    /// The values that the new bound gives an input with the name of this old one, if they fit it.
    fn borrowed_values(&self, field: &Field) -> Option<&'a Domain> {
        let new = self.union.new;
        let bound = self.new_bound()?;
        let inputs = new.commands.iter().zip(&bound.inputs).flat_map(|(it, domains)| it.inputs.iter().zip(domains));
        let mut of_namesakes = inputs.filter(|(input, _)| input.name.text == field.name.text).map(|(_, values)| values);
        of_namesakes.find(|values| values.iter().all(|value| can_borrow(self.union.old, field, value.as_ref())))
    }

    /// Returns true if the own bound of a command gives an input only some of the keys of an entity.
    fn restricts_keys(&self, command: usize, position: usize) -> bool {
        let (version, id) = self.union.locate(command);
        let bound = if version == CodeVersion::Old { self.old_bound() } else { self.new_bound() };
        let declared = self.union.declared_command(command);
        let entity = if let Type::Ref(entity) = declared.inputs[position].ty { entity } else { declared.entity };
        bound.is_some_and(|it| !it.inputs[id.0][position].iter().flatten().eq(&it.keys[entity.0]))
    }
}

/// Returns true if an old input can take a value of the new bound. That is a number, a text or an instant, which
/// means the same in both versions.
fn can_borrow(old: &System, input: &Field, value: Option<&Literal>) -> bool {
    let base = match value {
        None => return input.optional,
        Some(Literal::Newtype(_, base)) => base,
        Some(plain) => plain,
    };
    match (base, old.underlying_type(&input.ty)) {
        (Literal::Int(_), Type::Int) | (Literal::Text(_), Type::String) | (Literal::Timestamp(_), Type::Timestamp) => {
            fits(old, &input.ty, base)
        }
        _ => false,
    }
}

/// Shortens the longest of the domains at the `sampled` positions, until they have at most [`MAX_INPUTS`] combinations.
fn limit_combinations(domains: &mut [Domain], sampled: &[usize]) {
    while sampled.iter().map(|input| domains[*input].len()).fold(1, usize::saturating_mul) > MAX_INPUTS
        && let Some(longest) = sampled.iter().max_by_key(|input| domains[**input].len())
    {
        domains[*longest].pop();
    }
}

/// The bound with this name, or else the first.
pub(super) fn bound_or_first<'s>(system: &'s System, name: Option<&str>) -> Option<&'s Bound> {
    system.bounds.iter().find(|bound| Some(bound.name.as_str()) == name).or(system.bounds.first())
}

/// A bound without values. An induction with time needs some bound, and takes only the first worlds and the skews from it.
pub(super) fn empty_bound(system: &System) -> Bound {
    Bound {
        name: Name { text: "empty".to_owned(), at: SpanId::default() },
        docs: String::new(),
        keys: vec![Vec::new(); system.entities.len()],
        inputs: system.commands.iter().map(|command| vec![Vec::new(); command.inputs.len()]).collect(),
        late: vec![0; system.entities.len()],
        messages: Vec::new(),
        delay: vec![None; system.commands.len()],
        skew: vec![0; system.actors.len()],
        start: Vec::new(),
        derived: Vec::new(),
    }
}

fn fits(system: &System, ty: &Type, value: &Literal) -> bool {
    admits(system, ty, &value.into())
}
