//! Tries to prove a rule with ever more knowledge.
//!
//! | attempt | in sight | the rows that it considers | its flags |
//! |---|---|---|---|
//! | first | the own row | all that satisfy the proved claims | none |
//! | second | the same | only those that also satisfy guessed facts, which it proves | the small fields |
//! | third | the same | the same | also the comparisons in the guards |
//! | fourth | all rows | all in worlds that satisfy the proved claims | the small fields |
//! | fifth | the same | the same | also the comparisons in the guards |

use super::dead_ends::DeadEnds;
use super::deadlines::early_rows;
use super::elimination::{Elimination, RowArguments, StuckComponent, SuffixFindings};
use super::fairness::Assumption;
use super::formulas::{ProofRow, Role};
use super::questions::{Abort, QuestionBudget, RowQuestions};
use super::waiting::{reachable_rows, waiting_rows};
use crate::induction::solver::SolverError;
use crate::ledger::Rank;
use crate::rules::row_liveness::RowLiveness;
use selvedge_smt::encoding::and;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::progress::{Measure, RowSet, flags, measures, row_comparisons, row_sets};
use selvedge_spec::interpret::Row;
use selvedge_spec::ir::{Expr, FieldId, influencing_fields};
use std::collections::{BTreeMap, BTreeSet};

/// The result of one attempt.
pub(super) enum RankAttempt {
    Proved(Rank),
    /// No argument applies to these components. There are none if the solver gave up.
    Failed(Vec<StuckComponent>),
}

impl RankAttempt {
    /// Returns this result, or that of an earlier attempt if the solver has given up.
    pub(super) fn or(self, earlier: Self) -> Self {
        if matches!(&self, Self::Failed(stuck) if stuck.is_empty()) { earlier } else { self }
    }
}

/// The flags by which an attempt divides the rows of a state.
#[derive(Clone, Copy)]
enum Flags {
    None,
    SmallFields,
    WithComparisons,
}

/// The shared state of some attempts.
struct Knowledge<'k> {
    /// A formula that is true of the waiting row in every reachable world.
    reachable: String,
    /// The waiting row, and a helper for each entity of the `sets`.
    rows: BTreeMap<ProofRow, RowArguments>,
    sets: &'k [RowSet],
    /// The budget of each attempt.
    budget: QuestionBudget,
}

pub(super) struct Attempts<'q, 'a> {
    pub(super) rule: RowLiveness<'a>,
    pub(super) questions: &'q mut RowQuestions<'a>,
    /// The names of the measures that the proof file has for the rule.
    pub(super) kept_rank: &'q [String],
    /// `None` if only the waiting row is in sight.
    pub(super) dead_ends: Option<&'q mut DeadEnds<'a>>,
}

impl<'a> Attempts<'_, 'a> {
    /// Makes the first attempt.
    pub(super) fn without_facts(mut self) -> Result<RankAttempt, SolverError> {
        let knowledge = self.about_own_row(any_row(), Flags::None)?;
        self.attempt(&knowledge, Flags::None)
    }

    /// Makes the second attempt with some guessed facts, and the third if that fails. `known_rows` are reachable, and
    /// include those of the first worlds.
    pub(super) fn with_facts(mut self, guesses: &[Expr], known_rows: &[&Row]) -> Result<RankAttempt, SolverError> {
        // A proof that is found here rests on none of the earlier questions.
        self.questions.clear_certificate();
        let reachable = unless_given_up(reachable_rows(self.rule, self.questions, guesses, known_rows))?;

        let knowledge = self.about_own_row(reachable.unwrap_or_else(any_row), Flags::SmallFields)?;
        self.attempt_and_refine(&knowledge)
    }

    /// Makes the fourth attempt, and the fifth if that fails. They may use some proved rules.
    pub(super) fn with_other_rows(
        mut self,
        flow: &ValueFlow<'_>,
        proved_rules: &[RowLiveness<'a>],
    ) -> Result<RankAttempt, SolverError> {
        let waiting = ProofRow::waiting(self.rule.entity);
        let own = self.arguments(waiting, &any_row(), Flags::SmallFields, proved_rules)?;

        let enabling = own.assumptions.iter().map(|assumption| assumption.enabling.condition.clone());
        let awaited: Vec<_> = [self.rule.goal.clone()].into_iter().chain(enabling).collect();
        let mut sets = row_sets(flow, self.rule.entity, self.rule.fair, &awaited);
        sets.retain(|set| self.questions.formulas.can_state(&set.has_member, waiting));

        let mut rows = BTreeMap::from([(waiting, own)]);
        for helper in sets.iter().map(ProofRow::helper).collect::<BTreeSet<_>>() {
            rows.insert(helper, self.arguments(helper, &any_row(), Flags::SmallFields, proved_rules)?);
        }
        self.attempt_and_refine(&Knowledge {
            reachable: any_row(),
            rows,
            sets: &sets,
            budget: QuestionBudget::ACROSS_ROWS,
        })
    }

    fn about_own_row(&mut self, reachable: String, flags: Flags) -> Result<Knowledge<'static>, SolverError> {
        let waiting = ProofRow::waiting(self.rule.entity);
        let rows = [(waiting, self.arguments(waiting, &reachable, flags, &[])?)].into();
        Ok(Knowledge { reachable, rows, sets: &[], budget: QuestionBudget::FOR_PROOF })
    }

    /// Collects the arguments about a row. Its deadlines are judged for the `reachable` rows, divided by some flags.
    fn arguments(
        &mut self,
        row: ProofRow,
        reachable: &str,
        flags: Flags,
        proved_rules: &[RowLiveness<'a>],
    ) -> Result<RowArguments, SolverError> {
        let formulas = &mut self.questions.formulas;
        let mut assumptions = Assumption::of_fairness(self.rule, row, formulas);
        for proved in proved_rules.iter().filter(|proved| proved.entity == row.entity) {
            assumptions.push(Assumption::of_proved_rule(*proved, row, formulas));
        }

        let mut early = None;
        if assumptions.iter().any(|assumption| assumption.enabling.too_late.is_some()) {
            let flags = self.flags(row, flags);
            early = unless_given_up(early_rows(self.rule, row, self.questions, reachable, flags))?;
        }
        Ok(RowArguments { assumptions, early: early.unwrap_or_else(any_row), measures: self.measures(row) })
    }

    /// Makes an attempt with the small fields as flags, and if that fails, one with the comparisons too.
    fn attempt_and_refine(&mut self, knowledge: &Knowledge<'_>) -> Result<RankAttempt, SolverError> {
        let has_comparisons = |row: &ProofRow| {
            self.flags(*row, Flags::WithComparisons).len() > self.flags(*row, Flags::SmallFields).len()
        };
        let can_refine = knowledge.rows.keys().any(has_comparisons);

        match self.attempt(knowledge, Flags::SmallFields)? {
            coarse @ RankAttempt::Failed(_) if can_refine => {
                Ok(self.attempt(knowledge, Flags::WithComparisons)?.or(coarse))
            }
            attempt => Ok(attempt),
        }
    }

    fn attempt(&mut self, knowledge: &Knowledge<'_>, flags: Flags) -> Result<RankAttempt, SolverError> {
        self.questions.start_budget(knowledge.budget);
        self.questions.too_late.clear();
        Ok(match unless_given_up(self.eliminate(knowledge, flags))? {
            Some(SuffixFindings { rank, stuck }) if stuck.is_empty() => RankAttempt::Proved(rank),
            Some(SuffixFindings { stuck, .. }) => RankAttempt::Failed(stuck),
            None => RankAttempt::Failed(Vec::new()),
        })
    }

    fn eliminate(&mut self, knowledge: &Knowledge<'_>, flags: Flags) -> Result<SuffixFindings, Abort> {
        let Knowledge { reachable, rows, sets, .. } = knowledge;
        let rule = self.rule;
        let flags: &BTreeMap<_, _> = &rows.keys().map(|row| (*row, self.flags(*row, flags))).collect();

        let own = ProofRow::waiting(rule.entity);
        let waiting = waiting_rows(rule, self.questions, reachable, flags[&own].clone(), &rows[&own].assumptions)?;
        let dead_ends = self.dead_ends.as_deref_mut();
        let system = self.questions.formulas.system();
        Elimination { rule, system, questions: self.questions, rows, flags, sets, dead_ends }.run(&waiting, reachable)
    }

    fn flags(&self, row: ProofRow, kind: Flags) -> Vec<Expr> {
        let system = self.questions.formulas.system();
        let goal = if row.role == Role::Waiting { Some(self.rule.goal) } else { None };
        let comparisons = match kind {
            Flags::None => return Vec::new(),
            Flags::SmallFields => Vec::new(),
            Flags::WithComparisons => row_comparisons(system, row.entity, goal),
        };
        flags(system, row.entity, &self.read_fields(row), comparisons)
    }

    /// Lists the measures of a row in groups, which are tried in turn. The first group repeats those measures of the
    /// other groups that the proof file names.
    fn measures(&self, row: ProofRow) -> Vec<Vec<Measure>> {
        let system = self.questions.formulas.system();
        let mut groups = measures(system, row.entity, &self.read_fields(row));
        if row.role == Role::Helper {
            for measure in groups.iter_mut().flatten() {
                measure.text = format!("{} of {}", measure.text, system.entity(row.entity).name);
            }
        }

        let kept = groups.iter().flatten().filter(|measure| self.kept_rank.contains(&measure.text));
        [kept.cloned().collect()].into_iter().chain(groups).collect()
    }

    fn read_fields(&self, row: ProofRow) -> BTreeSet<FieldId> {
        if row.role == Role::Waiting {
            self.rule.read_fields()
        } else {
            influencing_fields(self.questions.formulas.system(), row.entity, &[])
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
