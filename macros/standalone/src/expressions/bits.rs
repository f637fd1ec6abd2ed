//! Masks and shifts. The analysis has turned them into sums, products and remainders, of which proofs know more. This module
//! finds them again: `x % 32 + x / 64 * 64 + 32` is `x | 0x20`.

use super::code::Code;
use super::constant::{hexadecimal, literal};
use super::integer::Integer;
use super::interval::{exponent, interval, single};
use super::reading::Reading;
use selvedge_spec::ir::{Arithmetic, BitOperation, Expr};

/// `operand << shift & mask`. A negative shift is one to the right.
#[derive(Clone, Copy)]
struct Term<'e> {
    operand: &'e Expr,
    shift: i32,
    mask: u128,
}

/// A number as the bitwise "or" of some terms and a constant.
pub(super) struct BitFields<'e> {
    terms: Vec<Term<'e>>,
    constant: u128,
    /// True if it is made with a division, a remainder or an operation on bits. A mere product stays one.
    has_selection: bool,
}

/// The bits that a number up to `high` can have.
fn filled(high: u128) -> u128 {
    u128::MAX.checked_shr(high.leading_zeros()).unwrap_or(0)
}

fn shifted(bits: u128, shift: i32) -> Option<u128> {
    if shift >= 0 {
        bits.checked_mul(1_u128.checked_shl(shift.unsigned_abs())?)
    } else {
        bits.checked_shr(shift.unsigned_abs())
    }
}

impl<'e> BitFields<'e> {
    /// Returns `None` unless a sum or a product is better written with masks and shifts, in at most 64 bits. Only the lowest
    /// `bits` of the result count.
    pub(super) fn find(number: &'e Expr, bits: u8, reading: &Reading<'_>) -> Option<Self> {
        let fields = Self::of_operation(number, reading)?.lowest(bits);
        let is_useful = fields.has_selection && !fields.terms.is_empty() && fields.width() <= 64;
        is_useful.then_some(fields)
    }

    fn of(number: &'e Expr, reading: &Reading<'_>) -> Option<Self> {
        let range = interval(number, reading);
        if let Some(constant) = single(range) {
            return Some(Self { terms: Vec::new(), constant: constant.try_into().ok()?, has_selection: false });
        }
        Self::of_operation(number, reading).or_else(|| {
            let mask = filled(range.high.try_into().ok()?);
            (range.low >= 0).then_some(Self {
                terms: vec![Term { operand: number, shift: 0, mask }],
                constant: 0,
                has_selection: false,
            })
        })
    }

    fn of_operation(number: &'e Expr, reading: &Reading<'_>) -> Option<Self> {
        let (operator, left, right) = match number {
            Expr::Convert(_, inner) => return Self::of_operation(inner, reading),
            Expr::Arithmetic(operator, left, right) => (*operator, left, right),
            _ => return None,
        };
        let of = |operand| Self::of(operand, reading);
        let fields = match operator {
            Arithmetic::Mul => {
                return of(left).zip(exponent(right, reading)).and_then(|(it, bits)| it.shifted(bits.into()));
            }
            Arithmetic::Add => {
                let [left, right] = [of(left)?, of(right)?];
                return (left.mask() & right.mask() == 0).then_some(left.or(right));
            }
            Arithmetic::Div => of(left)?.shifted(-i32::from(exponent(right, reading)?))?,
            Arithmetic::Rem => of(left)?.lowest(exponent(right, reading)?),
            Arithmetic::Bits(BitOperation::Or, bits) => of(left)?.or(of(right)?).lowest(bits),
            _ => return None,
        };
        Some(Self { has_selection: true, ..fields })
    }

    fn mask(&self) -> u128 {
        self.terms.iter().fold(self.constant, |mask, term| mask | term.mask)
    }

    fn shifted(mut self, shift: i32) -> Option<Self> {
        self.constant = shifted(self.constant, shift)?;
        for term in &mut self.terms {
            *term = Term { operand: term.operand, shift: term.shift + shift, mask: shifted(term.mask, shift)? };
        }
        self.terms.retain(|term| term.mask != 0);
        Some(self)
    }

    fn lowest(mut self, bits: u8) -> Self {
        let mask = (1 << bits) - 1;
        self.constant &= mask;
        self.terms.iter_mut().for_each(|term| term.mask &= mask);
        self.terms.retain(|term| term.mask != 0);
        self
    }

    fn or(mut self, other: Self) -> Self {
        for term in other.terms {
            match self.terms.iter_mut().find(|it| it.operand == term.operand && it.shift == term.shift) {
                Some(same) => same.mask |= term.mask,
                None => self.terms.push(term),
            }
        }
        Self {
            terms: self.terms,
            constant: self.constant | other.constant,
            has_selection: self.has_selection || other.has_selection,
        }
    }

    /// The number of bits of the result, or of an operand before it is shifted to the right.
    fn width(&self) -> u32 {
        let of_operands = self
            .terms
            .iter()
            .map(|term| term.mask.checked_ilog2().map_or(0, |highest| highest + 1) + term.shift.min(0).unsigned_abs());
        of_operands.fold(self.mask().checked_ilog2().map_or(0, |highest| highest + 1), u32::max)
    }

    /// Returns the expression with its type. `convert` gives an operand modulo the size of a type.
    pub(super) fn code(&self, convert: impl Fn(&Expr, Integer) -> Code, reading: &Reading<'_>) -> (Code, Integer) {
        let ty = Integer::unsigned(self.width().try_into().unwrap_or(u8::MAX));
        let all = ty.widest().high.cast_unsigned();
        let term = |Term { operand, shift, mask }: &Term<'_>| {
            let amount = literal(shift.abs().into(), Integer::I64, reading.scope);
            let code = convert(operand, ty);
            let code = if *shift == 0 { code } else { code.binary(if *shift < 0 { ">>" } else { "<<" }, &amount) };
            let own = filled(interval(operand, reading).high.cast_unsigned()) & all;
            let is_whole = shifted(own, *shift).is_some_and(|bits| bits & all & !(mask | self.constant) == 0);
            if is_whole { code } else { code.binary("&", &hexadecimal(mask.cast_signed())) }
        };
        let constant = (self.constant != 0).then_some(hexadecimal(self.constant.cast_signed()));
        let code = self.terms.iter().map(term).chain(constant).reduce(|left, right| left.binary("|", &right));
        (code.expect("there is a term"), ty)
    }
}
