//! The numbers of rows and values in the bound: as many as keep the worlds few.

use crate::generator::Construct;
use crate::generator::draft::Draft;
use crate::generator::outline::Sender;

/// The number of worlds at which the estimate aims.
const WORLDS: usize = 600;

pub(super) fn choose(draft: &mut Draft) {
    let lamp = draft.outline.entity("Lamp");
    let receivers =
        draft.outline.commands.iter().filter(|command| matches!(command.sender, Sender::Message(_))).count();

    // Rough factors: each field doubles the contents of a row, and a receiver triples what a row can have sent.
    let mut contents = lamp.states.len() << lamp.fields.len();
    contents *= 3_usize.pow(receivers.try_into().expect("there are few"));
    if draft.has(Construct::CommandsInFlight) {
        contents *= 4;
    }
    if draft.has(Construct::Time) {
        contents *= 4;
    }
    let room = WORLDS / 4_usize.pow((draft.outline.entities.len() - 1).try_into().expect("there are few"));

    // A row that can only meet itself tests little of these.
    let needs_two = [Construct::SearchesByTime, Construct::Also, Construct::Tenants].iter().any(|it| draft.has(*it));
    let fitting = (1..=3).rev().find(|rows| contents.saturating_pow(*rows) <= room).unwrap_or(1);
    let mut rows = usize::try_from(fitting).expect("there are few");
    if rows == 1 && (needs_two && !draft.one_in(4) || draft.has_entity("Link")) {
        rows = 2;
    }
    draft.set_rows("Lamp", rows);

    let is_crowded = contents.saturating_pow(rows.try_into().expect("there are few")) > room;
    if is_crowded && rows > 1 && draft.one_in(2) {
        draft.input("n", "<level_type>", "{<bit>}");
    }

    // Each message names the key of a lamp, which its receiver must have too.
    for entity in ["Remote", "Loan"] {
        if draft.has_entity(entity) {
            draft.set_rows(entity, rows);
        }
    }
    if draft.has_entity("Room") && !is_crowded && draft.one_in(2) {
        draft.set_rows("Room", 2);
    }
}
