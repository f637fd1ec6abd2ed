//! Tokens with comments, documentation and line breaks, which the Rust tokenizer discards.

use proc_macro2::{Delimiter, Spacing, TokenStream, TokenTree};
use std::ops::Range;

/// A token, a bracket with its content, or a comment.
#[derive(Debug)]
pub(super) struct SyntaxNode<'t> {
    pub(super) kind: SyntaxKind<'t>,
    /// The number of line breaks before the node.
    pub(super) lines: usize,
}

#[derive(Debug)]
pub(super) enum SyntaxKind<'t> {
    Word(&'t str),
    Literal(&'t str),
    Operator(&'t str),
    /// `/// text` or `/** text */`, as written.
    Docs(&'t str),
    /// The content of `#[ ]`.
    Attribute(Vec<SyntaxNode<'t>>),
    /// `// text` or `/* text */`, as written.
    Comment(&'t str),
    /// The opening bracket, its content, and the closing bracket.
    Group(&'t str, Vec<SyntaxNode<'t>>, &'t str),
}

/// Operators with several characters.
const OPERATORS: [&str; 23] = [
    "<<=", ">>=", "<<", ">>", "|=", "&=", "^=", "+=", "-=", "*=", "/=", "%=", "..=", "..", "==", "!=", "<=", ">=",
    "=>", "->", "&&", "||", "::",
];

impl<'t> SyntaxNode<'t> {
    /// Returns true if the node is this operator.
    pub(super) fn is_operator(&self, operator: &str) -> bool {
        matches!(self.kind, SyntaxKind::Operator(found) if found == operator)
    }

    /// Returns true if the node is this word.
    pub(super) fn is_word(&self, word: &str) -> bool {
        matches!(self.kind, SyntaxKind::Word(found) if found == word)
    }

    /// Returns the content if the node is a bracket that opens with `open`.
    pub(super) fn group(&self, open: &str) -> Option<&[SyntaxNode<'t>]> {
        match &self.kind {
            SyntaxKind::Group(found, inner, _) if *found == open => Some(inner),
            _ => None,
        }
    }

    /// Returns true if the node belongs to the statement after it: documentation, an attribute or a comment.
    pub(super) fn leads(&self) -> bool {
        matches!(self.kind, SyntaxKind::Docs(_) | SyntaxKind::Attribute(_) | SyntaxKind::Comment(_))
    }

    /// Returns true for a comment that extends to the end of its line.
    pub(super) fn ends_line(&self) -> bool {
        matches!(self.kind, SyntaxKind::Comment(text) if text.starts_with("//"))
    }
}

/// Converts `tokens`, which were parsed from `range` of `text`, to nodes.
pub(super) fn nodes<'t>(text: &'t str, tokens: &TokenStream, range: Range<usize>) -> Vec<SyntaxNode<'t>> {
    let mut reader = NodeReader { text, position: range.start, lines: 0, nodes: Vec::new() };
    let tokens: Vec<TokenTree> = bare(tokens);
    let mut rest = &tokens[..];
    while let Some(first) = rest.first() {
        let taken = reader.token(first, rest);
        rest = &rest[taken..];
    }
    reader.between(range.end);
    reader.nodes
}

/// Returns the tokens without invisible brackets.
fn bare(tokens: &TokenStream) -> Vec<TokenTree> {
    let bare = |token: TokenTree| match token {
        TokenTree::Group(group) if group.delimiter() == Delimiter::None => group.stream().into_iter().collect(),
        token => vec![token],
    };
    tokens.clone().into_iter().flat_map(bare).collect()
}

struct NodeReader<'t> {
    text: &'t str,
    position: usize,
    /// The number of line breaks since the last node.
    lines: usize,
    nodes: Vec<SyntaxNode<'t>>,
}

impl<'t> NodeReader<'t> {
    fn push(&mut self, kind: SyntaxKind<'t>, end: usize) {
        self.nodes.push(SyntaxNode { kind, lines: std::mem::take(&mut self.lines) });
        self.position = end;
    }

    /// Converts the first of `rest`, together with the tokens that belong to it. Returns their number.
    fn token(&mut self, first: &TokenTree, rest: &[TokenTree]) -> usize {
        let text = self.text;
        let range = match first {
            TokenTree::Group(group) => group.span_open().byte_range(),
            token => token.span().byte_range(),
        };
        self.between(range.start);

        match (first, rest.get(1)) {
            (TokenTree::Group(group), _) => {
                let close = group.span_close().byte_range();
                let inner = nodes(text, &group.stream(), range.end..close.start);
                self.push(SyntaxKind::Group(&text[range], inner, &text[close.clone()]), close.end);
                1
            }
            (TokenTree::Punct(hash), Some(TokenTree::Group(group))) if hash.as_char() == '#' => {
                // A doc comment arrives as the tokens of an attribute, so only the text tells them apart.
                if text[range.clone()].starts_with('/') {
                    self.push(SyntaxKind::Docs(text[range.clone()].trim_end()), range.end);
                } else {
                    let (open, close) = (group.span_open().byte_range(), group.span_close().byte_range());
                    self.push(SyntaxKind::Attribute(nodes(text, &group.stream(), open.end..close.start)), close.end);
                }
                2
            }
            (TokenTree::Punct(_), _) => {
                let joint = rest.iter().take_while(|token| is_joint(token)).count() + 1;
                let at = range.start;
                let found = OPERATORS.iter().find(|word| word.len() <= joint && text[at..].starts_with(**word));
                let length = found.map_or(range.len(), |word| word.len());
                self.push(SyntaxKind::Operator(&text[at..at + length]), at + length);
                found.map_or(1, |word| word.len())
            }
            (TokenTree::Ident(_), _) => {
                self.push(SyntaxKind::Word(&text[range.clone()]), range.end);
                1
            }
            (TokenTree::Literal(_), _) => {
                self.push(SyntaxKind::Literal(&text[range.clone()]), range.end);
                1
            }
        }
    }

    /// Converts white space and comments up to `end`.
    fn between(&mut self, end: usize) {
        while self.position < end {
            let rest = &self.text[self.position..end];
            if rest.starts_with("//") {
                let length = rest.find('\n').unwrap_or(rest.len());
                self.push(SyntaxKind::Comment(rest[..length].trim_end()), self.position + length);
            } else if rest.starts_with("/*") {
                let length = crate::source::opaque_length(rest);
                self.push(SyntaxKind::Comment(&rest[..length]), self.position + length);
            } else {
                let blank = rest.chars().next().unwrap_or('\n');
                self.lines += usize::from(blank == '\n');
                self.position += blank.len_utf8();
            }
        }
    }
}

fn is_joint(token: &TokenTree) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.spacing() == Spacing::Joint)
}
