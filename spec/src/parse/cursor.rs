//! A cursor over tokens. Its errors name the expected and the found token.

use super::token::{End, describe, start_span, words_in};
use super::{Parsed, Parser};
use crate::code::Code;
use crate::diagnostics::{Diagnostic, Edit};
use crate::foreign_words;
use crate::ir::{Name, SpanId};
use crate::name_map::NameSet;
use crate::source::SINGLE_QUOTED;
use crate::spelling::nearest;
use proc_macro2::{Delimiter, Group, Spacing, TokenStream, TokenTree};

/// A sequence of tokens, consumed from left to right.
pub(super) struct Cursor<'a> {
    parser: &'a Parser<'a>,
    tokens: Vec<TokenTree>,
    position: usize,
    /// The token after the sequence. An error about a missing token points to it.
    pub(super) end: End,
    /// The tokens that can follow the sequence, for error messages.
    followers: String,
    /// True if the separator that must follow is missing.
    lacks_separator: bool,
    /// True if the braces at the end of the sequence contain outcomes or effects, whatever stands before them.
    pub(super) ends_with_block: bool,
    /// True between `if` or `match` and its block.
    pub(super) is_before_block: bool,
}

impl<'a> Cursor<'a> {
    /// A cursor over a whole text.
    pub(super) fn over_text(parser: &'a Parser<'a>, tokens: TokenStream) -> Self {
        let tokens = flattened(tokens);
        let end = End::of_input(tokens.last());
        Self::over_tokens(parser, tokens, end)
    }

    /// A cursor over the tokens inside a bracket.
    pub(super) fn inside(parser: &'a Parser<'a>, group: &Group) -> Self {
        Self::over_tokens(parser, flattened(group.stream()), End::closing(group))
    }

    /// The same cursor, which has consumed nothing, with more tokens at its start.
    pub(super) fn preceded_by(mut self, tokens: Vec<TokenTree>) -> Self {
        self.tokens.splice(..0, tokens);
        self
    }

    pub(super) fn over_tokens(parser: &'a Parser<'a>, tokens: Vec<TokenTree>, end: End) -> Self {
        Self {
            parser,
            tokens,
            position: 0,
            end,
            followers: "the end".to_owned(),
            lacks_separator: false,
            ends_with_block: false,
            is_before_block: false,
        }
    }

    /// Sets the tokens that can follow: the separator and, after the last element of a list, the closing bracket.
    pub(super) fn followed_by(mut self, separator: char, end: Option<&End>) -> Self {
        self.followers = match end {
            Some(end) if end.found.starts_with('`') => format!("`{separator}` or {}", end.found),
            _ => format!("`{separator}`"),
        };
        self
    }

    /// Marks the separator as missing.
    pub(super) fn without_separator(mut self) -> Self {
        self.lacks_separator = true;
        self
    }

    pub(super) fn parser(&self) -> &'a Parser<'a> {
        self.parser
    }

    pub(super) fn is_empty(&self) -> bool {
        self.peek().is_none()
    }

    pub(super) fn peek(&self) -> Option<&TokenTree> {
        self.tokens.get(self.position)
    }

    /// The token after the next one.
    pub(super) fn peek_second(&self) -> Option<&TokenTree> {
        self.tokens.get(self.position + 1)
    }

    /// The tokens that have not been consumed.
    pub(super) fn rest(&self) -> &[TokenTree] {
        &self.tokens[self.position..]
    }

    /// Replaces the tokens that have not been consumed.
    pub(super) fn replace_rest(&mut self, tokens: Vec<TokenTree>) {
        self.tokens = tokens;
        self.position = 0;
    }

    /// Consumes a token of the rest out of turn.
    pub(super) fn remove(&mut self, index: usize) {
        self.tokens[self.position..=self.position + index].rotate_right(1);
        self.position += 1;
    }

    /// Returns the two words of `u8::MAX` or the like, if that is next.
    pub(super) fn peek_qualified(&self) -> Option<(String, String)> {
        let [TokenTree::Ident(owner), TokenTree::Punct(first), TokenTree::Punct(second), TokenTree::Ident(name), ..] =
            self.rest()
        else {
            return None;
        };
        if [first.as_char(), second.as_char()] == [':'; 2] { Some((owner.to_string(), name.to_string())) } else { None }
    }

    /// Consumes what [`Cursor::peek_qualified`] has found.
    pub(super) fn skip_qualified(&mut self) {
        self.position += 4;
    }

    /// Returns true if the last token is a pair of braces.
    pub(super) fn ends_with_braces(&self) -> bool {
        matches!(self.tokens.last(), Some(TokenTree::Group(group)) if group.delimiter() == Delimiter::Brace)
    }

    /// Returns true if a name and the braces with the fields of a record are next.
    pub(super) fn peek_record(&self) -> bool {
        match self.rest() {
            [TokenTree::Ident(_), TokenTree::Group(fields), rest @ ..] => {
                fields.delimiter() == Delimiter::Brace
                    && !self.is_before_block
                    && !(self.ends_with_block && rest.is_empty())
            }
            _ => false,
        }
    }

    /// Adds all identifiers in the sequence to `words`, including those inside brackets.
    pub(super) fn collect_words(&self, words: &mut NameSet) {
        for word in words_in(&self.tokens) {
            words.insert(word);
        }
    }

    /// The location of the next token, or of the token after the sequence.
    pub(super) fn location(&self) -> SpanId {
        let span = self.peek().map_or(self.end.span, start_span);
        self.parser.spans.add(span)
    }

    /// The location of the token that was consumed last. For a group, that includes its content.
    pub(super) fn last_location(&self) -> SpanId {
        let last = self.tokens[..self.position].last();
        self.parser.spans.add(last.map_or(self.end.span, TokenTree::span))
    }

    /// Continues behind the first `=>` of the sequence. Returns false if there is none.
    pub(super) fn skip_past_arrow(&mut self) -> bool {
        let is_arrow = |pair: &[TokenTree]| matches!(pair, [TokenTree::Punct(a), TokenTree::Punct(b)] if (a.as_char(), b.as_char()) == ('=', '>'));
        let Some(arrow) = self.tokens.windows(2).position(is_arrow) else { return false };
        self.position = arrow + 2;
        true
    }

    pub(super) fn next(&mut self) -> Option<TokenTree> {
        let token = self.peek()?.clone();
        self.position += 1;
        Some(token)
    }

    /// The error "expected X, found Y" at the next token. If the found word resembles a word in backquotes in `what`,
    /// the error suggests that word.
    pub(super) fn expected(&self, what: &str) -> Diagnostic {
        let (found, at) = match self.peek() {
            Some(TokenTree::Punct(_)) => self.joint_punct(),
            Some(token) => (describe(token), self.location()),
            None => (self.end.found.clone(), self.location()),
        };
        let word = self.peek_any_word().unwrap_or_default();
        let words = what.split('`').skip(1).step_by(2).filter(|word| word.starts_with(char::is_alphabetic));
        let problem = Diagnostic::new(Code::Syntax, at, format!("expected {what}, found {found}"));

        // A word of another language comes first: `not` resembles `none`, and means the opposite. The parser reads such a
        // word wherever its replacement fits, so there is no fix here.
        if found == "`--`" {
            problem.help("a comment begins with `//`").replacing(Some("//"))
        } else if let Some(advice) = foreign_words::operator(&word).or_else(|| foreign_words::clause(&word)) {
            problem.help(advice.help)
        } else if let Some(near) = nearest(&word, words) {
            problem.help(format!("did you mean `{near}`?")).replacing(Some(near))
        } else {
            problem
        }
    }

    /// The next operator with all of its characters, and its location.
    fn joint_punct(&self) -> (String, SpanId) {
        let mut text = String::new();
        for token in &self.tokens[self.position..] {
            let TokenTree::Punct(punct) = token else { break };
            text.push(punct.as_char());
            if punct.spacing() == Spacing::Alone {
                break;
            }
        }
        (format!("`{text}`"), self.location_of(text.chars().count()))
    }

    /// The location of the next `count` tokens. Inside rustc, spans cannot be joined on stable; the location is that
    /// of the first token then.
    fn location_of(&self, count: usize) -> SpanId {
        let (first, last) = (self.tokens[self.position].span(), self.tokens[self.position + count - 1].span());
        self.parser.spans.add(first.join(last).unwrap_or(first))
    }

    /// Returns true if the next token is this word.
    pub(super) fn peek_word(&self, word: &str) -> bool {
        matches!(self.peek(), Some(TokenTree::Ident(ident)) if ident == word)
    }

    /// Returns true if this is the first word of the sequence. Attributes before it have none outside their brackets.
    pub(super) fn has_keyword(&self, word: &str) -> bool {
        let first = self.tokens.iter().find(|token| matches!(token, TokenTree::Ident(_)));
        matches!(first, Some(TokenTree::Ident(ident)) if ident == word)
    }

    /// The second word of the sequence, if this is the first.
    pub(super) fn name_after_keyword(&self, word: &str) -> Option<String> {
        let mut words = self.tokens.iter().filter(|token| matches!(token, TokenTree::Ident(_)));
        self.has_keyword(word).then(|| words.nth(1))?.map(|name| without_raw(&name.to_string()).to_owned())
    }

    /// Consumes this word if it is next.
    pub(super) fn take_word(&mut self, word: &str) -> Option<SpanId> {
        self.peek_word(word).then(|| {
            let at = self.location();
            self.position += 1;
            at
        })
    }

    /// Consumes this word, or returns an error.
    pub(super) fn word(&mut self, word: &str) -> Parsed<SpanId> {
        self.take_word(word).ok_or_else(|| self.expected(&format!("`{word}`")).into())
    }

    /// The next token, if it is a word.
    pub(super) fn peek_any_word(&self) -> Option<String> {
        match self.peek() {
            Some(TokenTree::Ident(ident)) => Some(ident.to_string()),
            _ => None,
        }
    }

    /// Consumes a name: any word that Rust accepts as an identifier.
    pub(super) fn name(&mut self, what: &str) -> Parsed<Name> {
        let name = self.any_name(what)?;
        if matches!(name.text.as_str(), "self" | "Self" | "super" | "crate" | "_") {
            let message = format!("expected {what}, and `{name}` is reserved in Rust");
            return Err(Diagnostic::new(Code::ReservedName, name.at, message).help("choose another name").into());
        }
        Ok(name)
    }

    /// Consumes any word, including `self`.
    pub(super) fn any_name(&mut self, what: &str) -> Parsed<Name> {
        let Some(word) = self.peek_any_word() else {
            return Err(self.expected(what).into());
        };
        let at = self.location();
        self.position += 1;
        Ok(Name { text: without_raw(&word).to_owned(), at })
    }

    /// Consumes this operator if it is next.
    pub(super) fn take_punct(&mut self, punct: &str) -> Option<SpanId> {
        let count = punct.chars().count();
        for (index, expected) in punct.chars().enumerate() {
            let Some(TokenTree::Punct(found)) = self.tokens.get(self.position + index) else { return None };
            let is_last = index + 1 == count;
            if found.as_char() != expected || (!is_last && found.spacing() == Spacing::Alone) {
                return None;
            }
        }
        let at = self.location_of(count);
        self.position += count;
        Some(at)
    }

    /// Consumes this operator, or returns an error.
    pub(super) fn punct(&mut self, punct: &str) -> Parsed<SpanId> {
        self.take_punct(punct).ok_or_else(|| self.expected(&format!("`{punct}`")).into())
    }

    /// Returns true if a comma is next.
    pub(super) fn peek_comma(&self) -> bool {
        matches!(self.peek(), Some(TokenTree::Punct(found)) if found.as_char() == ',')
    }

    /// Returns true if this character follows the next token.
    pub(super) fn is_followed_by(&self, character: char) -> bool {
        matches!(self.peek_second(), Some(TokenTree::Punct(found)) if found.as_char() == character)
    }

    /// Returns true if a bracket of this kind is next.
    pub(super) fn peek_group(&self, delimiter: Delimiter) -> bool {
        matches!(self.peek(), Some(TokenTree::Group(group)) if group.delimiter() == delimiter)
    }

    /// Consumes a bracket of this kind if it is next.
    pub(super) fn take_group(&mut self, delimiter: Delimiter) -> Option<Group> {
        let group = match self.peek() {
            Some(TokenTree::Group(group)) if group.delimiter() == delimiter => group.clone(),
            _ => return None,
        };
        self.position += 1;
        Some(group)
    }

    /// Consumes a bracket of this kind, or returns an error.
    pub(super) fn group(&mut self, delimiter: Delimiter, what: &str) -> Parsed<Group> {
        self.take_group(delimiter).ok_or_else(|| self.expected(what).into())
    }

    /// The next token, if it is a literal.
    pub(super) fn peek_literal(&self) -> Option<syn::Lit> {
        match self.peek() {
            Some(TokenTree::Literal(literal)) => Some(syn::Lit::new(literal.clone())),
            _ => None,
        }
    }

    /// Consumes a string literal.
    pub(super) fn text(&mut self, what: &str) -> Parsed<String> {
        let text = match self.peek_literal() {
            Some(syn::Lit::Str(text)) if text.suffix().is_empty() => {
                self.position += 1;
                return Ok(text.value());
            }
            Some(syn::Lit::Str(text)) if text.suffix() == SINGLE_QUOTED => text.value(),
            Some(syn::Lit::Char(letter)) if letter.suffix().is_empty() => letter.value().to_string(),
            _ => return Err(self.expected(what).into()),
        };

        let at = self.location();
        let right = format!("{text:?}");
        self.parser.correct(at, "a text has double quotes", &right, vec![Edit::replace(at, at, &right)]);
        self.position += 1;
        Ok(text)
    }

    /// Returns an error if a token is left.
    pub(super) fn end(&self, what: &str) -> Parsed<()> {
        if self.is_empty() { Ok(()) } else { Err(self.expected(what).into()) }
    }

    /// Returns an error if a token is left, or if the separator after the sequence is missing.
    pub(super) fn finish(&self) -> Parsed<()> {
        if self.lacks_separator && self.is_empty() {
            return Err(self.expected(&self.followers).into());
        }
        self.end(&self.followers)
    }
}

/// Returns the tokens of a stream. Invisible brackets, which `macro_rules!` inserts, are removed.
fn flattened(stream: TokenStream) -> Vec<TokenTree> {
    let mut tokens = Vec::new();
    for token in stream {
        match token {
            TokenTree::Group(group) if group.delimiter() == Delimiter::None => tokens.extend(flattened(group.stream())),
            other => tokens.push(other),
        }
    }
    tokens
}

pub(super) fn without_raw(word: &str) -> &str {
    word.strip_prefix("r#").unwrap_or(word)
}
