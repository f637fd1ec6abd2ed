//! Divides the entities into groups, and decides whether each may be searched while the others keep their first rows.
//!
//! That gives the verdicts of one search of the whole system if two claims hold:
//!
//! 1. The steps of one group in a run of the system are a run of that group alone. So no finding is missed.
//! 2. A run of one group alone is a run of the system, and is fair there if it was before. So each finding is real.
//!
//! A run consists of a first world, of steps, and perhaps of an end. Whether a step is possible, and what it does,
//! depends only on the world before it. So a group can affect another only through the start, the end, or a part of
//! a world (`SystemState`), and the table has each of these:
//!
//! | part | why no group affects another through it | ensured by |
//! |---|---|---|
//! | the start | there is one first world; several need not be all combinations of the groups' rows | `can_separate` |
//! | rows | a command reads and changes only those of its group | `groups` |
//! | waiting messages | a sender and its receivers are in one group | `groups` |
//! | the open transaction of the outbox | there is none; it would let all groups wait | `can_separate` |
//! | pending updates of views | no view lags; they could depend on the order of all commands | `can_separate` |
//! | commands in flight | they are limited for each row, and belong to its group | the bound |
//! | the clock | another group can only keep time from passing, and only by a timer or a message | see below |
//! | the end | the bound has no `until`, which would end the runs of all groups | `can_separate` |
//!
//! The clock keeps claim 1, because a group alone can wait at least as long as among the others. For claim 2, the other
//! groups must be allowed to stand still forever. They are: a first world has no message, `can_separate` refuses first
//! rows with a timer, and a rule's fair commands are in its own group.
//!
//! A declared rule reads only its own group, and only the search of that group counts for it. The built-in rules count
//! in every search. Of these, only the one about `resettable` rows asks for steps, so no first row may be such a row.
//!
//! Two things still cross the groups:
//!
//! - The code under check might read or change more than its declaration says. The joint search tests that, but only in
//!   its own worlds.
//! - A lost message stops all groups. It also makes the check incomplete, whichever search finds it.

use crate::entity_reads::{EntityReads, join, related_groups};
use crate::limits::Limits;
use crate::rules::RuleId;
use crate::task::Task;
use selvedge_spec::interpret::has_transactions;
use selvedge_spec::ir::{EntityId, Fairness, Rule, RuleBody, System};
use selvedge_spec::sort::sort;
use std::collections::BTreeSet;

/// Entities that are searched together.
pub(super) struct Group {
    /// The indices of its commands in the bound.
    pub(super) commands: Vec<usize>,
    /// The declared rules that are about its entities.
    pub(super) rules: Vec<RuleId>,
}

/// Returns true if searching the groups apart is sound for a task, keeps the meaning of its limits, and may save work.
pub(super) fn can_separate(task: &Task) -> bool {
    let system = &task.system;
    // Independent rows are explored one at a time anyway.
    let is_useful = system.relates_rows() || !task.starts_without_rows() || system.uses_time();

    // The first two limits name a point in one search of the whole system. The others can end any search.
    let Limits { depth, worlds, fail_fast: _, time: _, bytes: _ } = task.limits;
    let is_unlimited = depth.is_none() && worlds.is_none();

    // The rows of the table above that `groups` does not cover, except the clock.
    let has_one_start = task.first.len() == 1;
    let has_shared_state = has_transactions(system) || task.subject.lags();
    let has_shared_end = system.end_of_runs(task.bound).is_some();

    is_useful && is_unlimited && has_one_start && !has_shared_state && !has_shared_end && !first_rows_need_steps(task)
}

/// Returns true if some first row cannot stand still while another group is searched: it would miss its timer, or could
/// not come back although it is `resettable`.
fn first_rows_need_steps(task: &Task) -> bool {
    let system = &task.system;
    let mut first_rows = system.bounds[task.bound].start.iter().flat_map(|start| &start.rows);
    first_rows.any(|row| {
        system.entity(row.entity).is_resettable()
            || system.commands_on(row.entity).any(|(_, command)| command.due.is_some())
    })
}

/// Lists the groups that have commands. No command, message, filter of a view or rule of the bound spans two groups.
pub(super) fn groups(task: &Task) -> Vec<Group> {
    // The hidden rows that hold messages are left out. `related_groups` joins each sender with its receivers directly.
    let has_messages = task.system.commands.iter().any(|command| command.inbox.is_some());
    let system = if has_messages { task.system.as_declared() } else { &task.system };
    // The entities of each group. Commands relate some, and views and rules join further sets.
    let mut entity_sets = related_groups(system);

    // Only generated code has pages, which also read the rows of `View::related`.
    let checks_code = !task.subject.interprets(&task.system);
    for view in &system.views {
        let mut read = EntityReads([view.entity].into());
        view.filter.iter().for_each(|filter| read.expr(filter));
        if checks_code && let Some(related) = view.related() {
            read.expr(related);
        }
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
