//! The generator expands a grammar: each `<name>` in a text becomes one of the alternatives of that name.

use crate::random::draw::Draw;

/// Names, each with its alternatives.
pub(crate) type Grammar = &'static [(&'static str, &'static [&'static str])];

impl Draw {
    pub(crate) fn expand(&mut self, grammar: Grammar, text: &str) -> String {
        let mut parts = text.split('<');
        let mut expanded = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (name, rest) = part.split_once('>').unwrap_or_default();
            if let Some((_, alternatives)) = grammar.iter().find(|(known, _)| *known == name) {
                let chosen = self.one(alternatives);
                expanded.extend([&self.expand(grammar, chosen), rest]);
            } else {
                expanded.extend(["<", part]);
            }
        }
        expanded
    }
}
