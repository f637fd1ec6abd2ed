//! Turns the results of a search into the verdict of each rule. An `index` is the number in a [`RuleId`].
//!
//! A real path decides a rule even after a partial search. The absence of a path counts only after a complete one. A
//! rule is *open*, and so incomplete, if zones (the search with clocks) or *inexact messages* leave its result in
//! doubt. Messages are inexact if more of them wait than the bound has room for: the search then forgets their order
//! and number, and may find a path that no real run takes.
//!
//! A *ruling* is the result of the search for one rule:
//!
//! | field | meaning |
//! |---|---|
//! | `decided` | a path that breaks the rule, or the example if the rule seeks one (`Kind::is_search`) |
//! | `again` | the step of that path at which its endless cycle starts, if it has one |
//! | `meaningless` | a path to where the rule cannot be evaluated, which counts as a violation and goes first |
//! | `exercised` | the number of worlds that have put the rule to the test; without any, it may be *vacuous* |

use crate::explored::{Explored, Method, ZoneSummary};
use crate::limits::Stop;
use crate::report::messages::{blocked_messages, merged_reason, uncounted_reason, undone_reason};
use crate::report::{CheckRun, Coverage, FirstRowReport, RuleReport, StepReport, describe_path};
use crate::rules::{Builtin, Kind, RuleId, RuleInfo, RuleRef, Ruling, TimerRule};
use crate::state_graph::PathStep;
use crate::verdict::Verdict;
use selvedge_spec::ir::{Expr, RuleBody};

/// The advice for `eventually a implies b`, which is met before `a` has ever held.
const IMPLICATION: &str =
    "`a implies b` holds as long as `a` does not; for \"whenever `a`, then later `b`\", write `a leads to b`";

/// The results of an exploration, from which the verdict of each rule follows.
pub(super) struct RuleVerdicts<'a> {
    pub(super) run: &'a CheckRun<'a>,
    pub(super) explored: &'a Explored,
    pub(super) coverage: Coverage,
    /// True if messages make the whole check incomplete: one was lost or rolled back, or merged despite a `delay`.
    pub(super) has_overflow: bool,
}

/// The state of the coverage that a rule asks for.
#[derive(Clone, Copy, PartialEq)]
enum RuleCoverage<'a> {
    /// The rule is not about coverage.
    NotAsked,
    Full,
    /// The items with these names were not reached.
    Lacks(&'a [String]),
}

impl RuleVerdicts<'_> {
    pub(super) fn rule(&self, index: usize, info: &RuleInfo) -> RuleReport {
        let ruling = &self.explored.rulings[index];
        let coverage = self.coverage_of(index);
        let open = self.why_open(index, coverage);
        let verdict = match coverage {
            _ if open.is_some() => Verdict::Incomplete,
            RuleCoverage::Full => Verdict::Holds,
            RuleCoverage::Lacks(_) => self.verdict_if_unreached(index, info.kind),
            RuleCoverage::NotAsked => self.verdict_of_ruling(index, info.kind, ruling),
        };

        let shows_path = verdict == Verdict::Violated || (info.kind.is_search() && verdict == Verdict::Holds);
        let path = if shows_path { ruling.meaningless.as_ref().or(ruling.decided.as_ref()) } else { None };
        RuleReport {
            name: info.name.clone(),
            kind: info.kind,
            says: info.says.clone(),
            verdict,
            worlds_exercised: if coverage == RuleCoverage::NotAsked { ruling.exercised } else { self.explored.worlds },
            detail: match coverage {
                RuleCoverage::Lacks(missing) => format!("never reached: {}", missing.join(", ")),
                _ if verdict == Verdict::Vacuous && self.awaits_implication(index) => IMPLICATION.to_owned(),
                _ => open.unwrap_or_else(|| self.detail(index, ruling)),
            },
            path: path.map(|path| self.describe(path)),
            start: path.map_or_else(Vec::new, |path| self.start(ruling, path)),
            loop_from: if shows_path && ruling.meaningless.is_none() { ruling.again } else { None },
        }
    }

    /// Returns the reason why zones or inexact messages leave the result of a rule in doubt, if they do.
    fn why_open(&self, index: usize, coverage: RuleCoverage<'_>) -> Option<String> {
        let of_zones = self.zones().and_then(|zones| match coverage {
            RuleCoverage::Full => None,
            RuleCoverage::Lacks(_) => zones.open_coverage.as_ref(),
            RuleCoverage::NotAsked => zones.open.get(&RuleId(index)),
        });
        of_zones.cloned().or_else(|| self.inexact_messages(index))
    }

    /// Returns true for an `eventually` rule whose whole condition is `a implies b`, for all rows or for the world.
    fn awaits_implication(&self, index: usize) -> bool {
        let RuleRef::Declared(declared) = RuleId(index).rule() else { return false };
        let rule = self.run.declaration.system.as_declared().rules.get(declared);
        let Some(RuleBody::Run(body)) = rule.map(|rule| &rule.body) else { return false };

        let goal = match &body.goal {
            Expr::Quantified { all: true, body, .. } => body,
            goal => goal,
        };
        body.premise.is_none() && body.nested.is_empty() && matches!(goal, Expr::Implies(..))
    }

    /// The reason why a rule stays open, if the search has guessed the number or the order of some messages, or its
    /// path ends within a transaction that is then rolled back.
    pub(super) fn inexact_messages(&self, index: usize) -> Option<String> {
        let system = &self.run.declaration.system;
        let ruling = &self.explored.rulings[index];
        // Merging equal messages can hide a run that waits forever. So for a rule about such runs, even the absence of
        // a path proves nothing.
        let is_about_runs = match RuleId(index).rule() {
            RuleRef::Builtin(rule) => rule == Builtin::RowsComeBack && ruling.exercised > 0,
            RuleRef::Declared(declared) => system.rules.get(declared).is_some_and(|rule| {
                let names_bound = |bound: &usize| system.bounds[*bound].name.text == self.run.bound.name.text;
                matches!(rule.body, RuleBody::Run(_)) && (rule.within.is_empty() || rule.within.iter().any(names_bound))
            }),
        };

        merged_reason(system, self.explored, ruling, is_about_runs)
            .or_else(|| uncounted_reason(system, self.run.commands, ruling))
            .or_else(|| undone_reason(system, self.run.commands, ruling))
    }

    pub(super) fn zones(&self) -> Option<&ZoneSummary> {
        if let Method::Zones(zones) | Method::Groups { zones, .. } = &self.explored.method { Some(zones) } else { None }
    }

    /// Returns true if some steps were not explored for a rule. A rule that zones leave open does not affect the others.
    fn is_partial(&self, index: usize) -> bool {
        // The search without clocks was complete for these rules, so it does not matter where zones stopped.
        if self.zones().is_some_and(|zones| zones.settled.contains(&RuleId(index))) {
            return self.has_overflow;
        }

        let has_stopped_early = match self.explored.stop {
            None => false,
            // Zones have left something undecided. They have left out steps only if `declined` gives a reason.
            Some(Stop::Undecided) => self.zones().is_none_or(|zones| zones.declined.is_some()),
            Some(_) => true,
        };
        self.has_overflow || has_stopped_early
    }

    /// The explanation of a ruling. If the search gave none, it names the messages that are blocked at the end of the
    /// path. For `events_rebuild_rows` it names all faults, so that one check suffices to mend them.
    fn detail(&self, index: usize, ruling: &Ruling) -> String {
        if ruling.decided.is_some() && RuleId(index) == Builtin::EventsRebuildRows.into() {
            let faults = self.explored.event_faults.iter().map(String::as_str);
            let other_faults: Vec<&str> = faults.filter(|fault| *fault != ruling.detail).collect();
            if !other_faults.is_empty() {
                return format!("{}; also: {}", ruling.detail, other_faults.join("; "));
            }
        }
        if !ruling.detail.is_empty() {
            return ruling.detail.clone();
        }

        let path = ruling.decided.as_deref().unwrap_or_default();
        blocked_messages(&self.run.declaration.system, self.run.commands, path)
    }

    /// The verdict on a rule that is neither open nor about coverage.
    fn verdict_of_ruling(&self, index: usize, kind: Kind, ruling: &Ruling) -> Verdict {
        let is_found = ruling.decided.is_some();
        match kind {
            _ if ruling.meaningless.is_some() => Verdict::Violated,
            kind if kind.is_search() && is_found => Verdict::Holds,
            kind if kind.is_search() => self.verdict_if_unreached(index, kind),
            _ if is_found => Verdict::Violated,
            _ if self.is_partial(index) => Verdict::Incomplete,
            // A built-in rule that nothing has exercised is not vacuous: see `is_not_applicable`.
            Kind::Builtin => Verdict::Holds,
            _ if ruling.exercised == 0 && !self.forbids_outcome(index) => Verdict::Vacuous,
            _ => Verdict::Holds,
        }
    }

    /// Returns true for the rule that stands for an `impossible` outcome. It holds even if its command never answers.
    fn forbids_outcome(&self, index: usize) -> bool {
        let RuleRef::Declared(declared) = RuleId(index).rule() else { return false };
        self.run.declaration.system.rules.get(declared).is_some_and(selvedge_spec::internal::forbids_outcome)
    }

    /// Returns true if the rule does not apply: the bound has no instance of a built-in rule, or a declared rule names
    /// other bounds.
    pub(super) fn is_not_applicable(&self, index: usize, rule: &RuleReport) -> bool {
        let system = &self.run.declaration.system;
        // An instance may lie beyond the first violation.
        let has_no_instance = rule.worlds_exercised == 0 && self.explored.stop != Some(Stop::Violation);
        match RuleId(index).rule() {
            _ if TimerRule::of(system, RuleId(index)).is_some() => has_no_instance,
            RuleRef::Builtin(_) => has_no_instance,
            RuleRef::Declared(declared) => {
                let name = &self.run.bound.name.text;
                let bound = system.bounds.iter().position(|other| other.name.text == *name);
                bound.is_some_and(|bound| !system.rules[declared].is_decided_within(bound))
            }
        }
    }

    /// The verdict on a rule that requires something to be reached which was not reached.
    fn verdict_if_unreached(&self, index: usize, kind: Kind) -> Verdict {
        match kind {
            _ if self.is_partial(index) => Verdict::Incomplete,
            Kind::Builtin => Verdict::Vacuous,
            _ => Verdict::Violated,
        }
    }

    fn coverage_of(&self, index: usize) -> RuleCoverage<'_> {
        let rules = &self.run.declaration.system.rules;
        let share = match RuleId(index).rule() {
            RuleRef::Builtin(rule) => match rule {
                Builtin::EveryOutcomeReached => &self.coverage.outcomes,
                Builtin::EveryMoveReached => &self.coverage.moves,
                Builtin::EveryStateReached => &self.coverage.states,
                Builtin::EveryCellReached => &self.coverage.cells,
                _ => return RuleCoverage::NotAsked,
            },
            RuleRef::Declared(declared) => match rules.get(declared).map(|rule| &rule.body) {
                Some(RuleBody::EveryOutcome) => &self.coverage.outcomes,
                Some(RuleBody::EveryMove) => &self.coverage.moves,
                Some(RuleBody::EveryState) => &self.coverage.states,
                Some(RuleBody::World(_) | RuleBody::Step(_) | RuleBody::Run(_)) | None => {
                    return RuleCoverage::NotAsked;
                }
            },
        };
        if share.missing.is_empty() { RuleCoverage::Full } else { RuleCoverage::Lacks(&share.missing) }
    }

    /// The rows of the world in which a path starts.
    fn start(&self, ruling: &Ruling, path: &[PathStep]) -> Vec<FirstRowReport> {
        let first = path.first().map(|step| &step.before).or(ruling.first.as_ref());
        first.map_or_else(Vec::new, |world| FirstRowReport::all(&self.run.declaration.system, world))
    }

    fn describe(&self, path: &[PathStep]) -> Vec<StepReport> {
        describe_path(self.run.declaration, self.run.commands, path)
    }
}
