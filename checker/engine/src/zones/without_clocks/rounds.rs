//! Divides the declared rules between the search without clocks and zones.
//!
//! Each round searches the rules that are not left out yet. A rule that is left out is *open* as long as no real run
//! has decided it.

use crate::explored::Explored;
use crate::limits::Stop;
use crate::rules::{Builtin, RuleId, RuleRef, RuleResult};
use crate::search::Observation;
use crate::zones::ZoneCheck;
use crate::zones::input::ModelInput;
use selvedge_spec::WithoutClocks;
use selvedge_spec::ir::{RuleBody, System};
use std::collections::{BTreeMap, BTreeSet};

/// A round that has begun.
#[derive(Clone, Copy)]
pub(super) struct BegunRound {
    /// True if a rule was open at its start. The round does not check that rule.
    skips_open_rule: bool,
}

/// The action that follows a round.
pub(super) enum AfterRound {
    /// Search again, without the rules that this round has violated.
    Repeat,
    /// Give up, so that zones check all rules. That is always sound.
    LeaveToZones,
    /// Use this round as the result.
    Finish,
}

/// The indices of the declared rules that apply to the bound, apart from those about coverage. Each is either searched
/// or left out.
pub(super) struct DividedRules {
    /// The rules that the next round checks.
    searched: BTreeSet<usize>,
    /// The rules that only zones or a real run can decide.
    left_out: BTreeSet<usize>,
    /// The rules for which some round has found a violation or an example, real or not, each with the number of
    /// commands on its shortest path there. They may be searched or left out.
    least_path_lengths: BTreeMap<RuleId, usize>,
}

impl DividedRules {
    pub(super) fn new(input: &ModelInput<'_>, untimed: &WithoutClocks) -> Self {
        let system = &*input.task.system;
        // A declared rule has a kind only if it applies to the bound.
        let applicable = (0..system.rules.len())
            .filter(|index| input.rules.kinds[*index].is_some() && !is_coverage(system, RuleId::declared(*index)));
        let (left_out, searched) = applicable.partition(|index| !is_searchable(system, untimed, *index));
        Self { searched, left_out, least_path_lengths: BTreeMap::new() }
    }

    pub(super) fn searched(&self) -> &BTreeSet<usize> {
        &self.searched
    }

    pub(super) fn left_out(&self) -> impl Iterator<Item = RuleId> {
        self.left_out.iter().copied().map(RuleId::declared)
    }

    /// Iterates over the rules for which some round has found a violation or an example, real or not.
    pub(super) fn with_path(&self) -> impl Iterator<Item = RuleId> {
        self.least_path_lengths.keys().copied()
    }

    /// Returns a number of commands below which no real path decides a rule.
    pub(super) fn least_path_length(&self, rule: RuleId) -> usize {
        self.least_path_lengths.get(&rule).copied().unwrap_or(0)
    }

    /// Begins a round. Returns `None` if it would be useless: it has no rule to check, and zones must run anyway.
    pub(super) fn begin_round(&self, check: &ZoneCheck<'_>) -> Option<BegunRound> {
        let skips_open_rule = self.left_out().any(|rule| !check.has_shown(Observation::Decides(rule)));
        if skips_open_rule && self.searched.is_empty() { None } else { Some(BegunRound { skips_open_rule }) }
    }

    /// Notes the paths of a round, leaves out the rules that it has violated, and decides how to go on.
    pub(super) fn end_round(
        &mut self,
        round: BegunRound,
        check: &ZoneCheck<'_>,
        input: &ModelInput<'_>,
        explored: &Explored,
    ) -> AfterRound {
        self.least_path_lengths.extend(path_lengths(explored, &self.searched));
        let violated = violated_rules(input, explored, &self.searched);
        self.searched.retain(|index| !violated.contains(index));
        self.left_out.extend(&violated);

        let Some(stop) = explored.stop else { return AfterRound::Finish };
        // A real violation may end the whole check, and then an incomplete round is enough.
        if check.fails_fast(input.rules) {
            return AfterRound::Finish;
        }

        match stop {
            // No rule was left out, so another round would stop at the same violation.
            Stop::Violation if violated.is_empty() => AfterRound::LeaveToZones,
            Stop::Violation => AfterRound::Repeat,
            // The result of a round that has stopped is reported without a further search over zones. It would claim
            // that all rules hold up to this depth, although nothing has checked the skipped rule.
            Stop::Depth if round.skips_open_rule => AfterRound::LeaveToZones,
            // After any other limit, such as that of time or memory, the result is reported as incomplete, unless the
            // caller tries again with more memory.
            Stop::Depth | Stop::Worlds | Stop::Time | Stop::Memory | Stop::Interrupted | Stop::Undecided => {
                AfterRound::Finish
            }
        }
    }
}

/// Returns true if the declared rule with this index neither depends on time nor has nested premises, as
/// `P leads to (Q leads to R)` has.
fn is_searchable(system: &System, untimed: &WithoutClocks, index: usize) -> bool {
    let has_nested_premises = matches!(&system.rules[index].body, RuleBody::Run(body) if !body.nested.is_empty());
    !untimed.timed_rules.contains(&index) && !has_nested_premises
}

/// Iterates over those of these declared rules that a search has decided, each with the length of its path.
fn path_lengths(explored: &Explored, rules: &BTreeSet<usize>) -> impl Iterator<Item = (RuleId, usize)> {
    rules.iter().filter_map(move |index| {
        let (Observation::Decides(rule), rule_result) = finding(explored, RuleId::declared(*index))? else {
            return None;
        };
        Some((rule, rule_result.decided.as_ref()?.len()))
    })
}

/// Lists those of these declared rules that are violated without clocks.
fn violated_rules(input: &ModelInput<'_>, explored: &Explored, rules: &BTreeSet<usize>) -> Vec<usize> {
    let is_violated = |index: &usize| {
        let rule = RuleId::declared(*index);
        finding(explored, rule)
            .is_some_and(|(_, rule_result)| input.rules.is_violation(rule, rule_result.unevaluable.is_some()))
    };
    rules.iter().copied().filter(is_violated).collect()
}

/// Returns what a search has found about a rule, if it has a path for it: a path on which the rule cannot be
/// evaluated (`Fails`), or else a violation or an example (`Decides`).
pub(super) fn finding(explored: &Explored, rule: RuleId) -> Option<(Observation, &RuleResult)> {
    let rule_result = &explored.rule_results[rule.0];
    match (&rule_result.unevaluable, &rule_result.decided) {
        (Some(_), _) => Some((Observation::Fails(rule), rule_result)),
        (None, Some(_)) => Some((Observation::Decides(rule), rule_result)),
        (None, None) => None,
    }
}

/// Returns true if a rule asks that every outcome, move, state or cell is reached.
pub(super) fn is_coverage(system: &System, rule: RuleId) -> bool {
    use Builtin::{EveryCellReached, EveryMoveReached, EveryOutcomeReached, EveryStateReached};

    match rule.rule() {
        RuleRef::Builtin(builtin) => {
            matches!(builtin, EveryOutcomeReached | EveryMoveReached | EveryStateReached | EveryCellReached)
        }
        RuleRef::Declared(index) => {
            let body = system.rules.get(index).map(|rule| &rule.body);
            matches!(body, Some(RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState))
        }
    }
}
