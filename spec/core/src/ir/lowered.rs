//! The system that a check explores, as opposed to the one that the author wrote.

use super::System;
use std::borrow::Cow;
use std::ops::{Deref, DerefMut};
use std::sync::Arc;

/// A declaration in the form that searches and proofs execute: its messages can be rows of
/// [hidden](super::Entity::is_hidden) entities. Declared items keep their ids.
///
/// It dereferences to that form. Whatever is shown to the author takes [`as_declared`](Self::as_declared).
#[derive(Clone, Debug)]
pub struct LoweredSystem {
    system: System,
    /// `None` if nothing was added.
    declared: Option<Arc<System>>,
}

impl LoweredSystem {
    /// Pairs a declaration with a copy to which hidden entities were added.
    #[must_use]
    pub fn new(declared: Arc<System>, system: System) -> Self {
        Self { system, declared: Some(declared) }
    }

    /// Adds no rows for messages, so a command with `from` can be sent at any time and with any inputs.
    #[must_use]
    pub fn without_messages(system: System) -> Self {
        Self { system, declared: None }
    }

    /// The same declaration, executed as a system that was derived from this form.
    #[must_use]
    pub fn executed_as(&self, system: System) -> Self {
        Self { system, declared: self.declared.clone() }
    }

    /// The declaration as written.
    #[must_use]
    pub fn as_declared(&self) -> &System {
        self.declared.as_deref().unwrap_or(&self.system).as_declared()
    }

    /// The [service](System::service) of the declaration as written.
    #[must_use]
    pub fn service(&self) -> Cow<'_, System> {
        self.as_declared().service()
    }
}

impl Deref for LoweredSystem {
    type Target = System;

    fn deref(&self) -> &System {
        &self.system
    }
}

impl DerefMut for LoweredSystem {
    fn deref_mut(&mut self) -> &mut System {
        &mut self.system
    }
}
