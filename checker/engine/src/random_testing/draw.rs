//! Random commands. Most are taken from the bound, because they lead far into a lifecycle. The others use two
//! identities, so that they address the same rows, and values outside every bound.

use crate::random_values::DrawValues;
use selvedge_spec::interpret::{Input, Value, World};
use selvedge_spec::ir::{CommandId, EntityId, Field, IntRange, System, Type, TypeKind};
use selvedge_spec::values;
use serde_json::json;

/// Boundary values of arithmetic and comparisons.
const INTEGERS: [i64; 12] = [0, 1, 2, 3, -1, 4, 5, 10_000, i64::MIN, i64::MAX, i64::MAX - 1, 1 << 53];

const TEXTS: [&str; 6] = ["", "a", "\"\\\n", "ö", "\u{1F980}", "a long text, which is not kept in place"];

const TIMES: [&str; 5] = [
    "2026-01-01T00:00:00Z",
    "2026-01-01T00:00:01Z",
    "2026-01-01T00:00:00.000000001Z",
    "0000-01-01T00:00:00Z",
    "9999-12-30T22:00:00.999999999Z",
];

/// Pauses in milliseconds, up to a month.
const PAUSES: [i64; 10] = [1, 1, 1, 2, 2, 3, 1_000, 3_600_000, 86_400_000, 31 * 86_400_000];

/// The longest pause, a century. A deadline at the end of time would stop the clock.
const LONGEST_PAUSE: i64 = 100 * 365 * 86_400_000;

/// The index of the first value that few bounds have as a key.
const FIRST_SPARE_KEY: usize = 4;

/// A seeded random generator: the same seed gives the same commands.
pub(super) struct Draw<'a> {
    random: fastrand::Rng,
    open_lists: Vec<&'a Type>,
}

impl<'a> Draw<'a> {
    pub(super) fn new(seed: u64) -> Self {
        Self { random: fastrand::Rng::with_seed(seed), open_lists: Vec::new() }
    }

    fn below(&mut self, limit: usize) -> usize {
        self.random.usize(..limit)
    }

    fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.below(from.len())]
    }

    /// One of the first worlds.
    pub(super) fn first_world<'w>(&mut self, worlds: &'w [World]) -> &'w World {
        if let [only] = worlds { only } else { &worlds[self.below(worlds.len())] }
    }

    /// The time before a command. Mostly none passes; else it often ends just before, at or after the next timer.
    pub(super) fn pause(&mut self, to_next_timer: Option<i64>) -> i64 {
        match (self.below(8), to_next_timer) {
            (0, Some(wait)) if wait <= LONGEST_PAUSE => wait + self.pick(&[-1, 0, 0, 1]),
            (0..3, _) => self.pick(&PAUSES),
            _ => 0,
        }
    }

    /// One of the given commands, or any command of the system.
    pub(super) fn command(&mut self, system: &'a System, known: &[(CommandId, Input)]) -> (CommandId, Input) {
        if known.is_empty() || self.below(8) == 0 {
            return self.any_command(system);
        }

        let mut drawn = known[self.below(known.len())].clone();
        // The rows of a bound soon exist, so a command would hardly ever find its own absent and the others present.
        let (id, input) = &mut drawn;
        let command = system.command(*id);
        if self.below(16) == 0 && system.creates_rows(command.entity) {
            let ty = &command.inputs[command.key_input].ty;
            input.0[command.key_input] = Some(values::nth(system, ty, FIRST_SPARE_KEY + self.below(2)));
        }
        drawn
    }

    fn any_command(&mut self, system: &'a System) -> (CommandId, Input) {
        let id = self.below(system.commands.len());
        let command = &system.commands[id];
        // No value depends on the rows.
        let world = &World::empty(system);
        let inputs = command.inputs.iter().enumerate().map(|(index, input)| {
            let is_key = index == command.key_input;
            if is_key { Some(self.key(system, command.entity, world)) } else { self.field(system, input, world) }
        });
        (CommandId(id), Input(inputs.collect()))
    }
}

impl<'a> DrawValues<'a> for Draw<'a> {
    /// Draws one of two identities, if the type has no limit or parts.
    fn key(&mut self, system: &'a System, entity: EntityId, world: &World) -> Value {
        let ty = system.identity(entity);
        match system.underlying_type(ty) {
            Type::String => values::text(system, ty, self.pick(&["a", "b"])),
            Type::Int if limited_range(system, ty).is_none() => Value::Int(self.pick(&[1, 2])),
            _ => self.value(system, ty, world),
        }
    }

    fn field(&mut self, system: &'a System, field: &'a Field, world: &World) -> Option<Value> {
        let is_absent = field.optional && self.below(3) == 0;
        if is_absent { None } else { Some(self.value(system, &field.ty, world)) }
    }

    fn length(&mut self) -> usize {
        self.below(3)
    }

    fn open_lists(&mut self) -> &mut Vec<&'a Type> {
        &mut self.open_lists
    }

    fn scalar(&mut self, system: &System, ty: &Type, _: &World) -> Value {
        match (system.underlying_type(ty), system.underlying_kind(ty)) {
            _ if let Some(IntRange { low, high }) = limited_range(system, ty) => {
                Value::Int(self.pick(&[low, high, low.midpoint(high)]))
            }
            (Type::Bool, _) => Value::Bool(self.below(2) > 0),
            // Small values are often equal, so that comparisons have both results.
            (Type::Int, _) if self.below(4) > 0 => Value::Int(self.pick(&[0, 1, 2, 3])),
            (Type::Int, _) => Value::Int(self.pick(&INTEGERS).into()),
            (Type::String, _) => values::text(system, ty, self.pick(&TEXTS)),
            (Type::Timestamp, _) => Value::Timestamp(self.pick(&TIMES).parse().expect("an instant")),
            (Type::Json, _) => Value::json(&[json!(null), json!({"b": 1, "a": []}), json!(-0.5)][self.below(3)]),
            (_, Some(TypeKind::Enum(variants))) => Value::Variant(self.below(variants.len())),
            _ => values::sample(system, ty, 1),
        }
    }
}

/// Returns the range that a newtype, or one that it wraps, has declared.
fn limited_range(system: &System, ty: &Type) -> Option<IntRange> {
    let Type::Named(id) = ty else { return None };
    let TypeKind::Newtype(base, limit) = &system.type_def(*id).kind else { return None };
    limit.range().or_else(|| limited_range(system, base))
}

#[cfg(test)]
mod tests {
    use crate::declaration::Declaration;
    use crate::random_testing::draw::*;
    use std::collections::BTreeSet;

    const LAMPS: &str = "context small.lamps {
        enum Colour { Red, Green, Blue }
        newtype Steps(Int in 1..=3);
        entity Lamp { key lamp: Int; states initial final Lit; }
        command Light(lamp: Int, colour: Colour?, steps: Steps, dim: Bool) on Lamp[lamp] { lit when absent => create; stays otherwise => keep; }
        bound one { Lamp: 1; colour: {none}; steps: {1}; dim: {true}; }
    }";

    /// The generator reaches every combination where there are few: two identities, three colours or none, three steps,
    /// dim or not.
    #[test]
    fn every_combination_of_few_values_is_drawn() {
        let lamps =
            Declaration::parse("lamps.life", LAMPS, false).unwrap_or_else(|no| panic!("{}", no.message)).lowered;
        let mut draw = Draw::new(1);
        let drawn: BTreeSet<_> = (0..2_000).map(|_| draw.command(&lamps, &[])).collect();
        assert_eq!(drawn.len(), 2 * 4 * 3 * 2);
    }

    #[test]
    fn a_record_that_contains_itself_gets_finite_values() {
        let text = "context small.trees {
            record Node { left: List<Node>, right: List<Node> }
            entity Tree { key id: Int; root: Node; states initial final Planted; }
            command Plant(id: Int, root: Node) on Tree[id] { made when absent => create, set { root }; stays otherwise => keep; }
        }";
        let trees = Declaration::parse("trees.life", text, false).unwrap_or_else(|no| panic!("{}", no.message)).lowered;
        let mut draw = Draw::new(1);
        let drawn: BTreeSet<_> = (0..200).map(|_| draw.command(&trees, &[])).collect();
        assert!(drawn.len() > 100, "only {} different commands", drawn.len());
    }
}
