//! `const OPERATIONS`: the paths of the service, for a router.

use crate::expand::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::interface::{self, Action, UrlForm, UrlParameter};

/// The item of `impl Served`.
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
        let actor = operation.actor.map(|id| system.actors[id.0].name.as_str());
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

    quote! {
        const OPERATIONS: &'static [#krate::serve::Operation] = {
            #[allow(unused_imports)]
            use #krate::serve as s;
            &[#(#operations),*]
        };
    }
}
