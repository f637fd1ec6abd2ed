//! Compares the worlds in which the bounds of two declarations start, by the JSON of their rows.
//!
//! Each row of a `start` has one or more *forms*. `Lamp[1] in {Off, On}` has two, and with a second such row there are
//! four first worlds. Their number grows quickly, so two starts are first compared by the forms of each row. Only a
//! start that no single other start includes has its worlds listed, because several others may include them together.

use super::Versions;
use super::convert::{row_json, with_entity};
use super::notes::Notes;
use selvedge_spec::interpret;
use selvedge_spec::ir::{FirstRow, Start, System};
use std::collections::BTreeSet;

/// Compares the rows with which the bounds start. Where no command creates rows, they are the only rows there are.
pub(super) fn first_rows(versions: Versions<'_>, notes: &mut Notes) {
    let [old, new] = [versions.old, versions.new].map(|system| {
        let starts = system.bounds.iter().flat_map(|bound| &bound.start);
        // Every store can begin without rows.
        starts
            .map(|start| FirstWorlds::new(versions, system, start))
            .chain([FirstWorlds::WITHOUT_ROWS])
            .collect::<Vec<_>>()
    });
    if let Some(world) = world_outside(&old, &new) {
        notes.breaks("no bound starts with these rows any more".to_owned(), Some(world));
    } else if let Some(world) = world_outside(&new, &old) {
        notes.fits("a bound now starts with these rows".to_owned(), Some(world));
    }
}

/// The worlds of one `start`: for each row, the JSON of its forms. Entities that only one declaration has are left out,
/// because `wire` reports them.
pub(super) struct FirstWorlds(Vec<BTreeSet<String>>);

impl FirstWorlds {
    pub(super) const WITHOUT_ROWS: Self = Self(Vec::new());

    pub(super) fn new(versions: Versions<'_>, system: &System, Start { rows, at: _ }: &Start) -> Self {
        let shared = rows.iter().filter(|row| versions.share(system.entity(row.entity)));
        Self(shared.map(|row| forms_of(versions, system, row)).collect())
    }

    /// Returns true if all worlds of another `start` are among these. Rows have different keys, so no two of them
    /// match the same row.
    fn includes(&self, other: &Self) -> bool {
        self.0.len() == other.0.len() && other.0.iter().all(|forms| self.0.iter().any(|own| own.is_superset(forms)))
    }

    /// Each world on its own.
    fn each(&self) -> impl Iterator<Item = Self> {
        (0..self.0.iter().map(BTreeSet::len).product()).map(|number| self.nth(number))
    }

    /// The world with a number, whose digits in a mixed radix choose the form of each row.
    fn nth(&self, mut number: usize) -> Self {
        let mut rows = Vec::new();
        for forms in &self.0 {
            rows.push(forms.iter().nth(number % forms.len()).into_iter().cloned().collect());
            number /= forms.len();
        }
        Self(rows)
    }
}

fn forms_of(versions: Versions<'_>, system: &System, first: &FirstRow) -> BTreeSet<String> {
    let forms = interpret::first_rows(first).into_iter().map(|row| row_json(versions, system, first.entity, &row));
    forms.map(|json| with_entity(system, first.entity, json).to_string()).collect()
}

/// Finds a world of some starts that the others lack, as JSON.
pub(super) fn world_outside(starts: &[FirstWorlds], others: &[FirstWorlds]) -> Option<String> {
    let is_outside = |worlds: &FirstWorlds| !others.iter().any(|other| other.includes(worlds));
    let world = starts.iter().filter(|start| is_outside(start)).flat_map(FirstWorlds::each).find(is_outside)?;
    Some(format!("[{}]", world.0.into_iter().flatten().collect::<Vec<_>>().join(",")))
}
