//! The wrapper of a Rust type.

/// Implements the methods and traits of a wrapper that has the constant `FUNCTIONS`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_rust_type {
    ($name:ident($ty:ty), $is_text:literal) => {
        impl $name {
            /// Wraps a value.
            ///
            /// # Errors
            /// If it cannot be written as JSON and read back, such as a number that is not finite.
            pub fn new(value: $ty) -> ::core::result::Result<Self, $crate::wire::WireError> {
                Self::FUNCTIONS.store(value, $is_text).map(Self)
            }

            /// Borrows the value.
            #[must_use]
            pub const fn get(&self) -> &$ty {
                &self.0.value
            }

            /// Unwraps the value.
            #[must_use]
            pub fn into_inner(self) -> $ty {
                self.0.value
            }
        }

        #[automatically_derived]
        impl ::core::clone::Clone for $name {
            fn clone(&self) -> Self {
                Self(Self::FUNCTIONS.copy(&self.0))
            }
        }

        #[automatically_derived]
        impl ::core::fmt::Debug for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                (Self::FUNCTIONS.debug)(&self.0.value, f)
            }
        }

        #[automatically_derived]
        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                Self::FUNCTIONS.display(&self.0, f)
            }
        }

        #[automatically_derived]
        impl ::core::cmp::PartialEq for $name {
            fn eq(&self, other: &Self) -> ::core::primitive::bool {
                Self::FUNCTIONS.compare(&self.0, &other.0).is_eq()
            }
        }

        #[automatically_derived]
        impl ::core::cmp::Eq for $name {}

        #[automatically_derived]
        impl ::core::hash::Hash for $name {
            fn hash<Hasher: ::core::hash::Hasher>(&self, hasher: &mut Hasher) {
                Self::FUNCTIONS.hash(&self.0, hasher);
            }
        }

        #[automatically_derived]
        impl $crate::__private::Serialize for $name {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                Self::FUNCTIONS.serialize(&self.0, $is_text, serializer)
            }
        }

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                Self::FUNCTIONS.decode(doc, $is_text).map(Self)
            }

            fn shape() -> $crate::__private::Shape {
                if $is_text { $crate::__private::Shape::Text } else { $crate::__private::Shape::Json }
            }
        }

        #[automatically_derived]
        impl<'de> $crate::__private::Deserialize<'de> for $name {
            fn deserialize<Decoder: $crate::__private::Deserializer<'de>>(
                deserializer: Decoder,
            ) -> ::core::result::Result<Self, Decoder::Error> {
                Self::FUNCTIONS.deserialize(deserializer, $is_text).map(Self)
            }
        }
    };
    (ordered $name:ident) => {
        #[automatically_derived]
        impl ::core::cmp::Ord for $name {
            fn cmp(&self, other: &Self) -> ::core::cmp::Ordering {
                Self::FUNCTIONS.compare(&self.0, &other.0)
            }
        }

        #[automatically_derived]
        impl ::core::cmp::PartialOrd for $name {
            fn partial_cmp(&self, other: &Self) -> ::core::option::Option<::core::cmp::Ordering> {
                ::core::option::Option::Some(::core::cmp::Ord::cmp(self, other))
            }
        }
    };
    (infallible $name:ident($ty:ty), $is_text:literal) => {
        #[automatically_derived]
        impl ::core::convert::From<$ty> for $name {
            fn from(value: $ty) -> Self {
                Self(Self::FUNCTIONS.store_known(value, $is_text))
            }
        }
    };
}
