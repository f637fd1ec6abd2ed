//! Tests that the code under check reads no more than its declaration says.
//!
//! A command is executed in one world, and its answer is reused wherever its cache key has the same value. The code is
//! executed again in some of these worlds, and must repeat that answer:
//!
//! - for each new value of a probe, and
//! - for each pair of an outcome and a content (pairwise testing).
//!
//! A difference ends the search with [`Unfit::System`], and the engine starts again without a cache.

use super::QueryIndex;
use crate::search::related_rows::content_set::ContentSet;
use crate::search::related_rows::execute::{Executor, LocalAction};
use crate::search::related_rows::identities::Packed;
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::terms::GroundTerm;
use crate::search::related_rows::transitions::TransitionRange;
use crate::search::related_rows::unfit::Unfit;
use crate::support::fast_map::{Map, Set};
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::ir::OutcomeId;

/// A value of one probe.
#[derive(PartialEq, Eq, Hash)]
struct ProbeValue {
    /// The command, rule or filter of a view whose answers are cached.
    query: QueryIndex,
    /// The position among the probes of the query.
    position: u32,
    value: GroundTerm,
}

/// The result that the code under check must repeat.
pub(super) struct ExpectedStep {
    command: usize,
    reply: Reply,
    /// The bits of the packed world that the step flips; `None` if it changes nothing.
    flipped: Option<Packed>,
    /// The index of its command and outcome in [`Retests::tested`].
    tested_index: usize,
}

/// The data with which the code has been executed.
#[derive(Default)]
pub(super) struct Retests {
    probed: Set<ProbeValue>,
    /// For each outcome of each command, the contents of the worlds in which the code has given it.
    tested: Vec<ContentSet>,
    /// The index in `tested` for a command of the bound and an outcome.
    tested_indices: Map<(usize, OutcomeId), usize>,
}

impl Retests {
    /// Adds the values of all probes of a query, and returns true if any is new.
    #[inline]
    pub(super) fn add_probes(&mut self, query: QueryIndex, values: &[GroundTerm]) -> bool {
        let before = self.probed.len();
        self.probed.extend((0..).zip(values).map(|(position, &value)| ProbeValue { query, position, value }));
        self.probed.len() > before
    }

    pub(super) fn probe_capacity(&self) -> usize {
        self.probed.capacity()
    }

    /// Returns the contents with which the code has given the outcome of a step.
    #[inline]
    pub(super) fn tested(&self, step: &ExpectedStep) -> &ContentSet {
        &self.tested[step.tested_index]
    }

    /// Returns the result of a command that has these transitions in a world, and counts that world as tested.
    pub(super) fn first_test(
        &mut self,
        executor: &mut Executor<'_>,
        command: usize,
        transitions: TransitionRange,
        world: &Unpacked,
    ) -> Result<ExpectedStep, Unfit> {
        let store = executor.restore_cached(world)?;
        let (_, reply) = executor.task.subject.step(&store, command).map_err(|_| Unfit::System)?;

        // `AtOnce` executes the command without leaving it in flight. Its transition comes first, but exists only if it
        // changes the world.
        let first = transitions.indices().next().map(|index| &executor.transitions[index]);
        let at_once = first.filter(|transition| matches!(transition.action, LocalAction::AtOnce(_)));
        let flipped = at_once.map(|transition| transition.flipped.clone());

        let tested_index = *self.tested_indices.entry((command, reply.outcome)).or_insert_with(|| {
            self.tested.push(ContentSet::default());
            self.tested.len() - 1
        });
        self.tested[tested_index].add(&executor.identities.content_set(world));
        Ok(ExpectedStep { command, reply, flipped, tested_index })
    }

    /// Executes the code in another world with the same key, and fails unless it repeats the step.
    pub(super) fn repeat(
        &mut self,
        executor: &mut Executor<'_>,
        expected: &ExpectedStep,
        world: &Unpacked,
    ) -> Result<(), Unfit> {
        let before = executor.restore_cached(world)?;
        let expected_store = match &expected.flipped {
            None => before.clone(),
            Some(flipped) => {
                // The key has the content of each row that changes, so the step flips the same bits here.
                let after = world.packed().xor(flipped);
                executor.restore(&executor.identities.unpack(after.words()))?
            }
        };

        if let Some(examples) = &mut executor.examples {
            examples.note_command(world, expected.command);
        }
        self.tested[expected.tested_index].add(&executor.identities.content_set(world));

        let (store, reply) = executor.task.subject.step(&before, expected.command).map_err(|_| Unfit::System)?;
        if store == expected_store && reply == expected.reply { Ok(()) } else { Err(Unfit::System) }
    }
}
