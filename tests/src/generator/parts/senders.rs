//! Who sends commands, and how: actors, their skew, `reads`, and commands in flight.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

pub(super) fn add(draft: &mut Draft) {
    if draft.one_in(5) {
        // Only one of the two has a skew.
        let actors =
            if draft.has(Construct::Skew) || draft.has(Construct::Views) { "client, worker" } else { "client" };
        draft.command_mut("Go").actor = Some(actors.to_owned());
    }
    if draft.has(Construct::Skew) {
        add_skew(draft);
    }
    if draft.has(Construct::Reads) {
        add_reader(draft);
    }
    if draft.has(Construct::CommandsInFlight) {
        add_commands_in_flight(draft);
    }
}

fn add_skew(draft: &mut Draft) {
    let on_lamps =
        draft.outline.commands.iter_mut().filter(|command| command.entity == "Lamp" && command.name != "Make");
    let mut commands: Vec<_> = on_lamps.collect();

    draft.random.shuffle(&mut commands);
    for command in commands.into_iter().take(draft.random.usize(1..=2)) {
        command.actor = Some("worker".to_owned());
    }
    draft.entry("worker.skew", "1<unit>");
}

/// Adds a command whose sender has read the level, which may have changed since.
fn add_reader(draft: &mut Draft) {
    draft.input("level", "<level_type>", "{0, 1}");

    let written = draft.one_of(&[
        "written when input.level == self.level => changes",
        "written when in S1 && input.level <is_level> => move off; changes",
    ]);
    let outcomes = ["missing when absent => <idle>", written, "stale otherwise => <idle>"];
    draft.command("Write", "Lamp", Sender::Reader("level".to_owned()), &outcomes);
}

fn add_commands_in_flight(draft: &mut Draft) {
    if draft.has_entity("Room") && draft.one_in(3) {
        let count = draft.one_of(&["1", "2"]);
        draft.entry("Room.late", count);
    } else {
        draft.entry("Lamp.late", "1");
    }

    draft.grammar.add(
        "claim",
        &[
            "step of Lamp by Go: basis in <states> implies <step>",
            "step of Lamp: basis is gone <joint> <row:basis>",
            "step of Lamp: basis.level <op> before.level",
        ],
    );
}
