//! Compares the geometry and the evaluation with a visit of all integer points in a small cube.

use super::affine::Affine;
use super::evaluation::Valuation;
use super::polyhedron::Polyhedron;
use super::work::Work;
use fastrand::Rng;
use selvedge_smt::guesses::horn::{Formula, Number};
use selvedge_spec::ir::{Arithmetic, Comparison};

const VARIABLES: [usize; 3] = [0, 1, 2];

fn cube(low: i64, high: i64, work: &Work) -> Polyhedron<'_> {
    work.start_budget(usize::MAX / 2);
    let whole = Polyhedron::whole(&VARIABLES, work);
    VARIABLES.iter().fold(whole, |part, it| part.within(&Affine::variable(*it), (low, high)).expect("it has points"))
}

/// Returns the part at a point. `within` would keep the fractions around it, so that part could lack the point and not be empty.
fn at<'w>(polyhedron: &Polyhedron<'w>, point: [i64; 3]) -> Option<Polyhedron<'w>> {
    let mut part = polyhedron.clone();
    for (variable, value) in VARIABLES.map(Affine::variable).iter().zip(point) {
        part.keep_at_most(variable, value);
        part.keep_at_least(variable, value);
    }
    part.generators().has_vertex().then_some(part)
}

fn value_at(sum: &Affine, point: [i64; 3]) -> i64 {
    sum.substituted(&point.map(Affine::constant)).and_then(|it| it.as_constant()).expect("the numbers are small")
}

#[test]
fn a_polyhedron_and_its_facets_have_just_the_points_of_its_constraints() {
    let mut random = Rng::with_seed(0);
    let mut inside = 0;
    for _ in 0..200 {
        let work = Work::default();
        let sums: Vec<_> = (0..4).map(|_| Affine::new((0..4).map(|_| random.i64(-3..=3)).collect())).collect();
        let part = sums.iter().try_fold(cube(-2, 2, &work), |part, sum| part.within(sum, (i64::MIN, 1)));

        for point in (0..125).map(|index| [index % 5 - 2, index / 5 % 5 - 2, index / 25 - 2]) {
            let expected = sums.iter().all(|sum| value_at(sum, point) <= 1);
            assert_eq!(part.as_ref().and_then(|part| at(part, point)).is_some(), expected, "{point:?} in {sums:?}");
            inside += usize::from(expected);

            // The facets leave out a variable with one value.
            let Some(part) = &part else { continue };
            if VARIABLES.iter().map(|it| part.range(&Affine::variable(*it))).all(|(low, high)| low < high) {
                let facets = part.generators().facets(&VARIABLES, &work);
                let is_within = facets.iter().all(|facet| value_at(facet, point) <= part.range(facet).1);
                assert_eq!(is_within, expected, "{point:?} in the facets of {sums:?}");
            }
        }
    }
    assert!(inside > 1_000, "{inside}");
}

/// Returns a random number, and its value at a point.
fn number_at(point: [i64; 3], depth: usize, random: &mut Rng) -> (Number, i64) {
    if depth == 0 {
        let variable = random.usize(..4);
        let constant = random.i64(-3..30);
        return point
            .get(variable)
            .map_or((Number::Constant(constant.into()), constant), |it| (Number::Variable(variable), *it));
    }

    let (left, a) = number_at(point, depth - 1, random);
    let (right, b) = number_at(point, random.usize(..depth), random);
    let (operation, value) = match random.u8(..8) {
        0 if b > 0 => (Arithmetic::Div, a.div_euclid(b)),
        1 if b > 0 => (Arithmetic::Rem, a.rem_euclid(b)),
        2 => (Arithmetic::Mul, a * b),
        3 => (Arithmetic::Min, a.min(b)),
        4 => (Arithmetic::Max, a.max(b)),
        5 => (Arithmetic::Sub, a - b),
        6 => {
            let (formula, holds) = formula_at(point, depth - 1, random);
            return (Number::Choice(formula, [left, right].into()), if holds { a } else { b });
        }
        _ => (Arithmetic::Add, a + b),
    };
    (Number::Computed(operation, [left, right].into()), value)
}

fn formula_at(point: [i64; 3], depth: usize, random: &mut Rng) -> (Formula, bool) {
    if depth > 0 && random.bool() {
        let (parts, values): (Vec<_>, Vec<_>) = (0..3).map(|_| formula_at(point, depth - 1, random)).unzip();
        return if random.bool() {
            (Formula::All(parts), !values.contains(&false))
        } else {
            (Formula::Not(Formula::Any(parts).into()), !values.contains(&true))
        };
    }

    let (left, a) = number_at(point, depth, random);
    let (right, b) = number_at(point, 0, random);
    let (order, holds) =
        [(Comparison::Eq, a == b), (Comparison::Lt, a < b), (Comparison::Le, a <= b)][random.usize(..3)];
    (Formula::Compare(order, [left, right].into()), holds)
}

#[test]
fn some_case_has_the_value_of_a_number_at_each_point() {
    let valuation = Valuation(VARIABLES.map(|it| Some(Affine::variable(it))).into());
    let mut exact = 0;
    for seed in 0..2_000 {
        let mut random = Rng::with_seed(seed);
        let work = Work::default();
        let low = random.i64(-3..5);
        let high = low + random.i64(0..30);
        let point = VARIABLES.map(|_| random.i64(low..=high));
        let (number, value) = number_at(point, random.usize(1..=3), &mut random);

        let cases = valuation.evaluate(&cube(low, high, &work), &number);
        let ranges: Vec<_> = cases.iter().filter_map(|(case, sum)| Some(at(case, point)?.range(sum))).collect();
        assert!(ranges.iter().any(|(low, high)| (low..=high).contains(&&value)), "seed {seed}: {value} in {ranges:?}");
        exact += usize::from(ranges.iter().all(|range| *range == (value, value)));
    }
    assert!(exact > 1_200, "{exact}");
}
