//! Rules: some that are drawn freely and mostly false, some that restate the commands and are mostly true, and liveness.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    let grammar = &mut draft.grammar;
    grammar.add("kind", &["always", "always", "never", "never", "reach", "/// A danger.\n    hazard"]);
    grammar.add("step", &["(<lamp:before> implies <lamp:after>)", "(<lamp:before> && <lamp:after>)"]);
    grammar.add("claim", &["all x in Lamp: <lamp:x> implies <lamp:x>", "some x in Lamp: <lamp:x> && <lamp:x>"]);
    grammar.add("claim", &["<world>", "<world> implies <world>", "<world> <joint> <world>"]);
    grammar.add("claim", &["step of Lamp: <step>", "step of Lamp: <step> <joint> <step>"]);
    restate_commands(draft);

    for name in ["a", "b"] {
        let rule = draft.expand(&format!("<kind> {name}: <claim>;"));
        draft.outline.rules.push(rule);
    }
    let place = draft.place_after("Go");
    for name in ["c", "d"] {
        let rule = draft.expand_at(&format!("always {name}: <likely>;"), &place);
        draft.outline.rules.push(rule);
    }
    if draft.one_in(2) {
        let outcome = draft.one_of(&["", ".lit", ".quenched"]);
        let rule = draft.expand_at(&format!("<kind> e: step of Lamp by Go{outcome}: <step>;"), &place);
        draft.outline.rules.push(rule);
    }

    if draft.has(Construct::Liveness) {
        add_liveness(draft);
    }
    if draft.one_in(4) {
        draft.outline.rules.push("reach every outcome, every move, every state;".to_owned());
    }
}

/// Adds likely rules: what the guard of a move says holds in each of its steps, and what it writes stays written.
fn restate_commands(draft: &mut Draft) {
    let mut rules = vec!["step of Lamp: before in S0 implies after in {S0, S1}".to_owned()];

    let go = draft.outline.commands.iter().find(|command| command.name == "Go").expect("every declaration has it");
    for outcome in go.outcomes.iter().filter(|outcome| outcome.effects[0].starts_with("move")) {
        let Some((state, guard)) = outcome.guard.as_ref().and_then(|guard| guard.split_once(" && ")) else { continue };
        let guard = guard.replace("self.", "before.");

        rules.push(format!("step of Lamp by Go.{}: {guard}", outcome.name));
        if !guard.contains("input.") {
            rules.push(format!("step of Lamp: before {state} && !(after {state}) implies {guard}"));
        }
    }
    for bit in ["0", "1"] {
        let lit = go.outcomes.iter().filter(|outcome| outcome.name == "lit");
        if lit.flat_map(|outcome| &outcome.effects).any(|effect| effect.contains(&format!("level = {bit}"))) {
            rules.push(format!("all x in Lamp: x in S1 implies x.level == {bit}"));
        }
    }

    draft.grammar.add("likely", &rules.iter().map(String::as_str).collect::<Vec<_>>());
}

fn add_liveness(draft: &mut Draft) {
    let has_make = draft.outline.commands.iter().any(|command| command.name == "Make");
    let has_rooms = draft.outline.commands.iter().any(|command| command.name == "Build");
    let waits_for_others = draft.has(Construct::RelatedRows);
    let acts_unasked =
        draft.outline.commands.iter().any(|it| matches!(it.sender, Sender::Timer(_) | Sender::Message(_)));

    let grammar = &mut draft.grammar;
    grammar.add("fair", &[" under fair Go"]);
    if has_make {
        grammar.add("fair", &[" under fair Go, fair Make", " under fair Go", ""]);
    }
    if acts_unasked {
        grammar.add("fair", &[""]);
    }
    grammar.add("goal", &["!(x in S1)", "!(x in S1)", "x in <states>", "(!(x in S1) || <row:x>)"]);
    grammar.add("run", &["all x in Lamp: x in S1 leads to <goal>", "all x in Lamp: x in S0 leads to x in S1"]);

    if waits_for_others {
        grammar.add("goal", &["(!(x in S1) || (all y in Lamp: y in <states>))"]);
        if has_rooms {
            grammar.add("fair", &[" under fair Go, fair Build"]);
            grammar.add("run", &["all r in Room: r in S0 leads to r in S1 || (all x in Lamp: x in <states>)"]);
        }
    }

    if draft.has(Construct::AdvancedLiveness) {
        let grammar = &mut draft.grammar;
        grammar.add("strength", &["fair", "strongly fair"]);
        grammar.add(
            "fair",
            &[
                " under strongly fair Go",
                " under <strength> Go.lit",
                " under <strength> Go.lit || Go.quenched",
                " under <strength> Go on any row",
            ],
        );
        if has_make {
            grammar.add("fair", &[" under fair Make, <strength> Go", " under <strength> Make || Go on any row"]);
        }
        grammar.add("run", &["<world>", "<world> leads to <world>", "<world> forever"]);
        grammar.add(
            "run",
            &[
                "all x in Lamp: <lamp:x> leads to <goal> forever",
                "all x in Lamp: <lamp:x> leads to (x in S1 leads to <goal>)",
                "all x in Lamp: (x in S1 leads to <goal>) leads to <lamp:x>",
                "all z in Lamp: z in <states> leads to z in <states> || <world>",
            ],
        );
    }

    let rule = draft.expand("eventually f<fair>: <run>;");
    draft.outline.rules.push(rule);
}
