//! The transitions of a machine whose state is known only at run time: one `match` for each name.

use super::choice::Choice;
use super::effect::{Effect, refusal};
use super::signature::{Output, Signature};
use crate::docs::docs;
use crate::expressions::{Reading, simplest, struct_literal};
use crate::items::manual;
use crate::items::states::{any_type, variant};
use crate::scope::{Scope, mentions};
use proc_macro2::{TokenStream, TokenTree};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Outcome, StateId};

/// `impl<T> AnyTcp<T> { methods }`
pub(super) fn block(methods: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let carried = &scope.names.carried;
    let parameters = scope.parameters_of(scope.state_fields());
    let any = any_type(&quote!(#carried), scope);
    quote!(impl<#(#parameters,)* #carried> #any { #methods })
}

/// `pub fn send(&mut self, size: u8) -> Result<Option<TcpEvent>, TcpError>`, given its choice in each state.
pub(super) fn method(choices: &[Choice<'_>], scope: &Scope<'_>) -> TokenStream {
    let error = &scope.names.error;
    let reading = &choices[0].reading;
    let command = reading.command;
    let output = Output::of_machine(scope);
    let bodies = scope.entity.state_ids().zip(choices).filter(|(_, choice)| !choice.only_refuses());
    let bodies = bodies.map(|(state, choice)| (state, choice.statements(|it| branch(it, output, &choice.reading))));
    let body = state_match(bodies, &quote!(&mut), &refused(reading), scope);

    let signature = Signature::new(command, scope);
    let output = output.ty(signature.borrows, scope);
    let generics = signature.generics(&any_type(&quote!(), scope), &output, scope);
    let Signature { parameters, conversion, .. } = &signature;
    let docs = docs("", &manual::of_transitions(&command.outcomes, scope));
    let visibility = scope.visibility(command.is_public);
    let name = scope.ident(&command.written);
    let method = quote! {
        #docs
        #[inline]
        #visibility fn #name #generics(&mut self #(, #parameters)*) -> Result<#output, #error> { #conversion #body }
    };
    block(&method, scope)
}

/// Evaluates the statements of the current state, or else a `fallback`. They can use `fields` and `state`, which are borrowed
/// with `reference`.
pub(super) fn state_match(
    bodies: impl Iterator<Item = (StateId, TokenStream)>,
    reference: &TokenStream,
    fallback: &TokenStream,
    scope: &Scope<'_>,
) -> TokenStream {
    // States have different structs, so those that read theirs cannot share an arm.
    let mut arms: Vec<(Vec<TokenStream>, TokenStream, Option<String>)> = Vec::new();
    let mut covered = 0;
    for (state, body) in bodies {
        covered += 1;
        let reads_state = !scope.fields_of(state).is_empty() && reads_state(&body);
        let pattern = variant(state, &if reads_state { quote!(state) } else { quote!(_) }, scope);
        let text = if reads_state { None } else { Some(body.to_string()) };
        match arms.iter_mut().find(|(.., other)| text.is_some() && *other == text) {
            Some((patterns, ..)) => patterns.push(pattern),
            None => arms.push((vec![pattern], body, text)),
        }
    }

    let arms: TokenStream = arms.iter().map(|(patterns, body, _)| quote!(#(#patterns)|* => { #body })).collect();
    let rest = if covered < scope.entity.states.len() { quote!(_ => #fallback,) } else { quote!() };
    let fields =
        if mentions(&arms, &format_ident!("fields")) { quote!(let fields = #reference self.fields;) } else { quote!() };
    quote!(#fields match #reference self.state { #arms #rest })
}

/// Returns true if some statements select a field of the variable `state`.
fn reads_state(statements: &TokenStream) -> bool {
    let tokens = Vec::from_iter(statements.clone());
    let is_dot = |index: Option<usize>| matches!(index.and_then(|it| tokens.get(it)), Some(TokenTree::Punct(it)) if it.as_char() == '.');
    tokens.iter().enumerate().any(|(index, token)| match token {
        TokenTree::Group(group) => reads_state(&group.stream()),
        TokenTree::Ident(word) if word == "state" => {
            let is_of_self = is_dot(index.checked_sub(1)) && index >= 2 && tokens[index - 2].to_string() == "self";
            is_dot(Some(index + 1)) && !is_of_self
        }
        _ => false,
    })
}

fn refused(reading: &Reading<'_>) -> TokenStream {
    let refusal = refusal(reading, &quote!(self.state.name()));
    quote!(Err(#refusal))
}

fn branch(outcome: &Outcome, output: Output, reading: &Reading<'_>) -> TokenStream {
    if outcome.role.is_implicit() {
        return refused(reading);
    }
    let scope = reading.scope;
    let Effect { mut statements, next, consumes_state, result } = Effect::new(outcome, output, reading);
    if let Some((state, content)) = next {
        let next = variant(state, &content, scope);
        statements.extend(quote!(self.state = #next;));
    }
    statements.extend(result.map_or_else(|error| quote!(Err(#error)), |output| quote!(Ok(#output))));
    let (Some(source), true) = (reading.state, consumes_state) else { return statements };

    // The `else` is never taken: the enclosing arm has matched this state.
    let pattern = variant(source, &quote!(mut state), scope);
    let placeholder = placeholder(scope);
    let refused = refused(reading);
    quote!(if let #pattern = core::mem::replace(&mut self.state, #placeholder) { #statements } else { #refused })
}

/// A state that owns no value. It stands in the machine while values move out of another.
fn placeholder(scope: &Scope<'_>) -> TokenStream {
    let entity = scope.entity;
    let owns_nothing =
        |state: &StateId| scope.fields_of(*state).iter().all(|id| !scope.system.is_owned(&entity.field(*id).ty));
    let state = entity.state_ids().filter(owns_nothing).min_by_key(|state| scope.fields_of(*state).len());
    let state = state.expect("the analysis has found one");
    let fields: Vec<_> = scope.fields_of(state).into_iter().map(|id| scope.declared(id)).collect();
    let values = fields.iter().map(|it| (it, if it.optional { quote!(None) } else { simplest(&it.ty, scope) }));
    let name = scope.type_ident(&entity.state(state).name);
    variant(state, &struct_literal(&quote!(#name), values, scope), scope)
}
