//! The operations on lists and sets that generated code calls.

use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// Returns true if every element satisfies the test.
pub fn all<T>(list: impl IntoIterator<Item = T>, test: impl Fn(T) -> bool) -> bool {
    list.into_iter().all(test)
}

/// Returns true if some element satisfies the test.
pub fn some<T>(list: impl IntoIterator<Item = T>, test: impl Fn(T) -> bool) -> bool {
    list.into_iter().any(test)
}

/// Returns true if there is a first element and it satisfies the test.
pub fn first<T>(list: impl IntoIterator<Item = T>, test: impl Fn(T) -> bool) -> bool {
    list.into_iter().next().is_some_and(test)
}

/// Adds up a value of the elements that satisfy the test. Only the result saturates.
pub fn sum<T: Copy, N: Into<i128>>(
    list: impl IntoIterator<Item = T>,
    test: impl Fn(T) -> bool,
    value: impl Fn(T) -> N,
) -> i64 {
    super::integer(list.into_iter().filter(|item| test(*item)).map(|item| value(item).into()).sum())
}

/// Returns a value of the one element that satisfies the test; 0 if there is none.
pub fn item<T: Copy, N: Into<i128>>(
    list: impl IntoIterator<Item = T>,
    test: impl Fn(T) -> bool,
    value: impl Fn(T) -> N,
) -> i128 {
    list.into_iter().find(|item| test(*item)).map_or(0, |item| value(item).into())
}

/// Copies the elements that satisfy a test of their index and their value.
pub fn retained<'a, T: Clone + 'a, L: FromIterator<T>>(list: &'a L, test: impl Fn(usize, &T) -> bool) -> L
where
    &'a L: IntoIterator<Item = &'a T>,
{
    list.into_iter().enumerate().filter(|(index, item)| test(*index, item)).map(|(_, item)| item.clone()).collect()
}

/// Widens an index for a computation.
#[must_use]
pub const fn position(index: usize) -> i128 {
    index as i128
}

/// Appends an element to a list, or inserts it into a set.
pub fn with<T, L: Extend<T>>(mut list: L, element: T) -> L {
    list.extend([element]);
    list
}

/// Removes the first equal element.
pub fn list_without<T: PartialEq>(mut list: Vec<T>, element: &T) -> Vec<T> {
    if let Some(index) = list.iter().position(|item| item == element) {
        list.remove(index);
    }
    list
}

/// Removes an element.
pub fn set_without<T: Ord>(mut set: BTreeSet<T>, element: &T) -> BTreeSet<T> {
    set.remove(element);
    set
}

/// Counts the characters of a text.
#[must_use]
pub fn characters(text: &str) -> i64 {
    i64::try_from(text.chars().count()).unwrap_or(i64::MAX)
}
