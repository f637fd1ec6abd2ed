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
//! A *small* bound is made up, but takes its first worlds and its assumptions about time from declared bounds:
//!
//! | part | for a declared bound | for a small bound |
//! |---|---|---|
//! | keys and values | that bound and its old counterpart | samples |
//! | first rows of old tables | its old counterpart | the first old bound |
//! | first rows of added tables | that bound | the new bound that `--bound` names, or else the first |
//!
//! This file has the keys, `domains` the values of the inputs, and `start` the first worlds.

mod domains;
mod start;

pub(super) use start::{first_worlds, starts_like_new_version};

use super::influence::Cone;
use super::phases::{PHASE_KEY, Purpose};
use super::renumber::Renumber;
use super::samples::{SampleValues, literal};
use super::union::Union;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Bound, CommandId, EntityId, Literal, Name, RuleBody, SpanId, Start, System};

/// The number of rows of an entity for which a declared bound and its old counterpart have no keys.
const ROWS_WITHOUT_DECLARED_KEYS: usize = 2;

/// The number of commands in flight to one row in a small bound, if a rule needs any.
const IN_FLIGHT_IN_SMALL_BOUND: usize = 1;

/// The origin of a bound.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BoundChoice {
    /// A bound of the new version. The old commands use the old bound of its name, or else the first, and the values of
    /// new inputs with their names.
    Declared(usize),
    /// This number of rows of each entity, and samples for the inputs.
    Small(usize),
}

impl BoundChoice {
    /// The choice for an induction or for runs. They are not limited to a bound, and take from it only the first worlds
    /// and the assumptions about time, which are the same in all small bounds.
    pub(super) const FOR_UNBOUNDED: Self = Self::Small(1);

    /// The index of a declared bound.
    pub(super) fn declared(self) -> Option<usize> {
        if let Self::Declared(index) = self { Some(index) } else { None }
    }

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

    /// The new bound that gives keys and values; `None` for a small bound.
    fn new_bound<'a>(self, union: &Union<'a>) -> Option<&'a Bound> {
        self.declared().map(|index| &union.new.bounds[index])
    }

    /// The old bound with the name of the new one, or else the first. For a small bound it is always the first,
    /// and gives only its first worlds.
    fn old_bound<'a>(self, union: &Union<'a>) -> Option<&'a Bound> {
        bound_or_first(union.old, self.new_bound(union).map(|bound| bound.name.as_str()))
    }
}

pub(super) struct BoundBuilder<'a> {
    pub(super) union: &'a Union<'a>,
    pub(super) choice: BoundChoice,
    /// The method that gets the bound: a search for safety, a search for rules about runs, or an induction.
    pub(super) purpose: Purpose,
    /// The columns and inputs on which the rules depend. Only these inputs get several samples.
    pub(super) cone: &'a Cone<'a>,
    /// Numbers that the samples begin with.
    pub(super) numbers: &'a [i128],
}

impl BoundBuilder<'_> {
    /// The bound for a phased system of the union.
    pub(super) fn build(&self, phased: &System) -> Bound {
        let union = self.union;
        let start = first_worlds(union, phased, self.choice, self.purpose);
        let mut keys: Vec<_> = (0..union.system.entities.len()).map(|it| self.keys(EntityId(it), &start)).collect();
        let samples = SampleValues::new([union.new, union.old], self.numbers);
        let commands = 0..union.system.commands.len();
        let mut inputs: Vec<_> = commands.map(|command| self.domains(command, &keys, &samples)).collect();

        // After the items of the union come the entity of the phase, which has one row, and the commands of the
        // migration itself. In a search, their only input is a key, which comes first.
        keys.push(vec![Literal::Int(PHASE_KEY)]);
        for command in &phased.commands[union.system.commands.len()..] {
            let mut domains = vec![Vec::new(); command.inputs.len()];
            domains[0] = keys[command.entity.0].iter().cloned().map(Some).collect();
            inputs.push(domains);
        }

        Bound {
            name: Name { text: self.choice.describe(union.new), at: SpanId::default() },
            docs: String::new(),
            late: self.commands_in_flight(phased, keys.len()),
            keys,
            inputs,
            messages: Vec::new(),
            delay: Vec::new(),
            skew: union.skews(self.choice),
            start,
            derived: Vec::new(),
        }
    }

    /// For each entity, the number of commands that can be in flight to one of its rows. Only a rule that reads the row
    /// on which a command was based needs any.
    fn commands_in_flight(&self, phased: &System, entity_count: usize) -> Vec<usize> {
        let mut late = vec![0; entity_count];
        for rule in &phased.rules {
            if let RuleBody::Step(step) = &rule.body
                && step.reads_basis()
            {
                let declared = self.choice.new_bound(self.union).map(|bound| bound.late[step.entity.0]);
                late[step.entity.0] = declared.unwrap_or(IN_FLIGHT_IN_SMALL_BOUND);
            }
        }
        late
    }

    /// The keys of both bounds, so that each version can address the rows of the other.
    fn keys(&self, entity: EntityId, start: &[Start]) -> Vec<Literal> {
        let system = &self.union.system;
        let ty = system.identity(entity);
        let mut keys: Vec<Literal> =
            self.choice.new_bound(self.union).and_then(|it| it.keys.get(entity.0)).cloned().unwrap_or_default();
        if matches!(self.choice, BoundChoice::Declared(_))
            && let Some(bound) = self.choice.old_bound(self.union)
            && let Some(old_entity) = self.union.ids.old_entity(entity)
        {
            let old_type = self.union.old.identity(old_entity);
            keys.extend(bound.keys[old_entity.0].iter().map(|key| Renumber::new(self.union).literal_of(old_type, key)));
        }

        // A small bound has no declared keys. A declared one lacks them for a removed entity if there is no old bound.
        if keys.is_empty() {
            let rows = if let BoundChoice::Small(rows) = self.choice { rows } else { ROWS_WITHOUT_DECLARED_KEYS };
            keys.extend(SampleValues::default().of(system, ty, rows).iter().map(|key| literal(system, ty, key)));
        }

        keys.extend(start.iter().flat_map(|it| &it.rows).filter(|row| row.entity == entity).map(|row| row.key.clone()));
        let mut known = std::collections::BTreeSet::new();
        keys.retain(|key| known.insert(Value::from(key)));
        keys
    }
}

/// The bound with this name, or else the first.
pub(super) fn bound_or_first<'s>(system: &'s System, name: Option<&str>) -> Option<&'s Bound> {
    system.bounds.iter().find(|bound| Some(bound.name.as_str()) == name).or(system.bounds.first())
}

/// A bound without values. An induction with time needs some bound, and takes only the first worlds and the skews from
/// it.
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
