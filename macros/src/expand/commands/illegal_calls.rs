//! Compile errors for illegal commands.
//!
//! A state has a hidden method for each command that is illegal there. The method requires a trait that no
//! type implements, and the trait carries the message: "`Ship` is not a legal command in state `Shipped`". The
//! `for<'illegal>` in front of the bound defers its check to the caller, so that the method itself compiles. The bound
//! has the span of the declared name, and the compiler points there.

use super::command_in_state::{callable_states, is_callable};
use super::signatures::Signature;
use super::touched_rows::{describe_touched_rows, is_multi_row};
use crate::expand::scope::{Scope, docs, list_names};
use proc_macro2::{Ident, TokenStream, TokenTree};
use quote::{format_ident, quote, quote_spanned};
use selvedge_spec::ir::{Command, CommandId, Entity, EntityId, StateId};
use selvedge_spec::spelling::snake;

/// A trait that no type implements, and the text of the compile error.
struct UnimplementedTrait {
    /// The state that would have to implement it.
    state: StateId,
    ident: Ident,
    message: String,
    label: String,
    notes: Vec<String>,
}

impl UnimplementedTrait {
    /// The bound `Shipped: __illegal::ShipInShipped`, without the `for<'illegal>`.
    fn expand_bound(&self, entity: &Entity, scope: &Scope<'_>) -> TokenStream {
        let state_type = self.with_span(&scope.state_type(entity, self.state));
        let ident = &self.ident;
        let module = scope.entity_path(entity, &format_ident!("__illegal"));
        let path = self.with_span(&quote!(#module::#ident));
        quote!(#state_type: #path)
    }

    /// The tokens with the span of the declared name.
    fn with_span(&self, tokens: &TokenStream) -> TokenStream {
        let set_span = |mut token: TokenTree| {
            token.set_span(self.ident.span());
            token
        };
        tokens.clone().into_iter().map(set_span).collect()
    }

    fn expand_definition(&self) -> TokenStream {
        let Self { ident, message, label, notes, .. } = self;
        // The compile error also shows the trait. With the span of the declared name that is one line, not the whole
        // declaration.
        quote_spanned! {ident.span()=>
            #[diagnostic::on_unimplemented(message = #message, label = #label, #(note = #notes),*)]
            pub trait #ident {}
        }
    }
}

/// The methods of a command that exist only for their compile error.
struct IllegalMethod {
    signatures: Vec<Signature>,
    bound: UnimplementedTrait,
}

/// The illegal commands of an entity, in every state.
pub(crate) struct IllegalCalls<'a> {
    entity: &'a Entity,
    methods: Vec<IllegalMethod>,
}

impl<'a> IllegalCalls<'a> {
    pub(crate) fn new(id: EntityId, scope: &Scope<'a>) -> Self {
        let entity = scope.system.entity(id);
        let mut methods = Vec::new();
        for state in entity.state_ids() {
            let commands = scope.system.commands_on(id);
            methods.extend(commands.filter_map(|(id, command)| illegal_command(id, command, state, scope)));
        }
        Self { entity, methods }
    }

    /// Expands the hidden methods.
    pub(crate) fn expand_methods(&self, scope: &Scope<'_>) -> TokenStream {
        let expand_state = |state| {
            let methods: Vec<_> = self.methods.iter().filter(|method| method.bound.state == state).collect();
            expand_methods_of_state(self.entity, state, &methods, scope)
        };
        self.entity.state_ids().map(expand_state).collect()
    }

    /// Expands the module of the traits.
    pub(crate) fn expand_traits(&self) -> TokenStream {
        let traits: TokenStream = self.methods.iter().map(|method| method.bound.expand_definition()).collect();
        quote! {
            #[doc(hidden)]
            #[allow(dead_code)]
            pub mod __illegal { #traits }
        }
    }
}

fn expand_methods_of_state(
    entity: &Entity,
    state: StateId,
    methods: &[&IllegalMethod],
    scope: &Scope<'_>,
) -> TokenStream {
    if methods.is_empty() {
        return TokenStream::new();
    }
    let private = scope.private();
    let typed_row = scope.ident(&entity.name);
    let state_type = scope.state_type(entity, state);
    let expand_method = |IllegalMethod { signatures, bound }: &&IllegalMethod| {
        let bound = bound.expand_bound(entity, scope);
        let methods = signatures.iter().map(|Signature { method, types, .. }| quote!(#method(#(#types),*) [#bound];));
        methods.collect::<TokenStream>()
    };
    let methods: TokenStream = methods.iter().map(expand_method).collect();
    quote! {
        #private::illegal! {
            #typed_row<#state_type> { #methods }
        }
    }
}

/// The illegal method of a command, if the typed row has no legal one in the state.
fn illegal_command(id: CommandId, command: &Command, state: StateId, scope: &Scope<'_>) -> Option<IllegalMethod> {
    let bound = match (is_callable(id, state, scope), is_multi_row(command)) {
        (false, _) => command_is_illegal(id, command, state, scope),
        (true, true) => command_needs_store(id, command, state, scope),
        (true, false) => return None,
    };
    Some(IllegalMethod { signatures: Signature::all(command, scope), bound })
}

/// The error for a command that is legal in the state, but touches other rows.
fn command_needs_store(id: CommandId, command: &Command, state: StateId, scope: &Scope<'_>) -> UnimplementedTrait {
    let state_name = &scope.system.entity(command.entity).state(state).name.text;
    UnimplementedTrait {
        state,
        ident: scope.derived(&format!("{}In{state_name}", command.name), &command.name),
        message: format!("`{}` is answered by the store", command.name),
        label: format!("`{}` {}", command.name, describe_touched_rows(command, scope)),
        notes: vec!["send it to the store with `execute`".to_owned(), describe_legal_states(id, command, scope)],
    }
}

fn command_is_illegal(id: CommandId, command: &Command, state: StateId, scope: &Scope<'_>) -> UnimplementedTrait {
    let entity = scope.system.entity(command.entity);
    let state_name = &entity.state(state).name.text;
    let described = scope.describe_state(entity, state);
    let legal = scope.system.commands_on(command.entity).filter(|(id, _)| is_callable(*id, state, scope));
    let legal = list_names(legal.map(|(_, command)| command.written.as_str()));
    let name = command.written.as_str();
    let noun = scope.command_noun();
    UnimplementedTrait {
        state,
        ident: scope.derived(&format!("{}In{state_name}", command.name), &command.name),
        message: format!("`{name}` is not a legal {noun} in state {described}"),
        label: format!("in state {described}, `{name}` can only be rejected"),
        notes: vec![describe_legal_states(id, command, scope), format!("legal {noun}s in {described}: {legal}")],
    }
}

/// Describes where a command is legal: "`Ship` is legal in `Packed`".
fn describe_legal_states(id: CommandId, command: &Command, scope: &Scope<'_>) -> String {
    let entity = scope.system.entity(command.entity);
    let states = callable_states(id, scope);
    let names = list_names(states.iter().map(|state| entity.state(*state).name.as_str()));
    let mut accepting = command.answers.absent.iter().map(|id| command.outcome(*id)).filter(|one| !one.is_rejection());
    let absent = accepting.next().map(|first| {
        let creates = first.effect.creates() || accepting.any(|one| one.effect.creates());
        if creates { "where there is no row yet" } else { "where there is no row" }
    });
    let name = command.written.as_str();
    match (states.is_empty(), absent) {
        (false, None) => format!("`{name}` is legal in {names}"),
        (false, Some(absent)) => format!("`{name}` is legal in {names}, and {absent}"),
        (true, Some(absent)) => format!("`{name}` is legal only {absent}"),
        (true, None) => format!("`{name}` is legal in no state"),
    }
}

/// Expands the hidden methods of a row in any state, which name the remedy in their compile error.
pub(crate) fn expand_calls_in_any_state(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let any_row = scope.any_type(scope.system.entity(id));
    // A row in any state has a method `state` of its own, and a command may be called `State`.
    let commands = scope
        .system
        .commands_on(id)
        .filter(|(_, command)| is_multi_row(command) && snake(&command.name.text) != "state");
    let methods = commands.map(|(_, command)| {
        let input = scope.input_type(command);
        let signatures = Signature::all(command, scope).into_iter();
        signatures.map(|Signature { method, types, .. }| quote!(#method(#(#types),*) #input;)).collect::<TokenStream>()
    });
    quote!(#private::store_only! { #any_row { #(#methods)* } })
}

/// Expands the hidden functions of the module `absent`: commands that create rows and touch others.
pub(super) fn expand_absent_calls(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let private = scope.private();
    let root = scope.root_from_state();
    let accepts = |command: &Command| command.answers.absent.iter().any(|id| !command.outcome(*id).is_rejection());
    let commands = scope.system.commands_on(id).filter(|(_, command)| is_multi_row(command) && accepts(command));
    let functions = commands.map(|(_, command)| {
        let function = scope.snake(&command.name);
        let input = scope.input_type(command);
        quote! {
            #[doc(hidden)]
            #[allow(unused_lifetimes, clippy::needless_pass_by_value, clippy::extra_unused_lifetimes)]
            pub fn #function(_: #root #input) -> #private::Illegal
            where
                for<'illegal> #root #input: #private::NeedsNoStore,
            {
                #private::illegal()
            }
        }
    });
    functions.collect()
}

/// `pub trait AcceptsRecordCheck` for each command, implemented by the states in which the command is legal. Generic
/// code uses it as a bound.
pub(crate) fn expand_accepts_traits(id: EntityId, scope: &Scope<'_>) -> TokenStream {
    let entity = scope.system.entity(id);
    let expand_trait = |(id, command): (CommandId, &Command)| {
        let ident = scope.accepts_trait(command);
        let name = command.written.as_str();
        let noun = scope.command_noun();
        let docs = docs("", &format!("A state in which `{name}` is a legal {noun}."));
        let message = format!("`{name}` is not a legal {noun} in state `{{Self}}`");
        let note = describe_legal_states(id, command, scope);
        let states = callable_states(id, scope).into_iter().map(|state| scope.ident(&entity.state(state).name));
        // The compiler lists the states that implement the trait, each at its declaration.
        let impls = states.map(|state| quote_spanned!(state.span()=> impl #ident for #state {}));
        quote! {
            #docs
            #[diagnostic::on_unimplemented(message = #message, note = #note)]
            pub trait #ident: State {}

            #(#impls)*
        }
    };
    scope.system.commands_on(id).filter(|(_, command)| !scope.is_constructor(command)).map(expand_trait).collect()
}
