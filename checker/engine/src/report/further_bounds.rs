//! Says what the other bounds and the attempts add to the search of the main bound.

use super::Reached;
use crate::ledger::{Asks, BoundSearch, Claims, Entry, Judge};
use crate::support::numbers::grouped;
use std::fmt::Write as _;

/// What the paths so far have not reached.
struct Lack<'j, 'l> {
    judge: &'j Judge<'l>,
    reached: Reached,
    /// The rules without a path to their premise.
    unexercised: Vec<&'l Entry>,
}

impl Lack<'_, '_> {
    fn count(&self) -> usize {
        let coverage = self.judge.coverage_of(&self.reached, self.judge.demand.main);
        let shares = [coverage.outcomes, coverage.moves, coverage.states, coverage.cells];
        shares.iter().map(|share| share.missing.len()).sum::<usize>() + self.unexercised.len()
    }

    /// Adds some coverage and some premises. Returns true if less is lacking then.
    fn supply(&mut self, reached: &Reached, is_exercised: impl Fn(&Entry) -> bool) -> bool {
        let before = self.count();
        self.reached.extend(reached);
        self.unexercised.retain(|entry| !is_exercised(entry));
        self.count() < before
    }
}

/// Returns the clauses that follow the method of the main search.
pub(super) fn contributions(judge: &Judge<'_>, main: &BoundSearch) -> String {
    let ledger = judge.ledger;
    if ledger.searches.len() == 1 && ledger.attempts.is_empty() {
        return partly_searched(judge);
    }

    let is_exercised_in = |entry: &Entry, bound| entry.searched.get(&bound).map(|answer| answer.exercised > 0);
    let lacks_premise = |entry: &&Entry| {
        entry.asks == (Asks::NoCounterexample { needs_premise: true })
            && is_exercised_in(entry, main.bound) == Some(false)
    };
    let unexercised = ledger.entries().iter().filter(lacks_premise).collect();
    let mut lack = Lack { judge, reached: main.reached.clone(), unexercised };

    let mut text = String::new();
    for (&bound, search) in ledger.searches.iter().filter(|(bound, _)| **bound != main.bound) {
        if lack.count() == 0 {
            break;
        }

        let name = &ledger.declaration.system.bounds[bound].name;
        let _ = match search {
            Err(_) => write!(text, "; the bound `{name}` adds no coverage, because it cannot be checked"),
            Ok(_) if !judge.counts_coverage_of(bound) => {
                write!(text, "; the bound `{name}` adds no coverage, because a rule is violated in it")
            }
            Ok(search) => match lack.supply(&search.reached, |entry| is_exercised_in(entry, bound) == Some(true)) {
                _ if !search.is_finished() => {
                    let worlds = grouped(search.worlds);
                    write!(text, "; coverage includes an incomplete search of the bound `{name}` ({worlds} worlds)")
                }
                true => write!(text, "; coverage includes the bound `{name}`"),
                false => Ok(()),
            },
        };
    }

    if judge.demand.counts_attempts() && lack.supply(&judge.coverage().reached, |entry| entry.exercised > 0) {
        text += "; coverage includes paths beyond the bounds";
    }
    text + &partly_searched(judge)
}

/// Names the further bounds that a plain check has not searched to their end.
fn partly_searched(judge: &Judge<'_>) -> String {
    let Judge { ledger, demand, .. } = judge;
    let is_partial =
        |bound: &&usize| demand.main != Some(**bound) && !ledger.search(**bound).is_some_and(BoundSearch::is_finished);
    let names: Vec<_> =
        demand.bounds.iter().filter(is_partial).map(|it| ledger.declaration.system.bounds[*it].name.as_str()).collect();
    if names.is_empty() { String::new() } else { format!("; searched only in part: `{}`", names.join("`, `")) }
}

/// Names the rules that an attempt has refuted, for a caller who has asked about one bound. They get no verdict, because
/// their paths may leave that bound.
pub(super) fn violations_beyond(judge: &Judge<'_>) -> String {
    if judge.demand.claims != Claims::MainBound {
        return String::new();
    }
    let refuted =
        judge.ledger.entries().iter().filter(|entry| entry.path.as_ref().is_some_and(|it| it.is_counterexample));
    refuted.map(|entry| format!("; `--unbounded` shows a path that breaks `{}`", entry.rule.name)).collect()
}
