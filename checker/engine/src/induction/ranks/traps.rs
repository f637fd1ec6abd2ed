//! Answers the questions of the search for hangs.
//!
//! A trap refutes a rule because some fair run executes only the fair commands and the timers: it takes them in turn,
//! whenever they are enabled. If none of their steps leaves a set of waiting rows, that run waits forever.

use super::questions::{Abort, RowQuestions};
use super::regions::{Regions, column};
use crate::rules::row_liveness::{RowLiveness, covers};
use crate::runs::HangSolver;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::or;
use selvedge_smt::guesses::progress::{facts_of_rows, flags};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{Expr, Fairness, FieldId, Root, Slot, StateId};
use std::collections::BTreeSet;

/// The most rows of a run with which a trap begins.
const MAX_FIRST_ROWS: usize = 64;

pub(super) struct TrapSolver<'q, 'a> {
    pub(super) rule: RowLiveness<'a>,
    pub(super) questions: &'q mut RowQuestions<'a>,
    /// Guessed facts about any row.
    pub(super) guesses: &'q [Expr],
}

impl TrapSolver<'_, '_> {
    /// Grows a set from some rows by the fair steps. Returns its states, unless a step ends the wait.
    fn close(&mut self, rows: &[Row]) -> Result<Option<BTreeSet<StateId>>, Abort> {
        let Self { rule, questions, .. } = self;
        let read = rule.read_fields();
        let guesses = [facts_of_rows(rule.system, rule.entity, &read, rows), self.guesses.to_vec()].concat();
        let mut trap = Regions::new(*rule, flags(rule.system, rule.entity, &read, Vec::new()), guesses);
        rows.iter().step_by(rows.len().div_ceil(MAX_FIRST_ROWS)).for_each(|row| trap.add_row(row));

        let is_fair = questions.step.is_answered_by(|command, outcome| {
            rule.system.command(command).due.is_some() || rule.fair.iter().any(|fair| covers(fair, command, outcome))
        });
        let ends_wait =
            or(&[questions.exists(false, Moment::After), questions.condition(rule.goal, true, Moment::After)]);
        questions.begin_attempt();
        loop {
            let waits = questions.condition(rule.goal, false, Moment::Before);
            let step =
                [trap.contains(questions, &trap.nodes()), waits, is_fair.clone(), questions.step.has_effect.clone()];
            if questions.is_possible(&[step.as_slice(), std::slice::from_ref(&ends_wait)].concat())? {
                return Ok(None);
            }
            if !trap.grow(questions, &step)? {
                return Ok(Some(trap.states()));
            }
        }
    }
}

/// A solver that has failed answers no here. The next task of the plan reports that.
impl HangSolver for TrapSolver<'_, '_> {
    fn is_disabled(&mut self, fair: &Fairness, row: &Row, fields: &BTreeSet<FieldId>) -> bool {
        let Self { rule, questions, .. } = self;
        let mut alike = facts_of_rows(rule.system, rule.entity, fields, std::slice::from_ref(row));
        alike.push(Expr::In(Root::Row, [row.state].into()));
        let optional = fields.iter().filter(|field| rule.system.entity(rule.entity).field(**field).optional);
        alike.extend(optional.map(|field| Expr::Is(column(Slot::Field(*field)), row.fields[field.0].is_some())));

        let is_alike = questions.condition(&Expr::All(alike), true, Moment::Before);
        let executes = questions.step.is_answered_by(|command, outcome| covers(fair, command, outcome));
        questions.begin_attempt();
        matches!(questions.is_possible(&[is_alike, executes, questions.step.has_effect.clone()]), Ok(false))
    }

    fn trap(&mut self, rows: &[Row]) -> Option<BTreeSet<StateId>> {
        self.close(rows).ok().flatten()
    }
}
