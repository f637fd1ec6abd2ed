//! Lists of vectors of one length.
//!
//! A cut copies most generators of a cone, so they share one allocation. And most constraints name only two or three of
//! the coordinates, so a dot product visits only those.

use super::vector::common_divisor;
use std::collections::BTreeSet;

/// A list of vectors, its *rows*.
#[derive(Clone, Default)]
pub(super) struct Matrix {
    width: usize,
    height: usize,
    /// One row after the other.
    parts: Vec<i64>,
}

impl Matrix {
    /// Returns a matrix without rows, and with room for some.
    pub(super) fn with_capacity(width: usize, rows: usize) -> Self {
        Self { width, height: 0, parts: Vec::with_capacity(width * rows) }
    }

    /// Collects rows, and fills up the shorter ones with zeros.
    pub(super) fn of_rows<'r>(width: usize, rows: impl IntoIterator<Item = &'r [i64]>) -> Self {
        let rows = rows.into_iter();
        let mut matrix = Self::with_capacity(width, rows.size_hint().0);
        rows.for_each(|row| matrix.push(row));
        matrix
    }

    /// Collects rows in ascending order, each only once.
    pub(super) fn of_distinct_rows<'r>(width: usize, rows: impl Iterator<Item = &'r [i64]>) -> Self {
        Self::of_rows(width, rows.collect::<BTreeSet<_>>())
    }

    pub(super) fn width(&self) -> usize {
        self.width
    }

    pub(super) fn height(&self) -> usize {
        self.height
    }

    pub(super) fn row(&self, index: usize) -> &[i64] {
        &self.parts[index * self.width..][..self.width]
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = &[i64]> {
        (0..self.height).map(|index| self.row(index))
    }

    /// Adds a row, filled up with zeros.
    pub(super) fn push(&mut self, row: &[i64]) {
        self.height += 1;
        self.parts.extend_from_slice(row);
        self.parts.resize(self.height * self.width, 0);
    }

    /// Adds the shortest row in the direction of a vector. After an overflow it returns `None`, and the matrix is of no
    /// further use.
    pub(super) fn push_reduced(&mut self, vector: &[i128]) -> Option<()> {
        let divisor = common_divisor(vector.iter().copied());
        self.height += 1;
        for part in vector {
            let reduced = if divisor > 1 && *part != 0 { part / divisor } else { *part };
            self.parts.push(reduced.try_into().ok()?);
        }
        Some(())
    }

    /// Returns the dot product of each row with a vector.
    pub(super) fn products(&self, vector: &[i64]) -> Vec<i128> {
        let mut products = vec![0_i128; self.height];
        for (column, factor) in vector.iter().take(self.width).enumerate().filter(|(_, factor)| **factor != 0) {
            for (index, product) in products.iter_mut().enumerate() {
                let part = self.parts[index * self.width + column];
                *product = product.saturating_add(i128::from(part) * i128::from(*factor));
            }
        }
        products
    }
}
