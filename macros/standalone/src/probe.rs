//! The code of a machine for a test, with a type that compares its steps with those of the interpreter.
//!
//! It calls the methods that a program calls, in place and typed. The module `probe` of `selvedge-engine` has what it names.

use crate::expressions::struct_literal;
use crate::items::messages::event_type;
use crate::items::states::{state_type, variant};
use crate::methods::signature::{Output, given_inputs};
use crate::methods::{Choice, typed};
use crate::scope::{Names, Scope};
use crate::{items, methods};
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_spec::Spans;
use selvedge_spec::ir::{Command, Field, Payload, Slot, System, Type, TypeId, TypeKind, TypeOrigin};

/// Expands a valid machine that can stand alone to the content of a module. Its type `__Probe` implements `ProbedCode` of the module
/// at the path `probe`.
#[must_use]
pub fn expand_probe(system: &System, probe: &TokenStream) -> TokenStream {
    let spans = Spans::default();
    let mut scope = Scope::new(system, &spans);
    scope.is_probe = true;
    let scope = &scope;

    let code = items::all(scope).into_iter().chain(methods::all(scope));
    let decoders = (0..system.types.len()).filter_map(|index| type_decoder(TypeId(index), scope));
    let time = time_decoder(scope);
    let machine = machine_decoder(scope);
    let result = result_decoder(scope);
    let constructor = creation(scope);
    let numbers = scope.transitions().map(|(id, _)| Literal::usize_unsuffixed(id.0));
    let comparisons = scope.transitions().map(|(_, command)| comparison(command, scope));
    let deadline = deadline(scope);
    quote! {
        use #probe as probe;
        #(#code)*
        #(#decoders)*
        #time

        pub struct __Probe;

        impl probe::ProbedCode for __Probe {
            fn compare(step: &probe::Step<'_>) {
                #machine
                #result
                let now = step.now;
                match step.command {
                    #(#numbers => { #comparisons })*
                    _ => { #constructor }
                }
                #deadline
            }
        }
    }
}

/// `Path { a: decode(&values[0]) }`, for fields whose values begin at an index.
fn decoded(path: &TokenStream, fields: &[Field], first: usize, scope: &Scope<'_>) -> TokenStream {
    let values = (first..).map(|index| quote!(probe::decode(values[#index].as_ref())));
    if fields.first().is_some_and(|field| field.name.text == "0") {
        let values = values.take(fields.len());
        return quote!(#path(#(#values),*));
    }
    struct_literal(path, fields.iter().zip(values), scope)
}

fn decoder(ty: &TokenStream, body: &TokenStream) -> TokenStream {
    quote!(impl probe::Decode for #ty { fn decode(value: Option<&probe::Value>) -> Self { #body } })
}

fn type_decoder(id: TypeId, scope: &Scope<'_>) -> Option<TokenStream> {
    let ty = Type::Named(id);
    let def = scope.system.type_def(id);
    if !items::is_defined(&ty, scope) {
        return None;
    }
    let body = match (&def.kind, &def.origin) {
        (_, TypeOrigin::Enum(_)) => {
            let arms = scope.system.variants(&ty)?.into_iter().enumerate().map(|(index, variant)| {
                let name = scope.ident(&variant.name);
                let value = decoded(&quote!(Self::#name), &variant.fields, variant.indices.start, scope);
                quote!(#index => #value,)
            });
            quote!(let values = probe::fields(value); match probe::variant(values[0].as_ref()) { #(#arms)* _ => unreachable!() })
        }
        (TypeKind::Enum(variants), _) => {
            let names = variants.iter().map(|(name, _)| scope.ident(name));
            quote!([#(Self::#names),*][probe::variant(value)])
        }
        (TypeKind::Record(fields), _) if fields.is_empty() => quote!(Self {}),
        (TypeKind::Record(fields), _) => {
            let record = decoded(&quote!(Self), fields, 0, scope);
            quote!(let values = probe::fields(value); #record)
        }
        _ => quote!(Self(probe::decode(value))),
    };
    Some(decoder(&scope.ty(&ty), &body))
}

fn time_decoder(scope: &Scope<'_>) -> Option<TokenStream> {
    let timestamp = &scope.names.timestamp;
    items::has_time(scope).then_some(decoder(&quote!(#timestamp), &quote!(Self(probe::millis(value)))))
}

/// The closure `decode_machine`, which takes a row.
fn machine_decoder(scope: &Scope<'_>) -> TokenStream {
    let Names { any, fields, assemble, .. } = &scope.names;
    let value = |slot| match slot {
        Slot::Field(id) => {
            let index = id.0;
            quote!(probe::decode(row.fields[#index].as_ref()))
        }
        Slot::Key | Slot::State => quote!(probe::decode(Some(&row.key))),
    };
    let shared = scope.shared_fields();
    let names = shared.iter().map(|(_, field)| scope.ident(&field.name));
    let values = shared.iter().map(|(slot, _)| value(*slot));
    let arms = scope.entity.state_ids().map(|state| {
        let index = state.0;
        let own = scope.fields_of(state).into_iter().map(|id| (scope.entity.field(id), value(Slot::Field(id))));
        let variant = variant(state, &struct_literal(&state_type(state, scope), own, scope), scope);
        quote!(#index => #variant,)
    });
    quote! {
        let decode_machine = |row: &probe::Row| -> #any {
            #assemble(match row.state.0 { #(#arms)* _ => unreachable!() }, #fields { #(#names: #values),* }, ())
        };
    }
}

/// The closure `expected`, which gives the events or the error of the step. It takes the name of the state, for a refusal.
fn result_decoder(scope: &Scope<'_>) -> TokenStream {
    let Names { event, error, refused, .. } = &scope.names;
    let arm = |of_enum, (index, payload): (usize, &Payload)| {
        let name = scope.ident(&payload.name);
        let value = decoded(&quote!(#of_enum::#name), &payload.fields, 0, scope);
        quote!(#index => #value,)
    };
    let events: Vec<_> = scope.events().map(|it| arm(event, it)).collect();
    let errors = scope.errors().iter().enumerate().map(|it| arm(error, it));
    let event_type = if events.is_empty() { quote!(()) } else { event_type(false, scope) };
    quote! {
        let expected = |transition: &'static str, state: &'static str| -> Result<std::vec::Vec<#event_type>, #error> {
            match &step.result {
                Ok(events) => Ok(events.iter().map(|(index, values)| match index { #(#events)* _ => unreachable!() }).collect()),
                Err((index, values)) => Err(match index { #(#errors)* _ => #error::#refused { transition, state } }),
            }
        };
    }
}

fn arguments(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let inputs =
        given_inputs(command, scope).into_iter().map(|(index, _)| quote!(probe::decode(step.input[#index].as_ref()),));
    let timestamp = &scope.names.timestamp;
    let now = if command.reads_clock() { quote!(#timestamp(now)) } else { quote!() };
    quote!(#(#inputs)* #now)
}

/// Converts the variable `output` to a `Vec` of events.
fn events(output: Output) -> TokenStream {
    match output {
        Output::Nothing => quote!(std::vec::Vec::new()),
        Output::One => quote!(std::vec![output]),
        Output::Optional | Output::Several(_) => quote!(output.into_iter().collect()),
    }
}

fn creation(scope: &Scope<'_>) -> TokenStream {
    let command = &scope.system.commands[0];
    let machine = scope.type_ident(&scope.entity.name);
    let arguments = arguments(command, scope);
    let created = quote!(#machine::new(#arguments));
    let created = if Choice::new(scope, command, None).can_fail() { created } else { quote!(Ok(#created)) };
    let initial = scope.entity.state(scope.entity.initial[0]).name.as_str();
    let into_any = scope.is_typed().then_some(quote!(.into_any()));
    quote! {
        let after = expected("new", #initial).map(|_| step.after.map(decode_machine));
        probe::agree("`new`", #created.map(|it| Some(it #into_any)), after);
    }
}

fn comparison(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let any = &scope.names.any;
    let name = command.written.as_str();
    let method = scope.ident(&command.written);
    let arguments = arguments(command, scope);
    let events = events(Output::of_machine(scope));
    let typed = if scope.is_typed() { typed_comparison(command, scope) } else { quote!() };
    quote! {
        let (Some(before), Some(after)) = (step.before, step.after) else { return };
        let mut any = decode_machine(before);
        let expected = (decode_machine(after), expected(#name, any.state.name()));
        let result = #any::#method(&mut any, #arguments).map(|output| #events);
        probe::agree("the method in place", &(any, result), &expected);
        #typed
    }
}

fn typed_comparison(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let typed_enum = &scope.names.typed;
    let into_typed = scope.names.method("into_typed");
    let method = scope.ident(&command.written);
    let arguments = arguments(command, scope);
    let choices = scope.entity.state_ids().map(|state| (state, Choice::new(scope, command, Some(state))));
    let arms = choices.filter(|(_, choice)| choice.is_legal()).map(|(state, choice)| {
        let output = typed::output(&choice);
        let pattern = if output == Output::Nothing { quote!(next) } else { quote!((next, output)) };
        let events = events(output);
        let arms = if choice.can_fail() {
            quote!(Ok(#pattern) => (next.into_any(), Ok(#events)), Err(it) => (it.subject.into_any(), Err(it.error)))
        } else {
            quote!(#pattern => (next.into_any(), Ok(#events)))
        };
        let variant = scope.ident(&scope.entity.state(state).name);
        quote!(#typed_enum::#variant(typed) => probe::agree("the typed method", &match typed.#method(#arguments) { #arms }, &expected),)
    });
    quote! {
        match decode_machine(before).#into_typed() {
            #(#arms)*
            _ => probe::agree("the lack of a typed method", true, step.result.is_err() && before == after),
        }
    }
}

/// Compares the deadline of the machine after the step, and the timer that then fires.
fn deadline(scope: &Scope<'_>) -> Option<TokenStream> {
    scope.transitions().find(|(_, command)| command.due.is_some())?;
    let next_timer = scope.names.method("next_timer");
    Some(quote! {
        let found = step.after.and_then(|row| decode_machine(row).#next_timer());
        probe::agree("the next timer", found.map(|(deadline, number)| (deadline.0, number)), step.next_timer);
    })
}
