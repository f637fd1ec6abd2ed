//! The instants of the caller's clock.

use super::declared::used_types;
use crate::scope::Scope;
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_instant::millis::{FIRST, LAST};
use selvedge_spec::ir::Type;

pub(crate) fn has_time(scope: &Scope<'_>) -> bool {
    scope.system.reads_clock() || used_types(scope).contains(&&Type::Timestamp)
}

/// `Timestamp`, if the machine needs it. As a type of the caller's crate, it can be converted from and to any other.
pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    if !has_time(scope) {
        return Vec::new();
    }
    let name = &scope.names.timestamp;
    let [first, last] = [FIRST, LAST].map(Literal::i64_unsuffixed);
    vec![
        quote! {
            /// An instant of your monotonic clock, in milliseconds since an origin of your choice.
            #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
            pub struct #name(i64);
        },
        quote! {
            impl #name {
                /// Returns the nearest instant. The range is 1,970 years before the origin, and 8,000 after it.
                pub const fn from_millis(millis: i64) -> Self {
                    Self(if millis < #first { #first } else if millis > #last { #last } else { millis })
                }
                pub const fn millis(self) -> i64 { self.0 }
            }
        },
        quote! {
            /// Takes the time since the origin, and rounds it down.
            impl From<core::time::Duration> for #name {
                fn from(elapsed: core::time::Duration) -> Self { Self(elapsed.as_millis().min(#last) as i64) }
            }
        },
        quote! {
            /// Gives the time since the origin, and zero for an instant before it.
            impl From<#name> for core::time::Duration {
                fn from(instant: #name) -> Self { Self::from_millis(instant.0.max(0) as u64) }
            }
        },
    ]
}
