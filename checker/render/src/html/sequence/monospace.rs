//! Measures and wraps text in the monospaced font of the diagram.

use selvedge_report::report::wrapping::at_spaces;
use std::borrow::Cow;

/// The width of a character, in tenths of a pixel.
const CHAR_TENTHS: usize = 74;

/// The width of this many characters.
pub(super) fn width_of(chars: usize) -> usize {
    (chars * CHAR_TENTHS).div_ceil(10)
}

/// The number of characters that fit into a width.
pub(super) fn chars_in(width: usize) -> usize {
    width * 10 / CHAR_TENTHS
}

pub(super) fn shortened(name: &str, max_chars: usize) -> String {
    if name.chars().count() <= max_chars {
        name.to_owned()
    } else {
        name.chars().take(max_chars - 1).chain(['…']).collect()
    }
}

/// Wraps a text between words, and inside a word that is longer than a line.
pub(super) fn wrapped(content: &str, max_chars: usize) -> Vec<String> {
    let words: Vec<&str> = content.split_whitespace().collect();
    if words.is_empty() {
        return Vec::new();
    }
    textwrap::wrap(&words.join(" "), at_spaces(max_chars)).into_iter().map(Cow::into_owned).collect()
}

#[cfg(test)]
mod tests {
    use super::wrapped;

    #[test]
    fn lines_keep_to_their_width() {
        assert_eq!(wrapped("a bb ccc", 4), ["a bb", "ccc"]);
        assert_eq!(wrapped("abcdefg h", 3), ["abc", "def", "g h"]);
        assert!(wrapped("", 3).is_empty());
    }
}
