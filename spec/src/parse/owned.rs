//! The Rust types whose values a standalone machine owns. Each is translated to an external type that can only be copied.

use super::cursor::Cursor;
use super::{Parsed, unsupported};
use crate::ast::{Attributes, TypeDecl, TypeDeclKind};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::{Name, RustType, TypeOrigin};
use proc_macro2::{TokenStream, TokenTree};

/// The JSON that stands for such values in a check. With two, it sees which value goes where.
const STAND_INS: [&str; 2] = ["\"a\"", "\"b\""];

/// `<A, B>` after the name of a machine, if that is next
pub(super) fn parameters(cursor: &mut Cursor<'_>) -> Parsed<Vec<TypeDecl>> {
    let mut types = Vec::new();
    if !cursor.parser().stands_alone() {
        return unsupported::refuse_generics(cursor, "machines").map(|()| types);
    }
    let mut has_more = cursor.take_punct("<").is_some();
    while has_more {
        let name = cursor.name("a type parameter")?;
        if let Some(at) = cursor.take_punct(":") {
            let problem = Diagnostic::new(Code::Syntax, at, "a machine only moves such values, so it needs no bound");
            return Err(problem.help("write the bound on the `impl` that uses the value").into());
        }
        cursor.parser().type_names.borrow_mut().insert(name.as_str());
        types.push(opaque(Attributes::default(), name.clone(), name.text, &STAND_INS, TypeOrigin::Parameter));
        has_more = cursor.take_punct(",").is_some();
        if !has_more {
            cursor.punct(">")?;
        }
    }
    Ok(types)
}

/// Any Rust type, after `type Name =`
pub(super) fn owned_type(cursor: &mut Cursor<'_>, attributes: Attributes, name: Name) -> Parsed<TypeDecl> {
    if cursor.rest().iter().any(|token| matches!(token, TokenTree::Ident(word) if word == "like")) {
        let problem =
            Diagnostic::new(Code::Syntax, name.at, "a standalone machine has no JSON, so a type needs no example");
        return Err(problem.help("remove `like` and what follows it").into());
    }
    if cursor.is_empty() {
        return Err(cursor.expected("a Rust type").into());
    }
    let path = std::iter::from_fn(|| cursor.next()).collect::<TokenStream>().to_string();
    Ok(opaque(attributes, name, path, &STAND_INS, TypeOrigin::Owned))
}

/// Declares a type of which a check knows nothing but some stand-ins.
pub(super) fn opaque(
    attributes: Attributes,
    name: Name,
    path: String,
    stand_ins: &[&str],
    origin: TypeOrigin,
) -> TypeDecl {
    let examples = stand_ins.iter().map(|json| (*json).to_owned()).collect();
    let rust = RustType { path: path.clone(), examples, is_infallible: false };
    TypeDecl { rust: Some(rust), origin, ..TypeDecl::new(attributes, name, TypeDeclKind::External(path)) }
}
