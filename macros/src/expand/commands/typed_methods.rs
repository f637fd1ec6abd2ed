//! Typed methods: a command is a method of the states in which it is legal, and a function where it needs no row.

use super::command_in_state::{CommandInState, error_struct};
use super::describe::outcome_list;
use super::effects::{effect_method, now_argument};
use super::machine::{expand_constructors, expand_transition, target_depends_on_source};
use super::outcome_enums::describe_states;
use super::replies::{event_member, row_member};
use super::signatures::expand_keyless_method;
use super::touched_rows::is_multi_row;
use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::place::Roots;
use crate::expand::scope::{Docs, Now, Scope, docs};
use crate::expand::states::getters::expand_state_getters;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{CommandId, Effect, EntityId, Outcome, StateId};

/// `impl LoomAgent<Pending, R>` with the getters and commands of each state.
///
/// A command that does the same wherever it is legal has one method for all `S: AcceptsCommand` instead, which generic
/// code can call too.
pub(crate) fn expand_typed_methods(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(id);
    let krate = scope.krate();
    let typed_row = scope.ident(&entity.name);
    let row = scope.row_type(entity);
    let state_types = scope.state_types(entity);

    let mut tokens = expand_constructors(scope).unwrap_or_default();
    let mut methods: Vec<_> = entity.state_ids().map(|state| expand_state_getters(entity, state, scope)).collect();
    for (command_id, command) in scope.system.commands_on(id) {
        let states = in_legal_states(command_id, scope);
        if differs_by_state(&states) || states.iter().any(|one| target_depends_on_source(one, scope)) {
            for one in &states {
                let Some(state) = one.state else { continue };
                methods[state.0].extend(expand_method(&[one], &state_types[state.0], scope));
            }
        } else if !states.is_empty() {
            let accepts = scope.entity_path(entity, &scope.accepts_trait(command));
            let method = expand_method(&states.iter().collect::<Vec<_>>(), &quote!(S), scope);
            tokens.extend(quote!(impl<S: #accepts, R: #krate::Hold<#row>> #typed_row<S, R> { #method }));
        }
    }

    for (state_type, methods) in state_types.iter().zip(methods) {
        if !methods.is_empty() {
            tokens.extend(quote!(impl<R: #krate::Hold<#row>> #typed_row<#state_type, R> { #methods }));
        }
    }
    tokens
}

/// The command in each state in which a typed row can execute it.
pub(crate) fn in_legal_states<'a>(id: CommandId, scope: &Scope<'a>) -> Vec<CommandInState<'a>> {
    if is_multi_row(scope.system.command(id)) {
        return Vec::new();
    }
    let states = scope.system.legal_states(id).into_iter().map(|state| CommandInState::new(scope, id, Some(state)));
    states.filter(CommandInState::is_legal).collect()
}

/// True if a command has other outcomes or guards in one of these states than in another.
pub(crate) fn differs_by_state(states: &[CommandInState<'_>]) -> bool {
    states.windows(2).any(|pair| !pair[0].does_the_same_as(&pair[1]))
}

/// The commands that a typed row in the state can execute, or those that need no row.
pub(super) fn legal_commands<'a>(id: EntityId, state: Option<StateId>, scope: &Scope<'a>) -> Vec<CommandInState<'a>> {
    let system = scope.system;
    let single_row = system.commands_on(id).filter(|(_, command)| !is_multi_row(command));
    let commands = single_row.map(|(command, _)| CommandInState::new(scope, command, state));
    commands.filter(CommandInState::is_legal).collect()
}

/// The documentation from the declaration, then the possible outcomes.
fn method_docs(states: &[&CommandInState<'_>], scope: &Scope<'_>) -> Docs {
    let command = states[0];
    let name = command.command.written.as_str();
    let place = describe_states(states);
    let outcomes = outcome_list(command, scope);
    let has_errors = !command.rejecting().is_empty();
    let errors = match (has_errors, command.state) {
        (false, _) => "",
        (true, Some(_)) => "\n\n# Errors\nThe rejection, together with the unchanged row.",
        (true, None) => "\n\n# Errors\nThe rejection.",
    };
    let takes_key = command.state.is_some() && !scope.is_machine();
    let panics = if takes_key { "\n\n# Panics\nIf the input has the key of another row." } else { "" };
    let description = format!(
        "Executes `{name}` {place}. The first outcome whose guard holds gives the result:\n{outcomes}{errors}{panics}"
    );
    docs(&command.command.docs, &description)
}

/// `pub fn record_check(mut self, input: RecordCheck) -> Result<RecordCheckOutcome<R>, Rejected<Self,
/// RecordCheckRejection>>`.
fn expand_method(states: &[&CommandInState<'_>], state_type: &TokenStream, scope: &Scope<'_>) -> TokenStream {
    let command = states[0];
    let krate = scope.krate();
    let private = scope.private();
    let declared = command.command;
    let method = scope.typed_method(declared);
    let input = scope.input_type(declared);
    let docs = method_docs(states, scope);
    let outcome_enum = command.outcome_enum_path(scope);
    let arguments = command.outcome_enum_arguments(state_type);
    let accepted = quote!(#outcome_enum #arguments);
    let return_type = match command.error_type(scope) {
        Some(error) => quote!(::core::result::Result<#accepted, #krate::Rejected<Self, #error>>),
        None => accepted,
    };
    let changes_row =
        command.accepting().iter().any(|outcome| matches!(outcome.effect, Effect::Move(_) | Effect::Update));
    let mutable = changes_row.then(|| quote!(mut));
    let row = scope.row_type(command.entity);
    // Only the owner of a row can delete it.
    let owned = command.may_delete().then(|| quote!(where R: #krate::Owned<#row>));
    let key = scope.ident(&declared.inputs[declared.key_input].name);
    let name = &declared.name.text;
    // Several states can share the method.
    let roots = Roots::new(command.entity, AddressedRow::Present, quote!(self.row), Some((declared, quote!(input))));
    let body = command.expand_outcomes(&roots, scope, |outcome| expand_method_outcome(outcome, command, scope));

    let (visibility, keyless) = if scope.is_machine() {
        (quote!(), expand_transition(command, &docs, scope))
    } else {
        (quote!(pub), expand_keyless_method(declared, &quote!(#return_type #owned), scope))
    };
    let Now { parameter, allow_unused, .. } = scope.now(declared.reads_clock());
    quote! {
        #docs
        #allow_unused
        #[inline]
        #[track_caller]
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        #visibility fn #method(#mutable self, input: #input #parameter) -> #return_type #owned {
            #private::check_key(&self.row, &input.#key, #name);
            #body
        }
        #keyless
    }
}

/// The branch of one outcome: changes the row and returns the variant, or returns the error.
fn expand_method_outcome(outcome: &Outcome, command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    let krate = scope.krate();
    if outcome.is_rejection() {
        let error = command.expand_error(outcome, &quote!(&self.row), scope);
        return quote!(::core::result::Result::Err(#krate::Rejected { error: #error, subject: self }));
    }

    let outcome_enum = command.outcome_enum_path(scope);
    let variant = scope.pascal(&outcome.name);
    let path = quote!(#outcome_enum::#variant);
    let typed_row = scope.ident(&command.entity.name);
    let field = row_member(command.entity, outcome, scope);
    let effect = effect_method(outcome, scope);
    let event = event_member(outcome);
    let now = now_argument(outcome);
    let answer = command.expand_answer(outcome, &quote!(&self.row), scope);

    let (statement, value) = match (&outcome.effect, !outcome.emits.is_empty()) {
        (Effect::Move(_), true) => (
            quote!(let event = input.#effect(#now &mut self.row);),
            quote!(#path { #field: #typed_row::of(self.row), #event }),
        ),
        (Effect::Move(_), false) => {
            (quote!(input.#effect(#now &mut self.row);), quote!(#path { #field: #typed_row::of(self.row) }))
        }
        (Effect::Update, true) => {
            (quote!(let event = input.#effect(#now &mut self.row);), quote!(#path { #field: self, #event }))
        }
        (Effect::Update, false) => (quote!(input.#effect(#now &mut self.row);), quote!(#path { #field: self })),
        (Effect::Keep, true) => (quote!(let event = #answer;), quote!(#path { #field: self, #event })),
        (Effect::Keep, false) => (quote!(), quote!(#path { #field: self })),
        (_, true) => (quote!(let event = #answer;), quote!(#path { #event })),
        (_, false) => (quote!(), path),
    };

    if command.rejecting().is_empty() {
        quote!(#statement #value)
    } else {
        quote!(#statement ::core::result::Result::Ok(#value))
    }
}

/// `pub fn apply_loom_agent(input: ApplyLoomAgent) -> ApplyLoomAgentOutcome`, in the module `absent`.
pub(super) fn expand_function(command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    let declared = command.command;
    let name = scope.snake(&declared.name);
    let input = scope.input_type(declared);
    let docs = method_docs(&[command], scope);
    let outcome_enum = command.outcome_enum(scope);
    let root = scope.root_from_state();
    let return_type = match command.rejecting().as_slice() {
        [] => quote!(#outcome_enum),
        [one] => {
            let error = error_struct(one, scope);
            quote!(::core::result::Result<#outcome_enum, #root #error>)
        }
        _ => {
            let error = command.rejection_enum(scope);
            quote!(::core::result::Result<#outcome_enum, #error>)
        }
    };
    let roots = command.roots(quote!()).in_state_module(scope);
    let body = command.expand_outcomes(&roots, scope, |outcome| expand_function_outcome(outcome, command, scope));
    // An outcome that keeps the absence of a row reads no input.
    let keeps = command.accepting().iter().any(|outcome| matches!(outcome.effect, Effect::Keep));
    let allow_unused = (keeps || declared.reads_clock()).then(|| quote!(#[allow(unused_variables)]));
    let now = scope.now(declared.reads_clock()).parameter;
    quote! {
        #docs
        #allow_unused
        #[allow(clippy::needless_pass_by_value, clippy::result_large_err)]
        pub fn #name(input: #root #input #now) -> #return_type {
            #body
        }
    }
}

fn expand_function_outcome(outcome: &Outcome, command: &CommandInState<'_>, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let root = scope.root_from_state();
    let variant = scope.pascal(&outcome.name);
    if outcome.is_rejection() {
        let mut error = command.expand_answer(outcome, &quote!(), scope);
        if command.rejecting().len() > 1 {
            let rejection_enum = command.rejection_enum(scope);
            error = quote!(#rejection_enum::#variant(#error));
        }
        return quote!(::core::result::Result::Err(#error));
    }

    let outcome_enum = command.outcome_enum(scope);
    let typed_row = scope.ident(&command.entity.name);
    let field = row_member(command.entity, outcome, scope);
    let effect = effect_method(outcome, scope);
    let event = event_member(outcome);
    let now = now_argument(outcome);

    let value = match (&outcome.effect, !outcome.emits.is_empty()) {
        (Effect::Create(_), true) => quote! {{
            let (row, event) = input.#effect(#now );
            #outcome_enum::#variant { #field: #root #typed_row::of(#private::Box::new(row)), #event }
        }},
        (Effect::Create(_), false) => {
            quote!(#outcome_enum::#variant { #field: #root #typed_row::of(#private::Box::new(input.#effect(#now ))) })
        }
        (_, true) => {
            let answer = command.expand_answer(outcome, &quote!(), scope);
            quote!({ let event = #answer; #outcome_enum::#variant { #event } })
        }
        (_, false) => quote!(#outcome_enum::#variant),
    };

    if command.rejecting().is_empty() { value } else { quote!(::core::result::Result::Ok(#value)) }
}
