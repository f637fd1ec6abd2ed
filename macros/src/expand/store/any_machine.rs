//! The methods of a machine in any state, which change it in place. They call the code that the dispatcher calls.

use super::clock::expand_deadline;
use super::state_match::expand_state_match;
use crate::expand::commands::command_in_state::CommandInState;
use crate::expand::commands::machine::results::{
    error_type, expand_call, expand_error, expand_output, expand_refusal, most_events, output_type,
};
use crate::expand::commands::signatures::{Signature, expand_own_input};
use crate::expand::scope::{Scope, docs};
use selvedge_spec::ir::Outcome;

use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, CommandId, Due, StateId};

/// `pub fn transmit(&mut self, channel: u8) -> Result<(), RefusedTransition>`.
pub(super) fn expand_transition(id: CommandId, scope: &Scope<'_>) -> TokenStream {
    let command = scope.system.command(id);
    let states = scope.system.entity(command.entity).state_ids();
    let states: Vec<_> = states.map(|state| CommandInState::new(scope, id, Some(state))).collect();
    let state_match = expand_state_match(&states, scope, |command, state| expand_arm(command, state, scope));

    let Signature { method, names, types } = Signature::of_transition(command, scope);
    let visibility = scope.transition_visibility(&[command]);
    let input = expand_own_input(command, scope);
    let output = output_type(scope);
    let error = error_type(scope);
    let may_change = command.outcomes.iter().any(|outcome| scope.failure(outcome).is_some());
    let then = if may_change { "A transition that rejects can change the machine." } else { "Nothing changes then." };
    let errors = format!("# Errors\nIf no such transition applies, or it rejects the call. {then}");
    let docs =
        docs(&command.docs, &format!("Takes the transition `{}` in place.\n\n{errors}", command.written.as_str()));
    quote! {
        #docs
        #[inline]
        #[allow(unused_variables, unreachable_code, clippy::too_many_arguments, clippy::result_large_err)]
        #visibility fn #method(&mut self #(, #names: #types)*) -> ::core::result::Result<#output, #error> {
            let input = #input;
            let row = &mut **self.__holder_mut();
            let state = row.state;
            let output = #state_match;
            self.__rewrap();
            ::core::result::Result::Ok(output)
        }
    }
}

fn expand_return(error: impl quote::ToTokens) -> TokenStream {
    quote!(return ::core::result::Result::Err(#error))
}

/// Evaluates to the events of the transition in one state, or returns its error.
fn expand_arm<'a>(command: &CommandInState<'a>, state: StateId, scope: &Scope<'a>) -> TokenStream {
    if !command.is_legal() {
        let rejections = command.expand_outcomes(&command.roots(quote!(row)), scope, |outcome| {
            let data = command.expand_answer(outcome, &quote!(row), scope);
            expand_return(expand_error(command.command, outcome, &data, scope))
        });
        return quote!({ #rejections });
    }

    if command.command.due.is_some() && command.transitions().is_empty() {
        let refusal = expand_return(expand_refusal(command.command, scope));
        return quote!({ #refusal });
    }

    let private = scope.private();
    let typed_row = scope.ident(&command.entity.name);
    let state_type = scope.state_type(command.entity, state);
    let machine = quote!(#typed_row::<#state_type, _>::of(#private::KeyChecked(row)));
    let reject = |outcome: &Outcome, error| {
        if scope.failure(outcome).is_none() {
            return expand_return(error);
        }
        quote!({ self.__rewrap(); return ::core::result::Result::Err(#error) })
    };
    expand_call(command, &machine, &|outcome| expand_output(Some(outcome), scope), &reject, scope)
}

/// `next_deadline` and `handle_timeout`, for a machine with timers.
pub(super) fn expand_timers(scope: &Scope<'_>) -> Option<TokenStream> {
    let timers: Vec<_> = scope.system.commands.iter().filter(|command| command.due.is_some()).collect();
    if !scope.is_machine() || timers.is_empty() {
        return None;
    }

    let krate = scope.krate();
    let private = scope.private();
    let entity = &scope.system.entities[0];
    let row = scope.row_type(entity);
    let typed_row = scope.ident(&entity.name);
    let any = scope.any_type(entity);
    let visibility = scope.transition_visibility(&timers);
    let [next_deadline, handle_timeout] =
        ["next_deadline", "handle_timeout"].map(|it| scope.unreserved_method(entity, it));

    let deadlines = timers.iter().map(|command| expand_deadline(command, scope));
    let deadline_method = quote! {
        /// Returns the instant at which the next transition is due.
        #[must_use]
        #visibility fn #next_deadline(&self) -> ::core::option::Option<#krate::Timestamp> {
            self.row().__next_timer().map(|(deadline, _)| deadline)
        }
    };

    let output = output_type(scope);
    let timeout = expand_timeout(&timers, scope);
    let must_use = if most_events(scope) == 1 { quote!(#[must_use]) } else { quote!() };
    Some(quote! {
        impl #row {
            #[allow(unused_parens)]
            fn __next_timer(&self) -> ::core::option::Option<(#krate::Timestamp, ::core::primitive::usize)> {
                let row = self;
                #private::earliest([#(#deadlines),*])
            }
        }

        impl<S, R: #krate::Hold<#row>> #typed_row<S, R> { #deadline_method }

        impl<R: #krate::Hold<#row>> #any<R> {
            #deadline_method

            /// Takes the transition with the earliest deadline, if that has come. Another can be due at once.
            #must_use
            #visibility fn #handle_timeout(&mut self, now: #krate::Timestamp) -> #output {
                #timeout
            }
        }
    })
}

/// Calls the timer with the earliest deadline. If no state has two timers, the state tells which that is.
fn expand_timeout(timers: &[&Command], scope: &Scope<'_>) -> TokenStream {
    let entity = &scope.system.entities[0];
    let nothing = expand_output(None, scope);
    let methods = timers.iter().map(|command| Signature::of_transition(command, scope).method);
    let calls = methods.map(|method| quote!(Self::#method(self, now).unwrap_or(#nothing)));
    let runs_in = |timer: &Command, state| timer.answers.at(Some(state)).iter().any(|id| *id != Due::NOT_DUE);

    if entity.state_ids().any(|state| timers.iter().filter(|timer| runs_in(timer, state)).count() > 1) {
        let indices = 0..timers.len();
        return quote!(match self.row().__next_timer() { #(::core::option::Option::Some((_, #indices)) => #calls,)* _ => #nothing });
    }

    let state_enum = scope.state_enum(entity);
    let tests = timers.iter().map(|timer| {
        let states = entity.state_ids().filter(|state| runs_in(timer, *state));
        let variants = states.map(|state| scope.ident(&entity.state(state).name));
        quote!(false #(|| self.row().state == #state_enum::#variants)*)
    });
    quote!(#(if #tests { #calls } else)* { #nothing })
}
