//! The choice among the outcomes of a command in one state.

use super::calls::with_calls;
use crate::expressions::{Reading, Truth, condition};
use crate::scope::Scope;
use proc_macro2::TokenStream;
use quote::quote;
use selvedge_spec::ir::{Command, Outcome, StateId};

pub(crate) struct Choice<'a> {
    pub(crate) reading: Reading<'a>,
    /// The possible outcomes with their guards, in the order of the tests. The declaration proves that one of them answers,
    /// so the last needs no test.
    branches: Vec<(&'a Outcome, Truth)>,
}

impl<'a> Choice<'a> {
    pub(crate) fn new(scope: &'a Scope<'a>, command: &'a Command, state: Option<StateId>) -> Self {
        let reading = Reading::new(scope, command, state);
        let mut branches = Vec::new();
        for outcome in command.answers.at(state).iter().map(|id| command.outcome(*id)) {
            match outcome.guard.as_ref().map_or(Truth::Known(true), |guard| condition(guard, &reading)) {
                Truth::Known(false) => {}
                test @ Truth::Tested(_) => branches.push((outcome, test)),
                always => {
                    branches.push((outcome, always));
                    break;
                }
            }
        }
        Self { reading, branches }
    }

    pub(crate) fn outcomes(&self) -> impl Iterator<Item = &'a Outcome> + Clone {
        self.branches.iter().map(|(outcome, _)| *outcome)
    }

    /// Returns true if some transition does more than to reject. Only then does the typed machine have the method.
    pub(crate) fn is_legal(&self) -> bool {
        self.outcomes().any(|outcome| !outcome.is_rejection() && !outcome.role.is_implicit())
    }

    /// Returns true if no transition applies, as in a state that no machine can reach.
    pub(super) fn only_refuses(&self) -> bool {
        self.outcomes().all(|outcome| outcome.role.is_implicit())
    }

    pub(crate) fn can_fail(&self) -> bool {
        self.outcomes().any(|outcome| !self.reading.scope.succeeds(outcome))
    }

    /// `if guard { .. } else if guard { .. } else { .. }`, after the calls of Rust functions.
    pub(super) fn statements(&self, branch: impl Fn(&'a Outcome) -> TokenStream) -> TokenStream {
        let ((last, _), tested) = self.branches.split_last().expect("some outcome answers");
        let tests = tested.iter().map(|(outcome, guard)| {
            let body = branch(outcome);
            quote!(if #guard { #body } else)
        });
        let last = branch(last);
        with_calls(if tested.is_empty() { last } else { quote!(#(#tests)* { #last }) }, &self.reading)
    }
}
