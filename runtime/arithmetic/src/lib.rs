//! The operations of the language on integers, and the hash of stored values.
//!
//! The checker, the reader of logs and the SQL store all compute with [`Arithmetic::apply`]. The interpreter has an
//! implementation of its own, and generated code uses Rust's operators, so that a check compares the three.
#![no_std]

/// The 64-bit FNV-1a hash. Cursors, locks, fingerprints and the names of SQL views depend on it, so it never changes.
pub fn fnv1a(bytes: impl IntoIterator<Item = u8>) -> u64 {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0100_0000_01b3;

    bytes.into_iter().fold(OFFSET_BASIS, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(PRIME))
}

/// An operation on two integers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Arithmetic {
    /// `a + b`
    Add,
    /// `a - b`
    Sub,
    /// `a * b`
    Mul,
    /// `a / 3`, rounded down. The divisor is a positive constant.
    Div,
    /// `a % 3`: the remainder of that division, never negative.
    Rem,
    /// `min(a, b)`
    Min,
    /// `max(a, b)`
    Max,
    /// `a & b`, `a | b` or `a ^ b` on this many of the lowest bits, at most 64. The analysis gives it no negative operand.
    Bits(BitOperation, u8),
}

/// An operation on each bit of two integers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum BitOperation {
    /// `a & b`
    And,
    /// `a | b`
    Or,
    /// `a ^ b`
    Xor,
}

impl BitOperation {
    /// The operator as written.
    #[must_use]
    pub fn symbol(self) -> &'static str {
        match self {
            Self::And => "&",
            Self::Or => "|",
            Self::Xor => "^",
        }
    }

    /// Returns the result for all bits.
    #[must_use]
    pub fn apply(self, left: i128, right: i128) -> i128 {
        match self {
            Self::And => left & right,
            Self::Or => left | right,
            Self::Xor => left ^ right,
        }
    }
}

impl Arithmetic {
    /// Every operation but those on bits, which no database computes.
    pub const ALL: [Self; 7] = [Self::Add, Self::Sub, Self::Mul, Self::Div, Self::Rem, Self::Min, Self::Max];

    /// The operator or the function's name as written.
    #[must_use]
    pub fn symbol(self) -> &'static str {
        match self {
            Self::Add => "+",
            Self::Sub => "-",
            Self::Mul => "*",
            Self::Div => "/",
            Self::Rem => "%",
            Self::Min => "min",
            Self::Max => "max",
            Self::Bits(operation, _) => operation.symbol(),
        }
    }

    /// Returns the operation with this [symbol](Self::symbol).
    #[must_use]
    pub fn from_symbol(symbol: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|operation| operation.symbol() == symbol)
    }

    /// Returns the exact result, or `None` if it needs more than 128 bits or the divisor is 0. The static analysis
    /// excludes both for values that have their declared types.
    #[must_use]
    #[inline]
    pub fn apply(self, left: i128, right: i128) -> Option<i128> {
        match self {
            Self::Add => left.checked_add(right),
            Self::Sub => left.checked_sub(right),
            Self::Mul => left.checked_mul(right),
            Self::Div => left.checked_div_euclid(right),
            Self::Rem => left.checked_rem_euclid(right),
            Self::Min => Some(left.min(right)),
            Self::Max => Some(left.max(right)),
            Self::Bits(operation, width) => Some(operation.apply(left, right) & ((1 << width) - 1)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::Arithmetic::{self, Add, Bits, Div, Mul, Rem};
    use super::BitOperation;

    #[test]
    fn an_operation_on_bits_keeps_only_its_width() {
        assert_eq!(Bits(BitOperation::Xor, 8).apply(-1, 0x10f), Some(0xf0));
        assert_eq!(Bits(BitOperation::Or, 64).apply(-2, 1), Some(u64::MAX.into()));
    }

    #[test]
    fn a_symbol_names_one_operation() {
        for operation in Arithmetic::ALL {
            assert_eq!(Arithmetic::from_symbol(operation.symbol()), Some(operation));
        }
        assert_eq!(Arithmetic::from_symbol("^"), None);
    }

    #[test]
    fn division_rounds_down_and_nothing_wraps() {
        assert_eq!([Div.apply(-7, 2), Rem.apply(-7, 2)], [Some(-4), Some(1)]);
        assert_eq!([Add.apply(i128::MAX, 1), Mul.apply(i128::MIN, -1), Div.apply(1, 0)], [None; 3]);
    }
}
