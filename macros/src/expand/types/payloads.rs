//! Inputs, events and errors: a struct for each, and the enums `Command`, `Event` and `Error` over them.

use super::struct_field::StructField;
use super::wire_form::expand_tagged_form;
use super::{expand_struct, has_display};
use crate::expand::scope::{Scope, docs, docs_or, list_names};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Command, Effect, Field, Name, Outcome, Payload};
use selvedge_spec::spelling::snake;
use selvedge_spec::storage;

/// Expands the input of every command.
pub(crate) fn expand_inputs(scope: &Scope<'_>) -> TokenStream {
    scope.system.commands.iter().map(|command| expand_input(command, scope)).collect()
}

fn expand_input(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let outcomes = list_names(command.outcomes.iter().map(|outcome| outcome.wire.as_str()));
    let description = format!("The input of the command `{}`. Its outcomes are {outcomes}.", command.name);
    expand_payload(&scope.input_type(command), &command.derives, &command.docs, &description, &command.inputs, scope)
}

fn expand_payload(
    ident: &Ident,
    derives: &[Name],
    declared_docs: &str,
    description: &str,
    fields: &[Field],
    scope: &Scope<'_>,
) -> TokenStream {
    let docs = docs(declared_docs, description);
    let derives = scope.declared_derives(derives, false, false);
    expand_struct(ident, &quote!(#docs #derives), &StructField::list(fields, scope), scope)
}

/// Expands every event.
pub(crate) fn expand_events(scope: &Scope<'_>) -> TokenStream {
    let system = scope.system;
    let expand_event = |event: &Payload| {
        let emitters = find_outcomes(scope, |outcome| {
            outcome.emissions().any(|emission| system.events[emission.event.0].name.text == event.name.text)
        });
        let emitters = list_names(emitters.iter().map(String::as_str));
        let description = format!("The event `{}`, emitted by {emitters}.", event.name);
        expand_payload(&scope.event_type(event), &event.derives, &event.docs, &description, &event.fields, scope)
    };
    system.events.iter().map(expand_event).collect()
}

/// Expands every error, with `Display` and `Error`.
pub(crate) fn expand_errors(scope: &Scope<'_>) -> TokenStream {
    let system = scope.system;
    let expand_error = |error: &Payload| {
        let reporters = find_outcomes(
            scope,
            |outcome| matches!(outcome.effect, Effect::Reject { error: id, .. } if system.errors[id.0].name.text == error.name.text),
        );
        let reporters = list_names(reporters.iter().map(String::as_str));
        let description = format!("The error `{}`, reported by {reporters}.", error.name);
        let data =
            expand_payload(&scope.error_type(error), &error.derives, &error.docs, &description, &error.fields, scope);
        let display = expand_error_display(error, scope);
        quote!(#data #display)
    };
    system.errors.iter().map(expand_error).collect()
}

/// Finds the outcomes that satisfy a predicate, each as `Command.outcome`.
fn find_outcomes(scope: &Scope<'_>, predicate: impl Fn(&Outcome) -> bool) -> Vec<String> {
    let commands = scope.system.commands.iter();
    let outcomes = commands.flat_map(|command| command.outcomes.iter().map(move |outcome| (command, outcome)));
    outcomes
        .filter(|(_, outcome)| predicate(outcome))
        .map(|(command, outcome)| format!("{}.{}", command.name, outcome.wire))
        .collect()
}

/// `Display` and `Error`. The message is the error's name in words and its fields: "stale generation: observed 3,
/// current 4".
fn expand_error_display(error: &Payload, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let ident = scope.error_type(error);
    let words = snake(&error.name.text).replace('_', " ");
    let fields: Vec<_> = error.fields.iter().filter(|field| has_display(&field.ty, scope)).collect();
    let binding = (!fields.is_empty()).then(|| quote!(let mut message =));
    let fields = fields.into_iter().map(|field| expand_displayed_field(field, scope));
    quote! {
        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, f: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                #binding #private::ErrorMessage::new(f, #words)?;
                #(#fields)*
                ::core::result::Result::Ok(())
            }
        }

        #[automatically_derived]
        impl ::core::error::Error for #ident {}
    }
}

fn expand_displayed_field(field: &Field, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.ident(&field.name);
    let words = field.name.text.replace('_', " ");
    if field.optional {
        quote!(message.optional(#words, self.#ident.as_ref())?;)
    } else {
        quote!(message.field(#words, &self.#ident)?;)
    }
}

/// `pub enum Command`: every command with its input.
pub(crate) fn expand_command_enum(scope: &Scope<'_>) -> TokenStream {
    let with_isolation = |command: &Command| {
        let locks = storage::isolation(&storage::reads(scope.system, command)).describe();
        let separator = if command.docs.is_empty() { "" } else { "\n\n" };
        format!("{}{separator}In a database, `{}` {locks}.", command.docs, command.name)
    };
    let docs: Vec<_> = scope.system.commands.iter().map(with_isolation).collect();
    let commands: Vec<_> = scope
        .system
        .commands
        .iter()
        .zip(&docs)
        .map(|(it, docs)| (&it.name, scope.input_type(it), docs.as_str()))
        .collect();
    let description = format!("A command of `{}` with its input.", scope.system.name);
    expand_tagged_enum(&scope.names.command_enum, &description, &commands, scope)
}

/// `pub enum Event`: every event with its data.
pub(crate) fn expand_event_enum(scope: &Scope<'_>) -> TokenStream {
    let events: Vec<_> =
        scope.system.events.iter().map(|event| (&event.name, scope.event_type(event), event.docs.as_str())).collect();
    expand_tagged_enum(&scope.names.event_enum, &format!("An event of `{}`.", scope.system.name), &events, scope)
}

/// `pub enum Error`: every error with its data.
pub(crate) fn expand_error_enum(scope: &Scope<'_>) -> TokenStream {
    let errors: Vec<_> =
        scope.system.errors.iter().map(|error| (&error.name, scope.error_type(error), error.docs.as_str())).collect();
    let idents: Vec<_> = errors.iter().map(|(name, ..)| scope.ident(name)).collect();
    let body = if idents.is_empty() {
        quote!(match *self {})
    } else {
        quote!(match self { #(Self::#idents(error) => ::core::fmt::Display::fmt(error, f),)* })
    };
    let formatter = if idents.is_empty() { quote!(_) } else { quote!(f) };
    let ident = &scope.names.error_enum;
    let error_enum = expand_tagged_enum(ident, &format!("An error of `{}`.", scope.system.name), &errors, scope);
    quote! {
        #error_enum

        #[automatically_derived]
        impl ::core::fmt::Display for #ident {
            fn fmt(&self, #formatter: &mut ::core::fmt::Formatter<'_>) -> ::core::fmt::Result {
                #body
            }
        }

        #[automatically_derived]
        impl ::core::error::Error for #ident {}
    }
}

/// An enum with one variant for each struct, given as its declared name, its type and its documentation.
fn expand_tagged_enum(
    ident: &Ident,
    description: &str,
    structs: &[(&Name, Ident, &str)],
    scope: &Scope<'_>,
) -> TokenStream {
    let derives = scope.derives();
    let docs = docs("", description);
    let variant = |name: &Name, data: &Ident| {
        let variant = scope.ident(name);
        quote!(#variant(#data))
    };
    let named: Vec<_> = structs.iter().map(|(name, data, _)| (variant(name, data), name.as_str())).collect();
    let wire_form = expand_tagged_form(ident, &named, scope);
    let variants = named.iter().map(|(variant, _)| variant);
    let variant_docs = structs.iter().map(|(name, _, docs)| docs_or(docs, &format!("`{name}`")));
    quote! {
        #docs
        #[derive(#derives)]
        pub enum #ident { #(#variant_docs #variants,)* }

        #wire_form
    }
}
