//! The sender of a request, as the user's code has established it.

use selvedge::serve::Served;
use selvedge::{ActorOf, Authorize};

/// The sender of a request to the store `S`.
#[derive(Clone, Debug)]
pub struct Identity<S: Served> {
    /// `None` stands for all anonymous senders together.
    pub(crate) name: Option<String>,
    /// In the order in which they were given.
    pub(crate) actors: Vec<String>,
    pub(crate) supplied: S::Caller,
}

impl<S: Served> Identity<S> {
    /// A sender with a name that no other has, such as the id of a user. `supplied` is the generated `Caller`, or `()`
    /// if the declaration supplies nothing.
    ///
    /// Two senders share idempotency keys only if they have the same name and supplied values, and act as the same actor.
    #[must_use]
    pub fn new(name: impl Into<String>, supplied: S::Caller) -> Self {
        Self { name: Some(name.into()), actors: Vec::new(), supplied }
    }

    /// Lets the sender use the commands and views `by` this actor too. Without it, it can use only those without `by`.
    ///
    /// Call it for each role of the sender, in a fixed order: it sends a command without `by` as the last one.
    #[must_use]
    pub fn acting_as(mut self, actor: ActorOf<S::Command>) -> Self
    where
        S::Command: Authorize,
    {
        self.actors.push(actor.to_string());
        self
    }
}

impl<S: Served<Caller = ()>> Identity<S> {
    /// A sender that you do not tell from others. All of them share the idempotency keys of
    /// [`run_once`](selvedge_sql::Database::run_once), whatever their actors, so one can get the reply to another.
    #[must_use]
    pub fn anonymous() -> Self {
        Self { name: None, actors: Vec::new(), supplied: () }
    }
}
