//! `new`, `new_with` and `Default`.

use super::choice::Choice;
use super::effect::{refusal, result};
use super::signature::{Output, Signature, given_inputs};
use crate::docs::docs;
use crate::expressions::{Reading, Values, struct_literal};
use crate::items::manual;
use crate::items::states::{state_enum_type, state_type, variant};
use crate::scope::{Names, Scope, angled};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, Field, Literal, Outcome, Path, Root, Slot, Step, Type, ValueExpr};

pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let Names { error, carried, .. } = &scope.names;
    let command = &scope.system.commands[0];
    let initial = scope.entity.initial[0];
    let choice = Choice::new(scope, command, None);
    let reading = &choice.reading;
    let body = choice.statements(|outcome| {
        let error = if outcome.role.is_implicit() {
            let state = scope.entity.state(initial).name.as_str();
            refusal(reading, &quote!(#state))
        } else if let Err(error) = result(outcome, Output::Nothing, &mut Values::new(reading, [], |_| false), scope) {
            error
        } else {
            let machine = created(outcome, reading);
            return if choice.can_fail() { quote!(Ok(#machine)) } else { machine };
        };
        quote!(Err(#error))
    });

    let signature = Signature::new(command, scope);
    let state = if scope.is_typed() { state_type(initial, scope) } else { state_enum_type(scope) };
    let generics = signature.generics(&state, &quote!(), scope);
    let Signature { parameters, arguments, conversion, .. } = &signature;
    let result = if choice.can_fail() { quote!(Result<Self, #error>) } else { quote!(Self) };
    let visibility = scope.visibility(command.is_public);
    let constant = if !choice.can_fail() && is_constant(command, scope) { quote!(const) } else { quote!() };
    let docs = docs("Creates a machine in its initial state.", &manual::of_transitions(&command.outcomes, scope));
    let machine = scope.type_ident(&scope.entity.name);
    let own = scope.parameters_in(&state);
    let own_list = angled(&own);
    let mut items = vec![
        quote! {
            impl #own_list #machine<#state> {
                #docs
                #visibility #constant fn new #generics(#(#parameters),*) -> #result { Self::new_with(() #(, #arguments)*) }
            }
        },
        quote! {
            impl<#(#own,)* #carried> #machine<#state, #carried> {
                /// Creates one that carries a value through its transitions.
                #visibility #constant fn new_with #generics(carried: #carried #(, #parameters)*) -> #result { #conversion #body }
            }
        },
    ];
    let is_public = command.is_public || scope.machine.seal.is_none();
    if is_public && parameters.is_empty() && !choice.can_fail() {
        items.push(quote!(impl #own_list Default for #machine<#state> { fn default() -> Self { Self::new() } }));
    }
    items
}

fn created(outcome: &Outcome, reading: &Reading<'_>) -> TokenStream {
    let scope = reading.scope;
    let Names { fields: shared, assemble, .. } = &scope.names;
    let initial = scope.entity.initial[0];
    let key = ValueExpr::Path(Path { root: Root::Input, steps: vec![Step::Input(reading.command.key_input)] });
    let value_of = |slot| match slot {
        Slot::Field(id) => outcome.sets.iter().find(|set| set.field == id).map_or(&ValueExpr::Absent, |set| &set.value),
        Slot::Key | Slot::State => &key,
    };
    let own: Vec<_> = scope.fields_of(initial).into_iter().map(|id| (Slot::Field(id), scope.declared(id))).collect();
    let common: Vec<_> = scope.shared_fields().into_iter().map(|(slot, field)| (slot, field.clone())).collect();

    let all = own.iter().chain(&common).map(|(slot, _)| value_of(*slot));
    let mut values = Values::new(reading, all, |step| matches!(step, Step::Input(_)));
    let mut literal = |path: TokenStream, fields: &[(Slot, Field)]| {
        struct_literal(
            &path,
            fields.iter().map(|(slot, field)| (field, values.of_field(value_of(*slot), field))),
            scope,
        )
    };
    let state = scope.type_ident(&scope.entity.state(initial).name);
    let state = literal(quote!(#state), &own);
    let state = if scope.is_typed() { state } else { variant(initial, &state, scope) };
    let fields = if common.is_empty() { quote!(#shared {}) } else { literal(quote!(#shared), &common) };
    quote!(#assemble(#state, #fields, carried))
}

/// Returns true if a constructor only stores inputs and constants, which a `const fn` can do in Rust 1.63.
fn is_constant(command: &Command, scope: &Scope<'_>) -> bool {
    fn is_plain(value: &ValueExpr) -> bool {
        match value {
            ValueExpr::Absent => true,
            ValueExpr::Path(path) => path.steps.len() == 1,
            ValueExpr::Literal(literal) => !matches!(literal.base(), Literal::Text(_)),
            ValueExpr::Record(_, parts) => parts.iter().all(is_plain),
            ValueExpr::Number(_) | ValueExpr::List(..) | ValueExpr::If(_) | ValueExpr::Retained(_) => false,
        }
    }
    let has_set = |ty: &Type| scope.system.contained_types(ty).iter().any(|it| matches!(it, Type::Set(_)));
    let sets = &command.outcomes[0].sets;
    scope.machine.calls.iter().all(|call| call.command.0 != 0)
        && !command.reads_clock()
        && given_inputs(command, scope).iter().all(|(_, input)| scope.is_copy(&input.ty) && !input.optional)
        && sets.iter().all(|set| is_plain(&set.value) && !has_set(&scope.entity.field(set.field).ty))
}
