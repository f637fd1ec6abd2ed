//! Typed rows, and their methods for illegal calls and bare moves.

/// Implements `Clone`, `Debug`, `Eq`, `Hash` and the wire form of a typed row, all with those of its stored row, and
/// its conversions.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_typed_row {
    ($name:ident<$row:ident, $any:ident, $state:path>) => {
        #[automatically_derived]
        impl<S: $state, R: $crate::Hold<$row>> ::core::convert::TryFrom<$any<R>> for $name<S, R> {
            type Error = $crate::Rejected<$any<R>, $crate::OtherState>;

            fn try_from(any: $any<R>) -> ::core::result::Result<Self, Self::Error> {
                if any.state() == S::STATE {
                    return ::core::result::Result::Ok(Self::of(any.into_row()));
                }
                let error = $crate::__private::typed::other_state(S::STATE.name(), any.state().name());
                ::core::result::Result::Err($crate::Rejected { subject: any, error })
            }
        }

        #[automatically_derived]
        impl<S> ::core::convert::From<$name<S>> for $row {
            fn from(typed: $name<S>) -> Self {
                *typed.row
            }
        }

        #[automatically_derived]
        impl<S: $state> $crate::wire::Decode for $name<S> {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                let any: $any = $crate::wire::Decode::decode(doc)?;
                <Self as ::core::convert::TryFrom<$any>>::try_from(any)
                    .map_err(|other| ::core::convert::From::from(other.error))
            }

            fn shape() -> $crate::__private::Shape {
                <$row as $crate::wire::Decode>::shape()
            }
        }

        #[automatically_derived]
        impl<'de, S: $state> $crate::__private::Deserialize<'de> for $name<S> {
            fn deserialize<Decoder: $crate::__private::Deserializer<'de>>(
                deserializer: Decoder,
            ) -> ::core::result::Result<Self, Decoder::Error> {
                $crate::wire::deserialize(deserializer)
            }
        }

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

        #[automatically_derived]
        impl ::core::convert::From<$row> for $name {
            fn from(row: $row) -> Self {
                Self::of($crate::__private::Box::new(row))
            }
        }

        #[automatically_derived]
        impl ::core::convert::From<$name> for $row {
            fn from(any: $name) -> Self {
                *any.into_row()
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

/// Defines the methods by which a typed row, and a row in any state, carry a value.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_carrier {
    ($typed_row:ident<$row:ident, $any:ident> $($names:ident)*) => {
        $crate::__selvedge_carrier! { @$typed_row<S> $row, self self.row, &self.row, &mut self.row, $($names)* }
        $crate::__selvedge_carrier! { @$any<> $row, self self.into_row(), self.__holder(), self.__holder_mut(), $($names)* }
    };
    (
        @$name:ident<$($state:ident)?> $row:ident, $this:ident $owned:expr, $shared:expr, $unique:expr,
        $carry:ident $carried:ident $carried_mut:ident $into_carried:ident $into_parts:ident
    ) => {
        impl<$($state)?> $name<$($state)?> {
            /// Adds a value that moves with the row through every transition. No check and no wire form sees it.
            pub fn $carry<R>($this, value: R) -> $name<$($state,)? $crate::With<$row, R>> {
                $name::of($crate::__private::typed::with(*$owned, value))
            }
        }

        impl<$($state,)? R> $name<$($state,)? $crate::With<$row, R>> {
            /// Borrows the carried value.
            pub fn $carried(&$this) -> &R {
                $crate::__private::typed::carried($shared)
            }

            /// Borrows the carried value for changes.
            pub fn $carried_mut(&mut $this) -> &mut R {
                $crate::__private::typed::carried_mut($unique)
            }

            /// Drops the row and returns the carried value.
            pub fn $into_carried($this) -> R {
                $crate::__private::typed::into_parts($owned).1
            }

            /// Separates the row, which gets a box, and the carried value.
            pub fn $into_parts($this) -> ($name<$($state)?>, R) {
                let (row, value) = $crate::__private::typed::into_parts($owned);
                ($name::of($crate::__private::Box::new(row)), value)
            }
        }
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
