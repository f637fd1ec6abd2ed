//! Type-erased subjects. The searches use them, so that they are compiled once and not for each system.

use crate::subject::{Fault, Observed, SharedRows, Subject};
use crate::support::fast_map::hash;
use selvedge_report::report::SubjectKind;
use selvedge_spec::interpret::wire::Reply;
use selvedge_spec::interpret::{self, World};
use selvedge_spec::ir::{Bound, System};
use std::any::Any;
use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A [`Subject`] of any type behind a shared pointer.
#[derive(Clone)]
pub struct Opaque {
    subject: Arc<dyn ErasedSubject>,
    /// The subject's own index of each command, if a search uses only some.
    own_indices: Option<Arc<[usize]>>,
}

/// A [`Subject::World`] of any type behind a shared pointer.
#[derive(Clone)]
pub struct OpaqueWorld(Arc<dyn ErasedWorld>);

/// The object-safe form of [`Subject`].
trait ErasedSubject: Send + Sync {
    fn first(&self) -> OpaqueWorld;
    fn step(&self, world: &OpaqueWorld, command: usize) -> Result<(OpaqueWorld, Reply), Fault>;
    fn step_at(&self, world: &OpaqueWorld, command: usize, now: i64) -> Result<(OpaqueWorld, Reply), Fault>;
    fn observe_at(&self, world: &OpaqueWorld, now: i64) -> Result<Observed, Fault>;
    fn restore(&self, rows: &World) -> Option<OpaqueWorld>;
    fn start(&self, rows: &World) -> Option<OpaqueWorld>;
    fn observe(&self, world: &OpaqueWorld) -> Result<Observed, Fault>;
    fn restore_shared(&self, system: &System, rows: SharedRows<'_, '_>) -> Option<OpaqueWorld>;
    fn interprets(&self, system: &System) -> bool;
    fn lags(&self) -> bool;
    fn project(&self, world: &OpaqueWorld, view: usize) -> Result<Option<OpaqueWorld>, Fault>;
    fn kind(&self) -> SubjectKind;
}

/// The object-safe form of `Eq + Hash`.
pub(crate) trait ErasedWorld: Any + Debug + Send + Sync {
    fn equals(&self, other: &dyn ErasedWorld) -> bool;
    fn hash_value(&self) -> u64;
}

impl Opaque {
    /// Erases the type of a subject.
    #[must_use]
    pub fn new(subject: impl Subject) -> Self {
        Self { subject: Arc::new(subject), own_indices: None }
    }

    /// Returns the subject with only these commands, which get the indices 0, 1, ...
    pub(crate) fn with_only(&self, commands: &[usize]) -> Self {
        let own_indices = commands.iter().map(|command| self.own_index(*command)).collect();
        Self { subject: Arc::clone(&self.subject), own_indices: Some(own_indices) }
    }

    fn own_index(&self, command: usize) -> usize {
        self.own_indices.as_ref().map_or(command, |indices| indices[command])
    }

    /// Calls [`Subject::first`].
    #[must_use]
    pub fn first(&self) -> OpaqueWorld {
        self.subject.first()
    }

    /// Returns the worlds in which the bound starts, each once.
    ///
    /// # Errors
    /// If the subject cannot load the first rows.
    pub fn first_worlds(&self, system: &System, bound: &Bound) -> Result<Arc<[OpaqueWorld]>, String> {
        let rows = if bound.start.is_empty() { Vec::new() } else { interpret::first_worlds(system, bound) };
        self.start_all(&rows)
    }

    /// Creates worlds with these rows; without any, the subject's own first world.
    pub(crate) fn start_all(&self, worlds: &[World]) -> Result<Arc<[OpaqueWorld]>, String> {
        if worlds.is_empty() {
            return Ok([self.first()].into());
        }
        let restore =
            |rows: &World| self.subject.start(rows).ok_or_else(|| "the store refuses the first rows".to_owned());
        worlds.iter().map(restore).collect()
    }

    /// Calls [`Subject::step`].
    ///
    /// # Errors
    /// If the code panics or its reply is not as declared.
    ///
    /// # Panics
    /// If the world belongs to a subject of another type. So do all methods that take a world.
    pub fn step(&self, world: &OpaqueWorld, command: usize) -> Result<(OpaqueWorld, Reply), Fault> {
        self.subject.step(world, self.own_index(command))
    }

    /// Calls [`Subject::step_at`].
    pub(crate) fn step_at(&self, world: &OpaqueWorld, command: usize, now: i64) -> Result<(OpaqueWorld, Reply), Fault> {
        self.subject.step_at(world, self.own_index(command), now)
    }

    /// Calls [`Subject::observe_at`].
    pub(crate) fn observe_at(&self, world: &OpaqueWorld, now: i64) -> Result<Observed, Fault> {
        self.subject.observe_at(world, now)
    }

    /// Calls [`Subject::restore`].
    #[must_use]
    pub fn restore(&self, rows: &World) -> Option<OpaqueWorld> {
        self.subject.restore(rows)
    }

    /// Calls [`Subject::restore_shared`].
    pub(crate) fn restore_shared(&self, system: &System, rows: SharedRows<'_, '_>) -> Option<OpaqueWorld> {
        self.subject.restore_shared(system, rows)
    }

    /// Calls [`Subject::interprets`].
    pub(crate) fn interprets(&self, system: &System) -> bool {
        self.subject.interprets(system)
    }

    /// Calls [`Subject::observe`].
    ///
    /// # Errors
    /// If rows or views violate the declared wire format.
    pub fn observe(&self, world: &OpaqueWorld) -> Result<Observed, Fault> {
        self.subject.observe(world)
    }

    /// Calls [`Subject::lags`].
    #[must_use]
    pub fn lags(&self) -> bool {
        self.subject.lags()
    }

    /// Calls [`Subject::project`].
    ///
    /// # Errors
    /// If the code panics.
    pub fn project(&self, world: &OpaqueWorld, view: usize) -> Result<Option<OpaqueWorld>, Fault> {
        self.subject.project(world, view)
    }

    /// Calls [`Subject::kind`].
    #[must_use]
    pub fn kind(&self) -> SubjectKind {
        self.subject.kind()
    }
}

impl Debug for Opaque {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.kind().words())
    }
}

impl OpaqueWorld {
    pub(crate) fn new(world: impl ErasedWorld) -> Self {
        Self(Arc::new(world))
    }

    /// Recovers the world's own type.
    pub(crate) fn downcast<W: ErasedWorld>(&self) -> &W {
        (&*self.0 as &dyn Any).downcast_ref().expect("a world belongs to the subject that created it")
    }
}

impl PartialEq for OpaqueWorld {
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0) || self.0.equals(&*other.0)
    }
}

impl Eq for OpaqueWorld {}

impl Hash for OpaqueWorld {
    fn hash<H: Hasher>(&self, state: &mut H) {
        // The world hashes itself: a `dyn Hasher` would cost a virtual call for each of its fields.
        state.write_u64(self.0.hash_value());
    }
}

impl Debug for OpaqueWorld {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl<S: Subject> ErasedSubject for S {
    fn first(&self) -> OpaqueWorld {
        OpaqueWorld::new(Subject::first(self))
    }

    fn step(&self, world: &OpaqueWorld, command: usize) -> Result<(OpaqueWorld, Reply), Fault> {
        let (after, reply) = Subject::step(self, world.downcast(), command)?;
        Ok((OpaqueWorld::new(after), reply))
    }

    fn step_at(&self, world: &OpaqueWorld, command: usize, now: i64) -> Result<(OpaqueWorld, Reply), Fault> {
        let (after, reply) = Subject::step_at(self, world.downcast(), command, now)?;
        Ok((OpaqueWorld::new(after), reply))
    }

    fn observe_at(&self, world: &OpaqueWorld, now: i64) -> Result<Observed, Fault> {
        Subject::observe_at(self, world.downcast(), now)
    }

    fn restore(&self, rows: &World) -> Option<OpaqueWorld> {
        Subject::restore(self, rows).map(OpaqueWorld::new)
    }

    fn start(&self, rows: &World) -> Option<OpaqueWorld> {
        Subject::start(self, rows).map(OpaqueWorld::new)
    }

    fn observe(&self, world: &OpaqueWorld) -> Result<Observed, Fault> {
        Subject::observe(self, world.downcast())
    }

    fn restore_shared(&self, system: &System, rows: SharedRows<'_, '_>) -> Option<OpaqueWorld> {
        Subject::restore_shared(self, system, rows).map(OpaqueWorld::new)
    }

    fn interprets(&self, system: &System) -> bool {
        Subject::interprets(self, system)
    }

    fn lags(&self) -> bool {
        Subject::lags(self)
    }

    fn project(&self, world: &OpaqueWorld, view: usize) -> Result<Option<OpaqueWorld>, Fault> {
        Ok(Subject::project(self, world.downcast(), view)?.map(OpaqueWorld::new))
    }

    fn kind(&self) -> SubjectKind {
        Subject::kind(self)
    }
}

impl<W: Any + Eq + Hash + Debug + Send + Sync> ErasedWorld for W {
    fn equals(&self, other: &dyn ErasedWorld) -> bool {
        (other as &dyn Any).downcast_ref().is_some_and(|other| self == other)
    }

    fn hash_value(&self) -> u64 {
        hash(self)
    }
}

#[cfg(test)]
mod tests {
    use crate::subject::opaque::*;

    #[test]
    fn worlds_are_equal_if_type_and_value_are() {
        let world = OpaqueWorld::new(1u32);
        assert!(world == world.clone() && world == OpaqueWorld::new(1u32));
        assert!(world != OpaqueWorld::new(2u32) && world != OpaqueWorld::new(1u64));
        assert_eq!(hash(world.clone()), hash(OpaqueWorld::new(1u32)));
        assert_ne!(hash(world.clone()), hash(OpaqueWorld::new(2u32)));
        assert_eq!((format!("{world:?}"), *world.downcast::<u32>()), ("1".to_owned(), 1));
    }

    #[test]
    #[should_panic(expected = "a world belongs to the subject that created it")]
    fn a_world_of_another_subject_panics() {
        OpaqueWorld::new(1u32).downcast::<u64>();
    }
}
