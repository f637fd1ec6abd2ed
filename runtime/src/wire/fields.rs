//! The fields of a map, and errors for unknown names.

use super::{Decode, Doc, FieldSource, WireError};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The fields of a map with known keys.
#[derive(Debug)]
pub struct Fields {
    known: &'static [&'static str],
    docs: Vec<Option<Doc>>,
}

impl Fields {
    /// Reads the fields of a map.
    ///
    /// # Errors
    /// If the document is not a map, or has an unknown or duplicate key.
    pub fn read(doc: Doc, known: &'static [&'static str]) -> Result<Self, WireError> {
        let Doc::Map(entries) = doc else { return Err(WireError::expected("a map", &doc)) };
        let mut docs: Vec<Option<Doc>> = known.iter().map(|_| None).collect();
        for (key, doc) in entries {
            let Some(index) = known.iter().position(|name| *name == key) else {
                return Err(WireError::new(unknown_name("key", &key, known)).under(&key));
            };
            if docs[index].replace(doc).is_some() {
                return Err(WireError::new("this key occurs twice").under(&key));
            }
        }
        Ok(Self { known, docs })
    }

    /// Removes and decodes a required field.
    ///
    /// # Errors
    /// If the field is missing, or its value does not have the form of a `T`.
    pub fn required<T: Decode>(&mut self, name: &str) -> Result<T, WireError> {
        match self.take(name) {
            Some(doc) => T::decode(doc).map_err(|error| error.under(name)),
            None => Err(WireError::new("this key is missing").under(name)),
        }
    }

    /// Removes and decodes an optional field.
    ///
    /// # Errors
    /// If the value does not have the form of a `T`. An absent field must be left out; `null` is an error.
    pub fn optional<T: Decode>(&mut self, name: &str) -> Result<Option<T>, WireError> {
        match self.take(name) {
            Some(Doc::Null) => {
                Err(WireError::new("expected a value, found null: leave an absent field out").under(name))
            }
            Some(doc) => T::decode(doc).map(Some).map_err(|error| error.under(name)),
            None => Ok(None),
        }
    }

    fn take(&mut self, name: &str) -> Option<Doc> {
        let index = self.known.iter().position(|known| *known == name)?;
        self.docs[index].take()
    }
}

impl FieldSource for Fields {
    type Error = WireError;

    fn required<T: Decode>(&mut self, name: &'static str) -> Result<T, WireError> {
        Self::required(self, name)
    }

    fn optional<T: Decode>(&mut self, name: &'static str) -> Result<Option<T>, WireError> {
        Self::optional(self, name)
    }
}

/// Describes an unknown name. Suggests the most similar known name, or lists all if none is similar.
#[must_use]
pub fn unknown_name(what: &str, name: &str, known: &[&str]) -> String {
    let nearest = known.iter().map(|candidate| (distance(name, candidate), candidate)).min();
    match nearest {
        Some((distance, candidate)) if distance <= 1 + candidate.len() / 4 => {
            format!("unknown {what} {name:?}, did you mean `{candidate}`?")
        }
        Some(_) => format!("unknown {what} {name:?}, expected one of {}", list_names(known)),
        None => format!("unknown {what} {name:?}, expected none"),
    }
}

pub(super) fn list_names(names: &[&str]) -> String {
    let quoted: Vec<_> = names.iter().map(|name| format!("`{name}`")).collect();
    quoted.join(", ")
}

/// The Levenshtein distance, ignoring case.
fn distance(left: &str, right: &str) -> usize {
    let right: Vec<char> = right.chars().flat_map(char::to_lowercase).collect();
    let mut row: Vec<usize> = (0..=right.len()).collect();
    for (i, l) in left.chars().flat_map(char::to_lowercase).take(64).enumerate() {
        let mut diagonal = core::mem::replace(&mut row[0], i + 1);
        for (j, r) in right.iter().enumerate() {
            let replaced = diagonal + usize::from(l != *r);
            diagonal = row[j + 1];
            row[j + 1] = replaced.min(diagonal + 1).min(row[j] + 1);
        }
    }
    row[right.len()]
}

#[cfg(test)]
mod tests {
    use super::{distance, unknown_name};

    #[test]
    fn the_distance_counts_different_letters() {
        let counted = [
            ("", "", 0),
            ("", "ab", 2),
            ("ab", "", 2),
            ("ab", "a", 1),
            ("b", "ab", 1),
            ("Ab", "aB", 0),
            ("flaw", "lawn", 2),
        ];
        for (left, right, count) in counted {
            assert_eq!(distance(left, right), count, "{left} {right}");
        }
    }

    /// A name is similar if one letter differs, plus one more for every four letters.
    #[test]
    fn a_similar_name_is_suggested() {
        let is_suggested =
            |name, known| unknown_name("key", name, &[known]).ends_with(&alloc::format!("did you mean `{known}`?"));
        for (known, near, far) in
            [("abc", "abx", "axy"), ("abcd", "abxy", "axyz"), ("abcdefgh", "abcdexyz", "abcdwxyz")]
        {
            assert!(is_suggested(near, known) && !is_suggested(far, known), "{known}");
        }
        assert_eq!(unknown_name("key", "x", &["abc", "def"]), "unknown key \"x\", expected one of `abc`, `def`");
        assert_eq!(unknown_name("key", "x", &[]), "unknown key \"x\", expected none");
    }
}
