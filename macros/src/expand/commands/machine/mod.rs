//! The public methods of a typed machine. They call the code that the dispatcher calls, and return the next state.

pub(crate) mod results;
pub(crate) mod rust_calls;
pub(crate) mod targets;

pub(super) use targets::target_depends_on_source;

use super::command_in_state::CommandInState;
use super::effects::{const_keyword, effect_method, now_argument};
use super::outcome_values::event_type;
use super::signatures::{Signature, expand_input, expand_own_input, parameter};
use crate::expand::scope::{Docs, Scope};
use selvedge_spec::ir::CommandId;

use proc_macro2::TokenStream;
use quote::quote;
use results::{error_type, expand_call, expand_output, output_type};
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
    let create = effect_method(created, scope);
    let now = now_argument(created);
    let outcomes = CommandInState::new(scope, CommandId(0), None);
    let can_fail = outcomes.outcomes.len() > 1;
    let row_or_error = outcomes.expand_outcomes(&outcomes.roots(quote!()), scope, |outcome| {
        if !outcome.is_rejection() {
            return quote!(input.#create(#now));
        }
        let error = results::expand_error(command, outcome, &outcomes.expand_answer(outcome, &quote!(), scope), scope);
        quote!(return ::core::result::Result::Err(#error))
    });
    if can_fail {
        let state_enum = scope.state_enum(entity);
        let state = scope.ident(&entity.state(entity.initial[0]).name);
        statements.extend(quote!(#[allow(unused_variables)] let state = #state_enum::#state;));
    }
    statements.extend(quote!(let row = #row_or_error;));
    let error = error_type(scope);
    let result = |ty: TokenStream| if can_fail { quote!(::core::result::Result<#ty, #error>) } else { ty };
    let succeed = |value: TokenStream| if can_fail { quote!(::core::result::Result::Ok(#value)) } else { value };
    let errors =
        if can_fail { quote!(#[doc = "\n# Errors\nIf the guard of `new` refuses the values."]) } else { quote!() };

    let visibility = scope.transition_visibility(&[command]);
    let constant = if can_fail { None } else { const_keyword(command, scope) };
    let holder = if scope.is_sealed() {
        quote!(#private::typed::with(row, ()))
    } else {
        quote!(#private::DefaultHolder::hold(row))
    };
    let new_with = scope.unreserved_method(entity, "new_with");
    let [plain_type, carrying_type] = [quote!(Self), quote!(#typed_row<#initial, #krate::With<#row, R>>)].map(result);
    let [plain, carrying] =
        [quote!(Self::of(#holder)), quote!(#typed_row::of(#private::typed::with(row, carried)))].map(succeed);
    Some(quote! {
        #[allow(clippy::too_many_arguments, clippy::new_without_default)]
        impl #typed_row<#initial> {
            /// Creates a machine in its initial state.
            #errors
            #visibility #constant fn new(#(#names: #types),*) -> #plain_type {
                #statements
                #plain
            }

            /// Creates a machine in its initial state that carries a value, without an allocation.
            #errors
            #visibility #constant fn #new_with<R>(carried: R #(, #names: #types)*) -> #carrying_type {
                #statements
                #carrying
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
    command.transitions().first()?;
    let success = Success::new(command, scope);
    let can_fail = command.successes(scope).len() < command.outcomes.len();

    // An error that changes the state returns the machine in any state.
    let any = scope.any_type(command.entity);
    let fails_elsewhere =
        command.transitions().iter().any(|it| scope.failure(it).is_some() && it.taken_move().is_some());
    let (subject, of_row) =
        if fails_elsewhere { (quote!(#any<R>), quote!(#any::of)) } else { (quote!(Self), quote!(Self::of)) };

    let mut result = success.as_ref().map_or(quote!(::core::convert::Infallible), |success| success.expand_type(scope));
    if can_fail {
        let error = error_type(scope);
        result = quote!(::core::result::Result<#result, #krate::Rejected<#subject, #error>>);
    }
    let accept = |outcome: &Outcome| {
        let value = success.as_ref().map(|success| success.expand_value(outcome, scope));
        if can_fail { quote!(::core::result::Result::Ok(#value)) } else { quote!(#value) }
    };
    let reject = |_: &Outcome, error| quote!(::core::result::Result::Err(#krate::Rejected { error: #error, subject: #of_row(next.row.0) }));
    let body = expand_call(command, &quote!(next), &accept, &reject, scope);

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
        let outcomes = command.successes(scope);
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
