//! The transitions of a machine whose state is in its type.

use super::choice::Choice;
use super::effect::{Effect, refusal};
use super::signature::{Output, Signature};
use crate::docs::docs;
use crate::items::manual;
use crate::items::states::{any_type, assembled, state_type, variant};
use crate::scope::Scope;
use proc_macro2::{TokenStream, TokenTree};
use quote::quote;
use selvedge_spec::ir::{Outcome, StateId, entered_state};

/// `impl<T> Tcp<Open, T> { methods }`
pub(super) fn block(state: StateId, methods: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let carried = &scope.names.carried;
    let machine = scope.type_ident(&scope.entity.name);
    let state = state_type(state, scope);
    let parameters = scope.parameters_in(&state);
    quote!(impl<#(#parameters,)* #carried> #machine<#state, #carried> { #methods })
}

/// The state of the machine that a method returns.
#[derive(Clone, Copy)]
enum Target {
    One(StateId),
    Any,
}

impl Target {
    /// Returns `None` if there is no outcome.
    fn of<'a>(outcomes: impl Iterator<Item = &'a Outcome>, source: StateId, scope: &Scope<'_>) -> Option<Self> {
        let mut targets = outcomes.map(|outcome| entered_state(scope.entity, &outcome.effect).unwrap_or(source));
        let first = targets.next()?;
        Some(if targets.all(|other| other == first) { Self::One(first) } else { Self::Any })
    }

    fn ty(self, source: StateId, scope: &Scope<'_>) -> TokenStream {
        let carried = &scope.names.carried;
        match self {
            Self::One(state) if state == source => quote!(Self),
            Self::One(state) => {
                let machine = scope.type_ident(&scope.entity.name);
                let state = state_type(state, scope);
                quote!(#machine<#state, #carried>)
            }
            Self::Any => any_type(&quote!(#carried), scope),
        }
    }

    /// The value of the field `state`, given the struct of a state.
    fn state(self, state: StateId, content: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        if matches!(self, Self::Any) { variant(state, content, scope) } else { content.clone() }
    }
}

/// The output of a typed method: one event if it always emits one, and nothing if it never does.
pub(crate) fn output(choice: &Choice<'_>) -> Output {
    let scope = choice.reading.scope;
    let emits = |count: usize| choice.outcomes().filter(|it| scope.succeeds(it)).all(|it| it.emits.len() == count);
    if emits(0) {
        Output::Nothing
    } else if emits(1) {
        Output::One
    } else {
        Output::of_machine(scope)
    }
}

/// `pub fn send(self, size: u8) -> Result<(Tcp<Open, T>, TcpEvent), Rejected<Self>>`. It returns a pair only if there are events,
/// and a `Result` only if it can fail.
pub(super) fn method(source: StateId, choice: &Choice<'_>) -> TokenStream {
    let reading = &choice.reading;
    let scope = reading.scope;
    let rejected = &scope.names.rejected;
    let output = output(choice);
    let [success, failure] = [true, false].map(|succeeds| {
        let outcomes = choice.outcomes().filter(|outcome| scope.succeeds(outcome) == succeeds);
        Target::of(outcomes, source, scope).unwrap_or(Target::One(source))
    });

    let body = choice.statements(|outcome| {
        let Effect { mut statements, next, result, .. } = if outcome.role.is_implicit() {
            let state = scope.entity.state(source).name.as_str();
            Effect {
                statements: quote!(),
                next: None,
                consumes_state: false,
                result: Err(refusal(reading, &quote!(#state))),
            }
        } else {
            Effect::new(outcome, output, reading)
        };
        let (state, content) = next.unwrap_or_else(|| (source, quote!(state)));
        let next = if result.is_ok() { success } else { failure }.state(state, &content, scope);
        let is_short = next.clone().into_iter().all(|token| !matches!(token, TokenTree::Group(_)));
        if !is_short {
            statements.extend(quote!(let state = #next;));
        }
        let machine = assembled(&if is_short { next } else { quote!(state) }, scope);
        let result = match result {
            Err(error) => return quote!(#statements Err(#rejected { error: #error, subject: #machine })),
            Ok(_) if output == Output::Nothing => machine,
            Ok(events) => quote!((#machine, #events)),
        };
        if choice.can_fail() { quote!(#statements Ok(#result)) } else { quote!(#statements #result) }
    });

    let command = reading.command;
    let signature = Signature::new(command, scope);
    let mut result = success.ty(source, scope);
    if output != Output::Nothing {
        let events = output.ty(signature.borrows, scope);
        result = quote!((#result, #events));
    }
    if choice.can_fail() {
        let subject = failure.ty(source, scope);
        result = quote!(Result<#result, #rejected<#subject>>);
    }

    let generics = signature.generics(&state_type(source, scope), &result, scope);
    let Signature { parameters, conversion, .. } = &signature;
    let docs = docs("", &manual::of_transitions(choice.outcomes(), scope));
    let visibility = scope.visibility(command.is_public);
    let name = scope.ident(&command.written);
    quote! {
        #docs
        #[inline]
        #visibility fn #name #generics(self #(, #parameters)*) -> #result {
            #conversion
            let Self { mut state, mut fields, carried } = self;
            #body
        }
    }
}
