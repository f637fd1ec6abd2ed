//! Locations and descriptions of tokens for error messages.

use super::cursor::without_raw;
use crate::source::SINGLE_QUOTED;
use proc_macro2::{Delimiter, Group, Ident, Span, TokenStream, TokenTree};

/// The token after a sequence: its location and its description.
#[derive(Clone)]
pub(super) struct End {
    pub(super) span: Span,
    pub(super) found: String,
}

impl End {
    pub(super) fn before(token: &TokenTree) -> Self {
        let found = match token {
            TokenTree::Punct(punct) if punct.as_char() == '#' => "documentation or an attribute".to_owned(),
            other => describe(other),
        };
        Self { span: start_span(token), found }
    }

    /// The closing bracket of a group.
    pub(super) fn closing(group: &Group) -> Self {
        Self { span: group.span_close(), found: brackets(group.delimiter()).1.to_owned() }
    }

    /// The end of the text. Its location is that of the last token.
    pub(super) fn of_input(last: Option<&TokenTree>) -> Self {
        let span = match last {
            Some(TokenTree::Group(group)) => group.span_close(),
            Some(token) => token.span(),
            None => Span::call_site(),
        };
        Self { span, found: "the end of the text".to_owned() }
    }
}

/// The location where a token starts. For a group, that is the opening bracket.
pub(super) fn start_span(token: &TokenTree) -> Span {
    match token {
        TokenTree::Group(group) => group.span_open(),
        other => other.span(),
    }
}

/// Describes a token for an error message.
pub(super) fn describe(token: &TokenTree) -> String {
    match token {
        TokenTree::Group(group) => brackets(group.delimiter()).0.to_owned(),
        TokenTree::Literal(literal) => shortened(literal.to_string().trim_end_matches(SINGLE_QUOTED)),
        other => format!("`{other}`"),
    }
}

/// Truncates a literal that is long or spans several lines.
fn shortened(literal: &str) -> String {
    let shown: String = literal.chars().take(30).take_while(|character| *character != '\n').collect();
    if shown.len() == literal.len() { format!("`{literal}`") } else { format!("`{shown}`...") }
}

/// The opening and the closing bracket.
fn brackets(delimiter: Delimiter) -> (&'static str, &'static str) {
    match delimiter {
        Delimiter::Parenthesis => ("`(`", "`)`"),
        Delimiter::Brace => ("`{`", "`}`"),
        Delimiter::Bracket => ("`[`", "`]`"),
        Delimiter::None => ("nothing", "nothing"),
    }
}

/// Lists the words in the order of the text, including those inside brackets.
pub(crate) fn words_in(tokens: &[TokenTree]) -> Vec<String> {
    let mut words = Vec::new();
    let mut open = tokens.to_vec();
    while let Some(token) = open.pop() {
        match token {
            TokenTree::Ident(ident) => words.push(without_raw(&ident.to_string()).to_owned()),
            TokenTree::Group(group) => open.extend(group.stream()),
            TokenTree::Punct(_) | TokenTree::Literal(_) => {}
        }
    }
    words.reverse();
    words
}

/// Replaces each `self` by a name.
pub(crate) fn with_self_as(name: &str, tokens: TokenStream) -> TokenStream {
    let each = tokens.into_iter().map(|token| match token {
        TokenTree::Ident(word) if word == "self" => TokenTree::Ident(Ident::new(name, word.span())),
        TokenTree::Group(group) => {
            let mut renamed = Group::new(group.delimiter(), with_self_as(name, group.stream()));
            renamed.set_span(group.span());
            renamed.into()
        }
        other => other,
    });
    each.collect()
}
