//! Computed numbers as Rust expressions of type `i128`. The declaration's checker guarantees that they do not overflow.

use super::condition::{expand_aggregate, expand_elements};
use super::constant::{expand_constant, expand_unwrapping, expand_wrapping, value_type, wrapped_type};
use super::place::index_ident;
use super::place::{Form, Place, Roots, expand_path, record_fields};
use crate::expand::scope::Scope;
use proc_macro2::{Literal as Token, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Arithmetic, Expr, IntRange, Literal, Time, Type, range, timestamps_of_max};

/// Returns true if an operand is computed, also if the result is a constant that no `Int` has.
pub(super) fn is_computed(operand: &Expr) -> bool {
    match operand {
        Expr::Literal(Literal::Int(number)) => !IntRange::INT.contains(*number),
        other => matches!(
            other,
            Expr::Position(_)
                | Expr::Arithmetic(..)
                | Expr::Convert(..)
                | Expr::Elements(_)
                | Expr::Time(_)
                | Expr::Count(_)
                | Expr::Sum(..)
        ),
    }
}

/// Returns true for a written number, and for a computation whose result the analysis knows.
pub(super) fn is_constant_number(operand: &Expr) -> bool {
    matches!(operand, Expr::Literal(literal) if integer(literal).is_some())
}

/// Expands a number to an expression of type `i128`.
pub(crate) fn expand_number<'a>(number: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    match number {
        Expr::Arithmetic(operator, left, right) => {
            expand_operation(*operator, &expand_number(left, roots, scope), &expand_number(right, roots, scope))
        }
        Expr::Convert(_, inner) => expand_number(inner, roots, scope),
        Expr::Literal(literal) => {
            let token = Token::i128_suffixed(integer(literal).expect("only integers are computed with"));
            quote!(#token)
        }
        Expr::Path(path) => widen(&expand_integer(&expand_path(path, roots, scope), scope)),
        Expr::Elements(elements) => widen(&expand_elements(elements, roots, scope)),
        Expr::Count(_) | Expr::Sum(..) => widen(&expand_aggregate(number, roots, scope)),
        Expr::Position(depth) => {
            let private = scope.private();
            let index = index_ident(*depth);
            quote!(#private::elements::position(#index))
        }
        Expr::Time(time) => expand_time(time, roots, scope),
        _ => unreachable!("only numbers are computed with"),
    }
}

/// Expands an instant to its milliseconds. A function that reads the clock has the parameter `now`.
fn expand_time<'a>(time: &Time, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    let operands = time.operands().map(|operand| expand_number(operand, roots, scope));
    match time {
        Time::Now => quote!(#private::time::now(now)),
        Time::Millis(constant) if let Expr::Literal(literal) = &**constant => {
            let instant = expand_constant(literal, scope);
            widen(&quote!(#private::time::stored(#instant)))
        }
        Time::Millis(_) | Time::Instant(_) => quote!(#(#operands)*),
        Time::Months(..) => quote!(#private::time::months(#(#operands),*)),
        Time::Next(..) => quote!(#private::time::next(#(#operands,)* now)),
    }
}

/// Expands a number to a value of the type of the field that receives it.
pub(crate) fn expand_stored_number<'a>(number: &Expr, ty: &Type, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    if matches!(number, Expr::Time(Time::Instant(millis)) if **millis == Expr::Time(Time::Now)) {
        return wrap(quote!(#private::time::stored_now(now)), ty, scope);
    }

    let value = expand_number(number, roots, scope);
    let narrow = if number.is_instant() { quote!(time::instant) } else { quote!(integer) };

    let mut stored = if is_wide(ty, scope) { value } else { quote!(#private::#narrow(#value)) };
    for operand in timestamps_of_max(number) {
        let exact = expand_timestamp(operand, roots, scope);
        stored = quote!(::core::cmp::Ord::max(#stored, #exact));
    }
    wrap(stored, ty, scope)
}

/// Expands a path or a constant to a `Timestamp`, without newtypes and without rounding.
fn expand_timestamp<'a>(operand: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    match operand {
        Expr::Literal(literal) => expand_constant(literal, scope),
        Expr::Path(path) => {
            let place = expand_path(path, roots, scope);
            let value = place.present_ref(scope);
            let (_, dots) = without_newtypes(&place, scope);
            quote!((*#value) #dots)
        }
        _ => unreachable!("only paths and constants are rounded"),
    }
}

/// Expands a constant or computed key. The flag is false if the value is an `Option`.
///
/// A number beyond the range of its type is no key. Narrowing it would give the key of another row: `Seat[0 - 1]`
/// would be `Seat[0]`.
pub(super) fn expand_key<'a>(key: &Expr, ty: &'a Type, roots: &Roots<'a>, scope: &Scope<'a>) -> (TokenStream, bool) {
    if !matches!(key, Expr::Literal(_) | Expr::Record(..)) {
        let number = expand_number(key, roots, scope);
        let fits = expand_range_test(&widen(&quote!(*key)), ty, scope).map(|fits| quote!(.filter(|key| #fits)));
        let wrapped = wrap(quote!(key), ty, scope);
        let holder = if is_wide(ty, scope) { quote!(i128) } else { quote!(i64) };
        return (quote!(::core::primitive::#holder::try_from(#number).ok() #fits .map(|key| #wrapped)), false);
    }

    let value = expand_key_part(key, ty, roots, scope);
    let tests = expand_range_tests(key, ty, roots, scope);
    if tests.is_empty() {
        return (value, true);
    }
    (quote!(::core::primitive::bool::then(#(#tests)&&*, || #value)), false)
}

/// Tests each computed number in a key that may lie beyond the range of its type.
fn expand_range_tests<'a>(part: &Expr, ty: &'a Type, roots: &Roots<'a>, scope: &Scope<'a>) -> Vec<TokenStream> {
    match part {
        Expr::Record(_, values) => {
            let parts = record_fields(ty, scope).iter().zip(values);
            let present = parts.filter_map(|(field, value)| Some((value.as_ref()?, &field.ty)));
            present.flat_map(|(value, ty)| expand_range_tests(value, ty, roots, scope)).collect()
        }
        Expr::Literal(Literal::Int(_)) => {
            Vec::from_iter(expand_range_test(&expand_number(part, roots, scope), ty, scope))
        }
        _ if is_computed(part) => Vec::from_iter(expand_range_test(&expand_number(part, roots, scope), ty, scope)),
        // A path or a written constant has the type already.
        _ => Vec::new(),
    }
}

/// Tests if an `i128` is a value of a type; `None` unless the type is a number with a range.
fn expand_range_test(number: &TokenStream, ty: &Type, scope: &Scope<'_>) -> Option<TokenStream> {
    let range = range(scope.system, ty);
    if range == IntRange::INT {
        return None;
    }
    let [low, high] = [range.low, range.high].map(Token::i128_suffixed);
    Some(quote!((#low..=#high).contains(&#number)))
}

/// Expands a key that is constant or built of its fields, or one of these. The declaration proves that all it reads is present.
fn expand_key_part<'a>(part: &Expr, ty: &'a Type, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    match part {
        // A computation with a constant result has no newtype.
        Expr::Literal(number @ Literal::Int(_)) => wrap(expand_constant(number, scope), ty, scope),
        Expr::Literal(literal) => expand_constant(literal, scope),
        Expr::Path(path) => expand_path(path, roots, scope).owned(false, false, scope),
        Expr::Record(id, values) => {
            let fields = record_fields(ty, scope).iter().zip(values).map(|(field, value)| {
                let ident = scope.ident(&field.name);
                match value.as_ref().map(|value| expand_key_part(value, &field.ty, roots, scope)) {
                    None => quote!(#ident: ::core::option::Option::None),
                    Some(value) if field.optional => quote!(#ident: ::core::option::Option::Some(#value)),
                    Some(value) => quote!(#ident: #value),
                }
            });
            let record = scope.ident(&scope.system.type_def(*id).name);
            quote!(#record { #(#fields),* })
        }
        number => expand_stored_number(number, ty, roots, scope),
    }
}

/// Returns true for a type that is made from an `i128`.
fn is_wide(ty: &Type, scope: &Scope<'_>) -> bool {
    matches!(value_type(ty.clone(), scope), Type::Named(id) if scope.system.type_def(id).is_wide_integer())
}

/// Wraps an `i64` or a `Timestamp` in the newtypes of a type.
fn wrap(value: TokenStream, ty: &Type, scope: &Scope<'_>) -> TokenStream {
    let Type::Named(id) = value_type(ty.clone(), scope) else { return value };
    expand_wrapping(id, &wrap(value, &wrapped_type(id, scope), scope), scope)
}

fn expand_operation(operator: Arithmetic, left: &TokenStream, right: &TokenStream) -> TokenStream {
    match operator {
        Arithmetic::Add => quote!((#left + #right)),
        Arithmetic::Sub => quote!((#left - #right)),
        Arithmetic::Mul => quote!((#left * #right)),
        // Divisors are positive, so that this rounds down.
        Arithmetic::Div => quote!(::core::primitive::i128::div_euclid(#left, #right)),
        Arithmetic::Rem => quote!(::core::primitive::i128::rem_euclid(#left, #right)),
        Arithmetic::Min => quote!(::core::cmp::Ord::min(#left, #right)),
        Arithmetic::Max => quote!(::core::cmp::Ord::max(#left, #right)),
        Arithmetic::Bits(operation, width) => {
            let operator: TokenStream = operation.symbol().parse().expect("it is written as in Rust");
            let mask = Token::i128_suffixed((1 << width) - 1);
            quote!(((#left #operator #right) & #mask))
        }
    }
}

fn integer(literal: &Literal) -> Option<i128> {
    match literal {
        Literal::Int(value) => Some(*value),
        Literal::Newtype(_, inner) => integer(inner),
        _ => None,
    }
}

fn widen(value: &TokenStream) -> TokenStream {
    quote!(::core::primitive::i128::from(#value))
}

/// The integer or the milliseconds at a place, without newtypes. An absent value is 0: guards test the presence before
/// they read it.
pub(super) fn expand_integer(place: &Place<'_>, scope: &Scope<'_>) -> TokenStream {
    let (ty, mut dots) = without_newtypes(place, scope);
    if ty == Type::Timestamp {
        dots.extend(quote!(.millis()));
    }
    let tokens = &place.tokens;
    if place.form == Form::Plain {
        return quote!(#tokens #dots);
    }
    let option = place.as_option_ref();
    let value = if dots.is_empty() { quote!(*value) } else { quote!(value #dots) };
    quote!(#option.map_or(0, |value| #value))
}

/// The type inside the newtypes at a place, and the tokens that unwrap them.
fn without_newtypes(place: &Place<'_>, scope: &Scope<'_>) -> (Type, TokenStream) {
    let mut ty = value_type(place.ty.clone(), scope);
    let mut dots = TokenStream::new();
    while let Type::Named(id) = ty {
        ty = wrapped_type(id, scope);
        dots.extend(expand_unwrapping(id, scope));
    }
    (ty, dots)
}
