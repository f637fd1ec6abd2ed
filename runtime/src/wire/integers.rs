//! The integers of Rust that a field can have besides `i64`.

use super::{Decode, Doc, NotCanonical, Reader, Shape, WireError};
use crate::OutOfRange;

/// An integer whose values all fit an `i64`.
pub trait Integer: Copy {
    /// Widens the integer.
    fn to_int(self) -> i64;

    /// Narrows a number. The declaration proves that it fits; otherwise the result is the nearest value.
    fn from_int(number: i64) -> Self;
}

macro_rules! integers {
    ($($ty:ident $shape:ident,)*) => {$(
        impl Integer for $ty {
            #[inline]
            fn to_int(self) -> i64 {
                self.into()
            }

            #[inline]
            fn from_int(number: i64) -> Self {
                Self::try_from(number).unwrap_or(if number < 0 { Self::MIN } else { Self::MAX })
            }
        }

        impl Decode for $ty {
            fn decode(doc: Doc) -> Result<Self, WireError> {
                let number = i64::decode(doc)?;
                match OutOfRange::check(stringify!($ty), number, Self::MIN.into(), Self::MAX.into()) {
                    None => Ok(Self::from_int(number)),
                    Some(error) => Err(error.into()),
                }
            }

            fn read(from: &mut Reader<'_>) -> Result<Self, NotCanonical> {
                Self::try_from(from.int()?).map_err(|_| NotCanonical)
            }

            fn shape() -> Shape {
                Shape::$shape
            }
        }
    )*};
}

integers! { u8 U8, u16 U16, u32 U32, i8 I8, i16 I16, i32 I32, }
