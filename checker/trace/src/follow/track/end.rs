//! Evaluates the rules after the last line of a log, which may end within a step that changes several rows.
//!
//! For example, one step cancels a show and its booking, and the log ends after the line of the show. A rule that a
//! cancelled show has no held booking is then false. But the missing line would change a booking, which the rule reads.
//! So the rule is only in doubt.

use super::Tracker;
use super::rules::LineKind;
use crate::follow::standing::Doubt;
use crate::follow::symbolic::TermEvaluator;
use crate::line::ObservedRow;
use selvedge_spec::ir::{Change, Outcome, System, Target};

impl Tracker<'_> {
    /// Evaluates the rules on the rows after the last line, including those that waited for the end of a step.
    pub(crate) fn finish(&mut self) {
        // `leave` returns the rules that were broken within a transaction which still lacks lines. They are not needed,
        // because `finish_step` evaluates the rules on the same rows again.
        self.transactions.leave();

        let system = self.setup.system;
        let possibly_missing: Vec<_> =
            self.pending.lines_of_last_step().flat_map(|seen| accompanying_changes(system, seen)).collect();
        for failure in self.finish_step() {
            let rule = failure.rule;
            let may_be_repaired = possibly_missing.iter().any(|change| rule.may_notice(*change));
            let doubt = self.doubt(rule, LineKind::Row).or(may_be_repaired.then_some(Doubt::UnfinishedStep));
            self.record_one(failure, doubt);
        }
    }
}

/// The changes of other rows in all outcomes that can produce this row. An `also each` that produces it is among them,
/// because it may change further rows.
fn accompanying_changes<'a>(system: &'a System, seen: &ObservedRow) -> Vec<Change<'a>> {
    let mut others = Vec::new();
    for command in &system.commands {
        for outcome in &command.outcomes {
            let changes = || outcome.changes(command.entity).enumerate();
            for (seen_position, _) in changes().filter(|(_, change)| can_produce(system, *change, seen)) {
                for (position, change) in changes() {
                    if position != seen_position || changes_several_rows(outcome, seen_position) {
                        others.push(change);
                    }
                }
            }
        }
    }
    others
}

/// Returns true if a change leads to the observed state of a row from any state, or from its absence.
fn can_produce(system: &System, change: Change, seen: &ObservedRow) -> bool {
    let to = seen.row.as_ref().map(|row| row.state);
    let mut starts = system.entity(seen.entity).state_ids().map(Some).chain([None]);
    change.entity == seen.entity && starts.any(|from| TermEvaluator::can_lead(system, change, from, to))
}

/// Returns true if the change at this position is that of an `also each`. Change 0 is that of the addressed row.
fn changes_several_rows(outcome: &Outcome, position: usize) -> bool {
    position > 0 && matches!(outcome.also[position - 1].target, Target::Each { .. })
}
