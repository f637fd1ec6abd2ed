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
//! This file has the keys and the first worlds. `domains` has the values of the inputs.

mod domains;

use super::influence::Cone;
use super::phases::{OLD, PHASE_KEY, Purpose, phase_entity};
use super::renumber::Renumber;
use super::samples::{SampleValues, literal};
use super::union::Union;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{
    Bound, CommandId, EntityId, FieldId, FirstRow, Literal, Name, RuleBody, SpanId, Start, System,
};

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
    /// The choice for an induction or for runs. They are not limited to a bound, and take from it only the first worlds
    /// and the assumptions about time, which are the same in all small bounds.
    pub(super) const FOR_UNBOUNDED: Self = Self::Small(1);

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

/// The rows that the added tables have in one first world. It can be empty.
type AddedRows = Vec<FirstRow>;

pub(super) struct BoundBuilder<'a> {
    pub(super) union: &'a Union<'a>,
    pub(super) choice: BoundChoice,
    /// The method that gets the bound: a search for safety, a search for rules about runs, or an induction.
    pub(super) purpose: Purpose,
    /// The columns and inputs on which the rules depend. Only these inputs get several samples.
    pub(super) cone: &'a Cone<'a>,
    /// Numbers that the samples begin with.
    pub(super) numbers: &'a [i64],
}

impl<'a> BoundBuilder<'a> {
    /// The new bound that gives keys and values; `None` for a small bound.
    fn new_bound(&self) -> Option<&'a Bound> {
        if let BoundChoice::Declared(index) = self.choice { Some(&self.union.new.bounds[index]) } else { None }
    }

    /// The old bound with the name of the new one, or else the first. A small bound takes only its first worlds.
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
        let mut inputs: Vec<_> = commands.map(|command| self.domains(command, &keys, &samples)).collect();

        // The entity of the phase has one row.
        keys.push(vec![Literal::Int(PHASE_KEY)]);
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
        let entity = phase_entity(self.union);
        let phase = FirstRow { entity, key: Literal::Int(PHASE_KEY), states: vec![OLD], fields: Vec::new() };
        let mut old_starts: Vec<Vec<_>> = Vec::new();
        for start in self.old_bound().iter().flat_map(|bound| &bound.start) {
            old_starts.push(start.rows.iter().map(|row| self.renumbered_row(phased, row)).collect());
        }
        // Without a `start`, the old version begins with no rows.
        if old_starts.is_empty() {
            old_starts.push(Vec::new());
        }

        let mut starts = Vec::new();
        for added in self.choices_of_added_rows() {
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
        let ids = &self.union.ids;
        let old_entity = self.union.old.entity(old.entity);
        let entity = ids.entity_in_union(old.entity);

        let mut fields = vec![vec![None]; phased.entity(entity).fields.len()];
        for (index, (values, field)) in old.fields.iter().zip(&old_entity.fields).enumerate() {
            let values = values.iter().map(|value| Some(renumber.literal_of(&field.ty, value.as_ref()?)));
            fields[ids.field_in_union(old.entity, FieldId(index)).0] = values.collect();
        }
        let states = old.states.iter().map(|state| ids.state_in_union(old.entity, *state)).collect();
        FirstRow { entity, key: renumber.literal_of(&old_entity.key.ty, &old.key), states, fields }
    }

    /// The alternatives for the first rows of the *added tables*: those that only the new version has, and that no
    /// command fills. Old code does not read them, so their rows can exist from the start.
    ///
    /// If the new version adds `Plan`, and its bound starts with the plan `basic`, a search for safety has two
    /// alternatives: no plan, and `basic`.
    fn choices_of_added_rows(&self) -> Vec<AddedRows> {
        let only_empty_tables = vec![AddedRows::new()];
        match self.purpose {
            // An induction has commands that enter such rows.
            Purpose::Induction => only_empty_tables,
            // The tables are empty right after the conversion, and somebody fills them later.
            Purpose::Safety => [only_empty_tables, self.declared_added_rows()].concat(),
            // A rule about runs may wait until the tables are filled.
            Purpose::Runs => {
                let declared_choices = self.declared_added_rows();
                if declared_choices.is_empty() { only_empty_tables } else { declared_choices }
            }
        }
    }

    /// The rows of the added tables in each first world of the new version that has some.
    fn declared_added_rows(&self) -> Vec<AddedRows> {
        let added: Vec<_> = self.union.entered_by_hand().filter(|entity| !self.union.has_old_rows(*entity)).collect();

        // Unlike `new_bound`, this gives a declared bound for a small one too.
        let new_bound = self.union.assuming_bounds(self.choice).new;
        let starts = new_bound.into_iter().flat_map(|bound| &bound.start);
        let choices =
            starts.map(|start| start.rows.iter().filter(|row| added.contains(&row.entity)).cloned().collect());
        choices.filter(|rows: &AddedRows| !rows.is_empty()).collect()
    }

    /// The keys of both bounds, so that each version can address the rows of the other.
    fn keys(&self, entity: EntityId, start: &[Start]) -> Vec<Literal> {
        let system = &self.union.system;
        let ty = system.identity(entity);
        let mut keys: Vec<Literal> = self.new_bound().and_then(|it| it.keys.get(entity.0)).cloned().unwrap_or_default();
        if matches!(self.choice, BoundChoice::Declared(_))
            && let Some(bound) = self.old_bound()
            && let Some(old_entity) = self.union.ids.old_entity(entity)
        {
            let old_type = self.union.old.identity(old_entity);
            keys.extend(bound.keys[old_entity.0].iter().map(|key| Renumber::new(self.union).literal_of(old_type, key)));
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
}

/// The first worlds of a phased system.
pub(super) fn first_worlds(union: &Union<'_>, phased: &System, choice: BoundChoice, purpose: Purpose) -> Vec<Start> {
    BoundBuilder { union, choice, purpose, cone: &Cone::new(union), numbers: &[] }.start(phased)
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
