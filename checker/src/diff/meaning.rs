//! Finds the changes of a type that decoding sample values cannot reveal.
//!
//! If a field was a `ref Order` and is now a `ref Invoice`, the key 7 still decodes, but names another row. The *writer*
//! is the declaration that encodes a value, and the *reader* decodes it.

use crate::pairing::kept;
use selvedge_spec::ir::{Entering, Field, Legality, RustType, System, Type, TypeKind};
use selvedge_spec::print::Printer;

/// A written type and the type as which it is read, in words and in this order.
type MismatchWords = (String, String);

/// Finds a place at which two types can have equal values with different meanings: references to different entities,
/// different external or Rust types, a number and a duration, or a recursive record that is read as two types.
pub(crate) fn meaning_mismatch(
    (writer, written): (&System, &Type),
    (reader, read): (&System, &Type),
) -> Option<MismatchWords> {
    MeaningSearch { writer, reader, outer_records: &[] }.in_types(TypePair { written, read })
}

/// A type of the writer, and the type as which the reader decodes it.
#[derive(Clone, Copy, PartialEq)]
struct TypePair<'a> {
    written: &'a Type,
    read: &'a Type,
}

#[derive(Clone, Copy)]
struct MeaningSearch<'a> {
    writer: &'a System,
    reader: &'a System,
    /// The records around the compared types, without newtypes.
    outer_records: &'a [TypePair<'a>],
}

impl<'a> MeaningSearch<'a> {
    fn in_types(self, types @ TypePair { written, read }: TypePair<'a>) -> Option<MismatchWords> {
        let Self { writer, reader, .. } = self;
        if let (Type::Ref(written_entity), Type::Ref(read_entity)) = (written, read) {
            let written_name = &writer.entity(*written_entity).name.text;
            let read_name = &reader.entity(*read_entity).name.text;
            if written_name != read_name {
                return Some((format!("`ref {written_name}`"), format!("`ref {read_name}`")));
            }
        }

        let base = self.without_newtypes(types);
        if let Type::List(written_item) | Type::Set(written_item) = base.written
            && let Type::List(read_item) | Type::Set(read_item) = base.read
        {
            return self.in_types(TypePair { written: written_item, read: read_item });
        }

        let written_rust = RustType::of(writer, written);
        let read_rust = RustType::of(reader, read);
        if let Some(mismatch) = rust_mismatch(written_rust, read_rust) {
            return Some(mismatch);
        }

        let are_integers = *base.written == Type::Int && *base.read == Type::Int;
        if are_integers && writer.is_duration(written) != reader.is_duration(read) {
            return Some((unit(writer, written), unit(reader, read)));
        }

        match (writer.underlying_kind(written)?, reader.underlying_kind(read)?) {
            (TypeKind::External(written_name), TypeKind::External(read_name)) if written_name != read_name => {
                Some((format!("`{written_name}`"), format!("`{read_name}`")))
            }
            (TypeKind::Record(written_fields), TypeKind::Record(read_fields)) => {
                self.in_records(types, written_fields, read_fields)
            }
            // The samples show every other difference.
            _ => None,
        }
    }

    fn in_records(self, types: TypePair<'a>, written_fields: &[Field], read_fields: &[Field]) -> Option<MismatchWords> {
        let records = self.without_newtypes(types);
        // Both records contain themselves here, and an outer call is comparing their fields.
        if self.outer_records.contains(&records) {
            return None;
        }
        // The writer's record contains itself, and the reader decodes the inner one as another type. The samples vary
        // only the outer record, so they do not test that type. Samples follow the writer's types, so recursion in the
        // reader alone hides nothing.
        if self.outer_records.iter().any(|outer| outer.written == records.written) {
            let written_name = Printer::new(self.writer).ty(types.written);
            let read_name = Printer::new(self.reader).ty(types.read);
            return Some((format!("`{written_name}`"), format!("`{read_name}`")));
        }

        let outer_records = &[self.outer_records, &[records]].concat();
        let inner = MeaningSearch { outer_records, ..self };
        let mut shared = kept(written_fields, read_fields);
        shared.find_map(|(written, read)| inner.in_types(TypePair { written: &written.ty, read: &read.ty }))
    }

    fn without_newtypes(self, types: TypePair<'a>) -> TypePair<'a> {
        TypePair { written: self.writer.underlying_type(types.written), read: self.reader.underlying_type(types.read) }
    }
}

/// What an integer of a type stands for.
fn unit(system: &System, ty: &Type) -> String {
    String::from(if system.is_duration(ty) { "milliseconds" } else { "a number" })
}

/// Names two types, unless each is known to accept all values of the other. `None` stands for a type that is no Rust
/// type. Only a Rust type knows its values, so no sample can show that another type has the same.
fn rust_mismatch(written: Option<&RustType>, read: Option<&RustType>) -> Option<MismatchWords> {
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

fn rust_name(rust: Option<&RustType>) -> String {
    rust.map_or("a declared type".to_owned(), |rust| format!("`{}`", rust.path))
}

/// Names a Rust type with the spellings that the generated code accepts.
fn with_spelling(rust: &RustType) -> String {
    format!("`{}` in {} spelling", rust.path, if rust.is_comparable() { "one" } else { "any" })
}

/// Returns true if the reader has no Rust type, or one that accepts every value of the writer.
fn is_read_by(writer: Option<&RustType>, reader: Option<&RustType>) -> bool {
    reader.is_none_or(|reader| reader.legality(Entering::AnyOf(writer)) == Legality::Legal)
}
