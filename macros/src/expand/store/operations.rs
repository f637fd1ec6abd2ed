//! `const OPERATIONS`: the paths of the service, for a router.

use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::interface::{self, Action, UrlForm, UrlParameter};

/// The items of `impl Served`.
pub(super) fn expand_operations(scope: &Scope<'_>) -> TokenStream {
    let (krate, system) = (scope.krate(), scope.system);
    let operations = interface::operations(system).into_iter().map(|operation| {
        let (path, name) = (operation.path(), operation.name().as_str());
        let (action, entity) = match operation.action {
            Action::Command(command) => (quote!(Command), command.entity),
            Action::Rows(view) => (quote!(Rows), view.entity),
            Action::Page(view) => (quote!(Page), view.entity),
            Action::Row(view) => (quote!(Row), view.entity),
        };
        let entity = system.entity(entity).name.as_str();
        let actor = system.actor_names(operation.by).first().copied();
        let actor = actor.map_or(quote!(None), |actor| quote!(Some(#actor)));
        let parameters = operation.parameters.iter().map(|UrlParameter { path, form, .. }| {
            let is_text = *form == UrlForm::Text;
            quote!(s::UrlParameter { path: &[#(#path),*], is_text: #is_text })
        });

        quote! {
            s::Operation {
                path: #path,
                name: #name,
                entity: #entity,
                action: s::Action::#action,
                actor: ::core::option::Option::#actor,
                parameters: &[#(#parameters),*],
            }
        }
    });

    let permitted_actors = expand_permitted_actors(scope);
    quote! {
        const OPERATIONS: &'static [#krate::serve::Operation] = {
            #[allow(unused_imports)]
            use #krate::serve as s;
            &[#(#operations),*]
        };

        #permitted_actors
    }
}

/// `fn permitted_actors`, if an operation has several.
fn expand_permitted_actors(scope: &Scope<'_>) -> Option<TokenStream> {
    let mut arms = Vec::new();
    for operation in interface::operations(scope.system) {
        let actors = scope.system.actor_names(operation.by);
        if actors.len() > 1 {
            let path = operation.path();
            arms.push(quote!(#path => &[#(#actors),*],));
        }
    }
    arms.first()?;

    let krate = scope.krate();
    Some(quote! {
        fn permitted_actors(operation: &#krate::serve::Operation) -> &[&'static ::core::primitive::str] {
            match operation.path {
                #(#arms)*
                _ => operation.actor.as_slice(),
            }
        }
    })
}
