//! Decodes the column that `--before` names, in which a feed of changes has a row as it was before the change.

use super::Decoder;
use crate::line::ClaimedBefore;
use crate::read::members::{Member, Members};
use crate::read::quoting::{LONGEST_VALUE, abridged};
use crate::read::reading::Reading;
use crate::read::table;
use selvedge_spec::ir::{Entity, EntityId, StateId};

/// Decodes an empty value, a state or a row. An object that is no whole row gives only its state, or `None` if it has
/// none.
pub(crate) fn claimed_before(reading: Reading, id: EntityId, member: &Member) -> Result<Option<ClaimedBefore>, String> {
    if member.is_null() {
        return Ok(Some(ClaimedBefore::Empty));
    }
    let entity = reading.system.entity(id);

    let Some(object) = member.object() else { return claimed_state(reading, entity, &member.text()).map(Some) };
    if let Ok(row) = Decoder::new(reading).row_of_object(id, &object) {
        return Ok(Some(ClaimedBefore::Row(row.into())));
    }

    let (mut members, _) = Members::of_json(&object).map_err(|error| format!("`--before`: it is not JSON: {error}"))?;
    reading.mapping.rename_in_row(reading.system, &mut members);
    let state = table::state(entity, &members).filter(|state| !state.is_null());
    state.map(|state| claimed_state(reading, entity, &state.text())).transpose()
}

fn claimed_state(reading: Reading, entity: &Entity, text: &str) -> Result<ClaimedBefore, String> {
    let Some(index) = reading.state(entity, text) else {
        let shown = abridged(&format!("{text:?}"), LONGEST_VALUE);
        return Err(format!("`--before`: {shown} is no state of {}", entity.name));
    };
    Ok(ClaimedBefore::State(StateId(index)))
}
