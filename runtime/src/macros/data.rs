//! Data types: wire forms, `Display`, conversions and `Eq`.

/// Implements a struct's wire form, a map of its fields in declared order, and `Eq`.
///
/// Each field is given as `required` or `optional`, its name and its key. With `satisfies state`, decoding also checks
/// the facts that the declaration proves for the state.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_record {
    ($name:ident $(satisfies $state:ident)? { $($method:ident $field:ident $key:literal,)* }) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $name {}

        #[automatically_derived]
        impl $crate::__private::Serialize for $name {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                let mut fields = $crate::__private::StructEncoder::new::<Self>(serializer, ::core::stringify!($name))?;
                $(fields.$method($key, &self.$field)?;)*
                fields.end()
            }
        }

        #[automatically_derived]
        impl $crate::wire::Record for $name {
            const KEYS: &'static [&'static ::core::primitive::str] = &[$($key),*];

            fn from_fields<Source: $crate::wire::FieldSource>(
                fields: &mut Source,
            ) -> ::core::result::Result<Self, Source::Error> {
                let record = Self { $($field: fields.$method($key)?,)* };
                $(record.satisfies(record.$state).map_err($crate::wire::WireError::from)?;)?
                ::core::result::Result::Ok(record)
            }
        }

        $crate::__selvedge_deserialize! { $name }
    };
}

/// Implements a newtype's wire form, which is that of the wrapped value, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_newtype {
    ($name:ident) => {
        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::Decode::decode(doc).map(Self)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                $crate::wire::Decode::read(from).map(Self)
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the wire form of an integer with a range, `Display`, `TryFrom` and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_ranged_int {
    ($name:ident) => {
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

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                let value = $crate::wire::Decode::decode(doc)?;
                ::core::result::Result::Ok(Self::new(value)?)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                Self::new(from.int()?).map_err(|_| $crate::wire::NotCanonical)
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the methods and the wire form of a newtype of `Duration`, `Display` and `Eq`. It wraps milliseconds.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_ranged_duration {
    ($name:ident, $low:expr, $high:expr) => {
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

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                ::core::result::Result::Ok(Self::new($crate::wire::Decode::decode(doc)?)?)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                Self::new($crate::wire::Decode::read(from)?).map_err(|_| $crate::wire::NotCanonical)
            }
        }

        $crate::__selvedge_newtype_serde! { $name }
    };
}

/// Implements the methods and the wire form of a text with a limited length, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_limited_text {
    ($name:ident($string:ty), $low:literal, $high:literal) => {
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

        #[automatically_derived]
        impl $crate::wire::Decode for $name {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                ::core::result::Result::Ok(Self::new(<$string as $crate::wire::Decode>::decode(doc)?)?)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                Self::new(<$string as $crate::wire::Decode>::read(from)?).map_err(|_| $crate::wire::NotCanonical)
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

/// Implements an enum without data: `name`, `Display`, the wire form (the name), and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_unit_enum {
    ($ident:ident { $($variant:ident $name:literal,)* }) => {
        impl $ident {
            const NAMES: &'static [(&'static ::core::primitive::str, Self)] = &[$(($name, Self::$variant)),*];

            /// Returns the name on the wire. That is the declared name, unless a state has a wire name.
            #[must_use]
            pub const fn name(self) -> &'static ::core::primitive::str {
                match self { $(Self::$variant => $name,)* }
            }
        }

        #[automatically_derived]
        impl ::core::cmp::Eq for $ident {}

        #[automatically_derived]
        impl ::core::fmt::Display for $ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                f.write_str(self.name())
            }
        }

        #[automatically_derived]
        impl $crate::__private::Serialize for $ident {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                serializer.serialize_str(self.name())
            }
        }

        #[automatically_derived]
        impl $crate::wire::Decode for $ident {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::decode_unit_enum(doc, Self::NAMES)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                $crate::wire::read_unit_enum(from, Self::NAMES)
            }
        }

        $crate::__selvedge_deserialize! { $ident }
    };
}

/// Implements an enum whose variants each contain the struct of the same name: `name`, `From` for each struct, the wire
/// form (a map from the name to the data), and `Eq`.
///
/// Each variant is given as its index, its identifier and its name. The last one follows `else`, because it is the
/// default arm of a `match`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_tagged_enum {
    ($ident:ident {
        $($index:literal $variant:ident $name:literal,)*
        else $last_index:literal $last:ident $last_name:literal
    }) => {
        impl $ident {
            /// Returns the declared name.
            #[must_use]
            pub const fn name(&self) -> &'static ::core::primitive::str {
                match self {
                    $(Self::$variant(_) => $name,)*
                    Self::$last(_) => $last_name,
                }
            }
        }

        $(
            #[automatically_derived]
            impl ::core::convert::From<$variant> for $ident {
                fn from(data: $variant) -> Self {
                    Self::$variant(data)
                }
            }
        )*

        #[automatically_derived]
        impl ::core::convert::From<$last> for $ident {
            fn from(data: $last) -> Self {
                Self::$last(data)
            }
        }

        #[automatically_derived]
        impl $crate::__private::Serialize for $ident {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                let enum_name = ::core::stringify!($ident);
                match self {
                    $(Self::$variant(data) => {
                        $crate::__private::encode_variant(serializer, enum_name, $index, $name, data)
                    })*
                    Self::$last(data) => {
                        $crate::__private::encode_variant(serializer, enum_name, $last_index, $last_name, data)
                    }
                }
            }
        }

        $crate::__selvedge_tagged_enum_form! {
            $ident { $($name,)* $last_name }
            |index, data| match index {
                $($index => data.decode().map(Self::$variant),)*
                _ => data.decode().map(Self::$last),
            }
        }
    };
    ($ident:ident {}) => {
        impl $ident {
            /// Returns the declared name.
            #[must_use]
            pub const fn name(&self) -> &'static ::core::primitive::str {
                match *self {}
            }
        }

        #[automatically_derived]
        impl $crate::__private::Serialize for $ident {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                _: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                match *self {}
            }
        }

        $crate::__selvedge_tagged_enum_form! { $ident {} |index, _data| $crate::__private::no_variant(index) }
    };
}

/// Implements decoding from a map with the variant's name as its only key, and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_tagged_enum_form {
    ($ident:ident { $($name:literal),* } |$index:ident, $data:ident| $value:expr) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $ident {}

        #[automatically_derived]
        impl $crate::wire::Decode for $ident {
            fn decode(doc: $crate::wire::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::wire::decode_tagged_enum(doc)
            }

            fn read(from: &mut $crate::wire::Reader<'_>) -> ::core::result::Result<Self, $crate::wire::NotCanonical> {
                $crate::wire::read_tagged_enum(from)
            }
        }

        #[automatically_derived]
        impl $crate::wire::TaggedEnum for $ident {
            const NAMES: &'static [&'static ::core::primitive::str] = &[$($name),*];

            fn from_variant<Data: $crate::wire::VariantData>(
                $index: ::core::primitive::usize,
                $data: Data,
            ) -> ::core::result::Result<Self, Data::Error> {
                $value
            }
        }

        $crate::__selvedge_deserialize! { $ident }
    };
}

/// Implements `Deserialize` with `Decode`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_deserialize {
    ($name:ident) => {
        #[automatically_derived]
        impl<'de> $crate::__private::Deserialize<'de> for $name {
            fn deserialize<Decoder: $crate::__private::Deserializer<'de>>(
                deserializer: Decoder,
            ) -> ::core::result::Result<Self, Decoder::Error> {
                $crate::wire::deserialize(deserializer)
            }
        }
    };
}
