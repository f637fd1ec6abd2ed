//! Finds the variables of a term, and replaces them.
//!
//! A *binding* is a variable with the term that replaces it. For example, `x == 3 && y > x && z != 0` has the binding
//! of `x` to 3. With that it becomes `y > 3 && z != 0`, which splits into a part about `y` and the rest.

use super::term::{Operator, Term, Variable};
use selvedge_spec::ir::Comparison;

/// The conjuncts of a condition, in two groups that share no variable.
pub(super) struct Split {
    /// The variables that were asked for, and then the others that `dependent` mentions.
    pub(super) variables: Vec<Variable>,
    pub(super) dependent: Vec<Term>,
    pub(super) rest: Vec<Term>,
}

impl Term {
    pub(super) fn bind(&self, bindings: &[(Variable, Self)]) -> Self {
        self.substitute(&|wanted| bindings.iter().find(|(bound, _)| *bound == wanted).map(|(_, value)| value.clone()))
    }

    /// Replaces the variables for which `value` returns a term. The constructors fold what becomes constant.
    fn substitute(&self, value: &dyn Fn(Variable) -> Option<Self>) -> Self {
        let (operator, parts) = match self {
            Self::Variable(variable) => return value(*variable).unwrap_or(Self::Variable(*variable)),
            Self::Node(operator, parts) => (*operator, parts),
            _ => return self.clone(),
        };
        let part = |index: usize| parts[index].substitute(value);
        let each = (0..parts.len()).map(part);
        match operator {
            Operator::Record => Self::record(each.collect()),
            // The parts alternate between a condition and the value in that case.
            Operator::Cases => Self::cases((0..parts.len()).step_by(2).map(|index| (part(index), part(index + 1)))),
            Operator::Compare(comparison) => part(0).compare(comparison, &part(1)),
            Operator::Not => part(0).negated(),
            Operator::All => Self::all(each),
            Operator::Any => Self::any(each),
            Operator::Arithmetic(operator) => Self::compute(operator, part(0), part(1)),
            Operator::Sum => Self::sum(each),
            Operator::Time(operator) => Self::time(operator, each.collect()),
        }
    }

    /// Adds the variables that the list does not have yet.
    pub(super) fn add_variables(&self, variables: &mut Vec<Variable>) {
        self.visit(&mut |part| match part {
            Self::Variable(variable) if !variables.contains(variable) => variables.push(*variable),
            _ => {}
        });
    }

    pub(super) fn conjuncts(&self) -> &[Self] {
        match self {
            Self::Node(Operator::All, parts) => parts,
            _ => std::slice::from_ref(self),
        }
    }

    /// The variables to which this condition leaves a single value.
    pub(super) fn bindings(&self) -> Vec<(Variable, Self)> {
        self.conjuncts().iter().filter_map(Self::as_binding).collect()
    }

    /// The variable and its value, if the condition is `x`, `!x` or `x == constant`.
    fn as_binding(&self) -> Option<(Variable, Self)> {
        match self {
            Self::Variable(variable) => Some((*variable, Self::Bool(true))),
            Self::Node(operator, parts) => match (operator, &parts[..]) {
                (Operator::Not, [Self::Variable(variable)]) => Some((*variable, Self::Bool(false))),
                (Operator::Compare(Comparison::Eq), [Self::Variable(variable), value]) if value.is_constant() => {
                    Some((*variable, value.clone()))
                }
                _ => None,
            },
            _ => None,
        }
    }

    /// Splits a condition into the conjuncts that depend on these variables, also through other conjuncts, and the rest.
    pub(super) fn split(&self, mut variables: Vec<Variable>) -> Split {
        // Repeat until a pass adds no variable.
        let mut count = 0;
        while count < variables.len() {
            count = variables.len();
            for part in self.conjuncts() {
                if part.mentions_any(&variables) {
                    part.add_variables(&mut variables);
                }
            }
        }
        let (dependent, rest) = self.conjuncts().iter().cloned().partition(|part| part.mentions_any(&variables));
        Split { variables, dependent, rest }
    }

    fn mentions_any(&self, variables: &[Variable]) -> bool {
        let mut is_found = false;
        self.visit(&mut |part| is_found |= matches!(part, Self::Variable(variable) if variables.contains(variable)));
        is_found
    }
}
