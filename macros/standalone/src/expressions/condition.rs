//! Conditions, without the parts that the state or the types decide.

use super::code::Code;
use super::constant::constant;
use super::elements;
use super::integer::Integer;
use super::interval::{constant_number, interval, single};
use super::number::{Number, common_type, exact};
use super::place::{Form, Place};
use super::reading::Reading;
use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use selvedge_spec::ir::{Comparison, Expr, IntRange, Literal, Path, Root, Slot, Step, Type, TypeOrigin};

pub(crate) enum Truth {
    Known(bool),
    Tested(Code),
}

impl ToTokens for Truth {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        match self {
            Self::Known(truth) => truth.to_tokens(tokens),
            Self::Tested(code) => code.to_tokens(tokens),
        }
    }
}

pub(crate) fn condition(expr: &Expr, reading: &Reading<'_>) -> Truth {
    has_truth(expr, true, reading)
}

/// Tests that a condition holds, or that it does not. So a negation reaches the comparisons.
fn has_truth(expr: &Expr, truth: bool, reading: &Reading<'_>) -> Truth {
    let tested = |code: Code| Truth::Tested(if truth { code } else { code.after(quote!(!)) });
    match expr {
        Expr::Literal(Literal::Bool(value)) => Truth::Known(*value == truth),
        Expr::Exists(_, exists) => Truth::Known((reading.state.is_some() == *exists) == truth),
        Expr::In(_, states) => Truth::Known(reading.state.is_some_and(|it| states.contains(&it)) == truth),
        Expr::Not(inner) => has_truth(inner, !truth, reading),
        Expr::All(parts) if let Some(code) = range_test(parts, reading) => tested(code),
        Expr::All(parts) => joined(parts.iter().map(|part| has_truth(part, truth, reading)), truth),
        Expr::Any(parts) => joined(parts.iter().map(|part| has_truth(part, truth, reading)), !truth),
        Expr::Implies(premise, conclusion) => {
            joined([has_truth(premise, !truth, reading), has_truth(conclusion, truth, reading)], !truth)
        }
        Expr::Is(path, is_some) => presence(path, *is_some == truth, reading),
        Expr::Compare(operator, left, right) => {
            comparison(if truth { *operator } else { operator.negated() }, left, right, reading)
        }
        Expr::Elements(list) => tested(elements::test(list, reading)),
        Expr::Path(path) => tested(Place::of(path, reading).scalar(reading.scope).code),
        _ => unreachable!("a machine reads no other row, and all else is no condition"),
    }
}

/// Joins tests with `&&` if `all`, and otherwise with `||`.
fn joined(parts: impl IntoIterator<Item = Truth>, all: bool) -> Truth {
    let mut result = Truth::Known(all);
    for part in parts {
        result = match (result, part) {
            (result, Truth::Known(truth)) if truth == all => result,
            (_, Truth::Known(truth)) => return Truth::Known(truth),
            (Truth::Known(_), part) => part,
            (Truth::Tested(left), Truth::Tested(right)) => {
                Truth::Tested(left.binary(if all { "&&" } else { "||" }, &right))
            }
        };
    }
    result
}

/// Recognises `low <= x && x <= high` with constant ends.
fn range_test(parts: &[Expr], reading: &Reading<'_>) -> Option<Code> {
    let [Expr::Compare(first, a, b), Expr::Compare(Comparison::Le, again, high)] = parts else { return None };
    let (subject, low) = match first {
        Comparison::Ge => (a, b),
        Comparison::Le => (b, a),
        _ => return None,
    };
    if subject != again {
        return None;
    }
    let [low, high] = [single(interval(low, reading))?, single(interval(high, reading))?];
    let Number::Computed(code, ty, _) = exact(subject, reading) else { return None };
    let is_range = low <= high && ty.holds(IntRange { low, high });
    let [low, high] = [low, high].map(|end| operand(&Number::Constant(end), ty, reading));
    let subject = code.after(quote!(&));
    is_range.then_some(Code::tight(quote!((#low..=#high).contains(#subject))))
}

/// A compared number. A constant is spelled as a byte if the author spells it so.
fn operand(number: &Number, ty: Integer, reading: &Reading<'_>) -> Code {
    if let (Number::Constant(constant), Integer::Unsigned(8)) = (number, ty)
        && let Ok(byte) = u8::try_from(*constant)
        && reading.scope.machine.wording.bytes.contains(&byte)
    {
        return Code::tight(proc_macro2::Literal::byte_character(byte));
    }
    number.to(ty, reading.scope)
}

fn presence(path: &Path, is_some: bool, reading: &Reading<'_>) -> Truth {
    if let (Root::Row, Step::Slot(Slot::Field(id))) = (&path.root, path.steps[0])
        && let Some(owners) = reading.scope.machine.owners.get(&id)
        && reading.state.is_none_or(|state| !owners.contains(&state))
    {
        return Truth::Known(!is_some);
    }
    let place = Place::of(path, reading);
    if !place.may_be_absent() {
        return Truth::Known(is_some);
    }
    Truth::Tested(place.code.then(if is_some { quote!(.is_some()) } else { quote!(.is_none()) }))
}

fn comparison(operator: Comparison, left: &Expr, right: &Expr, reading: &Reading<'_>) -> Truth {
    let is_number = match left {
        Expr::Literal(literal) => constant_number(literal).is_some(),
        Expr::Path(path) => {
            matches!(reading.scope.system.underlying_type(reading.type_of(path)), Type::Int | Type::Timestamp)
        }
        _ => true,
    };
    match (left, right) {
        _ if is_number => of_numbers(operator, &exact(left, reading), &exact(right, reading), reading),
        (Expr::Literal(left), Expr::Literal(right)) => Truth::Known(operator.holds(left.compare(right))),
        (Expr::Literal(_), _) => comparison(operator.mirrored(), right, left, reading),
        (Expr::Path(path), Expr::Literal(literal)) => Truth::Tested(with_constant(operator, path, literal, reading)),
        (Expr::Path(left), Expr::Path(right)) => {
            let no = Code::tight(false);
            let [left, right] = [left, right].map(|path| Place::of(path, reading));
            let compare =
                |left: &Place<'_>, right: &Place<'_>| compared(left).binary(operator.symbol(), &compared(right));
            Truth::Tested(
                left.if_present("lhs", &no, |left| right.if_present("rhs", &no, |right| compare(left, right))),
            )
        }
        _ => unreachable!("all other operands are numbers"),
    }
}

/// The operand for a value that cannot be absent.
fn compared(place: &Place<'_>) -> Code {
    if place.form == Form::Reference { place.code.after(quote!(*)) } else { place.code.clone() }
}

fn of_numbers(operator: Comparison, left: &Number, right: &Number, reading: &Reading<'_>) -> Truth {
    // The orders between the ends of the intervals include each order that is possible.
    let [least, greatest] = [left.range().low.cmp(&right.range().high), left.range().high.cmp(&right.range().low)];
    let orders = [std::cmp::Ordering::Less, std::cmp::Ordering::Equal, std::cmp::Ordering::Greater];
    let mut possible = orders.into_iter().filter(|order| (least..=greatest).contains(order));
    if possible.all(|order| operator.holds(order) == operator.holds(least)) {
        return Truth::Known(operator.holds(least));
    }
    let ty = common_type([left, right], None, reading.scope);
    Truth::Tested(operand(left, ty, reading).binary(operator.symbol(), &operand(right, ty, reading)))
}

/// Compares a value that is no number with a constant.
fn with_constant(operator: Comparison, path: &Path, literal: &Literal, reading: &Reading<'_>) -> Code {
    let scope = reading.scope;
    let no = Code::tight(false);
    let ty = reading.type_of(path);
    if let (Some(TypeOrigin::Tag), Literal::Variant(_, index)) = (scope.system.origin(ty), literal) {
        let whole =
            Place::of(&Path { root: path.root.clone(), steps: path.steps[..path.steps.len() - 1].to_vec() }, reading);
        let variant = scope.ident(&scope.system.variants(whole.ty).expect("it has the tag")[*index].name);
        let ty = scope.ty(whole.ty);
        return whole.if_present("value", &no, |place| {
            let subject = &place.code;
            let matches = Code::tight(quote!(matches!(#subject, #ty::#variant { .. })));
            if operator == Comparison::Eq { matches } else { matches.after(quote!(!)) }
        });
    }

    Place::of(path, reading).if_present("value", &no, |place| {
        let place = place.innermost(scope);
        let constant =
            if let Literal::Text(text) = literal.base() { quote!(#text) } else { constant(literal, place.ty, scope) };
        compared(&place).binary(operator.symbol(), &Code::tight(constant))
    })
}
