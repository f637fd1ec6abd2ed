//! The length to which guards let lists grow. An export needs one column for each element.

use super::relations::Relations;
use crate::analysis::ranges::Range;
use crate::ir::{Command, Elements, Field, ListEdit, OutcomeId, System, Target, ValueExpr};

/// The greatest length of a list to which an outcome appends, if all numbers that its command reads are in `read`.
pub(crate) fn longest_list(system: &System, command: &Command, id: OutcomeId, read: Range) -> i128 {
    let outcome = command.outcome(id);
    let places = std::iter::once(None).chain(system.entity(command.entity).state_ids().map(Some));
    let read = |_: &Field| read;
    let mut longest = 0;
    for place in places.filter(|place| command.answers.at(*place).contains(&id)) {
        let known = || Relations::new(system, command, place, Some(&read)).answering(id);
        longest = outcome.sets.iter().map(|set| length(&set.value, &known)).fold(longest, i128::max);
        for also in &outcome.also {
            let known = || match &also.target {
                Target::Each { entity, condition } => known()?.bind(*entity, condition),
                Target::One(_) => known(),
            };
            longest = also.sets.iter().map(|set| length(&set.value, &known)).fold(longest, i128::max);
        }
    }
    longest
}

fn length<'s>(value: &ValueExpr, known: &dyn Fn() -> Option<Relations<'s>>) -> i128 {
    let ValueExpr::List(list, edits) = value else {
        return value.parts().into_iter().map(|part| length(part, known)).max().unwrap_or(0);
    };
    let added = edits.iter().filter(|(edit, _)| *edit == ListEdit::Append).count() as i128;
    match &**list {
        ValueExpr::Path(list) if added > 0 => {
            known().map_or(0, |known| known.range(&Elements::length(list.clone()).into()).high + added)
        }
        ValueExpr::Retained(retained) if added > 0 => {
            known().map_or(0, |known| known.range(&Elements::length(retained.kept().list.clone()).into()).high + added)
        }
        _ => added,
    }
}
