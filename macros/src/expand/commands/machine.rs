//! The public methods of a typed machine. They call the code that the dispatcher calls, and return the next state.

use super::command_in_state::CommandInState;
use super::effects::{effect_method, now_argument};
use super::signatures::{Signature, expand_input, expand_own_input, parameter};
use crate::expand::scope::{Docs, Scope};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::Outcome;

/// `Radio::new(fields)` and `Radio::new_with(carried, fields)`, if the declaration is a machine.
pub(super) fn expand_constructors(scope: &Scope<'_>) -> Option<TokenStream> {
    let machine = scope.extras.machine.as_ref()?;
    let krate = scope.krate();
    let private = scope.private();
    let command = &scope.system.commands[0];
    let created = &command.outcomes[0];
    let entity = scope.system.entity(command.entity);
    let typed_row = scope.ident(&entity.name);
    let row = scope.row_type(entity);
    let initial = scope.state_type(entity, entity.created_in(&created.effect));

    let Signature { mut names, mut types, .. } = Signature::of_transition(command, scope);
    let mut key = quote!(0);
    if machine.declares_key {
        let name = parameter(&entity.key);
        key = quote!(#name);
        names.insert(0, name);
        types.insert(0, scope.ty(&entity.key.ty));
    }

    let input = expand_input(command, &key, scope);
    let create = effect_method(created, scope);
    let now = now_argument(created);
    let new_with = scope.unreserved_method(entity, "new_with");
    Some(quote! {
        #[allow(clippy::too_many_arguments, clippy::new_without_default)]
        impl #typed_row<#initial> {
            /// Creates a machine in its initial state.
            pub fn new(#(#names: #types),*) -> Self {
                Self::of(#private::Box::new(#input.#create(#now)))
            }

            /// Creates a machine in its initial state that carries a value, without an allocation.
            pub fn #new_with<R>(carried: R #(, #names: #types)*) -> #typed_row<#initial, #krate::With<#row, R>> {
                #typed_row::of(#private::typed::with(#input.#create(#now), carried))
            }
        }
    })
}

/// `pub fn transmit(self, channel: u8) -> Radio<Transmitting, R>`.
///
/// It returns a machine in any state if guards choose among several targets, and a `Result` if all of them can fail.
pub(super) fn expand_transition(command: &CommandInState<'_>, docs: &Docs, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let private = scope.private();
    let entity = command.entity;
    let typed_row = scope.ident(&entity.name);
    let accepting = command.accepting();
    let target = |outcome: &Outcome| outcome.taken_move().map(|id| entity.move_(id).to);

    let mut next = quote!(#typed_row::of(next.row.0));
    let mut result = quote!(Self);
    if accepting.iter().any(|outcome| target(outcome) != target(accepting[0])) {
        let any = scope.any_type(entity);
        next = quote!(#any::of(next.row.0));
        result = quote!(#any<R>);
    } else if let Some(state) = target(accepting[0]) {
        let state = scope.state_type(entity, state);
        result = quote!(#typed_row<#state, R>);
    }

    let outcome_enum = command.outcome_enum_path(scope);
    let variants = accepting.iter().map(|outcome| scope.pascal(&outcome.name));
    let field = scope.snake(&entity.name);
    let mut body = quote!(match outcome { #(#outcome_enum::#variants { #field: next } => #next,)* });
    if !command.rejecting().is_empty() {
        let name = scope.written_name(command.command);
        result = quote!(::core::result::Result<#result, #krate::Rejected<Self, #krate::RefusedTransition>>);
        body = quote! {
            match outcome {
                ::core::result::Result::Ok(outcome) => ::core::result::Result::Ok(#body),
                ::core::result::Result::Err(rejected) => ::core::result::Result::Err(#krate::Rejected {
                    error: #private::typed::refused(#name, rejected.subject.row.state.name()),
                    subject: Self::of(rejected.subject.row.0),
                }),
            }
        };
    }

    let Signature { method, names, types } = Signature::of_transition(command.command, scope);
    let input = expand_own_input(command.command, scope);
    let called = scope.typed_method(command.command);
    let now = scope.now(command.command.reads_clock()).argument;
    quote! {
        #docs
        #[inline]
        #[allow(clippy::too_many_arguments, clippy::result_large_err)]
        pub fn #method(self #(, #names: #types)*) -> #result {
            let input = #input;
            let outcome = #typed_row { row: #private::KeyChecked(self.row), state: self.state }.#called(input #now);
            #body
        }
    }
}
