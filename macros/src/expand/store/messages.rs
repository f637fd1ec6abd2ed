//! The commands that come from events. A declaration without `from` gets none of this.

use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, EventId, Field, Name, Payload, Type, with_built_key};
use selvedge_spec::storage::record_fields;

/// `impl Event { pub fn commands(&self) -> Vec<Command> }`
pub(super) fn expand_event_commands(scope: &Scope<'_>) -> Option<TokenStream> {
    let (private, system) = (scope.private(), scope.system);
    let arms = system.events.iter().enumerate().map(|(index, event)| {
        let ident = scope.ident(&event.name);
        let receivers = system.commands.iter().filter(|command| command.comes_from(EventId(index)));
        let commands = receivers.map(|command| expand_command(command, event, scope));
        quote!(Self::#ident(ref event) => #private::list([#(#commands),*]),)
    });
    has_receivers(scope).then(|| {
        quote! {
            impl Event {
                /// Returns the commands of the service that come from this event, in declared order.
                #[must_use]
                #[allow(unused_variables, clippy::match_same_arms)]
                pub fn commands(&self) -> #private::Vec<Command> {
                    match *self { #(#arms)* }
                }
            }
        }
    })
}

fn has_receivers(scope: &Scope<'_>) -> bool {
    scope.system.commands.iter().any(|command| command.from.is_some())
}

/// `Command::Confirm(Confirm { id: event.id.clone() })`
fn expand_command(command: &Command, event: &Payload, scope: &Scope<'_>) -> TokenStream {
    let fields = command.from.iter().flat_map(|from| &from.fields).map(|index| &event.fields[*index]);
    let declared = command.declared_inputs();
    let values = declared.iter().zip(fields).map(|(input, field)| {
        let ident = scope.ident(&input.name);
        let value = quote!(::core::clone::Clone::clone(&event.#ident));
        let is_wrapped = input.optional && !field.optional;
        if is_wrapped { quote!(::core::option::Option::Some(#value)) } else { value }
    });

    let literal = |name: &Name, fields: &[Field], values: Vec<TokenStream>| {
        let ident = scope.ident(name);
        let fields = fields.iter().map(|field| scope.ident(&field.name));
        quote!(#ident { #(#fields: #values),* })
    };
    let values = with_built_key(command, values, |id, parts| {
        literal(&scope.system.type_def(id).name, record_fields(scope.system, &Type::Named(id)), parts)
    });

    let ident = scope.ident(&command.name);
    let input = literal(&command.name, &command.inputs, values);
    quote!(Command::#ident(#input))
}

/// The items of `impl Store` about events.
pub(super) fn expand_store_items(scope: &Scope<'_>) -> Option<TokenStream> {
    let (krate, private) = (scope.krate(), scope.private());
    let sources = scope.system.commands.iter().map(|command| {
        let ident = scope.ident(&command.name);
        let event = command.from.as_ref().map(|from| from.name.as_str());
        let event = event.map_or(quote!(None), |event| quote!(Some(#event)));
        quote!(Command::#ident(_) => ::core::option::Option::#event,)
    });
    let more = scope.system.has_more_events().then(|| {
        quote!(for more in &reply.more_events {
            commands.append(&mut more.event.commands());
        })
    });
    has_receivers(scope).then(|| {
        quote! {
            fn commands_from(
                event: &#private::Value,
            ) -> ::core::result::Result<#private::Vec<Command>, #krate::wire::WireError> {
                #krate::wire::from_value::<Event>(event).map(|event| event.commands())
            }

            #[allow(unused_mut, clippy::let_and_return)]
            fn commands_after(reply: &Reply) -> #private::Vec<Command> {
                let mut commands = reply.event.as_ref().map_or_else(#private::Vec::new, Event::commands);
                #more
                commands
            }

            #[allow(clippy::match_same_arms)]
            fn source_event(command: &Command) -> ::core::option::Option<&'static ::core::primitive::str> {
                match command { #(#sources)* }
            }
        }
    })
}
