//! Checks every mutant of a system.
//!
//! A *mutant* is the system with a seeded fault, and a *survey* has the result for each. It uses the given bound, and
//! up to two that are derived from it, with more values or more rows. Without a bound it uses random runs.

use super::bounds::{Bounds, SurveyBound};
use super::runner::{MAX_STEPS, MutantRunner, holds};
use super::subject::MutatedSystem;
use super::threads::for_each_mutant;
use super::{Case, Mutant, MutantResult, Survey, mutants_of};
use selvedge_engine::__private::check::check_subject;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::unbounded::KnownSteps;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::report::Report;
use selvedge_report::verdict::Exit;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The observer of a survey.
#[derive(Clone, Copy)]
pub(crate) struct SurveyWatch<'a> {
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
    pub fn check(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        let within = SurveyBound::new(&declaration.system, declaration.bound(options.bound.as_deref())?.1.clone())?;
        check_subject(declaration, options, |_, _| Ok(MutatedSystem::new(&within, self)))
    }
}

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

/// Works like [`run`], but reports its progress and can be interrupted.
///
/// # Errors
/// As [`run`].
pub(crate) fn run_watched(
    declaration: &Declaration,
    bound: Option<&str>,
    without: &BTreeSet<String>,
    threads: usize,
    observer: SurveyWatch<'_>,
) -> Result<Survey, CommandError> {
    if declaration.lowered.bounds.is_empty() && bound.is_none() {
        return run_unbounded(declaration, without, threads, observer);
    }

    let mut bounds = Bounds::derive(&declaration.lowered, declaration.bound(bound)?.1)?;
    if !holds(declaration, &bounds.given, threads, observer.watch)? {
        return Err(violation_without_fault(declaration, &format!("a rule within `{}`", bounds.given.name)));
    }

    // A derived bound in which the unchanged declaration violates a rule would kill every mutant, so it is dropped.
    bounds.leave_out(|within| holds(declaration, within, threads, observer.watch))?;

    // To save time, `explore` lists the worlds of the unchanged system once, in place of a search for each mutant.
    // Of the worlds in which a command reads the same data, only one is then used to compare mutant and system.
    // Independent rows may gain little, because the worlds of a single row seldom have the same data.
    if declaration.lowered.relates_rows() {
        bounds.explore(MAX_STEPS, threads, observer.watch);
    }

    let mutants = mutants_of(&declaration.system);
    let results =
        check_each(declaration, &mutants, without, threads, observer, |runner, mutant| runner.check(&bounds, mutant))?;

    Ok(Survey {
        bounds: bounds.all().map(|within| within.name.clone()).collect(),
        left_out: bounds.left_out,
        ..survey_without_bounds(declaration, without, mutants, results)
    })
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
    let with_all_rules = MutantRunner { declaration, without: &BTreeSet::new(), watch: observer.watch };
    let no_mutant = None;
    if let MutantResult::Killed { rules, .. } = with_all_rules.check_in_runs(no_mutant)? {
        return Err(violation_without_fault(declaration, &format!("`{}`", rules.join("`, `"))));
    }

    // Each mutant is checked alone, and those that this leaves open then share further runs.
    let known = KnownSteps::of(declaration, &with_all_rules.options())?;
    let mutants = mutants_of(&declaration.system);
    let mut results = check_each(declaration, &mutants, without, threads, observer, |runner, mutant| {
        runner.check_in_own_runs(mutant, &known)
    })?;
    MutantRunner { declaration, without, watch: observer.watch }.check_in_shared_runs(&mutants, &mut results)?;

    Ok(survey_without_bounds(declaration, without, mutants, results))
}

fn violation_without_fault(declaration: &Declaration, violated: &str) -> CommandError {
    let message = format!("error: `{}` violates {violated} without any fault: see `selvedge check`", declaration.path);
    CommandError { message, exit: Exit::Violated }
}

/// Applies `check` to each mutant on some thread, and returns the results in the order of the mutants.
fn check_each(
    declaration: &Declaration,
    mutants: &[Mutant],
    without: &BTreeSet<String>,
    threads: usize,
    observer: SurveyWatch<'_>,
    check: impl Fn(&MutantRunner<'_>, &Mutant) -> Result<MutantResult, CommandError> + Sync,
) -> Result<Vec<MutantResult>, CommandError> {
    let results = for_each_mutant(declaration, mutants, threads, observer, &|declaration, mutant| {
        check(&MutantRunner { declaration, without, watch: observer.watch }, mutant)
    })?;
    Ok(results.into_iter().map(|result| result.unwrap_or(MutantResult::Interrupted)).collect())
}

fn survey_without_bounds(
    declaration: &Declaration,
    without: &BTreeSet<String>,
    mutants: Vec<Mutant>,
    results: Vec<MutantResult>,
) -> Survey {
    let cases = mutants.into_iter().zip(results);
    Survey {
        system: declaration.system.name.text.clone(),
        path: declaration.path.clone(),
        bounds: Vec::new(),
        left_out: Vec::new(),
        without: without.iter().cloned().collect(),
        cases: cases.map(|(mutant, fate)| Case { operator: mutant.operator, id: mutant.id, fate }).collect(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_tests::schedules::on_many;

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
            let system = &declaration.lowered;
            let watch = &Arc::default();
            let runner = MutantRunner { declaration: &declaration, without: &BTreeSet::new(), watch };
            let [pairs, mut shared] = [(); 2].map(|()| {
                let Ok(mut bounds) = Bounds::derive(system, &system.bounds[0]) else { panic!("the bound is small") };
                assert!(bounds.leave_out(|within| holds(&declaration, within, 1, watch)).is_ok());
                bounds
            });
            shared.explore(MAX_STEPS, 1, watch);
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
}
