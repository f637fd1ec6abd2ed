//! Turns the result of a search for one rule, its [`RuleResult`], into a verdict.
//!
//! A real path decides a rule even after a partial search. The absence of a path counts only after a complete one.

use crate::explored::{Explored, Method, ZoneSummary};
use crate::limits::Stop;
use crate::report::explanation::{ExecutedSteps, Explanation};
use crate::report::messages::{blocked_messages, inexact_reason};
use crate::report::{CheckRun, Coverage, FirstRowReport, RuleReport, describe_path};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, RuleRef, RuleResult, TimerRule};
use crate::state_graph::{Delivery, PathStep};
use crate::verdict::Verdict;
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Expr, Rule, RuleBody, System};

/// The advice for `eventually a implies b`, which is met before `a` has ever held.
const IMPLICATION: &str =
    "`a implies b` holds as long as `a` does not; for \"whenever `a`, then later `b`\", write `a leads to b`";

/// One rule, with the results of the search from which its verdict follows.
pub(super) struct SearchedRule<'a> {
    pub(super) id: RuleId,
    pub(super) info: &'a RuleInfo,
    pub(super) run: &'a CheckRun<'a>,
    pub(super) explored: &'a Explored,
    pub(super) coverage: &'a Coverage,
    /// True if messages make the whole check incomplete: one was lost or rolled back, or merged despite a `delay`.
    pub(super) has_overflow: bool,
}

/// The answer of a search to the question that a rule asks, before any doubt about that search.
#[derive(Clone, Copy)]
enum SearchAnswer<'a> {
    /// The rule asks for coverage, and everything was reached.
    FullCoverage,
    /// The rule asks for coverage, and the items with these names were not reached.
    MissingCoverage(&'a [String]),
    /// A path leads to where the rule cannot be evaluated.
    CannotBeEvaluated,
    /// The rule seeks an example, and a path is one.
    Example,
    NoExample,
    /// A path breaks the rule.
    Counterexample,
    NoCounterexample,
}

impl SearchedRule<'_> {
    /// Reports on the rule; `None` if it does not apply.
    pub(super) fn report(&self) -> Option<RuleReport> {
        let answer = self.answer();
        let worlds_exercised = match answer {
            SearchAnswer::FullCoverage | SearchAnswer::MissingCoverage(_) => self.explored.worlds,
            _ => self.rule_result().exercised,
        };
        if !self.applies(worlds_exercised) {
            return None;
        }

        let doubt = self.doubt_about(answer);
        let verdict = if doubt.is_some() { Verdict::Incomplete } else { self.verdict(answer) };
        let detail = if let SearchAnswer::MissingCoverage(missing) = answer {
            format!("never reached: {}", missing.join(", "))
        } else if verdict == Verdict::Vacuous && self.awaits_implication() {
            IMPLICATION.to_owned()
        } else {
            doubt.unwrap_or_else(|| self.detail_of_search())
        };

        let ShownPath { steps, cycle_start } = self.shown_path(verdict);
        Some(RuleReport {
            name: self.info.name.clone(),
            kind: self.info.kind,
            says: self.info.says.clone(),
            verdict,
            worlds_exercised,
            detail,
            path: steps.map(|steps| describe_path(self.run.declaration, self.run.commands, steps)),
            // A search with clocks counts only the commands of a path.
            is_path_shortest: steps
                .is_some_and(|steps| !steps.iter().any(|it| matches!(it.action.way, Delivery::Wait(_)))),
            explanation: steps.and_then(|steps| self.explain_path(steps, cycle_start)),
            start: steps.map_or_else(Vec::new, |steps| self.first_rows(steps)),
            loop_from: cycle_start,
            gaps: Vec::new(),
            held_in_derived_bound: None,
        })
    }

    fn answer(&self) -> SearchAnswer<'_> {
        let has_path = self.rule_result().decided.is_some();
        let has_path_to_error = self.rule_result().unevaluable.is_some();
        if let Some(missing) = self.missing_coverage() {
            if missing.is_empty() { SearchAnswer::FullCoverage } else { SearchAnswer::MissingCoverage(missing) }
        } else if has_path_to_error {
            SearchAnswer::CannotBeEvaluated
        } else if self.seeks_example() {
            if has_path { SearchAnswer::Example } else { SearchAnswer::NoExample }
        } else if has_path {
            SearchAnswer::Counterexample
        } else {
            SearchAnswer::NoCounterexample
        }
    }

    /// Returns true for a `reach` or a `hazard`, which a path satisfies instead of breaking it.
    fn seeks_example(&self) -> bool {
        self.info.kind.is_search()
    }

    /// Names the items that the rule wants reached, and that were not; `None` if it is not about coverage.
    fn missing_coverage(&self) -> Option<&[String]> {
        let share = match self.id.rule() {
            RuleRef::Builtin(Builtin::EveryOutcomeReached) => &self.coverage.outcomes,
            RuleRef::Builtin(Builtin::EveryMoveReached) => &self.coverage.moves,
            RuleRef::Builtin(Builtin::EveryStateReached) => &self.coverage.states,
            RuleRef::Builtin(Builtin::EveryCellReached) => &self.coverage.cells,
            RuleRef::Builtin(_) => return None,
            RuleRef::Declared(_) => match self.declared_in(self.system())?.body {
                RuleBody::EveryOutcome => &self.coverage.outcomes,
                RuleBody::EveryMove => &self.coverage.moves,
                RuleBody::EveryState => &self.coverage.states,
                RuleBody::World(_) | RuleBody::Step(_) | RuleBody::Run(_) => return None,
            },
        };
        Some(&share.missing)
    }

    /// Returns false if the bound has no instance of a built-in rule, or a declared rule names other bounds.
    fn applies(&self, worlds_exercised: u64) -> bool {
        let system = self.system();
        // The built-in rules about timers are numbered behind the declared ones, so they are `RuleRef::Declared` too.
        let is_about_timers = TimerRule::of(system, self.id).is_some();
        if let RuleRef::Declared(index) = self.id.rule()
            && !is_about_timers
        {
            let bound = system.bounds.iter().position(|bound| bound.name.text == self.run.bound.name.text);
            return bound.is_none_or(|bound| system.rules[index].is_decided_within(bound));
        }

        // An instance may lie beyond the first violation.
        worlds_exercised > 0 || self.explored.stop == Some(Stop::Violation)
    }

    /// Says why an answer does not count, if zones (the search with clocks) or messages were too coarse for it.
    fn doubt_about(&self, answer: SearchAnswer<'_>) -> Option<String> {
        // `open_coverage` and `open` have the reasons why zones could not decide the coverage, or a rule.
        let of_zones = zones_of(self.explored).and_then(|zones| match answer {
            SearchAnswer::FullCoverage => None,
            SearchAnswer::MissingCoverage(_) => zones.open_coverage.as_ref(),
            _ => zones.open.get(&self.id),
        });
        of_zones.cloned().or_else(|| inexact_reason(self.run, self.explored, self.id))
    }

    /// The verdict for an answer that is not in doubt.
    fn verdict(&self, answer: SearchAnswer<'_>) -> Verdict {
        use SearchAnswer::{
            CannotBeEvaluated, Counterexample, Example, FullCoverage, MissingCoverage, NoCounterexample, NoExample,
        };
        let is_builtin = self.info.kind == Kind::Builtin;
        match answer {
            FullCoverage | Example => Verdict::Holds,
            CannotBeEvaluated | Counterexample => Verdict::Violated,
            MissingCoverage(_) | NoExample | NoCounterexample if self.is_search_partial() => Verdict::Incomplete,
            MissingCoverage(_) | NoExample => {
                if is_builtin {
                    Verdict::Vacuous
                } else {
                    Verdict::Violated
                }
            }
            NoCounterexample => {
                // The rule that stands for an `impossible` outcome holds even if its command never answers.
                let needs_exercise = !is_builtin && !self.declared_in(self.system()).is_some_and(Rule::forbids_outcome);
                if needs_exercise && self.rule_result().exercised == 0 { Verdict::Vacuous } else { Verdict::Holds }
            }
        }
    }

    /// Returns true if some steps were not explored for the rule. Doubt about another rule does not affect this one.
    fn is_search_partial(&self) -> bool {
        let zones = zones_of(self.explored);
        let has_stopped_early = match self.explored.stop {
            None => false,
            // Zones have left something undecided. They have left out steps only if `declined` gives a reason.
            Some(Stop::Undecided) => zones.is_none_or(|zones| zones.declined.is_some()),
            Some(_) => true,
        };
        // The search without clocks was complete for such a rule, so it does not matter where zones stopped.
        let is_settled = zones.is_some_and(|zones| zones.settled.contains(&self.id));

        self.has_overflow || (has_stopped_early && !is_settled)
    }

    /// Returns true for an `eventually` rule whose whole condition is `a implies b`, for all rows or for the world.
    fn awaits_implication(&self) -> bool {
        // In the system of the search, messages have become rows. The advice is about the rule as the user wrote it.
        let as_written = self.declared_in(&self.run.declaration.system);
        let Some(RuleBody::Run(body)) = as_written.map(|rule| &rule.body) else { return false };

        let goal = match &body.goal {
            Expr::Quantified { all: true, body, .. } => body,
            goal => goal,
        };
        body.premise.is_none() && body.nested.is_empty() && matches!(goal, Expr::Implies(..))
    }

    /// The explanation from the search. If that gave none, it names the messages that are blocked at the end of the
    /// path. For `events_rebuild_rows` it names all faults, so that one check suffices to mend them.
    fn detail_of_search(&self) -> String {
        let rule_result = self.rule_result();
        if rule_result.decided.is_some() && self.id == Builtin::EventsRebuildRows.into() {
            let faults = self.explored.event_faults.iter().map(String::as_str);
            let other_faults: Vec<&str> = faults.filter(|fault| *fault != rule_result.detail).collect();
            if !other_faults.is_empty() {
                return format!("{}; also: {}", rule_result.detail, other_faults.join("; "));
            }
        }
        if !rule_result.detail.is_empty() {
            return rule_result.detail.clone();
        }

        let path = rule_result.decided.as_deref().unwrap_or_default();
        blocked_messages(self.system(), self.run.commands, path)
    }

    /// The path that supports a verdict. One to where the rule cannot be evaluated goes first.
    fn shown_path(&self, verdict: Verdict) -> ShownPath<'_> {
        let rule_result = self.rule_result();
        let has_example = self.seeks_example() && verdict == Verdict::Holds;
        if verdict != Verdict::Violated && !has_example {
            ShownPath { steps: None, cycle_start: None }
        } else if let Some(steps) = &rule_result.unevaluable {
            ShownPath { steps: Some(steps), cycle_start: None }
        } else {
            ShownPath { steps: rule_result.decided.as_deref(), cycle_start: rule_result.again }
        }
    }

    /// The reason why a path breaks the rule. If the rule cannot be evaluated there, the detail says so instead.
    fn explain_path(&self, steps: &[PathStep], loop_from: Option<usize>) -> Option<Explanation> {
        if self.rule_result().unevaluable.is_some() {
            return None;
        }

        let system = &self.run.declaration.lowered;
        let empty = World::empty(system);
        let first = self.first_world(steps).unwrap_or(&empty);
        let path =
            ExecutedSteps { commands: self.run.commands, first, start_time: system.clock_start, steps, loop_from };
        Explanation::of(system, &self.info.name, path)
    }

    /// The world in which a path starts; `None` if the search has kept none, because it has no rows.
    fn first_world<'p>(&'p self, path: &'p [PathStep]) -> Option<&'p World> {
        path.first().map(|step| &*step.before).or(self.rule_result().first.as_deref())
    }

    /// The rows of the world in which a path starts.
    fn first_rows(&self, path: &[PathStep]) -> Vec<FirstRowReport> {
        self.first_world(path).map_or_else(Vec::new, |world| FirstRowReport::all(self.system(), world))
    }

    /// The declaration of the rule; `None` for a built-in one. That includes the rules about timers, which are
    /// numbered behind the declared ones.
    fn declared_in<'s>(&self, system: &'s System) -> Option<&'s Rule> {
        match self.id.rule() {
            RuleRef::Builtin(_) => None,
            RuleRef::Declared(index) => system.rules.get(index),
        }
    }

    fn rule_result(&self) -> &RuleResult {
        &self.explored.rule_results[self.id.0]
    }

    fn system(&self) -> &System {
        &self.run.declaration.lowered
    }
}

struct ShownPath<'a> {
    steps: Option<&'a [PathStep]>,
    /// The index of the step at which an endless run starts to repeat.
    cycle_start: Option<usize>,
}

/// The details of the search with clocks, if there was one.
pub(super) fn zones_of(explored: &Explored) -> Option<&ZoneSummary> {
    if let Method::Zones(zones) | Method::Groups { zones, .. } = &explored.method { Some(zones) } else { None }
}
