//! Searches without clocks, and lists what real runs may show.
//!
//! A rule is proved by the absence of its violation from the outline. So a rule that the search leaves out must be
//! entered as possibly decided, which hands it to zones unless a real run decides it.
//!
//! For example, of the rules `never sold_twice` and `never paid_late`, only the second reads the clock. The search
//! checks the first and leaves out the second, so `Decides(paid_late)` is possible.
//!
//! Each round ends at the first violation. So a design that rests on its durations goes to zones before the runs that
//! exist only without clocks have cost much.
//!
//! Each rule is either *searched* or left out. Add `never expired_early`, which only a run without clocks violates:
//!
//! | rule | round 1 | round 2 | `Decides` is possible |
//! |---|---|---|---|
//! | `sold_twice` | searched | searched to the end | no, so it is proved |
//! | `paid_late` | left out | left out | yes |
//! | `expired_early` | searched, and gets a path | left out | yes |
//!
//! A `reach` rule that gets a path stays searched, and is possibly decided because of that path.

use super::paths::PathFinder;
use super::rounds::{AfterRound, DividedRules, finding};
use super::steps::{RepeatedSteps, repeat_with_clocks};
use super::task::UntimedTask;
use crate::explored::Explored;
use crate::limits::Stop;
use crate::rules::{Builtin, RuleId, TimerRule};
use crate::search::{ExampleSearch, Examples, Observation};
use crate::zones::ZoneCheck;
use crate::zones::input::ModelInput;
use selvedge_spec::WithoutClocks;
use selvedge_spec::interpret::World;
use std::collections::BTreeSet;

/// The result of a search without clocks.
pub(super) struct UntimedOutline {
    pub(super) explored: Explored,
    /// The observations that a real run may show. [`repeat_with_clocks`] adds the faults of built-in rules.
    pub(super) possible: BTreeSet<Observation>,
    /// The division of the rules after the last round.
    pub(super) rules: DividedRules,
    /// For each rule, the number of worlds that exercised it.
    pub(super) exercised: Vec<u64>,
}

impl UntimedOutline {
    /// Searches from the worlds `first` within `bytes` of memory, and adds the real runs to a check. Returns `None` if
    /// zones have to do everything.
    ///
    /// # Errors
    /// If a search contradicts itself or the interpreter.
    pub(super) fn search(
        check: &mut ZoneCheck<'_>,
        input: &ModelInput<'_>,
        first: &[World],
        untimed: &WithoutClocks,
        bytes: u64,
    ) -> Result<Option<Self>, String> {
        let mut rules = DividedRules::new(input, untimed);
        loop {
            // There is no round if no rule is left to search, and zones must run anyway.
            let Some(round) = rules.begin_round(check) else { return Ok(None) };

            let task = UntimedTask::new(input.task, first, untimed, rules.searched(), bytes)?;
            // There is no result if the system does not fit the search for related rows, which caches its steps.
            let Some((mut search, explored, examples)) = ExampleSearch::run(&task.task)? else { return Ok(None) };
            if must_leave_all_to_zones(input, &search, &explored) {
                return Ok(None);
            }

            let mut paths = PathFinder::new(check, input, first, &task);
            confirm_findings(&mut paths, &explored, rules.searched())?;
            match rules.end_round(round, paths.check, input, &explored) {
                AfterRound::Repeat => {}
                AfterRound::LeaveToZones => return Ok(None),
                AfterRound::Finish => {
                    let outline = Self::of_last_round(input, explored, &examples, rules);
                    return outline.with_real_runs(&mut paths, &mut search, &examples, untimed);
                }
            }
        }
    }

    fn of_last_round(input: &ModelInput<'_>, explored: Explored, examples: &Examples, rules: DividedRules) -> Self {
        let possible = possible_observations(input, &explored, examples, &rules);
        let exercised = exercise_counts(input, &explored, rules.searched());
        Self { explored, possible, rules, exercised }
    }

    /// Seeks real runs for the premises and the coverage, and tests the built-in rules with clocks. Returns `None` if
    /// these rules could not be tested.
    fn with_real_runs(
        mut self,
        paths: &mut PathFinder<'_, '_>,
        search: &mut ExampleSearch<'_>,
        examples: &Examples,
        untimed: &WithoutClocks,
    ) -> Result<Option<Self>, String> {
        self.confirm_obligations(paths)?;
        self.confirm_examples(paths, search, examples)?;
        Ok(match repeat_with_clocks(&mut self, paths, search, examples, untimed)? {
            RepeatedSteps::Tested => Some(self),
            RepeatedSteps::RowsRefused => None,
        })
    }

    /// For each liveness rule that the search has exercised, seeks a real run that exercises it.
    fn confirm_obligations(&self, paths: &mut PathFinder<'_, '_>) -> Result<(), String> {
        for &index in self.rules.searched() {
            let rule = RuleId::declared(index);
            // The search has no path for an exercised rule itself. It has one for an added `reach` rule, which seeks a
            // world in which the premise of the liveness rule holds and its goal does not.
            if self.explored.rule_results[rule.0].exercised > 0
                && let Some(reach_rule) = paths.task.rule_for_obligation_of(index)
            {
                paths.confirm_obligation(rule, &self.explored.rule_results[reach_rule.0])?;
            }
        }
        Ok(())
    }

    /// Seeks real runs for the coverage, and for the premises of safety rules.
    fn confirm_examples(
        &self,
        paths: &mut PathFinder<'_, '_>,
        search: &mut ExampleSearch<'_>,
        examples: &Examples,
    ) -> Result<(), String> {
        // First follow the path to each world that shows the observation, now with clocks.
        let mut missed = Vec::new();
        for (observation, worlds) in examples.observed.iter().filter(|(it, _)| self.possible.contains(it)) {
            if !worlds.iter().any(|world| paths.confirm_example(search, world, *observation)) {
                missed.push((*observation, &worlds[0]));
            }
        }

        // Where that fails and a verdict depends on it, search zones with the commands of the first of these paths.
        for (observation, world) in missed {
            if self.explored.stop.is_none() && paths.check.needs_real_runs_for(&BTreeSet::from([observation])) {
                paths.search_near_example(search, world, observation)?;
            }
        }
        Ok(())
    }
}

/// Lists what a real run may show about the declared rules, the timers and the coverage, if the last round is complete.
///
/// Whatever is missing here counts as proved impossible. Each real run is a run without clocks too, so it is enough to
/// list what the rounds have seen, and all that they could not see.
fn possible_observations(
    input: &ModelInput<'_>,
    explored: &Explored,
    examples: &Examples,
    rules: &DividedRules,
) -> BTreeSet<Observation> {
    let mut possible = BTreeSet::new();

    // The rounds have seen these paths, premises, outcomes, moves and states.
    possible.extend(rules.with_path().map(Observation::Decides));
    let searched = rules.searched().iter().copied().map(RuleId::declared);
    possible.extend(searched.filter(|rule| explored.rule_results[rule.0].exercised > 0).map(Observation::Exercises));
    possible.extend(examples.observed.keys().filter(|observation| observation.is_about_coverage()));

    // The last round says nothing about the rules that it has left out, nor whether time passes. Only a timer without
    // delay can stop time.
    possible.extend(rules.left_out().map(Observation::Decides));
    if input.has_prompt_timer() {
        possible.insert(Observation::Decides(TimerRule::TimePasses.id(&input.task.system)));
    }
    possible
}

/// Returns the number of worlds that have exercised each built-in or searched rule. If there are timers, all worlds
/// count for the rule that time passes. The other rules get 0.
fn exercise_counts(input: &ModelInput<'_>, explored: &Explored, searched: &BTreeSet<usize>) -> Vec<u64> {
    let mut counts = vec![0; input.rules.count];
    let builtin = Builtin::ALL.iter().map(|rule| RuleId::from(*rule));
    for rule in builtin.chain(searched.iter().copied().map(RuleId::declared)) {
        counts[rule.0] = explored.rule_results[rule.0].exercised;
    }
    if !input.timers.is_empty() {
        counts[TimerRule::TimePasses.id(&input.task.system).0] = explored.worlds;
    }
    counts
}

/// Returns true if a search has met a violated built-in rule, a row whose timer the bound does not send, or the limit
/// of worlds. Each may come from a run that is not real. Giving up is always sound, because zones then check all rules.
fn must_leave_all_to_zones(input: &ModelInput<'_>, search: &ExampleSearch<'_>, explored: &Explored) -> bool {
    let has_fault = Builtin::ALL.iter().any(|rule| finding(explored, (*rule).into()).is_some());
    let lacks_timer = search.keys().any(|(entity, key)| !input.unsent_timers(*entity, key).is_empty());
    has_fault || lacks_timer || explored.stop == Some(Stop::Worlds)
}

/// Seeks real runs for the paths that a search has found for these declared rules.
fn confirm_findings(
    paths: &mut PathFinder<'_, '_>,
    explored: &Explored,
    rules: &BTreeSet<usize>,
) -> Result<(), String> {
    for &index in rules {
        if let Some((observation, rule_result)) = finding(explored, RuleId::declared(index)) {
            paths.confirm_finding(observation, rule_result)?;
        }
    }
    Ok(())
}
