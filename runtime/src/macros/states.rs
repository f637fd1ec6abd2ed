//! Rows in any state, carried values, and the methods for illegal calls.

/// Implements the enum over an entity's typed rows: methods for all states, `From` for each typed row, and `Eq`.
///
/// Each variant is given with its state as a type. The identifier after the types is the getter of the key.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_any_state {
    (
        $vis:vis $name:ident<$typed_row:ident, $row:ident, $states:ident> $key_vis:vis $key:ident: $key_type:ty
        { $($state:ident $marker:ty,)* }
    ) => {
        #[automatically_derived]
        impl<R: ::core::cmp::Eq> ::core::cmp::Eq for $name<R> {}

        impl<R: $crate::Hold<$row>> $name<R> {
            /// Wraps a row in the variant of its state.
            fn of(row: R) -> Self {
                match row.state { $($states::$state => Self::$state($typed_row::of(row)),)* }
            }

            /// Returns the state of the row.
            #[must_use]
            pub fn state(&self) -> $states {
                self.row().state
            }

            /// Returns the key of the row.
            #[must_use]
            $key_vis fn $key(&self) -> $key_type {
                self.row().$key()
            }

            /// Borrows the stored data.
            #[must_use]
            $vis fn row(&self) -> &$row {
                self.__holder()
            }

            /// Unwraps the row.
            fn into_row(self) -> R {
                match self { $(Self::$state(typed) => typed.row,)* }
            }

            fn __holder(&self) -> &R {
                match self { $(Self::$state(typed) => &typed.row,)* }
            }

            /// Borrows the holder. Whoever changes the state must call `__rewrap`.
            fn __holder_mut(&mut self) -> &mut R {
                match self { $(Self::$state(typed) => &mut typed.row,)* }
            }

            /// Moves the row to the variant of its new state.
            #[inline]
            fn __rewrap(&mut self) {
                $crate::__private::typed::replace(self, |any| Self::of(any.into_row()));
            }
        }

        $(
            #[automatically_derived]
            impl<R> ::core::convert::From<$typed_row<$marker, R>> for $name<R> {
                fn from(typed: $typed_row<$marker, R>) -> Self {
                    Self::$state(typed)
                }
            }
        )*
    };
}

/// Defines the methods by which a typed row, and a row in any state, carry a value.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_carrier {
    ($vis:vis $typed_row:ident<$row:ident, $any:ident> $($names:ident)*) => {
        $crate::__selvedge_carrier! { @$vis $typed_row<S> $row, self self.row, &self.row, &mut self.row, $($names)* }
        $crate::__selvedge_carrier! { @$vis $any<> $row, self self.into_row(), self.__holder(), self.__holder_mut(), $($names)* }
    };
    (
        @$vis:vis $name:ident<$($state:ident)?> $row:ident, $this:ident $owned:expr, $shared:expr, $unique:expr,
        $carry:ident $carried:ident $carried_mut:ident $into_carried:ident $into_parts:ident
    ) => {
        impl<$($state)?> $name<$($state)?> {
            /// Adds a value that moves with the row through every transition. No check and no wire form sees it.
            $vis fn $carry<R>($this, value: R) -> $name<$($state,)? $crate::With<$row, R>> {
                $name::of($crate::__private::typed::with($crate::__private::DefaultHolder::release($owned), value))
            }
        }

        impl<$($state,)? R> $name<$($state,)? $crate::With<$row, R>> {
            /// Borrows the carried value.
            $vis fn $carried(&$this) -> &R {
                $crate::__private::typed::carried($shared)
            }

            /// Borrows the carried value for changes.
            $vis fn $carried_mut(&mut $this) -> &mut R {
                $crate::__private::typed::carried_mut($unique)
            }

            /// Drops the row and returns the carried value.
            $vis fn $into_carried($this) -> R {
                $crate::__private::typed::into_parts($owned).1
            }

            /// Separates the row and the carried value.
            $vis fn $into_parts($this) -> ($name<$($state)?>, R) {
                let (row, value) = $crate::__private::typed::into_parts($owned);
                ($name::of($crate::__private::DefaultHolder::hold(row)), value)
            }
        }
    };
}

/// Defines the hidden methods for the illegal commands of a state. Calling one is a compile error.
///
/// Each method has a bound that no type satisfies. `for<'illegal>` defers the check to the caller, so that the method
/// itself compiles. The bound is a list of tokens, and not a type or a path, so that the compiler reports it at the
/// declaration instead of in this macro.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_illegal {
    ($typed_row:ident<$state:ty> { $($method:ident($($input:ty),*) [$($bound:tt)+];)* }) => {
        #[doc(hidden)]
        #[allow(unused_lifetimes, clippy::unused_self, clippy::needless_pass_by_value, clippy::extra_unused_lifetimes)]
        #[allow(clippy::too_many_arguments)]
        impl<R> $typed_row<$state, R> {
            $(
                #[doc(hidden)]
                pub fn $method(self $(, _: $input)*) -> $crate::__private::Illegal
                where
                    for<'illegal> $($bound)+,
                {
                    $crate::__private::illegal()
                }
            )*
        }
    };
}

/// Defines hidden methods of a row in any state for commands that need other rows. Calling one is a compile error.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_store_only {
    ($any_row:ident { $($method:ident($($parameter:ty),*) $input:ident;)* }) => {
        #[doc(hidden)]
        #[allow(unused_lifetimes, clippy::unused_self, clippy::needless_pass_by_value, clippy::extra_unused_lifetimes)]
        #[allow(clippy::too_many_arguments)]
        impl<R> $any_row<R> {
            $(
                #[doc(hidden)]
                pub fn $method(self $(, _: $parameter)*) -> $crate::__private::Illegal
                where
                    for<'illegal> $input: $crate::__private::NeedsNoStore,
                {
                    $crate::__private::illegal()
                }
            )*
        }
    };
}
