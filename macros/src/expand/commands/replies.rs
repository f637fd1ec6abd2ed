//! The flat enum `Outcome`, and the conversion of typed outcomes to `Reply`.

use super::command_in_state::{CommandInState, event_variant};
use crate::expand::scope::{AddedNames, Scope, docs, order_derives};
use proc_macro2::{Ident, Literal, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Entity, Outcome};

/// `pub enum Outcome`: every outcome of every command.
pub(crate) fn expand_flat_outcome_enum(scope: &Scope<'_>) -> TokenStream {
    let outcome_enum = &scope.names.outcome_enum;
    let all: Vec<_> = all_outcomes(scope).collect();
    let derives = scope.derives();
    let order = order_derives();
    let private = scope.private();
    let idents: Vec<_> = all.iter().map(|(command, outcome)| scope.outcome_variant(command, outcome)).collect();
    let variant_docs = all.iter().map(|(command, outcome)| {
        let verb = if outcome.is_rejection() { "rejects" } else { "accepts" };
        docs(&outcome.docs, &format!("`{}` {verb} with `{}`.", command.name, outcome.wire))
    });
    let commands = all.iter().map(|(command, _)| &command.name.text);
    let names = all.iter().map(|(_, outcome)| &outcome.wire);
    let rejections = all.iter().map(|(_, outcome)| outcome.is_rejection());
    let enum_docs = docs("", &format!("The outcomes of all commands of `{}`.", scope.system.name));
    quote! {
        #enum_docs
        #[derive(#derives, ::core::marker::Copy, #order)]
        pub enum #outcome_enum { #(#variant_docs #idents,)* }

        #private::outcomes! { #outcome_enum: #(#idents #commands #names #rejections,)* }
    }
}

/// `pub struct Reply`, and `pub enum RowKey` if replies have more events than one.
pub(crate) fn expand_reply(scope: &Scope<'_>) -> TokenStream {
    let AddedNames { reply, outcome_enum, event_enum, error_enum, row_key, .. } = &scope.names;
    let (private, derives, entities) = (scope.private(), scope.derives(), &scope.system.entities);
    if !scope.system.has_more_events() {
        return quote!(#private::reply! { #reply<#outcome_enum, #event_enum, #error_enum> });
    }
    let variants: Vec<_> = entities.iter().map(|entity| scope.ident(&entity.name)).collect();
    let variant_docs = entities.iter().map(|entity| docs("", &format!("The key of a `{}`.", entity.name)));
    let keys: Vec<_> = entities.iter().map(|entity| scope.ty(&entity.key.ty)).collect();
    let names = entities.iter().map(|entity| entity.name.as_str());
    let indices = (0..entities.len()).map(Literal::usize_unsuffixed);
    quote! {
        /// The entity and the key of a row.
        #[derive(#derives)]
        pub enum #row_key { #(#variant_docs #variants(#keys),)* }
        #private::row_key! { #row_key: #(#indices #variants #names #keys,)* }
        #private::reply! { #reply<#outcome_enum, #event_enum, #error_enum> more_events #row_key }
    }
}

fn all_outcomes<'a>(scope: &Scope<'a>) -> impl Iterator<Item = (&'a Command, &'a Outcome)> {
    scope.system.commands.iter().flat_map(|command| command.outcomes.iter().map(move |outcome| (command, outcome)))
}

/// `impl From<pending::RecordCheckOutcome> for Reply`.
pub(super) fn expand_reply_conversion(command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    let AddedNames { reply, outcome_enum: flat_enum, event_enum, .. } = &scope.names;
    let private = scope.private();
    let outcome_enum = command.outcome_enum_path(scope);
    let arguments = command.outcome_enum_arguments(&quote!(S));

    if command.accepting().iter().any(|outcome| outcome.has_more_events()) {
        let arms = command.accepting().into_iter().map(|outcome| {
            let (variant, event) = (scope.pascal(&outcome.name), event_member(outcome));
            let reply = expand_accepted(command.command, outcome, scope);
            quote!(#outcome_enum::#variant { #event .. } => #reply,)
        });
        return quote! {
            #[automatically_derived]
            impl #arguments ::core::convert::From<#outcome_enum #arguments> for #reply {
                fn from(outcome: #outcome_enum #arguments) -> Self {
                    match outcome { #(#arms)* }
                }
            }
        };
    }

    let expand_variant = |outcome: &Outcome| {
        let variant = scope.pascal(&outcome.name);
        let flat = scope.outcome_variant(command.command, outcome);
        let event = event_variant(outcome, scope).map(|event| quote!(event #event));
        quote!(#variant #event => #flat,)
    };
    let variants: TokenStream = command.accepting().into_iter().map(expand_variant).collect();
    quote! {
        #private::reply_from! {
            #reply<#flat_enum, #event_enum> #outcome_enum #arguments { #variants }
        }
    }
}

/// The field of a typed outcome that has the value of the variable `event`, for a pattern or a literal.
pub(crate) fn event_member(outcome: &Outcome) -> Option<TokenStream> {
    outcome.emits.first().map(|_| if outcome.emits.len() <= 1 { quote!(event,) } else { quote!(events: event,) })
}

/// The member of an outcome's variant that holds the row. It has the name of the entity, unless the events have that.
pub(crate) fn row_member(entity: &Entity, outcome: &Outcome, scope: &Scope<'_>) -> Ident {
    let name = scope.snake(&entity.name);
    let of_events = if outcome.emits.len() <= 1 { "event" } else { "events" };
    if !outcome.emits.is_empty() && name == of_events { format_ident!("row") } else { name }
}

/// `Reply::accepted(..)` with the events of the addressed row, which are in the variable `event`.
pub(crate) fn expand_accepted(command: &Command, outcome: &Outcome, scope: &Scope<'_>) -> TokenStream {
    let AddedNames { reply, outcome_enum, event_enum, .. } = &scope.names;
    let flat = scope.outcome_variant(command, outcome);
    let Some(variant) = event_variant(outcome, scope) else {
        return quote!(#reply::accepted(#outcome_enum::#flat, ::core::option::Option::None));
    };
    let first = if outcome.emits.len() <= 1 { quote!(event) } else { quote!(event.0) };
    let others = (1..outcome.emits.len()).map(Literal::usize_unsuffixed);
    quote! {
        #reply::accepted(#outcome_enum::#flat, ::core::option::Option::Some(#event_enum::#variant(#first)))
            #(.with_event(::core::option::Option::None, event.#others))*
    }
}
