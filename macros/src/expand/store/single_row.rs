//! The store's method for a command that touches only the row it names.
//!
//! Where the command is legal, the method calls the same typed method that programs call. Where it is illegal, there is
//! no typed method, and the rejecting outcomes are expanded in place.
//!
//! A typed method tests that the command has the key of its row. The store has just found the row by that key, so it
//! passes a marker type that skips the test.

use super::state_match::{execute_method, expand_state_match};
use crate::expand::commands::command_in_state::{CommandInState, reported_error};
use crate::expand::commands::replies::{event_member, expand_accepted, row_member};
use crate::expand::scope::{AddedNames, Now, Scope};

use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, CommandId, Effect, Outcome, StateId};

/// `fn execute_record_check(&mut self, input: RecordCheck) -> Reply`.
pub(super) fn expand_execute_method(id: CommandId, command: &Command, scope: &Scope<'_>) -> TokenStream {
    let reply = &scope.names.reply;
    let entity = scope.system.entity(command.entity);
    let rows = scope.rows_field(entity);
    let states: Vec<_> = entity.state_ids().map(|state| CommandInState::new(scope, id, Some(state))).collect();
    // Deleting needs an owned row, so a command that may delete takes the row out of the store and restores it
    // otherwise.
    let takes_row = may_delete(command);
    let method = execute_method(command);
    let input = scope.input_type(command);
    let key = scope.ident(&command.inputs[command.key_input].name);
    let absent = expand_absent(&CommandInState::new(scope, id, None), scope);
    let pattern = if takes_row { quote!((slot, row)) } else { quote!(row) };
    let lookup = if takes_row { quote!(take) } else { quote!(get_mut) };
    let state_match = expand_state_match(&states, scope, |command, state| {
        if command.is_legal() {
            expand_legal(command, state, takes_row, scope)
        } else {
            expand_illegal(command, takes_row, scope)
        }
    });
    let Now { parameter, argument, allow_unused } = scope.now(command.reads_clock());

    let (on_row, function) = if takes_row {
        (state_match, None)
    } else {
        let (name, row) = (on_row_function(command), scope.row_type(entity));
        let function = quote! {
            #allow_unused
            #[inline(always)]
            #[allow(clippy::needless_pass_by_value, clippy::inline_always)]
            fn #name(row: &mut #row, input: #input #parameter) -> #reply {  #state_match }
        };
        (quote!(Self::#name(row, input #argument)), Some(function))
    };
    quote! {
        #allow_unused
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn #method(&mut self, input: #input #parameter) -> #reply {
            let ::core::option::Option::Some(#pattern) = self.#rows.#lookup(&input.#key) else { #absent };
            #on_row
        }
        #function
    }
}

pub(super) fn may_delete(command: &Command) -> bool {
    command.outcomes.iter().any(|outcome| matches!(outcome.effect, Effect::Delete))
}

/// The store's function that executes a command on a row which exists, if the command never deletes it.
pub(super) fn on_row_function(command: &Command) -> Ident {
    format_ident!("__{}", execute_method(command))
}

/// The match arm of a state in which the command is legal: calls the typed method and converts its result to a `Reply`.
fn expand_legal(command: &CommandInState<'_>, state: StateId, takes_row: bool, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let typed_row = scope.ident(&command.entity.name);
    let state_type = scope.state_type(command.entity, state);
    let method = scope.typed_method(command.command);
    let now = scope.now(command.command.reads_clock()).argument;
    let call = quote!(#typed_row::<#state_type, _>::of(#private::KeyChecked(row)).#method(input #now));
    let rows = scope.rows_field(command.entity);
    let release = takes_row.then(|| quote!(self.#rows.release(slot);));
    let accepting = expand_accepting_arms(command, takes_row, scope);
    let rejecting = expand_rejecting_arm(command, takes_row, scope);
    match (rejecting, &accepting) {
        (None, Some(arms)) => quote!(match #call { #arms }),
        (None, None) if takes_row => quote!({ #release ::core::convert::From::from(#call) }),
        (None, None) => quote!(::core::convert::From::from(#call),),
        (Some(rejecting), Some(arms)) => quote! {
            match #call {
                ::core::result::Result::Ok(outcome) => match outcome { #arms },
                #rejecting
            }
        },
        (Some(rejecting), None) => quote! {
            match #call {
                ::core::result::Result::Ok(outcome) => { #release ::core::convert::From::from(outcome) }
                #rejecting
            }
        },
    }
}

/// The match arms of accepting outcomes if some of them return a row that must be restored. Otherwise `From` makes the
/// reply.
fn expand_accepting_arms(command: &CommandInState<'_>, takes_row: bool, scope: &Scope<'_>) -> Option<TokenStream> {
    if !takes_row || !command.returns_row() {
        return None;
    }
    let outcome_enum = command.outcome_enum_path(scope);
    let rows = scope.rows_field(command.entity);
    let arms = command.accepting().into_iter().map(|outcome| {
        let variant = scope.pascal(&outcome.name);
        let field = row_member(command.entity, outcome, scope);
        let (binding, reply) = (event_member(outcome), expand_accepted(command.command, outcome, scope));
        if matches!(outcome.effect, Effect::Delete) {
            quote! {
                #outcome_enum::#variant { #binding .. } => {
                    self.#rows.release(slot);
                    #reply
                }
            }
        } else {
            quote! {
                #outcome_enum::#variant { #field: kept, #binding .. } => {
                    self.#rows.restore(slot, kept.row.0);
                    #reply
                }
            }
        }
    });
    Some(arms.collect())
}

/// The match arm of the typed method's error.
fn expand_rejecting_arm(command: &CommandInState<'_>, takes_row: bool, scope: &Scope<'_>) -> Option<TokenStream> {
    let rows = scope.rows_field(command.entity);
    let restore = takes_row.then(|| quote!(self.#rows.restore(slot, rejected.subject.row.0);));
    match command.rejecting().as_slice() {
        [] => None,
        [one] => {
            let reply = expand_rejected_reply(one, &quote!(rejected.error), command, scope);
            Some(quote!(::core::result::Result::Err(rejected) => { #restore #reply }))
        }
        several => {
            let rejection_enum = command.rejection_enum_path(scope);
            let arms = several.iter().map(|outcome| {
                let variant = scope.pascal(&outcome.name);
                let reply = expand_rejected_reply(outcome, &quote!(error), command, scope);
                quote!(#rejection_enum::#variant(error) => #reply,)
            });
            Some(quote!(::core::result::Result::Err(rejected) => { #restore match rejected.error { #(#arms)* } }))
        }
    }
}

/// `Reply::rejected(Outcome::RecordCheckStale, Error::StaleGeneration(error))`.
fn expand_rejected_reply(
    outcome: &Outcome,
    error: &TokenStream,
    command: &CommandInState<'_>,
    scope: &Scope<'_>,
) -> TokenStream {
    let AddedNames { reply, outcome_enum, error_enum, .. } = &scope.names;
    let flat = scope.outcome_variant(command.command, outcome);
    let variant = scope.ident(&reported_error(outcome, scope).name);
    quote!(#reply::rejected(#outcome_enum::#flat, #error_enum::#variant(#error)))
}

/// The match arm of a state in which the command is illegal.
fn expand_illegal(command: &CommandInState<'_>, takes_row: bool, scope: &Scope<'_>) -> TokenStream {
    let row = if takes_row { quote!(&row) } else { quote!(row) };
    let reply = expand_rejections(command, &row, scope);
    let rows = scope.rows_field(command.entity);
    if takes_row { quote!({ let reply = #reply; self.#rows.restore(slot, row); reply }) } else { quote!({ #reply }) }
}

/// Expands the rejecting outcomes of an illegal command to their replies.
fn expand_rejections(command: &CommandInState<'_>, row: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let roots = command.roots(quote!(row));
    command.expand_outcomes(&roots, scope, |outcome| {
        expand_rejected_reply(outcome, &command.expand_answer(outcome, row, scope), command, scope)
    })
}

/// The `else` block for a key without a row. It calls the function in the module `absent` if the command is legal
/// there.
fn expand_absent(command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    if !command.is_legal() {
        let reply = expand_rejections(command, &quote!(), scope);
        return quote!(return #reply;);
    }

    let function = command.function_path(scope);
    let outcome_enum = command.outcome_enum_path(scope);
    let rows = scope.rows_field(command.entity);

    let arms = command.accepting().into_iter().map(|outcome| {
        let variant = scope.pascal(&outcome.name);
        let field = row_member(command.entity, outcome, scope);
        let (binding, reply) = (event_member(outcome), expand_accepted(command.command, outcome, scope));
        if outcome.effect.creates() {
            quote! {
                #outcome_enum::#variant { #field: created, #binding .. } => {
                    self.#rows.insert(created.row);
                    #reply
                }
            }
        } else {
            quote!(#outcome_enum::#variant { #binding .. } => #reply,)
        }
    });
    let arms: TokenStream = arms.collect();

    let now = scope.now(command.command.reads_clock()).argument;
    let call = quote!(#function(input #now));
    match expand_absent_rejections(command, scope) {
        None => quote!(return match #call { #arms };),
        Some(rejecting) => quote! {
            return match #call {
                ::core::result::Result::Ok(outcome) => match outcome { #arms },
                #rejecting
            };
        },
    }
}

/// The match arms of the error that a function in `absent` returns.
fn expand_absent_rejections(command: &CommandInState<'_>, scope: &Scope<'_>) -> Option<TokenStream> {
    let expand_reply = |outcome: &Outcome| expand_rejected_reply(outcome, &quote!(error), command, scope);
    match command.rejecting().as_slice() {
        [] => None,
        [one] => {
            let reply = expand_reply(one);
            Some(quote!(::core::result::Result::Err(error) => #reply,))
        }
        several => {
            let rejection_enum = command.rejection_enum_path(scope);
            let arms = several.iter().map(|outcome| {
                let variant = scope.pascal(&outcome.name);
                let reply = expand_reply(outcome);
                quote!(::core::result::Result::Err(#rejection_enum::#variant(error)) => #reply,)
            });
            Some(arms.collect())
        }
    }
}
