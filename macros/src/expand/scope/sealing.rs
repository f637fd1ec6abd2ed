//! The differences of a sealed machine: what other crates see of it, and how it holds its row.

use super::{Feature, Scope};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, Entity, Field, Seal, Slot};

impl<'a> Scope<'a> {
    pub(crate) fn seal(&self) -> Option<&'a Seal> {
        self.system.machine()?.seal.as_ref()
    }

    pub(crate) fn is_sealed(&self) -> bool {
        self.seal().is_some()
    }

    fn public_if(&self, is_marked: impl FnOnce(&Seal) -> bool) -> TokenStream {
        if self.seal().is_none_or(is_marked) { quote!(pub) } else { quote!(pub(crate)) }
    }

    /// The visibility of an item that an author cannot mark as `pub`.
    pub(crate) fn unmarked_visibility(&self) -> TokenStream {
        self.public_if(|_| false)
    }

    pub(crate) fn field_visibility(&self, field: &Field) -> TokenStream {
        self.public_if(|seal| {
            let machine = &self.system.entities[0];
            let fields = seal
                .public_fields
                .iter()
                .map(|slot| if let Slot::Field(id) = slot { machine.field(*id) } else { &machine.key });
            fields.map(|public| &public.name.text).any(|name| *name == field.name.text)
        })
    }

    /// The visibility of a method that can take each of these transitions.
    pub(crate) fn transition_visibility(&self, commands: &[&Command]) -> TokenStream {
        self.public_if(|_| commands.iter().all(|command| command.is_public))
    }

    /// True if typed rows implement `Clone`. A copy of a state outlives the transition that leaves it.
    pub(crate) fn can_clone(&self, entity: &Entity) -> bool {
        !self.is_sealed() || entity.derives.iter().any(|path| path.text.rsplit(':').next() == Some("Clone"))
    }

    /// The traits that an enum over typed rows derives, besides `Hash`.
    pub(crate) fn typed_row_derives(&self, entity: &Entity) -> TokenStream {
        let clone = if self.can_clone(entity) { quote!(::core::clone::Clone,) } else { quote!() };
        quote!(#clone ::core::fmt::Debug, ::core::cmp::PartialEq)
    }

    /// The holder of a typed row whose type names none.
    pub(crate) fn default_holder(&self, entity: &Entity) -> TokenStream {
        let krate = self.krate();
        let row = self.row_type(entity);
        if self.is_sealed() { quote!(#krate::With<#row, ()>) } else { self.unsealed_holder(&quote!(#row)) }
    }

    /// The default holder of a row that is not sealed: a box, if there is an allocator.
    pub(crate) fn unsealed_holder(&self, row: &TokenStream) -> TokenStream {
        let private = self.private();
        if self.has(Feature::Alloc) { quote!(#private::Box<#row>) } else { quote!(#private::Unboxed<#row>) }
    }

    /// The argument that gives a typed row a box, as a store needs it, unless that is its default.
    pub(crate) fn box_argument(&self, entity: &Entity, root: &TokenStream) -> Option<TokenStream> {
        let private = self.private();
        let row = self.row_type(entity);
        self.seal().map(|_| quote!(#private::Box<#root #row>))
    }
}
