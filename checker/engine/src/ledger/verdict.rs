//! Turns the entry of a rule into its verdict. [`Judge::verdict`] is the only function that does so.
//!
//! A counterexample refutes any rule. Without one:
//!
//! | the rule | holds with | is violated with |
//! |---|---|---|
//! | `always`, `never`, `eventually`, `impossible`, `resettable`, `timers_advance` | a proof, and a path to its premise | |
//! | `reach`, `hazard` | an example | a proof that there is none |
//! | any of these with `within`, or under `--bound` | the finished search of each bound, or an example in each | a finished search without an example |
//! | built in, about coverage | a path to each item | |
//! | any other built-in one | a proof, the finished search of the main bound, or else the tests of an attempt | |
//!
//! A rule is vacuous if it lacks its premise or some coverage, although the main bound or a proof has visited all its
//! worlds. Every other rule is incomplete.

use super::{Asks, Covered, Entry, FoundPath, Ledger, Proof, SearchAnswer, SearchGap, Start};
use crate::limits::Stop;
use crate::rules::{Builtin, Kind};
use crate::verdict::Verdict;
use selvedge_report::report::{Coverage, PermanentRows, Reached, Share, coverage_within};
use selvedge_spec::ir::CommandId;
use std::cell::OnceCell;

/// What the caller asks a check to show.
#[derive(Clone)]
pub(crate) struct Demand {
    pub(crate) claims: Claims,
    /// `None` if the check has no main bound, and reports on its first attempt.
    pub(crate) main: Option<usize>,
    /// The declared bounds that count where a rule names them.
    pub(crate) bounds: Vec<usize>,
    /// The starts from which a proof is needed. While there are none, nothing counts as proved.
    pub(crate) starts: Vec<Start>,
}

/// The worlds about which the rules speak.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Claims {
    /// Those that each rule names itself.
    AsDeclared,
    /// Those of the main bound. Other bounds only add the coverage and the premises that it lacks.
    MainBound,
    /// The same, but the paths and the proofs of the attempts count too.
    MainBoundOrBeyond,
}

/// A verdict with its ground.
#[derive(Clone, Copy)]
pub(crate) struct Judgement<'l> {
    pub(crate) verdict: Verdict,
    pub(crate) ground: Ground<'l>,
}

/// The part of an entry on which a verdict rests.
#[derive(Clone, Copy)]
pub(crate) enum Ground<'l> {
    Path(&'l FoundPath),
    /// The paths together have reached every item.
    FullCoverage,
    /// Each start has a proof. The attempt with this index has that of the first.
    Proof(usize),
    /// The search of the bound with this index, whether finished or not.
    Search(usize),
    /// The attempt with this index, which has no proof; `None` if the check has ended before it.
    Unproved(Option<usize>),
}

/// A ledger under a demand.
pub(crate) struct Judge<'l> {
    pub(crate) ledger: &'l Ledger,
    pub(crate) demand: &'l Demand,
    coverage: OnceCell<Coverage>,
}

impl Demand {
    /// Limits every rule to one bound.
    pub(crate) fn of_bound(bound: usize) -> Self {
        Self { claims: Claims::MainBound, main: Some(bound), bounds: vec![bound], starts: Vec::new() }
    }

    /// Judges what a single attempt shows.
    pub(crate) fn of_attempt(start: Start) -> Self {
        Self { claims: Claims::AsDeclared, main: None, bounds: Vec::new(), starts: vec![start] }
    }

    pub(crate) fn counts_attempts(&self) -> bool {
        self.claims != Claims::MainBound
    }
}

impl<'l> Judge<'l> {
    pub(crate) fn new(ledger: &'l Ledger, demand: &'l Demand) -> Self {
        Self { ledger, demand, coverage: OnceCell::new() }
    }

    /// Returns the coverage of all searches and attempts that count.
    pub(crate) fn coverage(&self) -> &Coverage {
        self.coverage.get_or_init(|| {
            let mut reached = Reached::default();
            let searches = self.ledger.searches.values().flatten();
            for search in searches.filter(|search| self.counts_coverage_of(search.bound)) {
                reached.extend(&search.reached);
            }
            if self.demand.counts_attempts() {
                self.ledger.attempts.iter().for_each(|attempt| reached.extend(&attempt.reached));
            }
            self.coverage_of(&reached, self.demand.main)
        })
    }

    /// Judges a rule. Returns `None` if the check claims nothing about it: the caller or its `within` leaves it out, or
    /// it is a built-in rule about something that the declaration lacks.
    pub(crate) fn verdict(&self, entry: &'l Entry) -> Option<Judgement<'l>> {
        if let Some(path) = self.paths(entry).find(|path| path.is_counterexample) {
            return Some(Judgement { verdict: Verdict::Violated, ground: Ground::Path(path) });
        }
        if !entry.is_selected || !self.applies(entry) {
            return None;
        }

        // Of bounds with the same verdict, one that has exercised the rule is the better ground.
        let is_exercised_in = |bound| entry.searched.get(&bound).is_some_and(|answer| answer.exercised > 0);
        let named = self.named_bounds(entry).map(|bound| (self.within(entry, bound), is_exercised_in(bound)));
        let worst = named.rev().max_by_key(|(judgement, is_exercised)| (judgement.verdict, *is_exercised));
        match worst {
            // Only `rows_come_back` can both name bounds and claim all worlds, for different entities.
            Some((worst, _)) if worst.verdict != Verdict::Holds || !entry.claims_all_worlds => Some(worst),
            _ => Some(self.without_within(entry)),
        }
    }

    /// Lists the rules that have a verdict.
    pub(crate) fn verdicts(&self) -> impl Iterator<Item = (&'l Entry, Judgement<'l>)> {
        self.ledger.entries().iter().filter_map(|entry| Some((entry, self.verdict(entry)?)))
    }

    /// Returns true if a rule is violated, and no further search can change that.
    pub(crate) fn has_final_violation(&self) -> bool {
        self.verdicts().any(|(entry, Judgement { verdict, ground })| {
            verdict == Verdict::Violated && (matches!(ground, Ground::Path(_)) || !entry.within.is_empty())
        })
    }

    /// Judges a rule by the search of one bound.
    pub(crate) fn within(&self, entry: &'l Entry, bound: usize) -> Judgement<'l> {
        let by_search = |verdict| Judgement { verdict, ground: Ground::Search(bound) };
        let Some(answer) = entry.searched.get(&bound) else { return by_search(Verdict::Incomplete) };
        if let Some(path) = &answer.path {
            let verdict = if path.is_counterexample { Verdict::Violated } else { Verdict::Holds };
            return Judgement { verdict, ground: Ground::Path(path) };
        }

        by_search(match (entry.asks, &answer.gap) {
            (Asks::Coverage(_), _) if self.unreached(entry, Some(bound)).is_empty() => Verdict::Holds,
            (_, Some(SearchGap::MayLackWayBack(_))) if self.has_way_back_elsewhere(entry) => Verdict::Holds,
            (_, Some(SearchGap::MayLackWayBack(_))) => Verdict::Vacuous,
            (_, Some(_)) => Verdict::Incomplete,
            (_, None) => self.after_all_worlds(entry),
        })
    }

    /// Judges what a rule claims apart from the bounds that it names.
    fn without_within(&self, entry: &'l Entry) -> Judgement<'l> {
        if let Some(path) = self.paths(entry).next() {
            return Judgement { verdict: Verdict::Holds, ground: Ground::Path(path) };
        }
        if entry.asks.is_coverage() && self.unreached(entry, self.demand.main).is_empty() {
            return Judgement { verdict: Verdict::Holds, ground: Ground::FullCoverage };
        }

        let in_main = self.demand.main.map(|bound| self.within(entry, bound));
        let is_vacuous_in_main = in_main.is_some_and(|it| it.verdict == Verdict::Vacuous);
        let attempt = match self.proofs(entry) {
            Ok(attempts) => {
                let mut proofs = attempts.iter().flat_map(|attempt| &entry.attempted[*attempt].proof);
                let knows_premise = is_vacuous_in_main || proofs.all(Proof::is_exhaustive);
                let verdict = match self.after_all_worlds(entry) {
                    Verdict::Vacuous if !knows_premise => Verdict::Incomplete,
                    verdict => verdict,
                };
                return Judgement { verdict, ground: Ground::Proof(attempts[0]) };
            }
            Err(attempt) => attempt,
        };

        let needs_proof = self.needs_proof(entry);
        if (!needs_proof || is_vacuous_in_main)
            && let Some(in_main) = in_main
        {
            return in_main;
        }
        let is_test = !needs_proof && !entry.asks.is_coverage();
        let is_passed = is_test && attempt.is_some_and(|attempt| self.is_tested(entry, attempt));
        Judgement {
            verdict: if is_passed { Verdict::Holds } else { Verdict::Incomplete },
            ground: Ground::Unproved(attempt),
        }
    }

    /// Returns the verdict if it is known that no path exists beyond those that were found.
    fn after_all_worlds(&self, entry: &Entry) -> Verdict {
        match entry.asks {
            Asks::NoCounterexample { needs_premise: true } if !self.is_exercised(entry) => Verdict::Vacuous,
            Asks::NoCounterexample { .. } => Verdict::Holds,
            Asks::Coverage(_) if entry.rule.kind == Kind::Builtin => Verdict::Vacuous,
            Asks::Coverage(_) | Asks::Example => Verdict::Violated,
        }
    }

    /// Returns true if a rule can pass only with a proof or an example.
    pub(crate) fn needs_proof(&self, entry: &Entry) -> bool {
        entry.claims_all_worlds && self.demand.claims == Claims::AsDeclared
    }

    /// Lists the bounds that a rule names, as far as they count.
    pub(crate) fn named_bounds(&self, entry: &Entry) -> impl DoubleEndedIterator<Item = usize> {
        let counts = |bound: &usize| self.demand.claims == Claims::AsDeclared && self.demand.bounds.contains(bound);
        entry.within.iter().copied().filter(counts)
    }

    fn applies(&self, entry: &Entry) -> bool {
        if entry.rule.kind != Kind::Builtin {
            return entry.within.is_empty() || entry.within.iter().any(|bound| self.demand.bounds.contains(bound));
        }
        if entry.asks.is_coverage() || self.needs_proof(entry) || self.named_bounds(entry).next().is_some() {
            return true;
        }

        let Some(main) = self.demand.main else { return entry.exercised > 0 && entry.within.is_empty() };
        // An instance may lie beyond the first violation.
        let has_failed_fast = self.ledger.search(main).is_some_and(|search| search.stop == Some(Stop::Violation));
        has_failed_fast || entry.searched.get(&main).is_none_or(|answer| answer.exercised > 0)
    }

    /// Lists the paths of a rule that count.
    fn paths(&self, entry: &'l Entry) -> impl Iterator<Item = &'l FoundPath> {
        let in_main = self.demand.main.and_then(|bound| entry.searched.get(&bound)?.path.as_ref());
        // The example for a rule with `within` has to lie in its own bounds.
        let counts =
            |path: &&FoundPath| self.demand.counts_attempts() && (path.is_counterexample || entry.within.is_empty());
        in_main.into_iter().chain(entry.paths().filter(counts))
    }

    /// Returns, for each start, an attempt that has proved a rule. Otherwise the error is the first attempt from the
    /// first start without a proof, if there is such an attempt.
    pub(crate) fn proofs(&self, entry: &Entry) -> Result<Vec<usize>, Option<usize>> {
        if !self.demand.counts_attempts() || self.demand.starts.is_empty() {
            return Err(None);
        }

        let with_proof = |start: &Start| {
            let attempt = self.ledger.attempt_with_proof(entry, *start);
            // Nobody has claimed a built-in rule for other first rows, apart from `resettable`.
            let may_be_restricted = entry.rule.kind == Kind::Builtin && entry.id != Builtin::RowsComeBack.into();
            match attempt {
                Some(attempt) if may_be_restricted || entry.attempted[attempt].fixed_entity.is_none() => Ok(attempt),
                Some(restricted) => Err(Some(restricted)),
                None => Err(self.ledger.attempts.iter().position(|attempt| attempt.start == *start)),
            }
        };
        self.demand.starts.iter().map(with_proof).collect()
    }

    /// Returns true if the searches or the runs of an attempt have tried a built-in rule, and no limit has ended them.
    fn is_tested(&self, entry: &Entry, attempt: usize) -> bool {
        match self.ledger.attempts[attempt].tests() {
            Some(runs) => runs.stop.is_none(),
            None => entry.attempted[attempt].gaps.arrangements.is_tested(),
        }
    }

    /// Returns true if a search or an attempt that counts has reached the premise of a rule.
    fn is_exercised(&self, entry: &Entry) -> bool {
        self.exercising_bound(entry).is_some() || (self.demand.counts_attempts() && entry.exercised > 0)
    }

    /// Returns a bound in which the premise of a rule was reached: if possible the main one.
    pub(crate) fn exercising_bound(&self, entry: &Entry) -> Option<usize> {
        let mut bounds = self.demand.main.into_iter().chain(entry.searched.keys().copied());
        bounds.find(|bound| {
            self.counts_coverage_of(*bound) && entry.searched.get(bound).is_some_and(|answer| answer.exercised > 0)
        })
    }

    /// Returns true if `rows_come_back` holds in a bound that leaves out no step.
    fn has_way_back_elsewhere(&self, entry: &Entry) -> bool {
        let system = &*self.ledger.declaration.system;
        let has_all_steps = |bound: usize| {
            let mut commands = (0..system.commands.len()).map(CommandId);
            system.end_of_runs(bound).is_none() && !commands.any(|id| system.bounds[bound].leaves_out(system, id))
        };
        let holds = |answer: &SearchAnswer| answer.is_clear() && answer.exercised > 0;
        entry
            .searched
            .iter()
            .any(|(bound, answer)| holds(answer) && has_all_steps(*bound) && self.counts_coverage_of(*bound))
    }

    /// Returns false for a further bound whose violation the verdicts ignore. A check that has seen one must not pass.
    pub(crate) fn counts_coverage_of(&self, bound: usize) -> bool {
        self.demand.counts_attempts() || self.demand.main == Some(bound) || !self.ledger.is_refuted_in(bound)
    }

    /// Names the items that a rule about coverage lacks. A declared one that is limited to a `bound` counts only the
    /// paths of that bound.
    pub(crate) fn unreached(&self, entry: &Entry, bound: Option<usize>) -> Vec<String> {
        let Asks::Coverage(covered) = entry.asks else { return Vec::new() };
        let is_limited = entry.rule.kind != Kind::Builtin && !self.needs_proof(entry);
        match bound.and_then(|bound| self.ledger.search(bound)) {
            Some(search) if is_limited => share(&self.coverage_of(&search.reached, bound), covered).missing.clone(),
            _ => share(self.coverage(), covered).missing.clone(),
        }
    }

    /// Compares what was reached with what the declaration demands within a bound.
    pub(crate) fn coverage_of(&self, reached: &Reached, bound: Option<usize>) -> Coverage {
        let system = &self.ledger.declaration.lowered;
        let permanent = bound.map(|bound| PermanentRows::new(system, &system.bounds[bound])).unwrap_or_default();
        coverage_within(self.ledger.demands(), &permanent, reached.clone())
    }
}

fn share(coverage: &Coverage, covered: Covered) -> &Share {
    match covered {
        Covered::Outcomes => &coverage.outcomes,
        Covered::Moves => &coverage.moves,
        Covered::States => &coverage.states,
        Covered::Cells => &coverage.cells,
    }
}
