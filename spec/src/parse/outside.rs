//! `outside` blocks, and the order in which the items of a context are parsed.

use super::attributes::attributes;
use super::cursor::Cursor;
use super::{Parsed, impossible, items};
use crate::ast::{Context, OutsideItems};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::Boundary;
use crate::name_map::NameSet;
use proc_macro2::Delimiter;

/// The items that may name anything, inside the service or outside it.
pub(super) const CHECKS: [&str; 6] = ["bound", "always", "never", "reach", "hazard", "eventually"];

/// The other items that a block cannot contain.
const SERVICE_ONLY: [&str; 5] = ["wire", "table", "view", "supplied", "outside"];

/// Parses the items of a context: the constants, because any item can use them, then the service, then the rest.
pub(super) fn all_items<'a>(cursor: &Cursor<'a>, items: Vec<Cursor<'a>>, context: &mut Context) {
    let parser = cursor.parser();
    let (blocks, own): (Vec<_>, Vec<_>) = items.into_iter().partition(|item| item.has_keyword("outside"));
    let has_blocks = !blocks.is_empty();
    let foreign: Vec<_> = parser.parse_each(blocks, outside).into_iter().flatten().collect();
    for name in own.iter().chain(&foreign).filter_map(|item| item.name_after_keyword("newtype")) {
        parser.newtypes.borrow_mut().insert(name);
    }
    for keyword in ["newtype", "enum", "record", "struct", "external", "type"] {
        for name in own.iter().chain(&foreign).filter_map(|item| item.name_after_keyword(keyword)) {
            parser.type_names.borrow_mut().insert(name);
        }
    }
    for item in own.iter().chain(&foreign) {
        parser.vocabulary.borrow_mut().add_words_of(item);
        if let Some(name) = item.name_after_keyword("fn") {
            parser.functions.borrow_mut().insert(name);
        }
    }

    let (foreign_constants, foreign): (Vec<_>, Vec<_>) =
        foreign.into_iter().partition(|item| item.has_keyword("const"));
    let (constants, own): (Vec<_>, Vec<_>) = own.into_iter().partition(|item| item.has_keyword("const"));
    // A record can contain every other constant, and the records above it.
    let (records, literals): (Vec<_>, Vec<_>) =
        constants.into_iter().chain(foreign_constants).partition(Cursor::ends_with_braces);
    literals.into_iter().chain(records).for_each(|item| one_item(item, context));
    if !has_blocks {
        return own.into_iter().for_each(|item| one_item(item, context));
    }
    let mut service = Vec::new();
    for item in own {
        let is_check = CHECKS.iter().any(|word| item.has_keyword(word));
        let start = cursor.location();
        one_item(item, context);
        service.extend((!is_check).then(|| start..cursor.location()));
    }

    impossible::declare_error(context);
    let boundary = Boundary {
        actors: context.actors.len(),
        types: context.types.len(),
        entities: context.entities.len(),
        errors: context.errors.len(),
        events: context.events.len(),
        commands: context.commands.len(),
    };
    context.outside = Some(OutsideItems { boundary, start: cursor.location(), service });
    for item in foreign {
        match CHECKS.iter().chain(&SERVICE_ONLY).find(|word| item.has_keyword(word)) {
            None => one_item(item, context),
            Some(word) => {
                let message = format!("an `outside` block cannot contain `{word}`");
                let problem = Diagnostic::new(Code::CrossesBoundary, item.location(), message);
                parser.recover::<()>(&item, Err(problem.help("move the item out of the block").into()));
            }
        }
    }
}

/// Parses an item, and reports its error.
pub(super) fn one_item(mut item: Cursor<'_>, context: &mut Context) {
    let parser = item.parser();
    let parsed = parser.locals.scoped(|| items::item(&mut item, context)).and_then(|()| item.finish());
    parser.vocabulary.borrow_mut().bare_inputs = NameSet::default();
    parser.recover(&item, parsed);
    parser.declare_integers(context);
}

/// `outside name { items }`. Returns the items, which are parsed later.
fn outside<'a>(cursor: &mut Cursor<'a>) -> Parsed<Vec<Cursor<'a>>> {
    if let Some(allow) = attributes(cursor)?.allows.first() {
        let problem = Diagnostic::new(Code::UnknownLint, allow.code.at, "a whole block cannot allow a lint");
        cursor.parser().sink.add(problem.help("put the attribute before an item of the block"));
    }
    cursor.word("outside")?;
    cursor.name("the name of the other system")?;
    let body = cursor.group(Delimiter::Brace, "`{` and its items")?;
    let mut items = Cursor::inside(cursor.parser(), &body);
    Ok(std::iter::from_fn(|| items.next_item()).collect())
}
