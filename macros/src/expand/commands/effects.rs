//! The effects of outcomes: a private method of the command's input for each outcome that changes the row or has data
//! to report.
//!
//! A method reads everything before it writes anything, so that events and new values see the row before the change.

use super::outcome_values::{OutcomeExpander, payload};
use crate::expand::expressions::addressed_row::AddressedRow;
use crate::expand::scope::Scope;
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{Assignment, Command, Effect, Entity, Expr, Outcome, Root, StateId, Type, ValueExpr};

/// Expands the methods of a command's input.
pub(crate) fn expand_effects(command: &Command, scope: &Scope<'_>) -> TokenStream {
    let ident = scope.input_type(command);
    let expand_outcome = |outcome| EffectMethod::new(command, outcome, scope).expand();
    let methods: Vec<_> = command
        .outcomes
        .iter()
        .filter_map(expand_outcome)
        .chain(super::machine::rust_calls::expand_method(command, scope))
        .collect();
    if methods.is_empty() {
        return TokenStream::new();
    }
    quote! {
        #[allow(clippy::unused_self, clippy::needless_pass_by_value)]
        impl #ident { #(#methods)* }
    }
}

/// The method of an outcome.
pub(super) fn effect_method(outcome: &Outcome, scope: &Scope<'_>) -> Ident {
    scope.derived(&format!("answer_{}", outcome.name), &outcome.name)
}

/// `const` for the constructor of a sealed machine that only copies its inputs and constants.
pub(super) fn const_keyword(command: &Command, scope: &Scope<'_>) -> Option<TokenStream> {
    let entity = scope.system.entity(command.entity);
    let is_copied = |set: &Assignment| match &set.value {
        ValueExpr::Absent => true,
        ValueExpr::Path(_) => scope.is_copy(&entity.field(set.field).ty),
        ValueExpr::Literal(_) => {
            let ty = &entity.field(set.field).ty;
            scope.is_copy(ty) && *scope.system.underlying_type(ty) != Type::Timestamp
        }
        ValueExpr::Number(_)
        | ValueExpr::Retained(_)
        | ValueExpr::Record(..)
        | ValueExpr::List(..)
        | ValueExpr::If(_) => false,
    };
    let is_constant = scope.is_sealed()
        && !super::machine::rust_calls::has_calls(command, scope)
        && scope.is_copy(&entity.key.ty)
        && command.outcomes[0].sets.iter().all(is_copied);
    if is_constant { Some(quote!(const)) } else { None }
}

/// The first argument of an outcome's method, if its values read the clock.
pub(super) fn now_argument(outcome: &Outcome) -> Option<TokenStream> {
    outcome.values_read_clock().then(|| quote!(now,))
}

/// True if the event or error of the outcome has data of the row.
pub(super) fn payload_reads_row(outcome: &Outcome) -> bool {
    payload(outcome).any(reads_row)
}

fn reads_row(source: &ValueExpr) -> bool {
    match source {
        ValueExpr::Path(path) => path.root == Root::Row,
        ValueExpr::Retained(_) | ValueExpr::Record(..) | ValueExpr::List(..) | ValueExpr::If(_) => {
            source.parts().into_iter().any(reads_row)
        }
        ValueExpr::Number(number) => {
            let mut reads = number.contains(|part| matches!(part, Expr::In(Root::Row, _) | Expr::Exists(Root::Row, _)));
            number.visit_paths(&mut |path| reads |= path.root == Root::Row);
            reads
        }
        ValueExpr::Literal(_) | ValueExpr::Absent => false,
    }
}

/// The method of one outcome.
struct EffectMethod<'a, 's> {
    command: &'a Command,
    outcome: &'a Outcome,
    entity: &'a Entity,
    values: OutcomeExpander<'a, 's>,
    scope: &'s Scope<'a>,
}

impl<'a, 's> EffectMethod<'a, 's> {
    fn new(command: &'a Command, outcome: &'a Outcome, scope: &'s Scope<'a>) -> Self {
        let entity = scope.system.entity(command.entity);
        Self { command, outcome, entity, values: OutcomeExpander::in_effect(command, outcome, scope), scope }
    }

    /// The method of an outcome, such as `fn answer_running(self, row: &mut LoomAgentRow) -> LoomAgentRunning`. An
    /// outcome without an effect and without data needs none.
    fn expand(mut self) -> Option<TokenStream> {
        let row = self.scope.row_type(self.entity);
        let method = effect_method(self.outcome, self.scope);
        let emits = !self.outcome.emits.is_empty();
        let now = self.scope.now(self.outcome.values_read_clock()).parameter;
        let (event_type, event) = self.values.expand_payload(self.outcome);

        Some(match &self.outcome.effect {
            Effect::Keep | Effect::Delete if !emits => return None,
            Effect::Reject { .. } | Effect::Keep | Effect::Delete => {
                let row = self.row_parameter();
                quote!(#[inline] fn #method(self #now, #row) -> #event_type { #event })
            }
            Effect::Move(_) | Effect::Update => {
                let changes = self.expand_changes();
                if emits {
                    quote! {
                        #[inline]
                        fn #method(self #now, row: &mut #row) -> #event_type { let event = #event; #changes event }
                    }
                } else {
                    quote!(#[inline] fn #method(self #now, row: &mut #row) { #changes })
                }
            }
            Effect::Create(initial) => {
                let new_row = self.expand_new_row(*initial);
                if emits {
                    quote! {
                        fn #method(self #now) -> (#row, #event_type) { let event = #event; let row = #new_row; (row, event) }
                    }
                } else {
                    let constant = const_keyword(self.command, self.scope);
                    quote!(#constant fn #method(self #now) -> #row { let row = #new_row; row })
                }
            }
        })
    }

    /// The parameter for the row in the method of an outcome that changes no field.
    fn row_parameter(&self) -> TokenStream {
        let row = self.scope.row_type(self.entity);
        if !payload_reads_row(self.outcome) {
            TokenStream::new()
        } else if AddressedRow::of_outcome(self.command, self.outcome) == AddressedRow::Optional {
            quote!(row: ::core::option::Option<&#row>)
        } else {
            quote!(row: &#row)
        }
    }

    /// The statements that change the row.
    fn expand_changes(&mut self) -> TokenStream {
        let reads_row = self.outcome.sets.iter().any(|set| reads_row(&set.value));
        let mut reads = Vec::new();
        let mut writes = Vec::new();
        // An edit comes last, so that a length which is stored next to it does not force a copy.
        let (edits, others): (Vec<_>, Vec<_>) =
            self.outcome.sets.iter().partition(|it| matches!(it.value, ValueExpr::List(..)));
        for set in others.into_iter().chain(edits) {
            let field = self.entity.field(set.field);
            let ident = self.scope.ident(&field.name);
            let value = self.values.expand_value(&set.value, field);
            if reads_row {
                let new = format_ident!("new_{}", field.name.text);
                reads.push(quote!(let #new = #value;));
                writes.push(quote!(row.#ident = #new;));
            } else {
                writes.push(quote!(row.#ident = #value;));
            }
        }
        let cleared = self.outcome.clears.iter().map(|id| self.scope.ident(&self.entity.field(*id).name));
        let state = self.outcome.taken_move().map(|id| {
            let state_enum = self.scope.state_enum(self.entity);
            let target = self.scope.ident(&self.entity.state(self.entity.move_(id).to).name);
            quote!(row.state = #state_enum::#target;)
        });
        quote! {
            #(#reads)*
            #(#writes)*
            #(row.#cleared = ::core::option::Option::None;)*
            #state
        }
    }

    /// The struct literal of a new row.
    fn expand_new_row(&mut self, state: StateId) -> TokenStream {
        let row = self.scope.row_type(self.entity);
        let state_enum = self.scope.state_enum(self.entity);
        let initial = self.scope.ident(&self.entity.state(state).name);
        let key = self.scope.ident(&self.entity.key.name);
        let key_value = self.values.expand_key();
        // The literal evaluates its fields in declared order, so the uses of inputs are counted in that order.
        let mut sources = vec![&ValueExpr::Absent; self.entity.fields.len()];
        for set in &self.outcome.sets {
            sources[set.field.0] = &set.value;
        }
        let fields = self.entity.fields.iter().enumerate().map(|(index, field)| {
            let ident = self.scope.ident(&field.name);
            let value = self.values.expand_value(sources[index], field);
            quote!(#ident: #value,)
        });
        quote!(#row { #key: #key_value, #(#fields)* state: #state_enum::#initial })
    }
}
