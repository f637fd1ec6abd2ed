//! The integer types in which generated code computes.

use proc_macro2::{Ident, Span, TokenStream};
use quote::{ToTokens, TokenStreamExt};
use selvedge_spec::ir::{IntRange, System, Type, TypeKind};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Integer {
    Unsigned(u8),
    Signed(u8),
    Usize,
}

impl Integer {
    pub(super) const I64: Self = Self::Signed(64);
    pub(super) const I128: Self = Self::Signed(128);

    /// The type in which a number is stored, inside any newtypes.
    pub(super) fn of(ty: &Type, system: &System) -> Self {
        let Type::Named(id) = ty else { return Self::I64 };
        let def = system.type_def(*id);
        let bits = def.name.text.get(1..).and_then(|bits| bits.parse().ok());
        match bits {
            _ if !def.is_rust_integer => Self::I64,
            Some(bits) if def.name.text.starts_with('u') => Self::Unsigned(bits),
            Some(bits) => Self::Signed(bits),
            None => Self::Usize,
        }
    }

    /// The narrowest unsigned type with at least this many bits.
    pub(super) fn unsigned(bits: u8) -> Self {
        Self::Unsigned(bits.max(8).next_power_of_two())
    }

    /// Its greatest size on any target.
    pub(super) const fn bits(self) -> u8 {
        match self {
            Self::Unsigned(bits) | Self::Signed(bits) => bits,
            Self::Usize => 64,
        }
    }

    /// The values that it has on some target.
    pub(super) fn widest(self) -> IntRange {
        if self == Self::Usize { Self::Unsigned(64).narrowest() } else { self.narrowest() }
    }

    /// The values that it has on every target.
    pub(super) fn narrowest(self) -> IntRange {
        match self {
            Self::Unsigned(bits) => IntRange { low: 0, high: (1 << bits) - 1 },
            Self::Signed(bits) => IntRange { low: i128::MIN >> (128 - bits), high: i128::MAX >> (128 - bits) },
            Self::Usize => Self::Unsigned(32).narrowest(),
        }
    }

    /// Returns true if it has all these numbers on every target.
    pub(super) fn holds(self, range: IntRange) -> bool {
        self.narrowest().contains(range.low) && self.narrowest().contains(range.high)
    }

    /// Its values in this reading of the declaration, which is for one width of a `usize`.
    pub(super) fn range_in(self, system: &System) -> IntRange {
        let usize =
            system.types.iter().find(|def| self == Self::Usize && def.is_rust_integer && def.name.text == "usize");
        match usize.map(|def| &def.kind) {
            Some(TypeKind::Newtype(_, limit)) => limit.range().unwrap_or(self.widest()),
            _ => self.widest(),
        }
    }

    fn name(self) -> String {
        match self {
            Self::Unsigned(bits) => format!("u{bits}"),
            Self::Signed(bits) => format!("i{bits}"),
            Self::Usize => "usize".to_owned(),
        }
    }
}

impl ToTokens for Integer {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        tokens.append(Ident::new(&self.name(), Span::call_site()));
    }
}
