//! Restates clauses so that the product of two fields is a variable of its own.
//!
//! A guard reserves `dose * cycles`, and each cycle uses up one dose. With a variable `p` for that product, `cycles - 1` turns `p`
//! into `p - dose`. So the invariant `supply >= p` is linear.
//!
//! The variables of a Horn clause are indices: first the `width` variables of the row, then the inputs. Its *head* is
//! the row after the step. The products are inserted between the two groups, so the inputs shift.

use super::{Formula, HornClause, Meaning, Number, RowPart, RowTuple, Variable};
use selvedge_spec::internal::compute;
use selvedge_spec::ir::{Arithmetic, Comparison};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of parts of two factors that are multiplied out.
const MAX_PARTS: usize = 24;

/// The factors of a product, in ascending order.
type Pair = [usize; 2];

impl RowTuple<'_> {
    /// Returns `None` unless some clauses multiply two fields, or the inputs that they store in them.
    pub fn with_products(&self, clauses: &[HornClause]) -> Option<(Self, Vec<HornClause>)> {
        let mut wider = self.clone();
        let mut pairs = Vec::new();
        for pair in clauses.iter().flat_map(|it| multiplied_fields(it, self.variables.len())).collect::<BTreeSet<_>>() {
            let [one, other] = pair.map(|variable| &self.variables[variable]);
            if let (Meaning::Number(left), Meaning::Number(right)) = (&one.meaning, &other.meaning) {
                let least = if one.range.0.min(other.range.0) < 0 { i64::MIN } else { 0 };
                let product = compute(Arithmetic::Mul, left.clone(), right.clone());
                wider.variables.push(Variable::number(RowPart::Derived, (least.into(), i64::MAX.into()), product));
                pairs.push(pair);
            }
        }
        if pairs.is_empty() {
            return None;
        }
        Some((wider, clauses.iter().map(|clause| restated(clause, self.variables.len(), &pairs)).collect()))
    }
}

/// Lists the pairs of variables of the row that a clause multiplies. An input counts as the field that stores it.
fn multiplied_fields(clause: &HornClause, width: usize) -> Vec<Pair> {
    let mut pairs = Vec::new();
    for number in clause.body.comparisons().into_iter().flatten().chain(clause.head.iter().flatten()) {
        for [one, other] in expanded(number).parts().into_iter().filter_map(factors_of) {
            pairs.push(pair_of(clause.stored_as(one), clause.stored_as(other)));
        }
    }
    pairs.retain(|[_, last]| *last < width);
    pairs
}

/// Restates a clause with a variable for the product of each pair.
fn restated(clause: &HornClause, width: usize, pairs: &[Pair]) -> HornClause {
    let mut variable_count = clause.variable_count + pairs.len();
    // The new variable for each old one.
    let shifted: Vec<_> = (0..width).chain(width + pairs.len()..variable_count).map(Number::Variable).collect();
    let mut product_variables: BTreeMap<_, _> = pairs.iter().copied().zip(width..).collect();

    let mut head = clause.head.clone();
    if let Some(head) = &mut head {
        for [one, other] in pairs {
            let product = times(&head[*one], &head[*other]);
            // The guard limits the product of two inputs before the step stores them.
            if let Some(inputs) = factors_of(&product.substituted(&shifted)).filter(|[_, last]| *last >= width) {
                product_variables.insert(inputs, variable_count);
                variable_count += 1;
            }
            head.push(product);
        }
    }
    add_equal_products(&mut product_variables, &clause.body.substituted(&shifted));

    let linear = |number: &Number| with_variables(&expanded(&number.substituted(&shifted)), &product_variables);
    HornClause {
        has_row: clause.has_row,
        variable_count,
        known: clause.known.iter().map(|formula| formula.mapped(&linear)).collect(),
        body: clause.body.mapped(&linear),
        head: head.map(|head| head.iter().map(linear).collect()),
    }
}

/// After the guard `a == b`, the variable for `a * c` stands for `b * c` too.
fn add_equal_products(product_variables: &mut BTreeMap<Pair, usize>, body: &Formula) {
    for conjunct in body.conjuncts() {
        let Formula::Compare(Comparison::Eq, sides) = conjunct else { continue };
        let [Number::Variable(left), Number::Variable(right)] = **sides else { continue };
        for (pair, variable) in product_variables.clone() {
            for (old, new) in [(left, right), (right, left)] {
                let [one, other] = pair.map(|factor| if factor == old { new } else { factor });
                product_variables.entry(pair_of(one, other)).or_insert(variable);
            }
        }
    }
}

/// Replaces each product that has a variable by that variable.
fn with_variables(number: &Number, product_variables: &BTreeMap<Pair, usize>) -> Number {
    match factors_of(number).and_then(|pair| product_variables.get(&pair)) {
        Some(variable) => Number::Variable(*variable),
        None => number.mapped(&|part| with_variables(part, product_variables)),
    }
}

/// Multiplies out each product of which neither factor is constant.
fn expanded(number: &Number) -> Number {
    let number = number.mapped(&expanded);
    let Number::Computed(Arithmetic::Mul, factors) = &number else { return number };
    if factors.iter().any(|factor| factor.variables().is_empty()) || number.parts().len() > MAX_PARTS {
        return number;
    }
    let [left, right] = &**factors;
    distributed(left, right).or_else(|| distributed(right, left)).unwrap_or(number)
}

/// Moves a factor into the operands of another.
fn distributed(compound: &Number, factor: &Number) -> Option<Number> {
    let Number::Computed(operation, operands) = compound else { return None };
    let products = || operands.each_ref().map(|operand| expanded(&times(operand, factor))).into();
    match operation {
        Arithmetic::Add | Arithmetic::Sub => Some(Number::Computed(*operation, products())),
        Arithmetic::Min => Some(Number::Choice(Formula::Compare(Comparison::Le, operands.clone()), products())),
        Arithmetic::Max => Some(Number::Choice(Formula::Compare(Comparison::Ge, operands.clone()), products())),
        Arithmetic::Mul => {
            let constant = operands.iter().position(|operand| operand.variables().is_empty())?;
            Some(times(&operands[constant], &expanded(&times(&operands[1 - constant], factor))))
        }
        Arithmetic::Div | Arithmetic::Rem => None,
    }
}

fn factors_of(number: &Number) -> Option<Pair> {
    let Number::Computed(Arithmetic::Mul, factors) = number else { return None };
    let [Number::Variable(one), Number::Variable(other)] = **factors else { return None };
    Some(pair_of(one, other))
}

fn pair_of(one: usize, other: usize) -> Pair {
    [one.min(other), one.max(other)]
}

fn times(one: &Number, other: &Number) -> Number {
    Number::Computed(Arithmetic::Mul, [one.clone(), other.clone()].into())
}
