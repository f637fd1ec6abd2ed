//! Tries to find a rank for a liveness rule, with ever more knowledge about the row.
//!
//! In `P leads to G`, a row *waits* from the premise `P` until the goal `G`. A *rank* is a list of *measures*, which are
//! numbers of the row, that shows that each wait ends. A *flag* is a small field or a condition, and a *node* is the set
//! of rows with one state and the same values of the flags. More flags let the proof tell more cases apart.
//!
//! | attempt | the rows that it considers | its flags |
//! |---|---|---|
//! | first | all that satisfy the proved claims | none |
//! | second | only those that also satisfy guessed facts, which it proves | the small fields |
//! | third | the same | also the comparisons in the guards |
//!
//! Sets of rows are [`Regions`]: some nodes, each with those *candidate facts* that all its rows satisfy. Take
//! `(self in Queued && self.is_urgent) leads to self in Done`. The set of waiting rows first gets the node `Queued` with
//! the fact `is_urgent`. A step `Start` adds the node `Running`, which has that fact too unless `Start` can clear it.
//! A step `Finish` reaches the goal, and so adds nothing.

use super::Ranks;
use super::deadlines::early_rows;
use super::elimination::{Elimination, EliminationEnd, EndlessWait};
use super::fairness::Assumption;
use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::regions::{Growth, Regions};
use crate::induction::solver::SolverError;
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::progress::{Measure, flags, measures, row_comparisons};
use selvedge_spec::ir::Expr;
use selvedge_spec::ir::build::{all, not};

/// The result of one attempt.
pub(super) enum Attempt {
    /// The names of the measures of the rank, the most significant first.
    Proved(Vec<String>),
    /// No progress was shown for the rows that satisfy one of these conditions. There are none if the solver gave up.
    Failed(Vec<Expr>),
}

/// Formulas about the row before a step, which an attempt may assume.
struct AssumedRows {
    /// It is true of every row that a run can have.
    reachable: String,
    /// The result of [`early_rows`].
    early: String,
}

impl AssumedRows {
    fn new<'a>(
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        reachable: String,
        flags: Vec<Expr>,
    ) -> Result<Self, SolverError> {
        let early = unless_given_up(early_rows(rule, questions, &reachable, flags))?.unwrap_or_else(any_row);
        Ok(Self { reachable, early })
    }
}

impl<'a> Ranks<'_, 'a> {
    /// Makes the first attempt.
    pub(super) fn attempt_without_facts(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
    ) -> Result<Attempt, SolverError> {
        let rows = AssumedRows::new(rule, questions, any_row(), Vec::new())?;
        self.attempt(rule, questions, &rows, Vec::new())
    }

    /// Makes the second attempt with some guessed facts, and the third if that fails.
    pub(super) fn attempt_with_facts(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        guesses: &[Expr],
    ) -> Result<Attempt, SolverError> {
        // A proof that is found here rests on none of the earlier questions.
        questions.clear_certificate();
        let reachable = unless_given_up(self.reachable_rows(rule, questions, guesses))?.unwrap_or_else(any_row);

        let read = rule.read_fields();
        let coarse = flags(rule.system, rule.entity, &read, Vec::new());
        let fine = flags(rule.system, rule.entity, &read, row_comparisons(rule.system, rule.entity, Some(rule.goal)));
        let is_finer = fine.len() > coarse.len();
        let rows = AssumedRows::new(rule, questions, reachable, coarse.clone())?;
        match self.attempt(rule, questions, &rows, coarse)? {
            Attempt::Failed(_) if is_finer => self.attempt(rule, questions, &rows, fine),
            attempt => Ok(attempt),
        }
    }

    /// Seeks a rank for the reachable rows, divided into nodes by some flags. Each attempt has a budget of its own.
    fn attempt(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        rows: &AssumedRows,
        flags: Vec<Expr>,
    ) -> Result<Attempt, SolverError> {
        questions.start_budget(QuestionBudget::FOR_PROOF);
        questions.too_late.clear();
        let attempt = unless_given_up(self.try_to_prove(rule, questions, rows, flags))?;
        Ok(attempt.unwrap_or(Attempt::Failed(Vec::new())))
    }

    fn try_to_prove(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        rows: &AssumedRows,
        flags: Vec<Expr>,
    ) -> Result<Attempt, Abort> {
        let AssumedRows { reachable, early } = rows;
        let assumptions = &Assumption::all(rule, &questions.formulas.step);
        let waiting = &waiting_rows(rule, questions, reachable, flags, assumptions)?;

        let groups = self.measures_in_order_of_trial(rule);
        let wait = EndlessWait { rule, waiting, reachable, early, assumptions };
        let elimination = Elimination { wait, questions, measures: &groups };

        Ok(match elimination.run()? {
            EliminationEnd::Proved { rank } => {
                Attempt::Proved(rank.iter().map(|measure| measure.text.clone()).collect())
            }
            EliminationEnd::Stuck { components } => {
                let waits_in = |nodes: &Vec<_>| all([waiting.condition_of(nodes), not(rule.goal.clone())]);
                Attempt::Failed(components.iter().map(waits_in).collect())
            }
        })
    }

    /// Lists the possible measures in groups, which are tried in turn. The first group repeats those measures of the other
    /// groups that the proof file names for the rule.
    fn measures_in_order_of_trial(&self, rule: RowLiveness<'a>) -> Vec<Vec<Measure>> {
        let groups = measures(rule.system, rule.entity, &rule.read_fields());
        let names_in_proof_file = self.runs.evidence.kept.rank(rule.index);
        let named = groups.iter().flatten().filter(|measure| names_in_proof_file.contains(&measure.text));
        [named.cloned().collect()].into_iter().chain(groups).collect()
    }

    /// Returns a formula that is true of every row that a run can have. It consists of those `guesses` that no step
    /// breaks, for each node.
    fn reachable_rows(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        guesses: &[Expr],
    ) -> Result<String, Abort> {
        questions.start_budget(QuestionBudget::FOR_PROOF);
        let small_fields = flags(rule.system, rule.entity, &rule.read_fields(), Vec::new());
        let candidate_facts = guesses.to_vec();
        let mut reached = Regions::new(rule, small_fields, candidate_facts);
        // The first rows are the base case. The observed ones only save questions.
        let first = self.setting.first.iter().flat_map(|world| world.rows(rule.entity));
        first.chain(self.observed_rows(rule).into_iter().flatten()).for_each(|row| reached.add_row(row));

        // A step starts from a row of the set, or creates the row.
        loop {
            let known = reached.contains_row(&mut questions.formulas);
            let source = or(&[known.clone(), questions.formulas.is_absent(Moment::Before)]);
            if reached.grow(questions, &[source])? == Growth::Closed {
                return Ok(known);
            }
        }
    }
}

/// Returns the formula that is true of every row.
fn any_row() -> String {
    and(&[])
}

/// Returns `None` if the solver has given up, which ends only the attempt. A failure of the solver stays an error.
fn unless_given_up<T>(result: Result<T, Abort>) -> Result<Option<T>, SolverError> {
    match result {
        Ok(value) => Ok(Some(value)),
        Err(Abort::GaveUp) => Ok(None),
        Err(Abort::Solver(reason)) => Err(reason),
    }
}

/// Returns a set with every row that waits: those that satisfy the premise, and all to which their steps lead before the goal.
fn waiting_rows<'a>(
    rule: RowLiveness<'a>,
    questions: &mut RowQuestions<'a>,
    reachable: &str,
    flags: Vec<Expr>,
    assumptions: &[Assumption],
) -> Result<Regions<'a>, Abort> {
    // Without first rows, a goal that is owed once is owed from the creation. The premise may not say all that is true
    // then, such as that a fair command is enabled.
    let starts_at_creation = rule.is_owed_once && rule.first_rows().is_empty();
    let mut candidate_facts = parts_of(rule.premise);
    if starts_at_creation {
        candidate_facts.extend(assumptions.iter().map(|it| it.enabling.condition.clone()));
    }
    let mut waiting = Regions::new(rule, flags, candidate_facts);
    let formulas = &mut questions.formulas;
    let [lacks_goal, still_lacks_goal] =
        [Moment::Before, Moment::After].map(|moment| formulas.fails(rule.goal, moment));
    let waits_in = |rows: String| and(&[reachable.to_owned(), rows, lacks_goal.clone()]);

    // The solver may also choose a step that leaves the row unchanged. So `grow` adds the rows that satisfy the premise
    // themselves, and not only their successors.
    let starts = if starts_at_creation {
        formulas.is_absent(Moment::Before)
    } else {
        waits_in(and(&[formulas.exists(Moment::Before), formulas.holds(rule.premise, Moment::Before)]))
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
        Expr::In(..) => Vec::new(),
        other => vec![other.clone()],
    }
}
