//! The values that a migration puts into Rust types.
//!
//! No constraint knows which values such a type refuses. So a step would succeed, and leave a row that the code cannot
//! read. Nor does any proof about rows know it, which is why these problems are kept apart from the others.

use super::rows::{DefaultValue, RowConversion};
use super::{Problem, ProblemKind};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{Entering, Field, Legality, RustType, System, Type};
use selvedge_spec::print::Printer;
use selvedge_spec::values::{Doubt, doubts};

/// Refuses a default of which some part is illegal for its Rust type.
pub(super) fn refuse_illegal(system: &System, ty: &Type, value: &Value) -> Result<(), String> {
    match doubts(system, ty, value).into_iter().find(|doubt| doubt.legality == Legality::Illegal) {
        Some(Doubt { path, json, .. }) => Err(format!("{json} is no value of `{path}`")),
        None => Ok(()),
    }
}

/// Returns the Rust type of a reader, unless it is known to accept every value of the writer's type.
pub(super) fn doubtful_reader<'a>(writer: (&System, &Type), reader: (&'a System, &Type)) -> Option<&'a RustType> {
    let written = RustType::of(writer.0, writer.1);
    let read = RustType::of(reader.0, reader.1)?;
    if read.legality(Entering::AnyOf(written)) == Legality::Legal { None } else { Some(read) }
}

/// Lists the kept columns and the defaults that a Rust type is not known to accept.
///
/// Rust types inside a record or a list are compared with the types around them, unless the value is a constant.
#[must_use]
pub fn unknown_values([old, new]: [&System; 2], conversions: &[RowConversion], is_offline: bool) -> Vec<Problem> {
    let mut problems = Vec::new();
    for conversion in conversions {
        let before = old.entity(conversion.old);
        let after = new.entity(conversion.new);
        let mut add = |field: &Field, words: String| {
            let message = format!("`{}.{}`: {words}", after.name, field.name);
            problems.push(Problem { kind: ProblemKind::Undecided, message, row: None });
        };

        let sources = conversion.sources.iter().zip(&after.fields);
        let kept = sources.filter_map(|(source, field)| Some((before.field((*source)?), field)));
        for (source, field) in kept.chain([(&before.key, &after.key)]) {
            let mut words = unknown_copy((old, &source.ty), (new, &field.ty));
            if words.is_none() && !is_offline {
                words = unknown_copy((new, &field.ty), (old, &source.ty));
            }
            words.into_iter().for_each(|words| add(field, words));
        }

        for default in &conversion.defaults {
            let field = after.field(default.field);
            let words = match &default.value {
                DefaultValue::Constant(value) => doubts(new, &field.ty, value).first().map(unknown_constant),
                DefaultValue::Computed(_, ty) => unknown_copy((old, ty), (new, &field.ty)),
            };
            words.into_iter().for_each(|words| add(field, words));
        }
    }
    problems
}

fn unknown_copy(writer: (&System, &Type), reader: (&System, &Type)) -> Option<String> {
    let read = doubtful_reader(writer, reader)?;
    Some(format!("`{}` may refuse a stored `{}`", read.path, Printer::new(writer.0).ty(writer.1)))
}

fn unknown_constant(Doubt { path, json, .. }: &Doubt<'_>) -> String {
    format!("`{path}` may refuse {json}, which is none of its examples")
}
