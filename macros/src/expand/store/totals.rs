//! The items of `impl Persistent` for the aggregates that a database computes.

use super::layout::{column_index, expand_term};
use super::state_match::execute_method;
use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Aggregate, Entity, System};
use selvedge_spec::storage::{ColumnTest, StoredTotal, StoredTotalKind, stored_totals};

/// `fn totals` and `fn dispatch_with_unchecked_totals`, if some command has a total.
pub(super) fn expand_totals(scope: &Scope<'_>) -> Option<TokenStream> {
    let mut lists = Vec::new();
    let mut calls = Vec::new();
    for (index, command) in scope.system.commands.iter().enumerate() {
        let totals = stored_totals(scope.system, command);
        if totals.is_empty() {
            continue;
        }
        let totals = totals.iter().map(|total| expand_total(total, scope.system));
        lists.push(quote!(#index => const { &[#(#totals),*] },));

        let variant = scope.ident(&command.name);
        let method = execute_method(command);
        let now = if command.reads_clock() { quote!(, self.clock.read()) } else { quote!() };
        calls.push(quote!(Command::#variant(input) => self.#method(input #now, totals),));
    }
    if lists.is_empty() {
        return None;
    }

    let krate = scope.krate();
    if calls.len() < scope.system.commands.len() {
        calls.push(quote!(_ => #krate::Store::execute(self, command),));
    }
    Some(quote! {
        #[inline]
        fn totals(command: ::core::primitive::usize) -> &'static [#krate::__private::Total] {
            use #krate::__private as p;
            use #krate::storage as s;
            match command { #(#lists)* _ => &[] }
        }

        #[inline]
        fn dispatch_with_unchecked_totals(&mut self, command: Command, totals: &[::core::option::Option<::core::primitive::i64>]) -> Reply {
            match command { #(#calls)* }
        }
    })
}

fn expand_total(total: &StoredTotal, system: &System) -> TokenStream {
    let kind = match total.kind {
        StoredTotalKind::Exists => quote!(Exists),
        StoredTotalKind::Count => quote!(Count),
        StoredTotalKind::Sum(slot, is_wide) => {
            let column = column_index(slot);
            quote!(Sum(#column, #is_wide))
        }
    };

    let read = total.read;
    let entity = Aggregate::of(&total.aggregate).expect("a total is an aggregate").entity;
    let test = expand_test(&total.test, system.entity(entity), system);
    quote!(p::Total { read: #read, kind: p::TotalKind::#kind, test: #test })
}

fn expand_test(test: &ColumnTest, entity: &Entity, system: &System) -> TokenStream {
    let variant = match test {
        ColumnTest::All(parts) | ColumnTest::Any(parts) => {
            let name = if matches!(test, ColumnTest::All(_)) { quote!(All) } else { quote!(Any) };
            let parts = parts.iter().map(|part| expand_test(part, entity, system));
            quote!(#name(&[#(#parts),*]))
        }
        ColumnTest::In(states) => {
            let states = states.iter().map(|state| entity.state(*state).wire.as_str());
            quote!(In(&[#(#states),*]))
        }
        ColumnTest::Has(slot, is_some) => {
            let column = column_index(*slot);
            quote!(Has(#column, #is_some))
        }
        ColumnTest::Given(value, is_some) => {
            let term = expand_term(value, system);
            quote!(Given(#term, #is_some))
        }
        ColumnTest::Compares(slot, comparison, value) => {
            let column = column_index(*slot);
            let symbol = comparison.symbol();
            let term = expand_term(value, system);
            quote!(Compares(#column, #symbol, #term))
        }
        ColumnTest::Columns(left, comparison, right) => {
            let [left, right] = [*left, *right].map(column_index);
            let symbol = comparison.symbol();
            quote!(Columns(#left, #symbol, #right))
        }
    };
    quote!(p::RowTest::#variant)
}
