//! The instants at which the arrival of a message is worth trying: some for each order of the timers after it.
//!
//! A deadline that the message sets moves with its arrival, and an earlier one does not. So comparing the deadlines
//! after two adjacent instants shows the order of both kinds, and a bisection finds the instants at which that changes.

use selvedge::Timestamp;

/// The milliseconds for which a machine without a deadline waits for a message at most: a hundred years.
const LONGEST_WAIT: i64 = 100 * 365 * 24 * 60 * 60 * 1000;

/// Gives the deadlines of the timers that fire after an arrival at an instant.
type DeadlinesAfter<'a> = &'a dyn Fn(Timestamp) -> Vec<Timestamp>;

/// The order of the timers after an arrival.
#[derive(PartialEq)]
struct Order {
    /// The number of timers that fire, and that after an arrival one millisecond earlier.
    counts: [usize; 2],
    /// For each timer, true if its deadline differs after that earlier arrival.
    moved: Vec<bool>,
}

impl Order {
    fn at(millis: i64, deadlines_after: DeadlinesAfter<'_>) -> Self {
        let [own, earlier] = [millis, millis - 1].map(|millis| deadlines_after(Timestamp::from_millis(millis)));
        Self { counts: [own.len(), earlier.len()], moved: own.iter().zip(&earlier).map(|(a, b)| a != b).collect() }
    }
}

/// Lists `now`, and the instants on both sides of each change of the order, up to the machine's `deadline`.
pub(super) fn distinct(
    now: Timestamp,
    deadline: Option<Timestamp>,
    deadlines_after: DeadlinesAfter<'_>,
) -> Vec<Timestamp> {
    let mut instants = vec![now];
    let mut start = now.millis();
    let last = deadline.map_or(start + LONGEST_WAIT, Timestamp::millis);
    if start >= last {
        return instants;
    }

    let last_order = Order::at(last, deadlines_after);
    loop {
        let order = Order::at(start, deadlines_after);
        if order == last_order {
            return instants;
        }
        start = first_change(start, last, |millis| Order::at(millis, deadlines_after) != order);
        // Two deadlines are equal at the instant before, which may give a third order.
        instants.extend([start - 1, start].map(Timestamp::from_millis));
        instants.dedup();
    }
}

/// Finds an instant that differs while its predecessor does not, given that `high` differs and `low` does not.
fn first_change(mut low: i64, mut high: i64, differs: impl Fn(i64) -> bool) -> i64 {
    while high - low > 1 {
        let middle = low.midpoint(high);
        if differs(middle) {
            high = middle;
        } else {
            low = middle;
        }
    }
    high
}
