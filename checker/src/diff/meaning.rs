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
/// Returns both types in words.
pub(crate) fn meaning_mismatch(written: (&System, &Type), read: (&System, &Type)) -> Option<(String, String)> {
    meaning_mismatch_within(&[], written, read)
}

/// `records` are the pairs of records around the two types.
fn meaning_mismatch_within(
    records: &[[&Type; 2]],
    (writer, written): (&System, &Type),
    (reader, read): (&System, &Type),
) -> Option<(String, String)> {
    if let (Type::Ref(written), Type::Ref(read)) = (written, read) {
        let names = [&writer.entity(*written).name.text, &reader.entity(*read).name.text];
        if names[0] != names[1] {
            return Some(names.map(|name| format!("`ref {name}`")).into());
        }
    }

    if let (Type::List(written) | Type::Set(written), Type::List(read) | Type::Set(read)) =
        (writer.underlying_type(written), reader.underlying_type(read))
    {
        return meaning_mismatch_within(records, (writer, written), (reader, read));
    }

    // Only a Rust type knows its values, so no sample can show that another type has the same.
    let types = [RustType::of(writer, written), RustType::of(reader, read)];
    if !is_read_by(types[0].as_ref(), types[1].as_ref()) || !is_read_by(types[1].as_ref(), types[0].as_ref()) {
        if let [Some(written), Some(read)] = &types
            && written.path == read.path
        {
            return Some([written, read].map(with_spelling).into());
        }
        return Some(types.map(|it| it.map_or("a declared type".to_owned(), |it| format!("`{}`", it.path))).into());
    }

    let units = [writer.is_duration(written), reader.is_duration(read)];
    if units[0] != units[1] && [writer.underlying_type(written), reader.underlying_type(read)] == [&Type::Int; 2] {
        return Some(units.map(|is_duration| if is_duration { "milliseconds" } else { "a number" }.to_owned()).into());
    }

    match (writer.underlying_kind(written)?, reader.underlying_kind(read)?) {
        (TypeKind::External(written), TypeKind::External(read)) if written != read => {
            Some((format!("`{written}`"), format!("`{read}`")))
        }
        (TypeKind::Record(written_fields), TypeKind::Record(read_fields)) => {
            let pair = [writer.underlying_type(written), reader.underlying_type(read)];
            if records.contains(&pair) {
                return None;
            }
            // The writer's record contains itself, and the reader decodes the inner one as another type. The samples
            // vary only the outer record, so they do not test that type. Samples follow the writer's types, so
            // recursion in the reader alone hides nothing.
            if records.iter().any(|outer| outer[0] == pair[0]) {
                let names = [Printer::new(writer).ty(written), Printer::new(reader).ty(read)];
                return Some(names.map(|name| format!("`{name}`")).into());
            }

            let records = [records, &[pair]].concat();
            let mut fields =
                paired(written_fields, read_fields, |field| field.wire.as_str()).into_iter().filter_map(Paired::both);
            fields.find_map(|(written, read)| {
                meaning_mismatch_within(&records, (writer, &written.ty), (reader, &read.ty))
            })
        }
        _ => None,
    }
}

/// Names a Rust type with the spellings that the generated code accepts.
fn with_spelling(rust: &RustType<'_>) -> String {
    format!("`{}` in {} spelling", rust.path, if rust.is_comparable() { "one" } else { "any" })
}

/// Returns true if the reader has no Rust type, or one that accepts every value of the writer.
fn is_read_by(writer: Option<&RustType<'_>>, reader: Option<&RustType<'_>>) -> bool {
    reader.is_none_or(|reader| reader.legality(Entering::AnyOf(writer)) == Legality::Legal)
}
