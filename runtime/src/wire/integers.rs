//! The wire form of the integers of Rust that a field can have besides `i64`.

use super::{Decode, Doc, NotCanonical, Reader, Shape, WireError};
use crate::__private::Integer;
use crate::OutOfRange;
use alloc::format;

macro_rules! integers {
    ($($ty:ident $shape:ident,)*) => {$(
        impl Decode for $ty {
            fn decode(doc: Doc) -> Result<Self, WireError> {
                let number = i64::decode(doc)?;
                match OutOfRange::check(stringify!($ty), number, Self::MIN.to_int(), Self::MAX.to_int()) {
                    None => Ok(Self::from_int(number)),
                    Some(error) => Err(error.into()),
                }
            }

            fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
                let number = from.int()?;
                let range = Self::MIN.to_int()..=Self::MAX.to_int();
                if range.contains(&number) { Ok(Self::from_int(number)) } else { Err(NotCanonical) }
            }

            fn shape() -> Shape {
                Shape::$shape
            }
        }
    )*};
}

integers! { u8 U8, u16 U16, u32 U32, i8 I8, i16 I16, i32 I32, }

macro_rules! wide_integers {
    ($($ty:ident)*) => {$(
        #[allow(clippy::unnecessary_fallible_conversions, reason = "one text serves all widths")]
        impl Decode for $ty {
            fn decode(doc: Doc) -> Result<Self, WireError> {
                let number = if let Doc::Unsigned(number) = doc { number.into() } else { i128::from(i64::decode(doc)?) };
                Self::try_from(number).map_err(|_| WireError::new(format!("expected a `{}` from 0 to {}, found {number}", stringify!($ty), Self::MAX)))
            }

            fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
                Self::try_from(from.int()?).map_err(|_| NotCanonical)
            }

            fn shape() -> Shape {
                Shape::U64
            }
        }
    )*};
}

wide_integers! { u64 }

#[cfg(not(target_pointer_width = "16"))]
wide_integers! { usize }
