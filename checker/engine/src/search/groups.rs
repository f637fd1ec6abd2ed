//! Searches groups of entities separately if no command, view or rule relates them.
//!
//! For example, orders and payments have 1,000 worlds, and unrelated support tickets have 500. Two searches visit 1,500
//! worlds, and the report counts 500,000.
//!
//! The steps of one group in a run of the system are a run of that group alone, because the others can only keep time
//! from passing. And a run of one group is one of the system, in which the others keep their first rows. That run is as
//! fair as before, because a rule's fair commands are in its group, and first rows have no message and no timer.
//! Without time, the worlds of the system are therefore all combinations of those of the groups.

#![deny(clippy::wildcard_enum_match_arm)]

use crate::entity_reads::{EntityReads, join, related_groups};
use crate::explored::{Explored, Method, ZoneSummary};
use crate::limits::{Limits, Stop};
use crate::report::{Coverage, coverage, is_overflow};
use crate::rules::{RuleId, RuleRef, Ruling};
use crate::search::Engine;
use crate::state_graph::{Action, ActionExt, CommandIndex, Delivery};
use crate::task::Task;
use selvedge_spec::internal::sort;
use selvedge_spec::interpret::internal::has_transactions;
use selvedge_spec::ir::{EntityId, Fairness, Rule, RuleBody, System};
use std::collections::BTreeSet;

/// The number of worlds in which all groups are first searched together. That tests whether the code under check keeps
/// them apart.
const JOINT_WORLDS: usize = 20_000;
const JOINT_WORLDS_WITH_TIME: usize = 2_000;

/// An engine that gives each group to another engine.
pub(crate) struct InGroups<E>(pub(crate) E);

/// Entities that are searched together.
struct Group {
    /// The indices of its commands in the bound.
    commands: Vec<usize>,
    /// The declared rules that are about its entities.
    rules: Vec<RuleId>,
}

impl<E: Engine> Engine for InGroups<E> {
    fn explore(&self, task: &Task) -> Result<Explored, String> {
        let groups = if can_separate(task) { groups(task) } else { Vec::new() };
        if groups.len() < 2 {
            return self.0.explore(task);
        }

        let worlds = Some(if task.system.uses_time() { JOINT_WORLDS_WITH_TIME } else { JOINT_WORLDS });
        let joint = self.0.explore(&Task { limits: Limits { worlds, ..task.limits }, ..task.clone() })?;
        if joint.stop != Some(Stop::Worlds) {
            // The joint search has ended before it reached `worlds`, so groups are not needed. But any limit of worlds
            // switches symmetry reduction off, so a complete search is repeated if the user asked for the reduction.
            return if task.symmetry && joint.stop.is_none() { self.0.explore(task) } else { Ok(joint) };
        }

        let mut parts: Vec<Explored> = Vec::new();
        for group in &groups {
            let part = self.explore_group(task, group)?;
            let has_reached_limit = !matches!(part.stop, None | Some(Stop::Undecided));
            parts.push(part);
            if has_reached_limit {
                break;
            }
        }
        Ok(combine(task, &groups, &parts, joint))
    }
}

impl<E: Engine> InGroups<E> {
    /// Searches with the commands of one group. The paths of the result index the commands of the whole task.
    fn explore_group(&self, task: &Task, group: &Group) -> Result<Explored, String> {
        let commands = group.commands.iter().map(|index| task.commands[*index].clone()).collect();
        let subject = task.subject.with_only(&group.commands);
        let mut explored = self.0.explore(&Task { commands, subject, ..task.clone() })?;

        let paths =
            explored.rulings.iter_mut().flat_map(|ruling| ruling.decided.iter_mut().chain(&mut ruling.meaningless));
        for action in paths.flatten().map(|step| &mut step.act) {
            match action.way {
                Delivery::AtOnce | Delivery::Issued | Delivery::Late(_) | Delivery::Skewed(_) => {
                    let in_task = CommandIndex::new(group.commands[action.command_index().get()]);
                    *action = Action::send(in_task, action.way);
                }
                Delivery::Start | Delivery::Projected | Delivery::Wait(_) => {}
            }
        }
        Ok(explored)
    }
}

/// Returns true if searching the groups apart is sound for a task, and may save work.
fn can_separate(task: &Task) -> bool {
    let system = &task.system;
    // Independent rows are explored one at a time anyway.
    let is_useful = system.relates_rows() || !task.starts_without_rows() || system.uses_time();
    let is_unlimited = matches!(task.limits, Limits { depth: None, worlds: None, fail_fast: false, .. });

    // While its group is not searched, a first row would miss its timer, or could not come back if it is `resettable`.
    let mut first_rows = system.bounds[task.bound].start.iter().flat_map(|start| &start.rows);
    let needs_steps = first_rows.any(|row| {
        system.entity(row.entity).is_resettable
            || system.commands_on(row.entity).any(|(_, command)| command.due.is_some())
    });

    // Several first worlds need not be a product, and an open transaction lets all groups wait.
    let is_product = task.first.len() == 1 && !has_transactions(system) && !task.subject.lags();
    is_useful && is_unlimited && is_product && !needs_steps && system.end_of_runs(task.bound).is_none()
}

/// Lists the groups that have commands.
fn groups(task: &Task) -> Vec<Group> {
    // The hidden rows that hold messages are left out. `related_groups` joins each sender with its receivers directly.
    let has_messages = task.system.commands.iter().any(|command| command.inbox.is_some());
    let system = if has_messages { task.system.as_declared() } else { &task.system };
    // The entities of each group. Commands relate some, and views and rules join further sets.
    let mut entity_sets = related_groups(system);

    for view in &system.views {
        let mut read = EntityReads([view.entity].into());
        view.filter.iter().for_each(|filter| read.expr(filter));
        join(&mut entity_sets, read.0);
    }
    let rules = system.rules.iter().enumerate().filter(|(_, rule)| rule.is_decided_within(task.bound));
    let rules: Vec<_> = rules.map(|(index, rule)| (RuleId::declared(index), entities_of(system, rule))).collect();
    rules.iter().for_each(|(_, read)| join(&mut entity_sets, read.clone()));
    sort(&mut entity_sets);

    let groups = entity_sets.iter().map(|entities| {
        let is_in_group = |index: &usize| entities.contains(&system.command(task.commands[*index].0).entity);
        Group {
            commands: (0..task.commands.len()).filter(is_in_group).collect(),
            rules: rules.iter().filter(|(_, read)| !read.is_disjoint(entities)).map(|(rule, _)| *rule).collect(),
        }
    });
    groups.filter(|group| !group.commands.is_empty()).collect()
}

/// Returns the entities that a rule reads, and those of its fair commands.
fn entities_of(system: &System, rule: &Rule) -> BTreeSet<EntityId> {
    let mut read = EntityReads::default();
    match &rule.body {
        RuleBody::World(condition) => read.expr(condition),
        RuleBody::Step(body) => {
            read.0.insert(body.entity);
            read.expr(&body.condition);
        }
        RuleBody::Run(body) => {
            read.0.extend(body.entity);
            read.0.extend(body.fair.iter().flat_map(Fairness::commands).map(|(id, _)| system.command(id).entity));
            body.conditions().for_each(|condition| read.expr(condition));
        }
        RuleBody::EveryOutcome | RuleBody::EveryMove | RuleBody::EveryState => {}
    }
    read.0
}

/// Adds the results of the groups to those of the joint search. `parts` has the results in the order of `groups`, and
/// is shorter if a limit has left the last groups unsearched.
fn combine(task: &Task, groups: &[Group], parts: &[Explored], mut joint: Explored) -> Explored {
    let mut states = parts.iter().flat_map(|part| &part.states);
    let has_lost_message = states.any(|(entity, state)| is_overflow(&task.system, *entity, *state));
    let sizes = Sizes { parts, is_product: !task.system.uses_time() && !has_lost_message };

    for (rule, ruling) in (0..).map(RuleId).zip(&mut joint.rulings) {
        *ruling = combined_ruling(&task.system, groups, &sizes, rule, ruling);
    }
    for part in parts {
        add_observations(&mut joint, part);
    }
    // The report uses `contents` to explain why memory or time ran out, which only the last search can have met.
    if let Some(last) = parts.last() {
        joint.contents.clone_from(&last.contents);
    }

    let mut zones = combined_zones(groups, parts);
    // Coverage that one search has left open may have been reached by another.
    if is_complete(&coverage(&task.system, &joint.cells, &joint.moves, &joint.states)) {
        zones.open_coverage = None;
    }

    let searches = parts.iter().map(|part| (part.worlds, part.method.clone())).collect();
    Explored {
        worlds: sizes.with_any(&|part| parts[part].worlds),
        steps: sizes.steps(),
        depth: sizes.depth(),
        stop: combined_stop(parts, &zones),
        method: Method::Groups { searches, zones: Box::new(zones) },
        symmetry_obstacles: Vec::new(),
        ..joint
    }
}

/// Returns the best path that any search has for a rule, and the number of worlds that exercise the rule.
fn combined_ruling(system: &System, groups: &[Group], sizes: &Sizes<'_>, rule: RuleId, joint: &Ruling) -> Ruling {
    let parts = sizes.parts;
    let ruling_of = |part: usize| decides(groups, part, rule).then_some(&parts[part].rulings[rule.0]);
    let mut exercised = sizes.with_any(&|part| ruling_of(part).map_or(0, |found| found.exercised));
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

    let nearest = (0..parts.len()).filter_map(ruling_of).chain([joint]).min_by_key(|found| distance(found));
    Ruling { exercised, ..nearest.cloned().unwrap_or_default() }
}

/// Adds the coverage and the faulty events of one group.
fn add_observations(joint: &mut Explored, part: &Explored) {
    joint.cells.extend(&part.cells);
    joint.moves.extend(&part.moves);
    joint.states.extend(&part.states);
    joint.event_faults.extend(part.event_faults.iter().cloned());
}

/// Returns the reason why the combined result is incomplete. A group's `Undecided` is not taken over, because it may be
/// about a rule that another group decides.
fn combined_stop(parts: &[Explored], zones: &ZoneSummary) -> Option<Stop> {
    let limit = parts.iter().filter_map(|part| part.stop).find(|stop| *stop != Stop::Undecided);
    limit.or_else(|| (!zones.reasons().is_empty()).then_some(Stop::Undecided))
}

/// Returns true if the search of the group with this index counts for a rule. A rule that belongs to a group is decided
/// only there: in the search of another, its rows stand still.
fn decides(groups: &[Group], index: usize, rule: RuleId) -> bool {
    groups.iter().position(|group| group.rules.contains(&rule)).is_none_or(|owner| owner == index)
}

/// Collects what the searches of the groups have left open, and the rules that they have settled.
fn combined_zones(groups: &[Group], parts: &[Explored]) -> ZoneSummary {
    let mut combined = ZoneSummary::default();
    for (index, part) in parts.iter().enumerate() {
        if let Method::Zones(zones) = &part.method {
            combined.declined = combined.declined.or_else(|| zones.declined.clone());
            combined.open_coverage = combined.open_coverage.or_else(|| zones.open_coverage.clone());
            combined.open.extend(zones.open.clone().into_iter().filter(|(rule, _)| decides(groups, index, *rule)));
        }
    }

    // A rule is decided once its own group is, whatever happens to the others.
    for (group, part) in groups.iter().zip(parts) {
        combined.settled.extend(group.rules.iter().filter(|rule| settles(part, **rule)));
    }
    combined
}

/// Returns true if the search of a group has left nothing open about a rule.
fn settles(part: &Explored, rule: RuleId) -> bool {
    part.stop.is_none() || matches!(&part.method, Method::Zones(zones) if zones.settled.contains(&rule))
}

/// Returns true for a liveness rule without a premise, which only the first world exercises.
fn starts_once(system: &System, rule: RuleId) -> bool {
    let RuleRef::Declared(index) = rule.rule() else { return false };
    let body = system.rules.get(index).map(|rule| &rule.body);
    matches!(body, Some(RuleBody::Run(body)) if body.premise.is_none() && body.nested.is_empty())
}

/// Orders rulings: a failed evaluation comes first, and then the shortest path.
fn distance(ruling: &Ruling) -> [usize; 2] {
    [&ruling.meaningless, &ruling.decided].map(|path| path.as_ref().map_or(usize::MAX, Vec::len))
}

/// Computes the numbers of worlds and steps and the depth of the system from those of its groups.
struct Sizes<'a> {
    parts: &'a [Explored],
    /// True if the worlds of the system are all combinations. Otherwise the counts of the groups are only added: with
    /// time they share the clock, and a lost message stops all groups.
    is_product: bool,
}

impl Sizes<'_> {
    /// Counts the worlds in which some group has a property, where `count` gives the number of such worlds in the group
    /// with an index.
    fn with_any(&self, count: &dyn Fn(usize) -> u64) -> u64 {
        // Among the combinations of the groups so far: those in which some group has the property, and the rest.
        let mut with = 0u64;
        let mut without = 1u64;
        for (index, part) in self.parts.iter().enumerate() {
            if self.is_product {
                with = with.saturating_mul(part.worlds).saturating_add(without.saturating_mul(count(index)));
                without = without.saturating_mul(part.worlds.saturating_sub(count(index)));
            } else {
                with = with.saturating_add(count(index));
            }
        }
        with
    }

    fn steps(&self) -> u128 {
        let steps = self.parts.iter().enumerate().map(|(index, part)| {
            let others = self.parts.iter().enumerate().filter(|(other, _)| *other != index && self.is_product);
            others.map(|(_, other)| u128::from(other.worlds)).fold(part.steps, u128::saturating_mul)
        });
        steps.fold(0, u128::saturating_add)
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
