//! Notices a log that has lines about other things too, such as an audit table for several tables.
//!
//! Leaving out a line may hide a fault, so the user has to choose the lines. It takes a column that says what each line
//! is about, with exactly one value that names the entity or its state: `orders` in `table`, for an entity `Order`.

use super::hints::{Hints, quoted_option};
use super::layout::Layout;
use super::log::Log;
use super::names::STATE_NAMES;
use crate::read::quoting::quoted_value;
use crate::read::spelling::{is_same_name, words};
use selvedge_spec::ir::Entity;

/// Words in the name of a column that says what a line is about.
const SUBJECTS: [&str; 10] =
    ["field", "attribute", "column", "property", "table", "model", "type", "kind", "event", "topic"];

/// Asks which lines are about the declared rows, unless the user has given `--where`.
pub(super) fn doubt_unrelated_lines(log: &Log, entity: &Entity, layout: &Layout, hints: &mut Hints) {
    if !log.reading.mapping.conditions.is_empty() {
        return;
    }

    let entity_name = words(entity.name.as_str()).concat();
    for column in layout.unassigned.iter().filter(|column| column.has_word(&SUBJECTS)) {
        let (fitting, others): (Vec<_>, Vec<_>) =
            column.values().partition(|it| names_entity_or_state(it, &entity_name));
        // Lines without a record are skipped anyway, so only those that were checked or refused matter.
        let are_others_skipped = log.all_lines_parse && log.coverage.first_ordinary.is_some();
        if let ([value], [other, ..]) = (&fitting[..], &others[..])
            && !are_others_skipped
        {
            hints.doubts_unexplained_lines = true;
            return hints.ask(format!(
                "`{}` also has values such as {}: if those lines are about something else, add {}; if not, {}",
                column.name.escape_debug(),
                quoted_value(other),
                quoted_option("--where", &format!("{}={value}", column.name)),
                quoted_option("--where", &column.name)
            ));
        }
    }
}

/// Returns true for `status`, `orders` and `OrderEvent`, given `order`. `OrderPaid` does not count: with one type for
/// each state, the other types are about the row too.
fn names_entity_or_state(subject: &str, entity_name: &str) -> bool {
    if STATE_NAMES.iter().any(|name| is_same_name(name, subject)) {
        return true;
    }
    let joined = words(subject).concat();
    let suffix = joined.strip_prefix(entity_name);
    matches!(suffix.map(|suffix| suffix.trim_end_matches("event")), Some("" | "s" | "es"))
}
