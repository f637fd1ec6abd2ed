//! `next_deadline` and `handle_timeout`.

use super::in_place::{block, state_match};
use super::signature::{Output, Signature};
use crate::expressions::{Reading, Truth, condition, instant};
use crate::items::states::any_type;
use crate::scope::Scope;
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Command, StateId};

pub(super) fn methods(scope: &Scope<'_>) -> Option<TokenStream> {
    let timers: Vec<_> = scope.transitions().map(|(_, command)| command).filter(|it| it.due.is_some()).collect();
    let signature = Signature::new(timers.first()?, scope);
    let timestamp = &scope.names.timestamp;
    let [next_timer, next_deadline, handle_timeout] =
        ["next_timer", "next_deadline", "handle_timeout"].map(|name| scope.names.method(name));
    let visibility = scope.visibility(timers.iter().all(|timer| timer.is_public));

    let bodies = scope.entity.state_ids().filter_map(|state| Some((state, earliest(&timers, state, scope)?)));
    let earliest = state_match(bodies, &quote!(&), &quote!(None), scope);
    let nothing = Output::of_machine(scope).value(&[]);
    let output = Output::of_machine(scope).ty(false, scope);
    let generics = signature.generics(&any_type(&quote!(), scope), &output, scope);
    let must_use = (Output::of_machine(scope) == Output::Optional).then_some(quote!(#[must_use]));
    let numbers = (0..timers.len()).map(Literal::usize_unsuffixed);
    let transitions = timers.iter().map(|timer| scope.ident(&timer.written));
    let methods = quote! {
        /// Returns the earliest deadline, with the number of its timer.
        fn #next_timer(&self) -> Option<(#timestamp, usize)> { #earliest }
        /// Returns the instant at which the next transition is due.
        #visibility fn #next_deadline(&self) -> Option<#timestamp> { self.#next_timer().map(|(deadline, _)| deadline) }
        /// Takes the transition with that deadline, if it has come. Another can be due at once.
        #must_use
        #visibility fn #handle_timeout #generics(&mut self, now: impl Into<#timestamp>) -> #output {
            match self.#next_timer() {
                #(Some((_, #numbers)) => Self::#transitions(self, now).unwrap_or(#nothing),)*
                _ => #nothing,
            }
        }
    };
    Some(block(&methods, scope))
}

/// The body of `next_timer` in a state, unless no timer runs there.
fn earliest(timers: &[&Command], state: StateId, scope: &Scope<'_>) -> Option<TokenStream> {
    let deadline = |(number, timer): (usize, &&Command)| {
        let due = timer.due.as_ref()?;
        let reading = Reading::new(scope, timer, Some(state));
        let number = Literal::usize_unsuffixed(number);
        let deadline = || {
            let instant = instant(&due.instant, &reading);
            quote!(Some((#instant, #number)))
        };
        match condition(&due.condition, &reading) {
            Truth::Known(false) => None,
            Truth::Known(true) => Some(deadline()),
            runs => {
                let deadline = deadline();
                Some(quote!(if #runs { #deadline } else { None }))
            }
        }
    };
    match &timers.iter().enumerate().filter_map(deadline).collect::<Vec<_>>()[..] {
        [] => None,
        [only] => Some(only.clone()),
        several => Some(quote!([#(#several),*].iter().flatten().min().copied())),
    }
}
