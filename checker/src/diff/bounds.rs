//! Compares bounds, by the JSON of their values.

use super::Versions;
use super::first_worlds::{FirstWorlds, world_outside};
use super::notes::Notes;
use crate::pairing::Named;
use selvedge_spec::interpret::{Value, wire};
use selvedge_spec::ir::{Bound, Literal, System, Type};
use selvedge_spec::print::Printer;
use std::collections::{BTreeMap, BTreeSet};

const UNLIMITED_DELAY: i64 = i64::MAX;

/// Returns true if a bound of the old declaration allows all that one of the new declaration does.
pub(crate) fn covers_bound((old, before): (&System, &Bound), (new, after): (&System, &Bound)) -> bool {
    let versions = Versions { old, new };
    BoundExtent::new(versions, old, before).covers(&BoundExtent::new(versions, new, after))
}

/// A claim that both versions make, with the bounds after its `within`.
pub(super) struct LimitedClaim<'a> {
    pub(super) subject: String,
    /// The indices of the old bounds, and of the new ones. An empty list stands for every bound.
    pub(super) within: [&'a [usize]; 2],
    /// True for a `reach` or a `hazard`. It loses nothing in a smaller bound, whose paths the system has too.
    pub(super) asks_for_path: bool,
}

impl LimitedClaim<'_> {
    pub(super) fn compare(&self, versions: Versions<'_>, notes: &mut Notes) {
        let [before, after] = [(versions.old, self.within[0]), (versions.new, self.within[1])];
        let [old, new] = [before, after].map(|(system, within)| {
            within.iter().map(|index| BoundExtent::new(versions, system, &system.bounds[*index])).collect::<Vec<_>>()
        });

        let witness = Some(format!("{} -> {}", within_text(before), within_text(after)));
        let subject = &self.subject;
        if !covers(&new, &old) {
            notes.add(!self.asks_for_path, format!("{subject} is checked within fewer or smaller bounds"), witness);
        } else if !covers(&old, &new) {
            notes.fits(format!("{subject} is checked within more or larger bounds"), witness);
        }
    }
}

/// Returns true if each narrow bound lies within a wide one. An empty list stands for every bound.
fn covers(wide: &[BoundExtent], narrow: &[BoundExtent]) -> bool {
    if wide.is_empty() {
        return true;
    }
    !narrow.is_empty() && narrow.iter().all(|bound| wide.iter().any(|other| other.covers(bound)))
}

fn within_text((system, within): (&System, &[usize])) -> String {
    let names: Vec<&str> = within.iter().map(|index| system.bounds[*index].name.as_str()).collect();
    if names.is_empty() { "every bound".to_owned() } else { format!("within {}", names.join(", ")) }
}

/// The first rows, values and tolerances that a bound allows. Its room for messages is not compared.
struct BoundExtent {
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
    fn new(versions: Versions<'_>, system: &System, bound: &Bound) -> Self {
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
            starts.push(FirstWorlds::WITHOUT_ROWS);
        }

        let delays = system.commands.iter().zip(delay);
        let delays =
            delays.map(|(command, delay)| (format!("{}.delay", command.name), delay.unwrap_or(UNLIMITED_DELAY)));
        let skews = system.actors.iter().zip(skew).map(|(actor, skew)| (format!("{}.skew", actor.name), *skew));

        let index = bound.position_in(&system.bounds);
        let end = index.and_then(|index| system.end_of_runs(index)).map(|end| Printer::new(system).expr(end));
        Self { starts, end, values: dimensions, tolerances: delays.chain(skews).collect() }
    }

    /// Returns true if this bound allows all that another does, in the dimensions that both have.
    fn covers(&self, narrow: &Self) -> bool {
        let has_values = narrow
            .values
            .iter()
            .all(|(name, values)| self.values.get(name).is_none_or(|wide| wide.is_superset(values)));
        let has_tolerances =
            narrow.tolerances.iter().all(|(name, most)| self.tolerances.get(name).is_none_or(|wide| wide >= most));
        // `until` cuts runs short. Two such conditions are compared only by their text.
        let has_whole_runs = self.end.is_none() || self.end == narrow.end;

        has_values && has_tolerances && has_whole_runs && world_outside(&narrow.starts, &self.starts).is_none()
    }
}

/// A value as JSON; empty if it is absent.
fn value_text(system: &System, ty: &Type, value: Option<&Literal>) -> String {
    value.map_or(String::new(), |value| wire::encode_value(system, ty, &Value::from(value)).to_string())
}
