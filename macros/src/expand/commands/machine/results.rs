//! The events and errors that transitions return, and their conversion from the outcomes of a command.

use crate::expand::commands::command_in_state::{CommandInState, reported_error};
use crate::expand::commands::replies::{event_member, row_member};
use crate::expand::scope::{Scope, docs, docs_or, expand_eq};
use proc_macro2::{Ident, Literal, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Outcome, Payload};

/// The greatest number of events of one transition.
pub(crate) fn most_events(scope: &Scope<'_>) -> usize {
    let outcomes = scope.system.commands.iter().flat_map(|command| &command.outcomes);
    outcomes.filter(|outcome| scope.failure(outcome).is_none()).map(|outcome| outcome.emits.len()).max().unwrap_or(0)
}

/// The type that fits the events of every transition: `()`, `Option<TcpEvent>` or an iterator.
pub(crate) fn output_type(scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let event_enum = &scope.names.event_enum;
    match most_events(scope) {
        0 => quote!(()),
        1 => quote!(::core::option::Option<#event_enum>),
        most => quote!(#private::Events<#event_enum, #most>),
    }
}

/// The events of an outcome, which are in the variable `event`, as a value of that type.
pub(crate) fn expand_output(outcome: Option<&Outcome>, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let count = outcome.map_or(0, |outcome| outcome.emits.len());
    let slot = |index: usize| {
        let member = Literal::usize_unsuffixed(index);
        match count {
            _ if index >= count => quote!(::core::option::Option::None),
            1 => quote!(::core::option::Option::Some(::core::convert::From::from(event))),
            _ => quote!(::core::option::Option::Some(::core::convert::From::from(event.#member))),
        }
    };
    match most_events(scope) {
        0 => quote!(()),
        1 => slot(0),
        most => {
            let slots = (0..most).map(slot);
            quote!(#private::events([#(#slots),*]))
        }
    }
}

/// The error of all transitions: `TcpError`, or `RefusedTransition` if no error is declared.
pub(crate) fn error_type(scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    scope.names.transition_error.as_ref().map_or_else(|| quote!(#krate::RefusedTransition), |ident| quote!(#ident))
}

/// The errors without the last one, which the translation has added.
fn declared_errors<'a>(scope: &Scope<'a>) -> &'a [Payload] {
    &scope.system.errors[..scope.system.errors.len() - 1]
}

/// `Refused`, with a `_` if an error has that name.
fn refused_variant(scope: &Scope<'_>) -> Ident {
    let mut name = "Refused".to_owned();
    while declared_errors(scope).iter().any(|error| error.name.text == name) {
        name.push('_');
    }
    format_ident!("{name}")
}

/// `pub enum TcpError`, with the declared errors and `Refused`.
pub(crate) fn expand_error_enum(scope: &Scope<'_>) -> Option<TokenStream> {
    let ident = scope.names.transition_error.as_ref()?;
    let krate = scope.krate();
    let derives = scope.derives();
    let errors = declared_errors(scope);
    let enum_docs = docs("", &format!("The reason why a `{}` has taken no transition.", scope.system.entities[0].name));
    let variant_docs = errors.iter().map(|error| docs_or(&error.docs, &format!("`{}`", error.name)));
    let variants: Vec<_> = errors.iter().map(|error| scope.ident(&error.name)).collect();
    let structs = errors.iter().map(|error| scope.error_type(error));
    let refused = refused_variant(scope);
    let eq = expand_eq(&quote!(), &quote!(#ident));
    Some(quote! {
        #enum_docs
        #[derive(#derives)]
        pub enum #ident {
            #(#variant_docs #variants(#structs),)*
            /// No transition applies.
            #refused(#krate::RefusedTransition),
        }

        #eq

        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                match self {
                    #(Self::#variants(error) => ::core::fmt::Display::fmt(error, f),)*
                    Self::#refused(error) => ::core::fmt::Display::fmt(error, f),
                }
            }
        }

        #[automatically_derived]
        impl ::core::error::Error for #ident {}
    })
}

/// The error for a call to which no transition applies in the variable `state`.
pub(crate) fn expand_refusal(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let name = command.written.as_str();
    let refusal = quote!(#private::typed::refused(#name, state.name()));
    let Some(error_enum) = &scope.names.transition_error else { return refusal };
    let variant = refused_variant(scope);
    quote!(#error_enum::#variant(#refusal))
}

/// The error for a rejecting outcome, given the expression for its struct.
pub(crate) fn expand_error(command: &Command, outcome: &Outcome, data: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let error = reported_error(outcome, scope);
    if !declared_errors(scope).iter().any(|declared| std::ptr::eq(declared, error)) {
        return expand_refusal(command, scope);
    }
    let error_enum = error_type(scope);
    let variant = scope.ident(&error.name);
    quote!(#error_enum::#variant(#data))
}

/// The error that has the fields of the variable `event`.
fn expand_failure(error: &Payload, scope: &Scope<'_>) -> TokenStream {
    let error_enum = error_type(scope);
    let variant = scope.ident(&error.name);
    let ty = scope.error_type(error);
    let fields: Vec<_> = error.fields.iter().map(|field| scope.ident(&field.name)).collect();
    quote!(#error_enum::#variant(#ty { #(#fields: event.#fields),* }))
}

/// Calls the private method of a typed machine with the variable `input`, and matches on its outcome.
///
/// In each arm, the machine is in the variable `next`. `accept` also has `event`, and `reject` is given the error.
pub(crate) fn expand_call(
    command: &CommandInState<'_>,
    machine: &TokenStream,
    accept: &dyn Fn(&Outcome) -> TokenStream,
    reject: &dyn Fn(&Outcome, TokenStream) -> TokenStream,
    scope: &Scope<'_>,
) -> TokenStream {
    let declared = command.command;
    let arms = command.outcomes.iter().map(|(outcome, _)| {
        let pattern = expand_pattern(command, outcome, scope);
        let body = if outcome.is_rejection() {
            reject(outcome, expand_error(declared, outcome, &quote!(error), scope))
        } else if let Some(error) = scope.failure(outcome) {
            reject(outcome, expand_failure(error, scope))
        } else if command.is_early(outcome) {
            reject(outcome, expand_refusal(declared, scope))
        } else {
            accept(outcome)
        };
        quote!(#pattern => #body,)
    });

    let method = scope.typed_method(declared);
    let now = scope.now(declared.reads_clock()).argument;
    quote!(match #machine.#method(input #now) { #(#arms)* })
}

fn expand_pattern(command: &CommandInState<'_>, outcome: &Outcome, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    let variant = scope.pascal(&outcome.name);
    let rejections = command.rejecting().len();
    if outcome.is_rejection() {
        let rejection_enum = command.rejection_enum_path(scope);
        let error = if rejections == 1 { quote!(error) } else { quote!(error: #rejection_enum::#variant(error)) };
        return quote!(::core::result::Result::Err(#krate::Rejected { subject: next, #error }));
    }

    let outcome_enum = command.outcome_enum_path(scope);
    let row = row_member(command.entity, outcome, scope);
    let event = event_member(outcome);
    let pattern = quote!(#outcome_enum::#variant { #row: next, #event });
    if rejections == 0 { pattern } else { quote!(::core::result::Result::Ok(#pattern)) }
}
