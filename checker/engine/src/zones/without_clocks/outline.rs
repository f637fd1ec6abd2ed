//! Searches without clocks, and decides which rules that settles.
//!
//! An *outline* is the result: a set of possible observations that includes those of all real runs. A rule is proved
//! by the absence of its violation from that set. So a rule that the search leaves out must be entered as possibly
//! decided, which hands it to zones unless a real run decides it.
//!
//! An *observation* is something on which a verdict depends, such as a violated rule or a reached state. For example,
//! of the rules `never sold_twice` and `never paid_late`, only the second reads the clock. The search checks the first
//! and leaves out the second, so `Decides(paid_late)` is possible. A rule is *settled* once zones could change neither
//! its verdict nor its path.

use super::paths::PathFinder;
use super::steps::{RepeatedSteps, repeat_with_clocks};
use super::task::UntimedTask;
use crate::explored::Explored;
use crate::limits::Stop;
use crate::rules::{Builtin, Kind, RuleId, RuleRef, Ruling, TimerRule};
use crate::search::{ExampleSearch, Examples, Observation};
use crate::zones::ZoneCheck;
use crate::zones::input::ModelInput;
use crate::zones::replay::command_count;
use selvedge_spec::internal::{WithoutClocks, inserted};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{RuleBody, System};
use std::collections::{BTreeMap, BTreeSet};

/// The result of a search without clocks.
pub(super) struct UntimedOutline {
    pub(super) explored: Explored,
    /// What a real run may show; see [`possible_observations`]. [`repeat_with_clocks`] adds the faults of built-in rules.
    pub(super) possible: BTreeSet<Observation>,
    /// For some rules, a number of commands below which no path decides them.
    shortest: BTreeMap<RuleId, usize>,
    /// For each rule, the number of worlds that exercised it.
    pub(super) exercised: Vec<u64>,
}

/// The indices of the declared rules that apply to the bound, apart from those about coverage.
struct DividedRules {
    /// The rules that the search without clocks checks.
    searched: BTreeSet<usize>,
    /// The rules that only zones or a real run can decide.
    left_out: BTreeSet<usize>,
    /// The rules that some round has decided, each with the number of commands on its shortest path there.
    shortest: BTreeMap<RuleId, usize>,
}

impl DividedRules {
    fn new(input: &ModelInput<'_>, untimed: &WithoutClocks) -> Self {
        let system = &*input.task.system;
        let applicable = (0..system.rules.len())
            .filter(|index| input.rules.kinds[*index].is_some() && !is_coverage(system, RuleId::declared(*index)));
        let (left_out, searched) = applicable.partition(|index| needs_zones(system, untimed, *index));
        Self { searched, left_out, shortest: BTreeMap::new() }
    }

    /// Returns true if a rule that is left out has no real run yet, so that only zones can decide it.
    fn need_zones(&self, check: &ZoneCheck<'_>) -> bool {
        self.left_out.iter().any(|index| !check.has_shown(Observation::Decides(RuleId::declared(*index))))
    }

    /// Notes the paths of a round, and leaves the rules that it has broken out of the next. Returns true if there are any.
    fn add_round(&mut self, input: &ModelInput<'_>, explored: &Explored) -> bool {
        self.shortest.extend(path_lengths(explored, &self.searched));
        let violated = violated_rules(input, explored, &self.searched);
        self.searched.retain(|index| !violated.contains(index));
        self.left_out.extend(&violated);
        !violated.is_empty()
    }
}

impl UntimedOutline {
    /// Searches with this memory, and adds the real runs to a check. Returns `None` if zones have to do everything.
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

        // Each round ends at a violation, and the next leaves that rule out. So a design that rests on its durations
        // goes to zones before the added runs have cost much.
        loop {
            let skips_open_rule = rules.need_zones(check);
            if skips_open_rule && rules.searched.is_empty() {
                return Ok(None);
            }

            let task = UntimedTask::new(input.task, first, untimed, &rules.searched, bytes)?;
            let Some((mut search, explored, examples)) = ExampleSearch::run(&task.task)? else { return Ok(None) };
            if must_leave_all_to_zones(input, &search, &explored) {
                return Ok(None);
            }

            let mut paths = PathFinder::new(check, input, first, &task);
            confirm_findings(&mut paths, &explored, &rules.searched)?;
            let has_broken_rule = rules.add_round(input, &explored);

            match explored.stop {
                // A real violation ends the check, so an incomplete outline is enough.
                Some(_) if paths.check.fails_fast(input.rules) => {}
                Some(Stop::Violation) if has_broken_rule => continue,
                // No rule was left out, so another round would stop at the same violation.
                Some(Stop::Violation) => return Ok(None),
                // Zones do not go on after a stopped outline, so a rule that this round has skipped would not be
                // checked to this depth.
                Some(Stop::Depth) if skips_open_rule => return Ok(None),
                _ => {}
            }

            let possible = possible_observations(input, &explored, &examples, &rules);
            let exercised = exercise_counts(input, &explored, &rules.searched);
            let mut outline = Self { explored, possible, shortest: rules.shortest, exercised };
            outline.confirm_obligations(&mut paths, &rules.searched)?;
            outline.confirm_examples(&mut paths, &mut search, &examples)?;

            return match repeat_with_clocks(&mut outline, &mut paths, &mut search, &examples, untimed)? {
                RepeatedSteps::Tested => Ok(Some(outline)),
                RepeatedSteps::RowsRefused => Ok(None),
            };
        }
    }

    /// For each exercised liveness rule among these, seeks a real run that exercises it.
    fn confirm_obligations(&self, paths: &mut PathFinder<'_, '_>, rules: &BTreeSet<usize>) -> Result<(), String> {
        for index in rules {
            let rule = RuleId::declared(*index);
            if self.explored.rulings[rule.0].exercised > 0
                && let Some(start) = paths.task.starts.get(index)
            {
                paths.confirm_obligation(rule, &self.explored.rulings[start.0])?;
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
        let mut missed = Vec::new();
        for (observation, worlds) in examples.observed.iter().filter(|(it, _)| self.possible.contains(it)) {
            if !worlds.iter().any(|world| paths.confirm_example(search, world, *observation)) {
                missed.push((*observation, &worlds[0]));
            }
        }

        for (observation, world) in missed {
            if self.explored.stop.is_none() && paths.check.needs_real_runs_for(&BTreeSet::from([observation])) {
                paths.search_near_example(search, world, observation)?;
            }
        }
        Ok(())
    }

    /// Returns the rules whose verdict and path no further search can change.
    fn settled(&self, check: &ZoneCheck<'_>) -> BTreeSet<RuleId> {
        let system = &check.task.system;
        // While it is open whether a message exceeds the bound, no verdict is final.
        if self.possible.iter().any(|it| it.is_beyond_bound(system) && !check.has_shown(*it)) {
            return BTreeSet::new();
        }

        let is_covered = !check.needs_real_runs_for(&self.possible_about(None));
        let is_settled =
            |rule: &RuleId| if is_coverage(system, *rule) { is_covered } else { self.settles(check, *rule) };
        inserted((0..self.exercised.len()).map(RuleId).filter(is_settled))
    }

    /// Returns true if a rule that is not about coverage is settled.
    fn settles(&self, check: &ZoneCheck<'_>, rule: RuleId) -> bool {
        let ruling = &check.confirmed.rulings[rule.0];
        // A real run on which the rule cannot be evaluated violates it for good.
        if ruling.meaningless.is_some() {
            return true;
        }
        let Some(path) = &ruling.decided else { return !check.needs_real_runs_for(&self.possible_about(Some(rule))) };

        // Only the violation of a declared safety rule needs a shortest path.
        let RuleRef::Declared(index) = rule.rule() else { return true };
        // The rules about timers have no declaration.
        let Some(declared) = check.task.system.rules.get(index) else { return true };
        let is_lasso = ruling.again.is_some();
        if Kind::from(declared.kind).is_search() || is_lasso {
            return true;
        }

        // Both searches are breadth first, so each gives a length below which it would have found a path.
        let least = self.shortest.get(&rule).copied().unwrap_or(0).max(check.depth as usize);
        command_count(path) <= least
    }

    /// Returns the possible observations about a rule, or with `None` those about coverage.
    fn possible_about(&self, rule: Option<RuleId>) -> BTreeSet<Observation> {
        self.possible.iter().copied().filter(|observation| observation.rule() == rule).collect()
    }

    pub(super) fn settles_all(&self, check: &ZoneCheck<'_>) -> bool {
        self.settled(check).len() == self.exercised.len()
    }

    /// Tests that the search has foreseen each path and all coverage that zones have found.
    ///
    /// # Errors
    /// If it has not, although the system under check follows the declaration.
    pub(super) fn verify(&self, check: &ZoneCheck<'_>, input: &ModelInput<'_>) -> Result<(), String> {
        match check.confirmed.observations.difference(&self.possible).find(|real| must_be_foreseen(input, **real)) {
            Some(missed) if input.task.subject.interprets(&input.task.system) => {
                Err(format!("the search without clocks lacks a real run: {missed:?}"))
            }
            _ => Ok(()),
        }
    }

    /// Returns the result of zones that have ended. The settled rules keep their verdicts even if that was at a limit.
    pub(super) fn add_to_result_of_zones(self, mut check: ZoneCheck<'_>) -> Explored {
        let settled = self.settled(&check);
        check.doubts.retain(|doubt, _| doubt.rule().is_none_or(|rule| !settled.contains(&rule)));
        for rule in &settled {
            check.exercised[rule.0] = check.exercised[rule.0].max(self.exercised[rule.0]);
        }

        check.summary.settled = settled;
        check.summary.worlds_without_clocks = Some(self.explored.worlds);
        check.finish()
    }

    /// Returns the result of this search, with the real runs of a check.
    pub(super) fn into_result(self, mut check: ZoneCheck<'_>) -> Explored {
        let Explored { worlds, steps, depth, stop, method, contents, symmetry_obstacles, .. } = self.explored;
        let contents = if contents.is_empty() { std::mem::take(&mut check.contents) } else { contents };
        check.forget_zones();
        check.zones = worlds;
        check.stop = stop;
        check.exercised = self.exercised;
        check.summary.method_without_clocks = Some(method);
        Explored { steps, depth, contents, symmetry_obstacles, ..check.finish() }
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
    possible.extend(rules.shortest.keys().copied().map(Observation::Decides));
    let searched = rules.searched.iter().copied().map(RuleId::declared);
    possible.extend(searched.filter(|rule| explored.rulings[rule.0].exercised > 0).map(Observation::Exercises));
    possible.extend(examples.observed.keys().filter(|observation| observation.rule().is_none()));

    // The last round says nothing about the rules that it has left out, nor whether time passes. Only a timer without
    // delay can stop time.
    possible.extend(rules.left_out.iter().copied().map(RuleId::declared).map(Observation::Decides));
    if input.has_prompt_timer() {
        possible.insert(Observation::Decides(TimerRule::TimePasses.id(&input.task.system)));
    }
    possible
}

/// Returns the number of worlds that have exercised each built-in or searched rule, and 0 for the others.
fn exercise_counts(input: &ModelInput<'_>, explored: &Explored, searched: &BTreeSet<usize>) -> Vec<u64> {
    let mut counts = vec![0; input.rules.count];
    let builtin = Builtin::ALL.iter().map(|rule| RuleId::from(*rule));
    for rule in builtin.chain(searched.iter().copied().map(RuleId::declared)) {
        counts[rule.0] = explored.rulings[rule.0].exercised;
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

/// Returns true if the declared rule with this index depends on time, or has nested premises.
fn needs_zones(system: &System, untimed: &WithoutClocks, index: usize) -> bool {
    untimed.timed_rules.contains(&index)
        || matches!(&system.rules[index].body, RuleBody::Run(body) if !body.nested.is_empty())
}

/// Seeks real runs for the paths that a search has found for these declared rules.
fn confirm_findings(
    paths: &mut PathFinder<'_, '_>,
    explored: &Explored,
    rules: &BTreeSet<usize>,
) -> Result<(), String> {
    for &index in rules {
        if let Some((observation, ruling)) = finding(explored, RuleId::declared(index)) {
            paths.confirm_finding(observation, ruling)?;
        }
    }
    Ok(())
}

/// Iterates over those of these declared rules that a search has decided, each with the length of its path.
fn path_lengths(explored: &Explored, rules: &BTreeSet<usize>) -> impl Iterator<Item = (RuleId, usize)> {
    rules.iter().filter_map(move |index| {
        let rule = RuleId::declared(*index);
        let ruling = &explored.rulings[rule.0];
        if ruling.meaningless.is_some() { None } else { ruling.decided.as_ref().map(|path| (rule, path.len())) }
    })
}

/// Lists those of these declared rules that are violated without clocks.
fn violated_rules(input: &ModelInput<'_>, explored: &Explored, rules: &BTreeSet<usize>) -> Vec<usize> {
    let is_violated = |index: &usize| {
        let rule = RuleId::declared(*index);
        finding(explored, rule).is_some_and(|(_, ruling)| input.rules.is_violation(rule, ruling.meaningless.is_some()))
    };
    rules.iter().copied().filter(is_violated).collect()
}

/// Returns true if a complete outline must list this observation whenever a real run shows it.
fn must_be_foreseen(input: &ModelInput<'_>, observation: Observation) -> bool {
    match observation {
        Observation::Decides(rule) => match rule.rule() {
            RuleRef::Declared(index) => match input.rules.kinds.get(index) {
                // A declared rule has a kind only if it applies to the bound.
                Some(kind) => kind.is_some(),
                // The rules about timers follow the declared ones.
                None => true,
            },
            // These are tested at some instants, so zones may find a fault that the outline has missed.
            RuleRef::Builtin(_) => false,
        },
        // The outline lists a rule that fails to evaluate under `Decides`, and no premise of a rule that it leaves out.
        Observation::Fails(_) | Observation::Exercises(_) => false,
        Observation::Cell(_) | Observation::Move(..) | Observation::State(..) => true,
    }
}

/// Returns what a search has found about a rule, if it has a path for it.
fn finding(explored: &Explored, rule: RuleId) -> Option<(Observation, &Ruling)> {
    let ruling = &explored.rulings[rule.0];
    match (&ruling.meaningless, &ruling.decided) {
        (Some(_), _) => Some((Observation::Fails(rule), ruling)),
        (None, Some(_)) => Some((Observation::Decides(rule), ruling)),
        (None, None) => None,
    }
}

fn is_coverage(system: &System, rule: RuleId) -> bool {
    use Builtin::{EveryCellReached, EveryMoveReached, EveryOutcomeReached, EveryStateReached};

    match rule.rule() {
        RuleRef::Builtin(builtin) => {
            matches!(builtin, EveryOutcomeReached | EveryMoveReached | EveryStateReached | EveryCellReached)
        }
        RuleRef::Declared(index) => {
            let body = system.rules.get(index).map(|rule| &rule.body);
            matches!(body, Some(RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState))
        }
    }
}
