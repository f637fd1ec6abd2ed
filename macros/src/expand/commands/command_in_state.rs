//! A command in one state of its row: the outcomes that are possible there.

use super::effects::{effect_method, now_argument, payload_reads_row};
use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::expressions::condition::expand_condition;
use crate::expand::expressions::place::Roots;
use crate::expand::expressions::simplify_guard::{is_true, simplify};
use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{
    Command, CommandId, Effect, Entity, Expr, Outcome, Payload, Presence, Root, Slot, StateId, Step,
};

/// A command whose row is in one state, or absent.
pub(crate) struct CommandInState<'a> {
    pub(crate) command: &'a Command,
    pub(crate) entity: &'a Entity,
    /// The state of the row; `None` if there is no row.
    pub(crate) state: Option<StateId>,
    /// The possible outcomes in the order in which their guards are tested. Each guard is simplified by the known
    /// state. The last outcome needs no test, because the declaration's checker has proved the outcomes complete.
    pub(crate) outcomes: Vec<(&'a Outcome, Expr)>,
}

impl<'a> CommandInState<'a> {
    pub(crate) fn new(scope: &Scope<'a>, id: CommandId, state: Option<StateId>) -> Self {
        let system = scope.system;
        let command = system.command(id);
        let mut outcomes = Vec::new();
        for outcome in command.answers.at(state).iter().map(|id| command.outcome(*id)) {
            let guard = outcome.guard.as_ref().map_or(Expr::ALWAYS, |guard| guard_in(state, guard, scope));
            let always_holds = is_true(&guard);
            outcomes.push((outcome, guard));
            if always_holds {
                break;
            }
        }
        Self { command, entity: system.entity(command.entity), state, outcomes }
    }

    /// The roots in code that runs only in this state, and has the variable `input`.
    pub(crate) fn roots(&self, row: TokenStream) -> Roots<'a> {
        Roots::new(self.entity, self.state.into(), row, Some((self.command, quote!(input))))
    }

    pub(crate) fn accepting(&self) -> Vec<&'a Outcome> {
        self.outcomes.iter().map(|(outcome, _)| *outcome).filter(|outcome| !outcome.is_rejection()).collect()
    }

    pub(crate) fn rejecting(&self) -> Vec<&'a Outcome> {
        self.outcomes.iter().map(|(outcome, _)| *outcome).filter(|outcome| outcome.is_rejection()).collect()
    }

    /// True if some outcome accepts. Only then does the typed row have a method for the command.
    pub(crate) fn is_legal(&self) -> bool {
        !self.accepting().is_empty()
    }

    /// True for the outcome `not_due` of a timer. A machine refuses such a call.
    pub(crate) fn is_early(&self, outcome: &Outcome) -> bool {
        self.command.due.is_some() && std::ptr::eq(outcome, &raw const self.command.outcomes[0])
    }

    /// The accepting outcomes that are transitions of a machine.
    pub(crate) fn transitions(&self) -> Vec<&'a Outcome> {
        self.accepting().into_iter().filter(|outcome| !self.is_early(outcome)).collect()
    }

    /// The transitions that report no error.
    pub(crate) fn successes(&self, scope: &Scope<'_>) -> Vec<&'a Outcome> {
        self.transitions().into_iter().filter(|outcome| scope.failure(outcome).is_none()).collect()
    }

    /// True if both have the same outcomes under the same guards.
    pub(super) fn does_the_same_as(&self, other: &Self) -> bool {
        let mut pairs = self.outcomes.iter().zip(&other.outcomes);
        self.outcomes.len() == other.outcomes.len()
            && pairs.all(|(own, its)| std::ptr::eq(own.0, its.0) && own.1 == its.1)
    }

    pub(crate) fn may_delete(&self) -> bool {
        self.accepting().iter().any(|outcome| matches!(outcome.effect, Effect::Delete))
    }

    /// The module of the state, or `absent`.
    pub(super) fn module(&self, scope: &Scope<'_>) -> Ident {
        self.state.map_or_else(|| format_ident!("absent"), |state| scope.snake(&self.entity.state(state).name))
    }

    /// The path from the root to an item in the module of the state.
    fn item_path(&self, item: &Ident, scope: &Scope<'_>) -> TokenStream {
        let module = scope.entity_path(self.entity, &self.module(scope));
        quote!(#module::#item)
    }

    /// The enum of the accepting outcomes: `RecordCheckOutcome`.
    pub(super) fn outcome_enum(&self, scope: &Scope<'_>) -> Ident {
        scope.derived(&format!("{}Outcome", self.command.name), &self.command.name)
    }

    pub(crate) fn outcome_enum_path(&self, scope: &Scope<'_>) -> TokenStream {
        self.item_path(&self.outcome_enum(scope), scope)
    }

    /// The enum of the rejecting outcomes: `RecordCheckRejection`.
    pub(super) fn rejection_enum(&self, scope: &Scope<'_>) -> Ident {
        scope.derived(&format!("{}Rejection", self.command.name), &self.command.name)
    }

    pub(crate) fn rejection_enum_path(&self, scope: &Scope<'_>) -> TokenStream {
        self.item_path(&self.rejection_enum(scope), scope)
    }

    /// The path from the root to the function that executes the command where there is no row.
    pub(crate) fn function_path(&self, scope: &Scope<'_>) -> TokenStream {
        self.item_path(&scope.snake(&self.command.name), scope)
    }

    /// True if some accepting outcome returns the row to the caller.
    pub(crate) fn returns_row(&self) -> bool {
        self.state.is_some() && self.accepting().iter().any(|outcome| !matches!(outcome.effect, Effect::Delete))
    }

    /// True if some accepting outcome returns the row in its previous state.
    pub(super) fn keeps_state(&self) -> bool {
        let keeps = |outcome: &&Outcome| matches!(outcome.effect, Effect::Keep | Effect::Update);
        self.state.is_some() && self.accepting().iter().any(keeps)
    }

    /// The generic arguments of the outcome enum: the previous state if an outcome keeps it, and the type that holds
    /// the row.
    pub(super) fn outcome_enum_arguments(&self, state: &TokenStream) -> Option<TokenStream> {
        let kept = self.keeps_state().then(|| quote!(#state,));
        self.returns_row().then(|| quote!(<#kept R>))
    }

    /// The error type of the typed method: the struct of the only error, or the rejection enum.
    pub(super) fn error_type(&self, scope: &Scope<'_>) -> Option<TokenStream> {
        match self.rejecting().as_slice() {
            [] => None,
            [one] => Some(error_struct(one, scope)),
            _ => Some(self.rejection_enum_path(scope)),
        }
    }

    /// Calls the method that makes the event or error of an outcome which changes no field. `row` is a reference to the
    /// row, if there is one in this state.
    pub(crate) fn expand_answer(&self, outcome: &Outcome, row: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let method = effect_method(outcome, scope);
        let now = now_argument(outcome);
        if !payload_reads_row(outcome) {
            return quote!(input.#method(#now));
        }

        let row = match (self.state, AddressedRow::of_outcome(self.command, outcome)) {
            (None, _) => quote!(::core::option::Option::None),
            (Some(_), AddressedRow::Optional) => quote!(::core::option::Option::Some(#row)),
            (Some(_), _) => row.clone(),
        };
        quote!(input.#method(#now #row))
    }

    /// The error of a rejecting outcome as a value of [`error_type`](Self::error_type). `row` is passed on if the error
    /// has data of the row.
    pub(super) fn expand_error(&self, outcome: &Outcome, row: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let error = self.expand_answer(outcome, row, scope);
        if self.rejecting().len() == 1 {
            return error;
        }
        let rejection_enum = self.rejection_enum_path(scope);
        let variant = scope.pascal(&outcome.name);
        quote!(#rejection_enum::#variant(#error))
    }

    /// Expands the outcomes to `if guard { .. } else if guard { .. } else { .. }`.
    pub(crate) fn expand_outcomes(
        &self,
        roots: &Roots<'a>,
        scope: &Scope<'a>,
        expand_outcome: impl Fn(&'a Outcome) -> TokenStream,
    ) -> TokenStream {
        let (last, tested) = self.outcomes.split_last().expect("a command has an outcome in every state");
        let branches = tested.iter().map(|(outcome, guard)| {
            let guard = expand_condition(guard, roots, scope);
            let body = expand_outcome(outcome);
            quote!(if #guard { #body } else)
        });
        let last = expand_outcome(last.0);
        if tested.is_empty() { last } else { quote!(#(#branches)* { #last }) }
    }
}

/// Simplifies a guard by the state of the row, and by the fields that this state of a machine always has.
fn guard_in(state: Option<StateId>, guard: &Expr, scope: &Scope<'_>) -> Expr {
    match state {
        Some(known) if has_state_fields(scope) => simplify(&without_implied_tests(guard, known, scope), state.into()),
        _ => simplify(guard, state.into()),
    }
}

fn has_state_fields(scope: &Scope<'_>) -> bool {
    scope.system.machine().is_some_and(|machine| !machine.state_fields.is_empty())
}

/// Decides `is some` where the facts of a state do. Decoding checks these facts, so every row has them.
fn without_implied_tests(guard: &Expr, state: StateId, scope: &Scope<'_>) -> Expr {
    let entity = &scope.system.entities[0];
    if let Expr::Is(path, true) = guard
        && let (Root::Row, [Step::Slot(Slot::Field(id))]) = (&path.root, &path.steps[..])
        && scope.system.machine().is_some_and(|machine| machine.state_fields.contains(id))
        && entity.facts[state.0].as_ref().is_some_and(|facts| facts.fields[id.0].presence == Presence::Present)
    {
        return Expr::ALWAYS;
    }
    guard.map_children(|child, _| without_implied_tests(child, state, scope))
}

/// True if programs may call a command in a state.
pub(crate) fn is_callable(id: CommandId, state: StateId, scope: &Scope<'_>) -> bool {
    let has_added_outcomes = has_state_fields(scope) || (scope.is_machine() && scope.system.command(id).due.is_some());
    scope.system.is_legal(id, state)
        && !(has_added_outcomes && CommandInState::new(scope, id, Some(state)).transitions().is_empty())
}

/// Lists the states in which programs may call a command.
pub(crate) fn callable_states(id: CommandId, scope: &Scope<'_>) -> Vec<StateId> {
    let states = scope.system.entity(scope.system.command(id).entity).state_ids();
    states.filter(|state| is_callable(id, *state, scope)).collect()
}

/// The error that a rejecting outcome reports.
pub(crate) fn reported_error<'a>(outcome: &Outcome, scope: &Scope<'a>) -> &'a Payload {
    let Effect::Reject { error, .. } = &outcome.effect else { unreachable!("only rejections have an error") };
    &scope.system.errors[error.0]
}

/// The struct of that error.
pub(crate) fn error_struct(outcome: &Outcome, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.error_type(reported_error(outcome, scope));
    quote!(#ident)
}

/// The variant of the first event that an outcome emits.
pub(crate) fn event_variant(outcome: &Outcome, scope: &Scope<'_>) -> Option<Ident> {
    outcome.emits.first().map(|emission| scope.ident(&scope.system.events[emission.event.0].name))
}
