//! Finds the changes of a type that decoding sample values cannot reveal.
//!
//! If a field was a `ref Order` and is now a `ref Invoice`, the key 7 still decodes, but names another row. The *writer*
//! is the declaration that encodes a value, and the *reader* decodes it.

use super::{Paired, paired};
use selvedge_spec::internal::{Entering, Legality, RustType};
use selvedge_spec::ir::{System, Type, TypeKind};
use selvedge_spec::print::Printer;

/// Finds a place at which two types can have equal values with different meanings: references to different entities,
/// different external or Rust types, a number and a duration, or a recursive record that is read as two types.
/// Returns both types in words, the written one first.
pub(crate) fn meaning_mismatch(written: (&System, &Type), read: (&System, &Type)) -> Option<(String, String)> {
    meaning_mismatch_within(&[], written, read)
}

/// A record of the writer, and the record as which the reader decodes it.
#[derive(Clone, Copy, PartialEq)]
struct RecordPair<'a> {
    written: &'a Type,
    read: &'a Type,
}

/// `outer` are the records around the two types.
fn meaning_mismatch_within(
    outer: &[RecordPair<'_>],
    (writer, written): (&System, &Type),
    (reader, read): (&System, &Type),
) -> Option<(String, String)> {
    if let (Type::Ref(written_entity), Type::Ref(read_entity)) = (written, read) {
        let written_name = &writer.entity(*written_entity).name.text;
        let read_name = &reader.entity(*read_entity).name.text;
        if written_name != read_name {
            return Some((format!("`ref {written_name}`"), format!("`ref {read_name}`")));
        }
    }

    let written_base = writer.underlying_type(written);
    let read_base = reader.underlying_type(read);
    if let Type::List(written_item) | Type::Set(written_item) = written_base
        && let Type::List(read_item) | Type::Set(read_item) = read_base
    {
        return meaning_mismatch_within(outer, (writer, written_item), (reader, read_item));
    }

    let written_rust = RustType::of(writer, written);
    let read_rust = RustType::of(reader, read);
    if let Some(mismatch) = rust_mismatch(written_rust.as_ref(), read_rust.as_ref()) {
        return Some(mismatch);
    }

    if *written_base == Type::Int && *read_base == Type::Int && writer.is_duration(written) != reader.is_duration(read)
    {
        return Some((unit(writer, written), unit(reader, read)));
    }

    match (writer.underlying_kind(written)?, reader.underlying_kind(read)?) {
        (TypeKind::External(written_name), TypeKind::External(read_name)) if written_name != read_name => {
            Some((format!("`{written_name}`"), format!("`{read_name}`")))
        }
        (TypeKind::Record(written_fields), TypeKind::Record(read_fields)) => {
            let pair = RecordPair { written: written_base, read: read_base };
            // Both records contain themselves here, and an outer call is comparing their fields.
            if outer.contains(&pair) {
                return None;
            }
            // The writer's record contains itself, and the reader decodes the inner one as another type. The samples
            // vary only the outer record, so they do not test that type. Samples follow the writer's types, so
            // recursion in the reader alone hides nothing.
            if outer.iter().any(|around| around.written == pair.written) {
                let names = [Printer::new(writer).ty(written), Printer::new(reader).ty(read)];
                return Some(names.map(|name| format!("`{name}`")).into());
            }

            let entered = [outer, &[pair]].concat();
            let mut fields =
                paired(written_fields, read_fields, |field| field.wire.as_str()).into_iter().filter_map(Paired::both);
            fields.find_map(|(written_field, read_field)| {
                meaning_mismatch_within(&entered, (writer, &written_field.ty), (reader, &read_field.ty))
            })
        }
        _ => None,
    }
}

/// What an integer of a type stands for.
fn unit(system: &System, ty: &Type) -> String {
    String::from(if system.is_duration(ty) { "milliseconds" } else { "a number" })
}

/// Names two types, unless each is known to accept all values of the other. `None` stands for a type that is no Rust
/// type. Only a Rust type knows its values, so no sample can show that another type has the same.
fn rust_mismatch(written: Option<&RustType<'_>>, read: Option<&RustType<'_>>) -> Option<(String, String)> {
    if is_read_by(written, read) && is_read_by(read, written) {
        return None;
    }
    if let (Some(written), Some(read)) = (written, read)
        && written.path == read.path
    {
        return Some((with_spelling(written), with_spelling(read)));
    }
    Some((rust_name(written), rust_name(read)))
}

fn rust_name(rust: Option<&RustType<'_>>) -> String {
    rust.map_or("a declared type".to_owned(), |rust| format!("`{}`", rust.path))
}

/// Names a Rust type with the spellings that the generated code accepts.
fn with_spelling(rust: &RustType<'_>) -> String {
    format!("`{}` in {} spelling", rust.path, if rust.is_comparable() { "one" } else { "any" })
}

/// Returns true if the reader has no Rust type, or one that accepts every value of the writer.
fn is_read_by(writer: Option<&RustType<'_>>, reader: Option<&RustType<'_>>) -> bool {
    reader.is_none_or(|reader| reader.legality(Entering::AnyOf(writer)) == Legality::Legal)
}
