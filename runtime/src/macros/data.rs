//! Structs and enums: wire forms, `Display`, conversions and `Eq`.

/// Implements a struct's wire form, a map of its fields in declared order, and `Eq`.
///
/// Each field is given as `required` or `optional`, its name, its key and the type of its value, and its encoding if it
/// contains an array. With `satisfies state`,
/// decoding also checks the facts that the declaration proves for the state. A row with rules ends with its `ensure_rules`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_record {
    (@is_present required $value:expr) => { true };
    (@is_present optional $value:expr) => { $value.is_some() };
    (@encoded $method:ident $value:expr) => { &$value };
    (@encoded required $value:expr, $encoding:ty) => { &$crate::__private::encoded::<$encoding, _>(&$value) };
    (@encoded optional $value:expr, $encoding:ty) => { &$value.as_ref().map($crate::__private::encoded::<$encoding, _>) };
    ($name:ident $(satisfies $state:ident)? { $($method:ident $field:ident $key:literal $ty:ty $(as $encoding:ty)?,)* } $($rules:tt)*) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $name {}

        #[automatically_derived]
        impl $crate::__private::Serialize for $name {
            fn serialize<Encoder: $crate::__private::Serializer>(
                &self,
                serializer: Encoder,
            ) -> ::core::result::Result<Encoder::Ok, Encoder::Error> {
                let present = [$($crate::__selvedge_record!(@is_present $method self.$field)),*];
                let mut fields = $crate::__private::begin_struct(serializer, ::core::stringify!($name), &present)?;
                $(fields.$method($key, $crate::__selvedge_record!(@encoded $method self.$field $(, $encoding)?))?;)*
                fields.end()
            }
        }

        #[automatically_derived]
        impl $crate::__private::Record for $name {
            const KEYS: &'static [&'static ::core::primitive::str] = &[$($key),*];
            const SHAPES: $crate::__private::Shapes = &[$(<$ty as $crate::wire::Decode>::shape),*];

            fn from_fields_unchecked<Source: $crate::__private::FieldSource>(
                fields: &mut Source,
            ) -> ::core::result::Result<Self, Source::Error> {
                let record = Self { $($field: fields.$method($key)?,)* };
                $(record.satisfies(record.$state).map_err($crate::wire::WireError::from)?;)?
                ::core::result::Result::Ok(record)
            }

            $($rules)*
        }

        $crate::__selvedge_deserialize! { $name }
    };
}

/// Implements an enum without data: `name`, `Display`, the wire form (the name), and `Eq`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_unit_enum {
    (@plain $ident:ident { $($variant:ident $name:literal,)* }) => {
        impl $ident {
            const __NAMES: &'static [(&'static ::core::primitive::str, Self)] = &[$(($name, Self::$variant)),*];

            /// Returns the name on the wire. That is the declared name, unless a state has a wire name.
            #[must_use]
            pub const fn name(self) -> &'static ::core::primitive::str {
                // Inlined into a `match` on the same value, another `match` would become code for each variant.
                Self::__NAMES[self as ::core::primitive::usize].0
            }
        }

        #[automatically_derived]
        impl ::core::fmt::Display for $ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                f.write_str(self.name())
            }
        }
    };
    ($ident:ident { $($variant:ident $name:literal,)* }) => {
        $crate::__selvedge_unit_enum! { @plain $ident { $($variant $name,)* } }

        #[automatically_derived]
        impl ::core::cmp::Eq for $ident {}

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
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::__private::decode_unit_enum(doc, Self::__NAMES)
            }

            fn read(from: &mut $crate::__private::Reader<'_>) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                $crate::__private::read_unit_enum(from, Self::__NAMES)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                $crate::__private::Shape::Text
            }
        }

        $crate::__selvedge_deserialize! { $ident }
    };
}

/// Implements an enum whose variants each contain a struct: `name`, `From` for each struct, the wire
/// form (a map from the name to the data), and `Eq`.
///
/// Each variant is given as its index, its identifier, its struct and its name. The last one follows `else`, because it is the
/// default arm of a `match`.
#[doc(hidden)]
#[macro_export]
macro_rules! __selvedge_tagged_enum {
    (@plain $ident:ident { $($variant:ident($data:ident) $name:literal,)* }) => {
        impl $ident {
            /// Returns the declared name.
            #[must_use]
            pub const fn name(&self) -> &'static ::core::primitive::str {
                match *self { $(Self::$variant(_) => $name,)* }
            }
        }

        $(
            #[automatically_derived]
            impl ::core::convert::From<$data> for $ident {
                fn from(data: $data) -> Self {
                    Self::$variant(data)
                }
            }
        )*
    };
    ($ident:ident {
        $($index:literal $variant:ident($data:ident) $name:literal,)*
        else $last_index:literal $last:ident($last_data:ident) $last_name:literal
    }) => {
        $crate::__selvedge_tagged_enum! { @plain $ident { $($variant($data) $name,)* $last($last_data) $last_name, } }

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
            $ident { $($name $data,)* $last_name $last_data }
            |index, data| match index {
                $($index => data.decode().map(Self::$variant),)*
                _ => data.decode().map(Self::$last),
            }
        }
    };
    ($ident:ident {}) => {
        $crate::__selvedge_tagged_enum! { @plain $ident {} }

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
    ($ident:ident { $($name:literal $ty:ty),* } |$index:ident, $data:ident| $value:expr) => {
        #[automatically_derived]
        impl ::core::cmp::Eq for $ident {}

        #[automatically_derived]
        impl $crate::wire::Decode for $ident {
            fn decode(doc: $crate::__private::Doc) -> ::core::result::Result<Self, $crate::wire::WireError> {
                $crate::__private::decode_tagged_enum(doc)
            }

            fn read(from: &mut $crate::__private::Reader<'_>) -> ::core::result::Result<Self, $crate::__private::NotCanonical> {
                $crate::__private::read_tagged_enum(from)
            }

            #[inline]
            fn shape() -> $crate::__private::Shape {
                $crate::__private::Shape::Variant(&[$($name),*], &[$(<$ty as $crate::wire::Decode>::shape),*])
            }
        }

        #[automatically_derived]
        impl $crate::__private::TaggedEnum for $ident {
            const NAMES: &'static [&'static ::core::primitive::str] = &[$($name),*];

            fn from_variant<Data: $crate::__private::VariantData>(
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
                $crate::__private::deserialize(deserializer)
            }
        }
    };
}
