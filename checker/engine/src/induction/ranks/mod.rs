//! Decides the liveness rules about one row, for every value and any number of rows.
//!
//! Take `eventually ends under fair Block: self in Copying leads to self in Idle`. No command raises `-done` while the row
//! is `Copying`, and `Block` is enabled and lowers it. So `-done` is a *rank*, and the wait ends.
//!
//! | module | job |
//! |---|---|
//! | `attempts` | tries to find a rank, with ever more knowledge about the row |
//! | `formulas`, `questions` | talk to the solver about one row and one step |
//! | `regions` | finds a set that has all reachable rows, and one that has all waiting rows |
//! | `elimination`, `fairness`, `components` | the proof by ranks and fairness |
//! | `deadlines` | keeps that proof from waiting for a deadline beyond the end of the clock |
//! | `traps` | helps the search for hangs, if there is no proof |
//!
//! In `P leads to G`, `P` is the *premise* and `G` the *goal*. A row *waits* from the premise until the goal, and a
//! *hang* is a fair run in which it waits forever. A *measure* is a number that may be part of a rank. A rule with
//! neither a proof nor a hang stays open.

mod attempts;
mod components;
mod deadlines;
mod elimination;
mod fairness;
mod formulas;
mod questions;
mod regions;
mod traps;

use super::claims::InductiveClaim;
use super::paths::path_of_one_row;
use crate::evidence::{Evidence, Setting};
use crate::induction::solver::SolverError;
use crate::ledger::{MissingRank, Proof};
use crate::rules::RuleId;
use crate::rules::row_liveness::RowLiveness;
use crate::runs::RandomRuns;
use attempts::Attempt;
use questions::RowQuestions;
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_smt::guesses::progress::facts;
use selvedge_spec::interpret::{Row, Scope, World, due_at, has_transactions};
use selvedge_spec::ir::{EntityId, Expr, System};
use std::collections::{BTreeMap, BTreeSet};
use traps::TrapSolver;

/// The maximum number of observed rows of each state that refute guesses before the solver is asked.
const MAX_OBSERVED: usize = 200;

/// The attempts that a search for a rank may make.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum RankEffort {
    /// Only the first attempt.
    Brief,
    Full,
}

/// The result of the search for a rank.
enum RankSearch {
    /// The rule is proved. These are the names of the measures of its rank, the most significant first.
    Proved(Vec<String>),
    /// A hang was found on the way, and is recorded in the evidence.
    Refuted,
    /// There is no rank so far, and further work is not worthwhile or not allowed.
    Abandoned,
    /// All attempts have failed.
    Stuck {
        /// No progress was shown for the rows that satisfy one of these conditions.
        stuck: Vec<Expr>,
        /// The facts that were guessed about the row.
        guesses: Vec<Expr>,
    },
}

/// The search for ranks.
pub(super) struct Ranks<'e, 'a> {
    setting: &'a Setting<'a>,
    runs: RandomRuns<'e, 'a>,
    proved: &'e [InductiveClaim<'a>],
}

impl<'e, 'a> Ranks<'e, 'a> {
    pub(super) fn new(runs: RandomRuns<'e, 'a>, proved: &'e [InductiveClaim<'a>]) -> Self {
        Self { setting: runs.setting, runs, proved }
    }

    /// Lists the open rules that a rank may prove.
    pub(super) fn open_rules(evidence: &Evidence<'a>) -> Vec<RowLiveness<'a>> {
        let mut rules = evidence.open().row_liveness();
        rules.retain(|rule| rule.has_fairness() && evidence.ledger.proof(RuleId::declared(rule.index)).is_none());
        rules
    }

    pub(super) fn decide(&mut self, effort: RankEffort) -> Result<(), SolverError> {
        for rule in Self::open_rules(self.runs.evidence) {
            if !self.runs.evidence.ledger.has_failed_fast() {
                self.decide_liveness(rule, self.proved, effort)?;
            }
        }
        Ok(())
    }

    /// Proves a rule, or else seeks a hang with the solver's help.
    fn decide_liveness(
        &mut self,
        rule: RowLiveness<'a>,
        proved: &[InductiveClaim<'a>],
        effort: RankEffort,
    ) -> Result<(), SolverError> {
        // If a message changes the row within a transaction, the row may satisfy the goal only where no rule sees it. A
        // rank would count that as the end of the wait.
        if is_changed_by_message(self.setting.declared_system, rule.entity)
            && has_transactions(&self.setting.with_message_rows.lowered)
        {
            return Ok(());
        }

        // The rule also stays open if a step on the entity cannot be encoded for the solver.
        let Some(mut questions) = RowQuestions::new(self.setting, rule.entity, proved)? else { return Ok(()) };
        self.runs.run_at_least_once();

        match self.seek_rank(rule, &mut questions, effort)? {
            RankSearch::Proved(rank) => self.record_rank(rule, rank, &questions),
            RankSearch::Refuted => {}
            RankSearch::Abandoned => self.record_missing_rank(rule, &questions),
            RankSearch::Stuck { stuck, guesses } => {
                self.record_missing_rank(rule, &questions);
                self.seek_hang_among(rule, &mut questions, stuck, &guesses)?;
            }
        }
        questions.check()
    }

    /// Makes ever costlier attempts to find a rank, with a brief search for a hang after the first.
    fn seek_rank(
        &mut self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        effort: RankEffort,
    ) -> Result<RankSearch, SolverError> {
        // A row that no timer and no fair command frees has no rank. The attempts could only guide a search for a hang,
        // but that follows a single row. It is impossible if, say, a fair command touches a second one.
        if !self.runs.can_seek_hang(rule)
            && self.observed_rows(rule).into_iter().flatten().any(|row| waits_for_others(rule, row))
        {
            return Ok(RankSearch::Abandoned);
        }

        if let Attempt::Proved(rank) = self.attempt_without_facts(rule, questions)? {
            return Ok(RankSearch::Proved(rank));
        }

        // Most hangs are found in less time than the further attempts need.
        if self.runs.seek_hang_briefly(rule, &mut TrapSolver::new(rule, questions, &[])) {
            return Ok(RankSearch::Refuted);
        }
        if effort == RankEffort::Brief {
            return Ok(RankSearch::Abandoned);
        }

        let guesses = self.guess_facts(rule);
        Ok(match self.attempt_with_facts(rule, questions, &guesses)? {
            Attempt::Proved(rank) => RankSearch::Proved(rank),
            Attempt::Failed(stuck) => RankSearch::Stuck { stuck, guesses },
        })
    }

    /// Seeks a hang, starting from paths to rows that satisfy one of the `stuck` conditions.
    fn seek_hang_among(
        &mut self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        stuck: Vec<Expr>,
        guesses: &[Expr],
    ) -> Result<(), SolverError> {
        // The paths are only worth the work if a search for a hang can use them.
        if !self.runs.can_seek_hang(rule) {
            return Ok(());
        }

        let mut suspects = Vec::new();
        for is_stuck in stuck {
            let has_stuck_row = Expr::Quantified { all: false, entity: rule.entity, body: is_stuck.into() };
            suspects.extend(path_of_one_row(&mut self.runs, &has_stuck_row)?);
        }
        self.runs.seek_hang(rule, Some(&mut TrapSolver::new(rule, questions, guesses)), &suspects);
        Ok(())
    }

    /// Lists, for each state, some different rows of the runs.
    fn observed_rows(&self, rule: RowLiveness<'a>) -> Vec<Vec<&Row>> {
        let mut by_state: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for row in self.runs.evidence.seen_worlds.iter().flat_map(|(world, _)| world.rows(rule.entity)) {
            by_state.entry(row.state).or_default().insert(row);
        }
        let spread = |rows: BTreeSet<_>| rows.iter().copied().step_by(rows.len().div_ceil(MAX_OBSERVED)).collect();
        by_state.into_values().map(spread).collect()
    }

    /// Guesses conditions on a row, from templates and from the observed rows.
    fn guess_facts(&self, rule: RowLiveness<'a>) -> Vec<Expr> {
        let system = self.setting.system_with_logs;
        let world = &World::empty(system);
        let scopes = |rows: Vec<_>| {
            rows.into_iter().map(|row| Scope::world(system, world).with_bound_row(rule.entity, row)).collect()
        };
        let states: Vec<_> = self.observed_rows(rule).into_iter().map(scopes).collect();
        facts(&ValueFlow::new(self.setting.places), rule.entity, &rule.read_fields(), &states)
    }

    fn record_missing_rank(&mut self, rule: RowLiveness<'a>, questions: &RowQuestions<'a>) {
        let too_late = questions.too_late.first().map(|timer| rule.system.command(*timer).name.text.clone());
        let missing = too_late.map_or(MissingRank::NotFound, MissingRank::DeadlineTooLate);
        self.runs.evidence.ledger[RuleId::declared(rule.index)].gaps_mut().rank = Some(missing);
    }

    fn record_rank(&mut self, rule: RowLiveness<'a>, rank: Vec<String>, questions: &RowQuestions<'a>) {
        self.runs.evidence.prove(RuleId::declared(rule.index), Proof::Rank(rank));

        if self.setting.options.unbounded.certificate {
            self.runs.evidence.ledger.certificate +=
                &questions.certificate(rule.system.rules[rule.index].name.as_str());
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

/// Returns true if a row waits without a timer, in a state in which no fair command changes it. Then there is no rank, and
/// on a large service Z3 needs many seconds to give up.
fn waits_for_others(rule: RowLiveness<'_>, row: &Row) -> bool {
    let system = rule.system;
    // A timer that cannot be evaluated counts as set.
    let has_timer = rule.timers().any(|id| matches!(due_at(system, id, row), Ok(Some(_)) | Err(_)));
    let has_fair_step = rule.fair_commands().into_iter().map(|id| system.command(id)).any(|command| {
        command.answers.at(Some(row.state)).iter().any(|outcome| command.outcome(*outcome).changes_rows())
    });

    // The past of the row is unknown, so it counts as waiting only if it satisfies the premise itself.
    let has_waited = false;
    !has_timer && !has_fair_step && rule.waits(&World::empty(system), row, has_waited)
}
