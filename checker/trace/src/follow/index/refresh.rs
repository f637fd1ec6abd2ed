//! Brings indexes up to date. A row is *stale* in an index if it, or something that its place there was computed from,
//! has changed.

use super::Meter;
use crate::follow::knowledge::Knowledge;
use crate::follow::symbolic::{RowRef, TermEvaluator};
use selvedge_spec::ir::System;
use std::ops::Range;

impl Knowledge<'_> {
    /// Computes the places of the stale rows in the indexes at these positions, as far as the meter allows. Inner
    /// indexes come first, so each row reads only indexes that are up to date.
    pub(crate) fn refresh_indexes(&mut self, system: &System, positions: Range<usize>, meter: &Meter) {
        for position in positions {
            while let Some((plan, key)) = self.indexes.next_stale(position) {
                let evaluator = TermEvaluator::new(system, Some(self), &[], RowRef::Unknown).with_meter(meter);
                let place = evaluator.place(plan, self.row(plan.entity, &key));
                // Paying for the row itself also fails if the meter has refused a read of the evaluation. The place
                // would then be unknown for no reason in the log, so it is dropped, and the row stays stale.
                if !meter.pay(1) {
                    return;
                }
                self.indexes.put(position, &key, place, meter.take_sources());
            }
        }
    }
}
