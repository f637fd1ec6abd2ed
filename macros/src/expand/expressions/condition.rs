//! Conditions as Rust expressions of type `bool`.
//!
//! The declaration's checker guarantees that a guard never depends on an absent field. A comparison through an absent
//! field may therefore have any result; it is `false`.

use super::addressed_row::AddressedRow;
use super::constant::{expand_compared_constant, expand_unwrapping, value_type, wrapped_type};
use super::number::{expand_integer, expand_number, is_computed, is_constant_number};
use super::place::{Form, Place, Roots, bound_ident, expand_exists, expand_lookup, expand_path};
use super::simplify_guard::simplify;
use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::quote;
use selvedge_spec::ir::{Comparison, Elements, Entity, Expr, ListQuery, Literal, Path, Root, Rows, StateId, Type};
use std::collections::BTreeSet;

/// Expands a condition to an expression of type `bool`, without the parts that the known row decides.
pub(crate) fn expand_condition<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    expand_simplified(&simplify(expr, roots.addressed), roots, scope)
}

fn expand_simplified<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    match expr {
        Expr::All(parts) if parts.is_empty() => quote!(true),
        Expr::Any(parts) if parts.is_empty() => quote!(false),
        Expr::All(parts) => {
            let parts = parts.iter().map(|part| expand_part(part, roots, scope));
            quote!(#(#parts)&&*)
        }
        Expr::Any(parts) => {
            let parts = parts.iter().map(|part| expand_part(part, roots, scope));
            quote!(#(#parts)||*)
        }
        Expr::Not(inner) => {
            let inner = expand_simplified(inner, roots, scope);
            quote!(!(#inner))
        }
        Expr::Compare(comparison, left, right) => expand_comparison(*comparison, left, right, roots, scope),
        Expr::Is(path, some) => {
            let place = expand_path(path, roots, scope);
            let tokens = &place.tokens;
            match (place.form, some) {
                (Form::Plain, some) => quote!(#some),
                (_, true) => quote!(#tokens.is_some()),
                (_, false) => quote!(#tokens.is_none()),
            }
        }
        Expr::In(root, states) => expand_state_test(root, states, roots, scope),
        Expr::Exists(Root::Other(lookup), expected) => {
            let exists = expand_exists(lookup, roots, scope);
            if *expected { exists } else { quote!(!#exists) }
        }
        Expr::Exists(Root::Row, expected) if roots.addressed == AddressedRow::Optional => {
            let row = &roots.row;
            if *expected { quote!(#row.is_some()) } else { quote!(#row.is_none()) }
        }
        Expr::Quantified { .. } | Expr::Unique(..) => expand_quantifier(expr, roots, scope),
        Expr::Elements(elements) => expand_elements(elements, roots, scope),
        // A Boolean field.
        Expr::Path(_) => with_operand(expr, &quote!(value), roots, scope, |value| value.unwrapped(0, scope)),
        Expr::Literal(_) | Expr::Exists(..) | Expr::Implies(..) => unreachable!("`simplify_guard` removes these"),
        Expr::Record(..) => unreachable!("a record is the key of a row"),
        Expr::Gone => unreachable!("only rules use `gone`"),
        Expr::Position(_)
        | Expr::Count(_)
        | Expr::Sum(..)
        | Expr::Arithmetic(..)
        | Expr::Convert(..)
        | Expr::Time(_) => {
            unreachable!("a number is an operand of a comparison")
        }
    }
}

/// Tests if a row is in one of some states. The test of a missing row is `false`.
fn expand_state_test<'a>(root: &Root, states: &BTreeSet<StateId>, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let matches = |entity: &Entity, row: &TokenStream| {
        let root = &roots.root;
        let state_enum = scope.state_enum(entity);
        let states = states.iter().map(|state| scope.ident(&entity.state(*state).name));
        quote!(::core::matches!(#row.state, #(#root #state_enum::#states)|*))
    };
    match root {
        Root::Bound(depth) => {
            let row = bound_ident(*depth);
            matches(roots.bound[*depth], &quote!(#row))
        }
        Root::Other(lookup) => {
            let row = expand_lookup(lookup, roots, scope);
            let matches = matches(scope.system.entity(lookup.entity), &quote!(inner));
            quote!(#row.is_some_and(|inner| #matches))
        }
        Root::Row if roots.addressed == AddressedRow::Optional => {
            let row = &roots.row;
            let matches = matches(roots.entity, &quote!(inner));
            quote!(#row.is_some_and(|inner| #matches))
        }
        Root::Row => matches(roots.entity, &roots.row),
        Root::Input | Root::Key(..) | Root::Element(_) => unreachable!("only rows have a state"),
        Root::Before | Root::After | Root::Basis => unreachable!("only rules have these rows"),
    }
}

/// Expands a part of a conjunction or disjunction, in parentheses if it is one itself.
fn expand_part<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let tokens = expand_simplified(expr, roots, scope);
    match expr {
        Expr::All(parts) | Expr::Any(parts) if parts.len() > 1 => quote!((#tokens)),
        _ => tokens,
    }
}

fn expand_comparison<'a>(
    comparison: Comparison,
    left: &Expr,
    right: &Expr,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
) -> TokenStream {
    let operator: TokenStream = comparison.symbol().parse().expect("comparisons are written as in Rust");
    // Nothing would give a type to two constants, so Rust would cut them down to `i32`.
    if is_computed(left) || is_computed(right) || (is_constant_number(left) && is_constant_number(right)) {
        let (left, right) = (expand_number(left, roots, scope), expand_number(right, roots, scope));
        return quote!(#left #operator #right);
    }
    // A constant is compared without its newtypes, so the other operand is unwrapped as many times.
    // Newtypes have no order, and a computation with a constant result is a plain integer.
    let is_plain = |side: &Expr| matches!(side, Expr::Literal(Literal::Int(_)));
    let is_equality = matches!(comparison, Comparison::Eq | Comparison::Ne) && !is_plain(left) && !is_plain(right);
    let depth = |side| if is_equality { newtype_depth(side) } else { wrapped_depth(side, roots, scope) };
    let depth = depth(left).max(depth(right));
    with_operand(left, &quote!(left), roots, scope, |l| {
        let l = l.unwrapped(depth, scope);
        with_operand(right, &quote!(right), roots, scope, |r| {
            let r = r.unwrapped(depth, scope);
            quote!(#l #operator #r)
        })
    })
}

/// One operand of a comparison.
struct Operand {
    /// A place of type `T`, or a variable of type `&T`.
    tokens: TokenStream,
    is_ref: bool,
    /// The type of a path. Constants need no unwrapping and have none.
    ty: Option<Type>,
}

impl Operand {
    /// The value behind `depth` newtypes. A `String` becomes a `str`, which has every comparison.
    fn unwrapped(self, depth: usize, scope: &Scope<'_>) -> TokenStream {
        let tokens = self.tokens;
        let Some(ty) = self.ty else { return tokens };
        let mut ty = value_type(ty, scope);
        let mut dots = TokenStream::new();
        for _ in 0..depth {
            let Type::Named(id) = ty else { unreachable!("types agree") };
            ty = wrapped_type(id, scope);
            dots.extend(expand_unwrapping(id, scope));
        }
        if ty == Type::String {
            dots.extend(quote!(.as_str()));
        }
        // Field access and method calls dereference automatically.
        if self.is_ref && dots.is_empty() { quote!(*#tokens) } else { quote!(#tokens #dots) }
    }
}

/// Passes an operand to `body`, which expands to a `bool`. An operand that may be absent is bound to `name` inside
/// `is_some_and`.
fn with_operand<'a>(
    expr: &Expr,
    name: &TokenStream,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
    body: impl FnOnce(Operand) -> TokenStream,
) -> TokenStream {
    match expr {
        Expr::Literal(literal) => {
            body(Operand { tokens: expand_compared_constant(literal, &roots.root, scope), is_ref: false, ty: None })
        }
        Expr::Path(path) => {
            let place = expand_path(path, roots, scope);
            let ty = Some(place.ty.clone());
            if place.form == Form::Plain {
                return body(Operand { tokens: place.tokens, is_ref: false, ty });
            }
            let option = place.as_option_ref();
            let inner = body(Operand { tokens: name.clone(), is_ref: true, ty });
            quote!(#option.is_some_and(|#name| #inner))
        }
        _ => unreachable!("all other operands are computed"),
    }
}

/// Counts the newtypes around a constant, or around the value at a path.
fn wrapped_depth<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> usize {
    let Expr::Path(path) = expr else { return newtype_depth(expr) };
    let mut ty = value_type(expand_path(path, roots, scope).ty.clone(), scope);
    let mut depth = 0;
    while let Type::Named(id) = ty {
        ty = wrapped_type(id, scope);
        depth += 1;
    }
    depth
}

/// Counts the newtypes around a constant.
fn newtype_depth(expr: &Expr) -> usize {
    let mut depth = 0;
    let mut literal = if let Expr::Literal(literal) = expr { Some(literal) } else { None };
    while let Some(Literal::Newtype(_, inner)) = literal {
        depth += 1;
        literal = Some(inner);
    }
    depth
}

/// Expands a condition over all rows of an entity: `every(..)`, `some(..)` or `unique(..)`.
fn expand_quantifier<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    match expr {
        Expr::Quantified { all, entity, body } => {
            let entity = scope.system.entity(*entity);
            let rows = expand_rows(entity, scope);
            let test = expand_row_test(entity, body, roots, scope);
            let holds = if *all { quote!(#private::every(#rows, #test)) } else { quote!(#private::some(#rows, #test)) };
            let Some(index) = roots.total(expr) else { return holds };

            // The total of `all` tells whether there is an exception.
            let (found, expected) = if *all { (quote!(!#holds), 0_i64) } else { (holds, 1) };
            quote!(#private::total(totals, #index, || ::core::primitive::i64::from(#found)) == #expected)
        }
        Expr::Unique(path, rows) => {
            let (all, test) = expand_filtered_rows(rows, roots, scope);
            let value = expand_row_value(path, rows, roots, scope, |place| place.present_ref(scope));
            quote!(#private::unique(#all, #test, #value))
        }
        _ => unreachable!("not a condition over rows"),
    }
}

/// Expands a number over rows of an entity: `count(..)` or `sum(..)`.
pub(super) fn expand_aggregate<'a>(expr: &Expr, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    let computed = match expr {
        Expr::Count(rows) => {
            let (all, test) = expand_filtered_rows(rows, roots, scope);
            quote!(#private::count(#all, #test))
        }
        Expr::Sum(path, rows) => {
            let (all, test) = expand_filtered_rows(rows, roots, scope);
            let value = expand_row_value(path, rows, roots, scope, |place| expand_integer(&place, scope));
            quote!(#private::sum(#all, #test, #value))
        }
        _ => unreachable!("not a number over rows"),
    };
    match roots.total(expr) {
        Some(index) => quote!(#private::total(totals, #index, || #computed)),
        None => computed,
    }
}

/// Expands a condition over the elements of a list to a `bool`, or a number to an `i64`.
pub(super) fn expand_elements<'a>(elements: &Elements, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    let place = expand_path(&elements.list, roots, scope);
    let list = place.present_ref(scope);
    let (Type::List(ty) | Type::Set(ty)) = place.ty else {
        return quote!(#private::elements::characters((#list).as_str()));
    };
    if *elements == Elements::length(elements.list.clone()) {
        return quote!(#private::length(#list));
    }

    let (inner, item) = roots.bind_element(ty);
    let test = expand_condition(&elements.condition, &inner, scope);
    let index = roots.next_index();
    let is_enumerated = contains_ident(&test, &index);
    let list = if is_enumerated { quote!((#list).iter().enumerate()) } else { list };
    let closure = |body: &TokenStream| {
        let parameter = expand_parameter(&item, body);
        if is_enumerated {
            let index = expand_parameter(&index, body);
            quote!(|(#index, #parameter)| #body)
        } else {
            quote!(|#parameter| #body)
        }
    };
    let test = closure(&test);
    match &elements.query {
        ListQuery::All => quote!(#private::elements::all(#list, #test)),
        ListQuery::Some => quote!(#private::elements::some(#list, #test)),
        ListQuery::First => quote!(#private::elements::first(#list, #test)),
        ListQuery::Count => quote!(#private::elements::sum(#list, #test, |_| 1)),
        ListQuery::Sum(path) => {
            let value = closure(&expand_integer(&expand_path(path, &inner, scope), scope));
            if elements.is_item() {
                quote!(#private::elements::item(#list, #test, #value))
            } else {
                quote!(#private::elements::sum(#list, #test, #value))
            }
        }
    }
}

/// Expands the list of the elements that satisfy a condition.
pub(crate) fn expand_retained<'a>(kept: &Elements, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
    let private = scope.private();
    let place = expand_path(&kept.list, roots, scope);
    let list = place.present_ref(scope);
    let (Type::List(ty) | Type::Set(ty)) = place.ty else { unreachable!("only lists and sets have elements") };
    let (inner, item) = roots.bind_element(ty);
    let test = expand_condition(&kept.condition, &inner, scope);
    let index = expand_parameter(&roots.next_index(), &test);
    let item = expand_parameter(&item, &test);
    quote!(#private::elements::retained(#list, |#index, #item| #test))
}

/// The arguments for rows with a condition: all rows, and the closure that selects some.
fn expand_filtered_rows<'a>(rows: &Rows, roots: &Roots<'a>, scope: &Scope<'a>) -> (TokenStream, TokenStream) {
    let entity = scope.system.entity(rows.entity);
    (expand_rows(entity, scope), expand_row_test(entity, &rows.condition, roots, scope))
}

/// All rows of an entity: `&self.rows`.
pub(crate) fn expand_rows(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let rows = scope.rows_field(entity);
    quote!(&self.#rows)
}

/// Expands a condition to a closure that tests one row.
pub(crate) fn expand_row_test<'a>(
    entity: &'a Entity,
    condition: &Expr,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
) -> TokenStream {
    let (inner, row) = roots.bind(entity);
    expand_closure(&row, &expand_condition(condition, &inner, scope))
}

/// Expands a path to a closure that reads it from one row.
fn expand_row_value<'a>(
    path: &Path,
    rows: &Rows,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
    expand_place: impl FnOnce(Place<'a>) -> TokenStream,
) -> TokenStream {
    let (inner, row) = roots.bind(scope.system.entity(rows.entity));
    expand_closure(&row, &expand_place(expand_path(path, &inner, scope)))
}

/// A closure over a row or an element. Its argument is `_` if the body does not use it.
fn expand_closure(row: &Ident, body: &TokenStream) -> TokenStream {
    let parameter = expand_parameter(row, body);
    quote!(|#parameter| #body)
}

/// A parameter of a closure, or `_` if the body does not use it.
fn expand_parameter(name: &Ident, body: &TokenStream) -> TokenStream {
    if contains_ident(body, name) { quote!(#name) } else { quote!(_) }
}

/// True if the identifier occurs in the tokens.
pub(crate) fn contains_ident(tokens: &TokenStream, searched: &Ident) -> bool {
    tokens.clone().into_iter().any(|token| match token {
        TokenTree::Ident(ident) => ident == *searched,
        TokenTree::Group(group) => contains_ident(&group.stream(), searched),
        TokenTree::Punct(_) | TokenTree::Literal(_) => false,
    })
}
