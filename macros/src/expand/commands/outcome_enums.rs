//! The enums that typed methods return: the accepting outcomes of a command in a state, and the rejecting ones.
//!
//! They are named after the command (`RecordCheckOutcome`), because a macro cannot form the past participle of every
//! verb. States in which a command has the same outcomes share one generic type.

use super::command_in_state::{CommandInState, error_struct};
use super::outcome_values::event_type;
use super::replies::row_member;
use crate::expand::scope::{Scope, docs, expand_eq, list_names};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Effect, Outcome, StateId};

/// `pub enum RecordCheckOutcome`, for the module of the first of the states that share it.
pub(super) fn expand_outcome_enum(states: &[&CommandInState<'_>], scope: &Scope<'_>) -> TokenStream {
    let command = states[0];
    let ident = command.outcome_enum(scope);
    let row = scope.row_type(command.entity);
    let root = scope.root_from_state();
    let state = command.keeps_state().then(|| quote!(S,));
    let state_eq = command.keeps_state().then(|| quote!(S: ::core::cmp::Eq,));
    let unsealed_holder = scope.unsealed_holder(&quote!(#root #row));
    let holder = if scope.is_sealed() { quote!() } else { quote!(= #unsealed_holder) };
    let generics = command.returns_row().then(|| quote!(<#state R #holder>));
    let bounds = command.returns_row().then(|| quote!(<#state_eq R: ::core::cmp::Eq>));
    let arguments = command.outcome_enum_arguments(&quote!(S));
    let eq = expand_eq(&quote!(#bounds), &quote!(#ident #arguments));
    let variants = command.accepting().into_iter().map(|outcome| expand_variant(outcome, command, scope));
    let description = format!("The accepting outcomes of `{}` {}.", command.command.name, describe_states(states));
    let docs = docs(&command.command.docs, &description);
    let derives = scope.typed_row_derives(command.entity);
    // The enum does not implement `Hash`. Programs that collect results use `Reply`.
    quote! {
        #docs
        #[derive(#derives)]
        #[must_use]
        pub enum #ident #generics { #(#variants,)* }

        #eq
    }
}

/// A variant such as `Running { loom_agent: LoomAgent<Running, R>, event: LoomAgentRunning }`.
fn expand_variant(outcome: &Outcome, command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.pascal(&outcome.name);
    let variant_docs = docs(&outcome.docs, &format!("`{}`: {}.", outcome.wire, describe_effect(outcome, command)));
    let row = expand_row_type(outcome, command, scope).map(|ty| {
        let field = row_member(command.entity, outcome, scope);
        let docs = docs("", "The row after the command.");
        quote!(#docs #field: #ty,)
    });
    let root = scope.root_from_state();
    let event = outcome.emits.first().map(|_| {
        let (field, text) = if outcome.emits.len() == 1 {
            (quote!(event), "The emitted event.")
        } else {
            (quote!(events), "The emitted events.")
        };
        let (docs, ty) = (docs("", text), event_type(outcome, &root, scope));
        quote!(#docs #field: #ty,)
    });
    if row.is_none() && event.is_none() {
        quote!(#variant_docs #ident)
    } else {
        quote!(#variant_docs #ident { #row #event })
    }
}

fn describe_effect(outcome: &Outcome, command: &CommandInState<'_>) -> String {
    match &outcome.effect {
        Effect::Create(_) => format!("creates the `{}`", command.entity.name),
        Effect::Move(id) => {
            let mv = command.entity.move_(*id);
            format!("moves to `{}` (`{}`)", command.entity.state(mv.to).name, mv.wire)
        }
        Effect::Update => {
            let written = outcome.sets.iter().map(|set| set.field).chain(outcome.clears.iter().copied());
            let names = written.map(|id| command.entity.field(id).name.as_str());
            format!("changes {} and leaves the state as it is", list_names(names))
        }
        Effect::Keep if !outcome.emits.is_empty() => "leaves the row as it is".to_owned(),
        Effect::Keep => "changes nothing".to_owned(),
        Effect::Delete => "deletes the row".to_owned(),
        Effect::Reject { .. } => "rejects".to_owned(),
    }
}

/// The type of the row that an accepting outcome returns, as named in the module of the state.
fn expand_row_type(outcome: &Outcome, command: &CommandInState<'_>, scope: &Scope<'_>) -> Option<TokenStream> {
    let typed_row = scope.ident(&command.entity.name);
    let root = scope.root_from_state();
    let state = |id: StateId| scope.ident(&command.entity.state(id).name);
    match (&outcome.effect, command.state) {
        (Effect::Create(initial), _) => {
            let initial = state(*initial);
            let holder = scope.box_argument(command.entity, &root).into_iter();
            Some(quote!(#root #typed_row<super::#initial #(, #holder)*>))
        }
        (Effect::Move(id), _) => {
            let target = state(command.entity.move_(*id).to);
            Some(quote!(#root #typed_row<super::#target, R>))
        }
        (Effect::Update | Effect::Keep, Some(_)) => Some(quote!(#root #typed_row<S, R>)),
        _ => None,
    }
}

/// `pub enum RecordCheckRejection`, for the module of the first of the states that share it.
pub(super) fn expand_rejection_enum(states: &[&CommandInState<'_>], scope: &Scope<'_>) -> TokenStream {
    let command = states[0];
    let rejecting = command.rejecting();
    let ident = command.rejection_enum(scope);
    let root = scope.root_from_state();
    let derives = scope.derives();
    let variants: Vec<_> = rejecting.iter().map(|outcome| scope.pascal(&outcome.name)).collect();
    let errors = rejecting.iter().map(|outcome| error_struct(outcome, scope));
    let description = format!("The rejecting outcomes of `{}` {}.", command.command.name, describe_states(states));
    let enum_docs = docs("", &description);
    let eq = expand_eq(&quote!(), &quote!(#ident));
    let variant_docs = rejecting.iter().map(|outcome| docs(&outcome.docs, &format!("`{}`", outcome.wire)));
    quote! {
        #enum_docs
        #[derive(#derives)]
        pub enum #ident { #(#variant_docs #variants(#root #errors),)* }

        #eq

        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match self { #(Self::#variants(error) => ::core::fmt::Display::fmt(error, f),)* }
            }
        }

        #[automatically_derived]
        impl ::core::error::Error for #ident {}
    }
}

/// Describes the states for documentation: "in `Pending` and `Running`", or "if there is no row".
pub(super) fn describe_states(states: &[&CommandInState<'_>]) -> String {
    let names: Vec<_> = states.iter().filter_map(|one| Some(one.entity.state(one.state?).name.as_str())).collect();
    if names.is_empty() { "if there is no row".to_owned() } else { format!("in {}", list_names(names)) }
}
