//! The result of a check with zones.
//!
//! Paths and coverage come from real runs alone. A doubt must leave open each verdict that depends on it.
//!
//! For example, zones reach the state `Expired`, but no real instants are found for that path. The coverage is then
//! reported as undecided.
//!
//! | the doubt is about | it goes to | which leaves open |
//! |---|---|---|
//! | a rule | `summary.open` | that rule |
//! | a message for which the bound has no room | `summary.declined` | all rules |
//! | another outcome, move or state | `summary.open_coverage` | the rules about coverage |

use super::ZoneCheck;
use crate::explored::{Explored, Method};
use crate::limits::Stop;
use crate::report::{Reached, coverage};
use crate::rules::compiled::CompiledRules;
use crate::rules::{Kind, RuleId, RuleRef, RuleResult, TimerRule};
use crate::search::Observation;
use selvedge_spec::ir::{LoweredSystem, Rule, System};
use std::collections::BTreeSet;

/// Collects the cells, moves and states among some observations.
fn reached_in<'o>(observations: impl IntoIterator<Item = &'o Observation>) -> Reached {
    let mut reached = Reached::default();
    for observation in observations {
        match *observation {
            Observation::Cell(cell) => reached.cells.insert(cell),
            Observation::Move(entity, taken) => reached.moves.insert((entity, taken)),
            Observation::State(entity, state) => reached.states.insert((entity, state)),
            Observation::Decides(_) | Observation::Fails(_) | Observation::Exercises(_) => false,
        };
    }
    reached
}

/// Counts the items that the rules about coverage ask for and that were not reached.
fn count_missing(system: &LoweredSystem, reached: Reached) -> usize {
    let all = coverage(system, reached);
    [all.outcomes, all.moves, all.states, all.cells].iter().map(|share| share.missing.len()).sum()
}

impl ZoneCheck<'_> {
    fn reached(&self) -> Reached {
        reached_in(&self.confirmed.observations)
    }

    /// Returns true if real runs have reached everything that the rules about coverage ask for.
    pub(super) fn is_covered(&self) -> bool {
        count_missing(&self.task.system, self.reached()) == 0
    }

    /// Returns true if a real run has shown an observation.
    pub(super) fn has_shown(&self, observation: Observation) -> bool {
        self.confirmed.observations.contains(&observation)
    }

    /// Returns true if the check is to end at the first violation, and a real run has shown one.
    pub(super) fn fails_fast(&self, rules: &CompiledRules) -> bool {
        self.task.limits.fail_fast && self.confirmed.observations.iter().any(|shown| is_violation(rules, *shown))
    }

    /// Returns true if real runs for these observations could change a verdict.
    pub(super) fn needs_real_runs_for(&self, observations: &BTreeSet<Observation>) -> bool {
        let system = &self.task.system;
        let real = &self.confirmed.observations;
        if observations.is_subset(real) {
            return false;
        }

        // A rule depends on each observation about it, and all rules on one that shows the bound to be too small.
        let mut unshown = observations.difference(real);
        if unshown.any(|it| it.rule().is_some() || it.is_beyond_bound(system)) {
            return true;
        }

        // The others are about coverage, and matter only if it asks for them.
        let missing_with_them = count_missing(system, reached_in(real.union(observations)));
        missing_with_them < count_missing(system, self.reached())
    }

    /// Returns the result. A rule stays open if zones showed something about it that no real run did.
    pub(super) fn finish(mut self) -> Explored {
        self.leave_doubts_open();
        self.close_violated_rules();
        self.count_exercising_zones();

        if self.stop.is_none() && !self.summary.reasons().is_empty() {
            self.stop = Some(Stop::Undecided);
        }

        let Reached { cells, moves, states } = self.reached();
        Explored {
            worlds: self.zones,
            steps: self.steps.into(),
            depth: self.depth,
            cells,
            moves,
            states,
            event_faults: self.confirmed.event_faults,
            rule_results: self.confirmed.rule_results,
            stop: self.stop,
            method: Method::Zones(Box::new(self.summary)),
            contents: self.contents,
            symmetry_obstacles: Vec::from_iter(self.symmetry_obstacle),
        }
    }

    /// Moves each doubt that no real run has removed to the part of the summary that it leaves open.
    fn leave_doubts_open(&mut self) {
        let system = &self.task.system;
        let is_covered = self.is_covered();
        let doubts = std::mem::take(&mut self.doubts);
        let real = &self.confirmed.observations;

        for (observation, reason) in doubts.into_iter().filter(|(observation, _)| !real.contains(observation)) {
            match observation.rule() {
                // Unless zones exclude that a message is lost, they prove nothing.
                None if observation.is_beyond_bound(system) => {
                    self.summary.declined.get_or_insert(reason);
                }
                Some(rule) => {
                    self.summary.open.entry(rule).or_insert(reason);
                    if observation == Observation::Decides(rule) {
                        self.summary.suspected.insert(rule);
                    }
                }
                // Real runs have reached all that the coverage asks for, so a further item changes no verdict.
                None if is_covered => {}
                None => {
                    self.summary.open_coverage.get_or_insert(reason);
                }
            }
        }
    }

    /// Lets a real violation settle its rule, whatever doubts remain.
    fn close_violated_rules(&mut self) {
        let system = &self.task.system;
        for (rule, rule_result) in (0..).map(RuleId).zip(&self.confirmed.rule_results) {
            if is_violated(system, rule, rule_result) {
                self.summary.open.remove(&rule);
            }
        }
    }

    /// Sets, for each rule, the number of zones in which its premise held. With 0 the rule is reported as vacuous.
    fn count_exercising_zones(&mut self) {
        for rule in (0..self.confirmed.rule_results.len()).map(RuleId) {
            // The count of a built-in rule includes executions, of which a zone can have several.
            let counted = self.exercised[rule.0].min(self.zones);
            self.confirmed.rule_results[rule.0].exercised = match self.exercise_of(rule) {
                Exercise::Certain => counted.max(1),
                Exercise::Counted => counted,
                Exercise::Unconfirmed => 0,
            };
        }
    }

    fn exercise_of(&self, rule: RuleId) -> Exercise {
        if self.has_shown(Observation::Exercises(rule)) {
            return Exercise::Certain;
        }
        if written_rule(&self.task.system, rule).is_some() {
            return Exercise::Unconfirmed;
        }

        let has_finding =
            self.confirmed.rule_results[rule.0].decided.is_some() || self.summary.open.contains_key(&rule);
        if has_finding { Exercise::Certain } else { Exercise::Counted }
    }
}

/// The evidence that a rule is not vacuous.
enum Exercise {
    /// A real run has exercised it, or it is a built-in rule that is violated or open. Its count must not be 0.
    Certain,
    /// It is another built-in rule, for which the count of zones is enough.
    Counted,
    /// The user wrote it, and no real run has exercised it. The zones that did may all be unreachable.
    Unconfirmed,
}

/// Returns true if the real runs in a result violate its rule.
fn is_violated(system: &System, rule: RuleId, rule_result: &RuleResult) -> bool {
    let cannot_be_evaluated = rule_result.unevaluable.is_some();
    // The path in `decided` is a counterexample, unless the rule asks for an example, as `reach` does.
    let asks_for_example = written_rule(system, rule).is_some_and(|rule| Kind::from(rule.kind).is_search());
    cannot_be_evaluated || (rule_result.decided.is_some() && !asks_for_example)
}

/// Returns a rule of the declaration; `None` for the built-in rules and those about timers.
pub(super) fn written_rule(system: &System, rule: RuleId) -> Option<&Rule> {
    match rule.rule() {
        RuleRef::Declared(index) if TimerRule::of(system, rule).is_none() => Some(&system.rules[index]),
        RuleRef::Declared(_) | RuleRef::Builtin(_) => None,
    }
}

/// Returns true if an observation violates a rule. `Decides` is a counterexample or an example, depending on the kind
/// of the rule, and `Fails` means that the rule cannot be evaluated.
pub(super) fn is_violation(rules: &CompiledRules, observation: Observation) -> bool {
    let (Observation::Decides(rule) | Observation::Fails(rule)) = observation else { return false };
    let cannot_be_evaluated = matches!(observation, Observation::Fails(_));
    rules.is_violation(rule, cannot_be_evaluated)
}
