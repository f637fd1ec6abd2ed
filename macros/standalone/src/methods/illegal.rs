//! The compile errors for illegal transitions.
//!
//! If a typed machine lacks a method, Rust goes on to the target of its `Deref`. That has each transition once, with a bound
//! that no state satisfies, and whose trait has the message. So the code does not grow with the product of states and transitions.

use super::signature::Signature;
use crate::docs::list_names;
use crate::scope::{Names, Scope};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, StateId};

/// The module with these methods, given each transition that is illegal somewhere with the states where it is legal.
pub(super) fn module(transitions: &[(&Command, Vec<StateId>)], scope: &Scope<'_>) -> Option<TokenStream> {
    transitions.first()?;
    let Names { state_parameter: state, carried, .. } = &scope.names;
    let machine = scope.type_ident(&scope.entity.name);
    let bound =
        |command: &Command| format_ident!("Accepts{}", command.name.text, span = scope.ident(&command.name).span());

    let traits = transitions.iter().map(|(command, legal)| {
        let name = &command.written;
        let message = format!("`{name}` is not a legal transition in state `{{Self}}`");
        let note = format!("`{name}` is legal in {}", list_names(legal.iter().map(|it| scope.entity.state(*it).name.as_str())));
        let bound = bound(command);
        quote! {
            #[cfg_attr(target_has_atomic_primitive_alignment = "8", diagnostic::on_unimplemented(message = #message, note = #note))]
            pub trait #bound {}
        }
    });
    let methods = transitions.iter().map(|(command, _)| {
        let visibility = scope.visibility(command.is_public);
        let name = scope.ident(&command.written);
        let parameters = Signature::new(command, scope).parameters.into_iter().map(|_| quote!(_: impl Sized));
        let bound = bound(command);
        quote!(#visibility fn #name(&self #(, #parameters)*) where #state: #bound {})
    });
    Some(quote! {
        /// Words the errors for illegal transitions. The condition of each attribute holds only for a compiler that knows it.
        mod illegal {
            pub struct Illegal<#state>(core::marker::PhantomData<#state>);
            #[doc(hidden)]
            impl<#state, #carried> core::ops::Deref for super::#machine<#state, #carried> {
                type Target = Illegal<#state>;
                fn deref(&self) -> &Illegal<#state> { &Illegal(core::marker::PhantomData) }
            }
            #[doc(hidden)]
            impl<#state> Illegal<#state> { #(#methods)* }
            #(#traits)*
        }
    })
}
