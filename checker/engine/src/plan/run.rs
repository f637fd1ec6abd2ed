//! Applies the methods of a plan, and collects their evidence.
//!
//! The order is: the *chosen* bound (the first, unless the options name one), the other bounds, and the methods that need
//! none. All share one time limit, so each method after the first takes its options from [`PlanRun::remaining`].

use super::methods::Methods;
use super::verdict::MethodReports;
use super::{CheckPlan, PlanProgress, ProofMethod};
use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Evidence, MakeSubject, ProofFile, with_evidence};
use crate::limits::Stop;
use crate::options::{EngineChoice, Options, UnboundedOptions};
use crate::report::internal::with_rules;
use crate::report::{Extent, Report};
use crate::rules::{Builtin, Kind, RuleInfo, rules_of};
use crate::verdict::{Exit, Verdict};
use selvedge_spec::interpret::{command_count, first_worlds};
use selvedge_spec::ir::{Bound, Inbox, System};
use std::time::Instant;

/// The work for a search that the user has not chosen, unless `--max-worlds` is given. A check within a small bound must
/// not turn into one within the largest.
#[derive(Clone, Copy)]
pub(super) struct BoundBudget {
    pub(super) worlds_with_time: usize,
    pub(super) worlds: usize,
    pub(super) steps: u128,
}

/// The budget of a further bound without whose coverage the check is vacuous.
const FOR_COVERAGE: BoundBudget = BoundBudget { worlds_with_time: 50_000, worlds: 1_000_000, steps: u128::MAX };

/// The budget of any other further bound.
const FOR_VIOLATIONS: BoundBudget = BoundBudget { worlds_with_time: 50_000, worlds: 200_000, steps: 10_000_000 };

/// The most worlds of a search within the bound that only adds to the runs as a test of the built-in rules.
const TESTED_WORLDS: usize = 5_000;

/// The cost of a step that is executed, in steps that come from a cache.
const UNCACHED_COST: u128 = 10;

/// Returns true if the exact engine reuses the results of steps.
pub(super) fn caches_steps(system: &System) -> bool {
    system.relates_rows() || system.uses_time()
}

impl BoundBudget {
    pub(super) fn worlds_in(self, system: &System, bound: &Bound) -> usize {
        let worlds = if system.uses_time() { self.worlds_with_time } else { self.worlds };
        let steps = if caches_steps(system) { self.steps } else { self.steps / UNCACHED_COST };
        let affordable = steps / command_count(system, bound).max(1);
        worlds.min(affordable.try_into().unwrap_or(usize::MAX))
    }
}

/// The part that the methods without a bound have in a check.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ProofRole {
    /// Their report can be that of the check, so they seek examples too.
    Standalone,
    /// They add proofs and counterexamples to the searches of the bounds, and seek no examples.
    Supplement,
}

/// A plan in progress.
pub(super) struct PlanRun<'a> {
    pub(super) plan: CheckPlan<'a>,
    pub(super) declaration: &'a Declaration,
    pub(super) options: &'a Options,
    make: MakeSubject<'a>,
    pub(super) started: Instant,
    /// False if the caller has chosen between a bound and the proofs.
    pub(super) is_whole: bool,
    pub(super) reports: MethodReports,
    /// The entries for the proof file, if the plan keeps proofs.
    entries: Vec<String>,
}

pub(super) fn check(
    plan: CheckPlan<'_>,
    declaration: &Declaration,
    options: &Options,
    make: MakeSubject<'_>,
) -> Result<Report, CommandError> {
    let is_whole = !plan.is_restricted && options.bound.is_none();
    let reports = MethodReports::default();
    let mut run =
        PlanRun { plan, declaration, options, make, started: Instant::now(), is_whole, reports, entries: Vec::new() };

    if options.unbounded.enabled || declaration.system.bounds.is_empty() {
        run.prove(options.bound.as_deref(), ProofRole::Standalone)?;
        run.seek_counterexamples_of_bounds()?;
    } else {
        run.search_chosen_bound()?;
        run.search_other_bounds()?;
        run.prove_beyond_bounds()?;
    }

    let report = run.report().expect("the first method has left a report");
    if let Some(keeper) = plan.keeper
        && report.verdict != Verdict::Violated
    {
        // A check that has left work undone does not know which of the old entries are needless.
        let is_partial = run.stop().is_some() || !plan.rules.is_empty() || run.reports.proofs.is_empty();
        run.entries.extend(proved_rules(&report).map(|name| format!("proved: {name};")));
        keeper(&ProofFile::of(declaration).map_err(CommandError::usage)?.rewritten(&run.entries, is_partial));
    }
    Ok(report)
}

impl PlanRun<'_> {
    fn search_chosen_bound(&mut self) -> Result<(), CommandError> {
        let (_, bound) = self.declaration.bound(self.options.bound.as_deref())?;
        self.announce(&format!("bound {}", bound.name));

        let report = self.search(self.declaration, self.options)?;
        self.reports.overflowing_command = self.overflowing_command(&report);
        self.reports.chosen = Some(report);
        Ok(())
    }

    /// Applies the plain check to the rules that a check with the demand for proofs has not decided for all bounds. So that
    /// demand never loses a counterexample.
    fn seek_counterexamples_of_bounds(&mut self) -> Result<(), CommandError> {
        let system = self.declaration.system.as_declared();
        let (true, Some(first), Some(report)) = (self.is_whole, system.bounds.first(), self.report()) else {
            return Ok(());
        };

        // A proof assumes the first rows of the first bound.
        let has_one_start =
            system.bounds.iter().all(|bound| first_worlds(system, bound) == first_worlds(system, first));
        let is_decided = |name: &str| {
            let extent = report.scope(name).map(|scope| scope.extent);
            extent == Some(Extent::Example) || (extent == Some(Extent::Unbounded) && has_one_start)
        };
        let claims = rules_of(system).into_iter().filter(|rule| can_have_other_counterexample(system, rule));
        let open: Vec<_> =
            claims.map(|rule| rule.name).filter(|name| self.plan.selects(name) && !is_decided(name)).collect();
        if open.is_empty() || self.stop().is_some() {
            return Ok(());
        }

        self.announce("declared bounds");
        let mut options = self.remaining(None);
        options.unbounded = UnboundedOptions { enabled: false, certificate: false, ..options.unbounded };
        let searched = &self.declaration.system;
        options.limits.worlds.get_or_insert(FOR_VIOLATIONS.worlds_in(searched, &searched.bounds[0]));
        let plan = CheckPlan { rules: &open, observer: None, keeper: None, ..self.plan };
        self.reports.plain = unless_refused(check(plan, self.declaration, &options, self.make))?;
        Ok(())
    }

    fn search_other_bounds(&mut self) -> Result<(), CommandError> {
        let system = &self.declaration.system;
        let (chosen, _) = self.declaration.bound(self.options.bound.as_deref())?;

        for (_, bound) in system.bounds.iter().enumerate().filter(|(index, _)| *index != chosen) {
            let needs_coverage = self.needs_coverage();
            let is_wanted = self.is_whole || needs_coverage;
            if !is_wanted || self.stop().is_some() {
                break;
            }
            self.announce(&format!("bound {}", bound.name));

            let budget = if needs_coverage { FOR_COVERAGE } else { FOR_VIOLATIONS };
            let mut options = self.remaining(Some(bound.name.as_str()));
            options.limits.worlds.get_or_insert(budget.worlds_in(system, bound));
            let report = unless_refused(self.search(self.declaration, &options))?;
            self.reports.others.push((bound.name.text.clone(), report));
        }
        Ok(())
    }

    /// Applies the methods that need no bound, once for each set of first rows, delays and skews that some bound assumes.
    fn prove_beyond_bounds(&mut self) -> Result<(), CommandError> {
        let system = self.declaration.system.as_declared();
        let has_overflow = self.reports.overflowing_command.is_some();
        if !self.is_whole {
            if has_overflow && self.stop().is_none() {
                unless_refused(self.prove(self.options.bound.as_deref(), ProofRole::Standalone))?;
            }
            return Ok(());
        }

        let first: Vec<_> = system.bounds.iter().map(|bound| first_worlds(system, bound)).collect();
        // For each bound, the index of the first one that has the same first worlds.
        let starts: Vec<_> = first.iter().map(|own| first.iter().take_while(|other| *other != own).count()).collect();
        self.reports.starts.clone_from(&starts);

        let mut covered = Vec::new();
        for (bound, start) in system.bounds.iter().zip(starts) {
            let assumptions = (start, &bound.delay, &bound.skew);
            if covered.contains(&assumptions) || self.stop().is_some() {
                continue;
            }

            let is_chosen = covered.is_empty();
            covered.push(assumptions);
            self.reports.begin_proof(start);
            let name = if is_chosen { None } else { Some(bound.name.as_str()) };
            let role = if is_chosen && has_overflow { ProofRole::Standalone } else { ProofRole::Supplement };
            unless_refused(self.prove(name, role))?;
        }
        Ok(())
    }

    /// Applies those methods under the assumptions of one bound.
    fn prove(&mut self, bound: Option<&str>, role: ProofRole) -> Result<(), CommandError> {
        let is_supplement = role == ProofRole::Supplement;
        let options = self.remaining(bound);
        let known = self.report();
        let index = self.reports.proofs.len();

        with_evidence(self.declaration, &options, self.make, |evidence| {
            evidence.prepare()?;
            evidence.select(&|name| self.plan.selects(name));
            if is_supplement && let Some(known) = &known {
                evidence.add_to(known);
            }

            let mut methods = Methods::new(evidence);
            for method in ProofMethod::in_order(self.is_whole) {
                if self.plan.omitted_methods.iter().any(|name| name == method.name()) || !methods.needs(method) {
                    continue;
                }
                self.announce(method.name());
                match method {
                    ProofMethod::SmallBound(rows) => self.search_small_bound(methods.evidence, rows),
                    ProofMethod::RemainingInBound if is_supplement || self.declaration.system.bounds.is_empty() => {
                        self.search_bounds_of_runs(&mut methods.runs());
                    }
                    ProofMethod::RemainingInBound => self.search_remaining(methods.evidence)?,
                    _ => methods.apply(method),
                }
                if self.plan.observer.is_some() {
                    self.reports.set_proof(index, methods.evidence.report());
                }
            }
            self.reports.set_proof(index, evidence.report());
            if self.plan.keeper.is_some() {
                self.entries.extend(evidence.entries_to_keep());
            }
            Ok(())
        })?
    }

    /// Searches the chosen bound for the rules that no other method has decided.
    fn search_remaining(&self, evidence: &mut Evidence<'_>) -> Result<(), CommandError> {
        let mut options = self.remaining(self.options.bound.as_deref());
        if evidence.needs_bound_only_as_test() {
            options.limits.worlds.get_or_insert(TESTED_WORLDS);
        }

        evidence.fall_back_on(match &self.reports.chosen {
            Some(report) => report.clone(),
            None => self.search(self.declaration, &options)?,
        });
        Ok(())
    }

    /// Searches a bound for the selected rules.
    pub(super) fn search(&self, declaration: &Declaration, options: &Options) -> Result<Report, CommandError> {
        let selected =
            with_rules(declaration, &|rule| self.plan.selects(rule.name.as_str()) || rule.end_of_runs().is_some());
        check_within_bound(&selected, options, Box::new(self.make))
    }

    /// Returns the options for a bound, with the time that is left.
    pub(super) fn remaining(&self, bound: Option<&str>) -> Options {
        let mut options = Options { bound: bound.map(str::to_owned), ..self.options.clone() };
        options.limits.time = options.limits.time.map(|time| time.saturating_sub(self.started.elapsed()));
        options
    }

    /// Returns the reason to start no further method, if there is one.
    fn stop(&self) -> Option<Stop> {
        if self.options.limits.fail_fast && self.report().is_some_and(|it| it.verdict == Verdict::Violated) {
            return Some(Stop::Violation);
        }
        self.options.limits.over(self.started, &self.options.watch)
    }

    /// Returns true if the check is vacuous so far, and a further bound could change that.
    fn needs_coverage(&self) -> bool {
        let is_vacuous = |report: &Report| report.verdict == Verdict::Vacuous && report.steps > 0;
        self.reports.chosen.as_ref().is_some_and(is_vacuous)
            && self.reports.other_reports().all(|other| other.verdict != Verdict::Violated)
            && self.report().as_ref().is_some_and(is_vacuous)
    }

    fn announce(&self, method: &str) {
        if let Some(observer) = self.plan.observer {
            observer(&PlanProgress { method, report: self.report().as_ref() });
        }
    }

    /// Names a command whose messages have found no slot, if a proof may take the place of the search. A design that sends
    /// ever new messages exceeds any capacity, and a proof needs none.
    fn overflowing_command(&self, report: &Report) -> Option<String> {
        let options = self.options;
        let is_allowed = (self.is_whole || options.unbounded.after_full_room) && options.engine == EngineChoice::Exact;
        let is_limited = options.limits.depth.is_some()
            || options.limits.worlds.is_some()
            || report.incomplete.as_ref()?.contains(Stop::Memory.reason());
        let has_liveness = report.rules.iter().any(|rule| rule.kind == Kind::Eventually);
        if report.verdict != Verdict::Incomplete || !is_allowed || is_limited || has_liveness {
            return None;
        }

        let states = &report.coverage.reached.states;
        let is_full =
            |inbox: &Inbox| [Inbox::FULL, Inbox::MERGED].iter().any(|it| states.contains(&(inbox.keys.0, *it)));
        let command = report.declaration.system.commands.iter().find(|it| it.inbox.as_ref().is_some_and(is_full))?;
        Some(command.name.text.clone())
    }
}

/// Returns `None` if a method finds the declaration too large. The report shows the gap that this leaves.
fn unless_refused<T>(result: Result<T, CommandError>) -> Result<Option<T>, CommandError> {
    match result {
        Err(error) if error.exit == Exit::Internal => Err(error),
        result => Ok(result.ok()),
    }
}

/// Returns true for a rule that a path within some bound may break although no other method has.
fn can_have_other_counterexample(system: &System, rule: &RuleInfo) -> bool {
    let is_resettable = system.entities.iter().any(|entity| entity.is_resettable);
    matches!(rule.kind, Kind::Always | Kind::Never | Kind::Eventually)
        || (is_resettable && rule.name == Builtin::RowsComeBack.name())
}

/// Lists the declared safety rules that hold for every value and any number of rows.
fn proved_rules(report: &Report) -> impl Iterator<Item = &str> {
    let safety = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never));
    let names = safety.map(|rule| rule.name.as_str());
    names.filter(|name| report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded))
}
