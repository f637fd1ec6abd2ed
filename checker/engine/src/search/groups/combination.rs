//! Makes one result of the separate searches of unrelated groups of entities.
//!
//! After the joint search, each group is searched alone, and the result of that search is a *part*. A [`RuleResult`] is
//! what one search has found for one rule.
//!
//! Each path of any of these searches is one of the system. So whatever one has found counts. But that something was
//! not found counts only if the responsible part is complete: for a rule of a group that is its own part, and for
//! anything else all parts. The rule for each field follows from that:
//!
//! | kind | fields | rule |
//! |---|---|---|
//! | found | `cells`, `moves`, `states`, `event_faults` | the union of all searches |
//! | found | the paths of a result | the nearest of the joint search and the responsible parts |
//! | left open | `declined`, `open`, `open_coverage`, `stop` | open if a responsible part has left it open |
//! | complete | `settled` | the rules of each group that its own part has left nothing open about |
//! | counted | `worlds`, `steps`, `depth`, `exercised` | computed from the parts, by `Sizes` |
//! | described | `method`, `contents`, `symmetry_obstacles` | they explain the search to the user |
//!
//! The open questions of the joint search are dropped, as the parts search its worlds again. `Explored`, `RuleResult` and
//! `ZoneSummary` are built without `..`, so a new field does not compile until it has a rule here.

use super::separation::Group;
use crate::explored::{Explored, Method, ZoneSummary};
use crate::ledger::is_overflow;
use crate::limits::Stop;
use crate::report::{Coverage, Reached, coverage};
use crate::rules::{RuleId, RuleRef, RuleResult};
use crate::task::Task;
use selvedge_spec::ir::{RuleBody, System};
use std::collections::{BTreeMap, BTreeSet};

/// Adds the results of the groups to those of the joint search. `parts` has the results in the order of `groups`, and
/// is shorter if a limit has left the last groups unsearched. Its last element then has that limit as its `stop`.
pub(super) fn combine(task: &Task, groups: &[Group], parts: &[Explored], joint: Explored) -> Explored {
    let system = &task.system;
    let Explored {
        mut cells,
        mut moves,
        mut states,
        mut event_faults,
        mut rule_results,
        mut contents,
        // These describe a search that was cut short on purpose.
        worlds: _,
        steps: _,
        depth: _,
        stop: _,
        method: _,
        symmetry_obstacles: _,
    } = joint;

    let mut states_of_parts = parts.iter().flat_map(|part| &part.states);
    let has_lost_message = states_of_parts.any(|(entity, state)| is_overflow(system, *entity, *state));
    let sizes = Sizes { parts, is_product: !system.uses_time() && !has_lost_message };

    for (rule, rule_result) in (0..).map(RuleId).zip(&mut rule_results) {
        *rule_result = combined_result(system, groups, &sizes, rule, rule_result);
    }
    for part in parts {
        cells.extend(&part.cells);
        moves.extend(&part.moves);
        states.extend(&part.states);
        event_faults.extend(part.event_faults.iter().cloned());
    }
    // The report uses `contents` to explain why memory or time ran out, which only the last search can have met.
    if let Some(last) = parts.last() {
        contents.clone_from(&last.contents);
    }

    let mut zones = combined_zones(groups, parts);
    // Coverage that one search has left open may have been reached by another.
    if is_complete(&coverage(system, Reached { cells: cells.clone(), moves: moves.clone(), states: states.clone() })) {
        zones.open_coverage = None;
    }

    let searches = parts.iter().map(|part| (part.worlds, part.method.clone())).collect();
    Explored {
        worlds: sizes.with_any(parts.iter().map(|part| part.worlds)),
        steps: sizes.steps(),
        depth: sizes.depth(),
        cells,
        moves,
        states,
        event_faults,
        rule_results,
        stop: combined_stop(parts, &zones),
        method: Method::Groups { searches, zones: Box::new(zones) },
        contents,
        // The report names no obstacles for groups.
        symmetry_obstacles: Vec::new(),
    }
}

/// Returns the best path that any search has for a rule, and the number of worlds that exercise the rule.
fn combined_result(
    system: &System,
    groups: &[Group],
    sizes: &Sizes<'_>,
    rule: RuleId,
    joint: &RuleResult,
) -> RuleResult {
    let parts = sizes.parts;
    // For each part its result; `None` unless it is responsible.
    let of_parts: Vec<Option<&RuleResult>> = (0..parts.len())
        .map(|index| if is_responsible(groups, index, rule) { Some(&parts[index].rule_results[rule.0]) } else { None })
        .collect();

    let mut exercised =
        sizes.with_any(of_parts.iter().map(|rule_result| rule_result.map_or(0, |rule_result| rule_result.exercised)));
    if sizes.is_product && starts_once(system, rule) {
        exercised = exercised.min(1);
    }

    // The count of the joint search is a lower bound where the groups may have missed something: only that search
    // tests whether the code of one group disturbs another, and only it has seen the groups after a limit.
    let is_builtin = matches!(rule.rule(), RuleRef::Builtin(_));
    let has_unsearched_group = parts.len() < groups.len();
    if is_builtin || has_unsearched_group {
        exercised = exercised.max(joint.exercised);
    }

    // The other fields describe the paths, so all come from one search.
    let nearest = of_parts.into_iter().flatten().chain([joint]).min_by_key(|found| distance(found));
    let RuleResult { decided, unevaluable, first, again, detail, exercised: _ } = nearest.cloned().unwrap_or_default();
    RuleResult { exercised, decided, first, again, unevaluable, detail }
}

/// Returns the reason why the combined result is incomplete: a limit that any part has met, or else `Undecided` if
/// `zones` has left something open. A part's own `Undecided` is not taken over, because it may be about a rule that
/// another group decides.
fn combined_stop(parts: &[Explored], zones: &ZoneSummary) -> Option<Stop> {
    let limit = parts.iter().filter_map(|part| part.stop).find(|stop| *stop != Stop::Undecided);
    if limit.is_none() && !zones.reasons().is_empty() { Some(Stop::Undecided) } else { limit }
}

/// Returns true if the part with this index is responsible for a rule. A rule that belongs to a group is decided only
/// there: in the search of another, its rows stand still. Any other rule, such as a built-in one, needs all parts.
fn is_responsible(groups: &[Group], index: usize, rule: RuleId) -> bool {
    groups.iter().position(|group| group.rules.contains(&rule)).is_none_or(|owner| owner == index)
}

/// Collects what the parts have left open, and the rules that they have settled. Only a search with time, which is one
/// over zones, can leave something open without meeting a limit.
fn combined_zones(groups: &[Group], parts: &[Explored]) -> ZoneSummary {
    // The first two are about no single rule, so every part is responsible. One reason suffices for each.
    let mut declined = None;
    let mut open_coverage = None;
    let mut open = BTreeMap::new();
    let mut suspected = BTreeSet::new();
    for (index, part) in parts.iter().enumerate() {
        if let Method::Zones(zones) = &part.method {
            declined = declined.or_else(|| zones.declined.clone());
            open_coverage = open_coverage.or_else(|| zones.open_coverage.clone());
            open.extend(zones.open.clone().into_iter().filter(|(rule, _)| is_responsible(groups, index, *rule)));
            suspected.extend(zones.suspected.iter().filter(|rule| is_responsible(groups, index, **rule)));
        }
    }

    // The verdict on a settled rule ignores `declined` and `stop`, which may come from another group.
    let mut settled = BTreeSet::new();
    for (group, part) in groups.iter().zip(parts) {
        settled.extend(group.rules.iter().filter(|rule| settles(part, **rule)));
    }

    ZoneSummary {
        declined,
        open,
        suspected,
        open_coverage,
        settled,
        // These describe a single search. `Method::Groups` has them for each part.
        separate_rows: 0,
        method_without_clocks: None,
        worlds_without_clocks: None,
        has_symmetry: false,
    }
}

/// Returns true if a part has left nothing open about a rule: it is complete, or its search without clocks has decided
/// the rule.
fn settles(part: &Explored, rule: RuleId) -> bool {
    part.stop.is_none() || matches!(&part.method, Method::Zones(zones) if zones.settled.contains(&rule))
}

/// Returns true for a liveness rule without a premise, which only the first world exercises.
fn starts_once(system: &System, rule: RuleId) -> bool {
    let RuleRef::Declared(index) = rule.rule() else { return false };
    let body = system.rules.get(index).map(|rule| &rule.body);
    matches!(body, Some(RuleBody::Run(body)) if body.premise.is_none() && body.nested.is_empty())
}

/// Orders results by their path to a world or a step at which the rule cannot be evaluated (`unevaluable`), because
/// that violates any rule, and then by the path that decides the rule. A missing path counts as the longest.
fn distance(rule_result: &RuleResult) -> [usize; 2] {
    [&rule_result.unevaluable, &rule_result.decided].map(|path| path.as_ref().map_or(usize::MAX, Vec::len))
}

/// Computes the numbers of worlds and steps and the depth of the system from those of its groups.
struct Sizes<'a> {
    parts: &'a [Explored],
    /// True if the worlds of the system are all combinations. Otherwise the counts of the groups are only added: with
    /// time they share the clock, and a lost message stops all groups.
    is_product: bool,
}

impl Sizes<'_> {
    /// Counts the worlds in which some group has a property, given the number of such worlds in each part.
    ///
    /// For example, with 2 of 10 worlds and 1 of 5, a product has 2 × 5 + 8 × 1 = 18.
    fn with_any(&self, counts: impl Iterator<Item = u64>) -> u64 {
        if !self.is_product {
            return counts.fold(0, u64::saturating_add);
        }

        // Among the combinations of the groups so far: those in which some group has the property, and the rest.
        let mut with = 0u64;
        let mut without = 1u64;
        for (part, count) in self.parts.iter().zip(counts) {
            with = with.saturating_mul(part.worlds).saturating_add(without.saturating_mul(count));
            without = without.saturating_mul(part.worlds.saturating_sub(count));
        }
        with
    }

    /// Counts the steps. In a product, each step of a group is possible with each combination of the other groups.
    fn steps(&self) -> u128 {
        let mut total = 0u128;
        for (index, part) in self.parts.iter().enumerate() {
            let mut steps = part.steps;
            if self.is_product {
                let others = self.parts[..index].iter().chain(&self.parts[index + 1..]);
                steps = others.map(|other| u128::from(other.worlds)).fold(steps, u128::saturating_mul);
            }
            total = total.saturating_add(steps);
        }
        total
    }

    fn depth(&self) -> u32 {
        let depths = self.parts.iter().map(|part| part.depth);
        if self.is_product { depths.sum() } else { depths.max().unwrap_or(0) }
    }
}

/// Returns true if nothing is missing.
fn is_complete(coverage: &Coverage) -> bool {
    [&coverage.outcomes, &coverage.moves, &coverage.states, &coverage.cells]
        .iter()
        .all(|share| share.missing.is_empty())
}
