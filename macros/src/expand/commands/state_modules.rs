//! A module for each state, with the outcomes of the commands that are legal there.

use super::command_in_state::CommandInState;
use super::illegal_calls::expand_absent_calls;
use super::outcome_enums::{expand_outcome_enum, expand_rejection_enum};
use super::replies::expand_reply_conversion;
use super::typed_methods::{expand_function, legal_commands};
use crate::expand::scope::{Feature, Scope, docs};
use proc_macro2::{Ident, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Entity, EntityId, Outcome};

/// The legal commands of an entity in each state, and where there is no row.
pub(crate) struct StateModules<'a> {
    id: EntityId,
    entity: &'a Entity,
    legal: Vec<Vec<CommandInState<'a>>>,
}

impl<'a> StateModules<'a> {
    pub(crate) fn new(id: EntityId, scope: &Scope<'a>) -> Self {
        let entity = scope.system.entity(id);
        let states = entity.state_ids().map(Some).chain([None]);
        Self { id, entity, legal: states.map(|state| legal_commands(id, state, scope)).collect() }
    }

    /// `pub mod pending`, ..., and `pub mod absent` with the functions for commands that need no row.
    pub(crate) fn expand_modules(&self, scope: &Scope<'_>) -> TokenStream {
        let (absent, in_states) = self.legal.split_last().expect("absence comes after the states");
        let in_states = in_states.iter().map(|legal| self.expand_module(legal, &TokenStream::new(), scope));
        if !scope.has(Feature::Store) {
            return in_states.collect();
        }
        let hidden = expand_absent_calls(self.id, scope);
        let absent = if absent.is_empty() && !hidden.is_empty() {
            quote!(#[doc(hidden)] pub mod absent { #hidden })
        } else {
            self.expand_module(absent, &hidden, scope)
        };
        in_states.chain([absent]).collect()
    }

    /// `impl From<pending::RecordCheckOutcome> for Reply`, and so on.
    pub(crate) fn expand_reply_conversions(&self, scope: &Scope<'_>) -> TokenStream {
        let declaring = self.commands().filter(|command| is_first(command, &self.with_same_outcomes(command)));
        declaring.map(|command| expand_reply_conversion(command, scope)).collect()
    }

    fn commands(&self) -> impl Iterator<Item = &CommandInState<'a>> {
        self.legal.iter().flatten()
    }

    fn expand_module(&self, legal: &[CommandInState<'a>], hidden: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let Some(first) = legal.first() else { return TokenStream::new() };
        let module = first.module(scope);
        let description = match first.state {
            Some(state) => format!("The outcomes of commands in the state `{}`.", self.entity.state(state).name),
            None => format!("Commands and their outcomes if there is no `{}` with the key.", self.entity.name),
        };
        let docs = docs("", &description);
        let enums = legal.iter().map(|command| self.expand_enums(command, scope));
        let functions =
            legal.iter().filter(|command| command.state.is_none()).map(|command| expand_function(command, scope));
        let integers = scope.expand_integer_import();
        quote! {
            #docs
            pub mod #module { #integers #(#enums)* #(#functions)* #hidden }
        }
    }

    /// The enums of a command in a state. States with the same outcomes share an enum: the first declares it, the
    /// others re-export it.
    fn expand_enums(&self, command: &CommandInState<'a>, scope: &Scope<'_>) -> TokenStream {
        let declare_or_reexport =
            |sharing: &[&CommandInState<'a>],
             ident: Ident,
             declare: fn(&[&CommandInState<'_>], &Scope<'_>) -> TokenStream| {
                if is_first(command, sharing) {
                    declare(sharing, scope)
                } else {
                    let module = sharing[0].module(scope);
                    quote!(pub use super::#module::#ident;)
                }
            };
        let outcome_enum =
            declare_or_reexport(&self.with_same_outcomes(command), command.outcome_enum(scope), expand_outcome_enum);
        let rejection_enum = (command.rejecting().len() > 1).then(|| {
            let sharing = self.with_same_rejections(command);
            declare_or_reexport(&sharing, command.rejection_enum(scope), expand_rejection_enum)
        });
        quote!(#outcome_enum #rejection_enum)
    }

    /// The command in all states that share its outcome enum, itself included.
    fn with_same_outcomes(&self, command: &CommandInState<'a>) -> Vec<&CommandInState<'a>> {
        self.sharing(command, CommandInState::accepting)
    }

    /// The command in all states that share its rejection enum, itself included.
    fn with_same_rejections(&self, command: &CommandInState<'a>) -> Vec<&CommandInState<'a>> {
        self.sharing(command, CommandInState::rejecting)
    }

    fn sharing(
        &self,
        command: &CommandInState<'a>,
        outcomes: fn(&CommandInState<'a>) -> Vec<&'a Outcome>,
    ) -> Vec<&CommandInState<'a>> {
        let shares = |other: &CommandInState<'a>| {
            std::ptr::eq(other.command, command.command)
                && command.state.is_some()
                && other.state.is_some()
                && are_identical(&outcomes(command), &outcomes(other))
        };
        self.commands().filter(|other| std::ptr::eq(*other, command) || shares(other)).collect()
    }
}

fn is_first(command: &CommandInState<'_>, sharing: &[&CommandInState<'_>]) -> bool {
    std::ptr::eq(sharing[0], command)
}

fn are_identical(left: &[&Outcome], right: &[&Outcome]) -> bool {
    left.len() == right.len() && left.iter().zip(right).all(|(left, right)| std::ptr::eq(*left, *right))
}
