//! The record of a check. Every method adds to it, and each verdict follows from it alone.
//!
//! Take `always paid: all o in Order: o in Shipped implies o.is_charged`, in a declaration with the bound `small`. The
//! [`Entry`] of that rule begins empty, and may grow like this:
//!
//! | method | adds | verdict so far |
//! |---|---|---|
//! | the search of `small` | an [`SearchAnswer`]: it is finished, has no path, and has met the premise | incomplete |
//! | induction | one of the [`Gaps`]: `Ship` may break the rule from an unreachable world | incomplete |
//! | inference | a [`Proof`] | holds |
//!
//! Had a random run shipped an uncharged order, it would have added a [`FoundPath`], and the rule would be violated.
//!
//! These terms hold in the whole engine:
//!
//! | term | meaning |
//! |---|---|
//! | world | one state of the whole system: all its rows |
//! | first world | a world in which runs begin: the empty one, or one with the rows after `start` in a bound |
//! | path | steps from a first world that the system under check has executed |
//! | counterexample, example | a path that breaks a rule; a path to what a `reach` or a `hazard` asks for |
//! | premise | the `P` of `P implies Q`. A path to it *exercises* the rule, which is *vacuous* without one |
//! | cell | a command, the state of the row that it addresses (or none), and the outcome that answers |
//! | coverage | the cells, moves and states that paths have reached |
//! | main bound | the bound whose sizes the report has: the one that `--bound` names, or else the first |
//! | attempt | one use of the methods that need no declared bound. It takes the first worlds, the delays and the skews of one bound |
//! | start | the first worlds of an attempt. A rule counts as proved only if each start has a proof |
//!
//! | module | job |
//! |---|---|
//! | `entry`, `path`, `proof`, `gaps` | what is known about one rule |
//! | `search`, `messages` | what the search of a bound shows |
//! | `attempt` | what an attempt has done, apart from the rules |
//! | `verdict` | turns an entry into a verdict |
//!
//! The ledger has facts as types. Its texts are names and descriptions for the report, and nothing reads them.

mod attempt;
mod entry;
mod gaps;
mod messages;
mod path;
mod proof;
mod search;
mod verdict;

pub(crate) use attempt::{Attempt, RunTests, Start};
pub(crate) use entry::{Asks, AttemptFindings, Covered, Entry, declared_rule};
#[cfg(feature = "solver")]
pub(crate) use gaps::FailedInduction;
pub(crate) use gaps::{ArrangementGaps, EarlyEnd, Gaps, InDerivedBound, InductionFailure, MissingRank, Obstacle};
pub(crate) use messages::{blocked_messages, is_merged, is_overflow};
pub(crate) use path::{FoundPath, Origin};
pub(crate) use proof::Proof;
#[cfg(feature = "solver")]
pub(crate) use proof::Rank;
pub(crate) use search::{BoundResult, BoundSearch, SearchAnswer, SearchGap, SearchInput};
pub(crate) use verdict::{Claims, Demand, Ground, Judge, Judgement};

use crate::declaration::Declaration;
use crate::options::{EngineChoice, Options};
use crate::rules::{RuleId, rules_of};
use crate::support::Instant;
use selvedge_report::report::{Demands, Reached};
use selvedge_spec::ir::EntityId;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Index, IndexMut};

/// All that the methods of one check have shown so far. A [`RuleId`] indexes its entries.
pub(crate) struct Ledger {
    pub(crate) declaration: Declaration,
    pub(crate) engine: EngineChoice,
    /// True if the check is to end at the first violation.
    fails_fast: bool,
    pub(crate) started: Instant,
    entries: Vec<Entry>,
    demands: OnceCell<Demands>,
    /// The furthest search of each declared bound, or the reason why the bound is too large to begin.
    pub(crate) searches: BTreeMap<usize, Result<BoundSearch, String>>,
    /// The last one is in progress.
    pub(crate) attempts: Vec<Attempt>,
    /// Each way in which the events fail to rebuild a row.
    pub(crate) event_faults: BTreeSet<String>,
    /// The numbers of rows up to which the sums in the proofs are exact, each with the name of its entity.
    pub(crate) row_limits: BTreeMap<EntityId, (String, u128)>,
    /// The proofs as an SMT-LIB script, if the options ask for it.
    pub(crate) certificate: String,
    /// Remarks on the whole check.
    pub(crate) notes: Vec<String>,
    /// The one among them which says that there is no solver.
    pub(crate) missing_solver: Option<String>,
}

impl Ledger {
    /// Begins with an empty entry for each rule. Only the selected ones need a verdict.
    pub(crate) fn new(declaration: &Declaration, options: &Options, is_selected: &dyn Fn(&str) -> bool) -> Self {
        let system = &declaration.lowered;
        let entry = |(index, rule)| Entry::new(system, RuleId(index), rule, is_selected);
        Self {
            declaration: declaration.clone(),
            engine: options.engine,
            fails_fast: options.limits.fail_fast,
            started: Instant::now(),
            entries: rules_of(system).into_iter().enumerate().map(entry).collect(),
            demands: OnceCell::new(),
            searches: BTreeMap::new(),
            attempts: Vec::new(),
            event_faults: BTreeSet::new(),
            row_limits: BTreeMap::new(),
            certificate: String::new(),
            notes: Vec::new(),
            missing_solver: None,
        }
    }

    /// Lists the entries in the order of their ids.
    pub(crate) fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// Returns the outcomes, moves and states that the coverage has to reach.
    pub(crate) fn demands(&self) -> &Demands {
        self.demands.get_or_init(|| Demands::new(&self.declaration.system))
    }

    /// Returns the search of a declared bound, if it has begun.
    pub(crate) fn search(&self, bound: usize) -> Option<&BoundSearch> {
        self.searches.get(&bound)?.as_ref().ok()
    }

    /// Adds the search of a declared bound, unless an earlier one has got further. No path is dropped either way.
    pub(crate) fn add_search(&mut self, BoundResult { search, answers }: BoundResult) {
        let progress = |search: &BoundSearch| (search.is_finished(), search.worlds);
        let is_further = self.search(search.bound).is_none_or(|earlier| progress(&search) >= progress(earlier));

        // The search has some of the rules, in their order. The rules of a migration can share a name.
        let mut entries = self.entries.iter_mut();
        for (name, answer) in answers {
            let entry = entries.find(|entry| entry.rule.name == name).expect("a search has only rules of the check");
            let had_path = entry.searched.get(&search.bound).is_some_and(|earlier| earlier.path.is_some());
            if answer.path.is_some() || (is_further && !had_path) {
                entry.searched.insert(search.bound, answer);
            }
        }

        self.event_faults.extend(search.event_faults.iter().cloned());
        if is_further {
            self.searches.insert(search.bound, Ok(search));
        }
    }

    /// Records that a declared bound is too large to be searched.
    pub(crate) fn add_refusal(&mut self, bound: usize, reason: String) {
        self.searches.entry(bound).or_insert(Err(reason));
    }

    /// Begins an attempt, to which the methods without a bound add from now on.
    pub(crate) fn begin_attempt(&mut self, attempt: Attempt) {
        for entry in &mut self.entries {
            entry.attempted.push(AttemptFindings::default());
        }
        self.attempts.push(attempt);
    }

    /// Returns the attempt in progress.
    pub(crate) fn attempt(&self) -> &Attempt {
        self.attempts.last().expect("an attempt has begun")
    }

    pub(crate) fn attempt_mut(&mut self) -> &mut Attempt {
        self.attempts.last_mut().expect("an attempt has begun")
    }

    /// Returns the index of an attempt that has proved a rule from a start. One is enough, because a proof holds for all
    /// delays and for the greatest skews.
    pub(crate) fn attempt_with_proof(&self, entry: &Entry, start: Start) -> Option<usize> {
        let mut attempts = self.attempts.iter().zip(&entry.attempted);
        attempts.position(|(attempt, findings)| attempt.start == start && findings.proof.is_some())
    }

    /// Returns the proof of a rule for the start of the attempt in progress.
    pub(crate) fn proof(&self, rule: RuleId) -> Option<&Proof> {
        let entry = &self[rule];
        entry.attempted[self.attempt_with_proof(entry, self.attempt().start)?].proof.as_ref()
    }

    /// Lists the coverage of each search and each attempt.
    pub(crate) fn all_reached(&self) -> impl Iterator<Item = &Reached> {
        let of_searches = self.searches.values().flatten().map(|search| &search.reached);
        of_searches.chain(self.attempts.iter().map(|attempt| &attempt.reached))
    }

    /// Returns true if the check is to end at the first violation, and has one.
    pub(crate) fn has_failed_fast(&self) -> bool {
        self.has_failed_fast_within(usize::MAX)
    }

    /// Returns true if the check is to end at the first violation, and has one of at most this many steps.
    pub(crate) fn has_failed_fast_within(&self, steps: usize) -> bool {
        self.fails_fast && self.has_counterexample_within(steps)
    }

    pub(crate) fn has_counterexample_within(&self, steps: usize) -> bool {
        self.entries.iter().flat_map(Entry::paths).any(|path| path.is_counterexample && path.steps.len() <= steps)
    }

    /// Returns true if the search of a declared bound has found a counterexample.
    pub(crate) fn is_refuted_in(&self, bound: usize) -> bool {
        self.entries.iter().filter_map(|entry| entry.searched.get(&bound)).any(SearchAnswer::has_counterexample)
    }

    /// Records that a proof assumes at most this many rows of an entity.
    #[cfg(feature = "solver")]
    pub(crate) fn limit_rows(&mut self, entity: EntityId, name: &str, rows: u128) {
        let (_, limit) = self.row_limits.entry(entity).or_insert_with(|| (name.to_owned(), rows));
        *limit = rows.min(*limit);
    }

    /// Adds a remark on the whole check, once.
    pub(crate) fn note(&mut self, text: String) {
        if !self.notes.contains(&text) {
            self.notes.push(text);
        }
    }

    /// Adds the remark that there is no solver, which a report puts first.
    pub(crate) fn note_missing_solver(&mut self, text: String) {
        if self.missing_solver.is_none() {
            self.missing_solver = Some(text.clone());
            self.note(text);
        }
    }
}

impl Index<RuleId> for Ledger {
    type Output = Entry;

    fn index(&self, rule: RuleId) -> &Entry {
        &self.entries[rule.0]
    }
}

impl IndexMut<RuleId> for Ledger {
    fn index_mut(&mut self, rule: RuleId) -> &mut Entry {
        &mut self.entries[rule.0]
    }
}
