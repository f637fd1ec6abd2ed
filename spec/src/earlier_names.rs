//! Names of earlier releases. Programs that use them keep compiling; the documentation does not show them.

#[doc(hidden)]
pub use crate::Analysis as Declared;
#[doc(hidden)]
pub use crate::References as Uses;
#[doc(hidden)]
pub use crate::diagnostics as diagnostic;
#[doc(hidden)]
pub use crate::diagnostics::{render_plain as plain, render_plain_lex_error as plain_lex_error};
#[doc(hidden)]
#[cfg(feature = "checks")]
pub use crate::{docgen as document, parse_search_condition as condition};

use crate::Analysis;
use crate::diagnostics::Spans;
use crate::ir::System;

#[doc(hidden)]
pub mod names {
    pub use crate::ir::BUILTIN_RULES;
    pub use crate::spelling::{camel, kebab, nearest, pascal, snake};
}

impl Analysis {
    /// [`Analysis::into_valid`]
    ///
    /// # Errors
    /// As there.
    #[doc(hidden)]
    pub fn sound(self) -> Result<(System, Spans), Box<Self>> {
        self.into_valid()
    }
}

#[cfg(feature = "checks")]
mod diagrams {
    use crate::docgen::{AnyState, Diagram};
    use crate::ir::{EntityId, System};

    impl Diagram {
        /// [`Diagram::new`]
        #[doc(hidden)]
        #[must_use]
        pub fn of(system: &System, entity: EntityId, any: AnyState) -> Self {
            Self::new(system, entity, any)
        }
    }
}
