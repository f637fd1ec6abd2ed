//! The calls of the author's Rust functions. The result of each is an input of the command, and so a variable.

use crate::expressions::{Reading, Truth, Values, condition, simplest};
use crate::scope::mentions;
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::{Expr, Field, RustCall};

/// Puts the calls before some statements. Each is made where Rust would evaluate it, and at most once for each result.
pub(super) fn with_calls(statements: TokenStream, reading: &Reading<'_>) -> TokenStream {
    let Reading { scope, command, .. } = *reading;
    if scope.is_probe {
        return statements;
    }
    let own = scope.machine.calls.iter().filter(|call| std::ptr::eq(scope.system.command(call.command), command));
    let reached = reached(own.clone(), reading);
    let places = |input: usize| reached.iter().filter(|(call, _)| call.input == input).count();

    let mut code = TokenStream::new();
    for (call, is_reached) in &reached {
        let result = &command.inputs[call.input];
        let variable = scope.variable(result);
        let ty = scope.field_type(result);
        let value = invocation(call, reading);
        let unread = placeholder(result, reading);
        let has_value = format_ident!("has{}", call.input);
        code.extend(match is_reached {
            _ if places(call.input) > 1 => {
                quote!(if !#has_value && (#is_reached) { #variable = #value; #has_value = true; })
            }
            Truth::Known(_) => quote!(let #variable: #ty = #value;),
            Truth::Tested(_) => quote!(let #variable: #ty = if #is_reached { #value } else { #unread };),
        });
    }
    code.extend(statements);

    let mut declarations = TokenStream::new();
    for (index, result) in
        command.inputs.iter().enumerate().filter(|(index, _)| own.clone().any(|it| it.input == *index))
    {
        let variable = scope.variable(result);
        if places(index) != 1 && mentions(&code, &variable) {
            let ty = scope.field_type(result);
            let unread = placeholder(result, reading);
            let has_value = format_ident!("has{index}");
            declarations.extend(quote!(let mut #variable: #ty = #unread; let mut #has_value = false;));
        }
    }
    quote!(#declarations #code)
}

/// Lists the calls that a step can reach in this state, each with the test for it. One that is only reached after an equal call is
/// left out.
fn reached<'c>(calls: impl Iterator<Item = &'c RustCall>, reading: &Reading<'_>) -> Vec<(&'c RustCall, Truth)> {
    let premises = |call: &'c RustCall| match &call.is_reached {
        Expr::All(parts) => &parts[..],
        only => std::slice::from_ref(only),
    };
    let mut reached: Vec<(&RustCall, Truth)> = Vec::new();
    for call in calls {
        let comes_first = |(other, test): &(&'c RustCall, Truth)| {
            let is_implied =
                matches!(test, Truth::Known(true)) || premises(other).iter().all(|it| premises(call).contains(it));
            other.input == call.input && is_implied
        };
        let test = condition(&call.is_reached, reading);
        if !matches!(test, Truth::Known(false)) && !reached.iter().any(comes_first) {
            reached.push((call, test));
        }
    }
    reached
}

/// The value of a result whose function is not called. No step reads it.
fn placeholder(result: &Field, reading: &Reading<'_>) -> TokenStream {
    if result.optional { quote!(None) } else { simplest(&result.ty, reading.scope) }
}

fn invocation(call: &RustCall, reading: &Reading<'_>) -> TokenStream {
    let function = reading.scope.rust_path(&call.function);
    let mut values = Values::new(reading, [], |_| false);
    let arguments = call.arguments.iter().map(|argument| {
        if argument.is_borrowed {
            values.reference(&argument.value, &argument.parameter)
        } else {
            values.of_field(&argument.value, &argument.parameter)
        }
    });
    quote!(#function(#(#arguments),*))
}
