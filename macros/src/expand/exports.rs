//! The private module around an expansion, and the items that leave it.
//!
//! A private item is visible in its module and in all modules below. Without a module of its own, the code around the
//! macro call could change rows and forge states.

use crate::expand::scope::{AddedNames, Scope};
use crate::expand::types::rust_type::expand_aliases;
use crate::expand::types::tuple_struct::OWN_MODULE;
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{format_ident, quote};
use selvedge_spec::ir::Entity;
use selvedge_spec::spelling::snake;

/// The items of an expansion.
pub(super) struct Module {
    items: TokenStream,
    /// The public items. They leave the module by name, because a glob would be ambiguous with the caller's own globs.
    names: Vec<Ident>,
    /// The items whose names are not reserved. They leave by a glob, so an item of the caller takes precedence.
    unreserved: TokenStream,
    /// The items in the module of a machine's states.
    of_states: Vec<Ident>,
    /// The newtypes that have a module of their own, each after that module.
    of_own_modules: Vec<(Ident, Ident)>,
    /// The added items that even a sealed machine shows to other crates.
    shown: Vec<Ident>,
}

impl Module {
    pub(super) fn new(items: TokenStream) -> Self {
        let mut names = Vec::new();
        let mut of_states = Vec::new();
        let mut of_own_modules = Vec::new();
        for (name, body) in public_items(items.clone()) {
            match body {
                Some(body) if name == "__states" => {
                    of_states.extend(public_items(body).into_iter().filter(|it| it.1.is_none()).map(|it| it.0));
                }
                Some(body) if name.to_string().starts_with(OWN_MODULE) => {
                    of_own_modules.extend(public_items(body).into_iter().map(|(item, _)| (name.clone(), item)));
                }
                _ => names.push(name),
            }
        }
        Self { items, names, unreserved: TokenStream::new(), of_states, of_own_modules, shown: Vec::new() }
    }

    /// Exports an item that a macro of the runtime defines.
    pub(super) fn export(&mut self, name: &Ident) {
        self.names.push(name.clone());
    }

    pub(super) fn show_if_sealed(&mut self, names: Vec<Ident>) {
        self.shown.extend(names);
    }

    /// Adds one public item with its implementations, unless the declaration uses its name.
    pub(super) fn add_unreserved(&mut self, item: TokenStream) {
        if public_items(item.clone()).iter().all(|(name, _)| !self.names.contains(name)) {
            self.unreserved.extend(item);
        }
    }

    /// `mod __lifecycle { items }` and `pub use self::__lifecycle::{...};`
    pub(super) fn expand(mut self, scope: &Scope<'_>) -> TokenStream {
        let (module, exports) = match &scope.system.entities[..] {
            [machine] if scope.is_machine() => {
                let module = format_ident!("__lifecycle_{}", snake(&machine.name.text).trim_matches('_'));
                let exports = self.expand_machine_exports(&module, machine, scope);
                (module, exports)
            }
            _ => {
                let paths = self.named_paths().map(|(_, path)| path);
                (format_ident!("__lifecycle"), quote!(pub use self::__lifecycle::{__unreserved::*, #(#paths),*};))
            }
        };

        let Self { items, unreserved, .. } = self;
        let aliases = TokenStream::from_iter([
            expand_aliases(scope),
            super::commands::machine::rust_calls::expand_wrappers(scope),
        ]);
        let integers = scope.expand_integer_import();
        let derive_macros = scope.expand_derive_imports();
        quote! {
            #aliases

            #[allow(dead_code, private_interfaces, unreachable_pub, unused_imports, clippy::wildcard_imports)]
            mod #module {
                #derive_macros
                #integers
                #items

                pub mod __unreserved {
                    use super::*;
                    #unreserved
                }
            }

            #[allow(unused_imports, unreachable_pub)]
            #exports
        }
    }

    /// Lists the items that leave by name, each with its path.
    fn named_paths(&self) -> impl Iterator<Item = (&Ident, TokenStream)> {
        let states = self.of_states.iter().map(|name| (name, quote!(__states::#name)));
        let newtypes = self.of_own_modules.iter().map(|(module, name)| (name, quote!(#module::#name)));
        states.chain(newtypes).chain(self.names.iter().map(|name| (name, quote!(#name))))
    }

    /// The names that every machine has, such as `Command`, leave by a glob. So they give way to a second machine and to
    /// the items of the caller.
    fn expand_machine_exports(&mut self, module: &Ident, machine: &Entity, scope: &Scope<'_>) -> TokenStream {
        self.add_common_module(machine, scope);
        let visibility = scope.unmarked_visibility();
        let mut public = Vec::new();
        let mut private = Vec::new();
        let shown = scope.seal().map(|_| self.shown_names(machine, scope));
        for (name, path) in self.named_paths() {
            if shown.as_ref().is_none_or(|shown| shown.contains(name)) { &mut public } else { &mut private }.push(path);
        }

        quote! {
            pub use self::#module::{__unreserved::*, #(#public),*};
            #[allow(unused_imports, unreachable_pub, ambiguous_glob_reexports, hidden_glob_reexports)]
            #visibility use self::#module::{__common::*, #(#private),*};
        }
    }

    /// Moves those names, and the inputs, from the lists to `pub mod __common`.
    fn add_common_module(&mut self, machine: &Entity, scope: &Scope<'_>) {
        let commands = &scope.system.commands;
        let inputs: Vec<_> = commands.iter().map(|command| scope.input_type(command)).collect();
        let input_names = commands.iter().map(|command| scope.ident(&command.name));
        self.names.retain(|name| !inputs.contains(name));

        let AddedNames { command_enum, event_enum, error_enum, outcome_enum, reply, row_key, .. } = &scope.names;
        let added = [command_enum, event_enum, error_enum, outcome_enum, reply, row_key];
        let is_declared = |name: &Ident| name == event_enum && !scope.system.events.is_empty();
        let enums = self.names.extract_if(.., |name| added.contains(&&*name) && !is_declared(name));

        let states: Vec<_> = machine.states.iter().map(|state| scope.ident(&state.name)).collect();
        let traits = self.of_states.extract_if(.., |name| !states.contains(name));
        self.items.extend(quote! {
            pub mod __common {
                pub use super::{__states::{#(#traits),*}, #(#enums),*};

                /// The inputs of `New` and of the transitions, for a store or a database.
                pub mod commands { pub use super::super::{#(#inputs as #input_names),*}; }
            }
        });
    }

    /// Lists what other crates see of a sealed machine: itself, its states, and what is marked `pub`.
    fn shown_names(&self, machine: &Entity, scope: &Scope<'_>) -> Vec<Ident> {
        let system = scope.system;
        let types = system.named_types().map(|(_, def)| def).filter(|def| def.is_public);
        let errors = system.errors.iter().filter(|error| error.is_public);

        let mut names = vec![scope.ident(&machine.name), scope.any_type(machine), scope.state_enum(machine)];
        names.extend(self.of_states.iter().chain(&self.shown).chain(&scope.names.transition_error).cloned());
        names.extend(types.map(|def| scope.ident(&def.name)));
        names.extend(errors.map(|error| scope.error_type(error)));
        for event in system.events.iter().filter(|event| event.is_public) {
            names.extend([scope.event_type(event), scope.names.event_enum.clone()]);
        }
        names
    }
}

/// Lists the public types, traits and modules, the latter with their content.
fn public_items(items: TokenStream) -> Vec<(Ident, Option<TokenStream>)> {
    let mut found = Vec::new();
    let mut tokens = items.into_iter();
    while let Some(token) = tokens.next() {
        if matches!(token, TokenTree::Ident(word) if word == "pub")
            && let Some(TokenTree::Ident(keyword)) = tokens.next()
            && let Some(TokenTree::Ident(name)) = tokens.next()
        {
            found.push(match tokens.next() {
                Some(TokenTree::Group(body)) if keyword == "mod" => (name, Some(body.stream())),
                _ => (name, None),
            });
        }
    }
    found
}
