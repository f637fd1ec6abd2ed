//! The modules of an expansion, and paths between them.
//!
//! With one entity, its states are at the root of the expansion. With several, each entity has a module for its
//! states, because two entities may both have a state `Active`. Items that carry the entity's name are always at the
//! root. The states of a machine have a module too, because its transitions may have their names.

use super::{Scope, docs};
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Entity, StateId};

impl Scope<'_> {
    pub(crate) fn has_several_entities(&self) -> bool {
        self.system.entities.len() > 1
    }

    fn has_entity_modules(&self) -> bool {
        self.has_several_entities() || self.is_machine()
    }

    fn entity_module(&self, entity: &Entity) -> Ident {
        if self.is_machine() { format_ident!("__states") } else { self.snake(&entity.name) }
    }

    /// The path from the root to an item in the entity's module.
    pub(crate) fn entity_path(&self, entity: &Entity, item: &Ident) -> TokenStream {
        if self.has_entity_modules() {
            let module = self.entity_module(entity);
            quote!(#module::#item)
        } else {
            quote!(#item)
        }
    }

    /// The path from the root to a state as a type.
    pub(crate) fn state_type(&self, entity: &Entity, state: StateId) -> TokenStream {
        self.entity_path(entity, &self.ident(&entity.state(state).name))
    }

    /// The paths from the root to all states as types, in declared order.
    pub(crate) fn state_types(&self, entity: &Entity) -> Vec<TokenStream> {
        entity.state_ids().map(|state| self.state_type(entity, state)).collect()
    }

    /// The prefix of a path from the entity's module to the root: `super::`, or nothing.
    pub(crate) fn root_from_entity(&self) -> TokenStream {
        if self.has_entity_modules() { quote!(super::) } else { quote!() }
    }

    /// The prefix of a path from the module of a state to the root.
    pub(crate) fn root_from_state(&self) -> TokenStream {
        let root = self.root_from_entity();
        quote!(super::#root)
    }

    /// Puts items into the entity's module, if it has one.
    pub(crate) fn expand_entity_module(&self, entity: &Entity, items: &TokenStream) -> TokenStream {
        if !self.has_entity_modules() {
            return quote!(#items);
        }
        let module = self.entity_module(entity);
        let docs = docs("", &format!("The states of `{}`, and the outcomes of commands in each.", entity.name));
        quote! {
            #docs
            pub mod #module { #items }
        }
    }

    /// Names a state in a message, with its entity if there are several.
    pub(crate) fn describe_state(&self, entity: &Entity, state: StateId) -> String {
        let state = &entity.state(state).name;
        if self.has_several_entities() { format!("`{state}` of `{}`", entity.name) } else { format!("`{state}`") }
    }
}
