//! Uses Z3 to show that a row can wait forever, for the search for counterexamples to a liveness rule.
//!
//! A row *waits* from the premise of the rule until its goal. A *hang* is a fair run in which it waits forever, and a
//! *trap* is a set of waiting rows that no fair command and no timer leaves. For example, if the goal needs
//! `done == size` and the only fair command raises `done`, the waiting rows with `done > size` are a trap.
//!
//! A trap refutes a rule because some fair run executes only the fair commands and the timers: it takes them in turn,
//! whenever they are enabled. If none of their steps leaves a set of waiting rows, that run waits forever.

use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::regions::{Growth, Regions, column};
use crate::rules::row_liveness::{RowLiveness, covers};
use crate::runs::HangSolver;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::or;
use selvedge_smt::guesses::progress::{facts_of_rows, flags};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{Expr, Fairness, FieldId, Root, Slot, StateId};
use std::collections::BTreeSet;

/// The maximum number of rows of a run with which a trap begins.
const MAX_FIRST_ROWS: usize = 64;

/// The maximum number of questions about one set of rows. A set that keeps growing mostly ends with a way out.
const MAX_QUESTIONS_PER_TRAP: usize = 40;

/// The maximum number of questions about all sets of one search.
const MAX_TRAP_QUESTIONS: usize = 240;

pub(super) struct TrapSolver<'q, 'a> {
    rule: RowLiveness<'a>,
    questions: &'q mut RowQuestions<'a>,
    /// Guessed facts about any row.
    guesses: &'q [Expr],
    /// The number of questions about traps so far.
    asked: usize,
}

impl<'q, 'a> TrapSolver<'q, 'a> {
    pub(super) fn new(rule: RowLiveness<'a>, questions: &'q mut RowQuestions<'a>, guesses: &'q [Expr]) -> Self {
        Self { rule, questions, guesses, asked: 0 }
    }

    /// Grows a set from some rows by the fair steps. Returns its states, unless a step ends the wait.
    fn close(&mut self, rows: &[Row]) -> Result<Option<BTreeSet<StateId>>, Abort> {
        let Self { rule, questions, .. } = self;
        let read = rule.read_fields();
        let guesses = [facts_of_rows(rule.system, rule.entity, &read, rows), self.guesses.to_vec()].concat();
        // The set has a part (*node*) for each state and each value of the *flags*, which are small fields and
        // comparisons of guards. A part is described by the guesses that none of its rows has broken so far.
        let mut trap = Regions::new(*rule, flags(rule.system, rule.entity, &read, Vec::new()), guesses);
        rows.iter().step_by(rows.len().div_ceil(MAX_FIRST_ROWS)).for_each(|row| trap.add_row(row));

        let is_fair = questions.formulas.step.is_answered_by(|command, outcome| {
            rule.system.command(command).due.is_some() || rule.fair.iter().any(|fair| covers(fair, command, outcome))
        });
        let ends_wait =
            or(&[questions.formulas.is_absent(Moment::After), questions.formulas.holds(rule.goal, Moment::After)]);
        loop {
            let waits = questions.formulas.fails(rule.goal, Moment::Before);
            let step = [
                trap.contains_row(&mut questions.formulas),
                waits,
                is_fair.clone(),
                questions.formulas.step.has_effect.clone(),
            ];
            if questions.is_possible(&[step.as_slice(), std::slice::from_ref(&ends_wait)].concat())? {
                return Ok(None);
            }
            if trap.grow(questions, &step)? == Growth::Closed {
                return Ok(Some(trap.states()));
            }
        }
    }
}

/// A solver that has failed answers no here. The next task of the plan reports that.
impl HangSolver for TrapSolver<'_, '_> {
    /// Returns true if Z3 proves that the steps of `fair` have no effect on any row that is like this one: it has the
    /// same state, the same of `fields` are present, and it satisfies the facts that this row suggests about them.
    fn is_disabled(&mut self, fair: &Fairness, row: &Row, fields: &BTreeSet<FieldId>) -> bool {
        let Self { rule, questions, .. } = self;
        let mut alike = facts_of_rows(rule.system, rule.entity, fields, std::slice::from_ref(row));
        alike.push(Expr::In(Root::Row, [row.state].into()));
        let optional = fields.iter().filter(|field| rule.system.entity(rule.entity).field(**field).optional);
        alike.extend(optional.map(|field| Expr::Is(column(Slot::Field(*field)), row.fields[field.0].is_some())));

        let is_alike = questions.formulas.holds(&Expr::All(alike), Moment::Before);
        let executes = questions.formulas.step.is_answered_by(|command, outcome| covers(fair, command, outcome));
        questions.start_budget(QuestionBudget::brief(1));
        matches!(questions.is_possible(&[is_alike, executes, questions.formulas.step.has_effect.clone()]), Ok(false))
    }

    /// Returns the states of a trap that is grown from these rows, if the limits on questions suffice to find one.
    fn trap(&mut self, rows: &[Row]) -> Option<BTreeSet<StateId>> {
        if self.asked >= MAX_TRAP_QUESTIONS {
            return None;
        }

        self.questions.start_budget(QuestionBudget::brief(MAX_QUESTIONS_PER_TRAP));
        let states = self.close(rows).ok().flatten();
        self.asked += MAX_QUESTIONS_PER_TRAP - self.questions.questions_left();
        states
    }
}
