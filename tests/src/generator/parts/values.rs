//! Stored values other than numbers: optional ones, Booleans, variants, texts, records and JSON.

use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if draft.has(Construct::Optionals) {
        add_optional(draft);
    }
    if draft.has(Construct::Scalars) {
        // Only a text without constants can become a Rust type.
        let add = if draft.has(Construct::RustTypes) {
            add_text
        } else {
            draft.one_of(&[add_boolean, add_variant, add_text])
        };
        add(draft);
    }
    if draft.has(Construct::Documents) {
        let add = draft.one_of(&[add_record, add_record, add_json]);
        add(draft);
    }
}

fn add_optional(draft: &mut Draft) {
    draft.field("Lamp", "spare", "<level_type>?");
    draft.grammar.add("spare_values", &["{none, 0}", "{none, 1}", "{1}"]);
    draft.input("spare", "<level_type>?", "<spare_values>");

    let grammar = &mut draft.grammar;
    grammar.add("new_spare", &["input.spare", "input.spare", "input.n"]);
    grammar.add("spare", &["input.spare", "input.n", "self.level", "none", "none"]);
    grammar.add("level", &["input.spare«input.spare is some»", "self.spare«self.spare is some»"]);
    grammar.add("first_spare", &["0", "1", "{0, 1}"]);
    grammar.add(
        "row",
        &[
            "$.spare is <presence>",
            "($.spare is none || $.spare <is_level>)",
            "($.spare is some && $.spare <op> $.level)",
            "$.spare <is> $.level",
        ],
    );
    grammar.add("test", &["self.spare <is> input.spare", "self.spare <is> input.n", "input.spare is <presence>"]);
    grammar.add("pair", &["x.spare <is> y.spare"]);
    grammar.add("step", &["before.spare <is> after.spare"]);
    grammar.add("change", &["clear { spare }"]);
}

fn add_boolean(draft: &mut Draft) {
    draft.field("Lamp", "lit", "Bool");
    draft.input("lit", "Bool", "");

    let grammar = &mut draft.grammar;
    grammar.add("lit", &["input.lit", "true", "false"]);
    grammar.add(
        "lit",
        &["input.n <is_level>", "self.level <op> input.n", "!self.lit", "input.lit && self.level <is_level>"],
    );
    grammar.add("first_lit", &["true", "false", "{true, false}"]);
    grammar.add("row", &["$.lit", "!$.lit", "$.lit <is> true"]);
    grammar.add("test", &["input.lit", "!input.lit", "self.lit <is> input.lit"]);
    grammar.add("step", &["(before.lit implies after.lit)"]);
}

fn add_variant(draft: &mut Draft) {
    let optional = if draft.has(Construct::Optionals) { draft.one_of(&["", "?"]) } else { "" };
    draft.define("Hue", "enum Hue { Red, Green }");
    draft.field("Lamp", "hue", &format!("Hue{optional}"));
    draft.input("hue", &format!("Hue{optional}"), if optional.is_empty() { "" } else { "{none, Green}" });

    let grammar = &mut draft.grammar;
    grammar.add("variant", &["Red", "Green"]);
    grammar.add("hue", &["input.hue", "input.hue", "<variant>"]);
    grammar.add("first_hue", &["<variant>", "{Red, Green}"]);
    grammar.add("row", &["$.hue <is> <variant>"]);
    grammar.add("test", &["input.hue <is> <variant>", "self.hue <is> input.hue"]);
    grammar.add("pair", &["x.hue <is> y.hue"]);
}

/// Adds a text. Unless a constant is written, its values are interchangeable.
fn add_text(draft: &mut Draft) {
    draft.field("Lamp", "label", "String");
    draft.input("label", "String", "{\"a\", \"B\"}");
    if draft.one_in(2) && !draft.has(Construct::RustTypes) {
        draft.grammar.add("row", &["$.label <is> \"a\""]);
        draft.grammar.add("label", &["\"a\""]);
    }

    let grammar = &mut draft.grammar;
    grammar.add("label", &["input.label"]);
    grammar.add("first_label", &["\"a\"", "{\"a\", \"B\"}"]);
    grammar
        .add("test", &["self.label <is> input.label", "(all x in Lamp: <if_own:x><related>x.label <is> input.label)"]);
    grammar.add("pair", &["x.label <is> y.label"]);
    grammar.add("world", &["unique(x.label for x in Lamp: <own:x><lamp:x>)"]);
    grammar.add("step", &["before.label <is> after.label"]);
}

fn add_record(draft: &mut Draft) {
    let nested = draft.one_of(&["", "", "", ", near: List<Spot>?"]);
    draft.define("Spot", &format!("record Spot {{ floor: <level_type>, lit: Bool?{nested} }}"));
    draft.field("Lamp", "spot", "Spot");
    draft.grammar.add("first_spot", &["Spot { floor = <bit> }", "Spot { floor = <bit>, lit = true }"]);
    draft.input("spot", "Spot", "{Spot { floor = 0 }, Spot { floor = <bit>, lit = true }}");

    let grammar = &mut draft.grammar;
    grammar.add(
        "spot",
        &["input.spot", "input.spot", "{ floor = input.n }", "{ floor = self.level, lit = self.spot.lit }"],
    );
    grammar.add("row", &["$.spot.floor <is_level>", "$.spot.lit is <presence>"]);
    grammar.add("test", &["input.spot.floor <op> self.level"]);
    grammar.add("world", &["unique(x.spot for x in Lamp: <own:x><lamp:x>)"]);
}

fn add_json(draft: &mut Draft) {
    draft.field("Lamp", "note", "Json");
    draft.input("note", "Json", "{Json { key = <bit> }}");
    draft.grammar.add("note", &["input.note"]);
    draft.grammar.add("world", &["unique(x.note for x in Lamp: <own:x><lamp:x>)"]);
    draft.grammar.add("first_note", &["Json { key = <bit> }", "null"]);
}
