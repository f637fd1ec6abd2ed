//! The built-in rule `events_rebuild_rows`: a row's events suffice to compute its new content, in the columns that views
//! show. The first event describes the change, and a consumer must not mistake a later one for another change.
//!
//! For example, an outcome stores its input `amount` in a field that a view shows. If its event does not carry the
//! amount, a consumer of the events cannot keep that view, and the rule is violated.

use crate::rules::Builtin;
use crate::rules::evaluate::Evaluator;
use crate::rules::observed_step::{ObservedStep, agree_in};
use selvedge_spec::interpret::{self, FoldError, Value};
use selvedge_spec::ir::{EntityId, EventId};

type Event = (EventId, Vec<Option<Value>>);

impl Evaluator<'_> {
    /// Checks the addressed row, and each other row with events. The rule does not apply to a system without events,
    /// and not to outcomes that the declaration exempts.
    pub(super) fn events_rebuild_rows(&mut self, step: &ObservedStep<'_>) {
        let system = self.system;
        let reply = step.reply;
        if system.events.is_empty() || system.is_exempt(Builtin::EventsRebuildRows.name(), reply.command, reply.outcome)
        {
            return;
        }
        let of_addressed_row = reply.more_events.iter().filter(|more| more.row.is_none()).map(|more| &more.event);
        self.events_rebuild_row(step, step.entity, step.key, &mut reply.event.iter().chain(of_addressed_row));
        for of_row in reply.more_events.chunk_by(|event, next| event.row == next.row) {
            if let Some((entity, key)) = &of_row[0].row {
                self.events_rebuild_row(step, *entity, key, &mut of_row.iter().map(|more| &more.event));
            }
        }
    }

    fn events_rebuild_row(
        &mut self,
        step: &ObservedStep<'_>,
        entity: EntityId,
        key: &Value,
        events: &mut dyn Iterator<Item = &Event>,
    ) {
        let Some(columns) = &self.rules.view_columns[entity.0] else { return };
        let system = self.system;
        let before = step.before.row(entity, key);
        let after = step.after.row(entity, key);
        let outcome = || format!("{}.{}", system.command(step.reply.command).name, step.outcome.name);

        // The first event must describe the change.
        let mut faults = match events.next() {
            None if agree_in(columns, before, after) => return,
            None => vec![format!("`{}` changed the row without an event", outcome())],
            Some((event, payload)) => match interpret::fold_kept(system, entity, columns, before, *event, payload) {
                Ok(row) if agree_in(columns, row.as_ref(), after) => Vec::new(),
                Ok(_) => vec![format!("the event of `{}` describes another row than the stored one", outcome())],
                Err(FoldError::NotCarried { .. }) => {
                    let lacking = interpret::not_carried(system, entity, columns, before, *event, payload);
                    lacking.iter().map(ToString::to_string).collect()
                }
                Err(error) => vec![error.to_string()],
            },
        };

        // A later event must not describe another one: on the new row it is impossible, or changes nothing.
        for (event, payload) in events {
            match interpret::fold_kept(system, entity, columns, after, *event, payload) {
                Err(FoldError::Impossible { .. }) => {}
                Ok(row) if agree_in(columns, row.as_ref(), after) => {}
                _ => {
                    let name = &system.events[event.0].name;
                    faults.push(format!(
                        "`{name}` only notifies in `{}`, but describes a change where it is first",
                        outcome()
                    ));
                }
            }
        }

        self.check(Builtin::EventsRebuildRows, step.witness, faults.is_empty(), || faults[0].clone());
        self.graph.event_faults.extend(faults);
    }
}
