//! Typed rows, and their methods for illegal calls and bare moves.

/// Implements `Clone`, `Debug`, `Eq`, `Hash` and `Serialize` of a typed row, all with those of its stored row.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_typed_row {
    ($name:ident<$row:ident>) => {
        #[automatically_derived]
        impl<S, R: ::core::clone::Clone> ::core::clone::Clone for $name<S, R> {
            fn clone(&self) -> Self {
                Self { row: ::core::clone::Clone::clone(&self.row), state: ::core::marker::PhantomData }
            }
        }

        #[automatically_derived]
        impl<S, R: ::core::fmt::Debug> ::core::fmt::Debug for $name<S, R> {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                f.debug_tuple(::core::stringify!($name)).field(&self.row).finish()
            }
        }

        #[automatically_derived]
        impl<S, R: ::core::cmp::PartialEq> ::core::cmp::PartialEq for $name<S, R> {
            fn eq(&self, other: &Self) -> ::core::primitive::bool {
                self.row == other.row
            }
        }

        #[automatically_derived]
        impl<S, R: ::core::cmp::Eq> ::core::cmp::Eq for $name<S, R> {}

        #[automatically_derived]
        impl<S, R: ::core::hash::Hash> ::core::hash::Hash for $name<S, R> {
            fn hash<Hasher: ::core::hash::Hasher>(&self, hasher: &mut Hasher) {
                ::core::hash::Hash::hash(&self.row, hasher);
            }
        }

        #[automatically_derived]
        impl<S, R: $crate::Hold<$row>> $crate::__private::Serialize for $name<S, R> {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                $crate::__private::Serialize::serialize(&*self.row, serializer)
            }
        }
    };
}

/// Implements the enum over an entity's typed rows: methods for all states, `From` for each typed row, the wire form of
/// the stored row, and `Eq`.
///
/// Each variant is given with its state as a type. The identifier after the types is the getter of the key.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_any_state {
    ($name:ident<$typed_row:ident, $row:ident, $states:ident> $key:ident: $key_type:ty { $($state:ident $marker:ty,)* }) => {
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
            pub fn $key(&self) -> $key_type {
                self.row().$key()
            }

            /// Borrows the stored data.
            #[must_use]
            pub fn row(&self) -> &$row {
                match self { $(Self::$state(typed) => typed.row(),)* }
            }

            /// Unwraps the row.
            fn into_row(self) -> R {
                match self { $(Self::$state(typed) => typed.row,)* }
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

        #[automatically_derived]
        impl<R: $crate::Hold<$row>> $crate::__private::Serialize for $name<R> {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                $crate::__private::Serialize::serialize(self.row(), serializer)
            }
        }

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::Decode::decode(doc).map(|row: $row| Self::of($crate::__private::Box::new(row)))
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                $crate::wire::Decode::read(from).map(|row: $row| Self::of($crate::__private::Box::new(row)))
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                <$row as $crate::wire::Decode>::shape()
            }
        }

        $crate::__selvedge_deserialize! { $name }
    };
}

/// Defines the hidden methods for the illegal commands and moves of a state. Calling one is a compile error.
///
/// Each method has a bound that no type satisfies. `for<'illegal>` defers the check to the caller, so that the method
/// itself compiles. The bound is a list of tokens, and not a type or a path, so that the compiler reports it at the
/// declaration instead of in this macro.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_illegal {
    ($typed_row:ident<$state:ty> { $($method:ident($($input:ident $(, $now:ty)?)?) [$($bound:tt)+];)* }) => {
        #[doc(hidden)]
        #[allow(unused_lifetimes, clippy::unused_self, clippy::needless_pass_by_value, clippy::extra_unused_lifetimes)]
        impl<R> $typed_row<$state, R> {
            $(
                #[doc(hidden)]
                pub fn $method(self $(, _: $input $(, _: $now)?)?) -> $crate::__private::Illegal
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
    ($any_row:ident { $($method:ident($input:ident);)* }) => {
        #[doc(hidden)]
        #[allow(unused_lifetimes, clippy::unused_self, clippy::needless_pass_by_value, clippy::extra_unused_lifetimes)]
        impl<R> $any_row<R> {
            $(
                #[doc(hidden)]
                pub fn $method(self, _: $input) -> $crate::__private::Illegal
                where
                    for<'illegal> $input: $crate::__private::NeedsNoStore,
                {
                    $crate::__private::illegal()
                }
            )*
        }
    };
}

/// Defines the bare moves from a state. A move fails if the row lacks something that the declaration proves for the
/// target state.
///
/// Each method is given with its target state, as a variant and as a type.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_moves {
    ($typed_row:ident<$from:ty, $row:ident, $states:ident> {
        $($(#[$docs:meta])* $method:ident $state:ident $to:ty;)*
    }) => {
        impl<R: $crate::Hold<$row>> $typed_row<$from, R> {
            $(
                $(#[$docs])*
                #[allow(clippy::result_large_err)]
                pub fn $method(
                    mut self,
                ) -> ::core::result::Result<$typed_row<$to, R>, $crate::Rejected<Self, $crate::Unmet>> {
                    match self.row.satisfies($states::$state) {
                        ::core::result::Result::Ok(()) => {
                            self.row.state = $states::$state;
                            ::core::result::Result::Ok($typed_row::of(self.row))
                        }
                        ::core::result::Result::Err(error) => {
                            ::core::result::Result::Err($crate::Rejected { subject: self, error })
                        }
                    }
                }
            )*
        }
    };
}
