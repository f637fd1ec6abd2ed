//! The roles of outcomes.

/// The reason why a command has an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The author has written it, or it creates a machine.
    Declared,
    /// The author has written it with `=> impossible`. It is a rejection, and a rule says that it never answers.
    Impossible,
    /// `not_due`, the first outcome of a timer.
    NotDue,
    /// `refused`, which answers in a machine where no transition applies.
    Refused,
    /// It stands for no step: see [`Command::lacks_message`](super::Command::lacks_message).
    Idle,
}

impl Role {
    /// Returns true for `not_due` and `refused`, which answer real commands although nobody has written them.
    #[must_use]
    pub fn is_implicit(self) -> bool {
        match self {
            Self::NotDue | Self::Refused => true,
            Self::Declared | Self::Impossible | Self::Idle => false,
        }
    }
}
