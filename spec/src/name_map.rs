//! Maps and sets with names as keys.
//!
//! The macro compiles this crate for every user, and every instance of a generic map costs compile time. All symbol
//! tables therefore share one `BTreeMap<String, usize>` and keep their values in a vector.

use std::collections::BTreeMap;

/// A set of names.
#[derive(Debug, Default)]
pub struct NameSet {
    /// The number of names that were inserted before each name.
    numbers: BTreeMap<String, usize>,
}

impl NameSet {
    /// Adds a name. Returns true if it is new.
    pub fn insert(&mut self, name: impl Into<String>) -> bool {
        let before = self.numbers.len();
        self.number(name.into()) == before
    }

    /// Returns true if the set contains the name.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.numbers.contains_key(name)
    }

    /// Returns the names in alphabetical order.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &str> {
        self.numbers.keys().map(String::as_str)
    }

    /// Returns the position of a name in insertion order, and inserts it if it is new.
    fn number(&mut self, name: String) -> usize {
        let next = self.numbers.len();
        *self.numbers.entry(name).or_insert(next)
    }
}

impl<N: Into<String>> FromIterator<N> for NameSet {
    fn from_iter<I: IntoIterator<Item = N>>(names: I) -> Self {
        let mut all = Self::default();
        names.into_iter().for_each(|name| _ = all.insert(name));
        all
    }
}

/// A map from names to values.
#[derive(Debug)]
pub(crate) struct NameMap<T> {
    names: NameSet,
    /// The values, in the insertion order of the names.
    things: Vec<T>,
}

impl<T> NameMap<T> {
    /// Returns the value of a name.
    pub(crate) fn get(&self, name: &str) -> Option<&T> {
        self.names.numbers.get(name).map(|number| &self.things[*number])
    }

    /// Returns true if the map contains the name.
    pub(crate) fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// Sets the value of a name. Returns the previous value.
    pub(crate) fn insert(&mut self, name: impl Into<String>, thing: T) -> Option<T> {
        let number = self.names.number(name.into());
        if let Some(before) = self.things.get_mut(number) {
            return Some(std::mem::replace(before, thing));
        }
        self.things.push(thing);
        None
    }

    /// Returns the value of a name, after inserting `thing` if the name is new.
    pub(crate) fn or_insert(&mut self, name: impl Into<String>, thing: T) -> &mut T {
        let number = self.names.number(name.into());
        if number == self.things.len() {
            self.things.push(thing);
        }
        &mut self.things[number]
    }

    /// Returns the names in alphabetical order.
    pub(crate) fn names(&self) -> impl Iterator<Item = &str> {
        self.names.iter()
    }

    /// Returns the values in the alphabetical order of their names.
    pub(crate) fn things(&self) -> impl Iterator<Item = &T> {
        self.names.numbers.values().map(|number| &self.things[*number])
    }
}

impl<T> Default for NameMap<T> {
    fn default() -> Self {
        Self { names: NameSet::default(), things: Vec::new() }
    }
}

/// The last of several equal names wins.
impl<N: Into<String>, T> FromIterator<(N, T)> for NameMap<T> {
    fn from_iter<I: IntoIterator<Item = (N, T)>>(things: I) -> Self {
        let mut all = Self::default();
        things.into_iter().for_each(|(name, thing)| _ = all.insert(name, thing));
        all
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_is_new_once() {
        let mut names: NameSet = ["b", "a", "b"].into_iter().collect();
        assert!(names.iter().eq(["a", "b"]));
        assert!(names.insert("c") && !names.insert("b"));
        assert!(names.contains("c") && !names.contains("d"));
    }

    #[test]
    fn a_name_keeps_its_thing_or_gets_another() {
        let mut things: NameMap<i32> = [("b", 1), ("a", 2), ("b", 3)].into_iter().collect();
        assert_eq!((things.get("a"), things.get("b"), things.get("c")), (Some(&2), Some(&3), None));
        assert_eq!((things.insert("a", 4), things.insert("c", 5)), (Some(2), None));
        assert_eq!((*things.or_insert("a", 6), *things.or_insert("d", 7)), (4, 7));
        assert!(things.names().eq(["a", "b", "c", "d"]) && things.things().eq(&[4, 3, 5, 7]));
    }
}
