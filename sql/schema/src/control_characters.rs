//! Keeps control characters out of the constants of a script.
//!
//! The program `sqlite3` drops a carriage return at the end of a line, and editors convert it. This is the last step in
//! writing a script, because the names of indexes are hashes of their definitions with plain constants.

use crate::dialect::Dialect;

/// Rewrites each constant that contains a control character other than a line feed or a tab.
pub(crate) fn escaped(script: &str, dialect: Dialect) -> String {
    let mut out = String::with_capacity(script.len());
    let mut rest = script;
    while !rest.is_empty() {
        let (token, later) = rest.split_at(token_length(rest));
        let constant = token.strip_prefix('\'').and_then(|inside| inside.strip_suffix('\''));
        match constant {
            Some(inside) if inside.contains(|c: char| c.is_ascii_control() && !matches!(c, '\n' | '\t')) => {
                out.push_str(&escaped_constant(&inside.replace("''", "'"), dialect));
            }
            _ => out.push_str(token),
        }
        rest = later;
    }
    out
}

/// The length of the constant, quoted name or comment with which a text begins, or else of its first character.
fn token_length(text: &str) -> usize {
    let through = |end: char, from: usize| text[from..].find(end).map_or(text.len(), |at| from + at + 1);
    match text.chars().next() {
        Some('-') if text.starts_with("--") => through('\n', 0),
        Some(quote @ ('\'' | '"')) => {
            let mut length = through(quote, 1);
            // A doubled quote stands for itself.
            while text[length..].starts_with(quote) {
                length = through(quote, length + 1);
            }
            length
        }
        first => first.map_or(0, char::len_utf8),
    }
}

fn escaped_constant(value: &str, dialect: Dialect) -> String {
    match dialect {
        Dialect::Postgres => {
            let escape = |c: char| match c {
                c if c.is_ascii_control() || matches!(c, '\'' | '\\') => format!("\\x{:02x}", u32::from(c)),
                c => c.to_string(),
            };
            format!("E'{}'", value.chars().map(escape).collect::<String>())
        }
        // `SQLite` has no escapes, and allows no function in the default of an added column.
        Dialect::Sqlite => {
            format!("(CAST(x'{}' AS text))", value.bytes().map(|byte| format!("{byte:02x}")).collect::<String>())
        }
    }
}
