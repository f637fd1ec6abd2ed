//! Applies the methods of a plan, and collects their evidence.
//!
//! The order is: the *chosen* bound (the first, unless the options name one), a short search of the other bounds, the methods
//! that need none, and a long search of the other bounds.
//! With `--unbounded`, or if no bound is declared, the methods that need none go first. One pass of them is an *attempt*.
//!
//! All share one time limit, so each method after the first takes its options from [`PlanRun::remaining`].

use super::budget::{FOR_COVERAGE, FOR_VIOLATIONS, SHORT};
use super::coverage::lacks_coverage;
use super::methods::Methods;
use super::next_step::add_next_step;
use super::sources::{MethodReports, ProofAttempt, Start};
use super::{CheckPlan, PlanProgress, ProofMethod};
use crate::bounded::check_within_bound;
use crate::declaration::{CommandError, Declaration};
use crate::evidence::{Evidence, MakeSubject, ProofFile, is_about_coverage, with_evidence};
use crate::limits::Stop;
use crate::options::{EngineChoice, Options, UnboundedOptions};
use crate::report::internal::{has_final_violation, with_rules};
use crate::report::{Extent, Report};
use crate::rules::{Builtin, Kind, RuleInfo, rules_of};
use crate::support::Instant;
use crate::verdict::{Exit, Verdict};
use selvedge_spec::interpret::first_worlds;
use selvedge_spec::ir::{Inbox, System};

/// The maximum number of worlds in the chosen bound, if its search would only test the built-in rules further.
const TESTED_WORLDS: usize = 5_000;

/// The turn of a further bound. The short search comes before the other methods, since most bounds are small.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Effort {
    Short,
    Long,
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
        run.attempt(options.bound.as_deref(), None, ProofRole::Standalone)?;
        run.add_plain_check()?;
    } else {
        run.search_chosen_bound()?;
        // A time limit must not be used up by work that the user has not asked for.
        let effort = if is_whole && options.limits.time.is_none() { Effort::Short } else { Effort::Long };
        run.search_other_bounds(effort)?;
        run.attempt_beyond_bounds()?;
        if effort == Effort::Short {
            run.search_other_bounds(Effort::Long)?;
        }
    }

    let mut report = run.report().expect("the first method has left a report");
    add_next_step(&mut report, options, run.reports.can_advise_empty_bound);
    if let Some(keeper) = plan.keeper
        && report.verdict != Verdict::Violated
    {
        // A check that has left work undone does not know which of the old entries are needless.
        let is_partial = run.stop().is_some() || !plan.rules.is_empty() || run.reports.attempts.is_empty();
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

    /// After a check with `--unbounded`, checks again without that option, for the rules about which the declared bounds
    /// may say more. So the option loses no counterexample and no coverage.
    fn add_plain_check(&mut self) -> Result<(), CommandError> {
        let system = self.declaration.system.as_declared();
        if !self.is_whole || system.bounds.is_empty() {
            return Ok(());
        }
        let Some(report) = self.report() else { return Ok(()) };

        // A proof assumes the first rows of the first bound.
        let has_one_start = has_one_start(system);
        let is_open = |rule: &RuleInfo| self.plan.selects(&rule.name) && bounds_can_add(&report, rule, has_one_start);
        let open: Vec<_> = rules_of(system).into_iter().filter(is_open).map(|rule| rule.name).collect();
        self.reports.needs_plain = !open.is_empty();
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

    /// Searches the bounds other than the chosen one, unless an earlier search has reached their end.
    fn search_other_bounds(&mut self, effort: Effort) -> Result<(), CommandError> {
        let system = &self.declaration.system;
        let (chosen, _) = self.declaration.bound(self.options.bound.as_deref())?;

        for (_, bound) in system.bounds.iter().enumerate().filter(|(index, _)| *index != chosen) {
            let needs_coverage = self.needs_coverage();
            let is_wanted = self.is_whole || needs_coverage;
            if !is_wanted || self.stop().is_some() {
                break;
            }
            if self.reports.has_reached_end_of(bound.name.as_str()) {
                continue;
            }
            self.announce(&format!("bound {}", bound.name));

            let mut options = self.remaining(Some(bound.name.as_str()));
            let budget = if needs_coverage { FOR_COVERAGE } else { FOR_VIOLATIONS };
            let worlds = options.limits.worlds.get_or_insert(budget.worlds_in(system, bound));
            if effort == Effort::Short {
                *worlds = SHORT.worlds_in(system, bound).clamp(1, (*worlds).max(1));
            }
            let report = unless_refused(self.search(self.declaration, &options))?;
            self.reports.set_other(bound.name.as_str(), report);
        }
        Ok(())
    }

    /// Makes an attempt for each set of first rows, delays and skews that some bound assumes.
    fn attempt_beyond_bounds(&mut self) -> Result<(), CommandError> {
        let system = self.declaration.system.as_declared();
        let has_overflow = self.reports.overflowing_command.is_some();
        if !self.is_whole {
            // The caller has asked about one bound. A proof can only stand in for a search that had too few slots.
            if has_overflow && self.stop().is_none() {
                unless_refused(self.attempt(self.options.bound.as_deref(), None, ProofRole::Standalone))?;
            }
            return Ok(());
        }

        let starts = starts_of_bounds(system);
        self.reports.starts.clone_from(&starts);

        let mut attempted = Vec::new();
        for (bound, start) in system.bounds.iter().zip(starts) {
            let assumptions = (start, &bound.delay, &bound.skew);
            if attempted.contains(&assumptions) || self.stop().is_some() {
                continue;
            }

            let is_chosen = attempted.is_empty();
            attempted.push(assumptions);
            let name = if is_chosen { None } else { Some(bound.name.as_str()) };
            let role = if is_chosen && has_overflow { ProofRole::Standalone } else { ProofRole::Supplement };
            unless_refused(self.attempt(name, Some(start), role))?;
        }
        Ok(())
    }

    /// Applies the methods that need no bound under the assumptions of one bound, and stores their report with `start`.
    fn attempt(&mut self, bound: Option<&str>, start: Option<Start>, role: ProofRole) -> Result<(), CommandError> {
        let is_supplement = role == ProofRole::Supplement;
        let options = self.remaining(bound);
        let known = self.report();
        let index = self.reports.attempts.len();

        with_evidence(self.declaration, &options, self.make, |evidence| {
            if self.plan.omits(ProofMethod::Cutoffs) {
                evidence.forgo_searches();
            }
            evidence.prepare()?;
            evidence.select(&|name| self.plan.selects(name));
            if is_supplement && let Some(known) = &known {
                evidence.add_to(known);
            }

            let mut methods = Methods::new(evidence);
            let mut has_begun = false;
            for method in ProofMethod::in_order(self.is_whole, methods.evidence.setting.needs_one_row()) {
                if self.plan.omits(method) || !methods.needs(method) {
                    continue;
                }
                // An observer sees an interim report on the earlier methods.
                if has_begun && self.plan.observer.is_some() {
                    self.reports.set_attempt(index, ProofAttempt { start, report: methods.evidence.report() });
                }
                has_begun = true;
                self.announce(method.name());
                match method {
                    ProofMethod::SmallBounds => self.search_small_bounds(&mut methods),
                    ProofMethod::OneRow => self.visit_one_row(methods.evidence),
                    ProofMethod::RemainingInBound if is_supplement || self.declaration.system.bounds.is_empty() => {
                        self.check_liveness(&mut methods.runs());
                    }
                    ProofMethod::RemainingInBound => self.search_remaining(methods.evidence)?,
                    _ => methods.apply(method, self.is_whole),
                }
            }
            self.reports.can_advise_empty_bound = methods.is_one_row_visited;
            self.reports.set_attempt(index, ProofAttempt { start, report: evidence.report() });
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
        if self.options.limits.fail_fast && self.report().as_ref().is_some_and(has_final_violation) {
            return Some(Stop::Violation);
        }
        self.options.limits.over(self.started, &self.options.watch)
    }

    /// Returns true if the check is vacuous so far, and a further bound could change that.
    fn needs_coverage(&self) -> bool {
        self.reports.chosen.as_ref().is_some_and(lacks_coverage)
            && !self.reports.other_reports().any(has_final_violation)
            && self.report().as_ref().is_some_and(lacks_coverage)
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

/// Lists the start of each bound.
fn starts_of_bounds(system: &System) -> Vec<Start> {
    let worlds: Vec<_> = system.bounds.iter().map(|bound| first_worlds(system, bound)).collect();
    worlds.iter().map(|own| Start(worlds.iter().take_while(|other| *other != own).count())).collect()
}

/// Returns true if all bounds have the same first worlds.
pub(super) fn has_one_start(system: &System) -> bool {
    system.bounds.windows(2).all(|pair| first_worlds(system, &pair[0]) == first_worlds(system, &pair[1]))
}

/// Returns `None` if a method finds the declaration too large. The report shows the gap that this leaves.
fn unless_refused<T>(result: Result<T, CommandError>) -> Result<Option<T>, CommandError> {
    match result {
        Err(error) if error.exit == Exit::Internal => Err(error),
        result => Ok(result.ok()),
    }
}

/// Returns true if the declared bounds may say more about a rule than the `report` of a check with `--unbounded`.
fn bounds_can_add(report: &Report, rule: &RuleInfo, has_one_start: bool) -> bool {
    let extent = report.scope(&rule.name).map(|scope| scope.extent);
    let holds = report.rules.iter().any(|it| it.name == rule.name && it.verdict == Verdict::Holds);
    let is_resettable = report.declaration.system.entities.iter().any(|entity| entity.is_resettable);
    match rule.kind {
        Kind::Builtin if rule.name == Builtin::RowsComeBack.name() => is_resettable,
        Kind::Builtin => is_about_coverage(&rule.name) && extent == Some(Extent::Tried),
        _ if extent == Some(Extent::Example) => false,
        // A proved rule that does not hold lacks its premise.
        _ => extent != Some(Extent::Unbounded) || !has_one_start || !holds,
    }
}

/// Lists the declared rules that hold for every value and any number of rows.
fn proved_rules(report: &Report) -> impl Iterator<Item = &str> {
    let claims = report.rules.iter().filter(|rule| matches!(rule.kind, Kind::Always | Kind::Never | Kind::Eventually));
    let names = claims.map(|rule| rule.name.as_str());
    names.filter(|name| report.scope(name).is_some_and(|scope| scope.extent == Extent::Unbounded))
}
