//! The input of the macro: the path to the runtime crate, and the declaration or the name of its file.

use crate::expand::{Feature, Runtime};
use proc_macro2::{Delimiter, Literal, Span, TokenStream, TokenTree};

/// The macro's input.
pub(crate) struct Input {
    pub(crate) runtime: Runtime,
    pub(crate) source: Source,
}

/// The source of the declaration.
pub(crate) enum Source {
    /// The tokens between the braces.
    Inline(TokenStream),
    /// The name of a file, relative to the root of the invoking crate.
    File(Literal),
}

impl Input {
    /// Parses `[path to the runtime crate] declaration`. `selvedge::lifecycle!` adds the brackets.
    pub(crate) fn parse(tokens: TokenStream, greatest_feature: Option<Feature>) -> Result<Self, (Span, &'static str)> {
        let mut tokens = tokens.into_iter();
        match tokens.next() {
            Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Bracket => {
                let rest: TokenStream = tokens.collect();
                Ok(Self { runtime: Runtime { path: group.stream(), greatest_feature }, source: parse_source(rest)? })
            }
            _ => Err((Span::call_site(), "call `selvedge::lifecycle!`, which names the runtime crate for this macro")),
        }
    }
}

/// Parses `file = "path"`, or takes all tokens as the declaration.
fn parse_source(tokens: TokenStream) -> Result<Source, (Span, &'static str)> {
    let all: Vec<TokenTree> = tokens.clone().into_iter().collect();
    match all.as_slice() {
        [TokenTree::Ident(file), TokenTree::Punct(equals), rest @ ..] if file == "file" && equals.as_char() == '=' => {
            match rest.iter().flat_map(ungrouped).collect::<Vec<_>>().as_slice() {
                [TokenTree::Literal(name)] => Ok(Source::File(name.clone())),
                [TokenTree::Literal(name), TokenTree::Punct(comma)] if comma.as_char() == ',' => {
                    Ok(Source::File(name.clone()))
                }
                [other, ..] => {
                    Err((other.span(), "expected the file's name and nothing more, as `file = \"agent.life\"`"))
                }
                [] => Err((equals.span(), "expected the file's name, as `file = \"agent.life\"`")),
            }
        }
        _ => Ok(Source::Inline(tokens)),
    }
}

/// Removes the invisible groups in which another macro passes on a `literal` or an `expr`.
fn ungrouped(token: &TokenTree) -> Vec<TokenTree> {
    match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::None => {
            group.stream().into_iter().flat_map(|inner| ungrouped(&inner)).collect()
        }
        _ => vec![token.clone()],
    }
}
