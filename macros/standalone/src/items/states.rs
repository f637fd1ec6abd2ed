//! A struct for each state, with just its own fields, and the enums over all states.

use super::{debug_fields, debug_impl, derive, field_definition, traits_with};
use crate::docs::docs;
use crate::scope::{Names, Scope, angled};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Field, Slot, StateId};

/// `Open<Socket>`
pub(crate) fn state_type(state: StateId, scope: &Scope<'_>) -> TokenStream {
    let name = scope.type_ident(&scope.entity.state(state).name);
    let parameters = angled(&scope.parameters_of(scope.fields_of(state).into_iter().map(|id| scope.entity.field(id))));
    quote!(#name #parameters)
}

/// `TcpState<Socket>`
pub(crate) fn state_enum_type(scope: &Scope<'_>) -> TokenStream {
    let name = &scope.names.state;
    let parameters = angled(&scope.parameters_of(scope.state_fields()));
    quote!(#name #parameters)
}

/// `AnyTcp<Socket, T>`
pub(crate) fn any_type(carried: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let name = &scope.names.any;
    let parameters = scope.parameters_of(scope.state_fields());
    quote!(#name<#(#parameters,)* #carried>)
}

/// The variant for a state as a value or a pattern. It contains the struct if that has a field.
pub(crate) fn variant(state: StateId, content: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let state_enum = &scope.names.state;
    let name = scope.ident(&scope.entity.state(state).name);
    if scope.fields_of(state).is_empty() { quote!(#state_enum::#name) } else { quote!(#state_enum::#name(#content)) }
}

/// The machine that has a state, and the variables `fields` and `carried`.
pub(crate) fn assembled(state: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let assemble = &scope.names.assemble;
    quote!(#assemble(#state, fields, carried))
}

pub(super) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let mut items = state_enum(scope);
    for state in scope.entity.state_ids() {
        if scope.is_typed() {
            items.push([state_struct(state, scope), conversion(state, scope)].into_iter().collect());
        } else if !scope.fields_of(state).is_empty() {
            items.push(state_struct(state, scope));
        }
    }
    if scope.is_typed() {
        items.extend(typed_enum(scope));
    }
    items
}

fn derives<'f>(fields: impl IntoIterator<Item = &'f Field>, scope: &Scope<'_>) -> Option<TokenStream> {
    let traits = traits_with(fields, scope);
    if traits.is_empty() { None } else { Some(derive(&traits, &scope.entity.derives, scope)) }
}

fn state_struct(id: StateId, scope: &Scope<'_>) -> TokenStream {
    let state = scope.entity.state(id);
    let docs = docs(&state.docs, "");
    let ty = state_type(id, scope);
    let ids = scope.fields_of(id);
    let fields: Vec<_> = ids.iter().map(|id| scope.declared(*id)).collect();
    let visibilities = ids.iter().map(|id| scope.visibility(scope.is_marked(Slot::Field(*id))));
    let definitions =
        fields.iter().zip(visibilities).map(|(field, visibility)| field_definition(field, &visibility, scope));
    let body = if fields.is_empty() { quote!(;) } else { quote!({ #(#definitions),* }) };

    let derives = derives(&fields, scope);
    let debug = if derives.is_some() {
        quote!()
    } else {
        let (pattern, call) = debug_fields(&state.name, &fields, scope);
        debug_impl(&angled(&scope.parameters_of(&fields)), &ty, &quote!(let Self #pattern = self; #call))
    };
    quote!(#docs #derives pub struct #ty #body #debug)
}

/// `impl From<Open> for TcpState`
fn conversion(state: StateId, scope: &Scope<'_>) -> TokenStream {
    let ty = state_type(state, scope);
    let parameters = angled(&scope.parameters_of(scope.state_fields()));
    let state_enum = state_enum_type(scope);
    let parameter = if scope.fields_of(state).is_empty() { quote!(_) } else { quote!(state) };
    let variant = variant(state, &parameter, scope);
    quote! {
        impl #parameters From<#ty> for #state_enum {
            #[inline]
            fn from(#parameter: #ty) -> Self { #variant }
        }
    }
}

fn state_enum(scope: &Scope<'_>) -> Vec<TokenStream> {
    let entity = scope.entity;
    let ty = state_enum_type(scope);
    let parameters = angled(&scope.parameters_of(scope.state_fields()));
    let enum_docs = docs("", &format!("The state of an [`{}`].", scope.names.any));
    let derives = derives(scope.state_fields(), scope);
    let definitions = entity.state_ids().map(|id| {
        let name = scope.ident(&entity.state(id).name);
        let content = state_type(id, scope);
        let docs = docs(&entity.state(id).docs, "");
        if scope.fields_of(id).is_empty() { quote!(#docs #name) } else { quote!(#docs #name(#content)) }
    });
    let patterns = entity.state_ids().map(|id| variant(id, &quote!(_), scope));
    let names = entity.states.iter().map(|state| state.name.as_str());
    // Each step tests the state. A byte of its own is faster to test than one that hides in the values of a field.
    let layout = if entity.states.len() <= 256 { quote!(#[repr(u8)]) } else { quote!() };

    let mut items = vec![
        quote!(#enum_docs #derives #layout pub enum #ty { #(#definitions),* }),
        quote! {
            impl #parameters #ty {
                /// Returns the declared name.
                pub const fn name(&self) -> &'static str { match self { #(#patterns => #names,)* } }
            }
        },
    ];
    if derives.is_none() {
        let with_fields = entity.state_ids().filter(|id| !scope.fields_of(*id).is_empty());
        let patterns = with_fields.map(|id| variant(id, &quote!(state), scope));
        let body =
            quote!(match self { #(#patterns => core::fmt::Debug::fmt(state, f),)* _ => f.write_str(self.name()) });
        items.push(debug_impl(&parameters, &ty, &body));
    }
    items
}

/// `TypedTcp`, and the method that makes one.
fn typed_enum(scope: &Scope<'_>) -> [TokenStream; 2] {
    let Names { typed, carried, any: any_name, .. } = &scope.names;
    let entity = scope.entity;
    let machine = scope.type_ident(&entity.name);
    let parameters = scope.parameters_of(scope.state_fields());
    let any = any_type(&quote!(#carried), scope);
    let method = scope.names.method("into_typed");
    let docs = docs("", &format!("An [`{any_name}`] with its state in its type again."));

    let names: Vec<_> = entity.states.iter().map(|state| scope.ident(&state.name)).collect();
    let types = entity.state_ids().map(|id| state_type(id, scope));
    let arms = entity.state_ids().zip(&names).map(|(id, name)| {
        let pattern = variant(id, &quote!(state), scope);
        let unit = scope.type_ident(&entity.state(id).name);
        let state = if scope.fields_of(id).is_empty() { quote!(#unit) } else { quote!(state) };
        let machine = assembled(&state, scope);
        quote!(#pattern => #typed::#name(#machine),)
    });
    [
        quote!(#docs pub enum #typed<#(#parameters,)* #carried = ()> { #(#names(#machine<#types, #carried>),)* }),
        quote! {
            impl<#(#parameters,)* #carried> #any {
                /// Moves the state from the value into the type.
                pub fn #method(self) -> #typed<#(#parameters,)* #carried> {
                    let Self { state, fields, carried } = self;
                    match state { #(#arms)* }
                }
            }
        },
    ]
}
