//! `by` with several actors. A command or a view has one [`Actor`], so each such list is an actor of its own.

use crate::ir::{Actor, ActorId, Name, System};

const SEPARATOR: &str = ", ";

/// The name of the actor that stands for a list after `by`. For a list of one, that is the declared actor.
#[must_use]
pub fn actor_list_name(members: &[Name]) -> String {
    members.iter().map(Name::as_str).collect::<Vec<_>>().join(SEPARATOR)
}

/// Returns true for the name of an actor that stands for several.
#[must_use]
pub fn is_actor_list(name: &Name) -> bool {
    name.text.contains(SEPARATOR)
}

/// The actors that have an `actor` item.
pub fn declared_actors(system: &System) -> impl Iterator<Item = (ActorId, &Actor)> {
    let all = system.actors.iter().enumerate().map(|(index, actor)| (ActorId(index), actor));
    all.filter(|(_, actor)| !is_actor_list(&actor.name))
}

/// The names after the `by` of a command or a view, as written. There are none without `by`.
#[must_use]
pub fn actor_names(system: &System, by: Option<ActorId>) -> Vec<&str> {
    by.map_or_else(Vec::new, |id| system.actors[id.0].name.text.split(SEPARATOR).collect())
}

/// Returns true if a declared actor may use a command or a view with this `by`.
#[must_use]
pub fn permits(system: &System, by: Option<ActorId>, actor: ActorId) -> bool {
    by.is_none() || actor_names(system, by).contains(&system.actors[actor.0].name.as_str())
}
