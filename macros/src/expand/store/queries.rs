//! Views that are read in pages: the struct of their parameters, and their description as a constant.

use super::layout::variant;
use super::views::{expand_filtered_rows, view_row};
use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::expand_condition;
use crate::expand::expressions::place::Roots;
use crate::expand::scope::{Scope, docs};
use crate::expand::types::expand_struct;
use crate::expand::types::struct_field::StructField;
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::internal::RelatedTest;
use selvedge_spec::ir::{Comparison, Path, Slot, View};
use selvedge_spec::storage::{self, SortKind, SortedValue, StoredQuery};

fn queries<'a>(scope: &Scope<'a>) -> Vec<(&'a View, StoredQuery<'a>)> {
    let system = scope.system;
    system.views.iter().filter_map(|view| Some((view, storage::query(system, view)?))).collect()
}

fn query_struct(view: &View, scope: &Scope<'_>) -> Ident {
    scope.derived(&format!("{}Query", view.name), &view.name)
}

/// `pub struct OpenHoldsQuery` with the parameters and `impl Query`, for each query.
pub(super) fn expand_query_structs(store: &Ident, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let each = queries(scope).into_iter().enumerate().map(|(index, (view, stored))| {
        let (ident, row) = (query_struct(view, scope), view_row(view, scope));
        let docs = docs(&view.docs, &format!("The parameters of the view `{}`, which is read in pages.", view.name));
        let parameters = expand_struct(&ident, &docs, &StructField::list(&stored.query.parameters, scope), scope);
        quote! {
            #parameters

            #[automatically_derived]
            impl #krate::query::Query for #ident {
                type Store = #store;
                type Row = #row;

                const INDEX: ::core::primitive::usize = #index;
            }
        }
    });
    each.collect()
}

/// `QUERIES` and `read_page` of `impl Store`, if a view is a query.
pub(super) fn expand_store_items(scope: &Scope<'_>) -> Option<TokenStream> {
    let (krate, private, queries) = (scope.krate(), scope.private(), queries(scope));
    queries.first()?;
    let layouts = queries.iter().map(|(view, stored)| expand_query_layout(view, stored, scope));
    let indices = 0..queries.len();
    let rows = queries.iter().map(|(view, stored)| expand_candidates(view, stored, scope));
    Some(quote! {
        const QUERIES: &'static [#krate::query::QueryLayout] = &[#(#layouts),*];

        fn read_page(&self, request: &#krate::query::PageRequest) -> #krate::query::Page<#private::Value> {
            request.select(match request.index() {
                #(#indices => #private::encode_all(#rows, #private::encode),)*
                _ => #private::Vec::new(),
            })
        }
    })
}

/// An iterator over the rows that pass the filter, and the condition on the rows to which they refer.
fn expand_candidates(view: &View, stored: &StoredQuery<'_>, scope: &Scope<'_>) -> TokenStream {
    let rows = expand_filtered_rows(view, scope);
    let Some(related) = view.related() else { return rows };

    let entity = scope.system.entity(view.entity);
    let mut roots = Roots::new(entity, AddressedRow::Present, quote!(row), None);
    roots.input = Some((&stored.query.parameters, quote!(input)));
    let test = expand_condition(related, &roots, scope);

    let row = scope.row_type(entity);
    let parameters = query_struct(view, scope);
    quote! {{
        #[allow(unused_variables)]
        let input: #parameters = request.decoded();
        ::core::iter::Iterator::filter(#rows, move |row: &&#row| #test)
    }}
}

/// Expands the comparisons of one query to constants.
struct TestExpander<'a> {
    view: &'a View,
    stored: &'a StoredQuery<'a>,
    scope: &'a Scope<'a>,
}

impl TestExpander<'_> {
    fn parameter(&self, path: &Path) -> TokenStream {
        let system = self.scope.system;
        let fields = system.fields_along(system.entity(self.view.entity), &self.stored.query.parameters, path);
        let names = fields.iter().map(|field| &field.wire);
        quote!(&[#(#names),*])
    }

    fn selector(&self, value: &Path, comparison: Comparison, parameter: &Path) -> TokenStream {
        let krate = self.scope.krate();
        let value = self.stored.position(value);
        let comparison = variant(&comparison);
        let parameter = self.parameter(parameter);
        quote!(#krate::query::Selector { value: #value, comparison: #krate::query::Comparison::#comparison, parameter: #parameter })
    }

    /// `columns` counts the conditions without parameters that precede this test.
    fn related(&self, test: &RelatedTest<'_>, columns: &mut usize) -> TokenStream {
        let test = match test {
            RelatedTest::All(parts) | RelatedTest::Any(parts) => {
                let chain = if matches!(test, RelatedTest::All(_)) { quote!(All) } else { quote!(Any) };
                let parts = parts.iter().map(|part| self.related(part, columns));
                quote!(#chain(&[#(#parts),*]))
            }
            RelatedTest::Is(..) => {
                let index = std::mem::replace(columns, *columns + 1);
                quote!(Column(#index))
            }
            RelatedTest::Given(parameter, is_some) => {
                let parameter = self.parameter(parameter);
                quote!(Given(#parameter, #is_some))
            }
            RelatedTest::Compares(value, comparison, parameter) => {
                let selector = self.selector(value, *comparison, parameter);
                quote!(Compares(#selector))
            }
        };

        let krate = self.scope.krate();
        quote!(#krate::query::RelatedTest::#test)
    }
}

fn expand_query_layout(view: &View, stored: &StoredQuery<'_>, scope: &Scope<'_>) -> TokenStream {
    let (krate, private, system, query) = (scope.krate(), scope.private(), scope.system, stored.query);
    let entity = system.entity(view.entity);
    let (name, table, sql_view, ident) = (view.name.as_str(), view.entity.0, &stored.name, query_struct(view, scope));
    let actor = view.actor.map(|id| system.actors[id.0].name.as_str());
    let actor = actor.map_or_else(|| quote!(None), |name| quote!(Some(#name)));

    let parameters = query.parameters.iter().filter(|it| system.supplier(it).is_none()).map(|it| {
        let (wire, ty, optional) = (&it.wire, variant(&storage::stored_type(system, &it.ty)), it.optional);
        quote!(#krate::query::QueryParameter { wire: #wire, ty: #krate::storage::ColumnType::#ty, optional: #optional })
    });

    let values = stored.values.iter().map(|value| expand_value(value, scope));
    let tests = TestExpander { view, stored, scope };
    let selectors = query.selectors.iter().map(|it| tests.selector(&it.column, it.comparison, &it.parameter));
    let related = stored.related.as_ref().map(|test| tests.related(test, &mut 0));
    let related = related.map_or_else(|| quote!(None), |test| quote!(Some(#test)));

    let order = query.order.iter().map(|key| {
        let (value, descends) = (stored.position(&key.column), key.is_descending);
        quote!((#value, #descends))
    });

    let shown = view.fields.iter().map(|shown| {
        let stored = match shown.slot {
            Slot::Key => entity.key.wire.as_str(),
            Slot::Field(id) => entity.field(id).wire.as_str(),
            Slot::State => "state",
        };
        let wire = &shown.wire;
        quote!((#wire, #stored))
    });

    quote! {
        #krate::query::QueryLayout {
            name: #name,
            actor: ::core::option::Option::#actor,
            parameters: &[#(#parameters),*],
            table: #table,
            sql_view: #sql_view,
            values: &[#(#values),*],
            selectors: &[#(#selectors),*],
            related: ::core::option::Option::#related,
            order: &[#(#order),*],
            shown: &[#(#shown),*],
            normalize: #private::normalize::<#ident>,
        }
    }
}

fn expand_value(SortedValue { wire, kind, .. }: &SortedValue<'_>, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let kind = if let SortKind::Choice(names) = kind {
        let names = names.iter().map(|(_, wire)| wire);
        quote!(Choice(&[#(#names),*]))
    } else {
        let kind = variant(kind);
        quote!(#kind)
    };
    quote!(#krate::query::SortedValue { path: &[#(#wire),*], kind: #krate::query::SortKind::#kind })
}
