//! The store's method for a command that reads or changes rows which it does not name.
//!
//! The method reads everything before it writes anything, and no write can fail. So a step changes all of its rows or
//! none.

use super::state_match::{execute_method, expand_state_match};
use crate::expand::commands::command_in_state::{CommandInState, error_struct};
use crate::expand::commands::outcome_values::OutcomeExpander;
use crate::expand::commands::replies::expand_accepted;
use crate::expand::expressions::condition::{expand_row_test, expand_rows};
use crate::expand::expressions::place::{Roots, expand_path};
use crate::expand::scope::{Now, Scope};
use proc_macro2::{Ident, TokenStream};
use quote::{format_ident, quote};
use selvedge_spec::ir::{
    Assignment, Command, CommandId, Effect, Emission, Entity, Expr, FieldId, Outcome, Path, RelatedChange, StateId,
    Target,
};
use selvedge_spec::storage::{StoredTotal, stored_totals};

/// `fn execute_switch(&mut self, input: Switch) -> Reply`.
pub(super) fn expand_execute_method(id: CommandId, command: &Command, scope: &Scope<'_>) -> TokenStream {
    let totals = stored_totals(scope.system, command);
    let entity = scope.system.entity(command.entity);
    let in_state = |state| CommandInState::new(scope, id, state);
    let states: Vec<_> = entity.state_ids().map(|state| in_state(Some(state))).collect();
    let rows = scope.rows_field(entity);
    let key = scope.ident(&command.inputs[command.key_input].name);
    let method = execute_method(command);
    let input = scope.input_type(command);
    let absent = expand_outcomes(&in_state(None), &totals, scope);
    let state_match = expand_state_match(&states, scope, |command, _| {
        let outcomes = expand_outcomes(command, &totals, scope);
        quote!({ #outcomes })
    });

    let Now { mut parameter, mut allow_unused, .. } = scope.now(command.reads_clock());
    if !totals.is_empty() {
        parameter.extend(quote!(, totals: &[::core::option::Option<::core::primitive::i64>]));
        // The guard of the last outcome is not tested.
        allow_unused = quote!(#[allow(unused_variables)]);
    }
    quote! {
        #allow_unused
        #[inline]
        #[allow(clippy::needless_pass_by_value)]
        fn #method(&mut self, input: #input #parameter) -> Reply {
            let ::core::option::Option::Some(row) = self.#rows.get(&input.#key) else { return { #absent }; };
            #state_match
        }
    }
}

fn expand_outcomes(command: &CommandInState<'_>, totals: &[StoredTotal], scope: &Scope<'_>) -> TokenStream {
    let roots = command.roots(quote!(row)).with_totals(totals);
    command.expand_outcomes(&roots, scope, |outcome| expand_outcome(outcome, command, &roots, scope))
}

/// The block of one outcome: `let` statements that read, statements that write, and the reply.
fn expand_outcome<'a>(
    outcome: &Outcome,
    command: &CommandInState<'a>,
    roots: &Roots<'a>,
    scope: &Scope<'a>,
) -> TokenStream {
    let flat = scope.outcome_variant(command.command, outcome);
    let (_, payload) = OutcomeExpander::in_store(command.command, roots.clone(), scope).expand_payload(outcome);
    if outcome.is_rejection() {
        let error = error_struct(outcome, scope);
        return quote!(Reply::rejected(Outcome::#flat, Error::#error(#payload)));
    }

    let read_event = outcome.emits.first().into_iter().map(|_| quote!(let event = #payload;));
    let own = RowChange::of_named_row(outcome, command, scope);
    let others = outcome.also.iter().enumerate().map(|(index, also)| RowChange::of_other_rows(index, also, scope));
    let changes: Vec<_> = own.into_iter().chain(others).collect();
    let reads = changes.iter().map(|change| change.expand_reads(command.command, roots, scope));
    let writes = changes.iter().map(|change| change.expand_writes(scope));

    let reply = expand_accepted(command.command, outcome, scope);
    let (start, end) = if changes.iter().all(|change| change.emits.is_empty()) {
        (None, reply)
    } else {
        (Some(quote!(let mut reply = #reply;)), quote!(reply))
    };

    // All reads come before the first write, so that they see the rows as they were before the command.
    quote! {
        #(#read_event)*
        #(#reads)*
        #start
        #(#writes)*
        #end
    }
}

/// A change of one row, or the same change of several rows of an entity.
struct RowChange<'a> {
    entity: &'a Entity,
    rows: ChangedRows<'a>,
    effect: &'a Effect,
    sets: &'a [Assignment],
    clears: &'a [FieldId],
    /// The events of an `also`.
    emits: &'a [Emission],
    /// The prefix of its variables, which keeps the changes of one outcome apart.
    prefix: String,
}

/// The rows that a change applies to.
enum ChangedRows<'a> {
    /// The row that the command names with this input.
    Named(Ident),
    /// The row whose key is at this path.
    ByKey(&'a Path),
    /// Every row that satisfies the condition.
    Matching(&'a Expr),
}

impl<'a> RowChange<'a> {
    /// The change of the row that the command names, unless the outcome keeps it.
    fn of_named_row(outcome: &'a Outcome, command: &CommandInState<'a>, scope: &Scope<'a>) -> Option<Self> {
        let key = scope.ident(&command.command.inputs[command.command.key_input].name);
        (!matches!(outcome.effect, Effect::Keep)).then(|| Self {
            entity: command.entity,
            rows: ChangedRows::Named(key),
            effect: &outcome.effect,
            sets: &outcome.sets,
            clears: &outcome.clears,
            emits: &[],
            prefix: "new".to_owned(),
        })
    }

    /// A declared change of other rows.
    fn of_other_rows(index: usize, also: &'a RelatedChange, scope: &Scope<'a>) -> Self {
        let rows = match &also.target {
            Target::One(lookup) => ChangedRows::ByKey(&lookup.key),
            Target::Each { condition, .. } => ChangedRows::Matching(condition),
        };
        Self {
            entity: scope.system.entity(also.entity()),
            rows,
            effect: &also.effect,
            sets: &also.sets,
            clears: &also.clears,
            emits: &also.emits,
            prefix: format!("also{index}"),
        }
    }

    fn variable(&self, name: &str) -> Ident {
        format_ident!("{}_{name}", self.prefix)
    }

    /// The variable for the key. The prefix comes last, because a field can be called `key`.
    fn key_variable(&self) -> Ident {
        format_ident!("key_{}", self.prefix)
    }

    /// The variables that contain the new values of fields.
    fn value_variables(&self) -> Vec<Ident> {
        self.sets.iter().map(|set| self.variable(&self.entity.field(set.field).name.text)).collect()
    }

    fn event_variables(&self) -> Vec<Ident> {
        (0..self.emits.len()).map(|index| format_ident!("event{index}_{}", self.prefix)).collect()
    }

    /// The `let` statements that read keys, new values and events.
    fn expand_reads(&self, command: &'a Command, roots: &Roots<'a>, scope: &Scope<'a>) -> TokenStream {
        let private = scope.private();
        let key = self.key_variable();
        let variables = [self.value_variables(), self.event_variables()].concat();
        let expand_values = |roots: &Roots<'a>| -> Vec<TokenStream> {
            let mut expander = OutcomeExpander::in_store(command, roots.clone(), scope);
            let mut values: Vec<_> =
                self.sets.iter().map(|set| expander.expand_value(&set.value, self.entity.field(set.field))).collect();
            values.extend(self.emits.iter().map(|emission| expander.expand_event(emission)));
            values
        };
        match &self.rows {
            ChangedRows::Matching(condition) => {
                let (inner, row) = roots.bind(self.entity);
                let key_field = scope.ident(&self.entity.key.name);
                let values = expand_values(&inner);
                let rows = expand_rows(self.entity, scope);
                let test = expand_row_test(self.entity, condition, roots, scope);
                let read = quote!(|#row| (::core::clone::Clone::clone(&#row.#key_field), #(#values,)*));
                // Events are in the order of their rows' keys.
                let collect = if self.emits.is_empty() { quote!(collect) } else { quote!(collect_sorted) };
                quote!(let #key = #private::#collect(#rows, #test, #read);)
            }
            ChangedRows::ByKey(path) => {
                let value = expand_path(path, roots, scope).owned(false, false, scope);
                let values = expand_values(roots);
                quote!(let #key = #value; #(let #variables = #values;)*)
            }
            ChangedRows::Named(input) => {
                let values = expand_values(roots);
                let read_key =
                    self.effect.creates().then(|| quote!(let #key = ::core::clone::Clone::clone(&input.#input);));
                quote!(#read_key #(let #variables = #values;)*)
            }
        }
    }

    /// The statements that change the rows.
    fn expand_writes(&self, scope: &Scope<'_>) -> TokenStream {
        let key = self.key_variable();
        let variables = [self.value_variables(), self.event_variables()].concat();
        match &self.rows {
            ChangedRows::Named(input) => self.expand_write(&quote!(input.#input), scope),
            ChangedRows::ByKey(_) => self.expand_write(&quote!(#key), scope),
            ChangedRows::Matching(_) => {
                let write = self.expand_write(&quote!(key), scope);
                quote!(for (key, #(#variables,)*) in #key { #write })
            }
        }
    }

    /// The statements that add the events of the row with this key to the reply, and change the row.
    fn expand_write(&self, key: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let (entity, events, effect) =
            (scope.ident(&self.entity.name), self.event_variables(), self.expand_effect(key, scope));
        let row = quote!(::core::option::Option::Some(RowKey::#entity(::core::clone::Clone::clone(&#key))));
        quote!(#(reply = reply.with_event(#row, #events);)* #effect)
    }

    fn expand_effect(&self, key: &TokenStream, scope: &Scope<'_>) -> TokenStream {
        let private = scope.private();
        let rows = scope.rows_field(self.entity);
        let variables = self.value_variables();
        let state_enum = scope.state_enum(self.entity);

        match self.effect {
            Effect::Create(initial) => {
                let row = self.expand_new_row(*initial, scope);
                quote!(self.#rows.insert(#private::Box::new(#row));)
            }
            Effect::Move(_) | Effect::Update => {
                let state = if let Effect::Move(id) = self.effect {
                    let target = scope.ident(&self.entity.state(self.entity.move_(*id).to).name);
                    quote!(changed.state = #state_enum::#target;)
                } else {
                    TokenStream::new()
                };
                let fields = self.sets.iter().map(|set| scope.ident(&self.entity.field(set.field).name));
                let cleared = self.clears.iter().map(|id| scope.ident(&self.entity.field(*id).name));
                quote! {{
                    let changed = #private::present(self.#rows.get_mut(&#key));
                    #(changed.#fields = #variables;)*
                    #(changed.#cleared = ::core::option::Option::None;)*
                    #state
                }}
            }
            Effect::Delete => quote!(self.#rows.remove(&#key);),
            Effect::Keep | Effect::Reject { .. } => unreachable!("neither changes a row"),
        }
    }

    /// The struct literal of a new row.
    fn expand_new_row(&self, state: StateId, scope: &Scope<'_>) -> TokenStream {
        let row = scope.row_type(self.entity);
        let state_enum = scope.state_enum(self.entity);
        let initial = scope.ident(&self.entity.state(state).name);
        let key_field = scope.ident(&self.entity.key.name);
        let key = self.key_variable();
        let fields = self.entity.fields.iter().enumerate().map(|(index, field)| {
            let ident = scope.ident(&field.name);
            let is_set = self.sets.iter().any(|set| set.field == FieldId(index));
            let variable = self.variable(&field.name.text);
            if is_set { quote!(#ident: #variable,) } else { quote!(#ident: ::core::option::Option::None,) }
        });
        quote!(#row { #key_field: #key, #(#fields)* state: #state_enum::#initial })
    }
}
