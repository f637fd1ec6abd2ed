//! `impl Served`, the struct of the supplied values, and the key of each row type.

use super::operations::expand_operations;
use crate::expand::scope::{Scope, docs};
use crate::expand::types::expand_struct;
use crate::expand::types::struct_field::StructField;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Entity, Field, SuppliedPart, System, key_sources};
use selvedge_spec::storage::record_fields;

/// `pub struct Caller`, `impl Served for LoomAgents`, and `impl StoredRow for AnyLoomAgent`.
pub(super) fn expand_served(store: &Ident, scope: &Scope<'_>) -> TokenStream {
    let (krate, private, system) = (scope.krate(), scope.private(), scope.system);
    let (caller, caller_struct) = if system.supplied.is_empty() {
        (quote!(()), None)
    } else {
        let docs = docs("", "The values that the server supplies for the requests of one caller.");
        let fields = StructField::list(system.supplied.iter().map(|it| &it.field), scope);
        (quote!(Caller), Some(expand_struct(&format_ident!("Caller"), &docs, &fields, scope)))
    };
    let filled = |inputs: &[Field]| {
        expand_parts(&system.supplied_parts(inputs).expect("the analysis refuses inputs that cannot be filled"))
    };
    let sent = system.commands.iter().filter(|it| it.due.is_none() && it.from.is_none()).map(|command| {
        let (name, parts) = (command.name.as_str(), filled(&command.declared_inputs()));
        quote!((#name, #parts))
    });
    let asked: Vec<_> = system.views.iter().filter_map(|view| Some(filled(&view.query.as_ref()?.parameters))).collect();
    let asked = (!asked.is_empty())
        .then(|| quote!(const ASKED: &'static [&'static [#krate::serve::SuppliedPart]] = &[#(#asked),*];));
    let keys: Vec<_> = system.entities.iter().map(|entity| scope.ty(&entity.key.ty)).collect();
    let tenants = system.entities.iter().map(|entity| {
        expand_parts(&system.tenant_parts(&entity.key).expect("the analysis refuses keys that cannot be filled"))
    });
    let owners = system.entities.iter().map(|entity| expand_parts(&owners(system, entity)));
    let (rows, tables) = (system.entities.iter().map(|entity| scope.any_type(entity)), 0..system.entities.len());
    let operations = expand_operations(scope);
    let internal = expand_internal_events(system);
    let built_keys = expand_built_keys(scope);
    quote! {
        #caller_struct

        #[automatically_derived]
        impl #krate::serve::Served for #store {
            type Caller = #caller;

            #operations
            const SENT: &'static [(&'static ::core::primitive::str, &'static [#krate::serve::SuppliedPart])] = &[#(#sent),*];
            #asked
            #internal
            #built_keys
            const ROWS: &'static [#krate::serve::RowAccess] = &[#(
                #krate::serve::RowAccess { normalize: #private::normalize::<#keys>, tenants: #tenants, owners: #owners }
            ),*];
        }

        #(
            #[automatically_derived]
            impl #krate::storage::StoredRow for #rows {
                type Store = #store;
                type Key = #keys;

                const TABLE: ::core::primitive::usize = #tables;
            }
        )*
    }
}

/// `const BUILT_KEYS`, if there are any.
fn expand_built_keys(scope: &Scope<'_>) -> Option<TokenStream> {
    let krate = scope.krate();
    let keys = scope.system.commands.iter().filter(|command| !command.key_parts.is_empty()).map(|command| {
        let name = command.name.as_str();
        let input = &command.inputs[command.key_input].wire;
        let parts = key_sources(scope.system, command).into_iter().map(|(field, source)| quote!((#field, #source)));
        quote!(#krate::serve::BuiltKey { command: #name, input: #input, parts: &[#(#parts),*] })
    });

    let keys: Vec<_> = keys.collect();
    (!keys.is_empty()).then(|| quote!(const BUILT_KEYS: &'static [#krate::serve::BuiltKey] = &[#(#keys),*];))
}

/// `const INTERNAL_EVENTS`, if there are any.
fn expand_internal_events(system: &System) -> Option<TokenStream> {
    let names: Vec<_> = system.events.iter().filter(|it| it.is_internal).map(|it| it.name.as_str()).collect();
    (!names.is_empty())
        .then(|| quote!(const INTERNAL_EVENTS: &'static [&'static ::core::primitive::str] = &[#(#names),*];))
}

/// The key, the parts of the key and the fields that have the name of a supplied value other than the tenant.
fn owners<'a>(system: &'a System, entity: &'a Entity) -> Vec<SuppliedPart<'a>> {
    let key = &entity.key;
    let whole = std::iter::once(key).chain(&entity.fields).map(|field| (vec![field.wire.as_str()], field));
    let parts = record_fields(system, &key.ty).iter().map(|field| (vec![key.wire.as_str(), &field.wire], field));
    let owned = whole.chain(parts).filter_map(|(path, field)| {
        let value = system.supplied.iter().find(|it| !it.isolates && it.field.name.text == field.name.text)?;
        Some(SuppliedPart { path, value })
    });
    owned.collect()
}

fn expand_parts(parts: &[SuppliedPart<'_>]) -> TokenStream {
    let each = parts.iter().map(|SuppliedPart { path, value }| {
        let name = &value.field.wire;
        quote!((&[#(#path),*], #name))
    });
    quote!(&[#(#each),*])
}
