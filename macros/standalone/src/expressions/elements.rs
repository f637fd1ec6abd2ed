//! Questions about the elements of a list or a set.

use super::code::Code;
use super::condition::condition;
use super::integer::Integer;
use super::interval::interval;
use super::number::exact;
use super::place::{Place, index_ident, item_ident};
use super::reading::Reading;
use crate::scope::mentions;
use proc_macro2::TokenStream;
use quote::{ToTokens, quote};
use selvedge_spec::ir::{Elements, Expr, ListQuery, Path, Type};

/// An iterator over a list, for closures that test its elements.
struct Iteration<'a> {
    /// The reading inside these closures.
    inner: Reading<'a>,
    test: TokenStream,
    /// `.iter()`, with `.enumerate()` if the test reads the index.
    adapters: TokenStream,
    /// The pattern for an item of the iterator.
    item: TokenStream,
}

impl<'a> Iteration<'a> {
    fn new(elements: &Elements, reading: &Reading<'a>) -> Self {
        let inner = reading.in_list(&elements.list);
        let test = condition(&elements.condition, &inner).into_token_stream();
        let item = item_ident(reading.elements.len());
        let index = index_ident(reading.elements.len());
        if mentions(&test, &index) {
            Self { inner, test, adapters: quote!(.iter().enumerate()), item: quote!((#index, #item)) }
        } else {
            Self { inner, test, adapters: quote!(.iter()), item: quote!(#item) }
        }
    }

    /// The adapters that leave the elements which pass the test.
    fn filter(&self) -> TokenStream {
        let Self { test, adapters, item, .. } = self;
        if test.to_string() == "true" { adapters.clone() } else { quote!(#adapters.filter(|&#item| #test)) }
    }
}

/// Calls methods on a list. For one that is absent, the result is `fallback`.
fn on_list(list: &Path, fallback: TokenStream, calls: &TokenStream, reading: &Reading<'_>) -> Code {
    let apply = |list: &Place<'_>| list.innermost(reading.scope).code.then(calls);
    Place::of(list, reading).if_present("items", &Code::tight(fallback), apply)
}

pub(super) fn test(elements: &Elements, reading: &Reading<'_>) -> Code {
    let Iteration { test, adapters, item, .. } = Iteration::new(elements, reading);
    let calls = match elements.query {
        ListQuery::All => quote!(#adapters.all(|#item| #test)),
        ListQuery::First => quote!(#adapters.take(1).any(|#item| #test)),
        _ => quote!(#adapters.any(|#item| #test)),
    };
    on_list(&elements.list, quote!(false), &calls, reading)
}

pub(super) fn number(elements: &Elements, reading: &Reading<'_>) -> (Code, Integer) {
    let scope = reading.scope;
    let on_list = |calls| on_list(&elements.list, quote!(0), &calls, reading);
    let list_type = scope.system.underlying_type(reading.type_of(&elements.list));
    if *list_type == Type::String {
        return (on_list(quote!(.chars().count())), Integer::Usize);
    }
    if *elements == Elements::length(elements.list.clone()) {
        return (on_list(quote!(.len())), Integer::Usize);
    }

    let each = Iteration::new(elements, reading);
    let filter = each.filter();
    let Some(summand) = elements.summand() else { return (on_list(quote!(#filter.count())), Integer::Usize) };
    let value = Place::of(summand, &each.inner).scalar(scope);
    let ty = Integer::of(value.ty, scope.system);
    let item = &each.item;
    if !elements.is_item() {
        let value = value.code.cast(Integer::I128);
        let sum = on_list(quote!(#filter.fold(0_i128, |value, #item| value.wrapping_add(#value))));
        return (sum.then(quote!(.max(i64::MIN as i128).min(i64::MAX as i128))).cast(Integer::I64), Integer::I64);
    }

    let value = value.code;
    let element = item_ident(reading.elements.len());
    match (&elements.condition, list_type) {
        (Expr::Compare(_, _, index), Type::List(_)) if is_index(index, &each.inner) => {
            let index = exact(index, &each.inner).to(Integer::Usize, scope);
            (on_list(quote!(.get(#index).map_or(0, |#element| #value))), ty)
        }
        _ => (on_list(quote!(#filter.next().map_or(0, |#item| #value))), ty),
    }
}

/// Returns true if a number is a `usize` on every target.
fn is_index(number: &Expr, reading: &Reading<'_>) -> bool {
    let is_usize = matches!(exact(number, reading), super::number::Number::Computed(_, Integer::Usize, _));
    is_usize || Integer::Usize.holds(interval(number, reading))
}

/// The list of the elements that satisfy a condition.
pub(super) fn retained(kept: &Elements, reading: &Reading<'_>) -> Code {
    let each = Iteration::new(kept, reading);
    let filter = each.filter();
    let item = &each.item;
    let element = item_ident(reading.elements.len());
    let ty = reading.scope.ty(reading.type_of(&kept.list));
    on_list(&kept.list, quote!(<#ty>::new()), &quote!(#filter.map(|#item| #element.clone()).collect::<#ty>()), reading)
}
