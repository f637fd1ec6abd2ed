//! Reads `eventual` views after they have caught up with the rows.

use crate::subject::{Fault, Observed, Opaque, OpaqueWorld, ViewRows};
use selvedge_spec::interpret::World;
use selvedge_spec::ir::{Freshness, System};

/// The number of projection steps after which a view counts as never catching up.
const MAX_PROJECTIONS: usize = 10_000;

/// Returns the indices of the views declared `eventual`.
pub(crate) fn eventual_views(system: &System) -> impl Iterator<Item = usize> {
    let views = system.views.iter().enumerate();
    views.filter(|(_, view)| view.freshness == Freshness::Eventual).map(|(index, _)| index)
}

impl Opaque {
    /// Reads the rows of a world, and each view after it has caught up; `None` for a view that never does.
    pub(crate) fn observe_settled(
        &self,
        system: &System,
        world: &OpaqueWorld,
        now: i64,
    ) -> Result<(World, Vec<Option<ViewRows>>), Fault> {
        let Observed { rows, views } = self.observe_at(world, now)?;
        let mut views: Vec<Option<ViewRows>> = views.into_iter().map(Some).collect();
        if self.lags() {
            for view in eventual_views(system) {
                views[view] = self.observe_caught_up(world, view, now)?;
            }
        }
        Ok((rows, views))
    }

    /// Updates one view until it is up to date, and reads it.
    fn observe_caught_up(&self, world: &OpaqueWorld, view: usize, now: i64) -> Result<Option<ViewRows>, Fault> {
        let mut world = world.clone();
        for _ in 0..MAX_PROJECTIONS {
            match self.project(&world, view)? {
                None => return Ok(Some(self.observe_at(&world, now)?.views.swap_remove(view))),
                Some(after) => world = after,
            }
        }
        Ok(None)
    }
}
