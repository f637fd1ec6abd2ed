//! The parts of the search that only symmetry reduction has.
//!
//! Worlds that differ only by a *renaming*, a permutation of interchangeable keys or values, form a *class*. The search
//! visits one *representative* of each class. To find it, the search renames the *content* of each key: its row, and
//! the commands in flight to it. Threads only read cached results of that, so one thread has to *learn* them first.
//!
//! The result of a renaming is an *image*, and the representative is the *canonical* image. A world is stored as bits
//! (`Packed`, or its `words`), and renamed as a list with the number of each content (`Unpacked`, or its `contents`).

use super::images::ContentImages;
use super::{Reduction, SymmetryMode};
use crate::search::related_rows::execute::Executor;
use crate::search::related_rows::identities::{Identities, Packed, RowKey, Unfit, Unpacked};
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::search::related_rows::{Purpose, RelatedRows};
use crate::state_graph::{PathStep, WorldId};
use crate::task::Task;
use std::collections::BTreeSet;

impl<'a> RelatedRows<'a> {
    /// Creates a search. If the mode has the reduction, its first worlds are replaced by their representatives.
    pub(in crate::search::related_rows) fn new_in_mode(
        task: &'a Task,
        keys: &BTreeSet<RowKey>,
        purpose: Purpose,
        mode: &SymmetryMode,
    ) -> Result<Self, Unfit> {
        let Some(mut reduction) = Reduction::new(task, mode) else { return Self::new(task, keys, purpose) };
        let mut search = Self::new(task, &reduction.with_renamed_keys(keys), purpose)?;
        let first = std::mem::replace(&mut search.worlds, VisitedWorlds::new());
        let identities = &mut search.cache.answers.executor.identities;
        for id in 0..first.len() {
            search.worlds.insert_first(reduction.packed_representative(identities, first.get(id))?.words());
        }
        // Renaming may have numbered new contents, for which a world needs more bits.
        search.worlds.widen(identities.width());
        Ok(Self { level: 0..search.worlds.len(), reduction: Some(reduction), ..search })
    }

    /// Adds everything that threads need to visit a representative: the answers in that world, and the renamed contents
    /// that they will look up to find the size of its class and the representatives of its successors.
    ///
    /// | a thread looks up | which is cached by |
    /// |---|---|
    /// | the answers of the commands and rules | `Reduction::fill` |
    /// | the images that give the size of the class, and the redundant steps | `Reduction::learn` |
    /// | the images that give the representative of a successor | `Reduction::learn_successor` |
    ///
    /// The last two must cover all lookups of [`Reducer::reduce`](super::Reducer::reduce), which otherwise gives no
    /// result for this world.
    pub(in crate::search::related_rows) fn fill_class(&mut self, id: WorldId, world: &Unpacked) -> Result<(), Unfit> {
        let Some(reduction) = &mut self.reduction else { return Ok(()) };

        // After a limit, the search only evaluates the rules.
        let takes_steps = self.stop.is_none();
        reduction.fill(&mut self.cache, id, world.contents(), takes_steps)?;
        let successors = if takes_steps { self.cache.successors(id, world)? } else { Vec::new() };

        let Executor { identities, transitions, .. } = &mut self.cache.answers.executor;
        // The canonical image is this world again, but it comes with the swaps that leave the world unchanged.
        let canonical = reduction.learn(identities, world.contents(), ContentImages::canonical_image)?;
        for (successor, transition) in successors {
            // If two seats are alike, selling the second leads into the same class as selling the first. Threads skip
            // such a step.
            if !reduction.images.is_redundant(&canonical, &transitions[transition as usize]) {
                reduction.learn_successor(identities, &self.worlds, successor.words())?;
            }
        }
        Ok(())
    }

    /// Finds a real path to each finding. That may still show that the code under check is not symmetric.
    pub(in crate::search::related_rows) fn find_real_paths(&mut self) -> Result<(), Unfit> {
        let Some(mut reduction) = self.reduction.take() else { return Ok(()) };
        let findings = self.executor().findings.iter();
        for (key, last) in findings.map(|(key, finding)| (*key, finding.world)).collect::<Vec<_>>() {
            let representatives = self.representatives_to(last);
            let path = reduction.real_path(&mut self.cache, &representatives, key)?;
            reduction.paths.insert(key, path);
        }
        self.reduction = Some(reduction);
        Ok(())
    }

    /// Finds a real path to some world of the same class as this one.
    pub(in crate::search::related_rows) fn real_path_to_class(&mut self, world: &Packed) -> Option<Vec<PathStep>> {
        let identities = &mut self.cache.answers.executor.identities;
        let representative = self.reduction.as_mut()?.packed_representative(identities, world.words()).ok()?;
        let last = self.worlds.find(representative.words())?;

        let representatives = self.representatives_to(last);
        let (path, _) = self.reduction.as_mut()?.real_steps(&mut self.cache, &representatives).ok()?;
        Some(path)
    }

    /// Lists the representatives on the way to one, each as the numbers of its contents.
    fn representatives_to(&self, last: WorldId) -> Vec<Vec<u32>> {
        let classes = self.steps_to(last).into_iter().map(|(from, _)| from).chain([last]);
        classes.map(|id| self.unpacked(id).contents().to_vec()).collect()
    }
}

impl Reduction<'_> {
    /// Returns the representative of a packed world, and learns the images that this needs.
    fn packed_representative(&mut self, identities: &mut Identities, words: &[u64]) -> Result<Packed, Unfit> {
        let world = identities.unpack(words);
        let representative = self.learn_representative(identities, world.contents())?;
        Ok(identities.with_contents(&representative).packed())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::explored::Method;
    use crate::search::related_rows::search_all;
    use crate::search::schedules::seats;
    use selvedge_tests::schedules::on_all;
    use std::sync::Arc;

    /// A *block* is a set of interchangeable values, and a *split* halves the largest. If representatives are too
    /// expensive, the search starts again with one more split, until nothing is swapped.
    #[test]
    fn split_blocks_give_more_classes_and_the_same_answers() {
        on_all(|| {
            let task = seats(3).interpreted_task(1, &Arc::default());
            let explore = |mut mode: SymmetryMode| {
                let search = search_all(&task, Purpose::Rulings, &mut mode);
                let found = search.expect("the system fits").result(mode).expect("no contradiction");
                let rulings: Vec<_> =
                    found.rulings.iter().map(|it| (it.exercised, it.decided.as_ref().map(Vec::len))).collect();
                ((found.worlds, found.steps, found.depth, rulings), found.method)
            };
            let (expected, _) = explore(SymmetryMode::Off(Vec::new()));
            let mut visited = 0;
            for splits in 0..=4 {
                let (answers, Method::Classes { classes, .. }) = explore(SymmetryMode::On(splits)) else {
                    panic!("the search has no reduction")
                };
                assert!(answers == expected && classes > visited, "{splits} splits: {classes} classes, {answers:?}");
                visited = classes;
            }
            assert_eq!(visited, expected.0);
        });
    }
}
