//! The grammar to which all parts add, and from which guards, values, effects and rules are drawn.
//!
//! In a *template*, `<name>` stands for one alternative of the symbol `name`. `<name:x>` does too, with `x` for each `$`
//! in it. An alternative is passed over if it has a symbol that no part has defined, or something that the [`Place`]
//! does not allow.

use fastrand::Rng;
use std::collections::BTreeMap;

/// The symbols with their alternatives, in the groups in which they were added. Each group is chosen equally often, so
/// a part with many alternatives does not crowd out the others.
#[derive(Default)]
pub(super) struct Grammar(BTreeMap<String, Vec<Vec<String>>>);

/// What an alternative may contain where it is expanded.
#[derive(Clone, Default)]
pub(super) struct Place {
    /// The names that may follow `input.`.
    pub(super) inputs: Vec<String>,
    /// The names that may follow `self.`.
    pub(super) fields: Vec<String>,
    /// Texts that must not occur.
    pub(super) banned: Vec<String>,
}

impl Place {
    /// The same place, in which these texts must not occur either.
    pub(super) fn banning(&self, texts: &[&str]) -> Self {
        let mut place = self.clone();
        place.banned.extend(texts.iter().map(|text| (*text).to_owned()));
        place
    }

    fn allows(&self, template: &str) -> bool {
        names_after("input.", template).all(|name| self.inputs.iter().any(|input| input == name))
            && names_after("self.", template).all(|name| self.fields.iter().any(|field| field == name))
            && !self.banned.iter().any(|text| template.contains(text))
    }
}

impl Grammar {
    /// Adds a group of alternatives to a symbol.
    pub(super) fn add(&mut self, symbol: &str, alternatives: &[&str]) {
        let group = alternatives.iter().map(|alternative| (*alternative).to_owned()).collect();
        self.0.entry(symbol.to_owned()).or_default().push(group);
    }

    /// Replaces all alternatives of a symbol.
    pub(super) fn set(&mut self, symbol: &str, alternatives: &[&str]) {
        self.0.remove(symbol);
        self.add(symbol, alternatives);
    }

    pub(super) fn defines(&self, symbol: &str) -> bool {
        self.0.contains_key(symbol)
    }

    /// Replaces the symbols in a template. `None` if one has no alternative that fits the place.
    pub(super) fn expand(&self, template: &str, place: &Place, random: &mut Rng) -> Option<String> {
        let mut pieces = template.split('<');
        let mut text = pieces.next()?.to_owned();
        for piece in pieces {
            let Some((symbol, argument, rest)) = symbol_at_start(piece) else {
                text.extend(["<", piece]);
                continue;
            };
            text += &self.choose(symbol, argument, place, random)?;
            text += rest;
        }
        Some(text)
    }

    fn choose(&self, symbol: &str, argument: &str, place: &Place, random: &mut Rng) -> Option<String> {
        for group in shuffled(self.0.get(symbol)?, random) {
            for alternative in shuffled(group, random) {
                let template = alternative.replace('$', argument);
                if place.allows(&template)
                    && let Some(text) = self.expand(&template, place, random)
                {
                    return Some(text);
                }
            }
        }
        None
    }
}

/// Splits the text after a `<` into a symbol, its argument and the rest. `None` for a comparison or a type.
fn symbol_at_start(piece: &str) -> Option<(&str, &str, &str)> {
    let (inside, rest) = piece.split_once('>')?;
    let (symbol, argument) = inside.split_once(':').unwrap_or((inside, ""));

    let is_symbol = !symbol.is_empty() && symbol.bytes().all(|letter| letter.is_ascii_lowercase() || letter == b'_');
    is_symbol.then_some((symbol, argument, rest))
}

fn shuffled<'a, T>(items: &'a [T], random: &mut Rng) -> Vec<&'a T> {
    let mut items: Vec<&T> = items.iter().collect();
    random.shuffle(&mut items);
    items
}

/// The name after each occurrence of a prefix.
pub(super) fn names_after<'t>(prefix: &'t str, text: &'t str) -> impl Iterator<Item = &'t str> {
    text.split(prefix).skip(1).filter_map(|rest| words(rest).next())
}

/// The names and numbers in a text.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_alphanumeric() && letter != '_')
}
