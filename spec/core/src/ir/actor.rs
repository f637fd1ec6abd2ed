//! Actors, and the lists of them after `by`.

use super::{ActorId, Bound, Name, System};

/// An actor, which issues commands.
#[derive(Clone, Debug)]
pub struct Actor {
    /// The name.
    pub name: Name,
    /// The documentation comment.
    pub docs: String,
}

impl ActorId {
    /// Returns true if the actor may use a command or a view with this `by`.
    #[must_use]
    pub fn is_permitted(self, by: &[Self]) -> bool {
        by.is_empty() || by.contains(&self)
    }
}

impl System {
    /// The actors with their ids.
    pub fn actors_with_ids(&self) -> impl Iterator<Item = (ActorId, &Actor)> {
        self.actors.iter().enumerate().map(|(index, actor)| (ActorId(index), actor))
    }

    /// The names of the actors after a `by`.
    #[must_use]
    pub fn actor_names(&self, by: &[ActorId]) -> Vec<&str> {
        by.iter().map(|id| self.actors[id.0].name.as_str()).collect()
    }

    /// The text after a `by`, such as `clerk, manager`. `None` if there is no `by`.
    #[must_use]
    pub fn actor_list(&self, by: &[ActorId]) -> Option<String> {
        if by.is_empty() { None } else { Some(self.actor_names(by).join(", ")) }
    }
}

impl Bound {
    /// The milliseconds by which the worst clock of these actors is wrong at most. A command without an actor reads the
    /// true time.
    #[must_use]
    pub fn skew_of(&self, by: &[ActorId]) -> i64 {
        by.iter().filter_map(|actor| self.skew.get(actor.0)).copied().max().unwrap_or(0)
    }
}
