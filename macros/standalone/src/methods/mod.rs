//! The methods that evaluate guards and values.

mod calls;
mod choice;
mod constructor;
mod effect;
mod illegal;
mod in_place;
pub(crate) mod signature;
mod timers;
pub(crate) mod typed;

use crate::scope::Scope;
use proc_macro2::TokenStream;

pub(crate) use choice::Choice;

/// Lists their `impl` blocks. Each is a single item, so that an attribute can select it.
pub(crate) fn all(scope: &Scope<'_>) -> Vec<TokenStream> {
    let mut items = constructor::all(scope);
    let mut typed = vec![TokenStream::new(); scope.entity.states.len()];
    let mut partly_illegal = Vec::new();
    for (_, command) in scope.transitions() {
        let choices: Vec<_> = scope.entity.state_ids().map(|state| Choice::new(scope, command, Some(state))).collect();
        items.push(in_place::method(&choices, scope));
        if !scope.is_typed() {
            continue;
        }
        let mut legal = Vec::new();
        for (state, choice) in scope.entity.state_ids().zip(&choices).filter(|(_, choice)| choice.is_legal()) {
            typed[state.0].extend(typed::method(state, choice));
            legal.push(state);
        }
        if legal.len() < choices.len() {
            partly_illegal.push((command, legal));
        }
    }
    items.extend(timers::methods(scope));
    let typed = scope.entity.state_ids().zip(typed).filter(|(_, methods)| !methods.is_empty());
    items.extend(typed.map(|(state, methods)| typed::block(state, &methods, scope)));
    items.extend(illegal::module(&partly_illegal, scope));
    items
}
