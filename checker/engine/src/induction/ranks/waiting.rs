//! Finds a set that has every reachable row, and one that has every waiting row.
//!
//! Take `(self in Queued && self.is_urgent) leads to self in Done`. The set of waiting rows first gets the node `Queued`
//! with the fact `is_urgent`. A step `Start` adds the node `Running`, which has that fact too unless `Start` can clear
//! it. A step `Finish` reaches the goal, and so adds nothing.

use super::fairness::Assumption;
use super::formulas::ProofRow;
use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::regions::{Growth, Regions};
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::progress::flags;
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::build::not;
use selvedge_spec::ir::{Expr, Root};

/// Returns a formula that is true of every row that a run can have. It consists of those `guesses` that no step breaks,
/// for each node. `known_rows` include those of the first worlds.
pub(super) fn reachable_rows<'a>(
    rule: RowLiveness<'a>,
    questions: &mut RowQuestions<'a>,
    guesses: &[Expr],
    known_rows: &[&Row],
) -> Result<String, Abort> {
    questions.start_budget(QuestionBudget::FOR_PROOF);
    let row = ProofRow::waiting(rule.entity);
    let small_fields = flags(rule.system, rule.entity, &rule.read_fields(), Vec::new());
    let mut reached = Regions::new(rule.system, row, small_fields, guesses.to_vec());
    known_rows.iter().for_each(|known| reached.add_row(known));

    // A step starts from a row of the set, or creates the row.
    loop {
        let known = reached.contains_row(&mut questions.formulas);
        let source = or(&[known.clone(), questions.formulas.is_absent(row.before())]);
        if reached.grow(questions, &[source])? == Growth::Closed {
            return Ok(known);
        }
    }
}

/// Returns a set with every row that waits: those that satisfy the premise, and all to which their steps lead before the goal.
pub(super) fn waiting_rows<'a>(
    rule: RowLiveness<'a>,
    questions: &mut RowQuestions<'a>,
    reachable: &str,
    flags: Vec<Expr>,
    assumptions: &[Assumption],
) -> Result<Regions<'a>, Abort> {
    // Without first rows, a goal that is owed once is owed from the creation. The premise may not say all that is true
    // then, such as that a fair command is enabled.
    let starts_at_creation = rule.is_owed_once && rule.first_rows(rule.entity).is_empty();
    let mut candidate_facts = parts_of(rule.premise);
    if starts_at_creation {
        candidate_facts.extend(assumptions.iter().map(|it| it.enabling.condition.clone()));
    }
    // The solver has no value for a quantifier in its examples.
    candidate_facts.retain(|fact| !fact.contains(|part| matches!(part, Expr::Quantified { .. } | Expr::Unique(..))));

    let row = ProofRow::waiting(rule.entity);
    let mut waiting = Regions::new(rule.system, row, flags, candidate_facts);
    let formulas = &mut questions.formulas;
    let lacks_goal = formulas.fails(rule.goal, row.before());
    let still_lacks_goal = formulas.fails(rule.goal, row.after());
    let waits_in = |rows: String| and(&[reachable.to_owned(), rows, lacks_goal.clone()]);

    // The solver may also choose a step that leaves the row unchanged. So `grow` adds the rows that satisfy the premise
    // themselves, and not only their successors.
    let starts = if starts_at_creation {
        formulas.is_absent(row.before())
    } else {
        waits_in(and(&[formulas.exists(row.before()), formulas.holds(rule.premise, row.before())]))
    };

    loop {
        let source = or(&[starts.clone(), waits_in(waiting.contains_row(&mut questions.formulas))]);
        let step_while_waiting = [source, still_lacks_goal.clone()];
        if waiting.grow(questions, &step_while_waiting)? == Growth::Closed {
            return Ok(waiting);
        }
    }
}

/// Lists the conditions of which a premise consists, and that may stay true while a row waits.
fn parts_of(premise: &Expr) -> Vec<Expr> {
    match premise {
        Expr::All(parts) => parts.iter().flat_map(parts_of).collect(),
        Expr::Not(inner) if let Expr::Any(parts) = &**inner => parts.iter().cloned().map(not).collect(),
        // A test of the state is of no use as a fact, since each node has a single state.
        Expr::In(Root::Bound(0), _) => Vec::new(),
        other => vec![other.clone()],
    }
}
