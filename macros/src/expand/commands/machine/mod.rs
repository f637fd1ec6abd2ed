//! The public methods of a typed machine. They call the code that the dispatcher calls, and return the next state.

pub(crate) mod results;
pub(crate) mod targets;

pub(super) use targets::target_depends_on_source;

use super::command_in_state::CommandInState;
use super::effects::{const_keyword, effect_method, event_type, now_argument};
use super::signatures::{Signature, expand_input, expand_own_input, parameter};
use crate::expand::scope::{Docs, Scope};
use crate::expand::types::narrowed::has_range_test;
use proc_macro2::TokenStream;
use quote::quote;
use results::{error_type, expand_call, expand_output, expand_refusal, output_type};
use selvedge_spec::ir::Outcome;
use targets::NextState;

/// `Radio::new(fields)` and `Radio::new_with(carried, fields)`, if the declaration is a machine.
pub(super) fn expand_constructors(scope: &Scope<'_>) -> Option<TokenStream> {
    let machine = scope.system.machine()?;
    let krate = scope.krate();
    let private = scope.private();
    let command = &scope.system.commands[0];
    let created = &command.outcomes[0];
    let entity = scope.system.entity(command.entity);
    let typed_row = scope.ident(&entity.name);
    let row = scope.row_type(entity);
    let initial = scope.state_type(entity, entity.initial[0]);

    let Signature { mut names, mut types, .. } = Signature::of_transition(command, scope);
    let mut key = quote!(0);
    if machine.declares_key {
        let name = parameter(&entity.key);
        key = quote!(#name);
        names.insert(0, name);
        types.insert(0, scope.ty(&entity.key.ty));
    }

    let input = expand_input(command, &key, scope);
    let mut statements = quote!(let input = #input;);
    let mut panics = TokenStream::new();
    if has_range_test(command, scope) {
        statements.extend(quote!(#private::assert_fits(input.__fits());));
        panics = quote!(#[doc = "\n # Panics\n If a `u64` exceeds `i64::MAX`, or a `usize` exceeds `u32::MAX`."]);
    }
    let create = effect_method(created, scope);
    let now = now_argument(created);
    statements.extend(quote!(let row = input.#create(#now);));

    let visibility = scope.transition_visibility(&[command]);
    let constant = const_keyword(command, scope);
    let holder = if scope.is_sealed() {
        quote!(#private::typed::with(row, ()))
    } else {
        quote!(#private::DefaultHolder::hold(row))
    };
    let new_with = scope.unreserved_method(entity, "new_with");
    Some(quote! {
        #[allow(clippy::too_many_arguments, clippy::new_without_default)]
        impl #typed_row<#initial> {
            /// Creates a machine in its initial state.
            #panics
            #visibility #constant fn new(#(#names: #types),*) -> Self {
                #statements
                Self::of(#holder)
            }

            /// Creates a machine in its initial state that carries a value, without an allocation.
            #panics
            #visibility #constant fn #new_with<R>(carried: R #(, #names: #types)*) -> #typed_row<#initial, #krate::With<#row, R>> {
                #statements
                #typed_row::of(#private::typed::with(row, carried))
            }
        }
    })
}

/// `pub fn transmit(self, channel: u8) -> Radio<Transmitting, R>`, unless the state has no such transition.
///
/// It returns a pair if there are events, and a `Result` if the call can be refused.
pub(super) fn expand_transition(command: &CommandInState<'_>, docs: &Docs, scope: &Scope<'_>) -> Option<TokenStream> {
    let krate = scope.krate();
    let private = scope.private();
    let declared = command.command;
    let success = Success::new(command, scope)?;
    let can_fail = command.transitions().len() < command.outcomes.len() || has_range_test(declared, scope);

    let mut result = success.expand_type(scope);
    if can_fail {
        let error = error_type(scope);
        result = quote!(::core::result::Result<#result, #krate::Rejected<Self, #error>>);
    }
    let accept = |outcome: &Outcome| {
        let value = success.expand_value(outcome, scope);
        if can_fail { quote!(::core::result::Result::Ok(#value)) } else { value }
    };
    let reject =
        |error| quote!(::core::result::Result::Err(#krate::Rejected { error: #error, subject: Self::of(next.row.0) }));

    let mut body = TokenStream::new();
    if has_range_test(declared, scope) {
        let refusal = reject(expand_refusal(declared, scope));
        body = quote!(if !input.__fits() { return #refusal; });
    }
    body.extend(expand_call(command, &quote!(next), &accept, &reject, scope));

    let Signature { method, names, types } = Signature::of_transition(declared, scope);
    let visibility = scope.transition_visibility(&[declared]);
    let typed_row = scope.ident(&command.entity.name);
    let input = expand_own_input(declared, scope);
    Some(quote! {
        #docs
        #[inline]
        #[allow(unused_variables, clippy::too_many_arguments, clippy::result_large_err, clippy::type_complexity)]
        #visibility fn #method(self #(, #names: #types)*) -> #result {
            let input = #input;
            let state = self.row.state;
            let next = #typed_row { row: #private::KeyChecked(self.row), state: self.state };
            #body
        }
    })
}

/// The result of a typed method whose transition is taken.
struct Success<'a> {
    next: NextState<'a>,
    /// One of the outcomes, if all of them emit the same events. The method then returns their structs.
    sample: Option<&'a Outcome>,
}

impl<'a> Success<'a> {
    fn new(command: &CommandInState<'a>, scope: &Scope<'_>) -> Option<Self> {
        let outcomes = command.transitions();
        let first = *outcomes.first()?;
        let events = |outcome: &'a Outcome| outcome.emits.iter().map(|emission| emission.event);
        let sample = outcomes.iter().all(|other| events(other).eq(events(first))).then_some(first);
        Some(Self { next: NextState::new(command, scope), sample })
    }

    fn expand_type(&self, scope: &Scope<'_>) -> TokenStream {
        let next = self.next.expand_type(scope);
        let output = match self.sample {
            Some(outcome) if outcome.emits.is_empty() => return next,
            Some(outcome) => event_type(outcome, &quote!(), scope),
            None => output_type(scope),
        };
        quote!((#next, #output))
    }

    fn expand_value(&self, outcome: &Outcome, scope: &Scope<'_>) -> TokenStream {
        let next = self.next.expand_value(outcome, scope);
        let output = match self.sample {
            Some(outcome) if outcome.emits.is_empty() => return next,
            Some(_) => quote!(event),
            None => expand_output(Some(outcome), scope),
        };
        quote!((#next, #output))
    }
}
