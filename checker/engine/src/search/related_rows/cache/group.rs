//! Queries that share a decision diagram, which leads from a world to the answers of all of them.
//!
//! The diagram of `Pay(1)` and `Cancel(1)` has one node, with an edge for each content of `Booking[1]`, and each leaf
//! has the answers of both commands.
//!
//! Generated code might read a row that its declaration does not name. So an answer counts only in worlds whose
//! contents it was *tested* with: if `Pay(1)` has never answered `paid` while `Seat[2]` had its present content, the
//! code is executed again, and must repeat the cached answer. The interpreter needs no such test.

use super::LeafTransition;
use crate::search::related_rows::answers::{AnswerIndex, AnswerTable, GroundedQuery};
use crate::search::related_rows::content_set::ContentSet;
use crate::search::related_rows::diagram::DecisionDiagram;
use crate::search::related_rows::identities::IdentitySet;
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::tally::QueryTally;
use crate::search::related_rows::terms::{GroundOp, GroundTerm, Terms};
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::WorldId;

/// The kind of all queries of a group.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum GroupKind {
    /// Rules over worlds, and views.
    OverWorlds,
    Commands,
}

/// Queries that share a decision diagram.
pub(super) struct QueryGroup {
    queries: Vec<GroundedQuery>,
    pub(super) kind: GroupKind,
    diagram: DecisionDiagram,
    /// The answers at each leaf of the diagram.
    leaves: Vec<GroupAnswer>,
}

/// The answers to all queries of a group.
pub(super) struct GroupAnswer {
    answers: Box<[AnswerIndex]>,
    pub(super) tally: QueryTally,
    /// The rows, such as `Booking[1]`, that every one of the commands may change; `None` if none has an answer.
    pub(super) touched: Option<IdentitySet>,
    /// The steps to other worlds, of all commands together.
    pub(super) transitions: Box<[LeafTransition]>,
    /// Contents with which all of the answers were tested.
    tested: ContentSet,
}

impl QueryGroup {
    pub(super) fn new(terms: &mut Terms, queries: &[GroundedQuery], kind: GroupKind) -> Self {
        let parts: Vec<GroundTerm> = queries.iter().map(|query| query.term).collect();
        let term = terms.apply(GroundOp::Tuple, &parts);
        Self { queries: queries.to_vec(), kind, diagram: DecisionDiagram::new(terms, term), leaves: Vec::new() }
    }

    /// Returns the answers in a world; `None` if they are unknown, or not yet tested with all of `contents`. These are
    /// the contents of the world if code is checked, and none for the interpreter.
    #[inline]
    pub(super) fn find(&self, world: &Unpacked, contents: &ContentSet) -> Option<&GroupAnswer> {
        self.leaves.get(self.diagram.find(world)?).filter(|leaf| contents.is_subset(&leaf.tested))
    }

    /// Adds everything that [`QueryGroup::find`] lacks in a world.
    pub(super) fn fill(
        &mut self,
        table: &mut AnswerTable<'_>,
        id: WorldId,
        world: &Unpacked,
        contents: &ContentSet,
    ) -> Result<(), Unfit> {
        let leaf_index = self.diagram.insert(&mut table.terms, &table.executor.identities, world);
        // Leaves are numbered in the order of their discovery.
        let is_new = leaf_index == self.leaves.len();
        if is_new {
            let values = table.terms.operands(self.diagram.value(leaf_index)).to_vec();
            let answers =
                self.queries.iter().zip(values).map(|(query, value)| table.answer(query.index, value, id, world));
            let answers = answers.collect::<Result<_, _>>()?;
            self.leaves.push(GroupAnswer::new(table, answers));
        }

        let leaf = &mut self.leaves[leaf_index];
        if !contents.is_subset(&leaf.tested) {
            leaf.test(table, world, contents)?;
        }
        Ok(())
    }

    /// Returns true if the group can be halved, and its diagram has more nodes and leaves than this.
    pub(super) fn exceeds(&self, limit: usize) -> bool {
        self.queries.len() > 1 && self.diagram.size() > limit
    }

    /// Returns two groups that share the queries of this one. Their diagrams are empty.
    pub(super) fn halves(&self, terms: &mut Terms) -> impl Iterator<Item = Self> {
        self.queries.chunks(self.queries.len().div_ceil(2)).map(|half| Self::new(terms, half, self.kind))
    }

    /// Estimates the memory of the group, in bytes. The boxes of a leaf are not measured; each leaf counts twice.
    pub(super) fn bytes(&self) -> usize {
        self.diagram.bytes() + 2 * size_of_val(&*self.leaves)
    }
}

impl GroupAnswer {
    fn new(table: &AnswerTable<'_>, answers: Box<[AnswerIndex]>) -> Self {
        let mut tally = QueryTally::new(&table.executor.rules);
        let mut transitions = Vec::new();
        for answer in answers.iter().map(|answer| table.get(*answer)) {
            tally.add(&answer.tally);
            for transition in answer.transitions.indices() {
                // A step flips some bits of the packed world. With a copy of their first word, the search of a world
                // of one word need not look the transition up.
                let first_word = table.executor.transitions[transition].flipped.word(0);
                transitions.push(LeafTransition { first_word, transition });
            }
        }

        // A row outside the intersection is untouched by some command, and so exercises `others_untouched`.
        let touched = answers.iter().filter_map(|answer| table.get(*answer).touched.clone());
        let touched = touched.reduce(|common, next| common.and(&next));
        Self { answers, tally, touched, transitions: transitions.into(), tested: ContentSet::default() }
    }

    /// Executes the code again for each answer that was not yet tested with all contents of a world.
    fn test(&mut self, table: &mut AnswerTable<'_>, world: &Unpacked, contents: &ContentSet) -> Result<(), Unfit> {
        let mut tested_by_all = ContentSet::ALL;
        for answer in &self.answers {
            if !contents.is_subset(table.tested(*answer)) {
                table.execute_again(*answer, world)?;
            }
            tested_by_all.retain(table.tested(*answer));
        }
        self.tested = tested_by_all;
        Ok(())
    }
}
