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
use crate::check::{CheckOptions, EngineChoice, check_interpreted, check_subject};
use crate::diff::{CommandLikeness, command_likenesses};
use selvedge_engine::check::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::limits::Limits;
use selvedge_engine::progress::Watch;
use selvedge_engine::report::{Report, RuleReport};
use selvedge_engine::verdict::Verdict;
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
    let mut options =
        CheckOptions { threads: Some(threads), ..check_options(within, EngineChoice::Exact, None, watch) };
    options.limits.fail_fast = !declaration.system.uses_time();
    let report = check_interpreted(&declaration, &options)?;
    Ok(report.verdict != Verdict::Violated)
}

fn check_options(within: &SurveyBound, engine: EngineChoice, depth: Option<u32>, watch: &Arc<Watch>) -> CheckOptions {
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
pub(super) struct MutantRunner<'a> {
    pub(super) declaration: &'a Declaration,
    /// The names of the ignored rules. Their violation shows that a mutant differs, but does not kill it.
    pub(super) without: &'a BTreeSet<String>,
    pub(super) watch: &'a Arc<Watch>,
}

impl MutantRunner<'_> {
    /// Checks a mutant in each of its bounds. The first bound in which it differs from the system decides.
    pub(super) fn check(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        if self.declaration.system.uses_time() {
            return self.check_with_zones(bounds, mutant);
        }
        let mut proofs = Vec::new();
        let mut last_unfinished = String::new();
        for within in bounds.for_mutant(mutant.crosses_rows()) {
            let bound = within.name.clone();
            match compare(within, &MutatedSystem::new(within, mutant), MAX_STEPS, self.watch) {
                ComparisonResult::Equal(worlds) => proofs.push(Proof { bound, worlds }),
                ComparisonResult::Unfinished => last_unfinished = bound,
                ComparisonResult::Differs(depth, differences) => {
                    return match self.killed_at_first_difference(within, mutant, depth, &differences) {
                        Some(killed) => Ok(killed),
                        None => self.search_for_violation(within, mutant, depth),
                    };
                }
            }
        }
        // One finished comparison is enough, because `Equivalent` lists the bounds for which it holds.
        Ok(if proofs.is_empty() {
            MutantResult::Undecided { bound: last_unfinished }
        } else if bounds.given.leaves_out_commands() && !self.is_proved_equivalent(mutant) {
            // The fault may lie in a command that was never sent.
            MutantResult::Undecided { bound: bounds.given.name.clone() }
        } else {
            MutantResult::Equivalent(proofs)
        })
    }

    /// Checks a mutant of a system with time, whose search groups instants into *zones*. A comparison with the system
    /// would need every instant, so only a rule shows a difference.
    fn check_with_zones(&self, bounds: &Bounds, mutant: &Mutant) -> Result<MutantResult, CommandError> {
        // `Exact` explores independent rows one at a time, but these faults show only between two. `Walk` visits whole
        // worlds.
        let engine = if mutant.crosses_rows() { EngineChoice::Walk } else { EngineChoice::Exact };
        let mut bound = String::new();
        for within in bounds.for_mutant(mutant.crosses_rows()) {
            bound.clone_from(&within.name);
            let declaration = within.declaration(self.declaration);
            let options = check_options(within, engine, None, self.watch);
            let report = check_subject(&declaration, &options, |_, _| Ok(MutatedSystem::new(within, mutant)))?;
            if let Some(result) = self.killed_or_survived(&report, &bound) {
                return Ok(result);
            }
        }
        Ok(MutantResult::Unnoticed { bound })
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

        let declared = self.declaration.system.as_declared();
        let mut changed = declared.clone();
        change(&mut changed);

        let options = Options { watch: Arc::clone(self.watch), ..Options::default() };
        command_likenesses(declared, &changed, &options).iter().all(|it| *it == CommandLikeness::Equal)
    }

    /// Returns `Killed` if a rule is violated, `Survived` if only ignored rules have a counterexample, and else `None`.
    pub(super) fn killed_or_survived(&self, report: &Report, bound: &str) -> Option<MutantResult> {
        self.killed_in_report(report, bound).or_else(|| {
            let violated = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
            let length = violated.filter_map(|rule| rule.path.as_ref().map(Vec::len)).min()?;
            Some(MutantResult::Survived { bound: bound.to_owned(), shows_after: length.try_into().unwrap_or(u32::MAX) })
        })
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
        let declaration = within.declaration(self.declaration);
        let check = |engine, max_depth| {
            let options = check_options(within, engine, max_depth, self.watch);
            check_subject(&declaration, &options, |_, _| Ok(MutatedSystem::new(within, mutant)))
        };

        if let Some(killed) = self.killed_in_report(&check(EngineChoice::Walk, Some(depth))?, &bound) {
            return Ok(killed);
        }

        let report = check(EngineChoice::Exact, None)?;
        Ok(if let Some(killed) = self.killed_in_report(&report, &bound) {
            killed
        } else if report.incomplete.is_none() {
            MutantResult::Survived { bound, shows_after: depth }
        } else {
            MutantResult::Undecided { bound }
        })
    }

    /// Returns `Killed` with the rules that have the shortest counterexample. Violated rules without a path count only
    /// if no rule has one.
    fn killed_in_report(&self, report: &Report, bound: &str) -> Option<MutantResult> {
        let rules = report.rules.iter().filter(|rule| rule.verdict == Verdict::Violated);
        let rules: Vec<&RuleReport> = rules.filter(|rule| !self.without.contains(&rule.name)).collect();
        let length = |rule: &RuleReport| rule.path.as_ref().map(Vec::len);
        let path_length = rules.iter().filter_map(|rule| length(rule)).min();
        let shortest = rules.iter().filter(|rule| length(rule) == path_length);
        let rules: Vec<String> = shortest.map(|rule| rule.name.clone()).collect();
        if rules.is_empty() { None } else { Some(MutantResult::Killed { rules, path_length, bound: bound.to_owned() }) }
    }
}
