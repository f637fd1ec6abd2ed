//! Steps that count only once the caller has acted on their events.

use crate::scope::{Names, Scope};
use proc_macro2::TokenStream;
use quote::quote;

/// `prepare` and its result. They need a copy of the machine, so one whose states own values has neither.
pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    if scope.state_fields().any(|field| scope.system.is_owned(&field.ty)) {
        return Vec::new();
    }
    let Names { any, prepared, assemble, carried, .. } = &scope.names;
    // `commit` gives way to no name of the author: a call of it would reach the copy, and commit nothing.
    let [prepare, borrow, borrow_mut] = ["prepare", "carried", "carried_mut"].map(|it| scope.names.method(it));
    let visibility = scope.visibility(false);
    vec![
        quote! {
            /// A copy of a machine, with its transitions. They count once it is committed.
            #[must_use]
            #visibility struct #prepared<'a, #carried> { copy: #any, original: &'a mut #any<#carried> }
        },
        quote! {
            impl<#carried> #any<#carried> {
                /// Returns a copy on which to take transitions. Act on their events, and then commit it. If it is dropped
                /// instead, as when a future is cancelled, this machine is unchanged.
                #visibility fn #prepare(&mut self) -> #prepared<'_, #carried> {
                    #prepared { copy: #assemble(self.state.clone(), self.fields.clone(), ()), original: self }
                }
            }
        },
        quote! {
            impl<#carried> #prepared<'_, #carried> {
                /// Gives the original the state and the fields of the copy.
                #visibility fn commit(self) {
                    self.original.state = self.copy.state;
                    self.original.fields = self.copy.fields;
                }
                /// Borrows the value that the original carries.
                #visibility fn #borrow(&self) -> &#carried { &self.original.carried }
                /// Borrows that value for changes, which stay if the copy is dropped.
                #visibility fn #borrow_mut(&mut self) -> &mut #carried { &mut self.original.carried }
            }
        },
        quote! {
            impl<#carried> core::ops::Deref for #prepared<'_, #carried> {
                type Target = #any;
                fn deref(&self) -> &#any { &self.copy }
            }
            impl<#carried> core::ops::DerefMut for #prepared<'_, #carried> {
                fn deref_mut(&mut self) -> &mut #any { &mut self.copy }
            }
        },
    ]
}
