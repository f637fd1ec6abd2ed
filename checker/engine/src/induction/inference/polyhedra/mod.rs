//! Guesses an invariant for a rule about one row by abstract interpretation with convex polyhedra (Cousot and
//! Halbwachs). The result need not be right, since the induction proves it like any guess.
//!
//! # An example
//!
//! A hash function adds `padding` until the `fill` of a block is 56 bytes, and a rule, the *goal*, says that it adds at
//! most 64. The reason is `padding <= fill - 56` while `fill > 56`, and `padding <= fill + 8` in the next block.
//! Guesses of fixed forms miss that. The analysis keeps the rows of these two cases apart, and finds inequalities for
//! each:
//!
//! | cell | region |
//! |---|---|
//! | in `Open` with `fill > 56` | `padding - fill <= -56` |
//! | in `Open` with `fill < 56` | `padding - fill <= 8` |
//!
//! It starts with the rows that are created, and applies the commands until no region grows any more.
//!
//! # Terms
//!
//! A *tuple* lists the variables that stand for a row. Its *flags* are the state, Booleans and enums, and the others
//! are *numbers*. In this folder, a *clause* is a Horn clause over them, which describes an outcome of a command, or a
//! violation of the goal. Its *body* has the guards, and its *head* has the new value of each variable of the row. Its
//! variables are numbered: first those of the row, then the inputs.
//!
//! A *partition* keeps rows apart by whether a sum is below, at or above certain values, its *points*. Above, the sum
//! `fill` has the point 56. A *cell* has a value for each flag and an interval for each partition; it has nothing to do
//! with the cells of coverage.
//!
//! The *region* of a cell is a set of linear inequalities that all reachable rows in it satisfy. The left side of one
//! is its *direction*, and the right side its *limit*. To compute with a region, the analysis turns it into a
//! polyhedron. That is given by its *facets*, the inequalities that bound it, or by its *generators*: its vertices, and
//! the rays and lines along which it is unbounded. What is not linear or not convex, like `fill != 56`, divides a
//! polyhedron into *cases*.
//!
//! A region grows in two ways. A *join* is close to the convex hull. *Widening* lets a limit that keeps growing jump to
//! the next likely value, a *threshold*.
//!
//! A *precision* chooses the partitions, and the variables that the analysis *follows*; all others can have any value.
//! It is not known in advance which precision finds an invariant, so the analysis tries several.
//!
//! # Modules
//!
//! | module | job |
//! |---|---|
//! | `vector`, `matrix`, `affine`, `cone`, `generators`, `polyhedron` | the geometry |
//! | `arithmetic`, `evaluation` | evaluate numbers and formulas on a polyhedron |
//! | `clauses`, `applied_clause`, `steps` | apply the [Horn clauses](selvedge_smt::guesses::horn) of the row to a polyhedron |
//! | `variable_sets`, `partition`, `suggested_partitions`, `precision` | the variables and the cells of an analysis |
//! | `region`, `directions`, `thresholds` | the sums that a region limits, and their likely limits |
//! | `join`, `widening` | the two ways to enlarge a region |
//! | `fixpoint` | the regions that the clauses reach |
//! | `weakening`, `invariant` | drop their needless inequalities, and turn them into a condition |
//! | `work`, `failure` | the limit of the effort, and the reasons to give up |

mod affine;
mod applied_clause;
mod arithmetic;
mod clauses;
mod cone;
mod directions;
mod evaluation;
mod failure;
mod fixpoint;
mod generators;
mod invariant;
mod join;
mod matrix;
mod partition;
mod polyhedron;
mod precision;
mod region;
mod steps;
mod suggested_partitions;
#[cfg(test)]
mod tests;
mod thresholds;
mod variable_sets;
mod vector;
mod weakening;
mod widening;
mod work;

use affine::Direction;
use directions::weight;
use fixpoint::reachable;
use precision::{AnalysisPrecision, precisions, precisions_without_goal};
use region::CellRegions;
use selvedge_smt::guesses::horn::{HornClause, RowFacts, RowGoal, RowTuple};
use selvedge_spec::ir::{EntityId, Expr, System};
use selvedge_spec::sort::sort_by_key;
use std::cmp::Reverse;
use std::collections::BTreeSet;
use steps::Steps;
use work::Work;

/// The work of an analysis at one precision.
const SHORT_WORK: usize = 1_500_000;

/// The work of a second attempt at a precision that has used up [`SHORT_WORK`], if no other precision has succeeded.
const LONG_WORK: usize = 25_000_000;

/// The work after which no further first attempt begins. The second attempts get as much.
const PASS_WORK: usize = 50_000_000;

/// The work for weakening an invariant that has been found.
const WEAKENING_WORK: usize = 25_000_000;

/// The work after which no further analysis without a goal begins.
const WORK_WITHOUT_GOAL: usize = 25_000_000;

/// The budgets for a goal that may well be false: one pass over the precisions.
pub(super) const BRIEF: &[usize] = &[SHORT_WORK];

/// The budgets for a rule: two passes.
pub(super) const THOROUGH: &[usize] = &[SHORT_WORK, LONG_WORK];

/// The maximum number of inequalities from the analyses without a goal.
const MAX_INEQUALITIES: usize = 200;

/// Lists inequalities between the numbers of a row that hold in some state. Rules about lists or several rows may need them.
pub(super) fn inequalities(system: &System, entity: EntityId) -> Vec<Expr> {
    let Some(tuple) = &RowTuple::new(system, entity) else { return Vec::new() };
    let clauses = tuple.clauses(&RowFacts::default(), &RowGoal::Condition(Expr::ALWAYS));
    let work = Work::default();
    let mut found = BTreeSet::new();
    for precision in precisions_without_goal(tuple, &clauses) {
        if work.spent() >= WORK_WITHOUT_GOAL {
            break;
        }

        work.start_budget(SHORT_WORK);
        let Ok(regions) = reachable(&Steps::new(tuple, &clauses, precision, &work)) else { continue };
        for (sum, limit) in regions.into_values().flatten() {
            found.insert(FoundLimit { term_count: sum.terms().count(), weight: weight(&sum), sum, limit });
        }
    }

    let plainest = found.into_iter().take(MAX_INEQUALITIES);
    plainest.flat_map(|found| invariant::comparisons(tuple, &found.sum, (i64::MIN, found.limit))).collect()
}

/// The inequality `sum <= limit`. Those with few terms and small factors sort first.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FoundLimit {
    term_count: usize,
    weight: u64,
    sum: Direction,
    limit: i64,
}

/// An analysis that is still to be tried.
struct PlannedAnalysis<'a> {
    tuple: &'a RowTuple<'a>,
    clauses: &'a [HornClause],
    precision: AnalysisPrecision,
}

/// The result of one pass over some analyses.
enum PolyhedraPassEnd<'a> {
    Found(Expr),
    /// No analysis has succeeded. These have run out of work, and are in the order for the next pass.
    ToRepeat(Vec<PlannedAnalysis<'a>>),
}

/// Returns a condition on a row that some clauses keep, and that implies their goal.
///
/// Each of the `budgets` is the work for one analysis in one *pass*. The first pass tries the precisions, the cheapest
/// first. A later one repeats the analyses that ran out of work.
pub(super) fn invariant_for(
    tuple: &RowTuple<'_>,
    clauses: &[HornClause],
    budgets: &[usize],
    is_stopped: &dyn Fn() -> bool,
) -> Option<Expr> {
    let work = Work::default();
    let restated: Vec<_> = tuple.with_products(clauses).into_iter().chain(tuple.with_remainders(clauses)).collect();
    let mut planned = plan_analyses(tuple, clauses, &restated);
    for budget in budgets {
        match run_pass(planned, *budget, &work, is_stopped) {
            PolyhedraPassEnd::Found(invariant) => return Some(invariant),
            PolyhedraPassEnd::ToRepeat(analyses) => planned = analyses,
        }
    }
    None
}

/// Lists the analyses of the first pass, the cheapest first. Each of the `restated` tuples has the variables of `tuple`,
/// followed by further ones for products or remainders, and comes with clauses over them.
fn plan_analyses<'a>(
    tuple: &'a RowTuple<'a>,
    clauses: &'a [HornClause],
    restated: &'a [(RowTuple<'a>, Vec<HornClause>)],
) -> Vec<PlannedAnalysis<'a>> {
    let mut planned = Vec::new();
    for precision in precisions(tuple, clauses) {
        planned.push(PlannedAnalysis { tuple, clauses, precision });
    }

    let first_further_variable = tuple.variables.len();
    for (wider_tuple, restated_clauses) in restated {
        for precision in precisions(wider_tuple, restated_clauses) {
            // Without a further variable, it would only repeat an analysis of the original clauses.
            if precision.follows_number_from(first_further_variable) {
                planned.push(PlannedAnalysis { tuple: wider_tuple, clauses: restated_clauses, precision });
            }
        }
    }
    sort_by_key(&mut planned, |analysis| analysis.precision.cost());
    planned
}

/// Tries some analyses in turn, each with the same budget, until one finds an invariant. Those that have not begun when
/// [`PASS_WORK`] is used up are given up for good.
fn run_pass<'a>(
    planned: Vec<PlannedAnalysis<'a>>,
    budget: usize,
    work: &Work,
    is_stopped: &dyn Fn() -> bool,
) -> PolyhedraPassEnd<'a> {
    let end = work.spent() + PASS_WORK;
    let mut to_repeat = Vec::new();
    for PlannedAnalysis { tuple, clauses, precision } in planned {
        if work.spent() > end || is_stopped() {
            break;
        }

        let mut steps = Steps::new(tuple, clauses, precision, work);
        work.start_budget(budget);
        if let Ok(mut regions) = reachable(&steps) {
            coarsen(&mut steps, &mut regions, budget);
            work.start_budget(WEAKENING_WORK);
            weakening::weaken(&steps, &mut regions);
            return PolyhedraPassEnd::Found(invariant::condition_of(&steps, &regions));
        }
        if work.is_used_up() {
            to_repeat.push(PlannedAnalysis { tuple, clauses, precision: steps.precision });
        }
    }

    // Few numbers and many partitions come first. An analysis with many cells really needs more work, whereas one with
    // few has more likely spent its budget on ever more inequalities.
    sort_by_key(&mut to_repeat, |analysis| {
        (analysis.precision.numbers.len(), Reverse(analysis.precision.partitions.len()))
    });
    PolyhedraPassEnd::ToRepeat(to_repeat)
}

/// Gives up each partition that the goal does not need.
fn coarsen(steps: &mut Steps<'_>, regions: &mut CellRegions, budget: usize) {
    steps.work.start_budget(2 * budget);
    for index in (0..steps.precision.partitions.len()).rev() {
        let finer = steps.precision.clone();
        steps.precision.partitions.remove(index);
        match reachable(steps) {
            Ok(fewer) => *regions = fewer,
            Err(_) => steps.precision = finer,
        }
    }
}
