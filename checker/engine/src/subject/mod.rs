//! The system under check: code that executes commands.
//!
//! Its type is erased, so the searches are compiled once and not for each store.

mod generated;
mod interpreted;
mod known_rows;
mod opaque;
pub(crate) mod pages;
mod settled;
mod surrounded;

pub use generated::Generated;
pub(crate) use generated::catch_panic;
pub use interpreted::Interpreted;
pub use opaque::Opaque;
pub(crate) use opaque::OpaqueWorld;
pub(crate) use settled::eventual_views;
pub(crate) use surrounded::Surrounded;

use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{Row, Value, World};
use selvedge_spec::ir::{EntityId, System};
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

/// Rows with their entities, which need not be collected in a [`World`].
type SharedRows<'i, 'r> = &'i mut dyn Iterator<Item = (EntityId, &'r Arc<Row>)>;

/// The rows of one view, each with one value for each column.
pub type ViewRows = Vec<Vec<Option<Value>>>;

/// The rows and the views of a store, as a client reads them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Observed {
    /// All rows.
    pub rows: World,
    /// The rows of each view, in the order of declaration. Rows are sorted, because a view promises no order.
    pub views: Vec<ViewRows>,
}

/// A defect of the system under check that leaves nothing to compare.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The code did not answer: it panicked, or no outcome matched.
    NoAnswer(String),
    /// The code produced data that violates the declared wire format.
    Wire(String),
    /// The pages of a view differ from the rows that it must show.
    Pages(selvedge_spec::ir::Freshness, String),
}

/// A system under check. A command is given by its index in the bound.
///
/// Worlds are values: executing a command returns a new world and leaves the old one as it was.
pub trait Subject: Send + Sync + 'static {
    /// The complete state of the system.
    type World: Eq + Hash + Debug + Send + Sync + 'static;

    /// Returns the initial world.
    fn first(&self) -> Self::World;

    /// Executes a command.
    ///
    /// # Errors
    /// If the code panics or its reply is not as declared.
    fn step(&self, world: &Self::World, command: usize) -> Result<(Self::World, Reply), Fault>;

    /// Does the same as [`Subject::step`] at an instant, in milliseconds since 1970. A subject whose declaration reads
    /// the clock must implement this method and [`Subject::observe_at`], and support [`Subject::restore`].
    ///
    /// # Errors
    /// As [`Subject::step`].
    fn step_at(&self, world: &Self::World, command: usize, now: i64) -> Result<(Self::World, Reply), Fault> {
        let _ = now;
        self.step(world, command)
    }

    /// Creates a world with these rows and no other state; `None` if the subject does not support that.
    fn restore(&self, rows: &World) -> Option<Self::World> {
        let _ = rows;
        None
    }

    /// Does the same as [`Subject::restore`] for a sequence of rows.
    #[doc(hidden)]
    fn restore_shared(&self, system: &System, rows: SharedRows<'_, '_>) -> Option<Self::World> {
        let mut world = World::empty(system);
        rows.for_each(|(entity, row)| world.put_shared(entity, Arc::clone(row)));
        self.restore(&world)
    }

    /// Returns true if the subject is the interpreter of this very declaration, so that the two cannot differ.
    #[doc(hidden)]
    fn interprets(&self, system: &System) -> bool {
        let _ = system;
        false
    }

    /// Creates the first world with these rows; `None` if the subject refuses them.
    fn start(&self, rows: &World) -> Option<Self::World> {
        self.restore(rows)
    }

    /// Reads all rows and views.
    ///
    /// # Errors
    /// If they violate the declared wire format.
    fn observe(&self, world: &Self::World) -> Result<Observed, Fault>;

    /// Does the same as [`Subject::observe`] at an instant.
    ///
    /// # Errors
    /// As [`Subject::observe`].
    fn observe_at(&self, world: &Self::World, now: i64) -> Result<Observed, Fault> {
        let _ = now;
        self.observe(world)
    }

    /// Returns true if views declared `eventual` may lag behind the rows. Updating such a view is then a step of its
    /// own.
    fn lags(&self) -> bool {
        false
    }

    /// Executes one step of the projection that updates an `eventual` view, given by its index; `None` if the view is
    /// up to date.
    ///
    /// # Errors
    /// If the code panics.
    fn project(&self, world: &Self::World, view: usize) -> Result<Option<Self::World>, Fault> {
        let _ = (world, view);
        Ok(None)
    }

    /// Says what the system under check is, for the report.
    fn kind(&self) -> SubjectKind;
}
