//! Finds the answers to all queries in a world.
//!
//! A *query* is a command, a rule or a view's filter. If `Pay(1)` reads only `Booking[1]`, it has the same *answer* in
//! all worlds that agree on that booking, so the answer is cached. `Booking[1]` is an *identity*, and its *content* is
//! its row, if there is one, and the commands in flight to it. The answer has the step as a *transition*: the bits that
//! it flips in a world, which is packed into words. Its *tally* counts steps and exercised rules.
//!
//! Commands that address the same row read much the same rows, so they form a group with one decision diagram. That of
//! `Pay(1)` and `Cancel(1)` has one node, with an edge for each content of the booking, and each leaf has the answers
//! of both commands. A group whose diagram grows too large is split.
//!
//! Generated code might read a row that its declaration does not name. So an answer counts only in worlds whose
//! contents it was *tested* with: if `Pay(1)` has never answered `paid` while `Seat[2]` had its present content, the
//! code is executed again, and must repeat the cached answer. The interpreter needs no such test.
//!
//! Threads share [`AnswerCache::look_up`], which only reads. Where it fails, one thread calls [`AnswerCache::fill`].
//! After that the lookup must succeed in that world, until a group is split. The error `Unfit` ends this search: it
//! starts again with other settings, or the engine searches without a cache.

use crate::rules::Builtin;
use crate::search::related_rows::answers::{AnswerIndex, CachedAnswers, GroundedQuery, Query};
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::execute::{Executor, QueryTally};
use crate::search::related_rows::identities::{ContentSet, Identities, IdentitySet, Packed, Unfit, Unpacked};
use crate::search::related_rows::terms::{GroundOp, GroundTerm, Terms};
use crate::state_graph::{RuleSet, WorldId};
use selvedge_spec::ir::{RuleBody, System};
use std::collections::BTreeMap;

/// The largest number of queries in a group.
const MAX_GROUP: usize = 32;

/// A group's diagram may have this many nodes and leaves, and one more for every [`WORLDS_PER_NODE`] worlds.
const MAX_NODES: usize = if cfg!(test) { 8 } else { 8192 };
const WORLDS_PER_NODE: usize = 256;

/// Queries that share a decision diagram.
struct QueryGroup {
    queries: Vec<GroundedQuery>,
    /// True if the queries are commands; false if they are rules and views.
    has_commands: bool,
    diagram: DecisionDiagram,
    /// The answers at each leaf of the diagram.
    leaves: Vec<GroupAnswer>,
}

/// The answers to all queries of a group.
struct GroupAnswer {
    answers: Box<[AnswerIndex]>,
    tally: QueryTally,
    /// The identities that each one of the commands may change, as an intersection; `None` if none has an answer.
    touched: Option<IdentitySet>,
    transitions: Box<[LeafTransition]>,
    /// Contents with which all of the answers were tested.
    tested: ContentSet,
}

/// A transition as a leaf lists it.
#[derive(Clone, Copy)]
pub(super) struct LeafTransition {
    /// The first word of the flipped bits. With this copy, a step in a world of one word reads nothing else.
    pub(super) first_word: u64,
    /// The index in [`Executor::transitions`].
    pub(super) number: u32,
}

impl QueryGroup {
    fn new(terms: &mut Terms, queries: &[GroundedQuery], has_commands: bool) -> Self {
        let parts: Vec<GroundTerm> = queries.iter().map(|query| query.term).collect();
        let term = terms.apply(GroundOp::Tuple, &parts);
        Self { queries: queries.to_vec(), has_commands, diagram: DecisionDiagram::new(terms, term), leaves: Vec::new() }
    }

    /// Returns the answers in a world; `None` if they are unknown, or not yet tested with all of `contents`. These are
    /// the contents of the world if code is checked, and none for the interpreter.
    #[inline]
    fn find(&self, world: &Unpacked, contents: &ContentSet) -> Option<&GroupAnswer> {
        self.leaves.get(self.diagram.find(world)?).filter(|leaf| contents.is_subset(&leaf.tested))
    }

    /// Adds everything that [`QueryGroup::find`] lacks in a world.
    fn fill(
        &mut self,
        cached: &mut CachedAnswers<'_>,
        id: WorldId,
        world: &Unpacked,
        contents: &ContentSet,
    ) -> Result<(), Unfit> {
        let leaf_index = self.diagram.insert(&mut cached.terms, &cached.executor.identities, world);
        // Leaves are numbered in the order of their discovery.
        let is_new = leaf_index == self.leaves.len();
        if is_new {
            let values = cached.terms.operands(self.diagram.value(leaf_index)).to_vec();
            let answers =
                self.queries.iter().zip(values).map(|(query, value)| cached.answer(query.index, value, id, world));
            let answers = answers.collect::<Result<_, _>>()?;
            self.leaves.push(GroupAnswer::new(cached, answers));
        }

        let leaf = &mut self.leaves[leaf_index];
        if !contents.is_subset(&leaf.tested) {
            leaf.test(cached, world, contents)?;
        }
        Ok(())
    }
}

impl GroupAnswer {
    fn new(cached: &CachedAnswers<'_>, answers: Box<[AnswerIndex]>) -> Self {
        let mut tally = QueryTally::new(&cached.executor.rules);
        let mut transitions = Vec::new();
        for answer in answers.iter().map(|answer| cached.get(*answer)) {
            tally.add(&answer.tally);
            for number in answer.transitions.clone() {
                let flipped = &cached.executor.transitions[number as usize].flipped;
                transitions.push(LeafTransition { first_word: flipped.word(0), number });
            }
        }

        // A row outside the intersection is untouched by some command, and so exercises `others_untouched`.
        let touched = answers.iter().filter_map(|answer| cached.get(*answer).touched.clone());
        let touched = touched.reduce(|common, next| common.and(&next));
        Self { answers, tally, touched, transitions: transitions.into(), tested: ContentSet::default() }
    }

    /// Executes the code again for each answer that was not yet tested with all contents of a world.
    fn test(&mut self, cached: &mut CachedAnswers<'_>, world: &Unpacked, contents: &ContentSet) -> Result<(), Unfit> {
        let mut tested_by_all = ContentSet::ALL;
        for answer in &self.answers {
            if !contents.is_subset(cached.tested(*answer)) {
                cached.execute_again(*answer, world)?;
            }
            tested_by_all.retain(cached.tested(*answer));
        }
        self.tested = tested_by_all;
        Ok(())
    }
}

/// The cached answers, and the diagrams that lead to them.
pub(super) struct AnswerCache<'a> {
    pub(super) answers: CachedAnswers<'a>,
    groups: Vec<QueryGroup>,
    /// The rules that every world exercises.
    always_exercised: RuleSet,
}

impl<'a> AnswerCache<'a> {
    /// Derives the queries of a task.
    pub(super) fn new(mut executor: Executor<'a>) -> Result<Self, Unfit> {
        let task = executor.task;
        let always_exercised = executor.check_world(task.subject.first())?;
        let mut cache = Self { answers: CachedAnswers::new(executor), groups: Vec::new(), always_exercised };

        let mut commands: BTreeMap<_, Vec<Query<'a>>> = BTreeMap::new();
        for (index, command) in task.commands.iter().enumerate() {
            commands
                .entry(cache.identities().addressed(&task.system, command))
                .or_default()
                .push(Query::Command(index));
        }

        let over_worlds = queries_over_worlds(&task.system, cache.identities());
        for group in commands.values().chain([&over_worlds]).flat_map(|queries| queries.chunks(MAX_GROUP)) {
            let queries: Vec<_> = group.iter().map(|query| cache.answers.add_query(*query)).collect();
            let has_commands = matches!(group[0], Query::Command(_));
            cache.groups.push(QueryGroup::new(&mut cache.answers.terms, &queries, has_commands));
            // If the terms alone exceed the memory limit, the engine searches without a cache.
            if cache.answers.bytes() as u64 > task.limits.max_bytes() {
                return Err(Unfit::System);
            }
        }

        Ok(cache)
    }

    pub(super) fn identities(&self) -> &Identities {
        &self.answers.executor.identities
    }

    /// Returns the tally of a world; `None` if an answer is missing. Passes each [`LeafTransition`] to
    /// `found`. Without `takes_steps`, it only evaluates the rules over worlds.
    #[inline]
    pub(super) fn look_up(
        &self,
        world: &Unpacked,
        takes_steps: bool,
        mut found: impl FnMut(LeafTransition),
    ) -> Option<QueryTally> {
        let identities = self.identities();
        let contents = self.contents_to_test(world);
        let mut tally = QueryTally { steps: 0, exercised: self.always_exercised.clone() };
        let has_rows = identities.has_row_outside(world, &IdentitySet::default());
        let mut has_untouched_row = false;
        for group in self.groups.iter().filter(|group| takes_steps || !group.has_commands) {
            let answer = group.find(world, &contents)?;
            tally.add(&answer.tally);
            for transition in &answer.transitions {
                found(*transition);
            }
            if has_rows && !has_untouched_row {
                has_untouched_row =
                    answer.touched.as_ref().is_some_and(|touched| identities.has_row_outside(world, touched));
            }
        }

        // Rows outside the key of a command decide whether these rules are exercised, so no cached tally of a command
        // has them.
        if has_rows {
            tally.exercised.insert(Builtin::FactsHold);
        }
        if has_untouched_row {
            tally.exercised.insert(Builtin::OthersUntouched);
        }
        Some(tally)
    }

    /// Computes the answers that [`AnswerCache::look_up`] lacks in a world.
    pub(super) fn fill(&mut self, id: WorldId, world: &Unpacked, takes_steps: bool) -> Result<(), Unfit> {
        let contents = self.contents_to_test(world);
        for group in self.groups.iter_mut().filter(|group| takes_steps || !group.has_commands) {
            if group.find(world, &contents).is_none() {
                group.fill(&mut self.answers, id, world, &contents)?;
            }
        }
        Ok(())
    }

    /// Returns the contents of a world with which each outcome has to be tested.
    #[inline]
    fn contents_to_test(&self, world: &Unpacked) -> ContentSet {
        if self.answers.checks_code { self.identities().content_set(world) } else { ContentSet::default() }
    }

    /// Returns the target and the transition of each step from a world to another.
    pub(super) fn successors(&mut self, id: WorldId, world: &Unpacked) -> Result<Vec<(Packed, u32)>, Unfit> {
        self.fill(id, world, true)?;

        let packed = world.packed();
        let transitions = &self.answers.executor.transitions;
        let mut successors = Vec::new();
        let add = |LeafTransition { number, .. }| {
            successors.push((packed.xor(&transitions[number as usize].flipped), number));
        };
        self.look_up(world, true, add).ok_or(Unfit::System)?;
        Ok(successors)
    }

    /// Halves each group whose diagram is too large for a search that has found this many worlds.
    pub(super) fn split_large_groups(&mut self, worlds: WorldId) {
        let limit = MAX_NODES + worlds as usize / WORLDS_PER_NODE;
        let is_large = |group: &mut QueryGroup| group.queries.len() > 1 && group.diagram.size() > limit;
        for group in self.groups.extract_if(.., is_large).collect::<Vec<_>>() {
            let halves = group.queries.chunks(group.queries.len().div_ceil(2));
            self.groups.extend(halves.map(|half| QueryGroup::new(&mut self.answers.terms, half, group.has_commands)));
        }
    }

    /// Estimates the memory of the cache, in bytes.
    pub(super) fn bytes(&self) -> usize {
        let groups = self.groups.iter().map(|group| group.diagram.bytes() + 2 * size_of_val(&*group.leaves));
        self.answers.bytes() + groups.sum::<usize>()
    }
}

/// Lists the declared rules over worlds, and each row of each view whose filter reads other rows.
fn queries_over_worlds<'a>(system: &'a System, identities: &Identities) -> Vec<Query<'a>> {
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
    }
    queries
}
