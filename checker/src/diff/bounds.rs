//! Compares bounds, by the JSON of their values.
//!
//! Each row of a `start` has one or more *forms*. `Lamp[1] in {Off, On}` has two, and with a second such row there are four
//! first worlds. Their number grows quickly, so two starts are first compared by the forms of each row. Only a start
//! that no single other start includes has its worlds listed, because several others may include them together.

use super::Versions;
use super::notes::Notes;
use super::observe::{row_json, with_entity};
use selvedge_spec::internal::is_actor_list;
use selvedge_spec::interpret::{self, Value, wire};
use selvedge_spec::ir::{Bound, FirstRow, Literal, Start, System, Type};
use selvedge_spec::print::Printer;
use std::collections::{BTreeMap, BTreeSet};

/// Compares the rows with which the bounds start. Where no command creates rows, they are the only rows there are.
pub(super) fn first_rows(versions: Versions<'_>, notes: &mut Notes) {
    let [old, new] = [versions.old, versions.new].map(|system| {
        let starts = system.bounds.iter().flat_map(|bound| &bound.start);
        // Every store can begin without rows.
        let empty = FirstWorlds(Vec::new());
        starts.map(|start| FirstWorlds::new(versions, system, start)).chain([empty]).collect::<Vec<_>>()
    });
    if let Some(world) = world_outside(&old, &new) {
        notes.breaks("no bound starts with these rows any more".to_owned(), Some(world));
    } else if let Some(world) = world_outside(&new, &old) {
        notes.fits("a bound now starts with these rows".to_owned(), Some(world));
    }
}

/// The worlds of one `start`: for each row, the JSON of its forms. Entities that only one declaration has are left out,
/// because `wire` reports them.
struct FirstWorlds(Vec<BTreeSet<String>>);

impl FirstWorlds {
    fn new(versions: Versions<'_>, system: &System, Start { rows, at: _ }: &Start) -> Self {
        let shared = rows.iter().filter(|row| versions.share(system.entity(row.entity)));
        Self(shared.map(|row| forms_of(versions, system, row)).collect())
    }

    /// Returns true if all worlds of another `start` are among these. Rows have different keys, so no two of them
    /// match the same row.
    fn includes(&self, other: &Self) -> bool {
        self.0.len() == other.0.len() && other.0.iter().all(|forms| self.0.iter().any(|own| own.is_superset(forms)))
    }

    /// Each world on its own.
    fn each(&self) -> impl Iterator<Item = Self> {
        (0..self.0.iter().map(BTreeSet::len).product()).map(|number| self.nth(number))
    }

    /// The world with a number, whose digits in a mixed radix choose the form of each row.
    fn nth(&self, mut number: usize) -> Self {
        let mut rows = Vec::new();
        for forms in &self.0 {
            rows.push(forms.iter().nth(number % forms.len()).into_iter().cloned().collect());
            number /= forms.len();
        }
        Self(rows)
    }
}

fn forms_of(versions: Versions<'_>, system: &System, first: &FirstRow) -> BTreeSet<String> {
    let forms = interpret::first_rows(first).into_iter().map(|row| row_json(versions, system, first.entity, &row));
    forms.map(|json| with_entity(system, first.entity, json).to_string()).collect()
}

/// Finds a world of some starts that the others lack, as JSON.
fn world_outside(starts: &[FirstWorlds], others: &[FirstWorlds]) -> Option<String> {
    let is_outside = |worlds: &FirstWorlds| !others.iter().any(|other| other.includes(worlds));
    let world = starts.iter().filter(|start| is_outside(start)).flat_map(FirstWorlds::each).find(is_outside)?;
    Some(format!("[{}]", world.0.into_iter().flatten().collect::<Vec<_>>().join(",")))
}

/// Returns true if a bound of the old declaration allows all that one of the new declaration does.
pub(crate) fn covers_bound((old, before): (&System, &Bound), (new, after): (&System, &Bound)) -> bool {
    let versions = Versions { old, new };
    BoundExtent::new(versions, old, before).covers(&BoundExtent::new(versions, new, after))
}

/// The first rows, values and tolerances that a bound allows. Its room for messages is not compared.
pub(super) struct BoundExtent {
    starts: Vec<FirstWorlds>,
    /// The values of each dimension, under a name that is the same in both versions: `Order keys` for the keys of an
    /// entity, `Order late` for the number of commands in flight to one of its rows, or `Pay.amount` for an input.
    values: BTreeMap<String, BTreeSet<String>>,
    /// The greatest delay of each timer and the greatest skew of each actor.
    tolerances: BTreeMap<String, i64>,
    /// The condition after `until`.
    end: Option<String>,
}

impl BoundExtent {
    pub(super) fn new(versions: Versions<'_>, system: &System, bound: &Bound) -> Self {
        let Bound { keys, inputs, late, start, delay, skew, messages: _, name: _, docs: _, derived: _ } = bound;

        let mut dimensions = BTreeMap::new();
        for ((entity, entity_keys), most_late) in system.entities.iter().zip(keys).zip(late) {
            let key_texts = entity_keys.iter().map(|key| value_text(system, &entity.key.ty, Some(key)));
            dimensions.insert(format!("{} keys", entity.name), key_texts.collect());
            // With all smaller counts in the set, a greater limit gives a superset.
            dimensions
                .insert(format!("{} late", entity.name), (0..=*most_late).map(|count| count.to_string()).collect());
        }
        for (command, values_of_inputs) in system.commands.iter().zip(inputs) {
            for (field, values) in command.inputs.iter().zip(values_of_inputs) {
                let value_texts = values.iter().map(|value| value_text(system, &field.ty, value.as_ref()));
                dimensions.insert(format!("{}.{}", command.name, field.wire), value_texts.collect());
            }
        }

        let mut starts: Vec<_> = start.iter().map(|start| FirstWorlds::new(versions, system, start)).collect();
        if start.is_empty() {
            starts.push(FirstWorlds(Vec::new()));
        }

        let delays = system.commands.iter().zip(delay);
        let delays = delays.map(|(command, delay)| (format!("{}.delay", command.name), delay.unwrap_or(i64::MAX)));
        // An actor list is the made-up actor of a command with several names after `by`. Only declared actors count.
        let skews = system.actors.iter().zip(skew).filter(|(actor, _)| !is_actor_list(&actor.name));
        let skews = skews.map(|(actor, skew)| (format!("{}.skew", actor.name), *skew));

        let index = system.bounds.iter().position(|it| it.name.text == bound.name.text);
        let end = index.and_then(|index| system.end_of_runs(index)).map(|end| Printer::new(system).expr(end));
        Self { starts, end, values: dimensions, tolerances: delays.chain(skews).collect() }
    }

    /// Returns true if this bound allows all that another does, in the dimensions that both have.
    pub(super) fn covers(&self, narrow: &Self) -> bool {
        narrow.values.iter().all(|(name, values)| self.values.get(name).is_none_or(|wide| wide.is_superset(values)))
            && narrow.tolerances.iter().all(|(name, most)| self.tolerances.get(name).is_none_or(|wide| wide >= most))
            // `until` cuts runs short. Two such conditions are compared only by their text.
            && (self.end.is_none() || self.end == narrow.end)
            && world_outside(&narrow.starts, &self.starts).is_none()
    }
}

/// A value as JSON; empty if it is absent.
fn value_text(system: &System, ty: &Type, value: Option<&Literal>) -> String {
    value.map_or(String::new(), |value| wire::encode_value(system, ty, &Value::from(value)).to_string())
}
