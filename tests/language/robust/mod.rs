//! Invalid text causes errors and never a panic, neither in the parser nor in any later stage.
//!
//! The random edits have fixed seeds.

mod edits;
mod gaps;
mod many;
mod names;
mod nesting;
pub(crate) mod random;
mod sizes;
pub(crate) mod survive;
mod texts;

use proc_macro2::{Delimiter, TokenStream, TokenTree};
use selvedge_spec::source;
use selvedge_tests::scaled;

const LOOM_AGENT: &str = include_str!("../../../model/src/loom_agent.rs");

/// The declaration of `LoomAgent`, from its first word to its closing brace.
fn loom_agent() -> &'static str {
    let declaration = source::lifecycles(LOOM_AGENT).expect("the file is made of tokens").remove(0);
    let mut places = declaration.into_iter().map(|token| token.span().byte_range());
    let first = places.next().expect("the declaration is not empty");
    let last = places.last().expect("the declaration has a body");
    &LOOM_AGENT[first.start..last.end]
}

/// The tokens of a text, including brackets.
pub(crate) fn words(text: &str) -> Vec<String> {
    fn add(stream: TokenStream, words: &mut Vec<String>) {
        for token in stream {
            match token {
                TokenTree::Group(group) => {
                    let (open, close) = match group.delimiter() {
                        Delimiter::Parenthesis => ("(", ")"),
                        Delimiter::Brace => ("{", "}"),
                        Delimiter::Bracket => ("[", "]"),
                        Delimiter::None => ("", ""),
                    };
                    words.push(open.to_owned());
                    add(group.stream(), words);
                    words.push(close.to_owned());
                }
                other => words.push(other.to_string()),
            }
        }
    }
    let mut words = Vec::new();
    add(source::tokens(text).expect("the text is made of tokens"), &mut words);
    joined(words)
}

/// Joins adjacent punctuation characters to one word.
fn joined(words: Vec<String>) -> Vec<String> {
    let pairs = ["->", "..=", "=>", "==", "!=", "<=", ">=", "&&", "||", ".."];
    let mut joined: Vec<String> = Vec::new();
    for word in words {
        match joined.last_mut() {
            Some(last) if pairs.contains(&format!("{last}{word}").as_str()) => last.push_str(&word),
            _ => joined.push(word),
        }
    }
    joined
}

/// The step size for complete lists of cases; 1 in long runs.
fn stride(usual: usize) -> usize {
    if cases() > USUAL_CASES { 1 } else { usual }
}

/// The number of cases outside long runs.
const USUAL_CASES: usize = 4_000;

/// The number of cases.
pub(crate) fn cases() -> usize {
    scaled(USUAL_CASES)
}
