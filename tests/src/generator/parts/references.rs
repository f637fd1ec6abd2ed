//! Stored references: to the next lamp, or to a room.

use super::keys;
use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::References) {
        return;
    }

    if draft.has_entity("Room") && draft.one_in(2) {
        refer_to_room(draft);
    } else if !draft.has(Construct::Totals) && (!draft.has(Construct::Lists) || draft.one_in(3)) {
        refer_to_lamp(draft);
    }
}

fn refer_to_room(draft: &mut Draft) {
    draft.field("Lamp", "home", "ref Room");
    draft.input("home", "ref Room", "");
    let first = draft.outline.entity("Room").keys.first().map_or("1".to_owned(), String::clone);

    let grammar = &mut draft.grammar;
    grammar.add("home", &["input.home"]);
    grammar.add("first_home", &[&first]);
    grammar.add("row", &["<related>Room[$.home] is <presence>", "<related>Room[$.home] in S<bit>"]);
    grammar.add(
        "test",
        &[
            "self.home <is> input.home",
            "<related>count(x in Lamp: x.home == input.home && <own:x><lamp:x>) < 1",
            "<related>(Room[self.home] is some && Room[self.home].level <op> input.n)",
        ],
    );
    grammar.add("pair", &["x.home <is> y.home"]);
    grammar.add("claim", &["unique(x.home for x in Lamp)", "all r in Room: count(x in Lamp: x.home <is> r.id) <= 1"]);
    grammar.add("step", &["before.home <is> after.home"]);
}

fn refer_to_lamp(draft: &mut Draft) {
    let first = draft.outline.entity("Lamp").keys.first().map_or("1".to_owned(), String::clone);
    draft.grammar.add("first_next", &[&first]);
    draft.grammar.add("next", &["input.other", "input.other", "input.id", "<key_of:input.other>", "<constant_key>"]);

    if draft.has(Construct::Optionals) {
        draft.field("Lamp", "next", "ref Lamp?");
        draft
            .grammar
            .add("next_next", &["input.other", "none", "<related>Lamp[input.other].next«Lamp[input.other] is some»"]);
        draft.grammar.add("row", &["$.next is <presence>", "<related>($.next is some && Lamp[$.next] in <states>)"]);
        draft.grammar.add("change", &["clear { next }"]);
    } else {
        draft.field("Lamp", "next", "ref Lamp");
        draft.grammar.add("row", &["<related>Lamp[$.next] in <states>", "$.next <is> $.id"]);
        draft.grammar.add(
            "also",
            &["also Lamp[self.next] { <change> }«self.next != self.id && Lamp[self.next] is some»<changes_rows>"],
        );
    }
    if keys::are_numbers(draft) {
        draft.grammar.add("row", &["($.next != <constant_key> || $.next == $.id)", "$.next <is> $.id"]);
    }

    let grammar = &mut draft.grammar;
    grammar.add("test", &["self.next <is> input.other", "<related>(some x in Lamp: <own:x>x.next == input.id)"]);
    grammar.add("pair", &["x.next <is> y.id", "x.next <is> y.next"]);
    grammar.add("step", &["before.next <is> after.next", "after.next <is> input.other"]);
    grammar.add("change", &["set { next = input.id }"]);
}
