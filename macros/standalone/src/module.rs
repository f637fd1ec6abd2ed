//! The module with all items of a machine.

use crate::scope::Scope;
use crate::{items, methods};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::Spans;
use selvedge_spec::ir::System;
use selvedge_spec::spelling::snake;
use std::collections::BTreeSet;

/// The inner attributes of the module. Its author cannot edit it, so no lint about its style applies.
pub(crate) const ALLOWED_LINTS: &str = "\
#![allow(unknown_lints, unexpected_cfgs, unused, unused_qualifications, unreachable_pub, private_interfaces, nonstandard_style)]
#![allow(missing_docs, missing_copy_implementations, missing_debug_implementations, irrefutable_let_patterns)]
#![allow(clippy::all, clippy::pedantic, clippy::nursery, clippy::restriction)]
";

/// Expands a valid machine that can stand alone. `narrow` is its reading where a `usize` has 32 bits.
///
/// The items get a module of their own, so that the code around them cannot reach their private fields.
#[must_use]
pub fn expand(system: &System, spans: &Spans, narrow: Option<(&System, &Spans)>) -> TokenStream {
    let module = format_ident!("__lifecycle_{}", snake(system.entities[0].name.as_str()).trim_matches('_'));
    let allowed_lints: TokenStream = ALLOWED_LINTS.parse().unwrap_or_default();
    let items = items(system, spans, narrow);
    quote! {
        mod #module { #allowed_lints #(#items)* }

        #[allow(unused_imports, unreachable_pub, ambiguous_glob_reexports, hidden_glob_reexports)]
        pub use self::#module::*;
    }
}

/// Lists the items. Those that differ between the widths of a `usize` occur once for each.
pub(crate) fn items(system: &System, spans: &Spans, narrow: Option<(&System, &Spans)>) -> Vec<TokenStream> {
    let scope = Scope::new(system, spans);
    let mut all = items::all(&scope);
    let by_width = |scope: &Scope<'_>| [items::constants(scope), methods::all(scope)].concat();
    let wide = by_width(&scope);
    let Some((system, spans)) = narrow else {
        all.extend(wide);
        return all;
    };

    let narrow = by_width(&Scope::new(system, spans));
    let [wide_texts, narrow_texts] =
        [&wide, &narrow].map(|items| items.iter().map(ToString::to_string).collect::<BTreeSet<_>>());
    for item in wide {
        let is_shared = narrow_texts.contains(&item.to_string());
        all.push(if is_shared { item } else { quote!(#[cfg(target_pointer_width = "64")] #item) });
    }
    let own = narrow.into_iter().filter(|item| !wide_texts.contains(&item.to_string()));
    all.extend(own.map(|item| quote!(#[cfg(target_pointer_width = "32")] #item)));
    all.push(quote! {
        #[cfg(target_pointer_width = "16")]
        compile_error!("this machine is checked for a `usize` of 32 or 64 bits");
    });
    all
}
