//! Lists and sets: of numbers, of references, and of records. None grows beyond two elements.

use super::keys;
use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Lists) {
        return;
    }

    draft.grammar.add("each", &["all", "some", "first"]);
    if !draft.has(Construct::References) || draft.has(Construct::ListOrder) {
        add_numbers(draft);
    } else if draft.one_in(4) {
        add_records(draft);
    } else {
        add_references(draft);
    }
}

fn add_numbers(draft: &mut Draft) {
    let drawn = draft.one_of(&[("List", "append"), ("List", "append"), ("Set", "insert")]);
    let (collection, add) = if draft.has(Construct::ListOrder) { ("List", "append") } else { drawn };
    let ty = format!("{collection}<<level_type>>");
    draft.field("Lamp", "items", &ty);
    let values = draft.one_of(&["{[1]}", "{[], [1, 0]}", "up to 1 of {<bit>}"]);
    draft.input("items", &ty, values);

    let grammar = &mut draft.grammar;
    grammar.add("add_item", &[add]);
    grammar.add("first_items", &["[]", "[<bit>]"]);
    grammar.add("new_items", &["[]", "[input.n]", "input.items", "remove(input.items, input.n)"]);
    grammar.add(
        "items",
        &[
            "<add_item>(self.items, input.n)«len(self.items) < 2»",
            "<add_item>(self.items, self.level)«len(self.items) < 2»",
            "<add_item>(remove(self.items, <bit>), input.n)«len(self.items) <= 1»",
            "<add_item>(self.items, <level_type>(len(self.items)))«len(self.items) < 2»",
            "remove(self.items, input.n)",
            "remove(self.items, <bit>)",
            "[]",
        ],
    );
    grammar.add(
        "row",
        &[
            "<bit> in $.items",
            "len($.items) <op> 1",
            "(<each> e in $.items: e <op> $.level)",
            "(<each> e in $.items: <each> f in $.items: e <op> f)",
            "sum(e for e in $.items) <op> 1",
            "count(e in $.items: e <is_level>) <op> 1",
        ],
    );
    grammar.add(
        "test",
        &[
            "input.n in self.items",
            "input.spare in self.items",
            "(<each> e in self.items: e <op> input.n)",
            "<level_type>(len(self.items) <plus_one>) in self.items",
        ],
    );
    grammar.add("step", &["len(after.items) <op> len(before.items)", "(<each> e in before.items: e in after.items)"]);
    grammar.add("change", &["set { items = [self.level] }", "set { items = remove(self.items, 1) }"]);
    grammar.add("likely", &["all x in Lamp: len(x.items) <= 2", "all x in Lamp: len(x.items) <= 1"]);
}

fn add_references(draft: &mut Draft) {
    let is_set = keys::are_numbers(draft) && draft.one_in(2);
    draft.field("Lamp", "tags", if is_set { "Set<ref Lamp>" } else { "List<ref Lamp>" });

    // The first element of a set is its smallest, which tells keys apart.
    let is_ordered = !is_set || draft.has(Construct::DistinctKeys);
    let grammar = &mut draft.grammar;
    grammar.add("each_tag", if is_ordered { &["<each>"] } else { &["all", "some"] });
    grammar.add("add_tag", &[if is_set { "insert" } else { "append" }]);
    grammar.add("first_tags", &["[]"]);
    grammar.add("new_tags", &["[]", "[input.other]", "[<constant_key>, input.other]"]);
    grammar.add(
        "tags",
        &[
            "<add_tag>(self.tags, input.other)«len(self.tags) < 2»",
            "<add_tag>(remove(self.tags, input.other), self.id)«len(self.tags) < 2»",
            "remove(self.tags, input.other)",
            "[]",
        ],
    );
    grammar.add(
        "row",
        &[
            "$.id in $.tags",
            "len($.tags) <op> 1",
            "(<each_tag> t in $.tags: t <is> $.id)",
            "<related>(<each_tag> t in $.tags: Lamp[t] in <states>)",
            "<related>(<each_tag> t in $.tags: Lamp[t] is some && (<each_tag> u in Lamp[t].tags: u <is> t))",
            "sum(t for t in $.tags: t != <constant_key>) <op> 1",
        ],
    );
    grammar.add("test", &["input.other in self.tags", "!(input.other in self.tags)"]);
    grammar.add("pair", &["x.id in y.tags"]);
    grammar.add("step", &["(<each_tag> t in before.tags: t in after.tags)"]);
    grammar.add("change", &["set { tags = self.tags }"]);
}

fn add_records(draft: &mut Draft) {
    draft.define("Pair", "record Pair { one: ref Lamp, two: <level_type>? }");
    draft.field("Lamp", "pairs", "List<Pair>");

    let grammar = &mut draft.grammar;
    grammar.add("first_pairs", &["[]"]);
    grammar.add("new_pairs", &["[]", "[{ one = input.other }]"]);
    grammar.add("pairs", &["append(self.pairs, { one = input.other, two = self.level })«len(self.pairs) < 2»", "[]"]);
    grammar.add("row", &["(<each> p in $.pairs: p.one <is> $.id)", "(<each> p in $.pairs: p.two is <presence>)"]);
}
