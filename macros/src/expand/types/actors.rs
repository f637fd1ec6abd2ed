//! The enum of the actors, and the actor of each command.

use super::expand_unit_enum;
use crate::expand::scope::{Scope, docs};
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::NameSet;
use selvedge_spec::spelling::pascal;

/// `impl Authorize for Command`. Only the trait names the enum, because programs may have an `Actor` of their own.
pub(crate) fn expand_actors(scope: &Scope<'_>) -> Option<TokenStream> {
    let (krate, system) = (scope.krate(), scope.system);
    system.actors.first()?;
    // The variants keep the declared names if Pascal case would make some of them equal or invalid.
    let (mut names, mut seen) = (system.actors.iter().map(|actor| pascal(actor.name.as_str())), NameSet::default());
    let are_valid = names.all(|name| name.starts_with(char::is_alphabetic) && name != "Self" && seen.insert(name));
    let variant = |name| if are_valid { scope.pascal(name) } else { scope.ident(name) };
    let variants: Vec<_> =
        system.actors.iter().map(|it| (variant(&it.name), it.name.as_str(), it.docs.as_str())).collect();
    let actor_enum =
        expand_unit_enum(&format_ident!("Actor"), &docs("", "A declared actor."), &quote!(), &variants, scope);
    let arms = system.commands.iter().map(|command| {
        let ident = scope.ident(&command.name);
        let Some(actor) = command.actor else { return quote!(Self::#ident(_) => ::core::option::Option::None,) };
        let actor = &variants[actor.0].0;
        quote!(Self::#ident(_) => ::core::option::Option::Some(Actor::#actor),)
    });
    Some(quote! {
        #[allow(non_camel_case_types)]
        const _: () = {
            #actor_enum

            #[automatically_derived]
            impl #krate::Authorize for Command {
                type Actor = Actor;

                fn actor(&self) -> ::core::option::Option<Actor> {
                    match *self { #(#arms)* }
                }
            }
        };
    })
}
