//! Expressions with just the parentheses that they need.

use proc_macro2::{TokenStream, TokenTree};
use quote::{ToTokens, quote};

/// The precedence of Rust's operators, from the loosest to the tightest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Precedence {
    /// `if`, `match` and blocks.
    Block,
    Or,
    And,
    Comparison,
    BitOr,
    BitXor,
    BitAnd,
    Shift,
    Sum,
    Product,
    Cast,
    Prefix,
    /// Also names, literals and calls.
    Postfix,
}

/// An expression, and the precedence of its outermost operator.
#[derive(Clone)]
pub(crate) struct Code {
    tokens: TokenStream,
    precedence: Precedence,
}

impl ToTokens for Code {
    fn to_tokens(&self, tokens: &mut TokenStream) {
        self.tokens.to_tokens(tokens);
    }
}

impl Code {
    pub(super) fn new(precedence: Precedence, tokens: TokenStream) -> Self {
        Self { tokens, precedence }
    }

    /// An expression that never needs parentheses.
    pub(super) fn tight(tokens: impl ToTokens) -> Self {
        Self::new(Precedence::Postfix, tokens.into_token_stream())
    }

    fn in_parentheses_if(&self, is_needed: bool) -> TokenStream {
        if is_needed { quote!((#self)) } else { self.tokens.clone() }
    }

    /// Appends a field, an index or a call of a method.
    pub(super) fn then(&self, suffix: impl ToTokens) -> Self {
        let receiver = self.in_parentheses_if(self.precedence < Precedence::Postfix);
        Self::tight(quote!(#receiver #suffix))
    }

    /// Puts `!`, `&` or `*` before it.
    pub(super) fn after(&self, operator: impl ToTokens) -> Self {
        let operand = self.in_parentheses_if(self.precedence < Precedence::Prefix);
        Self::new(Precedence::Prefix, quote!(#operator #operand))
    }

    pub(super) fn cast(&self, ty: impl ToTokens) -> Self {
        let operand = self.in_parentheses_if(self.precedence < Precedence::Cast);
        Self::new(Precedence::Cast, quote!(#operand as #ty))
    }

    pub(super) fn binary(&self, operator: &str, right: &Self) -> Self {
        let precedence = match operator {
            "||" => Precedence::Or,
            "&&" => Precedence::And,
            "|" => Precedence::BitOr,
            "^" => Precedence::BitXor,
            "&" => Precedence::BitAnd,
            "<<" | ">>" => Precedence::Shift,
            "+" | "-" => Precedence::Sum,
            "*" | "/" | "%" => Precedence::Product,
            _ => Precedence::Comparison,
        };
        // After the type of a cast, `<` would begin its arguments.
        let may_end_in_cast =
            self.to_token_stream().into_iter().any(|it| matches!(it, TokenTree::Ident(word) if word == "as"));
        let is_loose =
            self.precedence < precedence || (self.precedence == precedence && precedence == Precedence::Comparison);
        let left = self.in_parentheses_if(is_loose || (matches!(operator, "<" | "<<") && may_end_in_cast));
        let right = right.in_parentheses_if(right.precedence <= precedence);
        let operator: TokenStream = operator.parse().expect("an operator is a token");
        Self::new(precedence, quote!(#left #operator #right))
    }
}
