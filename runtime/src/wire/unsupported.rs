//! The error of serializers that take only some types.

use core::fmt::{self, Display};
use serde_core::ser;

/// The value has a type that the serializer does not take.
#[derive(Debug)]
pub(super) struct Unsupported;

impl Display for Unsupported {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("not a value of a generated type")
    }
}

impl core::error::Error for Unsupported {}

impl ser::Error for Unsupported {
    fn custom<T: Display>(_: T) -> Self {
        Self
    }
}

/// Implements methods of `Serializer` that return this error.
macro_rules! unsupported {
    ($($method:ident($($type:ty),*) -> $ok:ty;)*) => {
        $(fn $method(self, $(_: $type),*) -> Result<$ok, Unsupported> { Err(Unsupported) })*
    };
}

pub(super) use unsupported;
