//! Steps of a machine that count only once the caller has acted on their outputs.

use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::Entity;

/// `prepare` and `commit`, for a machine in any state.
pub(crate) fn expand_methods(entity: &Entity, scope: &Scope<'_>) -> Option<TokenStream> {
    scope.system.machine()?;
    let krate = scope.krate();
    let private = scope.private();
    let row = scope.row_type(entity);
    let any = scope.any_type(entity);
    let [prepare, commit, carried, carried_mut] =
        ["prepare", "commit", "carried", "carried_mut"].map(|name| scope.unreserved_method(entity, name));
    let visibility = scope.unmarked_visibility();

    Some(quote! {
        impl<R: #krate::Hold<#row>> #any<R> {
            /// Returns a copy on which to take transitions. Act on their outputs, and then commit the copy. If it is
            /// dropped instead, as when a future is cancelled, this machine is unchanged.
            #visibility fn #prepare(&mut self) -> #any<#krate::Prepared<'_, #row, Self>> {
                #any::of(#private::prepared(::core::clone::Clone::clone(self.row()), self))
            }
        }

        impl<R: #krate::Hold<#row>> #any<#krate::Prepared<'_, #row, #any<R>>> {
            /// Gives the machine from which this was prepared its new state and fields.
            #visibility fn #commit(self) {
                let (row, machine) = #private::into_committed(self.into_row());
                **machine.__holder_mut() = row;
                machine.__rewrap();
            }
        }

        impl<R> #any<#krate::Prepared<'_, #row, #any<#krate::With<#row, R>>>> {
            /// Borrows the value that the machine carries.
            #visibility fn #carried(&self) -> &R {
                #private::unchanged(self.__holder()).#carried()
            }

            /// Borrows the value that the machine carries for changes. These stay if the copy is dropped.
            #visibility fn #carried_mut(&mut self) -> &mut R {
                #private::unchanged_mut(self.__holder_mut()).#carried_mut()
            }
        }
    })
}
