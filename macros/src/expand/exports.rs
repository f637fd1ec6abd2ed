//! The private module around an expansion, and the items that leave it.
//!
//! A private item is visible in its module and in all modules below. Without a module of its own, the code around the
//! macro call could change rows and forge states.

use crate::expand::scope::Scope;
use crate::expand::types::rust_type::expand_aliases;
use crate::expand::types::tuple_struct::OWN_MODULE;
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{format_ident, quote};

/// The items of an expansion.
pub(super) struct Module {
    items: TokenStream,
    /// The public items. They leave the module by name, because a glob would be ambiguous with the caller's own globs.
    names: Vec<Ident>,
    /// The items whose names are not reserved. They leave by a glob, so an item of the caller takes precedence.
    unreserved: TokenStream,
    /// The items in the module of a machine's states.
    of_states: Vec<Ident>,
    /// The paths of the newtypes that have a module of their own.
    of_own_modules: Vec<TokenStream>,
}

impl Module {
    pub(super) fn new(items: TokenStream) -> Self {
        let mut names = Vec::new();
        let mut of_states = Vec::new();
        let mut of_own_modules = Vec::new();
        for (name, body) in public_items(items.clone()) {
            match body {
                Some(body) if name == "__states" => {
                    of_states.extend(public_items(body).into_iter().filter(|it| it.1.is_none()).map(|it| it.0));
                }
                Some(body) if name.to_string().starts_with(OWN_MODULE) => {
                    of_own_modules.extend(public_items(body).into_iter().map(|(item, _)| quote!(#name::#item)));
                }
                _ => names.push(name),
            }
        }
        Self { items, names, unreserved: TokenStream::new(), of_states, of_own_modules }
    }

    /// Exports an item that a macro of the runtime defines.
    pub(super) fn export(&mut self, name: &str) {
        self.names.push(format_ident!("{name}"));
    }

    /// Adds one public item with its implementations, unless the declaration uses its name.
    pub(super) fn add_unreserved(&mut self, item: TokenStream) {
        if public_items(item.clone()).iter().all(|(name, _)| !self.names.contains(name)) {
            self.unreserved.extend(item);
        }
    }

    /// `mod __lifecycle { items }` and `pub use self::__lifecycle::{...};`
    pub(super) fn expand(self, scope: &Scope<'_>) -> TokenStream {
        let Self { items, mut names, mut unreserved, of_states, of_own_modules } = self;
        let mut states = TokenStream::new();
        if scope.is_machine() && !of_states.is_empty() {
            let inputs: Vec<_> = scope.system.commands.iter().map(|command| scope.ident(&command.name)).collect();
            names.retain(|name| !inputs.contains(name));
            states = quote!(__states::{#(#of_states),*},);
            unreserved.extend(quote! {
                /// The inputs of `New` and of the transitions, for a store or a database.
                pub mod commands { pub use super::super::{#(#inputs),*}; }
            });
        }

        let aliases = expand_aliases(scope);
        let integers = scope.expand_integer_import();
        let derive_macros = scope.expand_derive_imports();
        quote! {
            #aliases

            #[allow(dead_code, private_interfaces, unreachable_pub, unused_imports, clippy::wildcard_imports)]
            mod __lifecycle {
                #derive_macros
                #integers
                #items

                pub mod __unreserved {
                    use super::*;
                    #unreserved
                }
            }

            #[allow(unused_imports, unreachable_pub)]
            pub use self::__lifecycle::{#states __unreserved::*, #(#of_own_modules,)* #(#names),*};
        }
    }
}

/// Lists the public types, traits and modules, the latter with their content.
fn public_items(items: TokenStream) -> Vec<(Ident, Option<TokenStream>)> {
    let mut found = Vec::new();
    let mut tokens = items.into_iter();
    while let Some(token) = tokens.next() {
        if matches!(token, TokenTree::Ident(word) if word == "pub")
            && let Some(TokenTree::Ident(keyword)) = tokens.next()
            && let Some(TokenTree::Ident(name)) = tokens.next()
        {
            found.push(match tokens.next() {
                Some(TokenTree::Group(body)) if keyword == "mod" => (name, Some(body.stream())),
                _ => (name, None),
            });
        }
    }
    found
}
