//! What every declaration has: the entity `Lamp` with its states and moves, and the commands `Make` and `Go`.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    add_symbols(draft);
    draft.define("Refused", "error Refused {}");

    // A guard that the empty world fails would leave nothing to search.
    let guard = if draft.one_in(3) { " && (<test> || input.n <is> <bit>)" } else { "" };
    let made = format!("made when absent{guard} => create; changes");
    draft.command("Make", "Lamp", Sender::Client, &[&made, "kept when absent || present => <idle>"]);

    let lit = "lit when in S0 && <guard> => move on; changes";
    draft.command("Go", "Lamp", Sender::Client, &["missing when absent => <idle>", lit, "kept otherwise => <idle>"]);
    add_states(draft);

    if draft.one_in(3) {
        let command = draft.one_of(&["Make", "Go"]);
        draft.outcome(command, "marked when present && <guard> => changes");
    }
    if draft.has(Construct::Deletion) {
        let command = draft.one_of(&["Make", "Go"]);
        draft.outcome(command, "swept when <sweep> => delete; changes");
        draft.grammar.add("sweep", &["present && <guard>", "in <last_state>"]);
        draft.grammar.add("change", &["delete"]);
    }
}

fn add_symbols(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("bit", &["0", "1"]);
    grammar.add("is", &["==", "!="]);
    grammar.add("order", &["<", "<=", ">", ">="]);
    grammar.add("op", &["<is>", "<order>", "<order>"]);
    grammar.add("joint", &["&&", "||"]);
    grammar.add("presence", &["some", "none"]);
    grammar.add("idle", &["keep", "reject Refused"]);

    grammar.add("lamp", &["$ in <states>", "<row:$>", "<row:$>", "($ in <states> <joint> <row:$>)"]);
    grammar.add("test", &["<row:self>"]);
    // Most guards can be made true by an input, so that most moves are reached.
    grammar.add("guard", &["<test>", "(<test> || <test>)", "(<test> <joint> <test>)", "(<test> implies <test>)"]);
    grammar.add("guard", &["(<test> || input.n <is> <bit>)", "(<test> || input.n <is> <bit>)", "input.n <is> <bit>"]);

    grammar.add("pair", &["(x.id != y.id <joint> <lamp:y>)"]);
    grammar.add(
        "world",
        &[
            "(some x in Lamp: <own:x><lamp:x>)",
            "(all x in Lamp: <if_own:x><lamp:x>)",
            "(some x in Lamp: <own:x>(all y in Lamp: <if_own:y><pair>))",
            "(all x in Lamp: <if_own:x>(some y in Lamp: <own:y><pair>))",
            "(some x in Lamp: <own:x>(some y in Lamp: <own:y><pair>))",
            "count(x in Lamp: <own:x><lamp:x>) <op> 1",
            "count(x in Lamp: <own:x><lamp:x>) < 2",
        ],
    );
}

/// Adds two or three states. The move `on` enters `S1`, and `off` leaves it.
fn add_states(draft: &mut Draft) {
    let has_group = draft.has(Construct::StateGroups);
    let is_resettable = draft.has(Construct::Resettable);
    let has_third = has_group || draft.one_in(2);
    let returns = !has_third || is_resettable || draft.one_in(3);

    let second = draft.one_of(&["S1", "S1", "S1 as \"s-1\""]);
    let mut states = vec!["initial S0", second];
    let mut members = vec!["move on: S0 -> S1"];
    draft.outcome("Go", "quenched when in S1 && <guard> => move off; changes");
    draft.grammar.add("states", &["S0", "S1", "S1"]);

    if has_third {
        states.push(if returns { "S2" } else { "final S2" });
        members.push("move off: S1 -> S2");
        draft.grammar.add("states", &["S2", "{S0, S2}", "{S1, S2}"]);
    } else {
        members.push("move off: S1 -> S0");
    }
    draft.grammar.add("last_state", &[if has_third { "S2" } else { "S1" }]);

    if has_group {
        members.push("group Lit: {S1, S2}");
        draft.grammar.add("states", &["Lit"]);
    }
    if has_third && returns {
        let from = if has_group { "Lit" } else { draft.one_of(&["S2", "{S1, S2}"]) };
        members.push(match from {
            "Lit" => "move back: Lit -> S0",
            "S2" => "move back: S2 -> S0",
            _ => "move back: any -> S0",
        });
        draft.outcome("Go", &format!("returned when in {from} && <guard> => move back; changes"));
    }
    if is_resettable {
        members.push("resettable");
    }

    draft.entity("Lamp", &states, &members).key_type = String::from("Int");
}
