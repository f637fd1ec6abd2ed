//! Commands that read other rows, and the second entity `Room`.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    let is_related = draft.has(Construct::RelatedRows);
    if draft.has(Construct::ComputedKeys) || draft.one_in(if is_related { 3 } else { 6 }) {
        add_rooms(draft);
    }
    if !is_related {
        return;
    }

    let grammar = &mut draft.grammar;
    // An alternative that contains this symbol is used only where rows may be related.
    grammar.add("related", &[""]);
    grammar.add("others", &["<world>"]);
    grammar.add("test", &["<world>"]);
    grammar.add(
        "test",
        &[
            "Lamp[input.other] is <presence>",
            "Lamp[input.other] in <states>",
            "(Lamp[input.other] is some && <row:Lamp[input.other]>)",
            "(some x in Lamp: <own:x>x.id != input.id && <lamp:x>)",
            "(all x in Lamp: <if_own:x>x.level <op> input.n)",
            "(some x in Lamp: <own:x>x.id != self.id && x.level <op> self.level)",
            "count(x in Lamp: <own:x>x.level <op> input.n) < 2",
        ],
    );
    grammar.add(
        "level",
        &["Lamp[input.other].level«input.other != self.id && Lamp[input.other] is some»", "input.n", "input.n"],
    );
    grammar.add("step", &["(after in <states> implies <world>)", "(all x in Lamp: x.level <op> before.level)"]);
}

fn add_rooms(draft: &mut Draft) {
    draft.entity("Room", &["initial S0", "final S1"], &["move shut: S0 -> S1"]);
    draft.field("Room", "level", "<level_type>");

    let built = "built when absent<if_others> => create; set { <new_room> }";
    let shut = "shut when in S0 && <room_test> => move shut";
    draft.command("Build", "Room", Sender::Client, &[built, shut, "kept when absent || present => <idle>"]);
    if draft.has(Construct::Deletion) && draft.one_in(2) {
        draft.outcome("Build", "razed when in S1<if_others> => delete");
    }

    // Keys that are computed are numbers, and so these rooms belong to no tenant.
    if draft.has(Construct::ComputedKeys) {
        let is_shared = draft.has(Construct::Tenants);
        // A check finds the timers of such rooms only if the range of their keys is small.
        let key_type = draft.one_of(&["Number", "Number", "Number", "Int"]);
        draft.define("Number", "newtype Number(Int in 0..=6);");
        draft.grammar.add("as_room", &[if key_type == "Int" { "" } else { key_type }]);

        let room = draft.entity_mut("Room");
        room.key_type = String::from(key_type);
        room.keys.clear();
        room.allow = is_shared.then(|| "#[allow(shared_rows, reason = \"all tenants use them\")]".to_owned());

        draft.grammar.add("own_room", &[""]);
        draft.grammar.add("room_key", &["<as_room>(<number:input.id>.rem_euclid(4))"]);
        draft.grammar.add("same_key", &["(some x in Lamp: <own:x>(some r in Room: Int(r.id) <is> <number:x.id>))"]);
    } else {
        draft.grammar.add("own_room", &["<own:$>"]);
        draft.grammar.add("room_key", &["input.id"]);
        draft.grammar.add("same_key", &["(some x in Lamp: <own:x>(some r in Room: <own:r>r.id <is> x.id))"]);
    }

    let grammar = &mut draft.grammar;
    grammar.add("world", &["<same_key>"]);
    grammar.add("if_others", &["", " && <others>"]);
    grammar.add("room", &["$ in S<bit>", "$.level <is_level>"]);
    grammar.add("room_test", &["self.level <op> input.n", "input.n <is_level>", "<others>"]);
    grammar.add("world", &["(some r in Room: <own_room:r><room:r>)", "count(r in Room: <own_room:r><room:r>) <op> 1"]);
    grammar.add("test", &["<related>Room[<room_key>] is <presence>", "<related>Room[<room_key>] in S<bit>"]);
    grammar.add(
        "claim",
        &[
            "step of Room: <room:before> implies <room:after>",
            "count(x in Lamp) == 1 && count(r in Room) == 1 && <same_key>",
            "count(x in Lamp: x in S1) == 1 implies <same_key>",
        ],
    );
}
