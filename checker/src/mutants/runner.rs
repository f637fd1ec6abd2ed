//! Finds the rule that kills a mutant, or shows that the mutant is equivalent to the system.
//!
//! A *mutant* is the system with a seeded fault, and a rule that it violates *kills* it. This file checks mutants
//! within bounds, and `random_runs` checks those of a system that has none. A mutant that no rule kills gets one of
//! these results:
//!
//! | result | meaning |
//! |---|---|
//! | `Equivalent` | a comparison with the system has ended without a difference |
//! | `Survived` | it differs from the system, so a rule is missing |
//! | `Undecided` | a comparison or a search has reached its limit, or the bound leaves out a command |
//! | `Unnoticed` | the system has time, so the two were not compared, and only the rules were checked |

use super::bounds::{Bounds, SurveyBound};
use super::compare::{ComparisonResult, DifferingPlaces, compare};
use super::subject::MutatedSystem;
use super::{FaultKind, Mutant, MutantResult, Proof};
use crate::diff::{CommandLikeness, command_likenesses};
use selvedge_engine::__private::check::{EngineChoice, check_subject};
use selvedge_engine::__private::limits::Limits;
use selvedge_engine::__private::progress::Watch;
use selvedge_engine::__private::unbounded::Violation;
use selvedge_engine::CheckPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::report::Report;
use selvedge_report::verdict::Verdict;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The maximum number of steps in the comparison of a mutant with the system.
pub(super) const MAX_STEPS: usize = 20_000_000;

/// Returns true if the unchanged declaration violates no rule. Otherwise that rule would kill every mutant.
pub(super) fn holds(
    declaration: &Declaration,
    within: &SurveyBound,
    threads: usize,
    watch: &Arc<Watch>,
) -> Result<bool, CommandError> {
    let declaration = within.declaration(declaration);
    let mut options = Options { threads: Some(threads), ..check_options(within, watch) };
    // One violation is enough. But with time, `fail_fast` would repeat the search at several depths.
    options.limits.fail_fast = !declaration.lowered.uses_time();
    let report = CheckPlan::new().check_interpreted(&declaration, &options)?;
    Ok(report.verdict != Verdict::Violated)
}

/// The options for the exact search of a whole bound on one thread.
fn check_options(within: &SurveyBound, watch: &Arc<Watch>) -> Options {
    Options {
        bound: Some(within.name.clone()),
        engine: EngineChoice::Exact,
        limits: Limits::default(),
        threads: Some(1),
        watch: Arc::clone(watch),
        ..Options::default()
    }
}

/// Checks mutants on one thread.
pub(super) struct MutantRunner<'a> {
    pub(super) declaration: &'a Declaration,
    /// The names of the ignored rules. Their violation shows that a mutant differs, but does not kill it.
    pub(super) without: &'a BTreeSet<String>,
    pub(super) watch: &'a Arc<Watch>,
}

impl MutantRunner<'_> {
    /// The options for the methods that need no bound.
    pub(super) fn options(&self) -> Options {
        Options { watch: Arc::clone(self.watch), ..Options::default() }
    }

    /// Checks a mutant in each of its bounds. The first bound in which it differs from the system decides.
    pub(super) fn check(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        if self.declaration.lowered.uses_time() {
            return self.check_with_zones(bounds, mutant);
        }

        let within_each = bounds.for_mutant(mutant);
        let mut proofs = Vec::new();
        for within in &within_each {
            match compare(within, &MutatedSystem::new(within, mutant), MAX_STEPS, self.watch) {
                // Each pair is a world of the system, and the world of the mutant after the same commands.
                ComparisonResult::Equal { pairs } => proofs.push(Proof { bound: within.name.clone(), worlds: pairs }),
                ComparisonResult::Unfinished => {}
                ComparisonResult::Differs { depth, places } => {
                    return match self.killed_at_first_difference(within, mutant, depth, &places) {
                        Some(killed) => Ok(killed),
                        None => self.search_for_violation(within, mutant, depth),
                    };
                }
            }
        }

        // One finished comparison is enough, because `Equivalent` lists the bounds for which it holds.
        if proofs.is_empty() {
            return Ok(MutantResult::Undecided { bound: last_name(&within_each) });
        }
        // The fault may lie in a command that the user's bound leaves out, and that was therefore never sent.
        if bounds.given.leaves_out_commands() && !self.is_proved_equivalent(mutant) {
            return Ok(MutantResult::Undecided { bound: bounds.given.name.clone() });
        }
        Ok(MutantResult::Equivalent(proofs))
    }

    /// Checks a mutant of a system with time, whose search groups instants into *zones*. A comparison with the system
    /// would need every instant, so only a rule shows a difference.
    fn check_with_zones(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        // `Exact` explores independent rows one at a time, but these faults show only between two. `Walk` visits whole
        // worlds.
        let engine = if mutant.crosses_rows() { EngineChoice::Walk } else { EngineChoice::Exact };

        let within_each = bounds.for_mutant(mutant);
        for within in &within_each {
            let options = Options { engine, ..check_options(within, self.watch) };
            if let Some(result) =
                self.killed_or_survived(&violations(&self.search(within, mutant, &options)?), &within.name)
            {
                return Ok(result);
            }
        }
        Ok(MutantResult::Unnoticed { bound: last_name(&within_each) })
    }

    /// Checks the rules of the declaration on a mutant.
    fn search(&self, within: &SurveyBound, mutant: &Mutant, options: &Options) -> Result<Report, CommandError> {
        check_subject(&within.declaration(self.declaration), options, |_, _| Ok(MutatedSystem::new(within, mutant)))
    }

    /// Returns true if a mutant is proved equivalent without a bound: it changes no view, and each of its commands has
    /// the declared results. A wrong `false` is harmless, because it only leaves the question open.
    ///
    /// That suffices, because rules see only rows, replies and views. Equal commands give equal rows and replies, and
    /// only the operators named `view-*` change a view. A fault of the interpreter is in no declaration, and so gets no
    /// proof.
    pub(super) fn is_proved_equivalent(&self, mutant: &Mutant) -> bool {
        let FaultKind::Declaration(change) = &mutant.seed else { return false };
        if mutant.operator.starts_with("view-") {
            return false;
        }

        let declared = &*self.declaration.system;
        let mut changed = declared.clone();
        change(&mut changed);

        command_likenesses(declared, &changed, &self.options()).iter().all(|it| *it == CommandLikeness::Equal)
    }

    /// Returns `Killed` if a rule is violated, `Survived` if only ignored rules have a counterexample, and else `None`.
    pub(super) fn killed_or_survived(&self, violations: &[Violation], bound: &str) -> Option<MutantResult> {
        if let Some(killed) = self.killed(violations, bound) {
            return Some(killed);
        }

        let shortest = violations.iter().filter_map(|violation| violation.steps).min()?;
        Some(MutantResult::Survived { bound: bound.to_owned(), shows_after: shortest.try_into().unwrap_or(u32::MAX) })
    }

    /// Evaluates the rules where the first difference shows, which kills nearly all mutants. No counterexample is
    /// shorter, because the mutant behaves like the system until then.
    ///
    /// Returns `None` if no rule is violated there. That is also the result if the worlds of the bound were not
    /// explored in advance, because a comparison then does not say where the difference shows.
    fn killed_at_first_difference(
        &self,
        within: &SurveyBound,
        mutant: &Mutant,
        depth: u32,
        at: &DifferingPlaces,
    ) -> Option<MutantResult> {
        let Some(reachable) = &within.reachable else { return None };
        let mut rules = reachable.violated_rules(MutatedSystem::new(within, mutant), &at.worlds, &at.steps);
        rules.retain(|rule| !self.without.contains(rule));
        if rules.is_empty() {
            return None;
        }
        Some(MutantResult::Killed { rules, path_length: Some(depth as usize), bound: within.name.clone() })
    }

    /// Seeks a violated rule for a mutant that first differs at `depth`: up to that depth, and then in the whole bound.
    fn search_for_violation(
        &self,
        within: &SurveyBound,
        mutant: &Mutant,
        depth: u32,
    ) -> Result<MutantResult, CommandError> {
        let bound = within.name.clone();
        let whole_bound = check_options(within, self.watch);
        let limits = Limits { depth: Some(depth), ..Limits::default() };
        let up_to_depth = Options { engine: EngineChoice::Walk, limits, ..whole_bound.clone() };

        if let Some(killed) = self.killed(&violations(&self.search(within, mutant, &up_to_depth)?), &bound) {
            return Ok(killed);
        }

        let report = self.search(within, mutant, &whole_bound)?;
        Ok(if let Some(killed) = self.killed(&violations(&report), &bound) {
            killed
        } else if report.incomplete.is_none() {
            MutantResult::Survived { bound, shows_after: depth }
        } else {
            MutantResult::Undecided { bound }
        })
    }

    /// Returns `Killed` with the rules that have the shortest counterexample. Violated rules without a path count only
    /// if no rule has one.
    pub(super) fn killed(&self, violations: &[Violation], bound: &str) -> Option<MutantResult> {
        let killers = || violations.iter().filter(|violation| !self.without.contains(&violation.rule));
        let path_length = killers().filter_map(|violation| violation.steps).min();

        let shortest = killers().filter(|violation| violation.steps == path_length);
        let rules: Vec<String> = shortest.map(|violation| violation.rule.clone()).collect();
        if rules.is_empty() { None } else { Some(MutantResult::Killed { rules, path_length, bound: bound.to_owned() }) }
    }
}

fn violations(report: &Report) -> Vec<Violation> {
    let violated = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
    violated.map(|rule| Violation { rule: rule.name.clone(), steps: rule.path.as_deref().map(<[_]>::len) }).collect()
}

fn last_name(bounds: &[&SurveyBound]) -> String {
    bounds.last().expect("each mutant has a bound").name.clone()
}
