//! Effects as other languages spell them. Each function consumes and reports such a spelling if it is next.

use super::{EFFECTS, also, changed_row, values};
use crate::ast::{AlsoDecl, EffectDecl, TargetDecl};
use crate::diagnostics::Edit;
use crate::ir::Name;
use crate::parse::cursor::Cursor;
use crate::parse::{Parsed, operand};
use proc_macro2::{Delimiter, Group, TokenTree};

/// Words for effects, with those of the language.
const SYNONYMS: [(&[&str], &str); 4] = [
    (&["insert"], "create"),
    (&["update"], "set"),
    (&["throw", "raise", "fail", "error"], "reject"),
    (&["publish"], "emit"),
];

/// `insert`, `throw` and the like. Returns the word that was meant.
pub(super) fn effect_word(cursor: &mut Cursor<'_>) -> Option<Name> {
    SYNONYMS.into_iter().find_map(|(words, right)| {
        let at = cursor.take_foreign_word(words, right)?;
        Some(Name { text: right.to_owned(), at })
    })
}

/// `update Entity[key] { a = 1 }`, `update Entity[key] set { a = 1 }` or `update Entity[key] { effects }`, also with `set`
/// for `update`
pub(super) fn update(cursor: &mut Cursor<'_>) -> Parsed<Option<EffectDecl>> {
    let [TokenTree::Ident(word), TokenTree::Ident(_), TokenTree::Group(key), .., TokenTree::Group(body)] =
        cursor.rest()
    else {
        return Ok(None);
    };
    if !(word == "update" || word == "set") || key.delimiter() != Delimiter::Bracket {
        return Ok(None);
    }
    let has_effects = starts_with_effect(body);

    let parser = cursor.parser();
    let at = cursor.any_name("an effect")?.at;
    let message = "another row is changed by `also`";
    let mut edits = vec![Edit::replace(at, at, "also")];
    if has_effects {
        let change = also(cursor)?;
        parser.correct(at, message, &format!("also {}[...] {{ ... }}", change.entity), edits);
        return Ok(Some(EffectDecl::Also(at, change)));
    }

    let entity = cursor.name("the entity of another row")?;
    let key = cursor.group(Delimiter::Bracket, "`[` and what names the row")?;
    let target = TargetDecl::One(operand::row_key(cursor, &key)?);
    let row = changed_row(&entity, &target);

    let start = cursor.location();
    edits.push(Edit::before(start, if cursor.take_word("set").is_some() { "{ " } else { "{ set " }));
    let effects = vec![EffectDecl::Set(at, values(cursor, Some(&row))?)];
    edits.push(Edit::after(cursor.last_location(), " }"));

    parser.correct(at, message, &format!("also {row} {{ set {{ ... }} }}"), edits);
    Ok(Some(EffectDecl::Also(at, AlsoDecl { entity, target, effects })))
}

/// Returns true if braces contain effects, and not the values of fields.
fn starts_with_effect(body: &Group) -> bool {
    let mut tokens = body.stream().into_iter();
    let is_effect =
        matches!(tokens.next(), Some(TokenTree::Ident(word)) if EFFECTS.iter().any(|effect| word == effect));
    is_effect && !matches!(tokens.next(), Some(TokenTree::Punct(punct)) if punct.as_char() != ',')
}

/// `({ a = 1 })` after an event or an error. Returns a cursor before the braces.
pub(super) fn values_in_parentheses<'a>(cursor: &mut Cursor<'a>) -> Option<Cursor<'a>> {
    let parser = cursor.parser();
    let Some(TokenTree::Group(group)) = cursor.peek().cloned() else { return None };
    let inside = Cursor::inside(parser, &group);
    if group.delimiter() != Delimiter::Parenthesis || inside.rest().len() != 1 || !inside.ends_with_braces() {
        return None;
    }
    cursor.next();

    let (open, close) = parser.brackets(&group);
    let edits = vec![Edit::replace(open, open, " "), Edit::replace(close, close, "")];
    parser.correct(open, "the fields need only braces", "Name { field = value }", edits);
    Some(inside)
}
