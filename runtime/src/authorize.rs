//! The actors of commands at run time.

use core::fmt::{self, Debug, Display};

/// A command that knows its declared actor. `lifecycle!` implements it for `Command` if actors are declared.
pub trait Authorize: Sized {
    /// An enum with one variant for each declared actor.
    type Actor: Copy + Eq + Debug + Display;

    /// Returns the first actor after `by`. `None` means that any actor can issue the command.
    fn actor(&self) -> Option<Self::Actor>;

    /// Returns the command if this actor may issue it.
    ///
    /// # Errors
    /// If the command belongs to another actor.
    fn issued_by(self, actor: Self::Actor) -> Result<Self, Forbidden<Self::Actor>> {
        match self.actor() {
            Some(required) if required != actor => Err(Forbidden { actor, required }),
            _ => Ok(self),
        }
    }
}

/// The enum of a system's actors: `type Actor = selvedge::ActorOf<Command>;`.
pub type ActorOf<C> = <C as Authorize>::Actor;

/// An actor issued the command of another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Forbidden<A> {
    /// The actor that issued the command.
    pub actor: A,
    /// The first actor to which the command belongs.
    pub required: A,
}

impl<A: Display> Display for Forbidden<A> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "`{}` may not issue a command of `{}`", self.actor, self.required)
    }
}

impl<A: Debug + Display> core::error::Error for Forbidden<A> {}
