//! Unique identifiers for an exported system.

use std::collections::BTreeSet;
use std::fmt::Write as _;

/// The rules of a target language for its identifiers.
#[derive(Clone, Copy, Debug)]
pub(super) struct Naming {
    /// Its keywords, in lower case.
    pub(super) reserved: &'static [&'static str],
    /// The text after a name that the author has chosen entirely.
    pub(super) suffix: &'static str,
}

/// Creates identifiers. All identifiers of an export come from one instance, so that none shadows another.
#[derive(Clone, Debug)]
pub(super) struct Identifiers {
    naming: Naming,
    given: BTreeSet<String>,
}

impl Identifiers {
    pub(super) fn new(naming: Naming) -> Self {
        Self { naming, given: BTreeSet::new() }
    }

    /// Creates the identifier of an entity, a field or a command.
    pub(super) fn give_declared(&mut self, declared: &str) -> String {
        self.give(&format!("{declared}{}", self.naming.suffix))
    }

    /// Creates an identifier that resembles `wanted`. Identifiers differ in more than case, because some languages
    /// ignore case.
    pub(super) fn give(&mut self, wanted: &str) -> String {
        let mut name = spelled(wanted);
        while self.naming.reserved.contains(&name.to_lowercase().as_str()) || !self.given.insert(name.to_lowercase()) {
            name.push('_');
        }
        name
    }
}

/// Replaces characters other than ASCII letters, digits and `_`. The result begins with a letter.
fn spelled(wanted: &str) -> String {
    let mut name = String::new();
    for letter in wanted.chars() {
        match letter {
            'a'..='z' | 'A'..='Z' | '0'..='9' | '_' => name.push(letter),
            ' ' => name.push('_'),
            '-' => name.push('m'),
            other => {
                let _ = write!(name, "u{:x}", u32::from(other));
            }
        }
    }
    if name.starts_with(|first: char| first.is_ascii_alphabetic()) { name } else { format!("x{name}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_two_are_alike_and_none_is_a_word_of_the_language() {
        let mut names = Identifiers::new(Naming { reserved: &["run"], suffix: "" });
        let given = ["run", "Run", "ünit", "_x", "x_x", "run_"].map(|name| names.give(name));
        assert_eq!(given, ["run_", "Run__", "ufcnit", "x_x", "x_x_", "run___"]);
    }
}
