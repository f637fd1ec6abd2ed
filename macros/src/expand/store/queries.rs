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
use selvedge_spec::ir::{Comparison, Path, Slot, View};
use selvedge_spec::storage::{
    self, RelatedTest, SortKind, SortedValue, StoredQuery, StoredSearch, is_searched, stored_searches,
};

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

/// `QUERIES`, `SUBQUERIES` and `read_page` of `impl Store`, if a view is a query.
pub(super) fn expand_store_items(scope: &Scope<'_>) -> Option<TokenStream> {
    let (krate, private, queries) = (scope.krate(), scope.private(), queries(scope));
    queries.first()?;
    let layouts = queries.iter().map(|(view, stored)| expand_query_layout(view, stored, scope));
    let indices = 0..queries.len();
    let rows = queries.iter().map(|(view, stored)| expand_candidates(view, stored, scope));
    let subqueries = expand_subqueries(&queries, scope);
    Some(quote! {
        const QUERIES: &'static [#krate::__private::QueryLayout] = &[#(#layouts),*];
        #subqueries

        fn read_page(&self, request: &#krate::query::PageRequest) -> #krate::query::Page<#private::Value> {
            request.select(match request.index() {
                #(#indices => #private::encode_all(#rows, #private::encode),)*
                _ => #private::Vec::new(),
            })
        }
    })
}

/// `SUBQUERIES`, if a query searches other rows.
fn expand_subqueries(queries: &[(&View, StoredQuery<'_>)], scope: &Scope<'_>) -> Option<TokenStream> {
    let mut subqueries = Vec::new();
    for (index, (view, stored)) in queries.iter().enumerate() {
        for search in &stored_searches(scope.system, view, stored) {
            subqueries.push(TestExpander { view, stored, search: Some(search), scope }.subquery(index, search));
        }
    }
    subqueries.first()?;

    let krate = scope.krate();
    Some(quote!(const SUBQUERIES: &'static [#krate::__private::Subquery] = &[#(#subqueries),*];))
}

/// An iterator over the rows that pass all parts of the condition that are no selectors.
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
    /// The search that encloses the comparisons.
    search: Option<&'a StoredSearch<'a>>,
    scope: &'a Scope<'a>,
}

impl TestExpander<'_> {
    fn parameter(&self, path: &Path) -> TokenStream {
        let system = self.scope.system;
        let fields = system.fields_along(system.entity(self.view.entity), &self.stored.query.parameters, path);
        let names = fields.iter().map(|field| &field.wire);
        quote!(&[#(#names),*])
    }

    fn position(&self, value: &Path) -> usize {
        match self.search {
            Some(search) if is_searched(&value.root) => search.first_value + search.position(value),
            _ => self.stored.position(value),
        }
    }

    fn subquery(&self, query: usize, stored: &StoredSearch<'_>) -> TokenStream {
        let krate = self.scope.krate();
        let StoredSearch { search, name, number, .. } = stored;
        let exists = search.exists;
        let test = self.related(&search.test, &mut (number + 1));

        let correlations = (number + 1..).zip(search.test.numbered()).filter_map(|(number, part)| {
            let RelatedTest::Correlates(searched, comparison, own) = part else { return None };
            let [searched, own] = [searched, own].map(|value| self.position(value));
            let comparison = variant(comparison);
            Some(quote! {
                #krate::__private::Correlation {
                    number: #number,
                    searched: #searched,
                    comparison: #krate::__private::Comparison::#comparison,
                    own: #own,
                }
            })
        });
        quote! {
            #krate::__private::Subquery {
                query: #query,
                number: #number,
                sql_view: #name,
                exists: #exists,
                test: #test,
                correlations: &[#(#correlations),*],
            }
        }
    }

    fn selector(&self, value: &Path, comparison: Comparison, parameter: &Path) -> TokenStream {
        let krate = self.scope.krate();
        let value = self.position(value);
        let comparison = variant(&comparison);
        let parameter = self.parameter(parameter);
        quote!(#krate::__private::Selector { value: #value, comparison: #krate::__private::Comparison::#comparison, parameter: #parameter })
    }

    /// `columns` counts the numbered parts that precede this test.
    fn related(&self, test: &RelatedTest<'_>, columns: &mut usize) -> TokenStream {
        let test = match test {
            RelatedTest::All(parts) | RelatedTest::Any(parts) => {
                let chain = if matches!(test, RelatedTest::All(_)) { quote!(All) } else { quote!(Any) };
                let parts = parts.iter().map(|part| self.related(part, columns));
                quote!(#chain(&[#(#parts),*]))
            }
            RelatedTest::Is(..) | RelatedTest::Correlates(..) | RelatedTest::Search(_) => {
                let index = std::mem::replace(columns, *columns + test.numbered().len());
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
        quote!(#krate::__private::RelatedTest::#test)
    }
}

fn expand_query_layout(view: &View, stored: &StoredQuery<'_>, scope: &Scope<'_>) -> TokenStream {
    let (krate, private, system, query) = (scope.krate(), scope.private(), scope.system, stored.query);
    let entity = system.entity(view.entity);
    let (name, table, sql_view, ident) = (view.name.as_str(), view.entity.0, &stored.name, query_struct(view, scope));
    let actor = system.actor_names(&view.by).first().copied();
    let actor = actor.map_or_else(|| quote!(None), |name| quote!(Some(#name)));

    let parameters = query.parameters.iter().filter(|it| system.supplier(it).is_none()).map(|it| {
        let (wire, ty, optional) = (&it.wire, variant(&storage::stored_type(system, &it.ty)), it.optional);
        quote!(#krate::__private::QueryParameter { wire: #wire, ty: #krate::storage::ColumnType::#ty, optional: #optional })
    });

    let searches = stored_searches(system, view, stored);
    let values = stored.values.iter().chain(searches.iter().flat_map(|it| &it.values));
    let values = values.map(|value| expand_value(value, scope));
    let tests = TestExpander { view, stored, search: None, scope };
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
        #krate::__private::QueryLayout {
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
    quote!(#krate::__private::SortedValue { path: &[#(#wire),*], kind: #krate::__private::SortKind::#kind })
}
