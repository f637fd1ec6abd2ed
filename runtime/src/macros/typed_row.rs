//! The traits of a typed row.

/// Implements `Debug`, `Eq`, `Hash` and on request `Clone` for a typed row, all with those of its holder, and `TryFrom`.
///
/// Four more forms add the ways to a typed row that take no transition. `@stored` converts from and to stored rows.
/// `@boxed` decodes the enum over typed rows as one, and `@sealed` does so never unchecked. `@wire` derives the rest of
/// the wire form from either.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_typed_row {
    ($name:ident<$row:ident, $any:ident, $state:path> $($clone:ident)?) => {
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

        $(
            #[automatically_derived]
            impl<S, R: ::core::clone::Clone> ::core::clone::$clone for $name<S, R> {
                fn clone(&self) -> Self {
                    Self { row: ::core::clone::Clone::clone(&self.row), state: ::core::marker::PhantomData }
                }
            }
        )?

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
    };
    (@stored $name:ident<$row:ident, $any:ident>) => {
        #[automatically_derived]
        impl<S> ::core::convert::From<$name<S>> for $row {
            fn from(typed: $name<S>) -> Self {
                $crate::__private::DefaultHolder::release(typed.row)
            }
        }

        #[automatically_derived]
        impl ::core::convert::From<$row> for $any {
            fn from(row: $row) -> Self {
                Self::of($crate::__private::DefaultHolder::hold(row))
            }
        }

        #[automatically_derived]
        impl ::core::convert::From<$any> for $row {
            fn from(any: $any) -> Self {
                $crate::__private::DefaultHolder::release(any.into_row())
            }
        }
    };
    (@boxed $row:ident, $any:ident) => {
        #[automatically_derived]
        impl $crate::wire::Decode for $any {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::Decode::decode(doc).map(|row: $row| Self::of($crate::__private::Box::new(row)))
            }

            fn decode_unchecked(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                <$row as $crate::wire::Decode>::decode_unchecked(doc).map(::core::convert::From::from)
            }

            fn read(from: &mut $crate::__private::Reader<'_>) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                $crate::wire::Decode::read(from).map(|row: $row| Self::of($crate::__private::Box::new(row)))
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                <$row as $crate::wire::Decode>::shape()
            }
        }
    };
    (@sealed $row:ident, $any:ident) => {
        #[automatically_derived]
        impl $crate::wire::Decode for $any {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::Decode::decode(doc).map(|row: $row| Self::of($crate::__private::typed::with(row, ())))
            }

            fn shape() -> $crate::__private::Shape {
                <$row as $crate::wire::Decode>::shape()
            }
        }
    };
    (@wire $name:ident<$row:ident, $any:ident, $state:path>) => {
        #[automatically_derived]
        impl<S: $state> $crate::wire::Decode for $name<S> {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                let any: $any = $crate::wire::Decode::decode(doc)?;
                <Self as ::core::convert::TryFrom<$any>>::try_from(any)
                    .map_err(|other| ::core::convert::From::from(other.error))
            }

            fn decode_unchecked(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                let any: $any = $crate::wire::Decode::decode_unchecked(doc)?;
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
                $crate::__private::deserialize(deserializer)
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

        #[automatically_derived]
        impl<R: $crate::Hold<$row>> $crate::__private::Serialize for $any<R> {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                $crate::__private::Serialize::serialize(self.row(), serializer)
            }
        }

        $crate::__selvedge_deserialize! { $any }
    };
}
