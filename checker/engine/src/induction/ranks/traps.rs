//! Uses Z3 to show that a row can wait forever, for the search for counterexamples to a liveness rule.
//!
//! A *trap* is a set of waiting rows that no fair command and no timer leaves. For example, if the goal needs
//! `done == size` and the only fair command raises `done`, the waiting rows with `done > size` are a trap.
//!
//! A trap refutes a rule because some fair run executes only the fair commands and the timers: it takes them in turn,
//! whenever they are enabled. If none of their steps leaves a set of waiting rows, that run waits forever.

use super::formulas::ProofRow;
use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::regions::{Growth, Regions, column};
use crate::rules::row_liveness::{RowLiveness, covers};
use crate::runs::HangSolver;
use selvedge_smt::encoding::or;
use selvedge_smt::guesses::progress::{facts_of_rows, flags};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::build::all;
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
    fn grow_trap(&mut self, rows: &[Row]) -> Result<Option<BTreeSet<StateId>>, Abort> {
        let rule = self.rule;
        let mut trap = self.set_around(rows);

        let formulas = &mut self.questions.formulas;
        let row = formulas.waiting;
        let has_effect = formulas.step_on(row).has_effect.clone();
        let is_fair = formulas.step_on(row).is_answered_by(|command, outcome| {
            let is_timer = rule.system.command(command).due.is_some();
            is_timer || rule.fair.iter().any(|fair| covers(fair, command, outcome))
        });
        let ends_wait = or(&[formulas.is_absent(row.after()), formulas.holds(rule.goal, row.after())]);
        let waits = formulas.fails(rule.goal, row.before());

        loop {
            let is_in_trap = trap.contains_row(&mut self.questions.formulas);
            let fair_step = [is_in_trap, waits.clone(), is_fair.clone(), has_effect.clone()];
            let way_out = [fair_step.as_slice(), std::slice::from_ref(&ends_wait)].concat();
            if self.questions.is_possible(&way_out)? {
                return Ok(None);
            }
            if trap.grow(self.questions, &fair_step)? == Growth::Closed {
                return Ok(Some(trap.states()));
            }
        }
    }

    /// Returns the set from which a trap is grown. It contains evenly spaced ones of these rows.
    ///
    /// The set has a part for each state and each value of the fields with few values, such as Booleans and enums. A
    /// part is described by the guesses that all its rows satisfy.
    fn set_around(&self, rows: &[Row]) -> Regions<'a> {
        let rule = self.rule;
        let read = rule.read_fields();
        let guesses = [facts_of_rows(rule.system, rule.entity, &read, rows), self.guesses.to_vec()].concat();
        let further_conditions = Vec::new();
        let small_fields = flags(rule.system, rule.entity, &read, further_conditions);

        let mut set = Regions::new(rule.system, ProofRow::waiting(rule.entity), small_fields, guesses);
        rows.iter().step_by(rows.len().div_ceil(MAX_FIRST_ROWS)).for_each(|row| set.add_row(row));
        set
    }
}

/// Returns the condition that a row is like this one: it has the same state, the same of `fields` are present, and it
/// satisfies the facts that this row suggests about them.
fn like_row(rule: RowLiveness<'_>, row: &Row, fields: &BTreeSet<FieldId>) -> Expr {
    let mut parts = facts_of_rows(rule.system, rule.entity, fields, std::slice::from_ref(row));
    parts.push(Expr::In(Root::Row, [row.state].into()));
    for &field in fields {
        if rule.system.entity(rule.entity).field(field).optional {
            let is_present = row.fields[field.0].is_some();
            parts.push(Expr::Is(column(Slot::Field(field)), is_present));
        }
    }
    all(parts)
}

/// If Z3 fails, these methods return `false` or `None`, which claims nothing. [`RowQuestions::check`] then
/// returns the failure.
impl HangSolver for TrapSolver<'_, '_> {
    /// Returns true if Z3 proves that the steps of `fair` have no effect on any row that is [like this one](like_row).
    fn is_disabled(&mut self, fair: &Fairness, row: &Row, fields: &BTreeSet<FieldId>) -> bool {
        let formulas = &mut self.questions.formulas;
        let is_alike = formulas.holds(&like_row(self.rule, row, fields), formulas.waiting.before());
        let step = formulas.step_on(formulas.waiting);
        let executes = step.is_answered_by(|command, outcome| covers(fair, command, outcome));
        let has_effect = step.has_effect.clone();

        self.questions.start_budget(QuestionBudget::brief(1));
        matches!(self.questions.is_possible(&[is_alike, executes, has_effect]), Ok(false))
    }

    /// Returns the states of a trap that is grown from these rows, if the limits on questions suffice to find one.
    fn trap(&mut self, rows: &[Row]) -> Option<BTreeSet<StateId>> {
        if self.asked >= MAX_TRAP_QUESTIONS {
            return None;
        }

        self.questions.start_budget(QuestionBudget::brief(MAX_QUESTIONS_PER_TRAP));
        let states = self.grow_trap(rows).ok().flatten();
        self.asked += MAX_QUESTIONS_PER_TRAP - self.questions.questions_left();
        states
    }
}
