//! The instant of a step in generated functions. Only those that read `now` take it, as their last parameter.

use super::Scope;
use proc_macro2::TokenStream;
use quote::quote;

/// The tokens by which a function takes `now` and passes it on. All are empty if it does not read the clock.
#[derive(Default)]
pub(crate) struct Now {
    /// `, now: Timestamp`
    pub(crate) parameter: TokenStream,
    /// `, now`
    pub(crate) argument: TokenStream,
    /// An attribute for the function: in some states no guard is left that reads `now`.
    pub(crate) allow_unused: TokenStream,
}

impl Scope<'_> {
    pub(crate) fn now(&self, reads_clock: bool) -> Now {
        if !reads_clock {
            return Now::default();
        }
        let krate = self.krate();
        Now {
            parameter: quote!(, now: #krate::Timestamp),
            argument: quote!(, now),
            allow_unused: quote!(#[allow(unused_variables)]),
        }
    }
}
