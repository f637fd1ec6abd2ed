//! Names of earlier releases. Programs that use them keep compiling; the documentation does not show them.

use crate::ir::{System, Type, TypeKind};

impl System {
    /// [`System::underlying_type`]
    #[doc(hidden)]
    #[must_use]
    pub fn behind<'t>(&'t self, ty: &'t Type) -> &'t Type {
        self.underlying_type(ty)
    }

    /// [`System::underlying_kind`]
    #[doc(hidden)]
    #[must_use]
    pub fn kind_behind<'t>(&'t self, ty: &'t Type) -> Option<&'t TypeKind> {
        self.underlying_kind(ty)
    }
}

#[cfg(feature = "interpreter")]
mod interpreter {
    use crate::interpret::wire::Reply;
    use crate::interpret::{Input, Row, Scope, StepResult, World};
    use crate::ir::{Command, CommandId, EntityId, System};

    impl Reply {
        /// [`Reply::from_step`]
        #[doc(hidden)]
        #[must_use]
        pub fn of(command: CommandId, step: &StepResult) -> Self {
            Self::from_step(command, step)
        }
    }

    impl World {
        /// [`World::merge`]
        #[doc(hidden)]
        #[must_use]
        pub fn together<'a>(system: &System, worlds: impl IntoIterator<Item = &'a Self>) -> Self {
            Self::merge(system, worlds)
        }
    }

    impl<'a> Scope<'a> {
        /// [`Scope::with_command`]
        #[doc(hidden)]
        #[must_use]
        pub fn by(self, command: &'a Command, input: &'a Input) -> Self {
            self.with_command(command, input)
        }

        /// [`Scope::with_basis`]
        #[doc(hidden)]
        #[must_use]
        pub fn issued_on(self, basis: Option<&'a Row>, gone: bool) -> Self {
            self.with_basis(basis, gone)
        }

        /// [`Scope::with_bound_row`]
        #[doc(hidden)]
        #[must_use]
        pub fn of_row(self, entity: EntityId, row: &'a Row) -> Self {
            self.with_bound_row(entity, row)
        }
    }
}
