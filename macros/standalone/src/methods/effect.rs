//! The effect of one outcome on the variables `fields` and `state`. All its values are those from before the step.

use super::signature::Output;
use crate::expressions::{Reading, Values, struct_literal, visit_paths};
use crate::scope::Scope;
use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use selvedge_spec::ir::{self, FieldId, Outcome, Path, Payload, Root, Slot, StateId, Step, ValueExpr, entered_state};

pub(super) struct Effect {
    /// They compute the result, and change the fields that stay where they are.
    pub(super) statements: TokenStream,
    /// The struct of the next state, if one is built. It is evaluated after the statements.
    pub(super) next: Option<(StateId, TokenStream)>,
    /// True if values move out of `state`, which therefore has to be owned.
    pub(super) consumes_state: bool,
    /// The output, or the error. Only an error without any change can read the machine.
    pub(super) result: Result<TokenStream, TokenStream>,
}

/// A new value for a field.
struct Write {
    field: FieldId,
    value: ValueExpr,
}

const fn step_to(field: FieldId) -> Step {
    Step::Slot(Slot::Field(field))
}

fn reads(value: &ValueExpr, field: FieldId) -> bool {
    let mut is_read = false;
    visit_paths(value, &mut |path| is_read |= path.steps[0] == step_to(field));
    is_read
}

/// The error for a call to which no transition applies. `state` is the expression for the name of the state.
pub(super) fn refusal(reading: &Reading<'_>, state: &TokenStream) -> TokenStream {
    let refuse = &reading.scope.names.refuse;
    let transition = reading.command.written.as_str();
    quote!(#refuse(#transition, #state))
}

impl Effect {
    /// Expands an outcome that is written in the declaration, in the state of a reading.
    pub(super) fn new(outcome: &Outcome, output: Output, reading: &Reading<'_>) -> Self {
        let scope = reading.scope;
        let source = reading.state.expect("a constructor has no effect on a machine");
        let target = entered_state(scope.entity, &outcome.effect).unwrap_or(source);
        let mut writes = writes(outcome, target, scope);
        let is_read = |field, writes: &[Write]| {
            outcome.sources().any(|value| reads(value, field)) || writes.iter().any(|write| reads(&write.value, field))
        };
        let owned = scope.fields_of(source).into_iter().filter(|id| scope.system.is_owned(&scope.entity.field(*id).ty));
        let owned: Vec<_> = owned.collect();
        let rebuilds = target != source || owned.iter().any(|id| is_read(*id, &writes));
        if rebuilds {
            writes.extend(kept_fields(&writes, source, target, scope));
        }
        let consumes_state = owned.iter().any(|id| is_read(*id, &writes));

        let is_in_state = |field: FieldId| scope.machine.owners.contains_key(&field);
        writes.sort_by_key(|write| (is_in_state(write.field), write.field));
        let overtakes = |(index, write): (usize, &Write)| {
            let is_assigned = !(rebuilds && is_in_state(write.field));
            is_assigned && writes[index + 1..].iter().any(|later| reads(&later.value, write.field))
        };
        let needs_variables = writes.iter().enumerate().any(overtakes);
        if needs_variables {
            // An edit comes last, so that a length which is stored next to it does not force a copy.
            writes.sort_by_key(|write| matches!(write.value, ValueExpr::List(..)));
        }

        let may_move = |step| match step {
            Step::Slot(Slot::Field(id)) => (rebuilds && is_in_state(id)) || writes.iter().any(|it| it.field == id),
            Step::Input(index) => index != reading.command.key_input,
            _ => false,
        };
        let reported = outcome.own_sources().skip(outcome.sets.len());
        let mut values = Values::new(reading, reported.chain(writes.iter().map(|write| &write.value)), may_move);
        let mut result = result(outcome, output, &mut values, scope);

        let mut statements = TokenStream::new();
        let has_data = outcome.emits.iter().any(|emission| !emission.payload.is_empty());
        if has_data {
            let (Ok(value) | Err(value)) = &mut result;
            statements.extend(quote!(let output = #value;));
            *value = quote!(output);
        }
        let mut assignments = TokenStream::new();
        let mut initializers = Vec::new();
        for Write { field: id, value } in &writes {
            let field = scope.declared(*id);
            let mut value = values.of_field(value, &field);
            if needs_variables {
                let variable = format_ident!("next{}", id.0);
                statements.extend(quote!(let #variable = #value;));
                value = quote!(#variable);
            }
            let name = scope.ident(&field.name);
            match (is_in_state(*id), rebuilds) {
                (true, true) => initializers.push((field, value)),
                (true, false) => assignments.extend(quote!(state.#name = #value;)),
                (false, _) => assignments.extend(quote!(fields.#name = #value;)),
            }
        }
        statements.extend(assignments);

        let name = scope.type_ident(&scope.entity.state(target).name);
        let next =
            struct_literal(&quote!(#name), initializers.iter().map(|(field, value)| (field, value.clone())), scope);
        Self { statements, next: rebuilds.then_some((target, next)), consumes_state, result }
    }
}

/// Lists what an outcome sets and clears, of the fields that the machine has afterwards.
fn writes(outcome: &Outcome, target: StateId, scope: &Scope<'_>) -> Vec<Write> {
    let sets = outcome.sets.iter().map(|set| Write { field: set.field, value: set.value.clone() });
    let clears = outcome.clears.iter().map(|id| Write { field: *id, value: ValueExpr::Absent });
    let exists = |write: &Write| scope.machine.owners.get(&write.field).is_none_or(|owners| owners.contains(&target));
    sets.chain(clears).filter(exists).collect()
}

/// Lists the fields of the target that are not written, with the values that they have in the source.
fn kept_fields(writes: &[Write], source: StateId, target: StateId, scope: &Scope<'_>) -> Vec<Write> {
    let kept = |field: FieldId| {
        let is_absent = scope.declared(field).optional && !scope.machine.is_field_of(source, field);
        let path = Path { root: Root::Row, steps: vec![step_to(field)] };
        Write { field, value: if is_absent { ValueExpr::Absent } else { ValueExpr::Path(path) } }
    };
    scope.fields_of(target).into_iter().filter(|id| writes.iter().all(|write| write.field != *id)).map(kept).collect()
}

/// The events of an outcome as an output, or its error.
pub(super) fn result(
    outcome: &Outcome,
    output: Output,
    values: &mut Values<'_, '_>,
    scope: &Scope<'_>,
) -> Result<TokenStream, TokenStream> {
    let mut variant = |of_enum, declared: &Payload, payload: &[ValueExpr]| {
        let name = scope.ident(&declared.name);
        let fields = declared.fields.iter().zip(payload).map(|(field, value)| (field, values.of_field(value, field)));
        struct_literal(&quote!(#of_enum::#name), fields, scope)
    };
    let system = scope.system;
    if let ir::Effect::Reject { error, payload } = &outcome.effect {
        return Err(variant(&scope.names.error, &system.errors[error.0], payload));
    }
    if let Some(error) = scope.machine.failure(outcome) {
        return Err(variant(&scope.names.error, &system.errors[error.0], &outcome.emits[0].payload));
    }
    let events = outcome.emits.iter().map(|it| variant(&scope.names.event, &system.events[it.event.0], &it.payload));
    Ok(output.value(&events.collect::<Vec<_>>()))
}
