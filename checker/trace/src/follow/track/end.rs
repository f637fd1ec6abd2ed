//! Evaluates the rules after the last line of a log, which may end within a step that changes several rows.
//!
//! For example, one step cancels a show and its booking, and the log ends after the line of the show. A rule that a
//! cancelled show has no held booking is then false. But the missing line would change a booking, which the rule reads.
//! So the rule is only in doubt.

use super::Tracker;
use super::rules::LineKind;
use crate::follow::explain::own_change;
use crate::follow::standing::Doubt;
use crate::follow::symbolic::TermEvaluator;
use crate::line::ObservedRow;
use selvedge_spec::ir::{Change, Command, Outcome, System, Target};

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
            let doubt = match self.doubt(rule, LineKind::Row) {
                None if may_be_repaired => Some(Doubt::UnfinishedStep),
                doubt => doubt,
            };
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
            let changes = outcome_changes(command, outcome);
            for shown in changes.iter().filter(|shown| can_produce(system, shown.change, seen)) {
                let accompanying =
                    changes.iter().filter(|other| !std::ptr::eq(*other, shown) || shown.has_several_rows);
                others.extend(accompanying.map(|other| other.change));
            }
        }
    }
    others
}

struct OutcomeChange<'a> {
    change: Change<'a>,
    /// True for an `also each`.
    has_several_rows: bool,
}

fn outcome_changes<'a>(command: &Command, outcome: &'a Outcome) -> Vec<OutcomeChange<'a>> {
    let mut changes = vec![OutcomeChange { change: own_change(command, outcome), has_several_rows: false }];
    for also in &outcome.also {
        changes.push(OutcomeChange {
            change: also.change(),
            has_several_rows: matches!(also.target, Target::Each { .. }),
        });
    }
    changes
}

/// Returns true if a change leads to the observed state of a row from any state, or from its absence.
fn can_produce(system: &System, change: Change, seen: &ObservedRow) -> bool {
    let to = seen.state();
    let mut starts = system.entity(seen.entity).state_ids().map(Some).chain([None]);
    change.entity == seen.entity && starts.any(|from| TermEvaluator::can_lead(system, change, from, to))
}
