//! Finds the answers to all queries in a world.
//!
//! If `Pay(1)` reads only `Booking[1]`, it has the same answer in all worlds that agree on that booking, so the answer
//! is cached. The *tally* of an answer counts steps and exercised rules.
//!
//! Commands that address the same row read much the same rows, so they form a [`QueryGroup`] with one decision diagram.
//! A group whose diagram grows too large is split.
//!
//! Threads share [`AnswerCache::look_up`], which only reads. Where it fails, one thread calls [`AnswerCache::fill`].
//! After that the lookup must succeed in that world, until a group is split. The error `Unfit` ends this search: it
//! starts again with other settings, or the engine searches without a cache.

mod group;

use crate::entity_reads::EntityReads;
use crate::rules::Builtin;
use crate::search::related_rows::answers::{AnswerTable, Query};
use crate::search::related_rows::content_set::ContentSet;
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::identities::{Identities, Identity, IdentitySet, Packed};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::tally::QueryTally;
use crate::search::related_rows::transitions::TransitionIndex;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::{RuleSet, WorldId};
use crate::task::Task;
use group::{GroupKind, QueryGroup};
use selvedge_spec::ir::RuleBody;
use std::collections::BTreeMap;

/// The largest number of queries in a group.
const MAX_GROUP: usize = 32;

/// A group's diagram may have this many nodes and leaves, and one more for every [`WORLDS_PER_NODE`] worlds. Unit
/// tests have a low limit, so that their small systems split groups too.
const MAX_NODES: usize = if cfg!(test) { 8 } else { 8192 };
const WORLDS_PER_NODE: usize = 256;

/// A transition as a leaf lists it.
#[derive(Clone, Copy)]
pub(super) struct LeafTransition {
    /// The first word of the flipped bits. With this copy, a step in a world of one word reads nothing else.
    pub(super) first_word: u64,
    pub(super) transition: TransitionIndex,
}

/// A step from a world to another.
pub(super) struct CachedStep {
    pub(super) target: Packed,
    pub(super) transition: TransitionIndex,
}

/// The queries that a search asks in a world.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum QueryScope {
    /// Only the rules over worlds and the views. After a limit, the search takes no more steps.
    WithoutCommands,
    All,
}

impl QueryScope {
    #[inline]
    fn includes(self, group: &QueryGroup) -> bool {
        self == Self::All || group.kind == GroupKind::OverWorlds
    }
}

/// The cached answers, and the diagrams that lead to them.
pub(super) struct AnswerCache<'a> {
    pub(super) answers: AnswerTable<'a>,
    groups: Vec<QueryGroup>,
    /// The rules that every world exercises.
    always_exercised: RuleSet,
}

impl<'a> AnswerCache<'a> {
    /// Derives the queries of a task.
    pub(super) fn new(mut executor: Executor<'a>) -> Result<Self, Unfit> {
        let task = executor.task;
        let always_exercised = executor.check_world(task.subject.first())?;
        let mut cache = Self { answers: AnswerTable::new(executor), groups: Vec::new(), always_exercised };

        for queries in commands_by_row(task, cache.identities()).values() {
            cache.add_groups(queries, GroupKind::Commands)?;
        }
        cache.add_groups(&queries_over_worlds(task, cache.identities()), GroupKind::OverWorlds)?;
        Ok(cache)
    }

    /// Divides queries into groups. Fails if their terms alone exceed the limit of memory.
    fn add_groups(&mut self, queries: &[Query<'a>], kind: GroupKind) -> Result<(), Unfit> {
        for of_group in queries.chunks(MAX_GROUP) {
            let grounded: Vec<_> = of_group.iter().map(|query| self.answers.add_query(*query)).collect();
            self.groups.push(QueryGroup::new(&mut self.answers.terms, &grounded, kind));
            if self.answers.bytes() as u64 > self.executor().task.limits.max_bytes() {
                return Err(Unfit::System);
            }
        }
        Ok(())
    }

    #[inline]
    pub(super) fn executor(&self) -> &Executor<'a> {
        &self.answers.executor
    }

    pub(super) fn executor_mut(&mut self) -> &mut Executor<'a> {
        &mut self.answers.executor
    }

    pub(super) fn identities(&self) -> &Identities {
        &self.answers.executor.identities
    }

    /// Returns the tally of a world; `None` if an answer is missing. Passes each [`LeafTransition`] to `found`.
    #[inline]
    pub(super) fn look_up(
        &self,
        world: &Unpacked,
        scope: QueryScope,
        mut found: impl FnMut(LeafTransition),
    ) -> Option<QueryTally> {
        let identities = self.identities();
        let contents = self.contents_to_test(world);
        let mut tally = QueryTally { steps: 0, exercised: self.always_exercised.clone() };
        // `facts_hold` is exercised if there is a row, and `others_untouched` if some command leaves a row as it is. Both
        // depend on rows that a command does not read, so no cached tally has them.
        let has_rows = identities.has_row_outside(world, &IdentitySet::default());
        let mut has_untouched_row = false;
        for group in self.groups.iter().filter(|group| scope.includes(group)) {
            let answer = group.find(world, &contents)?;
            tally.add(&answer.tally);
            for transition in &answer.transitions {
                found(*transition);
            }
            // `touched` has the identities that every command of the group may change. So some command must leave a row
            // outside it as it is.
            if has_rows && !has_untouched_row {
                has_untouched_row =
                    answer.touched.as_ref().is_some_and(|touched| identities.has_row_outside(world, touched));
            }
        }

        if has_rows {
            tally.exercised.insert(Builtin::FactsHold);
        }
        if has_untouched_row {
            tally.exercised.insert(Builtin::OthersUntouched);
        }
        Some(tally)
    }

    /// Computes the answers that [`AnswerCache::look_up`] lacks in a world.
    pub(super) fn fill(&mut self, id: WorldId, world: &Unpacked, scope: QueryScope) -> Result<(), Unfit> {
        let contents = self.contents_to_test(world);
        for group in self.groups.iter_mut().filter(|group| scope.includes(group)) {
            if group.find(world, &contents).is_none() {
                group.fill(&mut self.answers, id, world, &contents)?;
            }
        }
        Ok(())
    }

    /// Returns the contents of a world with which each outcome of the code under check has to be tested. There are none
    /// if that code is the interpreter itself.
    #[inline]
    fn contents_to_test(&self, world: &Unpacked) -> ContentSet {
        if self.answers.checks_code { self.identities().content_set(world) } else { ContentSet::default() }
    }

    /// Lists the steps from a world to others. Computes the answers that are missing there.
    pub(super) fn successors(&mut self, id: WorldId, world: &Unpacked) -> Result<Vec<CachedStep>, Unfit> {
        self.fill(id, world, QueryScope::All)?;

        let packed = world.packed();
        let transitions = &self.executor().transitions;
        let mut steps = Vec::new();
        let add = |LeafTransition { transition, .. }| {
            steps.push(CachedStep { target: packed.xor(&transitions[transition].flipped), transition });
        };
        // An answer that is missing after `fill` breaks an assumption of the cache, so the engine must do without it.
        self.look_up(world, QueryScope::All, add).ok_or(Unfit::System)?;
        Ok(steps)
    }

    /// Halves each group whose diagram is too large for a search that has found this many worlds.
    pub(super) fn split_large_groups(&mut self, worlds: WorldId) {
        let limit = MAX_NODES + worlds as usize / WORLDS_PER_NODE;
        let large: Vec<QueryGroup> = self.groups.extract_if(.., |group| group.exceeds(limit)).collect();
        for group in large {
            self.groups.extend(group.halves(&mut self.answers.terms));
        }
    }

    /// Estimates the memory of the cache, in bytes.
    pub(super) fn bytes(&self) -> usize {
        self.answers.bytes() + self.groups.iter().map(QueryGroup::bytes).sum::<usize>()
    }
}

/// Groups the commands of the bound by the identity that they address; `None` if the bound gives its key no value.
fn commands_by_row<'a>(task: &Task, identities: &Identities) -> BTreeMap<Option<Identity>, Vec<Query<'a>>> {
    let mut commands: BTreeMap<_, Vec<Query<'a>>> = BTreeMap::new();
    for (index, command) in task.commands.iter().enumerate() {
        commands.entry(identities.addressed(&task.system, command)).or_default().push(Query::Command(index));
    }
    commands
}

/// Lists the declared rules over worlds, and each row of each view whose filter reads other rows. For generated
/// code, it adds each pair of rows that the pages of a view can relate.
fn queries_over_worlds<'a>(task: &'a Task, identities: &Identities) -> Vec<Query<'a>> {
    let system = &task.system;
    let checks_code = !task.subject.interprets(system);
    let mut queries = Vec::new();
    for (index, rule) in system.rules.iter().enumerate() {
        if let RuleBody::World(body) = &rule.body {
            queries.push(Query::Rule(index, body));
        }
    }
    for view in &system.views {
        if let Some(filter) = view.filter.as_ref().filter(|filter| filter.relates_rows()) {
            let rows = identities.of_entity(view.entity).into_iter();
            queries.extend(rows.map(|row| Query::View(row, filter)));
        }
        if checks_code && let Some(related) = view.related() {
            let mut read = EntityReads::default();
            read.expr(related);
            for other in read.0.into_iter().flat_map(|entity| identities.of_entity(entity)) {
                queries.extend(identities.of_entity(view.entity).into_iter().map(|row| Query::Pages([row, other])));
            }
        }
    }
    queries
}
