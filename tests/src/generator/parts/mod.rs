//! The parts of the generator: what each construct adds to a declaration.
//!
//! They share these symbols of the grammar:
//!
//! | symbol | stands for |
//! | --- | --- |
//! | `<row:x>` | a condition on the fields of the lamp `x` |
//! | `<lamp:x>` | the same, or one on its state |
//! | `<pair>` | a condition on the lamps `x` and `y` |
//! | `<world>` | a condition on all rows |
//! | `<others>` | the same, but only if rows may be related |
//! | `<test>`, `<guard>` | a condition in a command of a lamp; one or two of them |
//! | `<emit>`, `<also>` | a further effect of such a command |
//! | `<change>` | the effect of an `also` on a lamp |
//! | `<step>` | a condition on a lamp `before` and `after` a step |
//! | `<claim>` | the condition of a safety rule |
//! | `<likely>` | one that is true or nearly true |
//! | `<level>`, and so for each field | a value to write; `<first_level>` are those of first rows |
//! | `<own:x>`, `<if_own:x>` | the start of a condition that limits a search for `x` to the caller's tenant |

mod also;
mod calendar;
pub(super) mod events;
mod first_rows;
mod keys;
mod lifecycle;
mod lists;
mod messages;
mod numbers;
mod positions;
mod references;
mod related_rows;
mod rules;
mod rust_forms;
mod senders;
mod size;
mod time;
mod totals;
mod values;
mod views;

pub(super) use events::mark_events;
pub use time::TimeUnit;

use super::Construct;
use super::draft::Draft;

/// Writes a declaration. Each part adds something only if its constructs are chosen, and can use what those before it
/// have added.
pub(super) fn write(draft: &mut Draft) {
    lifecycle::add(draft);
    keys::add(draft);
    numbers::add(draft);
    values::add(draft);
    related_rows::add(draft);
    references::add(draft);
    lists::add(draft);
    rust_forms::add(draft);
    also::add(draft);
    time::add(draft);
    messages::add(draft);
    totals::add(draft);
    events::add(draft);
    senders::add(draft);
    size::choose(draft);
    first_rows::add(draft);

    also::define_new_rows(draft);
    draft.write_commands();

    // Only commands must keep to their tenant.
    keys::search_all_tenants(draft);
    views::add(draft);
    rules::add(draft);
}

/// Adds one of [`Construct::LAST_PARTS`] to a written declaration, if that has what it needs.
pub(super) fn write_last(draft: &mut Draft, construct: Construct) {
    if !construct.needs().iter().all(|need| draft.has(*need)) {
        return;
    }
    if construct == Construct::Calendar {
        calendar::add(draft);
    } else {
        positions::add(draft);
    }
}
