//! Breaks long lines between words.

use textwrap::{Options, WordSeparator, WordSplitter, WrapAlgorithm};

/// Options that fill each line in turn, and break it only at spaces. They name every choice whose default depends on the
/// features of `textwrap`, which another crate of the user may enable.
#[must_use]
pub fn at_spaces(width: usize) -> Options<'static> {
    Options::new(width)
        .word_separator(WordSeparator::AsciiSpace)
        .word_splitter(WordSplitter::NoHyphenation)
        .wrap_algorithm(WrapAlgorithm::FirstFit)
}

/// Breaks a line, and indents its further parts by this number of columns. Colours take no columns, and a word that is
/// too long stays whole.
#[must_use]
pub fn wrap_words(line: &str, width: usize, further_indent: usize) -> String {
    // A path can have millions of short lines. No character has more columns than bytes.
    if line.len() <= width && !line.contains('\n') && !line.ends_with(' ') {
        return line.to_owned();
    }

    let words = line.trim_start_matches(' ');
    let first_indent = &line[..line.len() - words.len()];
    let further_indent = " ".repeat(further_indent);

    let options = at_spaces(width).break_words(false).initial_indent(first_indent).subsequent_indent(&further_indent);
    textwrap::wrap(words, options).join("\n")
}

#[cfg(test)]
mod tests {
    use super::wrap_words;

    #[test]
    fn colours_take_no_columns() {
        let line = "\x1b[1;32mholds\x1b[0m now";
        assert_eq!(wrap_words(line, 9, 0), line);
    }

    #[test]
    fn a_long_word_stays_whole_and_a_wide_letter_takes_two_columns() {
        assert_eq!(wrap_words("  well-known a", 6, 4), "  well-known\n    a");
        assert_eq!(wrap_words("注文 ab", 6, 0), "注文\nab");
    }
}
