//! The store's methods for the rows of one entity: `get`, `insert`, `remove`, `iter`, `slot`, `at`.

use crate::expand::scope::{Scope, docs};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::Entity;
use selvedge_spec::spelling::snake;

const LOADING: &str = "This is loading, not a command: it can break a rule about several rows or about steps.";

/// Expands the methods. With several entities, each name ends with the entity's: `get_order`, `get_order_mut`.
pub(super) fn expand_row_access(entity: &Entity, scope: &Scope<'_>) -> TokenStream {
    let rows = scope.rows_field(entity);
    let row = scope.row_type(entity);
    let any = scope.any_type(entity);
    let holder = scope.box_argument(entity, &quote!()).into_iter();
    let owned = quote!(#any #(<#holder>)*);
    let key_type = scope.ty(&entity.key.ty);
    let krate = scope.krate();
    let [get, insert, remove, iter, slot, at] =
        ["get", "insert", "remove", "iter", "slot", "at"].map(|verb| scope.store_method(verb, entity));
    let suffix = if scope.has_several_entities() { format!("_{}", snake(&entity.name.text)) } else { String::new() };
    let get_mut = scope.derived(&format!("get{suffix}_mut"), &entity.name);
    let at_mut = scope.derived(&format!("at{suffix}_mut"), &entity.name);
    let name = if scope.has_several_entities() { format!("`{}`", entity.name) } else { "row".to_owned() };
    let get_docs = docs("", &format!("Returns the stored {name} with the key."));
    let get_mut_docs = docs("", &format!("Returns the {name} with the key, typed by its state."));
    let insert_docs = docs("", &format!("Inserts a {name} and returns the one that had the same key.\n\n{LOADING}"));
    let remove_docs = docs("", &format!("Removes the {name} with the key and returns it.\n\n{LOADING}"));
    let iter_docs = docs("", &format!("Iterates over each stored {name}, sorted by key."));
    let slot_docs = docs("", &format!("Returns the slot of the {name} with the key. Access by slot needs no look-up."));
    let at_docs = docs("", &format!("Returns the stored {name} in a slot, or `None` after it has been deleted."));
    let at_mut_docs = docs("", &format!("Returns the {name} in a slot, typed by its state."));
    quote! {
        #get_docs
        #[must_use]
        pub fn #get(&self, key: &#key_type) -> ::core::option::Option<&#row> {
            self.#rows.get(key)
        }

        #get_mut_docs
        #[must_use]
        pub fn #get_mut(&mut self, key: &#key_type) -> ::core::option::Option<#any<&mut #row>> {
            self.#rows.get_mut(key).map(#any::of)
        }

        #insert_docs
        pub fn #insert(&mut self, any: impl ::core::convert::Into<#owned>) -> ::core::option::Option<#owned> {
            self.#rows.insert(::core::convert::Into::<#owned>::into(any).into_row()).map(#any::of)
        }

        #remove_docs
        pub fn #remove(&mut self, key: &#key_type) -> ::core::option::Option<#owned> {
            self.#rows.remove(key).map(#any::of)
        }

        #iter_docs
        pub fn #iter(&self) -> impl ::core::iter::Iterator<Item = &'_ #row> + '_ {
            ::core::iter::IntoIterator::into_iter(self.#rows.sorted())
        }

        #slot_docs
        #[must_use]
        pub fn #slot(&self, key: &#key_type) -> ::core::option::Option<#krate::Slot<#row>> {
            self.#rows.slot(key)
        }

        #at_docs
        #[must_use]
        pub fn #at(&self, slot: #krate::Slot<#row>) -> ::core::option::Option<&#row> {
            self.#rows.at(slot)
        }

        #at_mut_docs
        #[must_use]
        pub fn #at_mut(&mut self, slot: #krate::Slot<#row>) -> ::core::option::Option<#any<&mut #row>> {
            self.#rows.at_mut(slot).map(#any::of)
        }
    }
}
