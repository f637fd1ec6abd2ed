//! Disjoint classes, as a union-find structure.
//!
//! The least member stands for a class, so the result does not depend on the order of the joins. The structures of `ena`
//! and `petgraph` choose by rank.

use std::collections::BTreeMap;

/// A partition of all values of a type into classes. At first, each value is alone in its class.
pub struct Partition<T> {
    /// For each value but the least of its class, a smaller one of that class.
    parents: BTreeMap<T, T>,
}

impl<T> Default for Partition<T> {
    fn default() -> Self {
        Self { parents: BTreeMap::new() }
    }
}

impl<T: Copy + Ord> Partition<T> {
    /// Returns the least member of a value's class.
    pub fn leader(&self, mut member: T) -> T {
        while let Some(parent) = self.parents.get(&member) {
            member = *parent;
        }
        member
    }

    /// Makes one class of those of two values.
    pub fn join(&mut self, one: T, other: T) {
        let one = self.leader(one);
        let other = self.leader(other);
        if one != other {
            self.parents.insert(one.max(other), one.min(other));
        }
    }
}
