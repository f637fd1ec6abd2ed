//! Messages, and the outside system that answers them.
//!
//! A lamp emits `Asked`. The command `End` on a lamp comes from it, or from the answer `Served` of the entity `Remote`.
//! `Watch` is a second receiver of `Asked`, and `Hear` receives a second event of lamps, `Told`.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::{Event, Field, Sender};

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::Messages) {
        return;
    }

    let rejects = draft.has(Construct::RejectedMessages);
    draft.grammar.add("unwanted", if rejects { &["reject Refused", "reject Refused", "keep"] } else { &["keep"] });
    // Most messages are equal: each different one multiplies the worlds.
    let usual = draft.expand("<bit>");
    draft.grammar.add("sent", &[&usual, &usual, &usual, "self.level", "input.n"]);

    let sender = add_message(draft, "Asked", None);
    let has_remote = draft.has(Construct::Outside) || draft.one_in(4);
    if has_remote {
        add_remote(draft);
    }

    let ended = draft.one_of(&[
        "ended when in S1 => move off; changes",
        "ended when in S1 && <guard> => move off; changes",
        "ended when in S0 && <guard> => move on; changes",
    ]);
    let event = if has_remote { "Served" } else { "Asked" };
    receive(draft, "End", event, ended);
    draft.grammar.add("claim", &["step of Lamp by End: <step>"]);

    if draft.has(Construct::SeveralReceivers) {
        let noted = draft.one_of(&["noted when in <states> => changes", "noted when in S0 => move on; changes"]);
        receive(draft, "Watch", "Asked", noted);
    }
    if draft.has(Construct::SeveralMessages) {
        let same_step = draft.one_in(2).then_some(sender);
        add_message(draft, "Told", same_step);
        let heard = draft.one_of(&["heard when in <states> => changes", "heard when in S0 => move on; changes"]);
        receive(draft, "Hear", "Told", heard);
    }
    if draft.has(Construct::MessageDelays) {
        limit_delays(draft);
    }
}

/// Declares an event, and lets an outcome emit it. Returns that outcome with its command.
fn add_message(
    draft: &mut Draft,
    name: &str,
    sender: Option<(&'static str, &'static str)>,
) -> (&'static str, &'static str) {
    declare(draft, name, false);
    let target = if draft.one_in(5) { "<target>" } else { "" };
    draft.grammar.add("target", &[", id = input.other", ""]);
    let emit = format!("emit {name} {{ n = <sent>{target} }}");

    let mut senders = vec![("Make", "made"), ("Go", "lit"), ("Go", "lit")];
    if draft.outline.commands.iter().any(|command| command.name == "Fire") {
        senders.extend([("Fire", "fired"); 2]);
    }
    let (command, outcome) = sender.unwrap_or_else(|| draft.one_of(&senders));
    draft.outcome_mut(command, outcome).effects.push(emit.clone());

    if draft.one_in(3) {
        draft.grammar.add("emit", &[&emit]);
    }
    if draft.one_in(8) && name == "Asked" {
        draft.outcome("Go", &format!("repeated when in S1 => keep; {emit}"));
    }
    if draft.has(Construct::SeveralEvents) {
        draft.grammar.add("also_emit", &[&format!(", emit {name} {{ n = <sent> }}")]);
    }
    (command, outcome)
}

fn declare(draft: &mut Draft, name: &str, is_outside: bool) {
    let level = draft.expand("<level_type>");
    let fields = vec![Field::new("id", &draft.outline.entities[0].key_type), Field::new("n", &level)];
    draft.outline.events.push(Event { name: name.to_owned(), is_outside, marks: Vec::new(), fields });
}

/// Adds a command on a lamp that comes from an event, with one outcome that does something.
fn receive(draft: &mut Draft, name: &str, event: &str, outcome: &str) {
    let outcomes = ["unknown when absent => <unwanted>", outcome, "early otherwise => <unwanted>"];
    draft.command(name, "Lamp", Sender::Message(event.to_owned()), &outcomes);
}

fn add_remote(draft: &mut Draft) {
    let is_outside = draft.has(Construct::Outside);
    draft.entity("Remote", &["initial final S0"], &[]).is_outside = is_outside;
    draft.field("Remote", "level", "<level_type>");
    declare(draft, "Served", is_outside);

    let first = "first when absent => create; set { level = input.n }; emit Served { n = <sent> }";
    let again = draft.one_of(&[
        "again otherwise => keep",
        "again otherwise => set { level = input.n }",
        "again otherwise => keep; emit Served { n = input.n }",
        "again otherwise => set { level = <bit> }",
    ]);
    draft.command("Serve", "Remote", Sender::Message("Asked".to_owned()), &[first, again]);

    // The other system also acts unasked.
    if is_outside && draft.one_in(3) {
        let outcomes =
            ["drifted when present && self.level != 1 => set { level = 1 }", "kept when absent || present => keep"];
        draft.command("Drift", "Remote", Sender::Client, &outcomes);
    }
    if !is_outside {
        draft.grammar.add("test", &["<related>Remote[input.id] is <presence>"]);
    }

    draft.grammar.add("claim", &["step of Remote by Serve: after.level <op> before.level"]);
    draft.grammar.add("likely", &["all x in Lamp: x in <states> implies Remote[x.id] is some"]);
    draft.grammar.add("goal", &["Remote[x.id] is some"]);
}

fn limit_delays(draft: &mut Draft) {
    let receivers = draft.outline.commands.iter().filter(|command| matches!(command.sender, Sender::Message(_)));
    let mut names: Vec<String> = receivers.map(|command| command.name.clone()).collect();

    draft.random.shuffle(&mut names);
    names.truncate(draft.random.usize(1..=names.len()));
    for name in names {
        let units = draft.random.u8(1..3);
        draft.entry(&format!("{name}.delay"), &format!("{units}<unit>"));
    }
}
