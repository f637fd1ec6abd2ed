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

    let mut arms = Vec::new();
    let mut further = Vec::new();
    for command in &system.commands {
        let ident = scope.ident(&command.name);
        let mut actors = command.by.iter().map(|id| &variants[id.0].0);
        let first = actors.next().map_or_else(|| quote!(None), |actor| quote!(Some(Actor::#actor)));
        arms.push(quote!(Self::#ident(_) => ::core::option::Option::#first,));
        further.extend(actors.map(|actor| quote!((Self::#ident(_), Actor::#actor))));
    }
    let issued_by = expand_issued_by(&further, scope);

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

                #issued_by
            }
        };
    })
}

/// `fn issued_by`, if a command has several actors. `further` has a pattern for each command with each but its first.
fn expand_issued_by(further: &[TokenStream], scope: &Scope<'_>) -> Option<TokenStream> {
    further.first()?;
    let krate = scope.krate();
    Some(quote! {
        fn issued_by(self, actor: Actor) -> ::core::result::Result<Self, #krate::Forbidden<Actor>> {
            match #krate::Authorize::actor(&self) {
                ::core::option::Option::Some(required)
                    if required != actor && !::core::matches!((&self, actor), #(#further)|*) =>
                {
                    ::core::result::Result::Err(#krate::Forbidden { actor, required })
                }
                _ => ::core::result::Result::Ok(self),
            }
        }
    })
}
