//! The faults that the declared rules find by themselves.
//!
//! A survey compares each mutant with the unchanged declaration, which kills whatever differs. A mistake in the
//! declaration has nothing to be compared with, so here the changed declaration is checked alone.
//!
//! If a mutant lets a refunded order be shipped, the comparison always kills it. Here it is *found* only if a declared
//! rule forbids that, and *missed* otherwise.

use super::threads::for_each_mutant;
use super::{FaultKind, Mutant, MutantResult, Survey, SurveyWatch, mutants_of};
use selvedge_engine::__private::check::RefutationPlan;
use selvedge_engine::Options;
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_report::declaration::with_system;
use selvedge_spec::ir::{LoweredSystem, System};
use serde::Serialize;

/// The killed mutants that change the declaration, by whether a declared rule objects to them.
#[derive(Debug, Serialize)]
pub(crate) struct OwnRules {
    /// The scope of the check of each, in words.
    pub(super) scope: String,
    pub(super) found: Vec<String>,
    pub(super) missed: Vec<String>,
}

/// The check of one changed declaration.
struct DesignCheck {
    plan: RefutationPlan,
    /// The rules whose violation counts: those that `plan` can refute, except the ones that the survey ignores
    /// (`without`) or that the unchanged declaration breaks.
    rules: Vec<String>,
}

impl OwnRules {
    /// Checks the killed mutants of a survey. Returns `None` after an interruption.
    pub(crate) fn of(
        declaration: &Declaration,
        survey: &Survey,
        options: Options,
        threads: usize,
        observer: SurveyWatch<'_>,
    ) -> Result<Option<Self>, CommandError> {
        let mutants = killed_changes(declaration, survey);
        let check = DesignCheck::new(declaration, survey, options)?;
        let results =
            for_each_mutant(declaration, &mutants, threads, observer, &|parsed, mutant| check.finds(parsed, mutant))?;

        let mut tally = Self { scope: check.scope(declaration), found: Vec::new(), missed: Vec::new() };
        for (mutant, is_found) in mutants.into_iter().zip(results) {
            match is_found {
                Some(true) => tally.found.push(mutant.id),
                Some(false) => tally.missed.push(mutant.id),
                // An interruption has left this mutant unchecked.
                None => return Ok(None),
            }
        }
        Ok(if observer.watch.is_interrupted() { None } else { Some(tally) })
    }
}

/// The killed mutants that change the declaration. A survey has a case for each of [`mutants_of`], in that order.
fn killed_changes(declaration: &Declaration, survey: &Survey) -> Vec<Mutant> {
    let mut mutants = Vec::new();
    for (mutant, case) in mutants_of(&declaration.system).into_iter().zip(&survey.cases) {
        // The other mutants have their fault in the interpreter.
        let changes_declaration = matches!(mutant.seed, FaultKind::Declaration(_));
        if changes_declaration && matches!(case.fate, MutantResult::Killed { .. }) {
            mutants.push(mutant);
        }
    }
    mutants
}

impl DesignCheck {
    fn new(declaration: &Declaration, survey: &Survey, options: Options) -> Result<Self, CommandError> {
        let plan = RefutationPlan::new(declaration, Options { threads: Some(1), ..options })?;
        let refutable = declaration.lowered.rules.iter().filter(|rule| plan.can_refute(rule));
        let mut rules: Vec<String> = refutable.map(|rule| rule.name.text.clone()).collect();
        rules.retain(|name| !survey.without.contains(name));

        // The unchanged declaration may break a rule beyond the bound of the survey. Such a rule would seem to find
        // every fault, so it is dropped. `refuted` stops at the first method that breaks any rule, hence the loop.
        loop {
            let broken = plan.refuted(declaration, &rules)?;
            if broken.is_empty() {
                return Ok(Self { plan, rules });
            }
            rules.retain(|rule| !broken.contains(rule));
        }
    }

    fn scope(&self, declaration: &Declaration) -> String {
        let method = self.plan.scope();
        let unused = declaration.lowered.rules.iter().filter(|rule| !self.rules.contains(&rule.name.text));
        let unused: Vec<_> = unused.map(|rule| rule.name.as_str()).collect();
        if unused.is_empty() { method } else { format!("{method}, without `{}`", unused.join("`, `")) }
    }

    /// Returns true if the declaration, with the change of a mutant, breaks one of the rules.
    fn finds(&self, declaration: &Declaration, mutant: &Mutant) -> Result<bool, CommandError> {
        let mut changed = System::clone(&declaration.system);
        if let FaultKind::Declaration(change) = &mutant.seed {
            change(&mut changed);
        }

        let broken =
            self.plan.refuted(&with_system(declaration, LoweredSystem::without_messages(changed)), &self.rules)?;
        Ok(!broken.is_empty())
    }
}
