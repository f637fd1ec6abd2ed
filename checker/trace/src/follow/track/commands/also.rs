//! Applies the `also` clauses of a command that is executed symbolically.
//!
//! A log may leave open how a command was answered, and each way is an *execution*. A *possibility* is a content that
//! a row may have. Each row collects its possibilities by itself: for every execution, what an `also` makes of it, and
//! its old content where no `also` selects it. That forgets which contents of two rows belong together, so it allows
//! more worlds than the command can leave, but never fewer.
//!
//! For example, one possible execution cancels the bookings 1 and 2, and another is a rejection. Afterwards each is
//! held or cancelled, which makes four worlds, although the command has cancelled both or neither.

use super::Certainty;
use super::executions::Execution;
use crate::follow::symbolic::{Possibility, RowRef, Satisfiable, Selection, Solver, Term};
use crate::follow::track::Tracker;
use crate::follow::track::rules::LineKind;
use crate::line::RowId;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{EntityId, Target};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A row that a command may have changed with `also`.
pub(super) struct OtherRow {
    pub(super) entity: EntityId,
    pub(super) key: Value,
    pub(super) before: Rc<[Possibility]>,
}

/// All that the `also` clauses of some executions may change.
struct Targets {
    rows: BTreeSet<RowId>,
    /// The entities that may get rows with unknown keys.
    with_new_keys: Vec<EntityId>,
}

impl Tracker<'_> {
    /// Applies the `also` clauses of the possible executions. Returns the rows that they may have changed.
    pub(super) fn change_others(
        &mut self,
        input: &[Term],
        executions: &[Execution],
        certainty: Certainty,
    ) -> Vec<OtherRow> {
        let system = self.setup.system;
        let Targets { rows, with_new_keys } = self.targets(input, executions);

        // All results are computed before any is stored, because effects read the rows from before the step.
        let results = rows.iter().map(|(entity, key)| self.other_row(input, executions, *entity, key, certainty));
        let results: Vec<_> = results.collect();
        let mut others = Vec::new();
        for ((entity, key), after) in rows.into_iter().zip(results) {
            // The old content may have broken a rule that reads `now` while it waited for this command.
            self.judge_idle_row(entity, &key);
            let before = self.knowledge.possibilities(system, entity, &key);
            self.knowledge.put_one_of(system, entity, &key, after);
            others.push(OtherRow { entity, key, before });
        }

        // To *open* an entity makes all its unlisted rows unknown.
        for entity in with_new_keys {
            self.knowledge.open(entity);
            let mut failures = Vec::new();
            self.setup.judge.row(self.line, entity, RowRef::Unknown, &mut failures);
            self.record(failures, LineKind::Command);
        }

        others
    }

    fn targets(&self, input: &[Term], executions: &[Execution]) -> Targets {
        let mut rows = BTreeSet::new();
        let mut with_new_keys = Vec::new();
        for execution in executions {
            // The variables of the addressed row are its own, so `foreign` lets other rows read only its constants.
            let step = self.evaluator(input, execution.before.foreign());
            for also in &execution.outcome.also {
                let entity = also.entity();
                if let Target::One(lookup) = &also.target
                    && let Some(key) = step.path(&lookup.key).value()
                {
                    rows.insert((entity, key));
                } else {
                    // Any row may be selected, and a creation may have any key.
                    rows.extend(self.knowledge.keys(entity).map(|key| (entity, key.clone())));
                    if also.effect.creates() {
                        with_new_keys.push(entity);
                    }
                }
            }
        }
        Targets { rows, with_new_keys }
    }

    /// The possible contents of a row that the command does not address.
    fn other_row(
        &self,
        input: &[Term],
        executions: &[Execution],
        entity: EntityId,
        key: &Value,
        certainty: Certainty,
    ) -> Vec<Possibility> {
        let system = self.setup.system;
        let old_contents = self.knowledge.possibilities(system, entity, key);
        let key = Term::from(key);
        // Unless the command was certainly executed as declared, the row may also be as it was.
        let mut after = if certainty == Certainty::Executed { Vec::new() } else { old_contents.to_vec() };
        for execution in executions {
            for before in old_contents.iter() {
                let step = self.evaluator(input, execution.before.foreign());
                // Each possibility has a condition. That of `untouched` comes to say that no clause selects the row.
                let mut untouched = before.clone();
                for also in execution.outcome.also.iter().filter(|also| also.entity() == entity) {
                    let Selection { is_selected, in_clause: clause_evaluator } = step.select(also, &key, before.row());
                    untouched.condition = untouched.condition.and(|| is_selected.clone().negated());
                    let condition = before.condition.clone().and(|| is_selected);
                    after.extend(clause_evaluator.apply(also.change(), &key, before.row(), condition));
                }
                after.push(untouched);
            }
        }

        let mut solver = Solver::default();
        after.retain(|after| solver.solve(&after.condition) != Satisfiable::No);
        after
    }
}
