//! Methods that execute a command with the key of their own row.

use crate::expand::scope::{Now, Scope, docs};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::Command;
use selvedge_spec::names::snake;

/// `pub fn do_ship(self, courier: String)`, which calls `ship`. `result` is the return type with the bounds.
///
/// A declared name takes precedence, so there is no such method if a field or another command has its name.
pub(crate) fn expand_keyless_method(command: &Command, result: &TokenStream, scope: &Scope<'_>) -> Option<TokenStream> {
    let entity = scope.system.entity(command.entity);
    let name = format!("do_{}", snake(command.name.as_str()));
    let is_field = entity.fields.iter().chain([&entity.key]).any(|field| field.name.text == name);
    let others = scope.system.commands_on(command.entity).map(|(_, other)| other.name.as_str());
    if is_field || others.filter(|other| other.starts_with(['D', 'd'])).any(|other| snake(other) == name) {
        return None;
    }
    let (keyless, method, input) =
        (scope.derived(&name, &command.name), scope.snake(&command.name), scope.ident(&command.name));
    let (key_input, key) = (scope.ident(&command.inputs[command.key_input].name), scope.ident(&entity.key.name));
    let (mut parameters, mut fields) = (Vec::new(), Vec::new());
    for (_, field) in command.inputs.iter().enumerate().filter(|(index, _)| *index != command.key_input) {
        // A parameter cannot have the name of a state or a newtype, as an input can.
        let parameter = format_ident!("{}_", field.name.text);
        let (ident, ty) = (scope.ident(&field.name), scope.field_type(field));
        parameters.push(quote!(#parameter: #ty));
        fields.push(quote!(#ident: #parameter));
    }
    let docs = docs("", &format!("Calls `{method}` with the key of this row."));
    let Now { parameter, argument, .. } = scope.now(command.reads_clock());
    let comma = (!parameters.is_empty() || parameter.is_empty()).then(|| quote!(,));
    Some(quote! {
        #docs
        #[allow(clippy::too_many_arguments)]
        pub fn #keyless(self #comma #(#parameters),* #parameter) -> #result {
            let input = #input { #key_input: ::core::clone::Clone::clone(&self.row().#key), #(#fields),* };
            self.#method(input #argument)
        }
    })
}
