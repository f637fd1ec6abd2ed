//! Quotes the texts of a log in messages and in proposed options.

/// The greatest number of characters that a report shows of a value which the user may have to copy into an option.
pub(crate) const LONGEST_VALUE: usize = 500;

/// The first characters of a text, with a mark if it has more.
pub(crate) fn abridged(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}...", &text[..end]),
        None => text.to_owned(),
    }
}

/// A value of the log in backticks, to be copied into an option. Only characters that cannot be seen are escaped.
pub(crate) fn quoted_value(text: &str) -> String {
    format!("`{}`", abridged(text, LONGEST_VALUE).chars().map(visible).collect::<String>())
}

fn visible(character: char) -> String {
    if matches!(character, '\'' | '"' | '\\') { character.to_string() } else { character.escape_debug().to_string() }
}

/// A word as a POSIX shell reads it.
pub(crate) fn for_shell(word: &str) -> String {
    if word.chars().all(|character| character.is_alphanumeric() || "_-=.:/@+,".contains(character)) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}
