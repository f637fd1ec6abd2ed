//! Error recovery: splits a sequence of tokens into items or list elements before they are parsed, so that an error in
//! one of them does not affect the others.

use super::cursor::Cursor;
use super::items;
use super::token::End;
use proc_macro2::{Delimiter, TokenTree};

impl<'a> Cursor<'a> {
    /// Consumes the tokens of the next item, up to its `;` or closing brace. If that is missing, the item ends before
    /// the next token that can only start an item.
    pub(super) fn next_item(&mut self) -> Option<Cursor<'a>> {
        self.peek()?;
        let mut taken = self.leading_attributes();
        if matches!(self.peek_second(), Some(TokenTree::Ident(word)) if word == "fn") {
            self.take_word("const");
        }
        // The item's own keyword and name cannot start the next item.
        let head = taken.len() + 2;
        let needs_semicolon = self.peek_any_word().is_some_and(|word| items::ends_at_semicolon(&word));
        let mut end = self.end.clone();
        let mut is_closed = !needs_semicolon;
        while let Some(next) = self.peek() {
            let is_separator = is_punct(next, ';');
            if is_separator || (taken.len() >= head && self.starts_item()) {
                end = End::before(next);
                if is_separator {
                    is_closed = true;
                    self.next();
                }
                break;
            }
            let closes = match next {
                _ if belongs_to_timer(&taken, next) => None,
                TokenTree::Group(group) if group.delimiter() == Delimiter::Brace && !needs_semicolon => {
                    Some(End::closing(group))
                }
                _ => None,
            };
            taken.extend(self.next());
            if let Some(closing) = closes {
                end = closing;
                self.take_punct(";");
                break;
            }
        }
        let item = Cursor::over_tokens(self.parser(), taken, end).followed_by(';', None);
        Some(if is_closed { item } else { item.without_separator() })
    }

    /// Consumes the tokens up to the next `separator`, which must come.
    pub(super) fn take_until(&mut self, separator: char) -> Cursor<'a> {
        let mut taken = Vec::new();
        while let Some(token) = self.next() {
            if is_punct(&token, separator) {
                return Cursor::over_tokens(self.parser(), taken, End::before(&token)).followed_by(separator, None);
            }
            taken.push(token);
        }
        Cursor::over_tokens(self.parser(), taken, self.end.clone()).followed_by(separator, None).without_separator()
    }

    /// Returns true if the next tokens can only start an item: an attribute, or an item keyword followed by a name.
    fn starts_item(&self) -> bool {
        match (self.peek(), self.peek_second()) {
            (Some(hash), Some(TokenTree::Group(_))) => is_punct(hash, '#'),
            (Some(TokenTree::Ident(word)), Some(TokenTree::Ident(name))) => {
                let is_name = !["in", "is", "implies", "leads", "of", "on", "as", "due", "when", "from", "reads"]
                    .iter()
                    .any(|word| name == word);
                // These are common names of fields, which any word may follow.
                let is_keyword = !["table", "const", "outside", "supplied", "type"].iter().any(|name| word == name);
                is_name && is_keyword && items::ALL.iter().any(|item| word == item)
            }
            _ => false,
        }
    }

    fn leading_attributes(&mut self) -> Vec<TokenTree> {
        let mut taken = Vec::new();
        while self.peek().is_some_and(|token| is_punct(token, '#')) {
            taken.extend(self.next());
            if matches!(self.peek(), Some(TokenTree::Group(_))) {
                taken.extend(self.next());
            }
        }
        taken
    }

    /// Splits the rest of the sequence at each `separator`. A trailing separator is allowed.
    pub(super) fn split(&mut self, separator: char) -> Vec<Cursor<'a>> {
        self.split_at(&[separator])
    }

    /// Does the same at each of several separators. Errors name only the first.
    pub(super) fn split_at(&mut self, separators: &[char]) -> Vec<Cursor<'a>> {
        let separator = separators[0];
        let mut pieces = Vec::new();
        let mut piece = Vec::new();
        while let Some(token) = self.next() {
            if matches!(&token, TokenTree::Punct(punct) if separators.contains(&punct.as_char())) {
                let piece = Cursor::over_tokens(self.parser(), std::mem::take(&mut piece), End::before(&token));
                pieces.push(piece.followed_by(separator, None));
            } else {
                piece.push(token);
            }
        }
        if !piece.is_empty() {
            let piece = Cursor::over_tokens(self.parser(), piece, self.end.clone());
            pieces.push(piece.followed_by(separator, Some(&self.end)));
        }
        pieces
    }

    /// Splits the rest of the sequence as [`Cursor::split`] does, except that `word { ... }` is a piece without a
    /// separator. Returns these blocks, and all other pieces.
    pub(super) fn split_blocks(&mut self, word: &str, separator: char) -> (Vec<Cursor<'a>>, Vec<Cursor<'a>>) {
        let (mut blocks, mut rest) = (Vec::new(), Vec::new());
        let mut starts_piece = true;
        while let Some(token) = self.peek() {
            let body = match self.peek_second() {
                Some(TokenTree::Group(group)) if starts_piece && self.peek_word(word) => Some(group.clone()),
                _ => None,
            };
            starts_piece = is_punct(token, separator);
            match body.filter(|body| body.delimiter() == Delimiter::Brace) {
                Some(body) => {
                    let tokens = self.next().into_iter().chain(self.next()).collect();
                    blocks.push(Cursor::over_tokens(self.parser(), tokens, End::closing(&body)));
                    starts_piece = true;
                    if self.peek().is_some_and(|token| is_punct(token, separator)) {
                        self.next();
                    }
                }
                None => rest.extend(self.next()),
            }
        }
        (blocks, Cursor::over_tokens(self.parser(), rest, self.end.clone()).split(separator))
    }
}

pub(super) fn is_punct(token: &TokenTree, character: char) -> bool {
    matches!(token, TokenTree::Punct(punct) if punct.as_char() == character)
}

/// Returns true for braces in the condition of a `due`: the states after `in`, or the fields of a record.
fn belongs_to_timer(taken: &[TokenTree], next: &TokenTree) -> bool {
    let TokenTree::Group(group) = next else { return false };
    let is_word = |token: &TokenTree, word: &str| matches!(token, TokenTree::Ident(ident) if ident == word);
    if !taken.iter().any(|token| is_word(token, "due")) {
        return false;
    }

    // The second token of an outcome is a word.
    let has_fields = group.stream().into_iter().nth(1).is_some_and(|second| is_punct(&second, '='));
    has_fields || taken.last().is_some_and(|last| is_word(last, "in"))
}
