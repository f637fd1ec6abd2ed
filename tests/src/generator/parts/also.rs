//! Changes of other rows in the same step, and rooms that such a step creates under a computed key.

use super::keys;
use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Also) {
        return;
    }

    let grammar = &mut draft.grammar;
    // An alternative that contains this symbol is used only where other rows may be changed.
    grammar.add("changes_rows", &[""]);
    grammar.add("also_emit", &[""]);
    grammar.add("other_exists", &["input.other != input.id && Lamp[input.other] is some"]);
    grammar.add(
        "also",
        &[
            "also Lamp[input.other] { <change><also_emit> }«<other_exists>»",
            "also Lamp[input.other] { move on<also_emit> }«input.other != input.id && Lamp[input.other] in S0»",
            "also Lamp[input.other] { create, set { <new_lamp> } }«input.other != input.id && Lamp[input.other] is none»",
            "also each z in Lamp: <own:z>z.id != input.id && <lamp:z> { <change><each_emit> }",
            "also each z in Lamp: <own:z>z.id != input.id && z in S1 { move off<each_emit> }",
        ],
    );
    grammar.add("each_emit", &[""]);

    if draft.has_entity("Room") {
        draft.grammar.add(
            "also",
            &[
                "also each r in Room: <own_room:r>r in S0 { move shut }",
                "also each r in Room: <own_room:r><room:r> { set { level = <level> } }",
                "also Room[<room_key>] { create, set { <new_room> } }«Room[<room_key>] is none»",
            ],
        );
    }

    if draft.has(Construct::ComputedKeys) {
        create_under_computed_key(draft);
    } else if !draft.has(Construct::Totals) {
        let (command, outcome) = draft.one_of(&[("Go", "lit"), ("Go", "quenched")]);
        draft.outcome_mut(command, outcome).effects.push("<also>".to_owned());
    }
}

fn create_under_computed_key(draft: &mut Draft) {
    // The remainder keeps the key within its range.
    let key = draft.one_of(&[
        "<number:input.id>.rem_euclid(4) + 1",
        "4 - <number:input.id>.rem_euclid(4)",
        "<number:input.id>.rem_euclid(4) * 2",
        "2",
    ]);
    let key = format!("<as_room>({key})");

    let (command, outcome) = draft.one_of(&[("Make", "made"), ("Go", "lit"), ("Go", "lit"), ("Go", "quenched")]);
    let creation = format!("also Room[{key}] {{ create, set {{ <new_room> }} }}«Room[{key}] is none»");
    draft.outcome_mut(command, outcome).effects.push(creation);

    if draft.has(Construct::Deletion) {
        draft.grammar.add("also", &[&format!("also Room[{key}] {{ delete }}«Room[{key}] is some»")]);
    }
    draft.grammar.add("claim", &["all r in Room: r.id <op> 2", "count(r in Room) <op> 2"]);
    if keys::are_numbers(draft) {
        draft.grammar.add("claim", &["all x in Lamp: x in S1 implies Room[<as_room>(x.id + 1)] is <presence>"]);
    }
}

/// Defines `new_lamp` and `new_room`: the assignments that create such a row. All fields must be declared by now.
pub(super) fn define_new_rows(draft: &mut Draft) {
    for entity in &draft.outline.entities {
        let mut assignments = Vec::new();
        for field in &entity.fields {
            let name = &field.name;
            let symbol = if draft.grammar.defines(&format!("new_{name}")) { "new_" } else { "" };
            assignments.push(format!("{name} = <{symbol}{name}>"));
        }
        draft.grammar.add(&format!("new_{}", entity.name.to_lowercase()), &[&assignments.join(", ")]);
    }
}
