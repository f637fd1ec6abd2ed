//! Commands as methods of a row in any state. They run the dispatcher's code, which the checker explores.

use super::any_machine::{expand_timers, expand_transition};
use super::single_row::{may_delete, on_row_function};
use super::state_match::execute_method;
use super::store_ident;
use crate::expand::commands::signatures::expand_keyless_method;
use crate::expand::commands::touched_rows::is_multi_row;
use crate::expand::scope::{AddedNames, Feature, Now, Scope, docs};
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, EntityId};
use selvedge_spec::spelling::snake;

/// `impl AnyLoomAgent` with `execute`, and a method for each command that needs no other row.
pub(crate) fn expand_methods(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(id);
    let krate = scope.krate();
    let any = scope.any_type(entity);
    let row = scope.row_type(entity);

    let mut methods = if scope.has(Feature::Store) { expand_execute(id, scope) } else { TokenStream::new() };
    for (command_id, command) in scope.system.commands_on(id).filter(|(_, command)| has_method(command, scope)) {
        methods.extend(if scope.is_machine() {
            expand_transition(command_id, scope)
        } else {
            expand_method(command, scope)
        });
    }
    let timers = expand_timers(scope);
    quote!(impl<R: #krate::Hold<#row>> #any<R> { #methods } #timers)
}

pub(super) fn has_method(command: &Command, scope: &Scope<'_>) -> bool {
    // The method `state` returns the state, also if a command is called `State`.
    !is_multi_row(command) && !scope.is_constructor(command) && snake(&command.name.text) != "state"
}

/// `pub fn execute(&mut self, command: Command) -> Result<Reply, Rejected<Command, NeedsStore>>`.
fn expand_execute(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let AddedNames { command_enum, reply, .. } = &scope.names;
    let entity = scope.system.entity(id);
    let krate = scope.krate();
    let private = scope.private();
    let store = store_ident(scope);
    let key = scope.ident(&entity.key.name);

    let mut arms = TokenStream::new();
    for (_, command) in scope.system.commands_on(id).filter(|(_, it)| !is_multi_row(it) && !may_delete(it)) {
        let variant = scope.ident(&command.name);
        let key_input = scope.ident(&command.inputs[command.key_input].name);
        let function = on_row_function(command);
        let now = scope.now(command.reads_clock()).argument;
        arms.extend(
            quote!(#command_enum::#variant(input) if input.#key_input == row.#key => #store::#function(row, input #now),),
        );
    }
    if arms.is_empty() {
        return arms;
    }

    let visibility = scope.unmarked_visibility();
    let method = scope.unreserved_method(entity, "execute");
    let Now { parameter, allow_unused, .. } = scope.now(scope.system.reads_clock());
    quote! {
        /// Executes a command in place.
        ///
        /// # Errors
        /// Returns the command if it addresses, reads or changes another row, or may delete this one.
        #allow_unused
        #[inline]
        #[allow(clippy::result_large_err)]
        #visibility fn #method(
            &mut self,
            command: #command_enum #parameter
        ) -> ::core::result::Result<#reply, #krate::Rejected<#command_enum, #krate::NeedsStore>> {
            let row = &mut **self.__holder_mut();
            let reply = match command {
                #arms
                command => return ::core::result::Result::Err(#private::typed::needs_store(command)),
            };
            self.__rewrap();
            ::core::result::Result::Ok(reply)
        }
    }
}

/// `(AnyLoomAgent<R>, Reply) where`, with an `Option` and a bound if the command may delete the row.
pub(super) fn expand_result(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(command.entity);
    let krate = scope.krate();
    let any = scope.any_type(entity);
    let row = scope.row_type(entity);
    if may_delete(command) {
        quote!((::core::option::Option<#any<R>>, Reply) where R: #krate::Owned<#row>,)
    } else {
        quote!((#any<R>, Reply) where)
    }
}

/// `pub fn record_check(self, input: RecordCheck) -> (Self, Reply)`.
fn expand_method(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let store = store_ident(scope);
    let name = command.name.as_str();
    let method = scope.typed_method(command);
    let input = scope.input_type(command);
    let key = scope.ident(&command.inputs[command.key_input].name);
    let Now { parameter, argument, .. } = scope.now(command.reads_clock());

    let body = if may_delete(command) {
        let rows = scope.rows_field(scope.system.entity(command.entity));
        let execute = execute_method(command);
        quote! {
            let key = ::core::clone::Clone::clone(&input.#key);
            let (row, reply) = row.lend(|row| {
                let mut store = #store::new();
                store.#rows.insert(row);
                let reply = store.#execute(input #argument);
                (store.#rows.remove(&key), reply)
            });
            (row.map(Self::of), reply)
        }
    } else {
        let function = on_row_function(command);
        quote! {
            let mut row = row;
            let reply = #store::#function(&mut row, input #argument);
            (Self::of(row), reply)
        }
    };

    let panics = "# Panics\nIf the input has the key of another row.";
    let docs = docs("", &format!("Executes `{name}`, and returns the row after it with the reply.\n\n{panics}"));
    let result = expand_result(command, scope);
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
