//! The faults that the declared rules find by themselves.
//!
//! A survey compares each mutant with the unchanged declaration, which kills whatever differs. A mistake in the
//! declaration has nothing to be compared with, so here the changed declaration is checked alone.

use super::run::for_each_mutant;
use super::{FaultKind, Mutant, MutantResult, Survey, SurveyWatch, mutants_of};
use selvedge_engine::check::{EngineChoice, Options, check_interpreted};
use selvedge_engine::declaration::{CommandError, Declaration};
use selvedge_engine::report::internal::with_system;
use selvedge_engine::support::numbers::grouped;
use selvedge_engine::unbounded::internal::{FEW_RUNS, RunEffort, interpreter, seek_violation};
use selvedge_engine::verdict::Verdict;
use selvedge_spec::interpret::command_count;
use selvedge_spec::ir::{Rule, RuleBody, RuleKind};
use serde::Serialize;
use std::sync::Arc;

/// The steps after which the search of one changed declaration ends.
const MAX_STEPS: u128 = 20_000;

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
    options: Options,
    /// False if random runs take the place of a search within the bound.
    is_search: bool,
    /// The rules whose violation counts.
    rules: Vec<String>,
}

impl OwnRules {
    /// Checks the killed mutants of a survey. Returns `None` after an interruption.
    pub(crate) fn of(
        declaration: &Declaration,
        survey: &Survey,
        threads: usize,
        observer: SurveyWatch<'_>,
    ) -> Result<Option<Self>, CommandError> {
        let mut mutants = Vec::new();
        for (mutant, case) in mutants_of(&declaration.system).into_iter().zip(&survey.cases) {
            if matches!((&mutant.seed, &case.fate), (FaultKind::Declaration(_), MutantResult::Killed { .. })) {
                mutants.push(mutant);
            }
        }

        let check = DesignCheck::new(declaration, survey, observer)?;
        let results =
            for_each_mutant(declaration, &mutants, threads, observer, &|own, mutant| check.finds(own, mutant))?;

        let mut own = Self { scope: check.scope(declaration), found: Vec::new(), missed: Vec::new() };
        for (mutant, is_found) in mutants.into_iter().zip(results) {
            match is_found {
                Some(true) => own.found.push(mutant.id),
                Some(false) => own.missed.push(mutant.id),
                None => return Ok(None),
            }
        }
        Ok(if observer.watch.is_interrupted() { None } else { Some(own) })
    }
}

impl DesignCheck {
    fn new(declaration: &Declaration, survey: &Survey, observer: SurveyWatch<'_>) -> Result<Self, CommandError> {
        let system = &declaration.system;
        let mut options = Options {
            bound: survey.bounds.first().cloned(),
            engine: EngineChoice::Walk,
            threads: Some(1),
            watch: Arc::clone(observer.watch),
            ..Options::default()
        };

        // Zones and the rows of messages rest on the analysis of the unchanged declaration.
        let is_search = options.bound.is_some() && !system.uses_time() && system.command_with_sender().is_none();
        if is_search {
            let commands = command_count(system, declaration.bound(options.bound.as_deref())?.1);
            options.limits.worlds = usize::try_from(MAX_STEPS.div_ceil(commands.max(1))).ok();
        }

        let rules = system.rules.iter().filter(|rule| is_search || suits_runs(rule)).map(|rule| rule.name.text.clone());
        let mut check =
            Self { options, is_search, rules: rules.filter(|name| !survey.without.contains(name)).collect() };

        // A rule that fails beyond the chosen bound would find every fault.
        while let broken @ [_, ..] = &check.violated(declaration)?[..] {
            check.rules.retain(|rule| !broken.contains(rule));
        }
        Ok(check)
    }

    fn scope(&self, declaration: &Declaration) -> String {
        let method = match &self.options.bound {
            Some(bound) if self.is_search => format!("in up to {} steps within `{bound}`", grouped(MAX_STEPS)),
            _ => format!("in {FEW_RUNS} random runs"),
        };

        let unused = declaration.system.rules.iter().filter(|rule| !self.rules.contains(&rule.name.text));
        let unused: Vec<_> = unused.map(|rule| rule.name.as_str()).collect();
        if unused.is_empty() { method } else { format!("{method}, without `{}`", unused.join("`, `")) }
    }

    fn finds(&self, declaration: &Declaration, mutant: &Mutant) -> Result<bool, CommandError> {
        let mut changed = declaration.system.as_declared().clone();
        if let FaultKind::Declaration(change) = &mutant.seed {
            change(&mut changed);
        }
        Ok(!self.violated(&with_system(declaration, changed))?.is_empty())
    }

    fn violated(&self, declaration: &Declaration) -> Result<Vec<String>, CommandError> {
        if self.rules.is_empty() {
            return Ok(Vec::new());
        }

        let counts = |name: &str| self.rules.iter().any(|rule| rule == name);
        let report = if self.is_search {
            check_interpreted(declaration, &self.options)?
        } else {
            seek_violation(declaration, &self.options, &interpreter, &counts, RunEffort::Few)?
        };
        let violated = report.rules.into_iter().filter(|rule| rule.verdict == Verdict::Violated && counts(&rule.name));
        Ok(violated.map(|rule| rule.name).collect())
    }
}

/// Returns true if a run can refute a rule. Runs are finite, keep no bound, and have no commands in flight.
fn suits_runs(rule: &Rule) -> bool {
    let reads_basis = matches!(&rule.body, RuleBody::Step(body) if body.reads_basis());
    matches!(rule.kind, RuleKind::Always | RuleKind::Never) && rule.within.is_empty() && !reads_basis
}
