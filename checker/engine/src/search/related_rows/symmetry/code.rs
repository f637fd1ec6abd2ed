//! Tests that the code under check is as symmetric as its declaration.
//!
//! A *rotation* shifts the atoms of all blocks by the same distance. A *neighbour* of a world results from swapping the
//! first two atoms of one block, or from shifting one block by 1.
//!
//! A fault may concern one key, and no representative need have that key in the right role. For example, code
//! mishandles the refund of seat 3 alone, and the representative with one sold seat has sold seat 1.
//!
//! So if a representative makes the cache of steps execute something, the cache is also filled for renamed worlds:
//!
//! 1. For all rotations of the representative, in which each atom takes each role. In the example they have sold seat 2
//!    and seat 3, so the faulty refund is executed.
//! 2. For the neighbours of each world in which something was executed, also in this phase. Going from neighbour to
//!    neighbour reaches every world of a class. So, within a budget, the code is executed for the same cache keys as
//!    without the reduction.

use super::atoms::Labels;
use super::{Reduction, SymmetryMode};
use crate::rules::{Builtin, RuleRef};
use crate::search::related_rows::cache::{AnswerCache, QueryScope};
use crate::search::related_rows::findings::{FindingKey, RuleFinding};
use crate::search::related_rows::identities::ContentNumber;
use crate::search::related_rows::unfit::Unfit;
use crate::state_graph::WorldId;

/// The number by which findings name a renamed world, which is not among the visited ones. It sorts last, so a finding
/// of a representative replaces it.
pub(super) const RENAMED: WorldId = WorldId::MAX;

/// The maximum number of neighbours that are tested, plus one for each class so far. Without a limit, the test could
/// cost as much as the reduction saves: there can be nearly as many cache keys as worlds.
const MAX_NEIGHBOURS: usize = 50_000;

impl Reduction<'_> {
    /// Fills the cache for a representative, and tests the code under check if that executes something. A `world`
    /// has one number for each possible row, which stands for its content.
    pub(super) fn fill_and_test_code(
        &mut self,
        cache: &mut AnswerCache<'_>,
        id: WorldId,
        world: &[ContentNumber],
        scope: QueryScope,
    ) -> Result<(), Unfit> {
        let source = fill_and_check(cache, id, world, scope)?;
        // There is no code to test if the interpreter itself is checked. After a limit, the scope has no commands.
        let can_test_code = cache.answers.checks_code && scope == QueryScope::All;
        if source == AnswerSource::Executed && can_test_code {
            // Representatives are numbered in the order of their discovery.
            let classes_so_far = id as usize;
            self.test_renamed_worlds(cache, world, MAX_NEIGHBOURS + classes_so_far)?;
        }
        Ok(())
    }

    /// Runs both phases for a representative. The second ends once the whole search has tested `budget` neighbours.
    fn test_renamed_worlds(
        &mut self,
        cache: &mut AnswerCache<'_>,
        representative: &[ContentNumber],
        budget: usize,
    ) -> Result<(), Unfit> {
        let rotations = self.images.renamings.rotations();
        let to_neighbours = self.images.renamings.generators();

        // The worlds whose neighbours are yet to be tested.
        let mut open = vec![representative.to_vec()];
        for rotation in &rotations {
            open.extend(self.test_renamed(cache, representative, rotation)?);
        }
        while let Some(world) = open.pop() {
            if self.tested_neighbours >= budget || cache.executor().task.is_to_end() {
                break;
            }
            for to_neighbour in &to_neighbours {
                self.tested_neighbours += 1;
                open.extend(self.test_renamed(cache, &world, to_neighbour)?);
            }
        }
        Ok(())
    }

    /// Fills the cache for a renamed world. Returns that world if something was executed.
    fn test_renamed(
        &mut self,
        cache: &mut AnswerCache<'_>,
        world: &[ContentNumber],
        renaming: &Labels,
    ) -> Result<Option<Vec<ContentNumber>>, Unfit> {
        // `image` only looks up the renamed content of each row, so `learn` has to compute these first.
        self.images.learn(&mut cache.executor_mut().identities, world, renaming)?;
        let renamed = self.images.image(world, renaming).ok_or(Unfit::System)?;
        match fill_and_check(cache, RENAMED, &renamed, QueryScope::All)? {
            AnswerSource::Executed => Ok(Some(renamed)),
            AnswerSource::Cached => Ok(None),
        }
    }
}

/// The origin of the answers in a world.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum AnswerSource {
    /// The cache had them all.
    Cached,
    /// A command was executed, or a rule evaluated.
    Executed,
}

/// Fills the cache for a world. If any finding so far speaks against symmetry, the error starts the search again
/// without the reduction.
pub(super) fn fill_and_check(
    cache: &mut AnswerCache<'_>,
    id: WorldId,
    world: &[ContentNumber],
    scope: QueryScope,
) -> Result<AnswerSource, Unfit> {
    let before = work_done(cache);
    let world = cache.identities().with_contents(world);
    cache.fill(id, &world, scope)?;

    for (key, finding) in &cache.executor().findings {
        if let Some(reason) = asymmetry(*key, finding) {
            return Err(Unfit::Symmetry(SymmetryMode::Off(vec![reason])));
        }
    }
    Ok(if work_done(cache) > before { AnswerSource::Executed } else { AnswerSource::Cached })
}

/// Returns the reason to end the reduction, if a finding gives one.
#[inline]
fn asymmetry(key: FindingKey, finding: &RuleFinding) -> Option<String> {
    let is_in_representative = finding.world != RENAMED;
    match key.rule.rule() {
        // The declaration itself can decide a declared rule, or violate `events_rebuild_rows`. That is suspect only if
        // a renamed world shows it and no representative does.
        RuleRef::Declared(_) | RuleRef::Builtin(Builtin::EventsRebuildRows) if is_in_representative => None,
        RuleRef::Declared(_) => Some("a rule has different values in two worlds of one class".to_owned()),
        // Code that differs from its declaration need not be symmetric.
        RuleRef::Builtin(rule) => Some(format!("`{}` is violated: {}", rule.name(), finding.detail)),
    }
}

/// Returns a number that grows whenever the cache executes a command or evaluates a rule.
fn work_done(cache: &AnswerCache<'_>) -> usize {
    cache.answers.len() + cache.answers.executed
}
