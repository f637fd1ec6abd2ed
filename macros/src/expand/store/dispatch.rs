//! The dispatcher: `execute`, and one private method for each command.

use super::state_match::execute_method;
use super::{multi_row, single_row};
use crate::expand::commands::touched_rows::is_multi_row;
use crate::expand::scope::{AddedNames, Now, Scope};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::CommandId;
use selvedge_spec::storage::stored_totals;

/// `pub fn execute(&mut self, command: Command) -> Reply` and the methods that it calls.
///
/// `execute` is only a `match`, which disappears where the caller knows the command. So it is always inlined.
pub(super) fn expand_dispatcher(scope: &Scope<'_>) -> TokenStream {
    let AddedNames { command_enum, reply, .. } = &scope.names;
    let commands = &scope.system.commands;
    let idents: Vec<_> = commands.iter().map(|command| scope.ident(&command.name)).collect();
    let names: Vec<_> = commands.iter().map(execute_method).collect();
    let methods = commands.iter().enumerate().map(|(id, command)| {
        if is_multi_row(command) {
            multi_row::expand_execute_method(CommandId(id), command, scope)
        } else {
            single_row::expand_execute_method(CommandId(id), command, scope)
        }
    });
    let arguments = commands.iter().map(|command| {
        let now = scope.now(command.reads_clock()).argument;
        if stored_totals(scope.system, command).is_empty() { now } else { quote!(#now, &[]) }
    });
    let body = if commands.is_empty() {
        quote!(match command {})
    } else {
        quote!(match command { #(#command_enum::#idents(input) => self.#names(input #arguments),)* })
    };
    let Now { parameter, allow_unused, .. } = scope.now(scope.system.reads_clock());
    let (docs, advance) = if parameter.is_empty() {
        Default::default()
    } else {
        let docs = quote! {
            ///
            /// If an earlier command had a later instant, that is `now`: the clock of a store never goes back.
        };
        (docs, quote!(let now = self.clock.advance(now);))
    };
    quote! {
        /// Executes a command. All views are up to date when this returns.
        #docs
        #allow_unused
        #[inline(always)]
        #[allow(clippy::inline_always)]
        pub fn execute(&mut self, command: #command_enum #parameter) -> #reply {
            #advance
            #body
        }

        #(#methods)*
    }
}
