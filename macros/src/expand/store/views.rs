//! Views: the struct of a view's rows, and the store's method that returns them.

use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::{contains_ident, expand_condition};
use crate::expand::expressions::place::{Place, Roots};
use crate::expand::expressions::simplify_guard::{is_true, simplify};
use crate::expand::scope::{Now, Scope, docs};
use crate::expand::types::expand_struct;
use crate::expand::types::struct_field::StructField;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Expr, Field, Slot, View};

/// The views of the system, each with the store's method that returns it. The view that a store is named after has the
/// method `view`.
pub(super) fn view_methods<'a>(scope: &Scope<'a>) -> Vec<(&'a View, Ident)> {
    let names_store = |index: usize| index == 0 && !scope.has_several_entities();
    let views = scope.system.views.iter().enumerate();
    views
        .map(|(index, view)| (view, if names_store(index) { format_ident!("view") } else { scope.snake(&view.name) }))
        .collect()
}

/// `pub struct LoomAgentsRow` with the fields that the view shows.
pub(crate) fn expand_view_row(view: &View, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(view.entity);
    let fields = view.fields.iter().map(|shown| {
        let field = match shown.slot {
            Slot::Key => StructField::new(&entity.key, scope),
            Slot::Field(id) => StructField::new(entity.field(id), scope),
            Slot::State => StructField::state(entity, scope),
        };
        field.renamed_on_wire(&shown.wire)
    });
    let fields: Vec<_> = fields.collect();
    let docs = docs(&view.docs, &format!("A row of the view `{}` of `{}`.", view.name, entity.name));
    expand_struct(&view_row(view, scope), &docs, &fields, scope)
}

pub(super) fn view_row(view: &View, scope: &Scope<'_>) -> Ident {
    scope.derived(&format!("{}Row", view.name), &view.name)
}

/// `pub fn view(&self) -> impl Iterator<Item = LoomAgentsRow>`.
pub(super) fn expand_view_method(view: &View, method: &Ident, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(view.entity);
    let view_row = view_row(view, scope);
    let fields = view.fields.iter().map(|shown| match shown.slot {
        Slot::Key => expand_copied_field(&entity.key, scope),
        Slot::Field(id) => expand_copied_field(entity.field(id), scope),
        Slot::State => quote!(state: row.state,),
    });
    let filtered = expand_filtered_rows(view, scope);
    let name = &view.name;
    let others = if view.related().is_some_and(Expr::relates_rows) { ", other rows" } else { "" };
    let pages =
        format!(" Neither parameters{others} nor a tenant select them here: `{name}Query` does that, and sorts them.");
    let pages = if view.query.is_some() { pages.as_str() } else { "" };
    let docs = docs(&view.docs, &format!("Returns the rows of the view `{name}` in no particular order.{pages}"));
    let Now { parameter, allow_unused, .. } = scope.now(view.reads_clock());
    quote! {
        #docs
        #allow_unused
        pub fn #method(&self #parameter) -> impl ::core::iter::Iterator<Item = #view_row> + '_ {
            ::core::iter::Iterator::map(#filtered, |row| #view_row { #(#fields)* })
        }
    }
}

/// An iterator over the stored rows that pass the filter of a view.
pub(super) fn expand_filtered_rows(view: &View, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(view.entity);
    let (row, rows) = (scope.row_type(entity), scope.rows_field(entity));
    let all = quote!(self.#rows.values());
    let filter =
        view.filter.as_ref().map(|filter| simplify(filter, AddressedRow::Present)).filter(|filter| !is_true(filter));
    let Some(filter) = filter else { return all };
    let test = expand_condition(&filter, &Roots::new(entity, AddressedRow::Present, quote!(row), None), scope);
    let capture = (view.reads_clock() || contains_ident(&test, &format_ident!("self"))).then(|| quote!(move));
    quote!(::core::iter::Iterator::filter(#all, #capture |row: &&#row| #test))
}

fn expand_copied_field(field: &Field, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&field.name);
    let value = Place::field(&quote!(row), field, scope).owned(field.optional, false, scope);
    quote!(#ident: #value,)
}
