//! The number `level`, which every lamp has: its type, its comparisons, and arithmetic.

use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("level_type", &["Level"]);
    grammar.add("level", &["input.n", "input.n", "input.n", "input.n", "<bit>"]);
    grammar.add("first_level", &["0", "1", "0..=1"]);
    // None of these is true or false for all levels: the analysis would refuse the outcome that it shadows.
    grammar.add("is_level", &["== <bit>", "!= <bit>", "< 1", ">= 1", "> 0", "<= 0"]);

    if draft.has(Construct::WideNumbers) {
        widen(draft);
    } else {
        draft.define("Level", "newtype Level(Int in 0..=1);");
    }
    draft.field("Lamp", "level", "<level_type>");
    draft.input("n", "<level_type>", "{0, 1}");

    let grammar = &mut draft.grammar;
    grammar.add("row", &["$.level <is_level>"]);
    grammar.add("test", &["input.n <is_level>", "self.level <op> input.n"]);
    grammar.add("pair", &["x.level <op> y.level"]);
    grammar.add(
        "world",
        &["sum(x.level for x in Lamp: <own:x><lamp:x>) <op> 1", "unique(x.level for x in Lamp: <own:x><lamp:x>)"],
    );
    grammar.add("step", &["before.level <op> after.level", "before.level <op> input.n"]);
    grammar.add("change", &["set { level = <level> }", "set { level = self.level }"]);

    if draft.has(Construct::Arithmetic) {
        add_arithmetic(draft);
    }
}

/// Gives levels many values. The constants are equal, adjacent or apart, so that the gaps between them have room for
/// none, some or many values.
fn widen(draft: &mut Draft) {
    let range = draft.one_of(&["", "", " in -2..=9", " in -1000..=1000"]);
    draft.define("Level", &format!("newtype Level(Int{range});"));
    if range.is_empty() && draft.one_in(2) {
        let plain = draft.one_of(&["Int", "Int", "i8", "i32"]);
        draft.grammar.set("level_type", &[plain]);
    }

    let constants = draft.one_of(&[["0", "0"], ["1", "1"], ["0", "1"], ["0", "1"], ["0", "3"], ["1", "8"]]);
    draft.grammar.add("constant", &constants);
    draft.grammar.set("is_level", &["<op> <constant>"]);

    // Nearly every write has the same guard, so a rule that restates it is true or nearly true.
    match draft.random.u8(..3) {
        0 => {
            let limit = draft.expand("<order> <constant>");
            let guarded = format!("input.n«input.n {limit}»");
            draft.grammar.set("level", &[&guarded, &guarded, &guarded, &guarded, "<constant>"]);
            draft.grammar.add("likely", &[&format!("all x in Lamp: x.level {limit}")]);
        }
        1 => {
            let order = draft.expand("<order>");
            draft.grammar.add("next_level", &[&format!("input.n«input.n {order} self.level»")]);
            draft.grammar.add(
                "likely",
                &[&format!("step of Lamp: after.level == before.level || after.level {order} before.level")],
            );
        }
        _ => {}
    }
}

/// Adds computed numbers. Each that is stored is 0 or 1, so the worlds stay few.
fn add_arithmetic(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("plus_one", &["+ 1"]);
    // The analysis computes these, and their results have no newtype.
    grammar.add("level", &["2 - 1"]);
    grammar.add("row", &["$.level <is> 2 - 1"]);
    grammar.add(
        "level",
        &[
            "(self.level + input.n).rem_euclid(2)",
            "(self.level + 1).rem_euclid(2)",
            "min(max(self.level - 1, 0), 1)",
            "min(max(input.n * 2, 0), 3) / 2",
            "(1 - input.n).rem_euclid(2)",
            "min(max((self.level + 1).div_euclid(Int(input.n)), 0), 1)«input.n > 0»",
            "<level_type>(min(count(x in Lamp: <own:x><related><lamp:x>), 1))",
        ],
    );
    grammar.add(
        "test",
        &[
            "self.level + input.n <op> 1",
            "input.n - self.level <op> 0",
            "self.level.rem_euclid(2) * 3 / 2 <op> 1",
            "max(self.level, input.n) <is_level>",
            "Int(self.level) * 2 <op> 1",
            "(input.n - 1).div_euclid(2) <op> 0",
            "(input.n - 1).wrapping_div(2) <op> 0",
            "(input.n - 2).wrapping_rem(2) <op> 0",
            "(input.n >= self.level && (input.n - self.level) % 2 <op> 0)",
            "(self.level >= 1 && (input.n - 1).rem_euclid(Int(self.level)) <op> 0)",
        ],
    );
    grammar.add("step", &["after.level <op> before.level + 1"]);
}
