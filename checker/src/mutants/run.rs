//! Checks every mutant of a system.

use super::bounds::{BoundedSystem, Bounds};
use super::compare::{ComparisonResult, DifferingPlaces, compare};
use super::subject::MutatedSystem;
use super::{Case, FaultKind, Mutant, MutantResult, Proof, Survey, mutants_of};
use crate::check::{CheckOptions, EngineChoice, check_interpreted, check_subject};
use crate::diff::{CommandLikeness, command_likenesses};
use crate::sync::atomic::{AtomicUsize, Ordering};
use crate::sync::thread;
use selvedge_engine::check::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::limits::Limits;
use selvedge_engine::progress::Watch;
use selvedge_engine::report::{Report, RuleReport};
use selvedge_engine::unbounded::internal::{ChangedCommands, RunEffort, seek_violation, seek_violations_together};
use selvedge_engine::verdict::{Exit, Verdict};
use std::collections::BTreeSet;
use std::sync::Arc;

/// The observer of a survey.
#[derive(Clone, Copy)]
pub struct SurveyWatch<'a> {
    /// Its interruption ends the survey early.
    pub watch: &'a Arc<Watch>,
    /// Receives the number of mutants that have been begun, and the number of all.
    pub progress: &'a (dyn Fn(usize, usize) + Sync),
}

impl Mutant {
    /// Checks this mutant against the declaration from which it was derived.
    ///
    /// # Errors
    /// If the bound is unknown or too large.
    pub fn check(&self, declaration: &Declaration, options: &CheckOptions) -> Result<Report, CommandError> {
        let within = BoundedSystem::new(&declaration.system, declaration.bound(options.bound.as_deref())?.1.clone())?;
        check_subject(declaration, options, |_, _| Ok(MutatedSystem::new(&within, self)))
    }
}

/// What results have in place of the name of a bound, if they come from random runs.
pub(super) const NO_BOUND: &str = "none";

/// The greatest number of steps to compare a mutant with the system.
const MOST_STEPS: usize = 20_000_000;

/// Checks every mutant of a declaration. Rules in `without` are ignored.
///
/// # Errors
/// If the bound is unknown or too large, or if the unchanged declaration violates a rule.
pub fn run(
    declaration: &Declaration,
    bound: Option<&str>,
    without: &BTreeSet<String>,
    threads: usize,
) -> Result<Survey, CommandError> {
    run_watched(declaration, bound, without, threads, SurveyWatch { watch: &Arc::default(), progress: &|_, _| {} })
}

/// Does the same as [`run`], but reports its progress and can be interrupted.
///
/// # Errors
/// As [`run`].
pub fn run_watched(
    declaration: &Declaration,
    bound: Option<&str>,
    without: &BTreeSet<String>,
    threads: usize,
    observer: SurveyWatch<'_>,
) -> Result<Survey, CommandError> {
    if declaration.system.bounds.is_empty() && bound.is_none() {
        return run_unbounded(declaration, without, threads, observer);
    }

    let mut bounds = Bounds::derive(&declaration.system, declaration.bound(bound)?.1)?;
    if !holds(declaration, &bounds.given, threads, observer.watch)? {
        let message =
            format!("`{}` violates a rule within `{}` without any fault", declaration.path, bounds.given.name);
        return Err(CommandError { message: format!("error: {message}: see `selvedge check`"), exit: Exit::Violated });
    }
    bounds.leave_out(|within| holds(declaration, within, threads, observer.watch))?;
    // If rows are independent, most of the worlds of a bound may be those of one row, which share no cache keys.
    if declaration.system.relates_rows() {
        bounds.explore(MOST_STEPS, threads, observer.watch);
    }

    let survey = survey(declaration, Some(&bounds), without, threads, observer)?;
    Ok(Survey { bounds: bounds.all().map(|within| within.name.clone()).collect(), left_out: bounds.left_out, ..survey })
}

/// Executes every mutant in the random runs of a check without a bound.
///
/// # Errors
/// If the unchanged declaration violates a rule in them.
pub(crate) fn run_unbounded(
    declaration: &Declaration,
    without: &BTreeSet<String>,
    threads: usize,
    observer: SurveyWatch<'_>,
) -> Result<Survey, CommandError> {
    let runner = MutantRunner { declaration, without: &BTreeSet::new(), watch: observer.watch };
    if let MutantResult::Killed { rules, .. } = runner.check_in_runs(None)? {
        let message = format!("`{}` violates `{}` without any fault", declaration.path, rules.join("`, `"));
        return Err(CommandError { message: format!("error: {message}: see `selvedge check`"), exit: Exit::Violated });
    }
    survey(declaration, None, without, threads, observer)
}

fn survey(
    declaration: &Declaration,
    bounds: Option<&Bounds>,
    without: &BTreeSet<String>,
    threads: usize,
    observer: SurveyWatch<'_>,
) -> Result<Survey, CommandError> {
    let mutants = mutants_of(&declaration.system);
    let results = for_each_mutant(declaration, &mutants, threads, observer, &|declaration, mutant| {
        let runner = MutantRunner { declaration, without, watch: observer.watch };
        bounds.map_or_else(|| runner.check_without_bound(mutant), |bounds| runner.check(bounds, mutant))
    })?;
    let mut results: Vec<_> = results.into_iter().map(|result| result.unwrap_or(MutantResult::Interrupted)).collect();
    if bounds.is_none() {
        MutantRunner { declaration, without, watch: observer.watch }.check_in_shared_runs(&mutants, &mut results)?;
    }

    let cases = mutants.into_iter().zip(results);
    Ok(Survey {
        system: declaration.system.name.text.clone(),
        path: declaration.path.clone(),
        bounds: Vec::new(),
        left_out: Vec::new(),
        without: without.iter().cloned().collect(),
        cases: cases.map(|(mutant, fate)| Case { operator: mutant.operator, id: mutant.id, fate }).collect(),
    })
}

/// The result of each mutant, in order, for any number of threads; `None` after an interruption.
pub(super) fn for_each_mutant<T: Send>(
    declaration: &Declaration,
    mutants: &[Mutant],
    threads: usize,
    observer: SurveyWatch<'_>,
    check: &(impl Fn(&Declaration, &Mutant) -> Result<T, CommandError> + Sync),
) -> Result<Vec<Option<T>>, CommandError> {
    let next = AtomicUsize::new(0);
    let (path, text) = (&declaration.path, &declaration.text);
    let work = || {
        // The spans of a declaration cannot be sent to other threads, so each thread parses it again.
        let declaration = Declaration::parse(path, text, false)?;
        let mut results = Vec::new();
        while let Some((index, mutant)) = next_item(&next, mutants) {
            let mut result = None;
            if !observer.watch.is_interrupted() {
                (observer.progress)(index, mutants.len());
                let found = check(&declaration, mutant)?;
                // A search that was cut off may have missed the rule that kills the mutant.
                if !observer.watch.is_interrupted() {
                    result = Some(found);
                }
            }
            results.push((index, result));
        }
        Ok(results)
    };
    let done: Vec<Result<Vec<_>, CommandError>> = thread::scope(|scope| {
        let running: Vec<_> = (0..threads.clamp(1, mutants.len().max(1))).map(|_| scope.spawn(work)).collect();
        running.into_iter().map(|handle| handle.join().unwrap_or_else(|_| Err(panicked()))).collect()
    });
    let mut results: Vec<_> = done.into_iter().collect::<Result<Vec<_>, _>>()?.into_iter().flatten().collect();
    results.sort_by_key(|(index, _)| *index);
    Ok(results.into_iter().map(|(_, fate)| fate).collect())
}

fn panicked() -> CommandError {
    let message = "error: the checker panicked while it checked a mutant, please report it".to_owned();
    CommandError { message, exit: Exit::Internal }
}

/// Takes the next item that no other thread has taken, with its index.
fn next_item<'i, T>(next: &AtomicUsize, items: &'i [T]) -> Option<(usize, &'i T)> {
    let index = next.fetch_add(1, Ordering::Relaxed);
    items.get(index).map(|item| (index, item))
}

/// Returns true if the unchanged declaration violates no rule. Otherwise that rule would kill every mutant.
fn holds(
    declaration: &Declaration,
    within: &BoundedSystem,
    threads: usize,
    watch: &Arc<Watch>,
) -> Result<bool, CommandError> {
    let declaration = within.declaration(declaration);
    let mut options = CheckOptions { threads: Some(threads), ..options(within, EngineChoice::Exact, None, watch) };
    options.limits.fail_fast = !declaration.system.uses_time();
    let report = check_interpreted(&declaration, &options)?;
    Ok(report.verdict != Verdict::Violated)
}

fn options(within: &BoundedSystem, engine: EngineChoice, depth: Option<u32>, watch: &Arc<Watch>) -> CheckOptions {
    let watch = Arc::clone(watch);
    let limits = Limits { depth, ..Limits::default() };
    CheckOptions {
        bound: Some(within.name.clone()),
        engine,
        limits,
        threads: Some(1),
        watch,
        ..CheckOptions::default()
    }
}

/// Checks mutants on one thread.
struct MutantRunner<'a> {
    declaration: &'a Declaration,
    without: &'a BTreeSet<String>,
    watch: &'a Arc<Watch>,
}

impl MutantRunner<'_> {
    fn check(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        if self.declaration.system.uses_time() {
            return self.check_with_zones(bounds, mutant);
        }
        let (mut proofs, mut given_up) = (Vec::new(), String::new());
        for within in bounds.for_mutant(mutant.crosses_rows()) {
            let bound = within.name.clone();
            match compare(within, &MutatedSystem::new(within, mutant), MOST_STEPS, self.watch) {
                ComparisonResult::Equal(worlds) => proofs.push(Proof { bound, worlds }),
                ComparisonResult::TooMany => given_up = bound,
                ComparisonResult::Differs(depth, differences) => {
                    return match self.killed_at(within, mutant, depth, &differences) {
                        Some(killed) => Ok(killed),
                        None => self.check_rules(within, mutant, depth),
                    };
                }
            }
        }
        Ok(if proofs.is_empty() {
            MutantResult::Undecided { bound: given_up }
        } else if bounds.given.leaves_out_commands() && !self.has_equal_commands(mutant) {
            // The fault may lie in a command that was never sent.
            MutantResult::Undecided { bound: bounds.given.name.clone() }
        } else {
            MutantResult::Equivalent(proofs)
        })
    }

    /// Checks a mutant of a system with time. Pairs of worlds would need every instant, so only a rule shows a difference.
    fn check_with_zones(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        // `Exact` explores independent rows one at a time, but these faults show only between two.
        let engine = if mutant.crosses_rows() { EngineChoice::Walk } else { EngineChoice::Exact };
        let mut bound = String::new();
        for within in bounds.for_mutant(mutant.crosses_rows()) {
            bound.clone_from(&within.name);
            let declaration = within.declaration(self.declaration);
            let options = options(within, engine, None, self.watch);
            let report = check_subject(&declaration, &options, |_, _| Ok(MutatedSystem::new(within, mutant)))?;
            if let Some(result) = self.noticed(&report, &bound) {
                return Ok(result);
            }
        }
        Ok(MutantResult::Unnoticed { bound })
    }

    fn check_without_bound(&self, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        let result = self.check_in_runs(Some(mutant))?;
        let is_equivalent = matches!(result, MutantResult::Unnoticed { .. }) && self.has_equal_commands(mutant);
        Ok(if is_equivalent { MutantResult::Equivalent(Vec::new()) } else { result })
    }

    /// Returns true if a mutant changes no view, and each of its commands is proved to have the declared results.
    fn has_equal_commands(&self, mutant: &Mutant) -> bool {
        let FaultKind::Declaration(change) = &mutant.seed else { return false };
        if mutant.operator.starts_with("view-") {
            return false;
        }

        let declared = self.declaration.system.as_declared();
        let mut changed = declared.clone();
        change(&mut changed);

        let options = Options { watch: Arc::clone(self.watch), ..Options::default() };
        command_likenesses(declared, &changed, &options).iter().all(|it| *it == CommandLikeness::Equal)
    }

    /// Executes a mutant, or the unchanged system, in random runs.
    fn check_in_runs(&self, mutant: Option<&Mutant>) -> Result<MutantResult, CommandError> {
        let subject = self.without_bound(mutant);
        // The shared runs follow for the others.
        let effort = if subject.changed_commands().is_empty() { RunEffort::Longest } else { RunEffort::First };

        let options = Options { watch: Arc::clone(self.watch), ..Options::default() };
        let make = subject.for_runs();
        let report = seek_violation(self.declaration, &options, &make, &|rule| !self.without.contains(rule), effort)?;
        Ok(self.noticed(&report, NO_BOUND).unwrap_or(MutantResult::Unnoticed { bound: NO_BOUND.to_owned() }))
    }

    /// Gives many further runs to the mutants of commands that no rule has killed.
    fn check_in_shared_runs(&self, mutants: &[Mutant], results: &mut [MutantResult]) -> Result<(), CommandError> {
        let mut open: Vec<_> = mutants.iter().zip(results).collect();
        open.retain(|(_, result)| matches!(result, MutantResult::Unnoticed { .. } | MutantResult::Survived { .. }));
        if open.is_empty() {
            return Ok(());
        }

        let subjects: Vec<_> = open.iter().map(|(mutant, _)| self.without_bound(Some(mutant))).collect();
        let makers: Vec<_> = subjects.iter().map(MutatedSystem::for_runs).collect();
        let mut changed = Vec::new();
        for (subject, make) in subjects.iter().zip(&makers) {
            changed.push(ChangedCommands { system: &subject.system, commands: subject.changed_commands(), make });
        }

        let mut is_caught = |index: usize, report: &Report| {
            let Some(result) = self.noticed(report, NO_BOUND) else { return false };
            *open[index].1 = result;
            matches!(open[index].1, MutantResult::Killed { .. })
        };
        let options = Options { watch: Arc::clone(self.watch), ..Options::default() };
        seek_violations_together(
            self.declaration,
            &options,
            &changed,
            &|rule| !self.without.contains(rule),
            &mut is_caught,
        )
    }

    /// A mutant, or the unchanged system, for runs.
    fn without_bound(&self, mutant: Option<&Mutant>) -> MutatedSystem {
        let system = &self.declaration.system;
        let sound = MutatedSystem::for_commands(system.declared.as_ref().unwrap_or(system), [].into());
        mutant.into_iter().fold(sound, MutatedSystem::with_fault_of)
    }

    /// Returns the result if any rule is violated, also an ignored one.
    fn noticed(&self, report: &Report, bound: &str) -> Option<MutantResult> {
        self.violated(report, bound).or_else(|| {
            let violated = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
            let length = violated.filter_map(|rule| rule.path.as_ref().map(Vec::len)).min()?;
            Some(MutantResult::Survived { bound: bound.to_owned(), shows_after: length.try_into().unwrap_or(u32::MAX) })
        })
    }

    /// Evaluates the rules where the first difference shows, which kills nearly all mutants. No counterexample is
    /// shorter, because the mutant behaves like the system until then.
    fn killed_at(
        &self,
        within: &BoundedSystem,
        mutant: &Mutant,
        depth: u32,
        at: &DifferingPlaces,
    ) -> Option<MutantResult> {
        let mut rules =
            within.reachable.as_ref()?.violated_rules(MutatedSystem::new(within, mutant), &at.worlds, &at.steps);
        rules.retain(|rule| !self.without.contains(rule));
        let killed =
            |rules| MutantResult::Killed { rules, path_length: Some(depth as usize), bound: within.name.clone() };
        Some(rules).filter(|rules| !rules.is_empty()).map(killed)
    }

    /// Checks a mutant that differs: first up to the depth of the first difference, and then completely.
    fn check_rules(&self, within: &BoundedSystem, mutant: &Mutant, depth: u32) -> Result<MutantResult, CommandError> {
        let (bound, mut is_complete) = (within.name.clone(), false);
        let declaration = within.declaration(self.declaration);
        for (engine, depth) in [(EngineChoice::Walk, Some(depth)), (EngineChoice::Exact, None)] {
            let options = options(within, engine, depth, self.watch);
            let report = check_subject(&declaration, &options, |_, _| Ok(MutatedSystem::new(within, mutant)))?;
            if let Some(killed) = self.violated(&report, &within.name) {
                return Ok(killed);
            }
            is_complete = report.incomplete.is_none();
        }
        Ok(if is_complete {
            MutantResult::Survived { bound, shows_after: depth }
        } else {
            MutantResult::Undecided { bound }
        })
    }

    /// The rules that the shortest counterexample violates. Rules without a path count last.
    fn violated(&self, report: &Report, bound: &str) -> Option<MutantResult> {
        let rules = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
        let rules: Vec<&RuleReport> = rules.filter(|rule| !self.without.contains(&rule.name)).collect();
        let length = |rule: &RuleReport| rule.path.as_ref().map(Vec::len);
        let path_length = rules.iter().filter_map(|rule| length(rule)).min();
        let shortest = rules.iter().filter(|rule| length(rule) == path_length);
        let rules: Vec<String> = shortest.map(|rule| rule.name.clone()).collect();
        (!rules.is_empty()).then(|| MutantResult::Killed { rules, path_length, bound: bound.to_owned() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::{on_all, on_many};

    const LAMP: &str = "context small.lamp {
        entity Lamp { key number: Int; states initial Off, On; move light: Off -> On; move quench: On -> Off; }
        command Press(number: Int) on Lamp[number] {
            hung  when absent => create;
            lit   when in Off => move light;
            spent otherwise   => move quench;
        }
        bound one { Lamp: 1; }
        never two: some lamp in Lamp: lamp in On && lamp.number == 2;
    }";

    #[test]
    fn results_are_in_order_for_any_thread_schedule() {
        let alone = std::sync::OnceLock::new();
        on_many(20, move || {
            let declaration =
                Declaration::parse("lamp.life", LAMP, false).unwrap_or_else(|no| panic!("{}", no.message));
            let survey =
                |threads| run(&declaration, None, &BTreeSet::new(), threads).map_err(|refused| refused.message);
            assert_eq!(survey(3), *alone.get_or_init(|| survey(1)));
        });
    }

    /// The declarations have first rows, related rows, views, and guards whose mutants read other rows than they do.
    #[test]
    fn the_worlds_of_the_system_give_the_same_results_as_pairs_of_worlds() {
        let started = LAMP.replace("Lamp: 1;", "Lamp: 1; start { Lamp[1] in {Off, On} }");
        for text in
            [&started, include_str!("../../tests/engine/roll.life"), include_str!("../../tests/engine/door.life")]
        {
            let declaration =
                Declaration::parse("test.life", text, false).unwrap_or_else(|no| panic!("{}", no.message));
            let (system, watch) = (&declaration.system, &Arc::default());
            let runner = MutantRunner { declaration: &declaration, without: &BTreeSet::new(), watch };
            let [pairs, mut shared] = [(); 2].map(|()| {
                let Ok(mut bounds) = Bounds::derive(system, &system.bounds[0]) else { panic!("the bound is small") };
                assert!(bounds.leave_out(|within| holds(&declaration, within, 1, watch)).is_ok());
                bounds
            });
            shared.explore(MOST_STEPS, 1, watch);
            assert!(shared.all().all(|within| within.reachable.is_some()));
            for mutant in mutants_of(system) {
                let [expected, found] = [&pairs, &shared].map(|bounds| runner.check(bounds, &mutant).ok());
                assert_eq!(found, expected, "{}", mutant.id);
                if text == started && mutant.id.starts_with("move-retargeted") {
                    assert!(matches!(found, Some(MutantResult::Killed { path_length: Some(1), .. })), "{found:?}");
                }
            }
        }
    }

    /// Takes numbers on two threads until there are none; returns all of them.
    fn taken(take: &(impl Fn() -> Option<usize> + Sync)) -> Vec<usize> {
        let work = || std::iter::from_fn(take).collect::<Vec<_>>();
        let mut taken: Vec<usize> = thread::scope(|scope| {
            let running = [scope.spawn(work), scope.spawn(work)];
            running.into_iter().flat_map(|thread| thread.join().expect("no panic")).collect()
        });
        taken.sort_unstable();
        taken
    }

    #[test]
    fn each_mutant_is_claimed_once() {
        on_all(|| {
            let next = AtomicUsize::new(0);
            assert_eq!(taken(&|| next_item(&next, &[0; 3]).map(|(index, _)| index)), [0, 1, 2]);
        });
    }

    #[test]
    #[should_panic(expected = "taken twice")]
    fn a_mutant_claimed_twice_is_detected() {
        on_all(|| {
            let next = AtomicUsize::new(0);
            let split = || {
                let number = next.load(Ordering::Relaxed);
                next.store(number + 1, Ordering::Relaxed);
                Some(number).filter(|number| *number < 3)
            };
            assert_eq!(taken(&split), [0, 1, 2], "taken twice");
        });
    }
}
