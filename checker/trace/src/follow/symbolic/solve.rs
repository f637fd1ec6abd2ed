//! Decides whether some values of its variables satisfy a condition.
//!
//! A variable that is only compared needs few values: each constant of the condition, and on both sides of it as many
//! neighbours as there are variables. If arithmetic on variables remains, these values can show that the condition is
//! satisfiable, but not that it is not.
//!
//! The solver replaces determined variables, splits off independent conjuncts, and then tries the values of one
//! variable. These are *complete* if every other value behaves like one of them. Only then may it answer `No`; if they
//! are not, or if the budget runs out, a search without success is `Undecided`.
//!
//! For example, `x > 10 && x < 11` on all integers has one variable and the constants 10 and 11, to which 0 is always
//! added. The solver tries -1, 1, 9, 12, 0, 10 and 11. Every other integer compares with the constants as one of these
//! does, so the answer is `No`.

use super::term::{Operator, Term, Variable, VariableDomain, each_case};
use jiff::Timestamp;
use selvedge_spec::interpret::Value;
use selvedge_spec::ir::Arithmetic;
use std::collections::BTreeSet;

/// The number of parts of terms that the solver reads for one line.
const BUDGET: usize = 2_000_000;

/// The greatest range of which every integer is tried.
const SMALL_RANGE: u64 = 32;

/// The greatest number of constants whose sums and differences are tried.
const MAX_COMBINED: usize = 12;

/// The greatest period of remainders that is tried in full.
const LONGEST_PERIOD: i128 = 1_000;

/// The number of neighbours that are tried before the constants.
const EARLY_NEIGHBOURS: usize = 8;

/// The answer of the solver. The answer for a disjunction is the maximum, for a conjunction of independent parts the
/// minimum.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Satisfiable {
    No,
    Undecided,
    Yes,
}

/// A solver with a limit on its work.
#[derive(Default)]
pub(crate) struct Solver {
    spent: usize,
    /// True if the log has shown all that the conditions read. An unknown part is then a failure of the evaluation, and
    /// explains nothing. It is false by default, and a caller may change it between two calls of `solve`.
    pub(crate) is_strict: bool,
}

impl Solver {
    pub(crate) fn is_exhausted(&self) -> bool {
        self.spent > BUDGET
    }

    pub(crate) fn solve(&mut self, condition: &Term) -> Satisfiable {
        self.spent += condition.size();
        match condition {
            Term::Bool(false) => return Satisfiable::No,
            Term::Bool(true) => return Satisfiable::Yes,
            _ if self.is_exhausted() => return Satisfiable::Undecided,
            Term::Node(Operator::Any, parts) => return self.solve_any(parts.iter().cloned()),
            _ => {}
        }

        let bindings = condition.bindings();
        if !bindings.is_empty() {
            return self.solve(&condition.bind(&bindings));
        }

        let mut variables = Vec::new();
        condition.add_variables(&mut variables);
        let with_few_values = variables.iter().find(|variable| has_few_values(**variable));
        let Some(&variable) = with_few_values.or(variables.first()) else {
            // Without variables, only unknown parts keep the condition from being a constant.
            return if self.is_strict { Satisfiable::Undecided } else { Satisfiable::Yes };
        };

        // The two parts share no variable, so each is solved alone.
        let mut connected = vec![variable];
        let (dependent, rest) = condition.split(&mut connected);
        match self.solve(&Term::all(rest)) {
            Satisfiable::No => Satisfiable::No,
            of_rest => of_rest.min(self.try_values(&Term::all(dependent), variable, &connected)),
        }
    }

    fn solve_any(&mut self, conditions: impl Iterator<Item = Term>) -> Satisfiable {
        let mut best = Satisfiable::No;
        for condition in conditions {
            best = best.max(self.solve(&condition));
            if best == Satisfiable::Yes {
                return best;
            }
            if self.is_exhausted() {
                return Satisfiable::Undecided;
            }
        }
        best
    }

    /// Solves a condition for each value of `variable`, which is one of its `variables`.
    fn try_values(&mut self, condition: &Term, variable: Variable, variables: &[Variable]) -> Satisfiable {
        // Comparisons alone, whose period is 1, allow any number of variables. Remainders allow only one.
        let period = period_of(condition).filter(|period| *period == 1 || variables.len() == 1);
        let are_values_complete = has_few_values(variable) || period.is_some();
        if !are_values_complete {
            // The conjuncts without arithmetic may be unsatisfiable alone, and then the whole condition is.
            let compared = condition.conjuncts().iter().filter(|part| period_of(part) == Some(1));
            if self.solve(&Term::all(compared.cloned())) == Satisfiable::No {
                return Satisfiable::No;
            }
        }

        // All variables may need distinct values between the same two constants, and a remainder needs a whole period.
        let reach = variables.len() as i128 * period.unwrap_or(1);
        let values = values_to_try(condition, variable, reach, !are_values_complete);

        // Each value that is tried costs one reading of the condition.
        let size = condition.size();
        let affordable = BUDGET / size;
        let can_refute = are_values_complete && values.len() <= affordable;
        let mut tried = 0;
        let candidates = values.into_iter().take(affordable).inspect(|_| tried += 1);
        let found = self.solve_any(candidates.map(|value| condition.bind(&[(variable, value)])));
        self.spent += tried * size;
        if can_refute { found } else { found.max(Satisfiable::Undecided) }
    }
}

/// Returns true if a variable has so few values that all are tried.
fn has_few_values(variable: Variable) -> bool {
    match variable.domain {
        VariableDomain::Bool | VariableDomain::Enum(_) => true,
        VariableDomain::Int(low, high) => low.abs_diff(high) < SMALL_RANGE,
        VariableDomain::Instant | VariableDomain::Text(..) | VariableDomain::Opaque => false,
    }
}

/// The distance after which a condition repeats between two of its constants: 1 if it only compares variables, a
/// multiple of the divisors if it also compares their remainders with constants. `None` for other arithmetic.
///
/// For example, `x > 10 && x % 3 == 1` has the period 3: if none of 11, 12 and 13 satisfies it, no greater number does.
fn period_of(condition: &Term) -> Option<i128> {
    let mut period = Some(1);
    condition.visit(&mut |part| {
        let Term::Node(Operator::Compare(_), sides) = part else { return };
        let is_computed = sides.iter().any(|side| matches!(side, Term::Node(..)));
        if is_computed
            && sides.iter().any(has_variable_operand)
            && let Some(so_far) = period
        {
            period = extended_period(so_far, sides);
        }
    });
    period
}

/// A multiple of `period` after which a comparison repeats too. Its sides must be a remainder and a constant.
fn extended_period(period: i128, sides: &[Term]) -> Option<i128> {
    let [Term::Node(Operator::Arithmetic(Arithmetic::Rem), operands), Term::Int(_)] = sides else { return None };
    let [dividend, Term::Int(divisor)] = &operands[..] else { return None };
    if !keeps_remainders(dividend, *divisor) {
        return None;
    }

    let multiple = if period % divisor == 0 { period } else { period * divisor };
    (multiple <= LONGEST_PERIOD).then_some(multiple)
}

/// Returns true if the remainder of a number depends only on the remainders of its variables.
fn keeps_remainders(number: &Term, divisor: i128) -> bool {
    match number {
        Term::Node(Operator::Arithmetic(operator), sides) => {
            let is_ring = matches!(operator, Arithmetic::Add | Arithmetic::Sub | Arithmetic::Mul);
            (is_ring || (*operator == Arithmetic::Rem && sides[1] == Term::Int(divisor)))
                && sides.iter().all(|side| keeps_remainders(side, divisor))
        }
        _ => matches!(number, Term::Int(_) | Term::Variable(_)),
    }
}

/// Returns true if a variable is an operand of a number, and does not only choose among cases.
fn has_variable_operand(number: &Term) -> bool {
    match number {
        Term::Variable(_) => true,
        Term::Node(Operator::Cases, cases) => each_case(cases).any(|[_, value]| has_variable_operand(value)),
        Term::Node(_, parts) => parts.iter().any(has_variable_operand),
        _ => false,
    }
}

/// The values to try: the constants of the condition, and `reach` neighbours on each side. With `combines`, the sums
/// and differences of two integers count as constants.
fn values_to_try(condition: &Term, variable: Variable, reach: i128, combines: bool) -> Vec<Term> {
    let mut numbers = BTreeSet::from([0]);
    let mut instants = BTreeSet::from([0]);
    let mut opaque = BTreeSet::from([Value::text("")]);
    condition.visit(&mut |part| match part {
        Term::Int(number) => _ = numbers.insert(*number),
        Term::Variable(Variable { domain: VariableDomain::Int(low, high), .. }) => {
            let declared = [*low, *high].into_iter().filter(|limit| ![i64::MIN, i64::MAX].contains(limit));
            numbers.extend(declared.map(i128::from));
        }
        Term::Constant(Value::Timestamp(instant)) => _ = instants.insert(instant.as_nanosecond()),
        Term::Constant(value @ (Value::Text(_) | Value::Json(_) | Value::List(_))) => _ = opaque.insert(value.clone()),
        _ => {}
    });

    match variable.domain {
        VariableDomain::Bool => vec![Term::Bool(false), Term::Bool(true)],
        VariableDomain::Enum(count) => (0..count).map(|index| Term::Constant(Value::Variant(index))).collect(),
        VariableDomain::Int(low, high) if has_few_values(variable) => {
            (low..=high).map(|number| Term::Int(number.into())).collect()
        }
        VariableDomain::Int(low, high) => {
            if combines && numbers.len() <= MAX_COMBINED {
                numbers = sums_and_differences(&numbers);
            }
            around(&numbers, reach)
                .filter(|number| (low.into()..=high.into()).contains(number))
                .map(Term::Int)
                .collect()
        }
        VariableDomain::Instant => {
            let instants = around(&instants, reach).filter_map(|nanos| Timestamp::from_nanosecond(nanos).ok());
            instants.map(|instant| Term::Constant(Value::Timestamp(instant))).collect()
        }
        VariableDomain::Text(..) | VariableDomain::Opaque => {
            // Only equality applies to these types, so one value stands for all that the condition does not name.
            let mut texts = (0..=opaque.len()).map(|number| Value::text(&number.to_string()));
            let fresh = texts.find(|fresh| !opaque.contains(fresh));
            fresh.into_iter().chain(opaque).map(Term::Constant).collect()
        }
    }
}

fn sums_and_differences(numbers: &BTreeSet<i128>) -> BTreeSet<i128> {
    let pairs = numbers.iter().flat_map(|left| numbers.iter().map(move |right| (*left, *right)));
    pairs.flat_map(|(left, right)| [left.saturating_add(right), left.saturating_sub(right)]).collect()
}

/// The constants and all integers within `reach` of them, in the order in which they are tried.
fn around(constants: &BTreeSet<i128>, reach: i128) -> impl Iterator<Item = i128> {
    let in_reach =
        constants.iter().flat_map(|constant| constant.saturating_sub(reach)..=constant.saturating_add(reach));
    let neighbours: BTreeSet<i128> = in_reach.filter(|number| !constants.contains(number)).collect();
    // The key of a new row has to differ from all keys in use, which are constants. With many rows, trying those first
    // would exhaust the budget.
    let mut neighbours = neighbours.into_iter();
    let early: Vec<i128> = neighbours.by_ref().take(EARLY_NEIGHBOURS).collect();
    early.into_iter().chain(constants.iter().copied()).chain(neighbours)
}

#[cfg(test)]
mod tests {
    use super::*;
    use selvedge_spec::ir::Arithmetic::{Div, Rem};
    use selvedge_spec::ir::Comparison::{Eq, Ge, Gt, Le, Lt, Ne};

    fn number(random: &mut fastrand::Rng, leaves: &[Term; 2], depth: u8) -> Term {
        match random.u8(..if depth == 0 { 3 } else { 5 }) {
            0 => Term::Int(random.i128(-9..10)),
            1 | 2 => leaves[usize::from(random.u8(..4) == 0)].clone(),
            _ => {
                let operator = Arithmetic::ALL[random.usize(..Arithmetic::ALL.len())];
                let left = number(random, leaves, depth - 1);
                let is_division = matches!(operator, Div | Rem);
                let right = if is_division { Term::Int(random.i128(1..5)) } else { number(random, leaves, 0) };
                Term::compute(operator, left, right)
            }
        }
    }

    /// The condition of this seed. With constants as leaves, the constructors only compute.
    fn condition(seed: u64, leaves: &[Term; 2]) -> Term {
        let random = &mut fastrand::Rng::with_seed(seed);
        let [a, b, c, d] = [(); 4].map(|()| {
            let comparison = [Eq, Ne, Lt, Le, Gt, Ge][random.usize(..6)];
            let other = if random.u8(..4) == 0 { number(random, leaves, 1) } else { Term::Int(random.i128(-3..6)) };
            number(random, leaves, 2).compare(comparison, &other)
        });
        Term::all([a, b, Term::all([c, d]).negated()])
    }

    #[test]
    fn a_new_key_is_found_among_many_rows() {
        for domain in [VariableDomain::Int(i64::MIN, i64::MAX), VariableDomain::Int(0, 1_000_000)] {
            let key = Term::Variable(Variable { id: 0, domain });
            let is_new = Term::all((0..10_000).map(|used| key.compare(Ne, &Term::Int(used))));
            assert_eq!(Solver::default().solve(&is_new), Satisfiable::Yes);
        }
    }

    #[test]
    fn an_unknown_part_satisfies_nothing_if_everything_is_known() {
        let flag = Term::Variable(Variable { id: 0, domain: VariableDomain::Bool });
        let strictly = |condition: &Term| Solver { is_strict: true, spent: 0 }.solve(condition);
        for (condition, answer) in [
            (Term::Unknown, Satisfiable::Undecided),
            (Term::all([flag.clone(), Term::Unknown]), Satisfiable::Undecided),
            (Term::any([Term::Unknown, flag]), Satisfiable::Yes),
        ] {
            assert_eq!(strictly(&condition), answer, "{condition:?}");
            assert_eq!(Solver::default().solve(&condition), Satisfiable::Yes, "{condition:?}");
        }
    }

    #[test]
    fn answers_agree_with_trying_every_value() {
        let variables = [0, 1].map(|id| Term::Variable(Variable { id, domain: VariableDomain::Int(-17, 17) }));
        let mut counts = [0; 3];
        for seed in 0..600 {
            let mut pairs = (-17..=17).flat_map(|one| (-17..=17).map(move |other| [one, other].map(Term::Int)));
            let exists = pairs.any(|pair| condition(seed, &pair).is(true));
            let answer = Solver::default().solve(&condition(seed, &variables));
            assert_ne!(answer, if exists { Satisfiable::No } else { Satisfiable::Yes }, "seed {seed}");
            counts[answer as usize] += 1;
        }
        assert!(counts[0] > 100 && counts[1] < 60 && counts[2] > 100, "{counts:?}");
    }
}
