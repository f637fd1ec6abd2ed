//! Makes a region that keeps growing jump ahead, so that the analysis of a loop ends.
//!
//! Each dart adds 1 to `darts`, and up to 60 to `score`. After one dart, the region has `score - 60 * darts <= 0` and
//! `darts <= 1`. After two, the first limit is the same, and the second has moved. Widening keeps what is stable, and
//! lets the rest jump to a threshold. Here that is `darts <= 3`, which holds after any step with the guard `darts < 3`.

use super::cone::Generators;
use super::region::Region;
use super::thresholds::Thresholds;
use super::work::Work;

/// The number of times that a step enlarges a region from one widening to the next. In between, the convex hull shows
/// new directions.
const WIDENING_PERIOD: usize = 3;

/// The number of enlargements after which a step always widens.
const MAX_JOINS: usize = 12;

/// `widened` may use the greatest value that a step can ever produce as a threshold, but only if it is below this. A
/// larger one probably comes from the end of a type with 16 bits or more, and would only add vertices.
const END_OF_TYPE: i64 = i16::MAX as i64;

/// Returns true if a step should add some rows to a region by widening, and not by the convex hull. The step has
/// enlarged this region `growths` times before.
pub(super) fn should_widen(growths: usize, region: &Region, rows: &Generators, work: &Work) -> bool {
    let count = growths + 1;
    // Widening would lose an equation that the rows break, whereas the hull can replace it by a more general one.
    (count.is_multiple_of(WIDENING_PERIOD) && satisfy_equations(region, rows, work)) || count > MAX_JOINS
}

/// Returns true if some rows satisfy the equations of a region. An equation is a pair such as `x <= 5` and `-x <= -5`.
fn satisfy_equations(region: &Region, rows: &Generators, work: &Work) -> bool {
    let mut equations = region.iter().filter(|(sum, limit)| region.get(&sum.negated()) == limit.checked_neg().as_ref());
    equations.all(|(sum, limit)| rows.range(sum, work).1 <= *limit)
}

/// Raises each limit of a region that some rows exceed to the least threshold that suffices, or drops it if none does.
///
/// Besides the given thresholds, each direction has 0 and its limit in the `utmost` rows. These are all the rows to
/// which the step could ever lead.
pub(super) fn widened(
    region: &Region,
    rows: &Generators,
    utmost: &Generators,
    thresholds: &Thresholds,
    work: &Work,
) -> Region {
    let mut widened = Region::new();
    for (direction, limit) in region {
        let (_, of_rows) = rows.range(direction, work);
        let (_, of_utmost) = utmost.range(direction, work);
        let needed = of_rows.max(*limit);

        let utmost_threshold = if of_utmost < END_OF_TYPE { Some(of_utmost) } else { None };
        let candidates = thresholds.of(direction).chain([*limit, 0]).chain(utmost_threshold);
        if let Some(next) = candidates.filter(|candidate| *candidate >= needed).min() {
            widened.insert(direction.clone(), next);
        }
    }
    widened
}
