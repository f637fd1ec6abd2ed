//! The integers of Rust that a field can have besides `i64`.

/// Such an integer.
pub trait Integer: Copy {
    /// `i64`, unless some values of the type are beyond it.
    type Wide;

    /// Widens the integer.
    fn to_int(self) -> Self::Wide;

    /// Narrows a number. The declaration proves that it fits; otherwise the result is the nearest value.
    fn from_int(number: Self::Wide) -> Self;
}

macro_rules! integers {
    ($wide:ident: $($ty:ident)*) => {$(
        #[allow(clippy::unnecessary_fallible_conversions, reason = "one text serves all widths")]
        impl Integer for $ty {
            type Wide = $wide;

            #[inline]
            fn to_int(self) -> $wide {
                $wide::try_from(self).unwrap_or($wide::MAX)
            }

            #[inline]
            fn from_int(number: $wide) -> Self {
                Self::try_from(number).unwrap_or(if number < 0 { Self::MIN } else { Self::MAX })
            }
        }
    )*};
}

integers! { i64: u8 u16 u32 i8 i16 i32 }
integers! { i128: u64 }

// A narrower `usize` could not hold the results that the declaration proves to fit.
#[cfg(not(target_pointer_width = "16"))]
integers! { i128: usize }
