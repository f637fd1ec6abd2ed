//! Newtypes: constructors, wire forms, `Display` and `Eq`.

/// Implements a newtype's wire form, which is that of the wrapped value, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_newtype {
    ($name:ident($base:ty)) => {
        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::Decode::decode(doc).map(Self)
            }

            fn read(
                from: &mut $crate::__private::Reader<'_>,
            ) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                $crate::wire::Decode::read(from).map(Self)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                <$base as $crate::wire::Decode>::shape()
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the wire form of an integer with a range, `Display`, `TryFrom` and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_ranged_int {
    (@plain $name:ident) => {
        #[automatically_derived]
        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::fmt::Display::fmt(&self.0, f)
            }
        }

        #[automatically_derived]
        impl ::core::convert::TryFrom<::core::primitive::i64> for $name {
            type Error = $crate::OutOfRange;

            fn try_from(value: ::core::primitive::i64) -> ::core::result::Result<Self, $crate::OutOfRange> {
                Self::new(value)
            }
        }
    };
    ($name:ident) => {
        $crate::__selvedge_ranged_int! { @plain $name }

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                let value = $crate::wire::Decode::decode(doc)?;
                ::core::result::Result::Ok(Self::new(value)?)
            }

            fn read(
                from: &mut $crate::__private::Reader<'_>,
            ) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                Self::new(from.int()?).map_err(|_| $crate::__private::NotCanonical)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                $crate::__private::Shape::I64
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the methods and the wire form of a newtype of `Duration`, `Display` and `Eq`. It wraps milliseconds.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_ranged_duration {
    (@plain $name:ident, $low:expr, $high:expr) => {
        impl $name {
            /// The shortest duration.
            pub const MIN: Self = Self($low);
            /// The longest duration.
            pub const MAX: Self = Self($high);

            /// Wraps a duration.
            ///
            /// # Errors
            /// If the duration is outside the range.
            pub const fn new(value: $crate::Duration) -> ::core::result::Result<Self, $crate::OutOfRange> {
                match $crate::OutOfRange::check(::core::stringify!($name), value.as_millis(), $low, $high) {
                    ::core::option::Option::None => ::core::result::Result::Ok(Self(value.as_millis())),
                    ::core::option::Option::Some(error) => ::core::result::Result::Err(error),
                }
            }

            /// Returns the duration.
            #[must_use]
            pub const fn get(&self) -> $crate::Duration {
                $crate::__private::time::duration(self.0)
            }
        }

        #[automatically_derived]
        impl ::core::fmt::Display for $name {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                ::core::fmt::Display::fmt(&self.get(), f)
            }
        }
    };
    ($name:ident, $low:expr, $high:expr) => {
        $crate::__selvedge_ranged_duration! { @plain $name, $low, $high }

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                ::core::result::Result::Ok(Self::new($crate::wire::Decode::decode(doc)?)?)
            }

            fn read(
                from: &mut $crate::__private::Reader<'_>,
            ) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                Self::new($crate::wire::Decode::read(from)?).map_err(|_| $crate::__private::NotCanonical)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                $crate::__private::Shape::I64
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the methods and the wire form of a text with a limited length, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_limited_text {
    (@plain $name:ident($string:ty), $low:literal, $high:literal) => {
        impl $name {
            /// Wraps a string.
            ///
            /// # Errors
            /// If it has fewer or more characters than the type allows.
            pub fn new(
                value: impl ::core::convert::Into<$string>,
            ) -> ::core::result::Result<Self, $crate::WrongLength> {
                let value: $string = ::core::convert::Into::into(value);
                match ::core::iter::Iterator::count(value.chars()) {
                    $low..=$high => ::core::result::Result::Ok(Self(value)),
                    length => ::core::result::Result::Err($crate::WrongLength {
                        type_name: ::core::stringify!($name),
                        length,
                        low: $low,
                        high: $high,
                    }),
                }
            }

            /// Borrows the string.
            #[must_use]
            pub fn as_str(&self) -> &::core::primitive::str {
                self.0.as_str()
            }

            /// Unwraps the string.
            #[must_use]
            pub fn into_inner(self) -> $string {
                self.0
            }
        }
    };
    ($name:ident($string:ty), $low:literal, $high:literal) => {
        $crate::__selvedge_limited_text! { @plain $name($string), $low, $high }

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                ::core::result::Result::Ok(Self::new(<$string as $crate::wire::Decode>::decode(doc)?)?)
            }

            fn read(
                from: &mut $crate::__private::Reader<'_>,
            ) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                Self::new(<$string as $crate::wire::Decode>::read(from)?).map_err(|_| $crate::__private::NotCanonical)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                $crate::__private::Shape::Text
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements `Serialize` as the wrapped value, `Deserialize` with `Decode`, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_newtype_serde {
    ($name:ident) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $name {}

        #[automatically_derived]
        impl $crate::__private::Serialize for $name {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                $crate::__private::Serialize::serialize(&self.0, serializer)
            }
        }

        $crate::__selvedge_deserialize! { $name }
    };
}
