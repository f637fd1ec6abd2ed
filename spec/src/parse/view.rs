//! Views.

use super::cursor::Cursor;
use super::{Parsed, condition, entity, types};
use crate::ast::{Attributes, SortDecl, ViewDecl};
use crate::code::Code;
use crate::diagnostics::Diagnostic;
use crate::ir::SpanId;
use crate::name_map::NameMap;
use proc_macro2::Delimiter;

/// `view Name(parameters) of Entity by actor { rows all; order by field desc; fresh read_your_writes; show all; }`
pub(super) fn view(cursor: &mut Cursor<'_>, attributes: Attributes) -> Parsed<ViewDecl> {
    let before = cursor.parser().problems();
    let name = cursor.name("a view")?;
    let has_parameters = cursor.peek_group(Delimiter::Parenthesis);
    let parameters = if has_parameters { types::fields(cursor, Delimiter::Parenthesis)? } else { Vec::new() };
    cursor.parser().begin_part(cursor.rest(), &parameters);
    cursor.word("of")?;
    let entity = cursor.name("the entity it reads")?;
    let actors = super::command::by(cursor, "the actor that reads it")?;
    let body = cursor.group(Delimiter::Brace, "`{` and the view's clauses")?;

    let mut view = ViewDecl {
        attributes,
        name,
        parameters,
        entity,
        actors,
        filter: None,
        order: Vec::new(),
        show: None,
        freshness: None,
        whole: true,
    };

    let mut first_uses = NameMap::default();
    let parser = cursor.parser();
    for mut piece in Cursor::inside(parser, &body).split(';') {
        let parsed = check_first_use(&piece, &mut first_uses)
            .and_then(|()| clause(&mut piece, &mut view))
            .and_then(|()| piece.finish());
        parser.recover(&piece, parsed);
    }

    view.whole = parser.problems() == before;
    Ok(view)
}

/// Reports a clause whose keyword occurred before.
fn check_first_use(cursor: &Cursor<'_>, first_uses: &mut NameMap<SpanId>) -> Parsed<()> {
    let Some(word) = cursor.peek_any_word() else { return Ok(()) };
    let at = cursor.location();
    match first_uses.insert(word.as_str(), at) {
        None => Ok(()),
        Some(first) => {
            let problem = Diagnostic::new(Code::DuplicateName, at, format!("a second `{word}` of one view"));
            Err(problem.related(first, "the first one").into())
        }
    }
}

/// `placed.day desc, seats`
fn order(cursor: &mut Cursor<'_>) -> Parsed<Vec<SortDecl>> {
    let mut columns = Vec::new();
    while columns.is_empty() || cursor.take_punct(",").is_some() {
        if let Some(at) = cursor.take_word("self") {
            let problem = Diagnostic::new(Code::Syntax, at, "`order by` names columns, as `show` does");
            return Err(problem.help("leave out `self.`").into());
        }
        let mut names = vec![cursor.name("a column")?];
        while cursor.take_punct(".").is_some() {
            names.push(cursor.name("a field")?);
        }
        let is_descending = cursor.take_word("asc").is_none() && cursor.take_word("desc").is_some();
        columns.push(SortDecl { names, is_descending });
    }
    Ok(columns)
}

fn clause(cursor: &mut Cursor<'_>, view: &mut ViewDecl) -> Parsed<()> {
    if cursor.take_word("rows").is_some() {
        if cursor.take_word("when").or_else(|| cursor.take_foreign_word(&["where", "if"], "when")).is_some() {
            view.filter = Some(condition::condition(cursor)?);
        } else {
            cursor.take_word("all").ok_or_else(|| cursor.expected("`all` or `when` and a condition"))?;
        }
    } else if cursor.take_word("order").is_some() {
        if cursor.take_word("by").is_some() {
            view.order = order(cursor)?;
        } else {
            cursor.take_word("none").ok_or_else(|| cursor.expected("`none` or `by` and the columns"))?;
        }
    } else if cursor.take_word("fresh").is_some() {
        view.freshness = Some(cursor.name("`read_your_writes` or `eventual`")?);
    } else if cursor.take_word("show").is_some() {
        if cursor.take_word("all").is_none() {
            let body = cursor.group(Delimiter::Brace, "`all` or `{` and the fields")?;
            view.show = Some(entity::names(&mut Cursor::inside(cursor.parser(), &body), "a field"));
        }
    } else {
        return Err(cursor.expected("`rows`, `order`, `fresh` or `show`").into());
    }
    Ok(())
}
