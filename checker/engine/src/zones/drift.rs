//! Finds the commands that may compute an instant beyond the range of `Timestamp`.
//!
//! Such an instant is *clamped*: it is stored as the nearest end of the range. A search widens its zones, which forgets
//! where an instant lies, so it would find clamping possible in most declarations. It therefore starts without any.
//!
//! This module then follows the branches that the search took, and keeps for each stored value only its distances to
//! `now` and to the start of the clock. Until an instant first leaves the range, a real run takes only those branches.
//! So if none of them can leave it, no real run does.
//!
//! For example, a command that sets `expires = now + 1d` keeps that instant within a day of the clock. One that sets
//! `expires = expires + 1d` without a guard can move it without end: that command *drifts* to the last instant.
//!
//! The analysis is a fixed point over shapes, with an interval for each distance.

use super::branch::{Arrival, BranchOf};
use super::model::TimedModel;
use super::shape::ShapeId;
use super::zone::{Constraint, NOW, Offset, UNLIMITED, ZERO, Zone, add};
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::{CLOCK_END, CLOCK_START, CommandId};
use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

const DAY: i64 = 86_400_000;

/// The largest duration that may be added to a stored instant: 1,000 years.
pub(super) const MAX_SHIFT: i64 = 1_000 * 366 * DAY;

/// The last instant about which a verdict speaks, counted from the start of the clock.
pub(super) const LAST_CLOCK: i64 = CLOCK_END - CLOCK_START;

/// `now <= LAST_CLOCK`
const CLOCK_LIMIT: Constraint = Constraint { left: NOW, right: ZERO, most: LAST_CLOCK };

/// The number of times that the distances of a shape grow exactly. After that they are rounded up, so that they settle.
const EXACT_GROWTHS: usize = 8;

/// An end of the range of `Timestamp`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum RangeEnd {
    First,
    Last,
}

impl RangeEnd {
    /// Returns its instant, counted from [`CLOCK_START`].
    pub(super) fn instant(self) -> i64 {
        let beyond = if self == Self::First { i128::MIN } else { i128::MAX };
        Value::instant(beyond).millis().expect("an instant has milliseconds") - CLOCK_START
    }

    /// Returns true if the value `variable + by` lies beyond this end at some point of a zone.
    fn is_passed(self, zone: &Zone, Offset { variable, by }: Offset) -> bool {
        // `most(a, b)` is the largest value of `a - b`. So the first arm tests `-(variable + by) > -end`.
        match self {
            Self::First => add(zone.most(ZERO, variable), -by) > -self.instant(),
            Self::Last => add(zone.most(variable, ZERO), by) > self.instant(),
        }
    }
}

/// Commands, each with an end of the range that its instants may pass.
pub(super) type Drifts = BTreeSet<(CommandId, RangeEnd)>;

/// Limits on the distances of a shape's variables to `now` and to the start of the clock, at every arrival.
struct Distances {
    limits: Vec<Constraint>,
    /// The number of calls of `include` that have loosened a limit.
    growths: usize,
}

impl Distances {
    fn of(zone: &Zone) -> Self {
        let pairs = (0..zone.size()).flat_map(|left| (0..zone.size()).map(move |right| (left, right)));
        let is_reference = |variable: usize| matches!(variable, ZERO | NOW);
        let pairs = pairs.filter(|(left, right)| left != right && (is_reference(*left) || is_reference(*right)));
        let limits = pairs.map(|(left, right)| Constraint { left, right, most: zone.most(left, right) });
        Self { limits: limits.collect(), growths: 0 }
    }

    /// Loosens the limits until they allow all points of a zone. Returns true if one has grown.
    fn include(&mut self, zone: &Zone) -> bool {
        let mut has_grown = false;
        for limit in self.limits.iter_mut().filter(|limit| !zone.implies(**limit)) {
            has_grown = true;
            let exact = zone.most(limit.left, limit.right);
            limit.most = if self.growths < EXACT_GROWTHS { exact } else { rounded_up(exact) };
        }
        self.growths += usize::from(has_grown);
        has_grown
    }
}

/// Rounds a limit up to a multiple of 500 years. From 10,000 years on it is dropped, so it cannot grow forever.
fn rounded_up(limit: i64) -> i64 {
    const STRIDE: i64 = MAX_SHIFT / 2;
    if limit < 10 * MAX_SHIFT { (limit.div_euclid(STRIDE) + 1) * STRIDE } else { UNLIMITED }
}

/// The shapes that the analysis has reached.
#[derive(Default)]
struct ReachedShapes {
    distances: BTreeMap<ShapeId, Distances>,
    /// The shapes that are new or whose limits have grown, and so have to be visited.
    pending: BTreeSet<ShapeId>,
}

impl ReachedShapes {
    /// Adds the points after a step from a zone, and those at which time has passed since.
    fn arrive(&mut self, from: &Zone, arrival: &Arrival) {
        let mut zone = from.image(&arrival.values);
        zone.pass_time();
        let Some(zone) = zone.within(&[CLOCK_LIMIT]) else { return };

        let needs_visit = match self.distances.entry(arrival.shape) {
            Entry::Occupied(mut known) => known.get_mut().include(&zone),
            Entry::Vacant(unknown) => {
                unknown.insert(Distances::of(&zone));
                true
            }
        };
        if needs_visit {
            self.pending.insert(arrival.shape);
        }
    }
}

/// Lists the drifts of a model, given for each branch whether a complete search took it.
pub(super) fn drifts(model: &mut TimedModel<'_>, is_taken: &[bool]) -> Drifts {
    let mut reached = ReachedShapes::default();
    for first in model.first.iter() {
        reached.arrive(&Zone::start(), first);
    }

    // A shape is visited again whenever its limits grow. That ends, because `include` soon rounds them up.
    let mut found = Drifts::new();
    while let Some(shape) = reached.pending.pop_first() {
        let location = model.location(shape);
        let limits = reached.distances[&shape].limits.iter().chain(&location.limits).chain(&[CLOCK_LIMIT]);
        let Some(zone) = Zone::all(location.shape.size()).within(limits) else { continue };

        for branch in model.branches(shape).iter().filter(|branch| is_taken.get(branch.id) == Some(&true)) {
            // Only a command stores instants or leads to another world.
            let BranchOf::Command(index) = branch.of else { continue };
            let Some(part) = branch.guard.part_of(&zone) else { continue };

            let (command, _) = model.input.task.commands[index];
            let computed_instants = &branch.result.shifted;
            for end in [RangeEnd::First, RangeEnd::Last] {
                if computed_instants.iter().any(|instant| end.is_passed(&part, *instant)) {
                    found.insert((command, end));
                }
            }
            if let Some(arrival) = &branch.result.arrival {
                reached.arrive(&part, arrival);
            }
        }
    }
    found
}
