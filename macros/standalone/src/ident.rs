//! Identifiers that are valid in every edition of Rust.

use proc_macro2::{Ident, Span};

/// The keywords of all editions, sorted.
#[rustfmt::skip]
const KEYWORDS: [&str; 53] = [
    "Self", "_", "abstract", "as", "async", "await", "become", "box", "break", "const", "continue", "crate", "do", "dyn", "else", "enum",
    "extern", "false", "final", "fn", "for", "gen", "if", "impl", "in", "let", "loop", "macro", "match", "mod", "move", "mut", "override",
    "priv", "pub", "ref", "return", "self", "static", "struct", "super", "trait", "true", "try", "type", "typeof", "unsafe", "unsized",
    "use", "virtual", "where", "while", "yield",
];

/// Returns true unless a name is written as Rust writes types.
#[must_use]
pub fn could_be_variable(ident: &Ident) -> bool {
    !ident.to_string().starts_with(char::is_uppercase)
}

/// Makes an identifier. A keyword becomes a raw identifier, or gets a `_` where Rust has no raw form.
#[must_use]
pub fn identifier(text: &str, span: Span) -> Ident {
    if text.is_empty() {
        return Ident::new("__", span);
    }
    if matches!(text, "self" | "Self" | "super" | "crate" | "_") {
        return Ident::new(&format!("{text}_"), span);
    }
    // A change of case drops the `_` of a name such as `_2FA`.
    if text.starts_with(char::is_numeric) {
        return Ident::new(&format!("_{text}"), span);
    }
    // A raw identifier is valid in every edition, so the list need not be kept by edition. No keyword is longer than
    // `abstract`.
    if text.len() <= 8 && KEYWORDS.binary_search(&text).is_ok() {
        return Ident::new_raw(text, span);
    }
    Ident::new(text, span)
}

#[cfg(test)]
mod tests {
    use super::{Ident, KEYWORDS, Span, identifier};

    #[test]
    fn keywords_are_those_of_the_parser_and_of_later_editions() {
        assert!(KEYWORDS.is_sorted());
        assert!(KEYWORDS.iter().all(|word| word.len() <= 8));
        let is_word = |word: &&str| *word == "gen" || syn::parse_str::<Ident>(word).is_err();
        assert!(KEYWORDS.iter().all(is_word));
        let others = ["default", "union", "raw", "safe", "auto", "yeet", "r#type", "Type", "macro_rules", "a"];
        assert!(!others.iter().any(is_word));
    }

    #[test]
    fn every_keyword_becomes_an_identifier() {
        for word in KEYWORDS {
            let ident = identifier(word, Span::call_site()).to_string();
            assert!(syn::parse_str::<Ident>(&ident).is_ok(), "{ident}");
        }
    }
}
