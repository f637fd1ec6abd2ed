//! Decides whether some values of its variables satisfy a condition.
//!
//! The solver replaces determined variables, splits off independent conjuncts, and then tries the values that
//! `candidates` chooses for one variable. These are *complete* if every other value behaves like one of them. Only then
//! may it answer `No`; if they are not, or if the budget runs out, a search without success is `Undecided`.
//!
//! For example, in `x == 3 && y > x && z != 0`, `x` is determined, which leaves `y > 3 && z != 0`. These two conjuncts
//! share no variable, so each is solved alone. `z = -1` and `y = 4` satisfy them, and the answer is `Yes`.

use super::bindings::Split;
use super::candidates::{Candidates, has_few_values, values_to_try};
use super::period::only_compares;
use super::term::{Operator, Term, Variable};

/// The number of parts of terms that the solver reads for one line.
const BUDGET: usize = 2_000_000;

/// The answer of the solver, ordered from `No` to `Yes`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Satisfiable {
    No,
    Undecided,
    Yes,
}

impl Satisfiable {
    /// The answer for a disjunction.
    pub(crate) fn or(self, other: Self) -> Self {
        self.max(other)
    }

    /// The answer for a conjunction of parts that share no variable.
    fn and(self, other: Self) -> Self {
        self.min(other)
    }
}

/// The meaning of a [`Term::Unknown`] in a condition.
#[derive(Clone, Copy)]
pub(crate) enum UnknownParts {
    /// It stands for something that the log does not show, which may satisfy the condition.
    MayHold,
    /// The log has shown all that the condition reads. So it is a failure of the evaluation, and gives `Undecided`.
    ProveNothing,
}

/// A solver with a limit on its work.
#[derive(Default)]
pub(crate) struct Solver {
    spent: usize,
}

impl Solver {
    pub(crate) fn is_exhausted(&self) -> bool {
        self.spent > BUDGET
    }

    /// Solves a condition whose unknown parts may hold.
    pub(crate) fn solve(&mut self, condition: &Term) -> Satisfiable {
        self.solve_with(condition, UnknownParts::MayHold)
    }

    pub(crate) fn solve_with(&mut self, condition: &Term, unknown: UnknownParts) -> Satisfiable {
        self.spent += condition.size();
        match condition {
            Term::Bool(false) => return Satisfiable::No,
            Term::Bool(true) => return Satisfiable::Yes,
            _ if self.is_exhausted() => return Satisfiable::Undecided,
            Term::Node(Operator::Any, parts) => return self.solve_any(parts.iter().cloned(), unknown),
            _ => {}
        }

        // A conjunct such as `x == 3` determines its variable.
        let bindings = condition.bindings();
        if !bindings.is_empty() {
            return self.solve_with(&condition.bind(&bindings), unknown);
        }

        let mut variables = Vec::new();
        condition.add_variables(&mut variables);
        let with_few_values = variables.iter().find(|variable| has_few_values(**variable));
        let Some(&variable) = with_few_values.or(variables.first()) else {
            // Without variables, only unknown parts keep the condition from being a constant.
            return match unknown {
                UnknownParts::MayHold => Satisfiable::Yes,
                UnknownParts::ProveNothing => Satisfiable::Undecided,
            };
        };

        // The two parts share no variable, so each is solved alone.
        let Split { variables: connected, dependent, rest } = condition.split(vec![variable]);
        match self.solve_with(&Term::all(rest), unknown) {
            Satisfiable::No => Satisfiable::No,
            of_rest => of_rest.and(self.try_values(&Term::all(dependent), variable, connected.len(), unknown)),
        }
    }

    fn solve_any(&mut self, conditions: impl Iterator<Item = Term>, unknown: UnknownParts) -> Satisfiable {
        let mut best = Satisfiable::No;
        for condition in conditions {
            best = best.or(self.solve_with(&condition, unknown));
            if best == Satisfiable::Yes {
                return best;
            }
            if self.is_exhausted() {
                return Satisfiable::Undecided;
            }
        }
        best
    }

    /// Solves a condition for each value of one of its `variable_count` variables.
    fn try_values(
        &mut self,
        condition: &Term,
        variable: Variable,
        variable_count: usize,
        unknown: UnknownParts,
    ) -> Satisfiable {
        let candidates = Candidates::choose(condition, variable, variable_count);
        if !candidates.are_complete() {
            // Guesses refute nothing. But the conjuncts without arithmetic may be unsatisfiable alone.
            let comparisons = condition.conjuncts().iter().filter(|part| only_compares(part));
            if self.solve_with(&Term::all(comparisons.cloned()), unknown) == Satisfiable::No {
                return Satisfiable::No;
            }
        }

        // Putting a value into the condition reads all of it. `solve_any` charges only for the smaller term that
        // results, so these readings are limited here, and charged afterwards.
        let values = values_to_try(condition, variable, candidates);
        let cost_of_value = condition.size();
        let affordable = BUDGET / cost_of_value;
        let can_refute = candidates.are_complete() && values.len() <= affordable;

        let mut tried = 0;
        let values = values.into_iter().take(affordable).inspect(|_| tried += 1);
        let found = self.solve_any(values.map(|value| condition.bind(&[(variable, value)])), unknown);
        self.spent += tried * cost_of_value;
        if found == Satisfiable::No && !can_refute { Satisfiable::Undecided } else { found }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::follow::symbolic::term::VariableDomain;
    use selvedge_spec::ir::Arithmetic::{self, Div, Rem};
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
        for domain in [VariableDomain::Int(i64::MIN.into(), i64::MAX.into()), VariableDomain::Int(0, 1_000_000)] {
            let key = Term::Variable(Variable { id: 0, domain });
            let is_new = Term::all((0..10_000).map(|used| key.compare(Ne, &Term::Int(used))));
            assert_eq!(Solver::default().solve(&is_new), Satisfiable::Yes);
        }
    }

    #[test]
    fn an_unknown_part_satisfies_nothing_if_everything_is_known() {
        let flag = Term::Variable(Variable { id: 0, domain: VariableDomain::Bool });
        let strictly = |condition: &Term| Solver::default().solve_with(condition, UnknownParts::ProveNothing);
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
