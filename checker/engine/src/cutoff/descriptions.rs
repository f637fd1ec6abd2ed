//! The words in which a report describes a search of arrangements.

use super::classes::ValueClasses;
use super::plan::SearchPlan;
use super::search::ReachedArrangement;
use super::usage::ValueUse;
use super::value_class::insert_sorted;
use crate::support::numbers::plural;
use selvedge_spec::places::{PlaceId, ValueSort};

/// The number of the last arrangements from which the causes of a large search are read.
const ARRANGEMENTS_FOR_CAUSES: usize = 10_000;

impl ValueClasses<'_> {
    /// Joins the names of the places that pass a test, as in "`price`, `limit`".
    pub(super) fn names(&self, is_listed: &dyn Fn(PlaceId) -> bool) -> String {
        let mut names = Vec::new();
        for place in self.places.all.ids().iter() {
            if is_listed(place) {
                names.push(format!("`{}`", self.places.all[place].name));
            }
        }
        names.join(", ")
    }

    /// Describes a complete search.
    pub(super) fn describe(&self, plan: &SearchPlan, arrangements: usize) -> String {
        let mut parts = Vec::new();
        for (index, entity) in self.places.system.entities.iter().enumerate() {
            if plan.rows[index] > 0 {
                parts.push(format!("{} of `{}`", plural(plan.rows[index], "row"), entity.name));
            }
        }
        // If a rule reads `basis`, the row that the sender of a command saw, the search lets one command arrive late.
        if plan.basis.is_some() {
            parts.push("1 command in flight".to_owned());
        }
        let rows = if parts.is_empty() { "0 rows".to_owned() } else { parts.join(" and ") };
        let enough = if plan.has_cutoff() { ", which is enough for any number" } else { "" };

        let computed = self.names(&|place| {
            // Booleans and variants are `Exact` too, but are not worth naming.
            let is_computed = self.of(place).usage == ValueUse::Exact && self.of(place).sort == ValueSort::Int;
            is_computed && !self.is_sampled(place) && self.takes_part(plan, place)
        });
        let each = if computed.is_empty() { "" } else { ", and with each value of the computed " };
        format!("searched {} with up to {rows}{enough}{each}{computed}", plural(arrangements, "arrangement"))
    }

    /// Names the fields that take the most values. The text is empty if no field takes several.
    pub(super) fn most_varied(&self, reached: &[ReachedArrangement]) -> String {
        let mut values = self.index.with_each(|_| Vec::new());
        for arrangement in &reached[reached.len().saturating_sub(ARRANGEMENTS_FOR_CAUSES)..] {
            self.visit(&arrangement.rows, &mut |place, value| insert_sorted(&mut values[place], value.clone()));
        }
        let most = values.values().map(Vec::len).max().unwrap_or(0);
        // A field counts if it takes more than a quarter as many values as the most varied one.
        self.names(&|place| values[place].len() > (most / 4).max(1))
    }
}
