//! Tests that the code under check is as symmetric as its declaration.
//!
//! Worlds that differ only by a *renaming*, a permutation of interchangeable keys or values, form a *class*. The search
//! visits one *representative* of each class. An *atom* is a value that can be swapped with the others of its *block*,
//! such as the key of one of three equal seats.
//!
//! A fault may concern one key, and no representative need have that key in the right role. So if a representative
//! makes the cache of steps execute something, the cache is also filled for renamed worlds. First come all rotations of
//! the blocks, in which each atom takes each role. Then come the neighbours of each world in which something was
//! executed. Every renaming is a sequence of steps to neighbours. So, within a budget, the code is executed for the
//! same cache keys as without the reduction.
//!
//! For example, code mishandles the refund of seat 3 alone, and the representative with one sold seat has sold seat 1.
//! The two rotations of that world sell seat 2 and seat 3, so the faulty refund is executed. A *neighbour* of a world
//! results from swapping the first two atoms of a block, or from rotating one block by one step.

use super::labelling::Labels;
use super::{Reduction, SymmetryMode};
use crate::rules::{Builtin, RuleRef};
use crate::search::related_rows::cache::AnswerCache;
use crate::search::related_rows::identities::Unfit;
use crate::state_graph::WorldId;

/// The number by which findings name a renamed world, which is not among the visited ones. It sorts last, so a finding
/// of a representative replaces it.
pub(super) const RENAMED: WorldId = WorldId::MAX;

/// The maximum number of neighbours that are tested, plus one for each class so far. Without a limit, the test could
/// cost as much as the reduction saves: there can be nearly as many cache keys as worlds.
const MAX_NEIGHBOURS: usize = 50_000;

impl Reduction<'_> {
    /// Fills the cache for a representative, and tests the code under check if that executes something.
    pub(super) fn fill(
        &mut self,
        cache: &mut AnswerCache<'_>,
        id: WorldId,
        world: &[u32],
        takes_steps: bool,
    ) -> Result<(), Unfit> {
        let has_executed = fill_cache(cache, id, world, takes_steps)?;
        if has_executed && cache.answers.checks_code && takes_steps {
            self.test_renamed_worlds(cache, world, MAX_NEIGHBOURS + id as usize)?;
        }
        Ok(())
    }

    fn test_renamed_worlds(&mut self, cache: &mut AnswerCache<'_>, world: &[u32], budget: usize) -> Result<(), Unfit> {
        let rotations = self.images.renamings.rotations();
        let generators = self.images.renamings.generators();

        // The worlds whose neighbours are yet to be tested.
        let mut open = vec![world.to_vec()];
        for labels in &rotations {
            open.extend(self.test_renamed(cache, world, labels)?);
        }
        while let Some(world) = open.pop() {
            if self.tested >= budget || cache.answers.executor.task.is_to_end() {
                break;
            }
            for labels in &generators {
                self.tested += 1;
                open.extend(self.test_renamed(cache, &world, labels)?);
            }
        }
        Ok(())
    }

    /// Fills the cache for a renamed world. Returns that world if something was executed.
    fn test_renamed(
        &mut self,
        cache: &mut AnswerCache<'_>,
        world: &[u32],
        labels: &Labels,
    ) -> Result<Option<Vec<u32>>, Unfit> {
        self.images.learn(&mut cache.answers.executor.identities, world, labels)?;
        let renamed = self.images.image(world, labels).ok_or(Unfit::System)?;
        Ok(fill_cache(cache, RENAMED, &renamed, true)?.then_some(renamed))
    }
}

/// Fills the cache for a world, and returns true if that executed something. The error ends the reduction: code that
/// differs from its declaration need not be symmetric.
pub(super) fn fill_cache(
    cache: &mut AnswerCache<'_>,
    id: WorldId,
    world: &[u32],
    takes_steps: bool,
) -> Result<bool, Unfit> {
    let before = work_done(cache);
    let world = cache.identities().with_contents(world);
    cache.fill(id, &world, takes_steps)?;

    for (key, finding) in &cache.answers.executor.findings {
        let reason = match key.rule.rule() {
            // The declaration itself can violate these rules, so a finding in a representative shows no asymmetry.
            RuleRef::Builtin(Builtin::EventsRebuildRows) | RuleRef::Declared(_) if finding.world != RENAMED => continue,
            RuleRef::Builtin(rule) => format!("`{}` is violated: {}", rule.name(), finding.detail),
            RuleRef::Declared(_) => "a rule has different values in two worlds of one class".to_owned(),
        };
        return Err(Unfit::Symmetry(SymmetryMode::Off(vec![reason])));
    }
    Ok(work_done(cache) > before)
}

/// Returns a number that grows whenever the cache executes a command or evaluates a rule.
fn work_done(cache: &AnswerCache<'_>) -> usize {
    cache.answers.len() + cache.answers.executed
}
