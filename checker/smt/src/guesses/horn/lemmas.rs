//! Turns Spacer's definition of `reached` into conditions.
//!
//! The language cannot compute with a state or a flag. So a conjunct such as `(<= (+ x!1 (* 10 x!2)) x!3)`, in which `x!2` is
//! the flag `soft`, gives one condition for each value: `a.soft implies a.sum + 10 <= a.total`, and so on.

use super::terms::Term;
use super::{Meaning, RowTuple};
use crate::guesses::candidates::implication;
use crate::guesses::linear::Linear;
use crate::guesses::terms::{ROW, int};
use selvedge_spec::internal::{all, any, compute};
use selvedge_spec::ir::{Arithmetic, Comparison, Expr, StateId};
use std::collections::{BTreeMap, BTreeSet};

/// The most combinations of states and flags for one conjunct.
const MAX_CASES: usize = 512;

/// The value of each parameter of the definition.
struct Case<'t>(BTreeMap<&'t str, Linear>);

impl Case<'_> {
    /// Returns the condition that a formula has a value, without a negation and without a constant part.
    fn condition(&self, formula: &Term<'_>, value: bool) -> Option<Expr> {
        let constant = |truth: bool| if truth == value { all([]) } else { any([]) };
        if let Term::Word(word) = formula {
            return word.parse().ok().map(constant);
        }

        let order = match formula.application()? {
            ("not", [inner]) => return self.condition(inner, !value),
            (operator @ ("and" | "or"), parts) => {
                let parts = parts.iter().map(|part| self.condition(part, value)).collect::<Option<_>>()?;
                return Some(junction((operator == "and") == value, parts));
            }
            ("=", _) => Comparison::Eq,
            ("<=", _) => Comparison::Le,
            ("<", _) => Comparison::Lt,
            (">=", _) => Comparison::Ge,
            (">", _) => Comparison::Gt,
            _ => return None,
        };
        let (_, [left, right]) = formula.application()? else { return None };
        let difference = self.number(left)?.plus(-1, &self.number(right)?)?;
        Some(match difference.as_constant() {
            Some(difference) => constant(order.holds(difference.cmp(&0))),
            None => difference.compared_with_zero(if value { order } else { order.negated() }),
        })
    }

    fn number(&self, term: &Term<'_>) -> Option<Linear> {
        if let Term::Word(word) = term {
            return self.0.get(word).cloned().or_else(|| word.parse().ok().map(Linear::of_constant));
        }

        let (operator, operands) = term.application()?;
        let operands: Vec<_> = operands.iter().map(|operand| self.number(operand)).collect::<Option<_>>()?;
        match (operator, &operands[..]) {
            ("+", _) => operands.iter().try_fold(Linear::default(), |sum, term| sum.plus(1, term)),
            ("-", [only]) => Linear::default().plus(-1, only),
            ("-", [left, right]) => left.clone().plus(-1, right),
            ("*", [factor, other]) => Linear::default().plus(factor.as_constant()?, other),
            ("mod" | "div", [dividend, divisor]) => {
                let divisor = divisor.as_constant().filter(|divisor| *divisor > 0)?;
                Some(match (operator, dividend.as_constant()) {
                    ("mod", Some(constant)) => Linear::of_constant(constant.rem_euclid(divisor)),
                    (_, Some(constant)) => Linear::of_constant(constant.div_euclid(divisor)),
                    ("mod", None) => Linear::of(compute(Arithmetic::Rem, dividend.to_expr(), int(divisor))),
                    (_, None) => Linear::of(compute(Arithmetic::Div, dividend.to_expr(), int(divisor))),
                })
            }
            _ => None,
        }
    }
}

/// Joins conditions by `&&` or by `||`, and drops the constant ones.
fn junction(is_conjunction: bool, mut parts: Vec<Expr>) -> Expr {
    let [neutral, decisive] = if is_conjunction { [all([]), any([])] } else { [any([]), all([])] };
    parts.retain(|part| *part != neutral);
    match is_conjunction {
        _ if parts.contains(&decisive) => decisive,
        _ if parts.len() == 1 => parts.remove(0),
        true => all(parts),
        false => any(parts),
    }
}

impl RowTuple<'_> {
    /// Lists the conditions on a row of which the answer to `(get-model)` consists, as far as the language can state them.
    pub fn lemmas(&self, model: &str) -> Vec<Expr> {
        let Some(model) = Term::parse(model) else { return Vec::new() };
        let mut definitions = model.parts().into_iter().filter_map(Term::application);
        let Some((_, [_, Term::List(parameters), _, body])) = definitions.find(|(word, _)| *word == "define-fun")
        else {
            return Vec::new();
        };
        let Some(body) = body.without_lets(&BTreeMap::new()) else { return Vec::new() };

        let names: Vec<_> = parameters.iter().filter_map(Term::application).map(|(name, _)| name).collect();
        let conjuncts = if let Some(("and", parts)) = body.application() { parts } else { std::slice::from_ref(&body) };
        conjuncts.iter().filter_map(|conjunct| self.lemmas_of(conjunct, &names)).flatten().collect()
    }

    fn lemmas_of(&self, conjunct: &Term<'_>, names: &[&str]) -> Option<Vec<Expr>> {
        // Each case has its values, its state if that matters, and the conditions for its flags.
        let mut cases = vec![(BTreeMap::new(), None, Vec::new())];
        let words = conjunct.parts();
        for (index, (name, variable)) in names.iter().zip(&self.variables).enumerate() {
            let conditions = match &variable.meaning {
                _ if !words.contains(&&Term::Word(name)) => continue,
                Meaning::Cases(conditions) => conditions,
                Meaning::Number(number) => {
                    cases.iter_mut().for_each(|(values, ..)| _ = values.insert(*name, Linear::of(number.clone())));
                    continue;
                }
            };

            let mut longer = Vec::new();
            for (value, condition) in conditions.iter().enumerate() {
                for (mut values, mut state, mut flags) in cases.iter().cloned() {
                    values.insert(*name, Linear::of_constant(value.try_into().ok()?));
                    if index == 0 {
                        state = Some(StateId(value));
                    } else {
                        flags.push(condition.clone());
                    }
                    longer.push((values, state, flags));
                }
            }
            cases = Some(longer).filter(|longer| longer.len() <= MAX_CASES)?;
        }

        let mut states_of: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for (values, state, flags) in cases {
            let conclusion = Case(values).condition(conjunct, true)?;
            if conclusion != all([]) {
                states_of.entry((flags, conclusion)).or_default().extend(state);
            }
        }
        Some(
            states_of.into_iter().map(|((flags, conclusion), states)| self.lemma(states, flags, &conclusion)).collect(),
        )
    }

    /// States that a row in some states and with some flags satisfies a conclusion. No states stand for all.
    fn lemma(&self, states: BTreeSet<StateId>, mut premises: Vec<Expr>, conclusion: &Expr) -> Expr {
        if (1..self.system.entity(self.entity).states.len()).contains(&states.len()) {
            premises.insert(0, Expr::In(ROW, states));
        }
        if *conclusion == any([]) { Expr::Not(all(premises).into()) } else { implication(premises, conclusion) }
    }
}
