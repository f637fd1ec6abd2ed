//! The calls of the author's Rust functions. Their results are inputs of the command, which the methods of a machine fill in before the step.

use crate::expand::commands::outcome_values::OutcomeExpander;
use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::expand_condition;
use crate::expand::expressions::place::Roots;
use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Command, Field, RustCall, ValueExpr};
use std::collections::BTreeMap;

fn calls_of<'a>(command: &'a Command, scope: &Scope<'a>) -> impl Iterator<Item = &'a RustCall> + use<'a> {
    let system = scope.system;
    let calls = system.machine().into_iter().flat_map(|machine| &machine.calls);
    calls.filter(move |call| system.command(call.command).name.text == command.name.text)
}

pub(crate) fn has_calls(command: &Command, scope: &Scope<'_>) -> bool {
    calls_of(command, scope).next().is_some()
}

/// Returns true if the input with an index is the result of a call.
pub(crate) fn is_result(command: &Command, input: usize, scope: &Scope<'_>) -> bool {
    calls_of(command, scope).any(|call| call.input == input)
}

/// The value of a result until its function is called. No step reads it.
pub(crate) fn expand_placeholder<'a>(command: &'a Command, input: &Field, scope: &Scope<'a>) -> TokenStream {
    let simplest = if input.optional { None } else { Some(scope.system.simplest_constant(&input.ty)) };
    OutcomeExpander::in_store(command, roots(command, scope), scope).expand_value(&ValueExpr::constant(simplest), input)
}

fn roots<'a>(command: &'a Command, scope: &Scope<'a>) -> Roots<'a> {
    let addressed = if scope.is_constructor(command) { AddressedRow::Absent } else { AddressedRow::Present };
    Roots::new(scope.system.entity(command.entity), addressed, quote!(row), Some((command, quote!(self))))
}

/// Expands a function for each result, for the module of the macro call. Only there do the author's paths have their meaning.
pub(crate) fn expand_wrappers(scope: &Scope<'_>) -> TokenStream {
    let mut wrappers = BTreeMap::new();
    for call in scope.system.machine().into_iter().flat_map(|machine| &machine.calls) {
        let ident = wrapper_ident(call, scope);
        let function = scope.rust_path(&call.function.text, call.function.at);
        let names: Vec<_> = (0..call.arguments.len()).map(|index| format_ident!("argument{index}_")).collect();
        let types = call.arguments.iter().map(|argument| {
            let ty = scope.field_type(&argument.parameter);
            if argument.is_borrowed { quote!(&#ty) } else { ty }
        });
        let result = scope.field_type(&scope.system.command(call.command).inputs[call.input]);
        wrappers.insert(
            (call.command.0, call.input),
            quote! {
                #[inline]
                #[allow(non_snake_case, clippy::all, clippy::pedantic)]
                fn #ident(#(#names: #types),*) -> #result { #function(#(#names),*) }
            },
        );
    }
    wrappers.into_values().collect()
}

fn wrapper_ident(call: &RustCall, scope: &Scope<'_>) -> Ident {
    format_ident!("__{}_call{}_{}", scope.system.name.text, call.command.0, call.input)
}

/// Passes an input through its method that makes the calls, if there are any.
pub(crate) fn with_results(command: &Command, input: TokenStream, scope: &Scope<'_>) -> TokenStream {
    if !has_calls(command, scope) {
        return input;
    }
    let row = if scope.is_constructor(command) { quote!() } else { quote!(self.row(),) };
    let now = if command.reads_clock() { quote!(now) } else { quote!() };
    quote!((#input).__with_results(#row #now))
}

/// That method. It calls each function where Rust would evaluate the call, and at most once for each result.
pub(crate) fn expand_method<'a>(command: &'a Command, scope: &Scope<'a>) -> Option<TokenStream> {
    calls_of(command, scope).next()?;
    let krate = scope.krate();
    let roots = roots(command, scope);
    let mut statements = TokenStream::new();
    for index in (0..command.inputs.len()).filter(|index| is_result(command, *index, scope)) {
        let is_called = format_ident!("is_called{index}");
        statements.extend(quote!(let mut #is_called = false;));
    }
    for call in calls_of(command, scope) {
        let is_called = format_ident!("is_called{}", call.input);
        let is_reached = expand_condition(&call.is_reached, &roots, scope);
        let result = scope.ident(&command.inputs[call.input].name);
        let function = wrapper_ident(call, scope);
        let arguments = call.arguments.iter().map(|argument| {
            let mut expander = OutcomeExpander::in_store(command, roots.clone(), scope);
            if argument.is_borrowed {
                expander.expand_reference(&argument.value, &argument.parameter)
            } else {
                expander.expand_value(&argument.value, &argument.parameter)
            }
        });
        statements.extend(quote! {
            if !#is_called && (#is_reached) { self.#result = super::#function(#(#arguments),*); #is_called = true; }
        });
    }

    let row = scope.row_type(roots.entity);
    let row = if scope.is_constructor(command) { quote!() } else { quote!(row: &#row,) };
    let now = if command.reads_clock() { quote!(now: #krate::Timestamp) } else { quote!() };
    Some(quote! {
        #[inline]
        #[allow(unused_variables, unused_assignments, unused_parens, clippy::all, clippy::pedantic)]
        fn __with_results(mut self, #row #now) -> Self { #statements self }
    })
}
