//! Decides the liveness rules about one row, for every value and any number of rows.
//!
//! Take `eventually ends under fair Block: self in Copying leads to self in Idle`. No command raises `-done` while the row
//! is `Copying`, and `Block` is enabled and lowers it. So `-done` is a *rank*, and the wait ends.
//!
//! | module | job |
//! |---|---|
//! | `questions` | talks to the solver about one row and one step |
//! | `regions` | finds a set that has all reachable rows, and one that has all waiting rows |
//! | `elimination` | the proof by ranks and fairness |
//! | `traps` | helps the search for hangs, if there is no proof |
//!
//! The first attempt knows only the proved claims and the premise. The second also guesses facts about the row, and the third
//! tells rows apart by the comparisons in the guards.
//!
//! In `P leads to G`, `P` is the *premise* and `G` the *goal*. A row *waits* from the premise until the goal, and a
//! *hang* is a fair run in which it waits forever. A *measure* is a number that may be part of a rank. A *flag* is a
//! small field or a condition, and a *node* is the set of rows with one state and the same values of the flags. A rule
//! with neither a proof nor a hang stays open.

mod elimination;
mod questions;
mod regions;
mod traps;

use super::Prover;
use super::claims::InductiveClaim;
use crate::evidence::RuleEvidence;
use crate::rules::RuleId;
use crate::rules::row_liveness::RowLiveness;
use elimination::{Assumption, Elimination};
use questions::{Abort, QuestionBudget, RowQuestions};
use regions::Regions;
use selvedge_smt::encoding::formula::Moment;
use selvedge_smt::encoding::{and, or};
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::progress::{facts, flags, measures, row_comparisons};
use selvedge_spec::internal::{all, not};
use selvedge_spec::interpret::internal::has_transactions;
use selvedge_spec::interpret::{Row, Scope, World, due_at};
use selvedge_spec::ir::{EntityId, Expr, System};
use std::collections::{BTreeMap, BTreeSet};
use traps::TrapSolver;

/// The maximum number of observed rows of each state that refute guesses before the solver is asked.
const MAX_OBSERVED: usize = 200;

/// The attempts that a search for a rank may make.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum RankEffort {
    /// Only the first attempt.
    Brief,
    Full,
}

/// The result of one attempt.
enum Attempt {
    /// The names of the measures of the rank, the most significant first.
    Proved(Vec<String>),
    /// No progress was shown for the rows that satisfy one of these conditions. There are none if the solver gave up.
    Failed(Vec<Expr>),
}

impl<'a> Prover<'_, 'a> {
    /// Proves a rule, or else seeks a hang with the solver's help.
    pub(super) fn decide_liveness(
        &mut self,
        rule: RowLiveness<'a>,
        proved: &[InductiveClaim<'a>],
        effort: RankEffort,
    ) -> Result<(), String> {
        // If a message changes the row within a transaction, the row may satisfy the goal only where no rule sees it. A
        // rank would count that as the end of the wait.
        if is_changed_by_message(self.setting.system, rule.entity) && has_transactions(&self.setting.lowered.system) {
            return Ok(());
        }
        let Some(mut questions) = RowQuestions::new(self.setting, rule.entity, proved)? else { return Ok(()) };
        self.runs().run_at_least_once();

        let can_seek_hang = self.runs().can_seek_hang(rule);
        if !can_seek_hang && self.observed_rows(rule).concat().into_iter().any(|row| waits_for_others(rule, row)) {
            self.record_missing_rank(rule);
            return Ok(());
        }

        let mut guesses = Vec::new();
        let mut attempt = self.attempt(rule, &mut questions, any_row(), Vec::new())?;
        if matches!(attempt, Attempt::Failed(_)) {
            // Most hangs are found in less time than the further attempts need.
            let solver = &mut TrapSolver::new(rule, &mut questions, &[]);
            if self.runs().seek_hang_briefly(rule, solver) {
                return Ok(());
            }
            if effort == RankEffort::Brief {
                self.record_missing_rank(rule);
                return Ok(());
            }
            guesses = self.guess_facts(rule);
            attempt = self.attempt_with_facts(rule, &mut questions, &guesses)?;
        }

        match attempt {
            Attempt::Proved(rank) => self.record_rank(rule, rank, &questions),
            Attempt::Failed(_) if !can_seek_hang => self.record_missing_rank(rule),
            Attempt::Failed(stuck) => {
                self.record_missing_rank(rule);
                // The search for a hang gets paths to the rows for which no progress was shown.
                let mut suspects = Vec::new();
                for is_stuck in stuck {
                    let has_stuck_row = Expr::Quantified { all: false, entity: rule.entity, body: is_stuck.into() };
                    suspects.extend(self.path_of_one_row(&has_stuck_row)?);
                }
                let solver = &mut TrapSolver::new(rule, &mut questions, &guesses);
                self.runs().seek_hang(rule, Some(solver), &suspects);
            }
        }
        Ok(())
    }

    /// Makes the second attempt, which assumes those `guesses` that hold for all reachable rows. If that fails, it
    /// makes the third, with the comparisons in the guards as further flags.
    fn attempt_with_facts(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        guesses: &[Expr],
    ) -> Result<Attempt, String> {
        questions.forget_proofs();
        questions.budget = QuestionBudget::FOR_PROOF;
        let reachable = unless_given_up(self.reachable_rows(rule, questions, guesses))?.unwrap_or_else(any_row);

        let read = rule.read_fields();
        let coarse = flags(rule.system, rule.entity, &read, Vec::new());
        let fine = flags(rule.system, rule.entity, &read, row_comparisons(rule.system, rule.entity, Some(rule.goal)));
        let is_finer = fine.len() > coarse.len();
        match self.attempt(rule, questions, reachable.clone(), coarse)? {
            Attempt::Failed(_) if is_finer => self.attempt(rule, questions, reachable, fine),
            attempt => Ok(attempt),
        }
    }

    /// Seeks a rank for the rows that satisfy a formula, divided into nodes by some flags.
    fn attempt(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        reachable: String,
        flags: Vec<Expr>,
    ) -> Result<Attempt, String> {
        questions.budget = QuestionBudget::FOR_PROOF;
        let attempt = unless_given_up(self.try_to_prove(rule, questions, reachable, flags))?;
        Ok(attempt.unwrap_or(Attempt::Failed(Vec::new())))
    }

    fn try_to_prove(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        reachable: String,
        flags: Vec<Expr>,
    ) -> Result<Attempt, Abort> {
        let read = rule.read_fields();
        let waiting = &waiting_rows(rule, questions, &reachable, flags)?;

        let mut groups = Vec::from(measures(rule.system, rule.entity, &read));
        // The measures that the proof file names are tried first.
        let kept = self.evidence.kept.rank(rule.index);
        groups.insert(0, groups.iter().flatten().filter(|measure| kept.contains(&measure.text)).cloned().collect());
        let assumptions = &Assumption::all(rule, questions);
        let mut elimination =
            Elimination { rule, questions, waiting, reachable, assumptions, measures: &groups, rank: Vec::new() };

        let stuck = elimination.run()?;
        if stuck.is_empty() {
            return Ok(Attempt::Proved(elimination.rank.iter().map(|measure| measure.text.clone()).collect()));
        }
        Ok(Attempt::Failed(
            stuck.iter().map(|nodes| all([waiting.condition_of(nodes), not(rule.goal.clone())])).collect(),
        ))
    }

    /// Returns a formula that is true of every row that a run can have.
    fn reachable_rows(
        &self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        guesses: &[Expr],
    ) -> Result<String, Abort> {
        let mut reached =
            Regions::new(rule, flags(rule.system, rule.entity, &rule.read_fields(), Vec::new()), guesses.to_vec());
        // The first rows are the base case. The observed ones only save questions.
        let first = self.setting.first.iter().flat_map(|world| world.rows(rule.entity));
        first.chain(self.observed_rows(rule).into_iter().flatten()).for_each(|row| reached.add_row(row));

        loop {
            let known = reached.contains(questions, &reached.nodes());
            let source = or(&[known.clone(), questions.exists(false, Moment::Before)]);
            if !reached.grow(questions, &[source])? {
                return Ok(known);
            }
        }
    }

    /// Lists, for each state, some different rows of the runs.
    fn observed_rows(&self, rule: RowLiveness<'a>) -> Vec<Vec<&Row>> {
        let mut by_state: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for row in self.evidence.seen_worlds.iter().flat_map(|(world, _)| world.rows(rule.entity)) {
            by_state.entry(row.state).or_default().insert(row);
        }
        let spread = |rows: BTreeSet<_>| rows.iter().copied().step_by(rows.len().div_ceil(MAX_OBSERVED)).collect();
        by_state.into_values().map(spread).collect()
    }

    fn guess_facts(&self, rule: RowLiveness<'a>) -> Vec<Expr> {
        let system = self.setting.places.system;
        let world = &World::empty(system);
        let scopes = |rows: Vec<_>| {
            rows.into_iter().map(|row| Scope::world(system, world).with_bound_row(rule.entity, row)).collect()
        };
        let states: Vec<_> = self.observed_rows(rule).into_iter().map(scopes).collect();
        facts(&ValueFlow::new(self.setting.places), rule.entity, &rule.read_fields(), &states)
    }

    fn record_missing_rank(&mut self, rule: RowLiveness<'a>) {
        let reason = "Z3 found no rank that shows progress for every value".to_owned();
        self.evidence.rules[RuleId::declared(rule.index).0].failed_induction = Some(reason);
    }

    fn record_rank(&mut self, rule: RowLiveness<'a>, rank: Vec<String>, questions: &RowQuestions<'a>) {
        let id = RuleId::declared(rule.index);
        let measures: String = rank.iter().map(|measure| format!(", `{measure}`")).collect();
        let grounds = vec![format!(
            "Z3 proved it by a rank that no command raises while the rule waits, and that a fair command lowers: the state{measures}"
        )];
        self.evidence.rules[id.0] =
            RuleEvidence { grounds, is_inductive: true, rank: Some(rank), ..RuleEvidence::default() };

        if self.setting.options.unbounded.certificate {
            self.evidence.report.certificate += &questions.certificate(rule.system.rules[rule.index].name.as_str());
        }
    }
}

/// Returns true if a command with `from` can change a row of an entity.
fn is_changed_by_message(system: &System, entity: EntityId) -> bool {
    system.commands.iter().any(|command| {
        let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        command.from.is_some() && changes.any(|change| change.entity == entity)
    })
}

/// Returns the formula that is true of every row.
fn any_row() -> String {
    and(&[])
}

/// Returns true if a row waits without a timer, in a state in which no fair command changes it. Then there is no rank, and
/// on a large service Z3 needs many seconds to give up.
fn waits_for_others(rule: RowLiveness<'_>, row: &Row) -> bool {
    let system = rule.system;
    let has_timer = rule.timers().any(|id| due_at(system, id, row).ok() != Some(None));
    let has_fair_step = rule.fair_commands().into_iter().map(|id| system.command(id)).any(|command| {
        command.answers.at(Some(row.state)).iter().any(|outcome| command.outcome(*outcome).changes_rows())
    });
    !has_timer && !has_fair_step && rule.waits(&World::empty(system), row, false)
}

fn unless_given_up<T>(result: Result<T, Abort>) -> Result<Option<T>, String> {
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
) -> Result<Regions<'a>, Abort> {
    let mut waiting = Regions::new(rule, flags, parts_of(rule.premise));
    let starts =
        and(&[questions.exists(true, Moment::Before), questions.condition(rule.premise, true, Moment::Before)]);
    let [before, after] = [Moment::Before, Moment::After].map(|moment| questions.condition(rule.goal, false, moment));

    // The script can choose no step at all, so a row that starts to wait enters the set as it is.
    loop {
        let source = or(&[starts.clone(), waiting.contains(questions, &waiting.nodes())]);
        if !waiting.grow(questions, &[reachable.to_owned(), source, before.clone(), after.clone()])? {
            return Ok(waiting);
        }
    }
}

/// Lists the conditions of which a premise consists, and that may stay true while a row waits.
fn parts_of(premise: &Expr) -> Vec<Expr> {
    match premise {
        Expr::All(parts) => parts.iter().flat_map(parts_of).collect(),
        Expr::Not(inner) if let Expr::Any(parts) = &**inner => parts.iter().cloned().map(not).collect(),
        Expr::In(..) => Vec::new(),
        other => vec![other.clone()],
    }
}
