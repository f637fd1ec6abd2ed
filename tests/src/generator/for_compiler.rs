//! Edits for the tests that compile a declaration. They change no answer, but need care in Rust.

use super::outline::{Field, Outline};
use fastrand::Rng;

/// Comparisons of computed constants that are true, but not in 32 bits.
const WIDE_CONSTANTS: [&str; 4] =
    ["3 * 1000000000 > 7", "65536 * 65536 != 0", "0 - 3000000000 < 1 + 1", "Int(2147483647 + 1) >= 5"];

/// Values of an optional record. The analysis learns from them which of its optional fields are present.
const WRAPS: [&str; 5] = [
    "{ size = 1 }",
    "{ size = 2, lining = { is_soft = true } }",
    "{ lining = { is_soft = false } }",
    "{ lining = { is_soft = none } }",
    "none",
];

pub(super) fn edit(outline: &mut Outline, random: &mut Rng) {
    if random.u8(..3) == 0 {
        compare_wide_constants(outline, random);
    }
    if random.u8(..3) == 0 {
        store_optional_record(outline, random);
    }
}

fn compare_wide_constants(outline: &mut Outline, random: &mut Rng) {
    let outcomes = outline.commands.iter_mut().flat_map(|command| &mut command.outcomes);
    // The analysis needs the plain tests of presence and state, to see that a later outcome has its row.
    let guards = outcomes.filter_map(|outcome| outcome.guard.as_mut()).filter(|guard| guard.contains(" && "));
    if let Some(guard) = random.choice(guards.collect::<Vec<_>>()) {
        guard.extend([" && ", WIDE_CONSTANTS[random.usize(..WIDE_CONSTANTS.len())]]);
    }
}

fn store_optional_record(outline: &mut Outline, random: &mut Rng) {
    let records = ["record Lining { is_soft: Bool? }", "record Wrap { size: Int?, lining: Lining? }"];
    outline.definitions.extend(records.map(String::from));
    outline.entities[0].fields.push(Field::new("wrap", "Wrap?"));

    let commands = outline.commands.iter_mut().filter(|command| command.entity == "Lamp");
    for outcome in commands.flat_map(|command| &mut command.outcomes) {
        let is_update = outcome.effects.iter().any(|effect| effect.starts_with("move ") || effect.starts_with("set "));
        if is_update && random.bool() {
            outcome.effects.insert(0, format!("set {{ wrap = {} }}", WRAPS[random.usize(..WRAPS.len())]));
        }
    }
}
