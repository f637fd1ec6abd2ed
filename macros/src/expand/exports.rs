//! The private module around an expansion, and the items that leave it.
//!
//! A private item is visible in its module and in all modules below. Without a module of its own, the code around the
//! macro call could change rows and forge states.

use super::scope::Scope;
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::quote;

/// `mod __lifecycle { items }`, and a `pub use` of its public items.
///
/// They are named one by one, because a glob would be ambiguous with the caller's own glob imports.
pub(super) fn expand_private_module(items: &TokenStream, _scope: &Scope<'_>) -> TokenStream {
    let names = public_names(items);
    quote! {
        #[allow(dead_code, unreachable_pub)]
        mod __lifecycle { #items }

        #[allow(unused_imports, unreachable_pub)]
        pub use self::__lifecycle::{#(#names),*};
    }
}

/// Lists the public types, traits and modules.
fn public_names(items: &TokenStream) -> Vec<Ident> {
    let mut names = Vec::new();
    let mut tokens = items.clone().into_iter();
    while let Some(token) = tokens.next() {
        if matches!(token, TokenTree::Ident(word) if word == "pub")
            && let Some(TokenTree::Ident(name)) = tokens.nth(1)
        {
            names.push(name);
        }
    }
    names
}
