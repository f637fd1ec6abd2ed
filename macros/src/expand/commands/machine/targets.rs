//! The type of a machine after a transition.
//!
//! If guards choose among several targets, a sealed machine returns an enum of just those, such as `ClosedOrListen`.
//! Other machines return the enum over all states.

use crate::expand::commands::command_in_state::CommandInState;
use crate::expand::scope::{Scope, docs, docs_or, expand_eq};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::ir::{CommandId, Entity, Outcome, StateId};
use std::collections::BTreeSet;

pub(super) struct NextState<'a> {
    entity: &'a Entity,
    /// The state that stands for "the same" among the targets, if an enum needs its name.
    source: Option<StateId>,
    /// Distinct and sorted. `None` is the state before the transition.
    targets: Vec<Option<StateId>>,
}

fn target(entity: &Entity, outcome: &Outcome) -> Option<StateId> {
    outcome.taken_move().map(|id| entity.move_(id).to)
}

/// True if a sealed machine may stay or move. Each state then needs a method of its own.
pub(crate) fn target_depends_on_source(command: &CommandInState<'_>, scope: &Scope<'_>) -> bool {
    let may = |moves: bool| command.successes(scope).iter().any(|outcome| outcome.taken_move().is_some() == moves);
    scope.is_sealed() && may(true) && may(false)
}

impl<'a> NextState<'a> {
    pub(super) fn new(command: &CommandInState<'a>, scope: &Scope<'_>) -> Self {
        let entity = command.entity;
        let source = if target_depends_on_source(command, scope) { command.state } else { None };
        let targets: BTreeSet<_> = command.successes(scope).iter().map(|it| target(entity, it).or(source)).collect();
        Self { entity, source, targets: Vec::from_iter(targets) }
    }

    pub(super) fn expand_type(&self, scope: &Scope<'_>) -> TokenStream {
        let ident = match self.targets[..] {
            [None] => return quote!(Self),
            [Some(state)] => {
                let typed_row = scope.ident(&self.entity.name);
                let state = scope.state_type(self.entity, state);
                return quote!(#typed_row<#state, R>);
            }
            _ if scope.is_sealed() => self.enum_name(scope),
            _ => scope.any_type(self.entity),
        };
        quote!(#ident<R>)
    }

    /// Converts the variable `next` to that type.
    pub(super) fn expand_value(&self, outcome: &Outcome, scope: &Scope<'_>) -> TokenStream {
        let typed_row = scope.ident(&self.entity.name);
        match target(self.entity, outcome).or(self.source) {
            _ if self.targets.len() == 1 => quote!(#typed_row::of(next.row.0)),
            Some(state) if scope.is_sealed() => {
                let ident = self.enum_name(scope);
                let variant = scope.ident(&self.entity.state(state).name);
                quote!(#ident::#variant(#typed_row::of(next.row.0)))
            }
            _ => {
                let any = scope.any_type(self.entity);
                quote!(#any::of(next.row.0))
            }
        }
    }

    fn enum_name(&self, scope: &Scope<'_>) -> Ident {
        let names: Vec<_> = self.targets.iter().flatten().map(|id| self.entity.state(*id).name.as_str()).collect();
        scope.free_name(&names.join("Or"), &self.entity.name)
    }

    /// `pub enum ClosedOrListen<R>`.
    fn expand_enum(&self, scope: &Scope<'_>) -> TokenStream {
        let entity = self.entity;
        let ident = self.enum_name(scope);
        let typed_row = scope.ident(&entity.name);
        let any = scope.any_type(entity);
        let holder = scope.default_holder(entity);
        let derives = scope.typed_row_derives(entity);
        let eq = expand_eq(&quote!(<R: ::core::cmp::Eq>), &quote!(#ident<R>));

        let enum_docs = docs("", &format!("A `{}` after a transition with several targets.", entity.name));
        let states = self.targets.iter().flatten().map(|id| entity.state(*id));
        let variant_docs = states.clone().map(|state| docs_or(&state.docs, &format!("The target `{}`.", state.name)));
        let variants: Vec<_> = states.map(|state| scope.ident(&state.name)).collect();
        let state_types = self.targets.iter().flatten().map(|id| scope.state_type(entity, *id));
        quote! {
            #enum_docs
            #[derive(#derives, ::core::hash::Hash)]
            #[must_use]
            pub enum #ident<R = #holder> { #(#variant_docs #variants(#typed_row<#state_types, R>),)* }

            #eq

            impl<R> #ident<R> {
                /// Converts to the enum over all states.
                pub fn into_any(self) -> #any<R> {
                    match self { #(Self::#variants(machine) => #any::#variants(machine),)* }
                }
            }
        }
    }
}

/// Lists the enums of targets that a sealed machine needs, each with its name.
pub(crate) fn expand_target_enums(scope: &Scope<'_>) -> Vec<(Ident, TokenStream)> {
    let mut enums = Vec::new();
    if !scope.is_sealed() {
        return enums;
    }
    for id in (0..scope.system.commands.len()).map(CommandId) {
        for state in scope.system.legal_states(id) {
            let next = NextState::new(&CommandInState::new(scope, id, Some(state)), scope);
            let name = next.enum_name(scope);
            if next.targets.len() > 1 && enums.iter().all(|(known, _)| *known != name) {
                enums.push((name, next.expand_enum(scope)));
            }
        }
    }
    enums
}
