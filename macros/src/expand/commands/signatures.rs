//! The public methods of a command: one takes its input, and one takes the fields of the input besides the key.

use super::machine::rust_calls::{expand_placeholder, is_result, with_results};
use crate::expand::scope::{Scope, docs};
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Field};
use selvedge_spec::spelling::snake;

/// The name of a method, and its parameters after `self`.
pub(crate) struct Signature {
    pub(crate) method: Ident,
    pub(crate) names: Vec<Ident>,
    pub(crate) types: Vec<TokenStream>,
}

impl Signature {
    /// Lists the public methods of a command.
    pub(crate) fn all(command: &Command, scope: &Scope<'_>) -> Vec<Self> {
        if scope.is_constructor(command) {
            return Vec::new();
        }
        if scope.is_machine() {
            return vec![Self::of_transition(command, scope)];
        }

        let input = scope.input_type(command);
        let method = scope.typed_method(command);
        let with_input = Self { method, names: vec![format_ident!("input")], types: vec![quote!(#input)] };
        let mut all = vec![with_input.with_clock(command, scope)];
        all.extend(Self::keyless(command, scope));
        all
    }

    /// `transmit(channel: u8)`.
    pub(crate) fn of_transition(command: &Command, scope: &Scope<'_>) -> Self {
        Self::with_fields(command.written.as_str(), command, scope)
    }

    /// `do_ship(courier: String)`. There is none if a field or another command has its name.
    fn keyless(command: &Command, scope: &Scope<'_>) -> Option<Self> {
        let entity = scope.system.entity(command.entity);
        let name = format!("do_{}", snake(command.name.as_str()));
        let is_field = entity.fields.iter().chain([&entity.key]).any(|field| field.name.text == name);
        let others = scope.system.commands_on(command.entity).map(|(_, other)| other.name.as_str());
        if is_field || others.filter(|other| other.starts_with(['D', 'd'])).any(|other| snake(other) == name) {
            return None;
        }
        Some(Self::with_fields(&name, command, scope))
    }

    fn with_fields(name: &str, command: &Command, scope: &Scope<'_>) -> Self {
        let mut signature = Self { method: scope.derived(name, &command.name), names: Vec::new(), types: Vec::new() };
        for (index, field) in command.inputs.iter().enumerate() {
            if index != command.key_input && !is_result(command, index, scope) {
                signature.names.push(parameter(field));
                signature.types.push(scope.field_type(field));
            }
        }
        signature.with_clock(command, scope)
    }

    fn with_clock(mut self, command: &Command, scope: &Scope<'_>) -> Self {
        if command.reads_clock() {
            let krate = scope.krate();
            self.names.push(format_ident!("now"));
            self.types.push(quote!(#krate::Timestamp));
        }
        self
    }
}

/// The parameter for an input. It cannot have the name of a state or a newtype, as the input can.
pub(super) fn parameter(input: &Field) -> Ident {
    format_ident!("{}_", input.name.text)
}

/// The input of a command, made of the parameters and of this key.
pub(super) fn expand_input(command: &Command, key: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let input = scope.input_type(command);
    let fields = command.inputs.iter().enumerate().map(|(index, field)| {
        let ident = scope.ident(&field.name);
        let parameter = parameter(field);
        if index == command.key_input {
            quote!(#ident: #key)
        } else if is_result(command, index, scope) {
            let value = expand_placeholder(command, field, scope);
            quote!(#ident: #value)
        } else {
            quote!(#ident: #parameter)
        }
    });
    with_results(command, quote!(#input { #(#fields),* }), scope)
}

/// The input of a command, made of the parameters and of the key of `self`.
pub(crate) fn expand_own_input(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let key = scope.ident(&scope.system.entity(command.entity).key.name);
    expand_input(command, &quote!(::core::clone::Clone::clone(&self.row().#key)), scope)
}

/// `pub fn do_ship(self, courier: String)`, which calls `ship`. `result` is the return type with the bounds.
pub(crate) fn expand_keyless_method(command: &Command, result: &TokenStream, scope: &Scope<'_>) -> Option<TokenStream> {
    let Signature { method, names, types } = Signature::keyless(command, scope)?;
    let called = scope.typed_method(command);
    let docs = docs("", &format!("Calls `{called}` with the key of this row."));
    let input = expand_own_input(command, scope);
    let now = scope.now(command.reads_clock()).argument;
    Some(quote! {
        #docs
        #[allow(clippy::too_many_arguments)]
        pub fn #method(self #(, #names: #types)*) -> #result {
            let input = #input;
            self.#called(input #now)
        }
    })
}
