//! The parameters and the results of methods.

use crate::items::messages::event_type;
use crate::scope::{Scope, angled};
use proc_macro2::{Literal, TokenStream};
use quote::quote;
use selvedge_spec::ir::{Command, Field};

/// Lists the inputs that the caller gives, each with its index.
pub(crate) fn given_inputs<'a>(command: &'a Command, scope: &Scope<'_>) -> Vec<(usize, &'a Field)> {
    let takes_key = scope.machine.declares_key && command.outcomes[0].effect.creates();
    let is_result = |index: usize| {
        scope
            .machine
            .calls
            .iter()
            .any(|call| call.input == index && std::ptr::eq(scope.system.command(call.command), command))
    };
    let is_given =
        |index: usize| if index == command.key_input { takes_key } else { scope.is_probe || !is_result(index) };
    command.inputs.iter().enumerate().filter(|(index, _)| is_given(*index)).collect()
}

pub(super) struct Signature {
    /// `name: Type`, for the inputs and the clock.
    pub(super) parameters: Vec<TokenStream>,
    /// The same as arguments.
    pub(super) arguments: Vec<TokenStream>,
    /// True if an input has the lifetime `'a`.
    pub(super) borrows: bool,
    /// The first statement of the body, which reads the caller's instant.
    pub(super) conversion: TokenStream,
}

impl Signature {
    pub(super) fn new(command: &Command, scope: &Scope<'_>) -> Self {
        let mut signature =
            Self { parameters: Vec::new(), arguments: Vec::new(), borrows: false, conversion: quote!() };
        for (_, input) in given_inputs(command, scope) {
            let variable = scope.variable(input);
            let ty = scope.field_type(input);
            signature.parameters.push(quote!(#variable: #ty));
            signature.arguments.push(quote!(#variable));
            signature.borrows |= scope.system.slice(&input.ty).is_some();
        }
        if command.reads_clock() {
            let timestamp = &scope.names.timestamp;
            signature.parameters.push(quote!(now: impl Into<#timestamp>));
            signature.arguments.push(quote!(now));
            signature.conversion = quote!(let now: #timestamp = now.into(););
        }
        signature
    }

    /// The generic parameters of a method with a result: all that the type of its `receiver` does not have.
    pub(super) fn generics(&self, receiver: &TokenStream, result: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let parameters = &self.parameters;
        let known = scope.parameters_in(receiver);
        let own = scope.parameters_in(&quote!(#(#parameters)* #result)).into_iter().filter(|it| !known.contains(it));
        angled(&self.borrows.then_some(quote!('a)).into_iter().chain(own.map(|it| quote!(#it))).collect::<Vec<_>>())
    }
}

/// The type in which a method returns events.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Output {
    Nothing,
    One,
    Optional,
    /// An iterator over at most this many.
    Several(usize),
}

impl Output {
    /// The output that fits every transition of the machine.
    pub(crate) fn of_machine(scope: &Scope<'_>) -> Self {
        let outcomes = scope.transitions().flat_map(|(_, command)| &command.outcomes);
        match outcomes.filter(|outcome| scope.succeeds(outcome)).map(|outcome| outcome.emits.len()).max() {
            None | Some(0) => Self::Nothing,
            Some(1) => Self::Optional,
            Some(most) => Self::Several(most),
        }
    }

    pub(super) fn ty(self, borrows: bool, scope: &Scope<'_>) -> TokenStream {
        let event = event_type(borrows, scope);
        match self {
            Self::Nothing => quote!(()),
            Self::One => event,
            Self::Optional => quote!(Option<#event>),
            Self::Several(most) => {
                let most = Literal::usize_unsuffixed(most);
                quote!(core::iter::Flatten<core::array::IntoIter<Option<#event>, #most>>)
            }
        }
    }

    pub(super) fn value(self, events: &[TokenStream]) -> TokenStream {
        let slot = |index: usize| events.get(index).map_or(quote!(None), |event| quote!(Some(#event)));
        match self {
            Self::Nothing => quote!(()),
            Self::One => quote!(#(#events)*),
            Self::Optional => slot(0),
            Self::Several(most) => {
                let slots = (0..most).map(slot);
                quote!(IntoIterator::into_iter([#(#slots),*]).flatten())
            }
        }
    }
}
