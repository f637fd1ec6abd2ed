//! Wrong values for a field of a row, an event or an error.
//!
//! If an outcome sets `total = input.amount`, its mutants take another input or stored field of that type, a constant,
//! or `none`. Each value comes with the words that end the name of its mutant, such as `=input.fee`.

use super::{OutcomeRef, rewrite};
use selvedge_spec::internal::made_up;
use selvedge_spec::ir::{
    Command, Entity, Expr, Field, FieldId, Literal, Path, Payload, Root, Slot, Step, System, Type, TypeKind, ValueExpr,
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
) -> Vec<(String, ValueExpr)> {
    if let ValueExpr::Record(id, parts) = source
        && let TypeKind::Record(fields) = &system.type_def(*id).kind
    {
        let mut all = Vec::new();
        for (index, (part, field)) in parts.iter().zip(fields).enumerate() {
            for (words, wrong) in wrong_values(system, outcome_ref, part, &Destination::from(field)) {
                let mut parts = parts.clone();
                parts[index] = wrong;
                all.push((format!(".{}{words}", field.name), ValueExpr::Record(*id, parts)));
            }
        }
        return all;
    }

    // Each edit of a list gets a wrong element, or is dropped.
    if let (ValueExpr::List(list, edits), Type::List(ty) | Type::Set(ty)) = (source, target.ty) {
        let mut all = Vec::new();
        for (index, (edit, element)) in edits.iter().enumerate() {
            for (words, wrong) in wrong_values(system, outcome_ref, element, &Destination { ty, optional: false }) {
                let mut changed = edits.clone();
                changed[index] = (*edit, wrong);
                all.push((format!(".{}{words}", edit.name()), ValueExpr::List(list.clone(), changed)));
            }
            let mut fewer = edits.clone();
            fewer.remove(index);
            all.push((format!(".{}-dropped", edit.name()), ValueExpr::List(list.clone(), fewer)));
        }
        return all;
    }

    if let ValueExpr::Number(number) = source {
        let wrong = rewrite::wrong_numbers(number).into_iter();
        return wrong.map(|(words, number)| (format!("={words}"), ValueExpr::Number(Box::new(number)))).collect();
    }

    let mut all = paths(system.entity(outcome_ref.command.entity), outcome_ref, target.ty);
    all.extend(
        constants(system, target.ty)
            .into_iter()
            .map(|literal| (constant_text(system, &literal), ValueExpr::Literal(literal))),
    );
    if target.optional {
        all.push(("none".to_owned(), ValueExpr::Absent));
    }
    all.retain(|(_, wrong)| wrong != source);
    all.into_iter().map(|(words, wrong)| (format!("={words}"), wrong)).collect()
}

/// The inputs and stored fields of a type. The identity is excluded, because the row's and the input's are equal.
fn paths(entity: &Entity, outcome_ref: &OutcomeRef<'_>, ty: &Type) -> Vec<(String, ValueExpr)> {
    let inputs = outcome_ref.command.inputs.iter().enumerate();
    let inputs = inputs.filter(|(index, field)| field.ty == *ty && *index != outcome_ref.command.key_input);
    let mut all: Vec<_> =
        inputs.map(|(index, field)| (format!("input.{}", field.name), path(Root::Input, Step::Input(index)))).collect();
    if has_row(outcome_ref) {
        let stored = entity.fields.iter().enumerate().filter(|(_, field)| field.ty == *ty);
        all.extend(stored.map(|(index, field)| {
            (format!("self.{}", field.name), path(Root::Row, Step::Slot(Slot::Field(FieldId(index)))))
        }));
    }
    all
}

fn path(root: Root, step: Step) -> ValueExpr {
    ValueExpr::Path(Path { root, steps: vec![step] })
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
            TypeKind::Newtype(_, Some(range)) => {
                [range.low, range.high].map(|end| Literal::Newtype(*id, Box::new(Literal::Int(end)))).to_vec()
            }
            TypeKind::Newtype(base, None) => {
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
        return Some(path(Root::Input, Step::Input(index)));
    }
    if has_row && let Some(index) = entity.fields.iter().position(|stored| can_fill(stored, field)) {
        return Some(path(Root::Row, Step::Slot(Slot::Field(FieldId(index)))));
    }
    field.optional.then_some(ValueExpr::Absent)
}

fn can_fill(source: &Field, target: &Field) -> bool {
    source.name.text == target.name.text && source.ty == target.ty && (target.optional || !source.optional)
}
