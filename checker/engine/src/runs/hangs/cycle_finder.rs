//! Notices when a row repeats under a loop of commands. A *round* is one pass through that loop.
//!
//! Only the row's *cone* need repeat: its state, and the fields that decide whether it keeps waiting. But a cycle of
//! the whole row makes a better counterexample, and a field outside the cone often has its final value after one cycle.
//! So the first repetition counts only if the whole row repeats.
//!
//! Take a `poll` that sets `was_polled`, which is outside the cone. The rounds begin with `was_polled` false, true and
//! true. The second start repeats only the cone, and is passed over. The third closes a cycle that begins at the
//! second.

use super::cone::Cone;
use selvedge_spec::interpret::Row;
use std::collections::BTreeMap;

pub(super) struct CycleFinder {
    cone: Cone,
    /// For each value of the cone, the index of the last row that began a round with it.
    round_starts: BTreeMap<Row, usize>,
    /// True once a repetition has been passed over. That happens at most once, even if the cone is replaced.
    has_passed_over: bool,
}

impl CycleFinder {
    pub(super) fn new(cone: Cone) -> Self {
        Self { cone, round_starts: BTreeMap::new(), has_passed_over: false }
    }

    /// Goes on with another cone. The earlier rounds are forgotten, since they were recorded by other fields.
    pub(super) fn replace_cone(&mut self, cone: Cone) {
        self.cone = cone;
        self.round_starts.clear();
    }

    /// Records that a round begins with `rows[index]`. If that closes a cycle, returns the index of its first row.
    pub(super) fn begin_round(&mut self, rows: &[Row], index: usize) -> Option<usize> {
        let earlier = self.round_starts.insert(self.cone.part_of(&rows[index]), index)?;
        if self.has_passed_over || rows[earlier] == rows[index] {
            return Some(earlier);
        }

        // The next cycle must not begin before this round.
        self.has_passed_over = true;
        self.round_starts.retain(|_, start| *start == index);
        None
    }

    pub(super) fn into_cone(self) -> Cone {
        self.cone
    }
}
