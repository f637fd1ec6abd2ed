//! The forms of Rust: conditional values, patterns, functions, bits, arrays, enums with data, and the order of lists.

use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if draft.has(Construct::RustExpressions) {
        add_conditionals(draft);
        add_bits(draft);
    }
    if draft.has(Construct::Composites) {
        if draft.one_in(2) { add_array(draft) } else { add_enum(draft) }
    }
    if draft.has(Construct::ListOrder) {
        add_list_order(draft);
    }
}

fn add_conditionals(draft: &mut Draft) {
    draft.define("flip", "fn flip(level: <level_type>) -> <level_type> { if level == 0 { 1 } else { 0 } }");
    draft.define(
        "raised",
        "fn raised(level: <level_type>) -> Option< <level_type> > { match level { 1 => Some(level), _ => None } }",
    );
    let grammar = &mut draft.grammar;
    grammar.add(
        "level",
        &[
            "if input.n <is_level> { <bit> } else { input.n }",
            "match input.n { 0 => 1, _ => 0 }",
            "match (input.n, self.level) { (0, 0) | (1, 1) => 0, (n, _) if n > 0 => 1, _ => self.level }",
            "flip(self.level)",
            "raised(input.n).unwrap_or(self.level)",
        ],
    );
    grammar.add(
        "row",
        &["flip($.level) <is_level>", "raised($.level).is_some_and(|it| it > 0)", "matches!($.level, 1..)"],
    );
    grammar.add(
        "test",
        &[
            "(if input.n <is_level> { self.level } else { 1 }) <is_level>",
            "(if let Some(high) = raised(input.n) { high <op> self.level } else { self.level <is_level> })",
        ],
    );
    grammar.add("step", &["after.level <is> flip(before.level)"]);
    grammar.add("change", &["set { level = flip(self.level) }"]);
}

/// Adds a byte of which two bits are used.
fn add_bits(draft: &mut Draft) {
    draft.field("Lamp", "mask", "u8");
    draft.input("bits", "u8", "{1, 254}");
    let grammar = &mut draft.grammar;
    grammar.add("first_mask", &["0", "1"]);
    grammar.add("new_mask", &["0", "input.bits & 1"]);
    grammar.add(
        "mask",
        &[
            "(self.mask | input.bits) & 3",
            "(self.mask ^ 1) & 3",
            "self.mask & !input.bits",
            "(self.mask << 1 | 1) & 3",
            "self.mask >> 1",
            "input.bits >> 7 << (self.mask & 1)",
        ],
    );
    grammar.add("row", &["$.mask & 1 <is> 0", "$.mask >> 1 <op> 1", "!$.mask & 2 <is> 2"]);
    grammar.add("test", &["self.mask & input.bits <is> 0", "input.bits & 0x80 <is> 0"]);
    grammar.add("step", &["before.mask & after.mask <is> before.mask"]);
    grammar.add("likely", &["all x in Lamp: x.mask <= 3", "all x in Lamp: x.mask & 2 == 0"]);
}

fn add_array(draft: &mut Draft) {
    draft.field("Lamp", "ring", "[<level_type>; 2]");
    draft.input("ring", "[<level_type>; 2]", "{[1, 0]}");
    draft.input("slot", "u8", "{0, 3}");
    let grammar = &mut draft.grammar;
    grammar.add("first_ring", &["[0, 0]", "[0, 1]"]);
    grammar.add("new_ring", &["[0; 2]", "[input.n, <bit>]", "input.ring"]);
    grammar.add("ring", &["[self.ring[1], input.n]", "[self.ring[usize::from(input.slot) % 2]; 2]", "input.ring"]);
    grammar.add("level", &["self.ring[<bit>]", "self.ring[input.slot as usize]«input.slot < 2»"]);
    grammar.add(
        "row",
        &[
            "$.ring[<bit>] <is_level>",
            "$.ring <is> [0, 1]",
            "$.ring.iter().any(|it| *it <op> $.level)",
            "$.ring.iter().filter(|it| **it > 0).count() <op> 1",
        ],
    );
    grammar.add(
        "test",
        &["self.ring <is> input.ring", "self.ring.get(usize::from(input.slot)).is_some_and(|it| *it <is_level>)"],
    );
    grammar.add("step", &["after.ring[0] <is> before.ring[1]", "before.ring <is> after.ring"]);
}

fn add_enum(draft: &mut Draft) {
    draft.define("Glow", "enum Glow { Dark, Steady(<level_type>), Blink { low: <level_type>, is_fast: Bool } }");
    draft.field("Lamp", "glow", "Glow");
    let values = draft.one_of(&["{Dark, Steady(1)}", "{Steady(0), Blink { low: 1, is_fast: true }}"]);
    draft.input("glow", "Glow", values);
    let grammar = &mut draft.grammar;
    grammar.add("first_glow", &["Dark", "Steady(1)"]);
    grammar.add(
        "glow",
        &[
            "input.glow",
            "Glow::Dark",
            "Steady(input.n)",
            "match self.glow { Steady(low) => Blink { low, is_fast: false }, _ => Dark }",
        ],
    );
    grammar.add("level", &["match input.glow { Dark => 0, Steady(it) | Blink { low: it, .. } => it }"]);
    grammar.add(
        "row",
        &["$.glow <is> Dark", "$.glow <is> Steady(1)", "matches!($.glow, Blink { is_fast: true, .. } | Steady(0))"],
    );
    grammar.add("test", &["self.glow <is> input.glow", "matches!(input.glow, Steady(it) if it <op> self.level)"]);
    grammar.add("pair", &["x.glow <is> y.glow"]);
    grammar.add("step", &["before.glow <is> after.glow"]);
}

/// Adds to the list `items`.
fn add_list_order(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add(
        "items",
        &[
            "self.items.pop()",
            "self.items.pop_front()",
            "self.items.retain(|it| *it <op> input.n)",
            "self.items.truncate(1)",
            "self.items.remove(1)«self.items.len() > 1»",
            "self.items.pop_front().push(input.n)«self.items.len() <= 2»",
        ],
    );
    grammar.add("level", &["self.items[0]«!self.items.is_empty()»", "self.items.last().copied().unwrap_or(0)"]);
    grammar.add(
        "row",
        &[
            "$.items.last() <is> Some(&<bit>)",
            "$.items.get(1).is_some_and(|it| *it <is_level>)",
            "$.items.iter().enumerate().all(|(i, it)| i == 0 || $.items.first().is_some_and(|first| *it <op> *first))",
        ],
    );
    grammar.add("test", &["self.items.first() <is> Some(&input.n)", "self.items.last() <is> Some(&input.n)"]);
    grammar.add("step", &["before.items.first() <is> after.items.first()"]);
    grammar.add("likely", &["all x in Lamp: x.items.iter().enumerate().all(|(i, it)| i < 2 || *it == 0)"]);
}
