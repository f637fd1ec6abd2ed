//! Mutations that keep the words, brackets and statements of a declaration intact, so that the result is often valid.

use crate::generator::Generator;
use fastrand::Rng;
use std::ops::Range;

/// Mutates the text in `data[..size]` once, and returns its new length. `other` makes some of the mutations, because
/// libFuzzer's own mutator uses coverage data.
pub fn edit(data: &mut [u8], size: usize, seed: u32, other: impl FnOnce(&mut [u8]) -> usize) -> usize {
    let mut rng = Rng::with_seed(seed.into());
    let text = std::str::from_utf8(&data[..size]).ok().filter(|text| !text.is_empty());
    let changed = match (text, rng.u8(..16)) {
        (_, 0) => drawn(&mut rng),
        (Some(text), 1..=9) => edited(text, &mut rng),
        _ => return other(data),
    };
    if changed.is_empty() || changed.len() > data.len() {
        return other(data);
    }
    data[..changed.len()].copy_from_slice(changed.as_bytes());
    changed.len()
}

/// Draws a random declaration.
fn drawn(rng: &mut Rng) -> String {
    Generator::all().outline(rng.u64(..)).to_string()
}

/// Deletes or copies a part of the text, or replaces a part by another one.
fn edited(text: &str, rng: &mut Rng) -> String {
    let parts = if rng.bool() { words(text) } else { statements(text) };
    let [one, two] = [(); 2].map(|()| parts[rng.usize(..parts.len())].clone());
    match rng.u8(..4) {
        0 => replaced(text, one, ""),
        1 => replaced(text, one.start..one.start, &text[two]),
        2 => replaced(text, one, &text[two]),
        _ => swapped(text, one, two),
    }
}

fn replaced(text: &str, at: Range<usize>, by: &str) -> String {
    let blank = if by.is_empty() { "" } else { " " };
    format!("{}{by}{blank}{}", &text[..at.start], &text[at.end..])
}

fn swapped(text: &str, one: Range<usize>, two: Range<usize>) -> String {
    let (first, second) = if one.start <= two.start { (one, two) } else { (two, one) };
    if first.end > second.start {
        return replaced(text, first, "");
    }
    let between = &text[first.end..second.start];
    let (before, behind) = (&text[..first.start], &text[second.end..]);
    format!("{before}{}{between}{}{behind}", &text[second], &text[first])
}

/// The ranges of all words, numbers and punctuation marks; empty only for an empty text.
fn words(text: &str) -> Vec<Range<usize>> {
    let is_of_word = |character: char| character.is_alphanumeric() || character == '_';
    let mut found: Vec<Range<usize>> = Vec::new();
    let mut goes_on = false;
    for (at, character) in text.char_indices() {
        let end = at + character.len_utf8();
        match found.last_mut() {
            Some(last) if goes_on && is_of_word(character) => last.end = end,
            _ => found.push(at..end),
        }
        goes_on = is_of_word(character);
    }
    found
}

/// The ranges of all statements. A statement ends at a `;`, a `,` or a bracket, and contains the brackets inside it.
/// Never empty.
fn statements(text: &str) -> Vec<Range<usize>> {
    let (mut found, mut open, mut start) = (Vec::new(), Vec::new(), 0);
    for (at, byte) in text.bytes().enumerate() {
        match byte {
            b'{' | b'(' | b'[' => {
                open.push(start);
                start = at + 1;
            }
            b'}' | b')' | b']' => {
                found.push(start..at);
                start = open.pop().unwrap_or(at + 1);
                // A block ends its statement; a list in brackets does not.
                if byte == b'}' {
                    found.push(start.min(at)..at + 1);
                    start = at + 1;
                }
            }
            b';' | b',' => {
                found.push(start.min(at)..at + 1);
                start = at + 1;
            }
            _ => {}
        }
    }
    found.push(start.min(text.len())..text.len());
    found
}

#[cfg(test)]
mod tests {
    use super::{edit, statements};

    #[test]
    fn statements_are_whole() {
        let text = "a { b(c, d); e { f } } g";
        let found: Vec<&str> = statements(text).into_iter().map(|range| text[range].trim()).collect();
        assert_eq!(found, ["c,", "d", "b(c, d);", "f", "e { f }", "", "a { b(c, d); e { f } }", "g"]);
    }

    /// Every mutation of every text is valid UTF-8 and fits into the buffer.
    #[test]
    fn every_edit_of_every_text_is_a_text() {
        for text in ["", "}", "{", "größe { } 数 ; ,", "}};)", "context a { enum A { B, C } }"] {
            for seed in 0..2_000 {
                let mut data = vec![0; 4_096];
                data[..text.len()].copy_from_slice(text.as_bytes());
                let size = edit(&mut data, text.len(), seed, |_| text.len());
                std::str::from_utf8(&data[..size]).expect("it is a text");
            }
        }
    }
}
