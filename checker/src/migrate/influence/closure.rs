//! Extends a cone by all that it depends on, and tests whether a migration changes any of that.
//!
//! A *cone* is a set of columns, and can also include the waiting messages (`has_messages`) and the clock (`has_time`).
//! The *slice* of a command is a text that describes what the command does to them. Writing a slice adds the columns
//! that it mentions to the cone, and so further commands can get a slice. The cone is *closed* when a round over all
//! commands of both versions (the `union`) adds nothing.
//!
//! For example, the cone starts as `total`. The slice of `set { total = self.total + self.fee }` adds `fee`, and so the
//! commands that write `fee` get a slice too.
//!
//! A migration leaves a closed cone as it is if both versions have the same slices, and the *step*, which converts the
//! stored rows, changes none of its columns.

use super::Cone;
use super::slice::{Deadlines, add_slice};
use selvedge_spec::ir::{EntityId, Slot};
use std::collections::BTreeSet;

/// The differences between the commands of the two versions that a comparison overlooks.
pub(in crate::migrate) enum Leniency<'a> {
    None,
    /// The instants at which timers are due, provided that nothing else in the cone depends on the time.
    Deadlines,
    /// All differences in the commands with these names. It is proved that the old version of each can take every step
    /// of the new one, so the old command *stands in* for the new.
    StandIns(BTreeSet<&'a str>),
}

/// The slices of the commands of each version.
#[derive(Default)]
struct VersionSlices {
    old: BTreeSet<String>,
    new: BTreeSet<String>,
}

impl Cone<'_> {
    /// The cone with all that commands read to change it.
    pub(in crate::migrate) fn closed(mut self) -> Self {
        self.close(&Leniency::None);
        self
    }

    /// Returns true if the migration changes nothing in this cone, and nothing on which it depends.
    pub(in crate::migrate) fn survives_migration(mut self, leniency: &Leniency<'_>) -> bool {
        let slices = self.close(leniency);
        let ignored_deadlines_matter = matches!(leniency, Leniency::Deadlines) && self.has_time;

        slices.old == slices.new && self.survives_step() && !ignored_deadlines_matter
    }

    /// Returns true if the old version has all columns of this cone, and the step changes none.
    pub(in crate::migrate) fn survives_step(&self) -> bool {
        self.columns.iter().all(|column| self.is_kept(*column))
    }

    /// Closes the cone, and returns the slices of the last round.
    fn close(&mut self, leniency: &Leniency<'_>) -> VersionSlices {
        loop {
            // A new input needs no further round: it shows only in the slice that has just added it.
            let before = (self.columns.len(), self.has_messages);
            let slices = self.add_all_slices(leniency);
            if before == (self.columns.len(), self.has_messages) {
                return slices;
            }
        }
    }

    fn add_all_slices(&mut self, leniency: &Leniency<'_>) -> VersionSlices {
        let union = self.union;
        let deadlines = if matches!(leniency, Leniency::Deadlines) { Deadlines::LeftOut } else { Deadlines::Described };

        let mut slices = VersionSlices::default();
        for (index, command) in union.system.commands.iter().enumerate() {
            let has_stand_in = matches!(leniency, Leniency::StandIns(names) if names.contains(command.name.as_str()));
            if !has_stand_in {
                let of_version = if union.is_old(index) { &mut slices.old } else { &mut slices.new };
                of_version.extend(add_slice(self, index, deadlines));
            } else if union.is_old(index) {
                // The text of a stand-in is not compared. But the proof that it is like the new command rests on what
                // it reads, so that joins the cone, and the step must keep it.
                add_slice(self, index, deadlines);
            }
        }
        slices
    }

    /// Returns true if the old version has a column, and the step changes none of its values.
    ///
    /// The step changes a row in only two ways: it gives it another state, or fills a field with a default. A field is
    /// old if `sources` names an old field whose data it keeps. The key is treated like the state.
    fn is_kept(&self, (entity, slot): (EntityId, Slot)) -> bool {
        let Some(conversion) = self.union.conversions.iter().find(|it| it.new == entity) else { return false };
        let Slot::Field(field) = slot else { return self.union.keeps_states(conversion) };
        conversion.sources.get(field.0).is_some_and(Option::is_some)
            && conversion.defaults.iter().all(|it| it.field != field)
    }
}
