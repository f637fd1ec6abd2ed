//! The events and the errors of transitions.

use super::{debug_fields, debug_impl, derive, traits_with, variant_fields};
use crate::docs::docs;
use crate::scope::{Names, Scope, angled};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::{Field, Payload};
use selvedge_spec::spelling::snake;

/// The fields of all events.
fn event_fields<'a>(scope: &Scope<'a>) -> impl Iterator<Item = &'a Field> {
    scope.events().flat_map(|(_, event)| &event.fields)
}

fn event_parameters(lifetime: TokenStream, scope: &Scope<'_>) -> TokenStream {
    let borrows = event_fields(scope).any(|field| scope.system.slice(&field.ty).is_some());
    let types = scope.parameters_of(event_fields(scope)).into_iter().map(|parameter| quote!(#parameter));
    angled(&borrows.then_some(lifetime).into_iter().chain(types).collect::<Vec<_>>())
}

/// `TcpEvent<'a, Socket>`. The lifetime is `'static` unless the method `borrows` an input.
pub(crate) fn event_type(borrows: bool, scope: &Scope<'_>) -> TokenStream {
    let name = &scope.names.event;
    let parameters = event_parameters(if borrows { quote!('a) } else { quote!('static) }, scope);
    quote!(#name #parameters)
}

/// Returns true if other crates see the events of a sealed machine.
pub(super) fn are_events_public(scope: &Scope<'_>) -> bool {
    scope.events().any(|(_, event)| event.is_public) || scope.transitions().any(|(_, command)| command.is_public)
}

pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let Names { error, rejected, state_parameter: state, .. } = &scope.names;
    let mut items = event_enum(scope);
    items.extend(error_enum(scope));
    items.extend(scope.is_typed().then_some(quote! {
        /// The error of a transition that has consumed a machine.
        #[derive(Debug)]
        pub struct #rejected<#state> {
            /// The machine, which is unchanged unless the transition says otherwise.
            pub subject: #state,
            pub error: #error,
        }
        impl<#state> From<#rejected<#state>> for #error {
            fn from(rejected: #rejected<#state>) -> Self { rejected.error }
        }
    }));
    items
}

fn variant(payload: &Payload, scope: &Scope<'_>) -> TokenStream {
    let docs = docs(&payload.docs, "");
    let name = scope.ident(&payload.name);
    let fields = variant_fields(&payload.fields, scope);
    quote!(#docs #name #fields)
}

fn event_enum(scope: &Scope<'_>) -> Vec<TokenStream> {
    let events: Vec<_> = scope.events().map(|(_, event)| event).collect();
    if events.is_empty() {
        return Vec::new();
    }
    let traits = traits_with(event_fields(scope), scope);
    let derives = derive(&traits, events.iter().flat_map(|event| &event.derives), scope);
    let visibility = scope.visibility(are_events_public(scope));
    let ty = event_type(true, scope);
    let variants = events.iter().map(|event| variant(event, scope));
    let mut items = vec![quote! {
        /// An event that a transition emits.
        #derives
        #visibility enum #ty { #(#variants),* }
    }];
    if traits.is_empty() {
        let arms = events.iter().map(|event| {
            let name = scope.ident(&event.name);
            let (pattern, call) = debug_fields(&event.name, &event.fields, scope);
            quote!(Self::#name #pattern => #call,)
        });
        items.push(debug_impl(&event_parameters(quote!('a), scope), &ty, &quote!(match self { #(#arms)* })));
    }
    items
}

fn error_enum(scope: &Scope<'_>) -> [TokenStream; 3] {
    let Names { error, refused, refuse, .. } = &scope.names;
    let errors = scope.errors();
    let traits = traits_with(errors.iter().flat_map(|it| &it.fields), scope);
    let derives = derive(&traits, errors.iter().flat_map(|it| &it.derives), scope);
    let variants = errors.iter().map(|it| variant(it, scope));
    let messages = errors.iter().map(|it| message(it, scope));
    [
        quote! {
            /// The reason why a transition has failed.
            #derives
            pub enum #error {
                #(#variants,)*
                /// No transition of this name applies.
                #refused { transition: &'static str, state: &'static str },
            }
        },
        quote! {
            const fn #refuse(transition: &'static str, state: &'static str) -> #error { #error::#refused { transition, state } }
        },
        quote! {
            impl core::fmt::Display for #error {
                fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
                    match self {
                        #(#messages)*
                        Self::#refused { transition, state } => write!(f, "`{}` is refused in state `{}`", transition, state),
                    }
                }
            }
        },
    ]
}

/// The arm that writes an error in words, with its fields: "too long: size 9, limit 8".
fn message(error: &Payload, scope: &Scope<'_>) -> TokenStream {
    let name = scope.ident(&error.name);
    let words = |name: &str| snake(name).replace('_', " ");
    let mut text = words(error.name.as_str());
    if error.fields.is_empty() {
        return quote!(Self::#name => f.write_str(#text),);
    }
    let fields: Vec<_> = error.fields.iter().map(|field| format!("{} {{:?}}", words(field.name.as_str()))).collect();
    text += &format!(": {}", fields.join(", "));
    let members = error.fields.iter().map(|field| scope.ident(&field.name));
    let variables: Vec<_> = (0..fields.len()).map(|index| format_ident!("item{index}")).collect();
    quote!(Self::#name { #(#members: #variables),* } => write!(f, #text, #(#variables),*),)
}
