//! The items of a context. The first word selects the production.

use super::attributes::with_rust;
use super::cursor::Cursor;
use super::{Parsed, bound, command, entity, literal, rule, rust_types, table, types, unknown_word, view, wire};
use crate::ast::{ActorDecl, Attributes, Context, FieldDecl, SuppliedDecl, TypeDeclKind};
use crate::code::Code;
use crate::diagnostics::Problem;
use crate::foreign_words;
use crate::internal::actor_list_name;
use crate::ir::{Name, RuleKind};
use crate::spelling::nearest;

/// The keywords of all items.
pub(super) const ALL: [&str; 22] = [
    "wire",
    "const",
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
    if word == "timer" {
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
        "struct" | "interface" => Some("record"),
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
        "const" => context.constants.push(literal::const_(cursor, attributes)?),
        "actor" => context.actors.push(actor(cursor, attributes)?),
        "supplied" => context.supplied.push(supplied(cursor, attributes)?),
        "newtype" => context.types.push(types::newtype(cursor, attributes)?),
        "enum" => context.types.push(types::enum_(cursor, attributes)?),
        "record" => context.types.push(types::record(cursor, attributes)?),
        "external" => context.types.push(types::external(cursor, attributes)?),
        "type" => rust_types::rust_type(cursor, attributes, context)?,
        "entity" => context.entities.push(entity::entity(cursor, attributes)?),
        "table" => context.tables.push(table::table(cursor)?),
        "error" => context.errors.push(types::error(cursor, attributes)?),
        "event" => context.events.push(types::event(cursor, attributes)?),
        "command" => {
            let command = command::command(cursor, attributes)?;
            declare_actor_list(&command.actors, context);
            context.commands.push(command);
        }
        "view" => {
            let view = view::view(cursor, attributes)?;
            declare_actor_list(&view.actors, context);
            context.views.push(view);
        }
        "bound" => context.bounds.push(bound::bound(cursor, attributes, &mut context.rules)?),
        "always" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Always)?),
        "never" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Never)?),
        "hazard" => context.rules.push(rule::rule(cursor, attributes, RuleKind::Hazard)?),
        "eventually" => context.rules.push(rule::eventually(cursor, attributes)?),
        "reach" => rule::reach(cursor, attributes, &mut context.rules)?,
        _ => {
            let message = format!("no item of a context starts with `{word}`");
            let help = match word.as_str() {
                "timer" | "timeout" | "after" => foreign_words::TIMER,
                _ => return Err(unknown_word(&word, at, message, "items", &ALL).into()),
            };
            return Err(Problem::new(Code::Syntax, at, message).help(help).into());
        }
    }

    if let Some(name) = derivable_type(meant.unwrap_or(&word), context) {
        rust.derive_for(&name, &mut context.extras);
    }
    rust.refuse(cursor);
    Ok(())
}

/// The generated type that gets the derives of the last item with this keyword.
///
/// Rows and types with restricted values get none, because derived code sees their private fields.
fn derivable_type(keyword: &str, context: &Context) -> Option<String> {
    let name = match keyword {
        "newtype" if matches!(context.types.last()?.kind, TypeDeclKind::Newtype(_, Some(_))) => return None,
        "newtype" | "enum" | "record" => &context.types.last()?.name,
        // In a machine, these can share a name with each other and with a type.
        "event" => return Some(format!("event {}", context.events.last()?.name)),
        "error" => return Some(format!("error {}", context.errors.last()?.name)),
        "command" => return Some(format!("command {}", context.commands.last()?.name)),
        "entity" => return Some(format!("{}State", context.entities.last()?.name)),
        _ => return None,
    };
    Some(name.text.clone())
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

/// Declares a list of several actors at its first use, so that those of the service precede the outside ones.
fn declare_actor_list(members: &[Name], context: &mut Context) {
    let [first, _, ..] = members else { return };
    let text = actor_list_name(members);
    if context.actors.iter().all(|actor| actor.name.text != text) {
        context.actors.push(ActorDecl { attributes: Attributes::default(), name: Name { text, at: first.at } });
    }
}
