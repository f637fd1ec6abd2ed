//! The items of a context. The first word selects the production.

use super::attributes::with_rust;
use super::cursor::Cursor;
use super::{
    Parsed, bound, command, control, entity, rule, rust_types, table, types, unknown_word, unsupported, view, wire,
};
use crate::ast::{ActorDecl, Attributes, Context, FieldDecl, SuppliedDecl, TypeDeclKind};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::foreign_words;
use crate::ir::RuleKind;
use crate::spelling::nearest;

/// The keywords of all items.
pub(super) const ALL: [&str; 23] = [
    "wire",
    "const",
    "fn",
    "actor",
    "supplied",
    "newtype",
    "enum",
    "record",
    "external",
    "type",
    "entity",
    "table",
    "error",
    "event",
    "command",
    "view",
    "outside",
    "bound",
    "always",
    "never",
    "reach",
    "hazard",
    "eventually",
];

/// Returns true if an item with this keyword ends with `;` instead of a closing brace. A misspelled keyword counts as
/// the most similar one.
pub(super) fn ends_at_semicolon(word: &str) -> bool {
    if ["timer", "use", "static"].contains(&word) {
        return true;
    }
    let meant = if ALL.contains(&word) { Some(word) } else { synonym(word).or_else(|| nearest(word, ALL)) };
    matches!(
        meant,
        Some(
            "const"
                | "actor"
                | "supplied"
                | "newtype"
                | "external"
                | "type"
                | "always"
                | "never"
                | "reach"
                | "hazard"
                | "eventually"
        )
    )
}

/// The keyword for a word that other languages have in its place.
fn synonym(word: &str) -> Option<&'static str> {
    match word {
        "invariant" | "assert" | "constraint" => Some("always"),
        "interface" => Some("record"),
        _ => None,
    }
}

/// Parses one item and adds it to the context.
pub(super) fn item(cursor: &mut Cursor<'_>, context: &mut Context) -> Parsed<()> {
    let (attributes, mut rust) = with_rust(cursor)?;
    let Some(word) = cursor.peek_any_word() else {
        return Err(cursor.expected("an item such as `entity` or `command`").into());
    };

    let at = cursor.location();
    let meant = synonym(&word).filter(|meant| cursor.take_foreign_word(&[&word], meant).is_some());
    if meant.is_none() {
        cursor.next();
    }

    match meant.unwrap_or(&word) {
        "wire" => context.wire.extend(wire::wire(cursor)?),
        "const" => context.constants.push(super::const_items::const_(cursor, attributes)?),
        "fn" => context.functions.extend(control::fn_(cursor, attributes)?),
        "actor" => context.actors.push(actor(cursor, attributes)?),
        "supplied" => context.supplied.push(supplied(cursor, attributes)?),
        "newtype" => context.types.push(types::newtype(cursor, attributes)?),
        "enum" => context.types.extend(types::enum_(cursor, attributes)?),
        "record" | "struct" => context.types.push(types::record(cursor, attributes)?),
        "external" => context.types.push(types::external(cursor, attributes)?),
        "type" => rust_types::rust_type(cursor, attributes, context)?,
        "entity" => context.entities.push(entity::entity(cursor, attributes)?),
        "table" => context.tables.push(table::table(cursor)?),
        "error" => context.errors.push(types::error(cursor, attributes)?),
        "event" => context.events.push(types::event(cursor, attributes)?),
        "command" => context.commands.push(command::command(cursor, attributes)?),
        "view" => context.views.push(view::view(cursor, attributes)?),
        "bound" => context.bounds.push(bound::bound(cursor, attributes, &mut context.rules)?),
        "always" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Always)?),
        "never" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Never)?),
        "hazard" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Hazard)?),
        "eventually" => context.rules.push(rule::eventually(cursor, attributes)?),
        "reach" => rule::reach(cursor, attributes, &mut context.rules)?,
        _ if let Some(problem) = unsupported::item(&word, at) => return Err(problem.into()),
        _ => {
            let message = format!("no item of a context starts with `{word}`");
            let help = match word.as_str() {
                "timer" | "timeout" | "after" => foreign_words::TIMER,
                _ => return Err(unknown_word(&word, at, message, "items", &ALL).into()),
            };
            return Err(Diagnostic::new(Code::Syntax, at, message).help(help).into());
        }
    }

    if let Some(item) = derivable_item(meant.unwrap_or(&word), context) {
        rust.move_derives_to(item);
    }
    rust.refuse(cursor);
    Ok(())
}

/// The attributes of the last item with this keyword, if it can have derives.
///
/// Rows and types with restricted values get none, because derived code sees their private fields.
fn derivable_item<'c>(keyword: &str, context: &'c mut Context) -> Option<&'c mut Attributes> {
    Some(match keyword {
        "newtype" if matches!(context.types.last()?.kind, TypeDeclKind::Newtype(_, Some(_))) => return None,
        "newtype" | "enum" | "record" | "struct" => &mut context.types.last_mut()?.attributes,
        "event" => &mut context.events.last_mut()?.attributes,
        "error" => &mut context.errors.last_mut()?.attributes,
        "command" => &mut context.commands.last_mut()?.attributes,
        "entity" => &mut context.entities.last_mut()?.attributes,
        _ => return None,
    })
}

/// `supplied name: Type;` or `supplied name: Type isolates;`
fn supplied(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<SuppliedDecl> {
    let field = FieldDecl { attributes, ..types::field(cursor)? };
    Ok(SuppliedDecl { field, isolates: cursor.take_word("isolates").is_some() })
}

/// `actor name;`
fn actor(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<ActorDecl> {
    Ok(ActorDecl { attributes, name: cursor.name("an actor")? })
}
