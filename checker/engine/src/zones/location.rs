//! Computes and caches what the search over time needs to know about some rows, whatever their instants are.
//!
//! The result is a location. Take the row `Hold[1]` in `Open`, with `placed = 9:00`. A variable `x` stands for the slot
//! of `placed`, and the location serves all zones of that shape, such as `now - x <= 3s`.
//!
//! The instant `y` since which a timer is due has a slot, like a stored instant. If the timer has a `delay` of 5s, the
//! location has the limit `now - y <= 5s`, which timed automata call an invariant.

use super::cases::all_cases;
use super::input::ModelInput;
use super::shape::{Shape, ShapeId, TimeSlot};
use super::shapes::Shapes;
use super::symbolic::{Surroundings, Symbolic};
use super::zone::{Constraint, FIRST_SLOT, NOW};
use crate::support::fast_map::Map;
use selvedge_spec::ir::{CommandId, EntityId, StateId};
use std::rc::Rc;

/// The number of a *place*: a set of variables with one meaning, such as `placed` in all holds that are `Open`. The
/// search learns for each place the constants with which it is compared, and `widening` forgets limits beyond them.
pub(super) type TimePlace = usize;

/// The place of `ZERO` and `NOW`. No slot has it.
const CLOCK_PLACE: TimePlace = 0;

/// The properties that the slots of a place share.
#[derive(PartialEq, Eq, Hash)]
enum PlaceKey {
    /// The values at one position in all rows of an entity that are in one state.
    Stored(EntityId, StateId, Vec<usize>),
    /// The instants from which one timer is due, in all rows.
    DueSince(CommandId),
}

impl PlaceKey {
    fn of(input: &ModelInput<'_>, shape: &Shape, slot: &TimeSlot) -> Self {
        match slot {
            TimeSlot::Stored { entity, key, position } => {
                // A shape has the row of each of its slots. Any place would do, because places only guide widening.
                let state = shape.rows.row(*entity, key).map_or(StateId(0), |row| row.state);
                Self::Stored(*entity, state, position.clone())
            }
            TimeSlot::DueSince(timer) => Self::DueSince(input.timers[*timer].command),
        }
    }
}

/// A shape, with what follows from it.
pub(super) struct TimedLocation {
    pub(super) shape: Rc<Shape>,
    /// True if runs can start here.
    pub(super) is_first: bool,
    /// False if runs end here.
    pub(super) lets_time_pass: bool,
    /// The place of each variable.
    pub(super) places: Vec<TimePlace>,
    /// The constraints by which the assumed delays keep time from passing.
    pub(super) limits: Vec<Constraint>,
}

/// The locations that a search has asked for.
#[derive(Default)]
pub(super) struct Locations {
    known: Map<ShapeId, Rc<TimedLocation>>,
    places: Map<PlaceKey, TimePlace>,
}

impl Locations {
    /// Returns the location of a shape, which is computed at the first call. `is_first` says that runs can start in the
    /// shape, and so is the same in each call with this `id`.
    pub(super) fn get(
        &mut self,
        input: &ModelInput<'_>,
        shapes: &Shapes,
        id: ShapeId,
        is_first: bool,
    ) -> Rc<TimedLocation> {
        if let Some(known) = self.known.get(&id) {
            return Rc::clone(known);
        }

        let shape = Rc::clone(shapes.get(id));
        let mut places = vec![CLOCK_PLACE; FIRST_SLOT];
        places
            .extend(shape.slots.iter().map(|slot| self.number_place(PlaceKey::of(input, &shape, shapes.slot(*slot)))));
        let limits = delay_limits(input, shapes, &shape);
        // The `until` of a bound ends a run, unless some commands are still sent after it.
        let lets_time_pass = input.rules.sent_after_end.is_some() || !has_ended(input, &shape);

        let location = Rc::new(TimedLocation { shape, is_first, lets_time_pass, places, limits });
        self.known.insert(id, Rc::clone(&location));
        location
    }

    fn number_place(&mut self, key: PlaceKey) -> TimePlace {
        let unused = CLOCK_PLACE + 1 + self.places.len();
        *self.places.entry(key).or_insert(unused)
    }
}

/// Lists `now - due_since <= delay` for each timer with a delay that is set in a shape.
fn delay_limits(input: &ModelInput<'_>, shapes: &Shapes, shape: &Shape) -> Vec<Constraint> {
    let limits = shape.slot_variables().filter_map(|(slot, variable)| match shapes.slot(slot) {
        TimeSlot::DueSince(timer) => Some(Constraint { left: NOW, right: variable, most: input.timers[*timer].limit }),
        TimeSlot::Stored { .. } => None,
    });
    limits.collect()
}

/// Returns true if the `until` of the bound holds, whatever values the slots have. It is false if there are too many
/// cases to tell, or if the condition has no value in one of them.
pub(super) fn has_ended(input: &ModelInput<'_>, shape: &Shape) -> bool {
    let Some(end) = &input.rules.end_of_runs else { return false };
    let at = &Surroundings::world(&input.task.system, &shape.rows);
    let cases = all_cases(shape.size(), |case| Symbolic::new(&input.task.system, shape, case).holds(end, at));
    cases.is_ok_and(|cases| cases.iter().all(|(_, holds)| *holds == Ok(true)))
}
