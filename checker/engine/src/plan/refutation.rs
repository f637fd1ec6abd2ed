//! Seeks violations in *mutants*: copies of a declaration with one change each, such as a weakened guard.
//!
//! There are hundreds of them, so each gets only a few cheap methods with small budgets. A violation that is found is
//! real, but finding none proves nothing: proofs rest on the static analysis, which a mutant has not passed.

use crate::bounded::{ledger_of, search_bound};
use crate::cutoff::search_mutant;
use crate::declaration::{CommandError, Declaration};
use crate::derived_bounds::{MAX_SMALL_ROWS, small_bound};
use crate::evidence::{Evidence, Purpose, interpreter, with_evidence};
use crate::ledger::Judge;
use crate::options::{EngineChoice, Options};
use crate::runs::with_runs;
use crate::support::numbers::{grouped, plural};
use crate::verdict::Verdict;
use selvedge_report::declaration::with_system;
use selvedge_spec::interpret::command_count;
use selvedge_spec::ir::{Bound, LoweredSystem, Rule, RuleBody, RuleKind};

/// The steps within the first or the chosen bound.
const CHOSEN_STEPS: u128 = 20_000;

/// The steps that all other bounds share, declared or derived.
const FURTHER_STEPS: u128 = 10_000;

/// The maximum number of arrangements of a declaration whose mutants get such a search.
const MAX_ARRANGEMENTS: usize = 500;

/// The maximum number of steps of that search.
const MAX_ARRANGEMENT_STEPS: u128 = 50_000;

/// A mutant may have this many times the arrangements of its declaration.
const ARRANGEMENT_GROWTH: usize = 4;

/// The number of random runs.
const RUNS: usize = 20;

/// The work of the guided search.
const GUIDED_WORK: usize = 2_000;

/// A search for violations in changed copies of one declaration. As in a check, the options can restrict it to one
/// bound, or to the methods without any.
#[derive(Debug)]
pub struct RefutationPlan {
    options: Options,
    /// The bound that the options name, or else the first; `None` if no declared bound is searched.
    chosen: Option<Bound>,
    /// The other declared bounds.
    others: Vec<Bound>,
    /// Small bounds that the checker derives itself. All mutants share them, because deriving a bound analyses the
    /// declaration again.
    derived: Vec<Bound>,
    has_runs: bool,
    /// The maximum number of arrangements of a mutant; `None` unless a short search of them proves the declaration.
    arrangements: Option<usize>,
}

/// The result of a search of arrangements.
struct Arranged {
    broken: Vec<String>,
    /// True if each rule has a counterexample, or has none in any arrangement.
    is_decided: bool,
    count: usize,
    steps: u128,
}

impl RefutationPlan {
    /// Selects the methods for a declaration. With time, with messages or with `--unbounded`, there are only random
    /// runs, and a bound in the options is ignored.
    ///
    /// # Errors
    /// If a bound that is not ignored is unknown, or the declaration is too large.
    pub fn new(declaration: &Declaration, options: Options) -> Result<Self, CommandError> {
        let system = &declaration.lowered;
        let mut plan =
            Self { options, chosen: None, others: Vec::new(), derived: Vec::new(), has_runs: true, arrangements: None };

        // Zones and the rows of messages rest on the static analysis too.
        if plan.options.unbounded.enabled || system.uses_time() || system.command_with_sender().is_some() {
            return Ok(plan);
        }
        if let Some(name) = &plan.options.bound {
            let (_, bound) = declaration.bound(Some(name))?;
            plan.chosen = Some(bound.clone());
            plan.has_runs = false;
            return Ok(plan);
        }

        plan.chosen = system.bounds.first().cloned();
        plan.others.extend(system.bounds.iter().skip(1).cloned());
        with_evidence(declaration, &plan.options, &interpreter, Purpose::Inspection, |evidence| {
            let bounds = (1..=MAX_SMALL_ROWS).filter_map(|rows| small_bound(evidence, rows));
            plan.derived.extend(bounds.map(|derived| derived.bound().clone()));
        })?;

        let rules: Vec<_> =
            system.rules.iter().filter(|rule| needs_no_bound(rule)).map(|rule| rule.name.text.clone()).collect();
        let arranged = plan.arrange(declaration, &rules, MAX_ARRANGEMENTS)?;
        if !rules.is_empty() && arranged.is_decided && arranged.steps <= MAX_ARRANGEMENT_STEPS {
            plan.arrangements = Some(ARRANGEMENT_GROWTH * arranged.count);
        }

        // A search executes every command at least once.
        for bounds in [&mut plan.others, &mut plan.derived] {
            bounds.retain(|bound| command_count(system, bound) <= FURTHER_STEPS);
        }
        Ok(plan)
    }

    /// Returns true if one of the methods can find a violation of the rule.
    #[must_use]
    pub fn can_refute(&self, rule: &Rule) -> bool {
        self.chosen.is_some() || needs_no_bound(rule)
    }

    /// Describes the methods with their budgets.
    #[must_use]
    pub fn scope(&self) -> String {
        let mut parts = Vec::new();
        if let Some(bound) = &self.chosen {
            parts.push(format!("up to {} steps within `{}`", grouped(CHOSEN_STEPS), bound.name));
        }
        if let Some(count) = self.arrangements {
            parts.push(format!("up to {}", plural(count, "arrangement")));
        }
        if self.has_runs {
            parts.push(plural(RUNS, "random run"));
        }
        if self.further_bounds() > 0 {
            let bounds =
                plural(self.further_bounds(), if self.others.is_empty() { "derived bound" } else { "other bound" });
            parts.push(format!("up to {} steps within {bounds}", grouped(FURTHER_STEPS)));
        }
        format!("in {}", parts.join(", "))
    }

    /// Applies the methods in turn until one refutes some of the named rules, and returns these.
    ///
    /// # Errors
    /// If a bound or the declaration is too large.
    pub fn refuted(&self, declaration: &Declaration, rules: &[String]) -> Result<Vec<String>, CommandError> {
        // The chosen bound judges all named rules. Arrangements, runs and derived bounds judge those that need no bound.
        let mut bound_free_rules = those_of(rules, declaration, needs_no_bound);
        // The other declared bounds judge no rule that asks for an example: one that they lack may lie in another.
        let universal_rules = those_of(rules, declaration, is_universal);
        let share = FURTHER_STEPS / self.further_bounds().max(1) as u128;

        let mut found = Vec::new();
        if let Some(count) = self.arrangements {
            let arranged = self.arrange(declaration, &bound_free_rules, count)?;
            found = arranged.broken;
            if arranged.is_decided {
                bound_free_rules.clear();
            }
        }
        if let Some(bound) = &self.chosen
            && found.is_empty()
        {
            found = self.refute_within(declaration, bound, CHOSEN_STEPS, rules)?;
        }
        for bound in &self.others {
            if found.is_empty() {
                found = self.refute_within(declaration, bound, share, &universal_rules)?;
            }
        }
        if found.is_empty() && self.has_runs && !bound_free_rules.is_empty() {
            found = self.refute_by_runs(declaration, &bound_free_rules)?;
        }
        if found.is_empty() && !bound_free_rules.is_empty() {
            found = self.refute_within_derived(declaration, share, &bound_free_rules)?;
        }
        Ok(found)
    }

    /// Searches up to `count` arrangements, until the first violation.
    fn arrange(&self, declaration: &Declaration, rules: &[String], count: usize) -> Result<Arranged, CommandError> {
        let mut options = self.options.clone();
        options.limits.worlds = Some(count);
        options.limits.fail_fast = true;

        let is_sought = |name: &str| rules.iter().any(|rule| rule == name);
        let purpose = Purpose::Violation { selected: &is_sought, sought: &is_sought };
        with_evidence(declaration, &options, &interpreter, purpose, |evidence| {
            search_mutant(evidence);
            let attempt = evidence.ledger.attempt();
            Arranged {
                broken: broken_among(evidence, rules),
                is_decided: !evidence.open().has_safety(),
                count: usize::try_from(attempt.worlds).unwrap_or(count),
                steps: attempt.steps,
            }
        })
    }

    fn refute_within_derived(
        &self,
        declaration: &Declaration,
        steps: u128,
        rules: &[String],
    ) -> Result<Vec<String>, CommandError> {
        for bound in &self.derived {
            let mut system = LoweredSystem::clone(&declaration.lowered);
            system.bounds.push(bound.clone());
            let found = self.refute_within(&with_system(declaration, system), bound, steps, rules)?;
            if !found.is_empty() {
                return Ok(found);
            }
        }
        Ok(Vec::new())
    }

    fn further_bounds(&self) -> usize {
        self.others.len() + self.derived.len()
    }

    /// Searches a bound for about this many steps, and returns those of the `rules` that are violated.
    fn refute_within(
        &self,
        declaration: &Declaration,
        bound: &Bound,
        steps: u128,
        rules: &[String],
    ) -> Result<Vec<String>, CommandError> {
        if rules.is_empty() {
            return Ok(Vec::new());
        }

        let mut options =
            Options { bound: Some(bound.name.text.clone()), engine: EngineChoice::Walk, ..self.options.clone() };
        let steps_per_world = command_count(&declaration.lowered, bound).max(1);
        options.limits.worlds = usize::try_from(steps.div_ceil(steps_per_world)).ok();
        let result = search_bound(declaration, &options, Box::new(interpreter))?;
        let (ledger, demand) = ledger_of(declaration, &options, result);
        let judge = Judge::new(&ledger, &demand);
        let asked = ledger.entries().iter().filter(|entry| rules.contains(&entry.rule.name));
        let violated = asked.filter(|entry| judge.verdict(entry).is_some_and(|it| it.verdict == Verdict::Violated));
        Ok(violated.map(|entry| entry.rule.name.clone()).collect())
    }

    fn refute_by_runs(&self, declaration: &Declaration, rules: &[String]) -> Result<Vec<String>, CommandError> {
        let is_sought = |name: &str| rules.iter().any(|rule| rule == name);
        let purpose = Purpose::Violation { selected: &is_sought, sought: &is_sought };
        with_runs(declaration, &self.options, &interpreter, purpose, |mut runs| {
            runs.run_up_to(RUNS);
            runs.search_guided_within(GUIDED_WORK);
            broken_among(runs.evidence, rules)
        })
    }
}

/// Returns the names of those among the named `rules` that pass a test, in declared order.
fn those_of(rules: &[String], declaration: &Declaration, is_kept: fn(&Rule) -> bool) -> Vec<String> {
    let kept = declaration.lowered.rules.iter().filter(|rule| rules.contains(&rule.name.text) && is_kept(rule));
    kept.map(|rule| rule.name.text.clone()).collect()
}

/// Returns true for a rule that claims something of all runs.
fn is_universal(rule: &Rule) -> bool {
    matches!(rule.kind, RuleKind::Always | RuleKind::Never | RuleKind::Eventually)
}

fn broken_among(evidence: &Evidence<'_>, rules: &[String]) -> Vec<String> {
    evidence.violations().into_iter().map(|violation| violation.rule).filter(|name| rules.contains(name)).collect()
}

/// Returns true if a random run can refute a rule. A run is finite, so it refutes only `always` and `never`. It keeps
/// to no bound, which rules out `within`. It has no commands in flight, so a rule must not read `basis`: the row as it
/// was when such a command was issued.
fn needs_no_bound(rule: &Rule) -> bool {
    let reads_basis = matches!(&rule.body, RuleBody::Step(body) if body.reads_basis());
    matches!(rule.kind, RuleKind::Always | RuleKind::Never) && rule.within.is_empty() && !reads_basis
}
