//! Commands as methods of a row in any state. They run the dispatcher's code, which the checker explores.

use super::single_row::{may_delete, on_row_function};
use super::state_match::execute_method;
use super::store_ident;
use crate::expand::commands::keyless::expand_keyless_method;
use crate::expand::commands::touched_rows::is_multi_row;
use crate::expand::scope::{Now, Scope, docs};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, EntityId};
use selvedge_spec::names::snake;

/// `impl AnyLoomAgent` with a method for each command that needs no other row.
pub(crate) fn expand_methods(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(id);
    let (krate, any, row) = (scope.krate(), scope.any_type(entity), scope.row_type(entity));
    let commands = scope.system.commands_on(id).map(|(_, command)| command);
    // The method `state` returns the state, also if a command is called `State`.
    let commands: Vec<_> =
        commands.filter(|command| !is_multi_row(command) && snake(&command.name.text) != "state").collect();
    let [keeping, deleting] = [false, true].map(|deletes| {
        commands
            .iter()
            .filter(move |command| may_delete(command) == deletes)
            .map(|command| expand_method(command, scope))
    });
    quote! {
        impl<R: #krate::Hold<#row>> #any<R> { #(#keeping)* }
        impl #any { #(#deleting)* }
    }
}

/// `pub fn record_check(self, input: RecordCheck) -> (Self, Reply)`. The row is an `Option` if it may be deleted.
fn expand_method(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let (private, store, name) = (scope.private(), store_ident(scope), command.name.as_str());
    let (method, input) = (scope.snake(&command.name), scope.ident(&command.name));
    let key = scope.ident(&command.inputs[command.key_input].name);
    let Now { parameter, argument, .. } = scope.now(command.reads_clock());

    let (result, body) = if may_delete(command) {
        let (rows, execute) = (scope.rows_field(scope.system.entity(command.entity)), execute_method(command));
        let body = quote! {
            let (mut store, key) = (#store::new(), ::core::clone::Clone::clone(&input.#key));
            store.#rows.insert(row);
            let reply = store.#execute(input #argument);
            (store.#rows.remove(&key).map(Self::of), reply)
        };
        (quote!((::core::option::Option<Self>, Reply)), body)
    } else {
        let function = on_row_function(command);
        let body = quote! {
            let mut row = row;
            let reply = #store::#function(&mut row, input #argument);
            (Self::of(row), reply)
        };
        (quote!((Self, Reply)), body)
    };

    let docs = docs(
        "",
        &format!(
            "Executes `{name}`, and returns the row after it with the reply.\n\n# Panics\nIf the input has the key of another row."
        ),
    );
    let keyless = expand_keyless_method(command, &result, scope);
    quote! {
        #docs
        #[inline]
        #[track_caller]
        pub fn #method(self, input: #input #parameter) -> #result {
            let row = self.into_row();
            #private::check_key(&row, &input.#key, #name);
            #body
        }
        #keyless
    }
}
