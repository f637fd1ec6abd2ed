//! Types, fields, events and errors.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::literal::{Quantity, quantity};
use super::operand::MAX_LENGTH;
use super::rust_types::named_type;
use super::{Parsed, Parser, borrowed, operand, unsupported};
use crate::ast::{
    Attributes, FieldDecl, LiteralDecl, PayloadDecl, RangeDecl, TypeDecl, TypeDeclKind, TypeRef, nth_field,
};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit, TokenEdge};
use crate::foreign_words;
use crate::ir::{IntRange, Name, PointerWidth, TypeOrigin, VariantData, rust_integer_range};
use proc_macro2::{Delimiter, TokenTree};

/// `name: Type?` or `name: Type as "wireName"`
pub(super) fn field(cursor: &mut Cursor<'_>) -> Parsed<FieldDecl> {
    let attributes = attributes(cursor)?;
    let name = cursor.name("a field")?;
    let early_mark = if cursor.is_followed_by(':') { cursor.take_punct("?") } else { None };
    cursor.punct(":")?;
    let (ty, mut optional) = optional_type(cursor)?;
    cursor.parser().note_integer(&ty);
    if let Some(at) = early_mark {
        let edits =
            vec![Edit::replace(at, at, ""), Edit::after(cursor.last_location(), if optional { "" } else { "?" })];
        cursor.parser().correct(at, "the `?` follows the type", &format!("{name}: {ty}?"), edits);
        optional = true;
    }
    let wire = match cursor.take_word("as") {
        Some(_) => Some(cursor.text("a wire name in quotes")?),
        None => None,
    };

    // The field stays, so that its uses are checked in the same run.
    if let Some(at) = cursor.take_punct("=") {
        let problem = Diagnostic::new(Code::Syntax, at, "a field ends after its type");
        cursor.parser().sink.add(problem.help(foreign_words::NO_DEFAULT));
        while cursor.next().is_some() {}
    }
    Ok(FieldDecl { attributes, name, ty, optional, wire })
}

/// `Type`, `Type?` or `Option<Type>`. The flag is true for the last two.
pub(super) fn optional_type(cursor: &mut Cursor<'_>) -> Parsed<(TypeRef, bool)> {
    let message = "an optional value has no type of its own";
    if cursor.is_followed_by('<') && cursor.take_word("Option").is_some() {
        cursor.punct("<")?;
        let ty = type_(cursor)?;
        return cursor.punct(">").map(|_| (ty, true));
    }

    let ty = type_(cursor)?;
    if matches!(cursor.peek_second(), Some(TokenTree::Ident(word)) if foreign_words::is_absent(&word.to_string())) {
        let end = TokenEdge::After(cursor.last_location());
        if let Some(at) = cursor.take_punct("|") {
            cursor.next();
            let edit = Edit::between(end, TokenEdge::After(cursor.last_location()), "?");
            cursor.parser().correct(at, message, &format!("{ty}?"), vec![edit]);
            return Ok((ty, true));
        }
    }
    Ok((ty, cursor.take_punct("?").is_some()))
}

/// A list of fields inside `{ }` or `( )`.
pub(super) fn fields(cursor: &mut Cursor<'_>, delimiter: Delimiter) -> Parsed<Vec<FieldDecl>> {
    let what = if delimiter == Delimiter::Brace { "`{` and the fields" } else { "`(` and the inputs" };
    let body = cursor.group(delimiter, what)?;
    let parser = cursor.parser();
    Ok(parser.parse_each(Cursor::inside(parser, &body).split_fields(), field))
}

/// `Name`, `List<Type>`, `Set<Type>`, `[Type; 4]` or `ref Entity`
pub(super) fn type_(cursor: &mut Cursor<'_>) -> Parsed<TypeRef> {
    let at = cursor.location();
    if let Some(brackets) = cursor.take_group(Delimiter::Bracket) {
        return operand::in_parentheses(cursor, &brackets, |inside| {
            let element = type_(inside)?;
            let Some(_) = inside.take_punct(";") else { return Ok(TypeRef::List(Box::new(element))) };
            Ok(inside.parser().array_type(&element, array_length(inside)?, at))
        });
    }
    if let Some(borrowed) = borrowed::take_type(cursor)? {
        return Ok(borrowed);
    }
    unsupported::refuse_type(cursor)?;

    let mut name = cursor.name("a type")?;
    if name.text == "ref" {
        return Ok(TypeRef::Ref(cursor.name("the entity whose rows it names")?));
    }
    if cursor.take_punct("::").is_some() {
        let mut last = cursor.name("a type")?;
        let mut path = format!("{name}::{last}");
        while cursor.take_punct("::").is_some() {
            last = cursor.name("a type")?;
            path = format!("{path}::{last}");
        }
        let problem = Diagnostic::new(Code::Syntax, name.at, "a Rust type needs a name in the declaration");
        return Err(problem.help(format!("declare `type {last} = {path};`, and write `{last}` here")).into());
    }
    if matches!(cursor.peek(), Some(TokenTree::Group(it)) if it.delimiter() == Delimiter::Bracket && it.stream().is_empty())
    {
        let at = cursor.location();
        cursor.next();
        let edits = vec![Edit::before(name.at, "List<"), Edit::replace(at, cursor.last_location(), ">")];
        cursor.parser().correct(at, "a list has no `[]` in its type", &format!("List<{name}>"), edits);
        return Ok(TypeRef::List(Box::new(TypeRef::Named(name))));
    }
    if cursor.take_punct("<").is_none() {
        return Ok(TypeRef::Named(cursor.parser().base_type(name)));
    }

    let meant = match name.as_str() {
        "Vec" | "VecDeque" | "Array" => Some("List"),
        "HashSet" | "BTreeSet" => Some("Set"),
        _ => None,
    };
    if let Some(meant) = meant {
        if matches!(name.as_str(), "Array" | "HashSet" | "VecDeque") {
            let right = if meant == "List" { "Vec" } else { "BTreeSet" };
            let edit = Edit::replace(name.at, name.at, right);
            cursor.parser().correct(name.at, format!("no type is called `{name}`"), &format!("{right}<T>"), vec![edit]);
        }
        meant.clone_into(&mut name.text);
    }
    if !matches!(name.text.as_str(), "List" | "Set" | "Option") {
        let message = format!("`{name}` takes no type in `<>`");
        return Err(Diagnostic::new(Code::Syntax, name.at, message)
            .help("only `Vec<T>`, `BTreeSet<T>` and `Option<T>` do; keep a map as a `Vec` of records")
            .into());
    }
    let element = cursor.parser().nested(cursor, type_)?;
    if name.text == "Option" {
        let problem = Diagnostic::new(Code::Syntax, name.at, "only a field can be optional");
        return Err(problem.help(format!("write `{element}`, and `?` after the type of the field; for an element that can be missing, declare an enum such as `enum Slot {{ Empty, Full({element}) }}`")).into());
    }
    if let Some(at) = cursor.take_punct("?") {
        let problem = Diagnostic::new(Code::Syntax, at, "the elements of a list are never absent");
        return Err(problem.help("leave the `?` out: an absent element is one that is not in the list").into());
    }
    cursor.punct(">")?;
    Ok(if name.text == "Set" { TypeRef::Set(Box::new(element)) } else { TypeRef::List(Box::new(element)) })
}

/// The constant after the `;` of an array
pub(super) fn array_length(cursor: &mut Cursor<'_>) -> Parsed<usize> {
    let length = operand::operand(cursor)?;
    if let LiteralDecl::Int(length @ 1..=MAX_LENGTH) =
        super::const_items::evaluate(&length, None, cursor.parser().sink)?
        && let Ok(length) = length.try_into()
    {
        return Ok(length);
    }
    let problem =
        Diagnostic::new(Code::NestingTooDeep, length.location(), format!("an array has 1 to {MAX_LENGTH} elements"));
    Err(problem.help("keep a larger buffer in your own code, and only its indices in the declaration").into())
}

/// `newtype Name(Base);` or `newtype Name(Int in 1..=10);`
pub(super) fn newtype(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    let base = cursor.group(Delimiter::Parenthesis, "`(` and the base type")?;
    let mut inside = Cursor::inside(cursor.parser(), &base);
    let ty = type_(&mut inside)?;
    let range = match inside.take_word("in") {
        Some(_) => Some(range(&mut inside)?),
        None => None,
    };
    inside.end("`)`")?;
    Ok(TypeDecl::new(attributes, name, wrapping(ty, range, cursor.parser())?))
}

/// Reads a newtype of `u8` as one of `Int in 0..=255`.
fn wrapping(base: TypeRef, range: Option<RangeDecl>, parser: &Parser<'_>) -> Parsed<TypeDeclKind> {
    if let TypeRef::Named(Name { text, at }) = &base
        && !parser.type_names.borrow().contains(text)
        && let Some((low, high)) = rust_integer_range(text, PointerWidth::Narrow)
    {
        // The newtype holds an `i64`, on every target.
        let high = high.min(IntRange::INT.high);
        let range = range.unwrap_or(RangeDecl { at: *at, low, high, is_duration: false });
        if range.low < low || range.high > high {
            let problem = Diagnostic::new(Code::OutOfRange, range.at, format!("this range is wider than `{text}`"));
            return Err(problem.help("choose a wider type").into());
        }
        return Ok(TypeDeclKind::Newtype(named_type("Int", *at), Some(range)));
    }
    Ok(TypeDeclKind::Newtype(base, range))
}

/// `1..=10`
fn range(cursor: &mut Cursor<'_>) -> Parsed<RangeDecl> {
    match quantity(cursor)? {
        Some(low) => range_from(cursor, low),
        None => Err(cursor.expected("a range `1..=10`").into()),
    }
}

/// `..=10`, after the first number.
pub(super) fn range_from(cursor: &mut Cursor<'_>, low: Quantity) -> Parsed<RangeDecl> {
    if cursor.take_punct("..=").is_none() {
        let problem = cursor.expected("`..=`");
        let help =
            cursor.take_punct("..").map(|_| "a range includes both of its ends: `1..=3` is 1, 2 and 3".to_owned());
        return Err(problem.maybe_help(help).into());
    }
    match quantity(cursor)? {
        Some(high) if high.is_duration != low.is_duration => {
            let problem = Diagnostic::new(Code::Syntax, low.at, "only one end of this range is a duration");
            Err(problem.help("give both a unit: `0s..=1h`").into())
        }
        Some(high) => Ok(RangeDecl { at: low.at, low: low.value, high: high.value, is_duration: low.is_duration }),
        None => Err(cursor.expected("the last number of the range").into()),
    }
}

/// `enum Name { A, B(u8), C { field: Type } }`. One with data becomes an enum of its variants, and a record with one of
/// these and with the fields of all.
pub(super) fn enum_(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<Vec<TypeDecl>> {
    let before = cursor.parser().problems();
    let name = cursor.name("a type")?;
    unsupported::refuse_generics(cursor, "enums")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the variants")?;
    let parser = cursor.parser();
    let (variants, data): (Vec<_>, Vec<_>) =
        parser.parse_each(Cursor::inside(parser, &body).split(','), variant).into_iter().unzip();
    let whole = parser.problems() == before;
    if data.iter().all(Vec::is_empty) {
        return Ok(vec![TypeDecl::new(attributes, name, TypeDeclKind::Enum(variants, whole))]);
    }

    let tags = Name { text: format!("{name}{}", TypeOrigin::TAG_SUFFIX), at: name.at };
    let tag = Name { text: TypeOrigin::TAG.to_owned(), at: name.at };
    let mut fields = vec![FieldDecl {
        attributes: Attributes::default(),
        name: tag,
        ty: TypeRef::Named(tags.clone()),
        optional: false,
        wire: None,
    }];
    let mut shapes = Vec::new();
    for ((variant, _), own) in variants.iter().zip(data) {
        shapes.push(VariantData { first: fields.len(), names: own.iter().map(|field| field.name.clone()).collect() });
        fields.extend(
            own.into_iter().map(|field| FieldDecl { name: VariantData::field_name(variant, &field.name), ..field }),
        );
    }
    Ok(vec![
        TypeDecl {
            origin: TypeOrigin::Tag,
            ..TypeDecl::new(Attributes::default(), tags, TypeDeclKind::Enum(variants, whole))
        },
        TypeDecl { origin: TypeOrigin::Enum(shapes), ..TypeDecl::new(attributes, name, TypeDeclKind::Record(fields)) },
    ])
}

/// `A`, `B(u8)` or `C { field: Type }`. Returns its name and documentation, and its fields.
fn variant(cursor: &mut Cursor<'_>) -> Parsed<((Name, String), Vec<FieldDecl>)> {
    let attributes = attributes(cursor)?;
    if let Some(allow) = attributes.allows.first() {
        let problem = Diagnostic::new(Code::UnknownLint, allow.code.at, "no lint applies to a variant");
        return Err(problem.help("put it before the enum").into());
    }
    let name = cursor.name("a variant")?;
    unsupported::refuse_discriminant(cursor)?;
    let mut data = if cursor.peek_group(Delimiter::Brace) { fields(cursor, Delimiter::Brace)? } else { Vec::new() };
    if let Some(group) = cursor.take_group(Delimiter::Parenthesis) {
        for mut piece in Cursor::inside(cursor.parser(), &group).split(',') {
            let name = nth_field(data.len(), piece.location());
            let (ty, optional) = optional_type(&mut piece)?;
            piece.finish()?;
            cursor.parser().note_integer(&ty);
            data.push(FieldDecl { attributes: Attributes::default(), name, ty, optional, wire: None });
        }
    }
    Ok(((name, attributes.docs), data))
}

/// `record Name { field: Type, ... }`
pub(super) fn record(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    let fields = fields(cursor, Delimiter::Brace)?;
    Ok(TypeDecl::new(attributes, name, TypeDeclKind::Record(fields)))
}

/// `external Name = "other.context.Name";`
pub(super) fn external(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<TypeDecl> {
    let name = cursor.name("a type")?;
    cursor.punct("=")?;
    let home = cursor.text("the type's full name in its own context, in quotes")?;
    Ok(TypeDecl::new(attributes, name, TypeDeclKind::External(home)))
}

/// `event Name { field: Type, ... }` or `event Name internal unordered { field: Type, ... }`
pub(super) fn event(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<PayloadDecl> {
    let name = cursor.name("an event")?;

    // The two words can come in either order.
    let is_internal = cursor.take_word("internal").is_some();
    let is_unordered = cursor.take_word("unordered").is_some();
    let is_internal = is_internal || cursor.take_word("internal").is_some();

    let mut fields = payload_fields(cursor, &name)?;
    fields.iter_mut().for_each(borrowed::accept_parts);
    Ok(PayloadDecl { attributes, name, is_internal, is_unordered, fields })
}

/// `error Name { field: Type, ... }`
pub(super) fn error(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<PayloadDecl> {
    let name = cursor.name("an error")?;
    let fields = payload_fields(cursor, &name)?;
    Ok(PayloadDecl { attributes, name, is_internal: false, is_unordered: false, fields })
}

/// The fields of an event or an error.
fn payload_fields(cursor: &mut Cursor<'_>, name: &Name) -> Parsed<Vec<FieldDecl>> {
    if cursor.peek_group(Delimiter::Parenthesis) {
        let help = format!("give each a name, as in `{name} {{ code: u16 }}`");
        return Err(cursor.expected("`{` and the fields").help(help).into());
    }
    if !cursor.is_empty() {
        return fields(cursor, Delimiter::Brace);
    }
    Ok(Vec::new())
}
