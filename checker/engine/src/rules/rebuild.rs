//! The built-in rule `events_rebuild_rows`: a row's events suffice to compute its new content, in the columns that
//! views show. The first event describes the change, and a consumer must not mistake a later one for another change.
//!
//! For example, an outcome stores its input `amount` in a field that a view shows. If its event does not carry the
//! amount, a consumer of the events cannot keep that view, and the rule is violated.

use crate::rules::Builtin;
use crate::rules::evaluate::Evaluator;
use crate::rules::observed_step::{ObservedStep, agree_in};
use selvedge_spec::interpret::{self, FoldError, Row, Value};
use selvedge_spec::ir::{EntityId, EventId, Slot, System};
use std::collections::BTreeSet;

/// An event with its payload.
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

        // An event that names no row is about the addressed one.
        let of_addressed_row = reply.more_events.iter().filter(|more| more.row.is_none()).map(|more| &more.event);
        self.events_rebuild_row(step, step.entity, step.key, &mut reply.event.iter().chain(of_addressed_row));
        for of_row in reply.more_events.chunk_by(|event, next| event.row == next.row) {
            if let Some((entity, key)) = &of_row[0].row {
                self.events_rebuild_row(step, *entity, key, &mut of_row.iter().map(|more| &more.event));
            }
        }
    }

    /// Checks the events of one row, if its entity has a view.
    fn events_rebuild_row(
        &mut self,
        step: &ObservedStep<'_>,
        entity: EntityId,
        key: &Value,
        events: &mut dyn Iterator<Item = &Event>,
    ) {
        let Some(columns) = &self.rules.view_columns[entity.0] else { return };
        let row = ChangedRow {
            system: self.system,
            step,
            entity,
            columns,
            before: step.before.row(entity, key),
            after: step.after.row(entity, key),
        };

        let mut faults = match events.next() {
            None if agree_in(columns, row.before, row.after) => return,
            None => vec![format!("`{}` changed the row without an event", row.outcome_name())],
            Some(first) => row.faults_of_first(first),
        };
        faults.extend(events.filter_map(|later| row.fault_of_later(later)));

        self.check(Builtin::EventsRebuildRows, step.witness, faults.is_empty(), || faults[0].clone());
        self.graph.event_faults.extend(faults);
    }
}

/// A row before and after a step.
struct ChangedRow<'a> {
    system: &'a System,
    step: &'a ObservedStep<'a>,
    entity: EntityId,
    /// The columns that views show.
    columns: &'a BTreeSet<Slot>,
    before: Option<&'a Row>,
    after: Option<&'a Row>,
}

impl ChangedRow<'_> {
    /// Checks that the first event leads from the old row to the new one. `fold_kept` applies an event to a row, as a
    /// consumer does that keeps only these columns.
    fn faults_of_first(&self, (event, payload): &Event) -> Vec<String> {
        let Self { system, entity, columns, before, after, .. } = *self;
        match interpret::fold_kept(system, entity, columns, before, *event, payload) {
            Ok(row) if agree_in(columns, row.as_ref(), after) => Vec::new(),
            Ok(_) => vec![format!("the event of `{}` describes another row than the stored one", self.outcome_name())],
            // The error names only the first value that the event lacks, and the report lists all.
            Err(FoldError::NotCarried { .. }) => {
                let lacking = interpret::not_carried(system, entity, columns, before, *event, payload);
                lacking.iter().map(ToString::to_string).collect()
            }
            Err(error) => vec![error.to_string()],
        }
    }

    /// Checks that a later event describes no further change: on the new row it is impossible, or changes nothing.
    fn fault_of_later(&self, (event, payload): &Event) -> Option<String> {
        let Self { system, entity, columns, after, .. } = *self;
        match interpret::fold_kept(system, entity, columns, after, *event, payload) {
            Err(FoldError::Impossible { .. }) => None,
            Ok(row) if agree_in(columns, row.as_ref(), after) => None,
            Ok(_) | Err(_) => {
                let name = &system.events[event.0].name;
                let outcome = self.outcome_name();
                Some(format!("`{name}` only notifies in `{outcome}`, but describes a change where it is first"))
            }
        }
    }

    fn outcome_name(&self) -> String {
        format!("{}.{}", self.system.command(self.step.reply.command).name, self.step.outcome.name)
    }
}
