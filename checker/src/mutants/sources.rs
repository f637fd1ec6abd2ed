//! Wrong values for a field of a row, an event or an error.
//!
//! If an outcome sets `total = input.amount`, its mutants take another input or stored field of that type, a constant,
//! or `none`. Each value comes with the words that end the name of its mutant, such as `=input.fee`.

use super::numbers::wrong_numbers;
use super::{OutcomeRef, Variation};
use selvedge_spec::ir::Conditional;
use selvedge_spec::ir::{
    Command, Entity, Expr, Field, FieldId, Limit, ListEdit, Literal, Path, Payload, Root, Slot, Step, System, Type,
    TypeId, TypeKind, ValueExpr, made_up,
};
use selvedge_spec::print::Printer;

/// The type to which a value is assigned, and whether it may be absent.
pub(super) struct Destination<'a> {
    pub(super) ty: &'a Type,
    pub(super) optional: bool,
}

impl<'a> From<&'a Field> for Destination<'a> {
    fn from(field: &'a Field) -> Self {
        Self { ty: &field.ty, optional: field.optional }
    }
}

/// Every value expression of the same shape that differs from `source` in one part, each with a description:
/// `=input.generation`, `.exit_code=none`.
pub(super) fn wrong_values(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    source: &ValueExpr,
    target: &Destination<'_>,
) -> Vec<Variation<ValueExpr>> {
    let replacements = match (source, target.ty) {
        (ValueExpr::Record(id, parts), _) if let TypeKind::Record(fields) = &system.type_def(*id).kind => {
            return wrong_records(system, outcome_ref, *id, fields, parts);
        }
        (ValueExpr::List(list, edits), Type::List(element) | Type::Set(element)) => {
            return wrong_edits(system, outcome_ref, list, edits, element);
        }
        (ValueExpr::If(choice), _) => return wrong_branches(system, outcome_ref, choice, target),
        (ValueExpr::Number(number), _) => {
            let as_value = |number| ValueExpr::Number(Box::new(number));
            wrong_numbers(number).into_iter().map(|wrong| wrong.map(as_value)).collect()
        }
        _ => other_sources(system, outcome_ref, source, target),
    };
    replacements.into_iter().map(|Variation { words, value }| Variation::new(format!("={words}"), value)).collect()
}

/// The conditional values in which the branches are exchanged, or one of them is wrong.
fn wrong_branches(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    choice: &Conditional,
    target: &Destination<'_>,
) -> Vec<Variation<ValueExpr>> {
    let with = |[then, otherwise]: [ValueExpr; 2]| ValueExpr::choice(choice.condition().clone(), then, otherwise);
    let mut all = vec![Variation::new(".branches-exchanged", with([choice.otherwise.clone(), choice.then.clone()]))];
    for (index, name) in ["then", "else"].into_iter().enumerate() {
        for Variation { words, value } in wrong_values(system, outcome_ref, choice.branches()[index], target) {
            let mut branches = choice.branches().map(ValueExpr::clone);
            branches[index] = value;
            all.push(Variation::new(format!(".{name}{words}"), with(branches)));
        }
    }
    all
}

/// The records in which one of the `parts` is wrong.
fn wrong_records(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    record: TypeId,
    fields: &[Field],
    parts: &[ValueExpr],
) -> Vec<Variation<ValueExpr>> {
    let mut all = Vec::new();
    for (index, (part, field)) in parts.iter().zip(fields).enumerate() {
        for Variation { words, value } in wrong_values(system, outcome_ref, part, &Destination::from(field)) {
            let mut parts = parts.to_vec();
            parts[index] = value;
            all.push(Variation::new(format!(".{}{words}", field.name), ValueExpr::Record(record, parts)));
        }
    }
    all
}

/// The lists in which one of the `edits` has a wrong element, or is dropped.
fn wrong_edits(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    list: &ValueExpr,
    edits: &[(ListEdit, ValueExpr)],
    element_type: &Type,
) -> Vec<Variation<ValueExpr>> {
    let with_edits = |edits| ValueExpr::List(Box::new(list.clone()), edits);
    let destination = Destination { ty: element_type, optional: false };

    let mut all = Vec::new();
    for (index, (edit, element)) in edits.iter().enumerate() {
        for Variation { words, value } in wrong_values(system, outcome_ref, element, &destination) {
            let mut changed = edits.to_vec();
            changed[index] = (*edit, value);
            all.push(Variation::new(format!(".{}{words}", edit.name()), with_edits(changed)));
        }

        let mut fewer = edits.to_vec();
        fewer.remove(index);
        all.push(Variation::new(format!(".{}-dropped", edit.name()), with_edits(fewer)));
    }
    all
}

/// The inputs, stored fields and constants that fit a destination, except `source`. The identity is excluded, because
/// the row's and the input's are equal.
fn other_sources(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    source: &ValueExpr,
    target: &Destination<'_>,
) -> Vec<Variation<ValueExpr>> {
    let command = outcome_ref.command;
    let mut all = Vec::new();
    for (index, input) in command.inputs.iter().enumerate() {
        if input.ty == *target.ty && index != command.key_input {
            all.push(Variation::new(format!("input.{}", input.name), input_at(index)));
        }
    }
    for (index, field) in system.entity(command.entity).fields.iter().enumerate() {
        if field.ty == *target.ty && has_row(outcome_ref) {
            all.push(Variation::new(format!("self.{}", field.name), stored_field_at(index)));
        }
    }
    for literal in constants(system, target.ty) {
        all.push(Variation::new(constant_text(system, &literal), ValueExpr::Literal(literal)));
    }
    if target.optional {
        all.push(Variation::new("none", ValueExpr::Absent));
    }

    all.retain(|other| other.value != *source);
    all
}

fn input_at(index: usize) -> ValueExpr {
    ValueExpr::Path(Path { root: Root::Input, steps: vec![Step::Input(index)] })
}

fn stored_field_at(index: usize) -> ValueExpr {
    ValueExpr::Path(Path { root: Root::Row, steps: vec![Step::Slot(Slot::Field(FieldId(index)))] })
}

/// Returns true if the outcome can read a row.
fn has_row(outcome_ref: &OutcomeRef<'_>) -> bool {
    !outcome_ref.outcome.effect.creates() && outcome_ref.outcome.guard != Some(Expr::Exists(Root::Row, false))
}

/// A few constants of a type: every variant, both ends of a range, or one value that a declaration is unlikely to have.
pub(super) fn constants(system: &System, ty: &Type) -> Vec<Literal> {
    match ty {
        Type::Bool => vec![Literal::Bool(false), Literal::Bool(true)],
        Type::Int => vec![Literal::Int(-7)],
        Type::String => vec![Literal::Text("mutant".to_owned())],
        Type::Timestamp => vec![Literal::Timestamp("1970-01-01T00:00:00Z".to_owned())],
        Type::Json | Type::List(_) | Type::Set(_) => Vec::new(),
        Type::Ref(entity) => constants(system, system.identity(*entity)),
        Type::Named(id) => match &system.type_def(*id).kind {
            TypeKind::Newtype(_, Limit::Range(range) | Limit::Duration(range)) => {
                [range.low, range.high].map(|end| Literal::Newtype(*id, Box::new(Literal::Int(end)))).to_vec()
            }
            TypeKind::Newtype(base, Limit::None | Limit::Length(_)) => {
                constants(system, base).into_iter().map(|base| made_up(system, *id, base)).collect()
            }
            TypeKind::Enum(variants) => (0..variants.len()).map(|index| Literal::Variant(*id, index)).collect(),
            TypeKind::Record(_) | TypeKind::External(_) => Vec::new(),
        },
    }
}

fn constant_text(system: &System, literal: &Literal) -> String {
    match literal {
        Literal::Bool(value) => value.to_string(),
        Literal::Int(value) => value.to_string(),
        Literal::Text(text) | Literal::Timestamp(text) => format!("{text:?}"),
        Literal::Newtype(_, base) => constant_text(system, base),
        Literal::Variant(id, index) => match &system.type_def(*id).kind {
            TypeKind::Enum(variants) => variants.get(*index).map_or("?".to_owned(), |(name, _)| name.text.clone()),
            _ => "?".to_owned(),
        },
        Literal::Record(..) | Literal::List(_) | Literal::Json(_) => Printer::new(system).literal(literal),
    }
}

/// The payload, filled by the names of its fields as a declaration fills it; `None` if a required value is missing.
pub(super) fn filled_payload(
    system: &System,
    outcome_ref: &OutcomeRef<'_>,
    payload: &Payload,
) -> Option<Vec<ValueExpr>> {
    let entity = system.entity(outcome_ref.command.entity);
    payload
        .fields
        .iter()
        .map(|field| source_by_name(entity, outcome_ref.command, field, has_row(outcome_ref)))
        .collect()
}

/// The source of a field of a payload: the input of its name, or else the stored field, or else none if it is optional.
fn source_by_name(entity: &Entity, command: &Command, field: &Field, has_row: bool) -> Option<ValueExpr> {
    if let Some(index) = command.inputs.iter().position(|input| can_fill(input, field)) {
        return Some(input_at(index));
    }
    if has_row && let Some(index) = entity.fields.iter().position(|stored| can_fill(stored, field)) {
        return Some(stored_field_at(index));
    }
    if field.optional { Some(ValueExpr::Absent) } else { None }
}

fn can_fill(source: &Field, target: &Field) -> bool {
    source.name.text == target.name.text && source.ty == target.ty && (target.optional || !source.optional)
}
