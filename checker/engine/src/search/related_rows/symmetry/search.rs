//! The parts of the search that only symmetry reduction has.
//!
//! A world is stored as bits (`Packed`). To be renamed, it is unpacked into the numbers of its contents. To *learn* a
//! content is to compute and cache its renamed form, which only one thread may do.

use super::{Reduction, SymmetryMode};
use crate::search::related_rows::cache::{AnswerCache, QueryScope};
use crate::search::related_rows::findings::FindingKey;
use crate::search::related_rows::identities::{ContentNumber, Identities, Packed, RowKey};
use crate::search::related_rows::layout::Unpacked;
use crate::search::related_rows::unfit::Unfit;
use crate::search::related_rows::worlds::VisitedWorlds;
use crate::search::related_rows::{RelatedRows, WantedResult};
use crate::state_graph::{PathStep, WorldId};
use crate::task::Task;
use selvedge_spec::sort::inserted;
use std::collections::{BTreeMap, BTreeSet};

/// The part that symmetry reduction has had in a finished search. The `obstacles` say why it swapped fewer keys, or
/// none.
pub(in crate::search::related_rows) enum SymmetryResult {
    Reduced {
        /// The path to each finding. The search stores a representative in place of the world that a step has reached,
        /// so its parents form no real path.
        real_paths: BTreeMap<FindingKey, Vec<PathStep>>,
        obstacles: Vec<String>,
    },
    Unreduced {
        obstacles: Vec<String>,
    },
}

impl<'a> RelatedRows<'a> {
    /// Creates a search. If the mode has the reduction, its first worlds are replaced by their representatives.
    pub(in crate::search::related_rows) fn new_in_mode(
        task: &'a Task,
        keys: &BTreeSet<RowKey>,
        purpose: WantedResult,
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

    /// Ends a search in this mode. Finding the real paths may still show that the code under check is not symmetric.
    pub(in crate::search::related_rows) fn finish_symmetry(
        &mut self,
        mode: &SymmetryMode,
    ) -> Result<SymmetryResult, Unfit> {
        // This borrows the whole search, so it precedes the borrow of the reduction.
        let ways = if self.reduction.is_some() { self.representatives_to_findings() } else { BTreeMap::new() };
        let Some(reduction) = &mut self.reduction else {
            let obstacles = match mode {
                SymmetryMode::Off(reasons) => reasons.clone(),
                SymmetryMode::Undecided | SymmetryMode::On { .. } => Vec::new(),
            };
            return Ok(SymmetryResult::Unreduced { obstacles });
        };

        let mut real_paths = BTreeMap::new();
        for (key, representatives) in ways {
            real_paths.insert(key, reduction.real_path(&mut self.cache, &representatives, key)?);
        }
        Ok(SymmetryResult::Reduced { real_paths, obstacles: reduction.obstacles() })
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

    fn representatives_to_findings(&self) -> BTreeMap<FindingKey, Vec<Vec<ContentNumber>>> {
        let findings = self.executor().findings.iter();
        inserted(findings.map(|(key, finding)| (*key, self.representatives_to(finding.world))))
    }

    /// Lists the representatives on the way to one, each as the numbers of its contents.
    fn representatives_to(&self, last: WorldId) -> Vec<Vec<ContentNumber>> {
        let classes = self.steps_to(last).into_iter().map(|(from, _)| from).chain([last]);
        classes.map(|id| self.unpacked(id).contents().to_vec()).collect()
    }
}

impl Reduction<'_> {
    /// Caches everything that threads need to visit a representative: the answers in that world, and the renamed
    /// contents that give the size of its class and the representatives of its successors. It also tests that the code
    /// under check is symmetric.
    pub(in crate::search::related_rows) fn fill_class(
        &mut self,
        cache: &mut AnswerCache<'_>,
        worlds: &VisitedWorlds,
        id: WorldId,
        world: &Unpacked,
        scope: QueryScope,
    ) -> Result<(), Unfit> {
        self.fill_and_test_code(cache, id, world.contents(), scope)?;
        let steps = match scope {
            QueryScope::All => cache.successors(id, world)?,
            QueryScope::WithoutCommands => Vec::new(),
        };
        self.learn_for_reduce(cache.executor_mut(), worlds, world, &steps)
    }

    /// Returns the representative of a packed world, and learns the renamed contents that this needs.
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
    use crate::search::related_rows::attempts::search_all;
    use crate::search::schedules::seats;
    use selvedge_tests::schedules::on_all;
    use std::sync::Arc;

    /// A *block* is a set of interchangeable values, and a *split* halves the largest. If representatives are too
    /// expensive, the search starts again with one more split, until nothing is swapped.
    #[test]
    fn split_blocks_give_more_classes_and_the_same_answers() {
        on_all(|| {
            let task = seats(3).interpreted_task(1, &Arc::default());
            let explore = |mode: SymmetryMode| {
                let mut finished = search_all(&task, WantedResult::RuleResults, mode).expect("the system fits");
                let found = finished.search.result(finished.symmetry).expect("no contradiction");
                let rule_results: Vec<_> =
                    found.rule_results.iter().map(|it| (it.exercised, it.decided.as_ref().map(Vec::len))).collect();
                ((found.worlds, found.steps, found.depth, rule_results), found.method)
            };
            let (expected, _) = explore(SymmetryMode::Off(Vec::new()));
            let mut visited = 0;
            for splits in 0..=4 {
                let (answers, Method::Classes { classes, .. }) = explore(SymmetryMode::On { splits }) else {
                    panic!("the search has no reduction")
                };
                assert!(answers == expected && classes > visited, "{splits} splits: {classes} classes, {answers:?}");
                visited = classes;
            }
            assert_eq!(visited, expected.0);
        });
    }
}
