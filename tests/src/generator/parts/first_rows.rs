//! Rows that exist in the first worlds.

use crate::generator::Construct;
use crate::generator::draft::Draft;

pub(super) fn add(draft: &mut Draft) {
    if !draft.has(Construct::FirstRows) {
        return;
    }

    for _ in 0..draft.one_of(&[1, 1, 2]) {
        let mut rows = vec![first_row(draft, "Lamp")];
        if draft.has_entity("Room") && draft.one_in(2) {
            rows.push(first_row(draft, "Room"));
            if draft.one_in(3) {
                draft.command_mut("Build").outcomes.retain(|outcome| outcome.name != "built");
            }
        }
        draft.bound.starts.push(rows);
    }

    // Without a command that creates them, the analysis assumes only the types of the rows.
    let make = &draft.outline.commands[0];
    let is_needed = make
        .outcomes
        .iter()
        .flat_map(|outcome| &outcome.effects)
        .any(|it| it.starts_with("emit") || it.starts_with("also"));
    if !is_needed && draft.one_in(3) {
        draft.outline.commands.remove(0);
    }
}

/// Draws all rows of an entity, or one.
fn first_row(draft: &mut Draft, entity: &str) -> String {
    let is_one = draft.has(Construct::DistinctKeys) && draft.one_in(2);
    let declared = draft.outline.entity(entity);
    let rows = if is_one {
        let last = draft.rows(entity);
        format!("{entity}[{}]", declared.keys.get(last - 1).map_or(last.to_string(), String::clone))
    } else {
        format!("each {entity}")
    };

    let values: Vec<String> = declared.fields.iter().map(|field| format!("{0} = <first_{0}>", field.name)).collect();
    let states = draft.one_of(&["S0", "S0", "S1", "{S0, S1}"]);
    draft.expand(&format!("{rows} in {states} {{ {} }}", values.join(", ")))
}
