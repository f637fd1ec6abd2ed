//! Declared types by kind.

use super::comment::inline;
use super::differing;
use super::table::{Table, code, codes};
use crate::ir::{Field, System, TypeDef, TypeKind};
use crate::print::Printer;

pub(super) fn write(out: &mut String, system: &System) {
    if system.types.is_empty() {
        return;
    }
    out.push_str("## Types\n\n");
    let printer = Printer::new(system);
    let mut wrapped = Table::new(["Newtype", "Wraps", "Meaning"]);
    let mut enums = Table::new(["Enum", "One of", "Meaning"]);
    let mut records = Table::new(["Record", "Field", "Type", "On the wire", "Meaning"]);
    let mut external = Table::new(["External type", "Declared as", "Meaning"]);
    for (ty, declared) in system.named_types() {
        let name = code(declared.name.as_str());
        match &declared.kind {
            _ if let Some(variants) = system.variants(&ty) => {
                let meaning = variant_docs(declared, variants.iter().map(|it| (it.name.as_str(), it.docs.as_str())));
                let written: Vec<_> = variants.iter().map(|it| printer.variant(it)).collect();
                enums.row([name, codes(written.iter().map(String::as_str)), meaning]);
            }
            TypeKind::Newtype(base, limit) => {
                wrapped.row([name, code(&printer.base_of(declared, base, *limit)), inline(&declared.description())]);
            }
            TypeKind::Enum(variants) => {
                let meaning =
                    variant_docs(declared, variants.iter().map(|(name, docs)| (name.as_str(), docs.as_str())));
                enums.row([name, codes(variants.iter().map(|(name, _)| name.as_str())), meaning]);
            }
            TypeKind::Record(fields) => record(&mut records, &printer, declared, fields),
            TypeKind::External(home) => external.row([name, code(home), inline(&declared.description())]),
        }
    }
    for table in [wrapped, enums, records, external] {
        table.write(out);
    }
}

/// Formats the documentation of an enum and its variants.
fn variant_docs<'a>(declared: &TypeDef, variants: impl Iterator<Item = (&'a str, &'a str)>) -> String {
    let documented = variants.filter(|(_, docs)| !docs.trim().is_empty());
    let paragraphs = documented.map(|(name, docs)| format!("{}: {}", code(name), inline(docs)));
    std::iter::once(inline(&declared.docs)).chain(paragraphs).collect::<Vec<_>>().join("\n\n")
}

/// Writes a record with one row for each field. Its own documentation gets a row above them.
fn record(table: &mut Table, printer: &Printer<'_>, declared: &TypeDef, fields: &[Field]) {
    let mut name = code(declared.name.as_str());
    if fields.is_empty() || !declared.docs.trim().is_empty() {
        let name = std::mem::take(&mut name);
        table.row([name, String::new(), String::new(), String::new(), inline(&declared.docs)]);
    }
    for field in fields {
        let wire = differing(field.name.as_str(), &field.wire);
        let ty = code(&printer.field_type(field));
        table.row([std::mem::take(&mut name), code(field.name.as_str()), ty, wire, inline(&field.docs)]);
    }
}
