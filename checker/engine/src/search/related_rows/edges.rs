//! The steps between the visited worlds. A search keeps them only if a rule needs them.

use crate::search::related_rows::chunk::Chunk;
use crate::search::related_rows::new_worlds::{NewWorlds, StepToNewWorld};
use crate::search::related_rows::numbering::Numbering;
use crate::search::related_rows::transitions::TransitionIndex;
use crate::state_graph::WorldId;

/// A step to another world.
#[derive(Clone, Copy)]
pub(super) struct PackedEdge {
    pub(super) to: WorldId,
    pub(super) transition: TransitionIndex,
}

/// The steps from each expanded world, one list after the other.
#[derive(Default)]
pub(super) struct EdgeLists {
    edges: Vec<PackedEdge>,
    /// For each expanded world, the end of its list in `edges`.
    ends: Vec<usize>,
}

impl EdgeLists {
    /// Returns the steps from a world. There are none if it was not expanded.
    #[inline]
    pub(super) fn of(&self, id: WorldId) -> &[PackedEdge] {
        let Some(end) = self.ends.get(id as usize) else { return &[] };
        let start = if id == 0 { 0 } else { self.ends[id as usize - 1] };
        &self.edges[start..*end]
    }

    /// Appends the lists of a *batch*: the next expanded worlds, up to the one before `end`. Each chunk has the steps
    /// from some consecutive worlds of the batch, in order.
    pub(super) fn add_batch(
        &mut self,
        end: WorldId,
        chunks: &[Chunk],
        new_worlds: &[NewWorlds],
        numbering: &Numbering,
    ) {
        let batch_start = self.edges.len();
        for step in chunks.iter().flat_map(|chunk| &chunk.steps) {
            self.end_lists_before(step.from);
            self.edges.push(PackedEdge { to: step.to, transition: step.transition });
        }
        self.end_lists_before(end);

        // A step to a new world still has the placeholder `FoundStep::NEW` as its target. The number of that world
        // follows from the `first` step that leads to it. Both `step` and `first` are positions within the batch.
        let batch = &mut self.edges[batch_start..];
        for StepToNewWorld { step, first } in new_worlds.iter().flat_map(NewWorlds::steps) {
            batch[*step as usize].to = numbering.target_of(*first);
        }
    }

    /// Ends the current list, and gives an empty one to each further world before this one.
    #[inline]
    fn end_lists_before(&mut self, world: WorldId) {
        self.ends.resize(world as usize, self.edges.len());
    }

    /// Estimates the memory of the lists, in bytes. A growing vector may reserve twice its length.
    pub(super) fn bytes(&self) -> usize {
        2 * (size_of_val(&*self.edges) + size_of_val(&*self.ends))
    }
}
