//! Decides the rules `all x in E: P leads to G`, for every value and any number of rows.
//!
//! # The method on an example
//!
//! ```text
//! eventually runs under strongly fair Unblock, fair Work, fair Finish: all j in Job: j in Blocked leads to j in Running;
//! ```
//!
//! A blocked job needs a free slot of its pool. `Work` counts down `left` of a running job, and `Finish` then frees its
//! slot. A job *waits* from the *premise* `P` until the *goal* `G`. A *hang* is a fair run in which it waits for ever.
//!
//! The proof assumes a hang, and collects *facts* that are true of a *suffix* of it: of each world and each step from
//! some world on. The worlds and steps that agree with all facts are the *remainder*. If it has no world, there is no
//! hang. Each *argument* asks the solver whether some step of the remainder does a certain thing, and if none does,
//! gives a fact about a later suffix:
//!
//! | argument | if no step | then from some world on |
//! |---|---|---|
//! | fairness | executes a fair command, or, for weak fairness, disables it | it is disabled |
//! | proved rule | starts from the goal of another `eventually` rule | the premise of that rule is false |
//! | measure | raises a *measure*: a number of the row with a lower limit | it is constant |
//! | count | puts a row into a *set* of other rows, which is finite in each world | the set keeps its members |
//! | helper | takes a row out of a set, and no member can stay in it for ever | the set is empty |
//!
//! The measures and counts that a proof uses are its *rank*. In the example:
//!
//! 1. `Unblock` would end the wait. By fairness it is disabled, so the pool has no free slot.
//! 2. A step that takes a job out of the running ones of the pool would free a slot. So any member of that set stays
//!    in it. Call one the *helper*, and apply the first three arguments to that row too: the measure `left` is constant,
//!    so `Work` is disabled, and so is `Finish`. But each running job enables one of them. So the set is empty.
//! 3. A blocked job, no free slot and no running job remain. No argument applies to this *dead end*. The invariant
//!    `free + count(running jobs) == 8` excludes it. If that is not proved yet, the caller gets a *lemma* to prove: that
//!    no run reaches the dead end.
//!
//! A message is a helper too: the row of its [flag](crate::simulation::pending) cannot stay set for ever.
//!
//! To tell cases apart, rows are divided into *nodes* by their state and a few *flags*, which are small fields or
//! comparisons. A suffix stays within one strongly connected *component* of nodes, so each gets a proof of its own.
//!
//! A proof has one of two *sights*. With its own row in sight, it ignores the steps that leave the waiting row as it
//! is, and uses only fairness and measures. That is far cheaper, and is tried first. With all rows in sight, it
//! considers every step, and assumes the proved invariants about other rows.
//!
//! *Formulas* are SMT-LIB text, and a function that "states" something returns one. A formula may be true of more than
//! it states, so it must not be negated. Then the answer "impossible" is a proof, and an example is only a hint.
//!
//! | module | job |
//! |---|---|
//! | `attempts` | tries the proof with ever more knowledge |
//! | `elimination`, `suffix`, `components` | applies the arguments until no world remains |
//! | `fairness`, `deadlines`, `measures`, `other_rows` | the arguments |
//! | `dead_ends` | asks whether the invariants exclude what remains |
//! | `regions`, `waiting` | find a set that has all reachable rows, and one that has all waiting rows |
//! | `formulas`, `questions` | talk to the solver about one step |
//! | `observed`, `result` | what the runs suggest, and what a search yields |
//! | `traps` | helps the search for hangs, if there is no proof |

mod attempts;
mod components;
mod dead_ends;
mod deadlines;
mod elimination;
mod fairness;
mod formulas;
mod measures;
mod observed;
mod other_rows;
mod questions;
mod regions;
mod result;
mod suffix;
mod traps;
mod waiting;

use super::claims::InductiveClaim;
use super::paths::path_of_one_row;
use super::solver::SolverError;
use crate::evidence::{Evidence, Setting};
use crate::ledger::Proof;
use crate::rules::RuleId;
use crate::rules::row_liveness::RowLiveness;
use crate::runs::RandomRuns;
use attempts::{Attempts, RankAttempt};
use dead_ends::DeadEnds;
use elimination::StuckComponent;
use formulas::RowFormulas;
use observed::{guess_facts, observed_rows, waits_for_others};
use questions::RowQuestions;
use result::{RankFailure, RankSearch, lemma_for};
use selvedge_smt::guesses::flow::ValueFlow;
use selvedge_spec::interpret::has_transactions;
use selvedge_spec::ir::{EntityId, Expr, System};
use std::collections::{BTreeMap, BTreeSet};
use traps::TrapSolver;

/// The attempts that a search for a rank may make.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum RankEffort {
    /// Only the first attempt.
    Brief,
    Full,
}

/// The search for ranks, at work on the evidence of a check.
pub(super) struct Ranks<'e, 'a> {
    setting: &'a Setting<'a>,
    /// The runs, with the evidence.
    runs: RandomRuns<'e, 'a>,
    /// The claims that the induction has proved.
    proved: &'e [InductiveClaim<'a>],
}

impl<'e, 'a> Ranks<'e, 'a> {
    pub(super) fn new(runs: RandomRuns<'e, 'a>, proved: &'e [InductiveClaim<'a>]) -> Self {
        Self { setting: runs.setting, runs, proved }
    }

    /// Lists the rules that lack a rank, and may have one.
    pub(super) fn open_rules(evidence: &Evidence<'a>) -> Vec<RowLiveness<'a>> {
        let mut rules = evidence.open().leads_to();
        rules.retain(|rule| rule.has_fairness() && !has_rank(evidence, rule.index));
        rules
    }

    /// Proves each open rule, or else seeks a hang. Returns lemmas with which a further call may prove more.
    pub(super) fn decide(mut self, effort: RankEffort) -> Result<Vec<Expr>, SolverError> {
        let mut lemmas = BTreeMap::new();
        // A rule gets another turn when there are more proved rules that it can use.
        let mut turns = BTreeSet::new();
        while !self.runs.evidence.ledger.has_failed_fast() {
            let mut open = Self::open_rules(self.runs.evidence).into_iter();
            let Some(rule) = open.find(|rule| turns.insert((rule.index, self.usable_rules(*rule).len()))) else {
                break;
            };

            let search = self.seek_rank(rule, effort)?;
            lemmas.insert(rule.index, lemma_for(rule, &search));
            self.record(rule, search);
        }
        Ok(lemmas.into_values().flatten().collect())
    }

    /// Lists the rules that the proof of a rule may use. Each has its rank already, so no argument is circular.
    fn usable_rules(&self, rule: RowLiveness<'a>) -> Vec<RowLiveness<'a>> {
        let proved = (0..rule.system.rules.len()).filter(|index| has_rank(self.runs.evidence, *index));
        let others = proved.filter_map(|index| RowLiveness::of_leads_to(rule.system, index));
        // A goal that is owed once says nothing about a suffix.
        others.filter(|other| !other.is_owed_once && rule.assumes_fairness_of(other)).collect()
    }

    fn seek_rank(&mut self, rule: RowLiveness<'a>, effort: RankEffort) -> Result<RankSearch, SolverError> {
        // Within a transaction, a row may satisfy the goal or enable a command where no rule and no fairness sees it.
        let has_hidden_worlds = has_transactions(&self.runs.evidence.ledger.declaration.lowered);
        if has_hidden_worlds && is_changed_by_message(rule.system, rule.entity) {
            return Ok(RankSearch::Declined);
        }

        let alone = match self.seek_with_own_row(rule, effort)? {
            RankSearch::Failed(failure) => failure,
            decided => return Ok(decided),
        };
        let usable_rules = self.usable_rules(rule);
        let may_gain = rule.involves_other_rows() || !usable_rules.is_empty();
        if effort == RankEffort::Brief || has_hidden_worlds || !may_gain {
            return Ok(RankSearch::Failed(alone));
        }

        Ok(match self.seek_with_all_rows(rule, &usable_rules)? {
            RankSearch::Declined => RankSearch::Failed(alone),
            RankSearch::Failed(failure) if failure.stuck.is_empty() => RankSearch::Failed(alone),
            search => search,
        })
    }

    /// Makes ever costlier attempts with only the waiting row in sight, and seeks a hang after the first and the last.
    fn seek_with_own_row(&mut self, rule: RowLiveness<'a>, effort: RankEffort) -> Result<RankSearch, SolverError> {
        self.runs.run_at_least_once();
        if rule.reads_other_rows() || self.is_futile_with_own_row(rule) {
            return Ok(RankSearch::Failed(RankFailure::default()));
        }
        let Some(formulas) = RowFormulas::with_own_row(self.setting.places, rule.entity, self.proved) else {
            return Ok(RankSearch::Declined);
        };

        let mut questions = RowQuestions::new(self.setting, formulas)?;
        let search = self.alternate_attempts_and_hangs(rule, &mut questions, effort)?;
        questions.check()?;
        Ok(search)
    }

    fn alternate_attempts_and_hangs(
        &mut self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        effort: RankEffort,
    ) -> Result<RankSearch, SolverError> {
        let first = self.attempts(rule, questions).without_facts()?;
        if matches!(first, RankAttempt::Proved(_)) {
            return Ok(RankSearch::after(first, rule, questions));
        }

        // Most hangs are found in less time than the further attempts need.
        if self.runs.seek_hang_briefly(rule, &mut TrapSolver::new(rule, questions, &[])) {
            return Ok(RankSearch::Refuted);
        }
        if effort == RankEffort::Brief {
            return Ok(RankSearch::after(RankAttempt::Failed(Vec::new()), rule, questions));
        }

        let observed = observed_rows(self.runs.evidence, rule);
        let guesses = guess_facts(self.setting, rule, &observed);
        // The first rows are the base case of the facts. The observed ones only save questions.
        let first_rows = self.setting.first.iter().flat_map(|world| world.rows(rule.entity));
        let known_rows: Vec<_> = first_rows.chain(observed.into_iter().flatten()).collect();
        let last = self.attempts(rule, questions).with_facts(&guesses, &known_rows)?.or(first);

        if let RankAttempt::Failed(stuck) = &last
            && self.finds_hang_among(rule, questions, stuck, &guesses)?
        {
            return Ok(RankSearch::Refuted);
        }
        Ok(RankSearch::after(last, rule, questions))
    }

    fn seek_with_all_rows(
        &self,
        rule: RowLiveness<'a>,
        usable_rules: &[RowLiveness<'a>],
    ) -> Result<RankSearch, SolverError> {
        let Some(formulas) = RowFormulas::with_all_rows(self.setting.places, rule.entity, self.proved) else {
            return Ok(RankSearch::Declined);
        };

        let mut questions = RowQuestions::new(self.setting, formulas)?;
        let mut dead_ends = DeadEnds::new(self.setting, self.proved.to_vec())?;
        let attempts = Attempts { dead_ends: Some(&mut dead_ends), ..self.attempts(rule, &mut questions) };
        let attempt = attempts.with_other_rows(&ValueFlow::with_pending_messages(self.setting.places), usable_rules)?;
        questions.check()?;

        let mut search = RankSearch::after(attempt, rule, &questions);
        if let RankSearch::Proved { certificate, .. } = &mut search {
            *certificate += &dead_ends.certificate;
        }
        Ok(search)
    }

    fn attempts<'q>(&'q self, rule: RowLiveness<'a>, questions: &'q mut RowQuestions<'a>) -> Attempts<'q, 'a> {
        Attempts { rule, questions, kept_rank: self.runs.evidence.kept.rank(rule.index), dead_ends: None }
    }

    /// Returns true if a row that nothing of its own frees has been observed. The attempts could then only guide a search
    /// for a hang, but that follows a single row. It is impossible if, say, a fair command touches a second one.
    fn is_futile_with_own_row(&self, rule: RowLiveness<'a>) -> bool {
        !self.runs.can_seek_hang(rule)
            && observed_rows(self.runs.evidence, rule).into_iter().flatten().any(|row| waits_for_others(rule, row))
    }

    /// Seeks a hang, starting from paths to the rows of some components. Returns true if it has recorded one.
    fn finds_hang_among(
        &mut self,
        rule: RowLiveness<'a>,
        questions: &mut RowQuestions<'a>,
        stuck: &[StuckComponent],
        guesses: &[Expr],
    ) -> Result<bool, SolverError> {
        // The paths are only worth the work if a search for a hang can use them.
        if !self.runs.can_seek_hang(rule) {
            return Ok(false);
        }

        let mut suspects = Vec::new();
        for component in stuck {
            let has_row = Expr::Quantified { all: false, entity: rule.entity, body: component.rows.clone().into() };
            suspects.extend(path_of_one_row(&mut self.runs, &has_row)?);
        }
        self.runs.seek_hang(rule, Some(&mut TrapSolver::new(rule, questions, guesses)), &suspects);
        Ok(!self.runs.evidence.open().is_liveness(rule.index))
    }

    /// Adds the result of a search to the evidence.
    fn record(&mut self, rule: RowLiveness<'a>, search: RankSearch) {
        let evidence = &mut *self.runs.evidence;
        let id = RuleId::declared(rule.index);
        match search {
            RankSearch::Proved { rank, certificate } => {
                evidence.prove(id, Proof::Rank(rank));
                if self.setting.options.unbounded.certificate {
                    evidence.ledger.certificate += &certificate;
                }
            }
            RankSearch::Failed(failure) => evidence.ledger[id].gaps_mut().rank = Some(failure.gap(rule)),
            RankSearch::Refuted | RankSearch::Declined => {}
        }
    }
}

fn has_rank(evidence: &Evidence<'_>, rule: usize) -> bool {
    matches!(evidence.ledger.proof(RuleId::declared(rule)), Some(Proof::Rank(_)))
}

/// Returns true if a command with `from` can change a row of an entity.
fn is_changed_by_message(system: &System, entity: EntityId) -> bool {
    system.commands.iter().any(|command| {
        let mut changes = command.outcomes.iter().flat_map(|outcome| outcome.changes(command.entity));
        command.from.is_some() && changes.any(|change| change.entity == entity)
    })
}
