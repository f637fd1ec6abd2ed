//! Guesses variations of the declaration's own conditions.
//!
//! A restated condition is a part of a guard, an assignment or a rule. It has lost any `!` or `never` around it.

use super::{Guesses, MAX_FACTOR, Vocabulary, guess_constant, times};
use crate::guesses::restated::for_same_named_fields;
use crate::guesses::terms::{COMPARISONS, EQUALITIES, INNER_ROW, RowValue, compare, fields_of, is_aggregate, not};
use selvedge_spec::ir::build::{self, compute};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, Literal, Time, Type};
use selvedge_spec::places::number;

/// The maximum number of products in a comparison that is made stronger.
const MAX_PRODUCTS: usize = 2;

/// The operators with which the two sides of a restated comparison are guessed.
enum Operators {
    /// None, because other guesses cover `a.used <= a.limit` and `a.used <= 10`, or because the right side is a constant
    /// list, record or JSON value.
    None,
    /// Its own and the negation of that, since the sides may have no order: `a.kind == Room[a.room].kind`.
    OwnAndNegated,
    /// All but `<` and `>`, since `a.x < a.y + 1` is only a clumsy form of `a.x <= a.y`. This applies to each
    /// operation whose right operand is 1.
    NotStrict,
    /// All six: `a.used + a.held <= a.limit`.
    All,
}

impl Vocabulary<'_> {
    /// Guesses each restated condition and its negation. Of a comparison, it varies the operator instead.
    pub(super) fn guess_restated(&self, guesses: &mut Guesses) {
        for condition in &self.restated.conditions {
            let Expr::Compare(own, left, right) = condition else {
                guesses.add([condition.clone(), not(condition.clone())]);
                continue;
            };
            let operators: &[_] = match self.operators_for(*own, left, right) {
                Operators::None => &[],
                Operators::OwnAndNegated => &[*own, own.negated()],
                Operators::NotStrict => &[Comparison::Eq, Comparison::Ne, Comparison::Le, Comparison::Ge],
                Operators::All => &COMPARISONS,
            };
            guesses.add(operators.iter().map(|operator| compare(*operator, left, right)));
            self.guess_against_constants(condition, guesses);
        }
    }

    fn operators_for(&self, own: Comparison, left: &Expr, right: &Expr) -> Operators {
        let is_covered = self.term_for(left).is_some_and(|term| {
            self.term_for(right).is_some() || term.is_number() && matches!(right, Expr::Literal(_))
        });
        if is_covered || matches!(right, Expr::Literal(Literal::List(_) | Literal::Json(_) | Literal::Record(..))) {
            return Operators::None;
        }

        let has_order = is_computed(left) || is_computed(right) || !EQUALITIES.contains(&own);
        if !has_order {
            Operators::OwnAndNegated
        } else if computes_with_one(left) || computes_with_one(right) {
            Operators::NotStrict
        } else {
            Operators::All
        }
    }

    /// Returns the value of the row that an expression is, if it is one.
    fn term_for(&self, expr: &Expr) -> Option<&RowValue> {
        self.terms.iter().find(|term| term.expr == *expr)
    }

    /// Compares each number of the row in a condition with each constant in it.
    fn guess_against_constants(&self, condition: &Expr, guesses: &mut Guesses) {
        let mut constants = Vec::new();
        let mut numbers = Vec::new();
        condition.visit(&mut |part| match part {
            Expr::Literal(literal) => constants.extend(number(&literal.into()).and_then(|it| i64::try_from(it).ok())),
            _ => numbers.extend(self.term_for(part).filter(|term| term.is_number())),
        });
        for term in numbers {
            constants.iter().for_each(|constant| guess_constant(term, *constant, guesses));
        }
    }

    /// Guesses that a message already satisfies what a rule says of the row that it will create. A rule `a.amount > 0`
    /// about payments suggests the same for a message that has the key of a payment, and a field `amount`. `all` has the
    /// vocabulary of each entity.
    pub(super) fn guess_as_received(&self, all: &[Self], guesses: &mut Guesses) {
        // A link is a row whose key this message has.
        for link in &self.links {
            let for_message =
                |condition| for_same_named_fields(self.row.system, condition, link.entity, self.row.entity);
            guesses.add(all[link.entity.0].restated.of_rules.iter().filter_map(for_message));
        }
    }

    /// Guesses that a computed comparison of a rule leaves room for another number: a client has been served at most its
    /// rate, *including* the tokens that it still has. So `served <= 10 * seconds` suggests
    /// `served + tokens <= 10 * seconds`, and the same with `10 * tokens`.
    pub(super) fn guess_stronger_rules(&self, guesses: &mut Guesses) {
        for condition in &self.restated.of_rules {
            let Expr::Compare(_, left, right) = condition else { continue };
            let Some(factors) = constant_factors(condition) else { continue };
            let computes = condition.contains(|part| is_aggregate(part) || matches!(part, Expr::Arithmetic(..)));
            if computes && !condition.uses_time() && factors.len() <= MAX_PRODUCTS {
                // The rule may negate the comparison, so either side can be the smaller one.
                self.guess_room_between(left, right, &factors, guesses);
                self.guess_room_between(right, left, &factors, guesses);
            }
        }
    }

    /// Guesses `low + number <= high` for each number of the row, and for its product with each factor.
    fn guess_room_between(&self, low: &Expr, high: &Expr, factors: &[i64], guesses: &mut Guesses) {
        for term in self.numbers() {
            for factor in [1].iter().chain(factors) {
                let sum = compute(Arithmetic::Add, self.as_int(low), times(*factor, self.as_int(&term.expr)));
                guesses.add([compare(Comparison::Le, &sum, &self.as_int(high))]);
            }
        }
    }

    /// Guesses that the row which a rule asks for shares a further reference with this one: a lot has not just any
    /// inspection, but one by its own standard. That adds `b.standard == a.standard` to `some b in Inspection: ...`.
    pub(super) fn guess_closer_witnesses(&self, guesses: &mut Guesses) {
        for condition in &self.restated.of_rules {
            let Expr::Quantified { all: false, entity, body } = condition else { continue };
            for (path, field) in fields_of(self.row.system, *entity, &INNER_ROW) {
                let is_required_reference = matches!(field.ty, Type::Ref(_)) && !field.optional;
                let is_inside_record = path.steps.len() > 1;
                if !is_required_reference || is_inside_record {
                    continue;
                }
                for own in self.terms.iter().filter(|term| term.ty.as_ref() == Some(&field.ty)) {
                    let shares = compare(Comparison::Eq, &Expr::Path(path.clone()), &own.expr);
                    let body = build::all([(**body).clone(), shares]).into();
                    guesses.add([Expr::Quantified { all: false, entity: *entity, body }]);
                }
            }
        }
    }
}

fn is_computed(side: &Expr) -> bool {
    is_aggregate(side) || matches!(side, Expr::Arithmetic(..) | Expr::Convert(..) | Expr::Time(Time::Instant(_)))
}

/// Returns true if the right operand of some operation is 1.
fn computes_with_one(side: &Expr) -> bool {
    side.contains(|part| matches!(part, Expr::Arithmetic(_, _, operand) if small_factor(operand) == Some(1)))
}

/// Lists the constant factor of each product in a condition; `None` if some product has no small constant.
fn constant_factors(condition: &Expr) -> Option<Vec<i64>> {
    let mut factors = Vec::new();
    condition.visit(&mut |part| {
        if let Expr::Arithmetic(Arithmetic::Mul, one, other) = part {
            factors.push(small_factor(one).or_else(|| small_factor(other)));
        }
    });
    factors.into_iter().collect()
}

/// Returns the value of a constant from 1 to [`MAX_FACTOR`].
fn small_factor(side: &Expr) -> Option<i64> {
    let Expr::Literal(literal) = side else { return None };
    i64::try_from(number(&literal.into())?).ok().filter(|factor| (1..=MAX_FACTOR).contains(factor))
}
